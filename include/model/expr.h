/*
 * expr - quorum expressions such as "majority and 1 in each az".
 *
 * Each term has two thresholds: at least m of D domains must each have at least t of their votes.
 *
 * In "majority in each dc", the count ("majority") sets t, and the scope ("each") sets m. An
 * expression holds if all of its terms do.
 */
#ifndef MODEL_EXPR_H
#define MODEL_EXPR_H

#include <stdbool.h>
#include <stdint.h>

#include "base/mem.h"

enum count_kind { COUNT_NUMBER, COUNT_MAJORITY, COUNT_ALL };
/*
 * Which domains need the votes: the shard as a whole, each domain, more than half of them,
 * `scope_number` of them, or the domain that gets the request.
 */
enum scope_kind { SCOPE_WHOLE, SCOPE_EACH, SCOPE_MOST, SCOPE_NUMBER, SCOPE_LOCAL };

struct term {
	enum count_kind count;
	uint32_t number; /* for COUNT_NUMBER; `any` is 1. For COUNT_ALL, those that may lack */
	/* SCOPE_WHOLE counts all replicas together, as if they were in one domain */
	enum scope_kind scope;
	uint32_t scope_number; /* for SCOPE_NUMBER; `any` is 1 */
	uint8_t level;         /* level of the domains, from 1; 0 for SCOPE_WHOLE */
	/* for a majority of the whole shard: the level of the sites that vote instead, or 0 */
	uint8_t site_level;
};

struct expr {
	const struct term *terms;
	uint32_t nterms;
	const char *text;      /* as written in the file */
};
/* Ignores how they are written. */
bool expr_equals(const struct expr *a, const struct expr *b);

/*
 * Parses an expression into `arena`. `levels` has the level names from the top. On failure returns
 * false with an error message in *ret_why, which may suggest a correction.
 */
bool expr_parse(const char *text, const char *const *levels, uint32_t nlevels, struct arena *arena,
                struct expr *ret, const char **ret_why);

/* Returns the votes that a domain with `n` configured votes needs. */
static inline uint32_t term_votes(const struct term *t, uint32_t n)
{
	if (t->count == COUNT_ALL)
		return n > t->number ? n - t->number : n != 0;
	return t->count == COUNT_NUMBER ? t->number : n / 2 + 1;
}
/* Returns how many of `d` domains must have enough votes. It is 1 for SCOPE_WHOLE. */
static inline uint32_t term_domains(const struct term *t, uint32_t d)
{
	return t->scope == SCOPE_EACH ? d : t->scope == SCOPE_MOST ? d / 2 + 1 :
	       t->scope == SCOPE_NUMBER ? t->scope_number : 1;
}

#endif
