/*
 * formula - numbers that depend on the replicas of a shard: "$(min(2, replicas))".
 *
 * A formula has whole numbers, + - * / (rounded down), comparisons, `and`, min(a, b), max(a, b) and
 * these words: `votes` (voting replicas), `voters` (voting replicas with data), `witnesses`,
 * `arbiters`, `learners`, `standbys`, `replicas` (all of these), and the counts of quorum
 * expressions: `any`, `majority`, `all`. "$(CONDITION ? TEXT : TEXT)" selects one of two texts.
 * number(TEXT) returns whether a text is a number.
 */
#ifndef MODEL_FORMULA_H
#define MODEL_FORMULA_H

#include <string.h>

#include "base/mem.h"
#include "base/strbuf.h"
#include "model/roles.h"
#include "model/semantics.h"

/* Number of replicas of a shard by role. */
struct role_counts { uint32_t of[ROLES]; };
struct role_counts formula_count_roles(const uint8_t *roles, uint32_t n);
/*
 * Like formula_count_roles(), but with a replication factor (copies->n), ignores `roles` and
 * returns copies->all voters.
 */
struct role_counts formula_count_copies(const struct copies *copies, const uint8_t *roles,
                                        uint32_t n);

static inline bool formula_is_in_text(const char *text)
{
	return strstr(text, "$(") != NULL;
}

/*
 * Adds the text with the results of its formulas. `counts` is NULL if there is no shard; then words
 * about replicas are errors. On failure returns false with an error message in *ret_why.
 */
bool sb_add_formulas(struct strbuf *sb, const char *text, const struct role_counts *counts,
                     struct arena *arena, const char **ret_why);

#endif
