/* missing_data - reads the amounts of a loss from an outcome, and adds them up */
#include "engine/missing_data.h"

#include "base/mem.h"

static shard_flags flags_of_whole(const struct outcome *o)
{
	if (o->loss.verdict != DATA_LOST || o->is_part_up)
		return 0;
	return o->loss.is_for_good && !o->is_part_left ? NO_COPY_FLAGS : SHARD_DATA_OFFLINE;
}

struct missing_data missing_data_of(const struct outcome *o)
{
	shard_flags flags = shard_flags_of(o) & DATA_FLAGS;
	const shard_flags whole = flags_of_whole(o);

	/* the RPO includes what is lost already, so the same amount is no further risk */
	if (flags & SHARD_WRITES_LOST && o->loss.rpo == o->loss.final_rpo &&
	    o->loss.rpo != DURATION_NONE)
		flags &= ~SHARD_WRITES_AT_RISK;
	if (whole == SHARD_DATA_OFFLINE) /* also if a part is lost already */
		flags |= SHARD_DATA_OFFLINE;
	return (struct missing_data){
		.flags = flags,
		.whole = whole,
		.whole_shard = whole,
		.lost = flags & SHARD_WRITES_LOST ? o->loss.final_rpo : 0,
		.at_risk = flags & SHARD_WRITES_AT_RISK ? o->loss.rpo : 0,
	};
}

struct missing_data missing_data_in_shards(struct missing_data missing, uint32_t n, uint32_t of)
{
	if (n && n == of) {
		missing.whole |= missing.whole_shard;
	} else if (n < of && missing.whole_shard) {
		missing.shards = n;
		missing.of_shards = of;
	}
	return missing;
}

void missing_data_merge(struct missing_data *sum, struct missing_data more)
{
	sum->flags |= more.flags;
	sum->whole |= more.whole;
	sum->whole_shard |= more.whole_shard;
	sum->lost = duration_max(sum->lost, more.lost);
	sum->at_risk = duration_max(sum->at_risk, more.at_risk);
}

static shard_flags worst_missing_copy(struct missing_data missing)
{
	return missing.flags & SHARD_DATA_LOST ? SHARD_DATA_LOST : SHARD_DATA_OFFLINE;
}

shard_flags missing_data_part_flag(struct missing_data missing)
{
	return missing.flags & worst_missing_copy(missing) & ~missing.whole ? SHARD_PART_REMAINS : 0;
}

/* ---- amounts ---- */

struct data_amount missing_data_amount(struct missing_data missing, shard_flags among)
{
	const shard_flags flags = missing.flags & among & LOSS_FLAGS;
	const duration limit = duration_max(flags & SHARD_WRITES_LOST ? missing.lost : 0,
	                                    flags & SHARD_WRITES_AT_RISK ? missing.at_risk : 0);

	if (!flags)
		return (struct data_amount){.kind = AMOUNT_NOTHING};
	if (flags & worst_missing_copy(missing) & missing.whole_shard && !(flags & missing.whole))
		return (struct data_amount){
			.kind = AMOUNT_PART, .shards = missing.shards, .of_shards = missing.of_shards};
	if (flags & NO_COPY_FLAGS)
		return (struct data_amount){.kind = flags & missing.whole ? AMOUNT_ALL : AMOUNT_PART};
	if (limit == DURATION_NONE)
		return (struct data_amount){.kind = AMOUNT_WRITES};
	return (struct data_amount){AMOUNT_LIMITED, .limit = limit};
}

int data_amount_compare(struct data_amount a, struct data_amount b)
{
	return order_by(ORDER(b.kind, a.kind), ORDER(b.limit, a.limit));
}

static bool have_same_amounts(struct missing_data a, struct missing_data b)
{
	return a.flags == b.flags && a.whole == b.whole && a.whole_shard == b.whole_shard &&
	       a.lost == b.lost && a.at_risk == b.at_risk;
}

int missing_data_compare(struct missing_data a, struct missing_data b)
{
	static const shard_flags parts[] = {LOSS_FLAGS, PERMANENT_LOSS_FLAGS, PENDING_LOSS_FLAGS,
	                                    SHARD_WRITES_LOST, SHARD_WRITES_AT_RISK};

	if (have_same_amounts(a, b)) /* as in most comparisons of a large sort */
		return 0;
	ARRAY_EACH(part, parts, COUNT_OF(parts)) {
		const int order = data_amount_compare(missing_data_amount(a, *part),
		                                      missing_data_amount(b, *part));

		if (order)
			return order;
	}
	return ORDER(b.flags, a.flags);
}
