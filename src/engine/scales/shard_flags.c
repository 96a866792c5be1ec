/* shard_flags - reads the facts about a shard from its outcome, or from a change of it */
#include "engine/shard_flags.h"

#include "base/mem.h"
#include "engine/scales/harm_p.h"

/* ---- clients ---- */

bool target_holds(enum target t, const struct outcome *o)
{
	if (t == TARGET_DATA)
		return o->loss.verdict_if_moved == DATA_SAFE;
	return availability_serves(t == TARGET_WRITES ? o->writes : o->reads);
}

uint64_t outcome_unserved_clients(enum target t, const struct outcome *o)
{
	const uint64_t of_dependency = (uint64_t)1 << (LAST_UNSERVED_BIT + 1);
	const bool writes = t == TARGET_WRITES;

	if (!target_holds(t, o))
		return UINT64_MAX;
	if (t == TARGET_DATA || (writes ? o->writes : o->reads) == AVAILABLE_YES)
		return 0;
	uint64_t without_quorum = writes ? o->unserved_writes : o->unserved_reads;
	return without_quorum ? without_quorum : of_dependency;
}

/* ---- an outcome ---- */

static bool is_longer(duration a, duration b)
{
	return duration_max(a, b) != b;
}

static shard_flags flags_of_reads(const struct outcome *o)
{
	static const shard_flags by_answer[AVAILABILITIES] = {[AVAILABLE_PARTIAL] = SHARD_SOME_CLIENTS,
	                                                      [AVAILABLE_STALE] = SHARD_STALE_READS,
	                                                      [AVAILABLE_NO] = SHARD_NO_READS};

	return by_answer[o->reads];
}

static shard_flags flags_of_writes(const struct outcome *o)
{
	static const shard_flags by_answer[AVAILABILITIES] = {
		[AVAILABLE_PARTIAL] = SHARD_SOME_CLIENTS, [AVAILABLE_NO] = SHARD_NO_WRITES};

	return by_answer[o->writes];
}

/* A shard that has lost a replica has no spare, even if it never had one. Its status differs. */
static shard_flags flags_of_reserves(const struct outcome *o)
{
	static const shard_flags by_status[STATUSES] = {
		[STATUS_DEGRADED] = SHARD_REPLICA_SHORT, [STATUS_AT_RISK] = SHARD_NO_SPARE};

	return o->status == STATUS_DEGRADED && o->spare == SPARE_NONE ? SHARD_NO_SPARE :
	                                                                by_status[o->status];
}

static shard_flags flags_of_split(const struct outcome *o)
{
	if (!o->split)
		return 0;
	return o->loss.verdict == DATA_SAFE ? SHARD_SPLIT | SHARD_CONFLICTS : SHARD_SPLIT;
}

/* Returns the one flag for all that is missing. */
static shard_flags flags_of_loss(const struct outcome *o)
{
	if (o->loss.verdict == DATA_SAFE)
		return 0;
	if (o->loss.verdict == DATA_LOST)
		return o->loss.is_for_good ? SHARD_DATA_LOST : SHARD_DATA_OFFLINE;
	if (o->loss.final_verdict == o->loss.verdict && !is_longer(o->loss.rpo, o->loss.final_rpo))
		return SHARD_WRITES_LOST;
	return SHARD_WRITES_AT_RISK;
}

/* Some writes can be lost already while more is at risk or offline. */
static shard_flags flags_of_lost_part(const struct outcome *o)
{
	return o->loss.final_verdict != DATA_SAFE && !o->loss.is_for_good ? SHARD_WRITES_LOST : 0;
}

shard_flags shard_flags_of(const struct outcome *o)
{
	return flags_of_reserves(o) | flags_of_writes(o) | flags_of_reads(o) | flags_of_split(o) |
	       flags_of_loss(o) | flags_of_lost_part(o);
}

shard_flags shard_flags_of_pause(const struct outcome *o, duration accepted)
{
	if (!availability_serves(o->writes))
		return 0;
	return is_harmful_pause(o->rto, 0, accepted) ? SHARD_PAUSE : 0;
}

/* ---- a change ---- */

static shard_flags new_flags_of_requests(const struct outcome *was, const struct outcome *is)
{
	shard_flags found = 0;

	if (outcome_loses_clients(TARGET_WRITES, was, is))
		found |= flags_of_writes(is);
	if (outcome_loses_clients(TARGET_READS, was, is) || are_reads_worse(was, is))
		found |= flags_of_reads(is);
	return found;
}

static shard_flags new_flags_of_data(const struct outcome *was, const struct outcome *idle,
                                     const struct outcome *is)
{
	if (is->loss.verdict > was->loss.verdict)
		return flags_of_loss(is);
	if (is->loss.verdict == idle->loss.verdict && is->loss.verdict != DATA_LOST &&
	    is_longer(is->loss.rpo, idle->loss.rpo))
		return flags_of_loss(is);
	if (is->loss.step_verdict <= idle->loss.step_verdict)
		return 0;
	return is->loss.verdict == DATA_LOST ? SHARD_WRITES_AT_RISK : flags_of_loss(is);
}

static shard_flags new_flags_of_lost_part(const struct outcome *idle, const struct outcome *is)
{
	if (is->loss.final_verdict > idle->loss.final_verdict ||
	    is_longer(is->loss.final_rpo, idle->loss.final_rpo))
		return flags_of_lost_part(is);
	return 0;
}

shard_flags shard_flags_between(const struct outcome *was, const struct outcome *idle,
                                const struct outcome *is, duration accepted)
{
	const bool keeps_writing = availability_serves(was->writes) && availability_serves(is->writes);
	shard_flags found = new_flags_of_requests(was, is) | new_flags_of_data(was, idle, is);

	found |= new_flags_of_lost_part(idle, is);
	if (is->status > was->status)
		found |= flags_of_reserves(is);
	if (!was->split)
		found |= flags_of_split(is);
	if (was->split && is->side_discarded)
		found |= SHARD_WRITES_LOST;
	if (keeps_writing && is_harmful_pause(is->rto, idle->rto, accepted))
		found |= SHARD_PAUSE;
	return found;
}

shard_flags shard_flags_of_time(const struct outcome *was, const struct outcome *idle,
                                const struct outcome *is)
{
	return new_flags_of_requests(was, is) & ~new_flags_of_requests(idle, is);
}

/* ---- scales ---- */

unsigned scale_label(const struct scale *scale, shard_flags flags)
{
	ARRAY_EACH(row, scale->rows, scale->nrows)
		if ((flags & row->all) == row->all)
			return row->label;
	return 0;
}
