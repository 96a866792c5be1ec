/* next_failure - the worst single failure from a state in which something may be down already. */
#ifndef ANALYSIS_CAN_NEXT_FAILURE_H
#define ANALYSIS_CAN_NEXT_FAILURE_H

#include "analysis/analysis.h"

struct next_failure {
	/* The domain whose failure is worst in the order BY_NEXT_FAILURE, and its impact. */
	place_id worst; /* NO_PLACE: no single failure breaks a shard */
	struct forecast_total total;
	/* For each target, the domain that breaks the most shards. `shards` is 0 if none breaks any. */
	struct next_broken { place_id domain; uint64_t shards; } of[TARGETS];
};

/*
 * Finds the domain of a level that breaks the most shards for each target, and makes the worst of
 * these ret->worst. The analysis must have a start state. Skips the unknown domain, and finds
 * nothing if the work limit has ended.
 */
void next_failure_find(struct analysis *a, uint8_t level, struct next_failure *ret);

#endif
