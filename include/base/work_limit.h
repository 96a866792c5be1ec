/*
 * work_limit - time limit, interruption and progress of a long computation.
 *
 * Work is counted in units between some dozen instructions and a microsecond. The clock is only
 * read once for WORK_UNITS of them.
 *
 *	struct work_limit w = {.deadline = monotonic_now() + 30, .interrupted = got_sigint};
 *	while (more && !work_spend(&w, 1))
 *		work();
 *	if (w.ended) report_partial_result();
 */
#ifndef BASE_WORK_LIMIT_H
#define BASE_WORK_LIMIT_H

#include <stdbool.h>
#include <stdint.h>

#define WORK_UNITS 50000u

enum work_end {
	WORK_CONTINUES,
	WORK_OVER_BUDGET,      /* the deadline has passed, or the allowance is spent */
	WORK_INTERRUPTED, /* `interrupted` returned true */
	WORK_ENDS
};
/* "budget", "interrupt", or "" for WORK_CONTINUES */
extern const char *const work_end_names[WORK_ENDS];

struct work_limit {
	double deadline;                /* compared with monotonic_now(); 0 for none */
	uint64_t allowance; /* limit in units, which is the same on every machine; 0 for none */
	bool (*interrupted)(void);      /* returns whether to stop; may be NULL */
	enum work_end ended;            /* why the work has to stop, or WORK_CONTINUES */
	/*
	 * Progress: `done` of `of` items, or an unknown total if `of` is 0. A signal handler may read
	 * it.
	 */
	const char *volatile doing;     /* name of the current task, or NULL */
	volatile uint64_t done, of;
	uint64_t units; /* units spent since the clock was last read */
	uint64_t spent; /* units spent before that */
};

/* Returns the monotonic clock in seconds. */
double monotonic_now(void);
/*
 * Returns a limit of `allowance` units for a part of the work. It has the deadline, `interrupted`
 * and `ended` of `outer`, which may be NULL, but its units don't count for `outer`.
 */
struct work_limit work_limit_within(const struct work_limit *outer, uint64_t allowance);
/* Reads the clock now. Returns whether the work has to stop. */
bool work_read_clock(struct work_limit *w);

/*
 * Counts units of work. Returns whether the work has to stop; once it has, every later call returns
 * true. `w` may be NULL.
 */
static inline bool work_spend(struct work_limit *w, uint64_t units)
{
	if (!w)
		return false;
	w->units += units;
	return w->units < WORK_UNITS ? w->ended != WORK_CONTINUES : work_read_clock(w);
}

static inline bool work_ended(const struct work_limit *w)
{
	return w && w->ended != WORK_CONTINUES;
}

/* Sets the progress. `w` may be NULL. */
static inline void work_set_progress(struct work_limit *w, const char *doing, uint64_t done,
                                      uint64_t of)
{
	if (!w)
		return;
	w->doing = doing;
	w->done = done;
	w->of = of;
}

#endif
