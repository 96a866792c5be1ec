/* shard_flags - reads the facts about a shard from its outcome, or from a change of it */
#include "engine/shard_flags.h"

#include "base/mem.h"
#include "engine/harm_p.h"

/* ---- clients ---- */

bool target_holds(enum target t, const struct outcome *o)
{
	if (t == TARGET_DATA)
		return o->data_if_moved == DATA_SAFE;
	return is_yes_or_partial(t == TARGET_WRITES ? o->writes : o->reads);
}

uint64_t unserved_clients(enum target t, const struct outcome *o)
{
	const uint64_t of_dependency = (uint64_t)1 << (LAST_UNSERVED_BIT + 1);
	const bool writes = t == TARGET_WRITES;

	if (!target_holds(t, o))
		return UINT64_MAX;
	if (t == TARGET_DATA || (writes ? o->writes : o->reads) == ANSWER_YES)
		return 0;
	uint64_t without_quorum = writes ? o->unserved_writes : o->unserved_reads;
	return without_quorum ? without_quorum : of_dependency;
}

/* ---- an outcome ---- */

static trouble_set troubles_of_reads(const struct outcome *o)
{
	static const trouble_set by_answer[ANSWERS] = {
		[ANSWER_PARTIAL] = TROUBLE_SOME_CLIENTS, [ANSWER_STALE] = TROUBLE_STALE_READS,
		[ANSWER_NO] = TROUBLE_NO_READS};

	return by_answer[o->reads];
}

static trouble_set troubles_of_writes(const struct outcome *o)
{
	static const trouble_set by_answer[ANSWERS] = {
		[ANSWER_PARTIAL] = TROUBLE_SOME_CLIENTS, [ANSWER_NO] = TROUBLE_NO_WRITES};

	return by_answer[o->writes];
}

static trouble_set troubles_of_reserves(const struct outcome *o)
{
	static const trouble_set by_status[STATUSES] = {
		[STATUS_DEGRADED] = TROUBLE_REPLICA_SHORT, [STATUS_AT_RISK] = TROUBLE_NO_SPARE};

	return by_status[o->status];
}

static trouble_set troubles_of_split(const struct outcome *o)
{
	if (!o->split)
		return 0;
	return o->data == DATA_SAFE ? TROUBLE_SPLIT | TROUBLE_CONFLICTS : TROUBLE_SPLIT;
}

static trouble_set troubles_of_loss(const struct outcome *o)
{
	if (o->data == DATA_SAFE)
		return 0;
	if (o->data == DATA_LOST)
		return o->lost_for_good ? TROUBLE_DATA_LOST : TROUBLE_DATA_OFFLINE;
	return o->final_data == o->data ? TROUBLE_WRITES_LOST : TROUBLE_WRITES_AT_RISK;
}

trouble_set troubles_of(const struct outcome *o)
{
	return troubles_of_reserves(o) | troubles_of_writes(o) | troubles_of_reads(o) |
	       troubles_of_split(o) | troubles_of_loss(o);
}

trouble_set troubles_of_pause(const struct outcome *o, duration accepted)
{
	if (!is_yes_or_partial(o->writes))
		return 0;
	return is_harmful_pause(o->rto, 0, accepted) ? TROUBLE_PAUSE : 0;
}

/* ---- a change ---- */

static trouble_set new_troubles_of_requests(const struct outcome *was, const struct outcome *is)
{
	trouble_set found = 0;

	if (loses_clients(TARGET_WRITES, was, is))
		found |= troubles_of_writes(is);
	if (loses_clients(TARGET_READS, was, is) || are_reads_worse(was, is))
		found |= troubles_of_reads(is);
	return found;
}

static trouble_set new_troubles_of_data(const struct outcome *was, const struct outcome *idle,
                                        const struct outcome *is)
{
	if (is->data > was->data)
		return troubles_of_loss(is);
	if (is->step_data <= idle->step_data)
		return 0;
	return is->data == DATA_LOST ? TROUBLE_WRITES_AT_RISK : troubles_of_loss(is);
}

trouble_set troubles_between(const struct outcome *was, const struct outcome *idle,
                             const struct outcome *is, duration accepted)
{
	const bool keeps_writing = is_yes_or_partial(was->writes) && is_yes_or_partial(is->writes);
	trouble_set found = new_troubles_of_requests(was, is) | new_troubles_of_data(was, idle, is);

	if (is->status > was->status)
		found |= troubles_of_reserves(is);
	if (!was->split)
		found |= troubles_of_split(is);
	/* the writes of one side of a split are lost permanently, which they were not while both ran */
	if (was->split && is->final_data > idle->final_data)
		found |= TROUBLE_WRITES_LOST;
	if (keeps_writing && is_harmful_pause(is->rto, idle->rto, accepted))
		found |= TROUBLE_PAUSE;
	return found;
}

trouble_set troubles_of_time(const struct outcome *was, const struct outcome *idle,
                             const struct outcome *is)
{
	return new_troubles_of_requests(was, is) & ~new_troubles_of_requests(idle, is);
}

/* ---- scales ---- */

unsigned scale_label(const struct scale *scale, trouble_set troubles)
{
	ARRAY_EACH(row, scale->rows, scale->nrows)
		if ((troubles & row->all) == row->all)
			return row->label;
	return 0;
}
