/*
 * rough_time - estimated times, as roughly as they are known.
 *
 * For text and screens only. Numbers in JSON, CSV and SQL, and the identities of findings, are
 * exact. So is an RPO, which is a setting such as `lag`. Templates have placeholders for all this:
 * see phrases.h.
 */
#ifndef WORDS_ROUGH_TIME_H
#define WORDS_ROUGH_TIME_H

#include "base/duration.h"
#include "base/strbuf.h"
#include "model/ids.h"

/* Without an `rto`, `check` prints a note for a longer pause. */
#define LONG_PAUSE ((duration)5 * 60 * 1000 * 1000)

/* Upper bounds are rounded up, and lower bounds down. */
enum time_rounding { ROUND_NEAREST, ROUND_UP, ROUND_DOWN };

/*
 * Rounds the length of a pause or a repair by at most an eighth: 31 min 30 s becomes 30 min.
 *
 * The result exceeds a limit only if `time` does, and vice versa. The limits are each `rto` of the
 * model, the default of 10 s, LONG_PAUSE, and `limit`, such as --pause, if it is positive. Rounding
 * also stops at each time that a service sets, so `restore: 47m` is printed as it was written.
 * `m` can be NULL. DURATION_NONE stays as it is.
 */
duration rough_estimate(const struct model *m, duration time, enum time_rounding rounding,
                        duration limit);

static inline duration rough_time(const struct model *m, duration time)
{
	return rough_estimate(m, time, ROUND_NEAREST, 0);
}

/*
 * Adds "about 30 min", or "9 s" if there is nothing to round. `m` and `limit` are as in
 * rough_estimate().
 */
void sb_add_about_time(struct strbuf *sb, const struct model *m, duration time, duration limit);
/* Adds the time of a recovery. Beside hours, it has no seconds, unless these exceed an `rto`. */
void sb_add_recovery_time(struct strbuf *sb, const struct model *m, duration time);
/* Adds a time like duration_text(), and also what two units can't show: "1 h 10 s". */
void sb_add_exact_time(struct strbuf *sb, duration time);

#endif
