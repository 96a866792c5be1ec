/* guessed_levels - guesses the levels of domains from names such as rack-7 and us-east-1a */
#ifndef MODEL_GUESSED_LEVELS_H
#define MODEL_GUESSED_LEVELS_H

#include <stdbool.h>

#include "base/strbuf.h"
#include "model/ids.h"

/* The levels of a file that names none, from the widest to the narrowest. */
#define USUAL_LEVELS 5
extern const char *const usual_levels[USUAL_LEVELS];

/*
 * Returns the deepest level that has domains. Sets ret[1] to ret[that level] to the path from the
 * top to the first domain there that skips the fewest levels.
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

/* ---- other readings of a guess ---- */

/* A reading names the levels of a topology: a bit for each of `usual_levels` that it uses. */
typedef uint8_t level_reading;
#define LEVEL_READINGS (1u << USUAL_LEVELS)

/* Returns whether neither the file, an export, the depth of the tree nor a name reveals a level. */
bool level_is_guessed(const struct model *m, unsigned level);
/* Returns whether the file has no `levels`, and a reading has as many as its topology. */
bool reading_fits_depth(const struct model *m, level_reading reading);
/* Returns whether a reading differs from the model's levels, and only in those that are guessed. */
bool reading_fits_topology(const struct model *m, level_reading reading);
/* The same, and it has each level that the file refers to. The model must have its services. */
bool reading_fits_file(const struct model *m, level_reading reading);
/* Returns the level that has the name of `level` in a reading, or else `level` itself. */
uint8_t level_in_reading(const struct model *m, level_reading reading, uint8_t level);
/*
 * Returns the reading that fits the file, and gives the levels that it refers to the widest
 * domains. Returns 0 if none makes them wider than they are.
 */
level_reading levels_widest_reading(const struct model *m);
/* Lists the levels of a reading from the top, and then the other usual ones. */
void reading_list_names(level_reading reading, const char *ret[USUAL_LEVELS]);
/* Returns whether only names rule out a reading that makes the file's requirements harder. */
bool levels_rest_on_names(const struct model *m);

/* Appends a domain of each level with the name of that level: "dc fra > rack r1". */
void sb_add_level_examples(struct strbuf *sb, const struct model *m, const char *const *names);
/* The same for the model's own levels, as a clause. */
void sb_add_guessed_levels(struct strbuf *sb, const struct model *m);

#endif
