/*
 * failover_time - how long writes pause in a year, in failovers that work
 *
 * analysis/odds/odds.h counts the time for which a shard is broken. This adds the pauses that it
 * survives: for each place, its failures in a year times the pause after its failure alone. Each
 * failure meets the start state, with its leaders. Pauses of dependencies count.
 */
#ifndef ANALYSIS_ODDS_FAILOVER_TIME_H
#define ANALYSIS_ODDS_FAILOVER_TIME_H

#include "analysis/analysis.h"

#define SECONDS_A_YEAR (365.25 * 24 * 60 * 60)

struct failover_time {
	double seconds, count; /* total pause and number of failovers, per year */
	/* the place that adds the most, and its seconds in a year; 0 if there is none */
	float most_seconds;
	place_id cause;
	/* the same among the places whose failure alone stops its writes */
	float most_outage_seconds;
	place_id outage_cause;
	bool lacks_rate; /* a place that pauses the shard has only `down`, and so no failure rate */
};

struct failover_times {
	struct failover_time *of; /* [shard] */
	bool undecided;           /* search limit reached: some places are missing */
};

/* Computes the times of all shards. Release `ret` with failover_times_release(). */
void failover_times_find(struct analysis *a, struct failover_times *ret);
void failover_times_release(struct failover_times *t);

/*
 * Returns the seconds in a year without writes, for a shard that is broken with this probability.
 */
static inline double failover_yearly_downtime(double broken, const struct failover_time *t)
{
	const double seconds = broken * SECONDS_A_YEAR + t->seconds;

	return seconds < SECONDS_A_YEAR ? seconds : SECONDS_A_YEAR;
}

#endif
