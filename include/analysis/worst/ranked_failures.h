/* ranked_failures - the ranking of `worst` as one list, and then the failures that it remarks on */
#ifndef ANALYSIS_WORST_RANKED_FAILURES_H
#define ANALYSIS_WORST_RANKED_FAILURES_H

#include "analysis/worst/worst.h"

struct ranking_question {
	struct level_set levels;
	uint32_t size;    /* 1 or 2 domains fail at once */
	unsigned effects; /* that count: enum target, or ALL_EFFECTS */
	size_t most;      /* failures to list */
};

struct ranked_failure {
	place_id places[2];          /* the second one is NO_PLACE for a single failure */
	struct forecast_total total; /* in shards */
	bool needs_moved_leader;     /* it only risks writes if a leader has moved there */
};

struct ranked_failures {
	VEC(struct ranked_failure) all;
	uint64_t nlesser, nharmless; /* those that aren't listed */
	bool is_incomplete;          /* there may be worse ones */
	bool lacks_caveats;          /* not all were tried for doubts and overloads */
};

/*
 * Lists what breaks shards in the order of `worst`, and then what only leaves a service in doubt,
 * overloaded, cut off, or paused for too long. The caller frees ret->all.
 */
void rank_failures(struct analysis *a, const struct ranking_question *q,
                   struct ranked_failures *ret);

#endif
