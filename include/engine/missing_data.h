/*
 * missing_data - the acknowledged writes that some shards lack, in two parts: what is lost already,
 * and what is lost if the failed domains never return.
 *
 * A shard can have both: a failover has lost 1 s of writes, and then only a backup is left.
 * output/words/vocabulary.h has the words that every command and view uses for this.
 */
#ifndef ENGINE_MISSING_DATA_H
#define ENGINE_MISSING_DATA_H

#include "engine/shard_flags.h"

/* All zeros if the data is safe. An amount is a span of writes, or DURATION_NONE if unbounded. */
struct missing_data {
	shard_flags flags; /* only DATA_FLAGS */
	duration lost;     /* the amount for SHARD_WRITES_LOST */
	duration at_risk;  /* the amount for SHARD_WRITES_AT_RISK, including what is lost already */
};

struct missing_data missing_data_of(const struct outcome *o);
/* Adds another shard, or another failure. Each part keeps the larger amount. */
void missing_data_merge(struct missing_data *sum, struct missing_data more);
/* Orders the worst first. Returns 0 only if both are equal. */
int missing_data_compare(struct missing_data a, struct missing_data b);

/* Returns whether something stays missing even if everything comes back. */
static inline bool missing_data_is_permanent(struct missing_data missing)
{
	return missing.flags & PERMANENT_LOSS_FLAGS;
}

#endif
