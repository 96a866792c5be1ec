/* guessed_levels - guesses the levels of domains from names such as rack-7 and us-east-1a */
#ifndef MODEL_GUESSED_LEVELS_H
#define MODEL_GUESSED_LEVELS_H

#include <stdbool.h>

#include "model/ids.h"

/* The levels of a file that names none, from the widest to the narrowest. */
#define USUAL_LEVELS 5
extern const char *const usual_levels[USUAL_LEVELS];

/*
 * Returns the deepest level that has domains. Sets ret[1] to ret[that level] to the path from the
 * top to the first domain there.
 */
uint32_t levels_deepest_path(const struct model *m, domain_id ret[MAX_LEVELS + 1]);
/*
 * Finds levels whose domains were read at the wrong level, because the topology has fewer levels
 * than 'levels'. For example, rack-7 is at level dc. Sets ret[level] to the level at which the
 * domains meant for it were read, or to 0 if nothing is wrong.
 */
void levels_find_right(const struct model *m, uint8_t ret[MAX_LEVELS + 1]);
/*
 * Chooses as many of the model's levels as the topology is deep, so that they best fit the names of
 * the domains. Writes them to `ret` from the top, and returns their number, or 0 if no choice fits.
 *
 * The choice includes the levels that the file refers to; without `with_empty`, only those that
 * have domains now. If it includes level `wanted`, that is no deeper than `deepest`.
 */
uint32_t levels_that_fit(const struct model *m, bool with_empty, uint8_t wanted, uint8_t deepest,
                         uint8_t ret[MAX_LEVELS]);
/*
 * Returns better names for the default levels if the names of domains contradict the defaults, or
 * NULL. The levels of the topology come first, and then those without domains. The m->nlevels names
 * are in the arena.
 */
const char **levels_guess(const struct model *m, struct arena *arena);

#endif
