/* filtered_output - suspects an output whose command lists only a part of the cluster */
#ifndef IMPORT_PASTE_FILTERED_OUTPUT_P_H
#define IMPORT_PASTE_FILTERED_OUTPUT_P_H

#include "import/reader_p.h"

/*
 * Call it after `output` was read. `above` is the text between the previous output and this one,
 * and `has_shards` says whether it added any.
 */
void suspect_filtered_output(const struct reader *r, struct slice above, struct slice output,
                             bool has_shards);

#endif
