/* kafka_sizes - the sizes of partitions on each broker, as positions in their logs */
#ifndef IMPORT_READERS_KAFKA_SIZES_P_H
#define IMPORT_READERS_KAFKA_SIZES_P_H

#include "import/reader_p.h"

/* Reads the outputs of kafka-get-offsets and kafka-log-dirs. Either can be missing. */
void read_kafka_sizes(struct reader *r, const struct live_reply *replies, size_t n);

#endif
