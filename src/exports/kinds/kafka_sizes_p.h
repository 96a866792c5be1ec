/* kafka_sizes - the sizes of partitions on each broker, as positions in their logs */
#ifndef EXPORTS_KINDS_KAFKA_SIZES_P_H
#define EXPORTS_KINDS_KAFKA_SIZES_P_H

#include "exports/reader_p.h"

/* Reads the outputs of kafka-get-offsets and kafka-log-dirs. Either can be missing. */
void read_kafka_sizes(struct reader *r, const struct live_answer *answers, size_t n);

#endif
