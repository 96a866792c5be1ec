/* assumed_times - names the parts of recoveries by hand whose length the file doesn't state */
#ifndef OUTPUT_WORDS_ASSUMED_TIMES_H
#define OUTPUT_WORDS_ASSUMED_TIMES_H

#include <stdint.h>

struct document;

/*
 * Adds a line for each part and length, with the services that share it. `parts` has the bits of
 * assumed_parts_of_way_back() for each service.
 */
void document_add_assumed_times(struct document *doc, const uint16_t *parts);

#endif
