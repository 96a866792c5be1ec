/* uncertain_failures - finds the failures whose result `whatif` would leave in doubt */
#ifndef ANALYSIS_WORST_UNCERTAIN_FAILURES_H
#define ANALYSIS_WORST_UNCERTAIN_FAILURES_H

#include "analysis/unknowns/unknowns.h"
#include "analysis/worst/worst.h"

struct uncertain_failure {
	place_id domains[WORST_MAX_SIZE];
	uint32_t size;
	uint8_t level;                 /* a domain of a wider one stands for some part of it */
	const struct unknown *unknown; /* under whose interpretation it does more harm */
};

struct uncertain_failures {
	VEC(struct uncertain_failure) all; /* the first one for each ID of an unknown */
	struct harm_filter only;           /* set by the caller */
	bool is_incomplete;                /* there were too many failures to try */
};

/* Adds the sets of `size` domains of a level or LEVEL_SHARED. The caller frees found->all. */
void worst_add_uncertain_failures(struct analysis *a, uint8_t level, uint32_t size,
                                  struct uncertain_failures *found);
/*
 * The same for the sets of up to `most` domains of each level, the smallest first. Shared domains
 * also fail together with those of the other levels.
 */
void find_uncertain_failures(struct analysis *a, const struct level_set *levels, uint32_t most,
                             struct uncertain_failures *found);

#endif
