/* guessed_levels - the levels of domains by their names, such as rack-7 and us-east-1a */
#ifndef MODEL_GUESSED_LEVELS_H
#define MODEL_GUESSED_LEVELS_H

#include <stdbool.h>

#include "model/ids.h"

/* The levels of a file that names none, from the widest to the narrowest. */
#define USUAL_LEVELS 5
extern const char *const usual_levels[USUAL_LEVELS];

/* Finds the path to the first domain at the deepest level, and returns its depth. */
uint32_t levels_deepest_path(const struct model *m, domain_id ret[MAX_LEVELS + 1]);
/*
 * Finds levels whose domains were read at the wrong level, because the topology has fewer levels
 * than 'levels'. For example, rack-7 is at level dc. Sets each level to the one where its domains
 * are, or to 0.
 */
void levels_find_right(const struct model *m, uint8_t ret[MAX_LEVELS + 1]);
/*
 * Finds the best levels for the depth of the topology. They include those that the file refers to:
 * all of them, or only those that have domains now. A replica at depth `deepest` must be at level
 * `wanted` or below it. Returns their number, or 0.
 */
uint32_t levels_that_fit(const struct model *m, bool with_empty, uint8_t wanted, uint8_t deepest,
                         uint8_t ret[MAX_LEVELS]);
/*
 * Returns better names for the default levels if the names of domains contradict these, or NULL.
 * The levels of the topology come first, and then those without domains.
 */
const char **levels_guess(const struct model *m, struct arena *arena);

#endif
