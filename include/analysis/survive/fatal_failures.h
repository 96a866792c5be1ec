/*
 * fatal_failures - counts all failures that miss a requirement, where survive.h finds only one
 *
 * It tries the failures of the requirement, their parts, and the same at each narrower level: for
 * "2 zone", single zones and nodes, then pairs of zones and pairs of nodes. Single failures are
 * always tried. Larger sets have a fixed allowance, so that all machines get the same result.
 */
#ifndef ANALYSIS_SURVIVE_FATAL_FAILURES_H
#define ANALYSIS_SURVIVE_FATAL_FAILURES_H

#include "analysis/survive/judge.h"
#include "base/extent.h"

struct fatal_question {
	uint32_t service;
	uint32_t shard; /* by its own replicas; NO_SHARD: any shard, also through dependencies */
	const struct survive_requirement *requirement;
	miss_set asked;     /* with MISSES_CLIENTS, an outage counts as a loss of clients, too */
	bool counts_shards; /* also sets MEASURE_SHARDS */
	uint32_t fewest;    /* the size of a set that is known to miss it, or 0 */
};

/* Raises the measures of `ret`, which belongs to `arena`. They apply to the shard's whole class. */
void analysis_measure_failures(struct analysis *a, const struct fatal_question *q,
                               struct arena *arena, struct extent *ret);

#endif
