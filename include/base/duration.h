/*
 * duration - time spans in microseconds.
 *
 * The text form is a decimal without sign and one unit, such as "1.5s". Units are us, ms, s, m, h,
 * d, w, mo and y; a year is 365.25 days and a month a twelfth of it. "0" needs no unit.
 * DURATION_NONE means "unknown", or "unbounded" in an outcome.
 */
#ifndef BASE_DURATION_H
#define BASE_DURATION_H

#include <stdbool.h>
#include <stdint.h>

#include "base/strbuf.h"

typedef int64_t duration;

#define DURATION_NONE ((duration)-1)

/*
 * Parses a duration. On failure, or for more than 200,000 years, returns false and sets *ret_why to
 * an error message.
 */
bool duration_parse(const char *text, duration *ret, const char **ret_why);
/*
 * Corrects an invalid duration such as "30 sec", "2 hours", "1h30m" or "30". Writes it in a form
 * that duration_parse() accepts. Returns false if the meaning is not clear.
 */
#define DURATION_GUESS 32
bool duration_guess(const char *text, char out[DURATION_GUESS]);
/* Returns the sum, at most 200,000 years, or DURATION_NONE if either is DURATION_NONE. */
duration duration_add(duration a, duration b);
/* Returns the longer one. DURATION_NONE is the longest. */
static inline duration duration_max(duration a, duration b)
{
	if (a == DURATION_NONE || b == DURATION_NONE)
		return DURATION_NONE;
	return a > b ? a : b;
}

/* Returns the shorter one. DURATION_NONE is the longest. */
static inline duration duration_min(duration a, duration b)
{
	return duration_max(a, b) == a ? b : a;
}

/* Returns whether `a` is longer than `b`. DURATION_NONE is longer than any time. */
static inline bool duration_exceeds(duration a, duration b)
{
	return duration_max(a, b) != b;
}
/*
 * Writes a duration for people: "0", "72.5 ms", "71 s", "11 min 29 s", "24 h", "1 d 2 h", "6 mo",
 * "unbounded". Returns `out`.
 */
char *duration_text(duration d, char out[32]);
/* Converts to seconds. The caller has to handle DURATION_NONE. */
double duration_seconds(duration d);
/*
 * Adds a duration as files have it, in the largest unit up to hours without a fraction: "90s". Not
 * for DURATION_NONE.
 */
void sb_add_duration(struct strbuf *sb, duration d);

#endif
