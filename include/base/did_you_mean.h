/* did_you_mean - finds names that are similar to a mistyped one */
#ifndef BASE_DID_YOU_MEAN_H
#define BASE_DID_YOU_MEAN_H

#include <stddef.h>

#include "base/strbuf.h"

/*
 * Returns the number of edits between two names (insert, delete, replace, swap neighbors), or
 * `limit` + 1 if there are more. Also returns that if the differing parts have more than 100
 * characters.
 */
unsigned edit_distance(const char *a, const char *b, unsigned limit);

/*
 * Finds the closest names for "did you mean". Ignores case and the composition of accents. A name
 * is close if at most a third of the letters differ.
 *
 *	struct did_you_mean s = did_you_mean_begin("kil");
 *	did_you_mean_offer(&s, "kill");
 *	if (s.best) ...
 */
struct did_you_mean {
	const char *wanted, *best; /* best is the first of `close`, or NULL */
	const char *close[5];      /* the closest candidates, limited to this number; borrowed */
	size_t nclose;             /* total number of closest candidates */
	unsigned distance, length_difference; /* private */
};
static inline struct did_you_mean did_you_mean_begin(const char *wanted)
{
	return (struct did_you_mean){.wanted = wanted, .distance = UINT32_MAX};
}
/* Considers one valid name. Borrows it. A name that equals `wanted` is never suggested. */
void did_you_mean_offer(struct did_you_mean *s, const char *candidate);
/* Adds "'kill' or 'kilo'". */
void sb_add_close(struct strbuf *sb, const struct did_you_mean *s);
/* Adds "; did you mean 'kill' or 'kilo'?", or nothing if no name is close. */
void sb_add_suggestion(struct strbuf *sb, const struct did_you_mean *s);

#endif
