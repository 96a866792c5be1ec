/* filtered_output - detects an output whose command lists only a part of the cluster */
#ifndef IMPORT_PASTE_FILTERED_OUTPUT_P_H
#define IMPORT_PASTE_FILTERED_OUTPUT_P_H

#include "import/reader_p.h"

/*
 * Adds an unknown if `output`, which was just read, seems to be filtered. `above` is the text
 * between the previous output and this one. `has_shards`: the output added shards.
 */
void suspect_filtered_output(const struct reader *r, struct slice above, struct slice output,
                             bool has_shards);

#endif
