/*
 * shard_verdicts - shares simulated failures among the shards of one service
 *
 * Each shard has its own search. Among few machines, most of them try the same failures, so one
 * step should answer for all. Among many, they seldom do, so a step should evaluate only the shard
 * that asks. A failure therefore gets steps for single shards until these have cost as much as one
 * for all, which is then taken and kept (the ski rental rule).
 */
#ifndef ANALYSIS_CUTS_SHARD_VERDICTS_P_H
#define ANALYSIS_CUTS_SHARD_VERDICTS_P_H

#include "analysis/analysis_p.h"

/* What is known about one set of failures. */
struct tried_failure {
	uint32_t single_steps;
	uint32_t first_word; /* of its bits in `broken`, or NOT_KEPT */
};

/* The caller sets the first three members, and zeroes the rest. */
struct shard_verdicts {
	struct analysis *a;
	enum target target;
	bool finds_outages; /* instead of the target, outcome_serves_nothing() breaks a shard */

	uint32_t service;
	uint32_t max_single_steps; /* for one set of failures */
	struct sweep sweep;        /* owns its state, which is created on demand */
	uint32_t followed;         /* the only shard that its steps evaluate, or NO_SHARD for all */
	struct table index;        /* from the failed places to `tried` */
	VEC(struct tried_failure) tried;
	VEC(uint64_t) broken; /* for each kept set of failures, a bit for each shard of the service */
};

bool verdicts_is_broken_outcome(const struct shard_verdicts *v, const struct outcome *o);
/*
 * Returns whether a step that kills `n` places, in ascending order, breaks a shard. Adds its cost
 * to *evaluated.
 */
bool verdicts_simulate(struct shard_verdicts *v, uint32_t shard, const place_id *failed, uint32_t n,
                       uint64_t *evaluated);
void verdicts_release(struct shard_verdicts *v);

#endif
