/* key_value_pairs - reads a line of "Key: value" pairs */
#ifndef IMPORT_TEXT_KEY_VALUE_PAIRS_P_H
#define IMPORT_TEXT_KEY_VALUE_PAIRS_P_H

#include "import/text/slice_p.h"

/* A key, and the offset of the struct slice for its value in the target. */
struct pair_field { const char *key; size_t offset; };
/*
 * Fills slices in `target` from a line of "Key: value" pairs separated by tabs. If the tabs were
 * replaced by spaces, a value ends before the next key in `fields`, which ends with a NULL key.
 * Other keys are skipped. Returns the number of pairs found.
 */
size_t read_pairs(struct slice line, const struct pair_field *fields, void *target);

#endif
