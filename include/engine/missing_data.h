/*
 * missing_data - the acknowledged writes that some shards lack, in two parts: what is lost already,
 * and what is lost if the failed domains never return.
 *
 * A shard can have both: a failover has lost 1 s of writes, and then only a backup is left.
 * words/vocabulary.h has the words that every command and view uses for this.
 */
#ifndef ENGINE_MISSING_DATA_H
#define ENGINE_MISSING_DATA_H

#include "engine/shard_flags.h"

/* All zeros if the data is safe. An amount is a span of writes, or DURATION_NONE if unbounded. */
struct missing_data {
	shard_flags flags; /* only DATA_FLAGS */
	/* the NO_COPY_FLAGS that hold for all of the data. What is lost counts as offline here, too */
	shard_flags whole;
	shard_flags whole_shard;    /* those that hold for all data of some shard */
	uint32_t shards, of_shards; /* only from missing_data_in_shards() */
	duration lost;     /* the amount for SHARD_WRITES_LOST */
	duration at_risk;  /* the amount for SHARD_WRITES_AT_RISK, including what is lost already */
};

/* `whole` is about this shard. In state_missing_data(), it is about the whole service. */
struct missing_data missing_data_of(const struct outcome *o);
/* Returns what `of` shards miss, if `n` of them miss the most. Whole shards are then counted. */
struct missing_data missing_data_in_shards(struct missing_data missing, uint32_t n, uint32_t of);
/* Returns what a row says whose shards are all alike. */
static inline struct missing_data missing_data_per_shard(struct missing_data missing)
{
	return missing_data_in_shards(missing, 1, 1);
}
/* Adds another shard, or another failure. Each part keeps the larger amount. */
void missing_data_merge(struct missing_data *sum, struct missing_data more);
/* Orders the larger amount first, then the permanent one. Returns 0 only if both are equal. */
int missing_data_compare(struct missing_data a, struct missing_data b);

/* Returns whether something stays missing even if everything comes back. */
static inline bool missing_data_is_permanent(struct missing_data missing)
{
	return missing.flags & PERMANENT_LOSS_FLAGS;
}

/* Returns SHARD_PART_REMAINS if the worst of its NO_COPY_FLAGS isn't about all data, or else 0. */
shard_flags missing_data_part_flag(struct missing_data missing);

/* How much is missing, from least to most. A part is whole keys or shards. */
enum amount_kind { AMOUNT_NOTHING, AMOUNT_LIMITED, AMOUNT_WRITES, AMOUNT_PART, AMOUNT_ALL };
struct data_amount {
	enum amount_kind kind;
	duration limit; /* for AMOUNT_LIMITED; otherwise 0 */
	uint32_t shards, of_shards; /* for AMOUNT_PART, if they were counted; otherwise 0 */
};

/* Returns the largest amount among some of the LOSS_FLAGS, such as PERMANENT_LOSS_FLAGS. */
struct data_amount missing_data_amount(struct missing_data missing, shard_flags among);
/* Orders the larger first. */
int data_amount_compare(struct data_amount a, struct data_amount b);

#endif
