/* data_risk - compares each next failure with and without a maintenance */
#include "analysis/can/data_risk.h"

#include "analysis/can/network_steps.h"
#include "analysis/can/weakened_shards.h"
#include "model/names.h"

/* The shards whose data one failure leaves with the same verdict. */
struct risk {
	uint32_t count, first;
	duration rpo;
};

static bool keeps_less_data(const struct state *was, const struct state *is, uint32_t shard)
{
	return state_outcome(is, shard)->loss.verdict_if_moved >
	       state_outcome(was, shard)->loss.verdict_if_moved;
}

static bool serves_fewer_clients(const struct state *was, const struct state *is, uint32_t shard)
{
	const struct outcome *before = state_outcome(was, shard), *after = state_outcome(is, shard);

	return outcome_loses_clients(TARGET_WRITES, before, after) ||
	       outcome_loses_clients(TARGET_READS, before, after) || (after->split && !before->split) ||
	       (outcome_is_running(before) && shard_becomes_cut_off(was, is, shard));
}

static bool failure_takes_replica(const struct next_failures *f, uint32_t shard)
{
	const struct model *m = engine_model(state_engine(f->now));

	ARRAY_EACH(at, shard_places(m, shard), shard_size(m, shard))
		if (state_gone(f->then, *at) && !state_gone(f->now, *at))
			return true;
	return false;
}

/* Returns whether the failure takes a replica of the shard, or harms it in another way. */
static bool failure_concerns(const struct next_failures *f, uint32_t shard)
{
	const struct model *m = engine_model(state_engine(f->now));
	const struct service *sv = &m->services[model_service_of(m, shard)];
	const bool can_fail_from_afar = sv->nneeds || sv->vital_shards || state_partitioned(f->then);
	const bool has_fewer_up = state_outcome(f->then, shard)->live <
	                          state_outcome(f->now, shard)->live;

	if (can_fail_from_afar && (has_fewer_up || serves_fewer_clients(f->now, f->then, shard)))
		return true;
	return failure_takes_replica(f, shard);
}

static void count_risk(const struct outcome *o, uint32_t shard, struct risk risks[DATA_VERDICTS])
{
	struct risk *risk = &risks[o->loss.verdict_if_moved];

	if (!risk->count++ || shard < risk->first) {
		risk->first = shard;
		risk->rpo = o->loss.rpo_if_moved;
	}
}

static void keep_worse_risk(const struct risk risks[DATA_VERDICTS], place_id p, bool wins_ties,
                            struct data_risk *ret)
{
	for (enum data_verdict v = MAX(ret->data, (enum data_verdict)DATA_RECENT_LOST);
	     v < DATA_VERDICTS; v++) {
		if (!risks[v].count || (v == ret->data && risks[v].count + wins_ties <= ret->affected))
			continue;
		ret->domain = p;
		ret->data = v;
		ret->affected = risks[v].count;
		ret->first = risks[v].first;
		ret->rpo = risks[DATA_RECENT_LOST].rpo;
	}
}

/* Records the harm that takes both the failure and the maintenance. */
static void compare_next_failure(struct next_failures *f, const struct state *before,
                                 place_id preferred, bool *is_at_risk, struct data_risk *ret)
{
	const struct state *alone = next_failures_repeat_in(f, before);
	struct risk risks[DATA_VERDICTS] = {{0}};
	bool must_stay_up = false;

	VEC_EACH(shard, &f->changed) {
		const bool loses_data = keeps_less_data(alone, f->then, *shard);

		if (!loses_data && (must_stay_up || !serves_fewer_clients(alone, f->then, *shard)))
			continue;
		if (!failure_concerns(f, *shard))
			continue;
		if (loses_data) {
			count_risk(state_outcome(f->then, *shard), *shard, risks);
			is_at_risk[*shard] = true;
		}
		must_stay_up = true;
	}
	if (must_stay_up)
		vec_push(&ret->keep_up, f->place);
	keep_worse_risk(risks, f->place, f->place == preferred, ret);
}

static bool is_known_and_up(const struct state *s, place_id p)
{
	const struct model *m = engine_model(state_engine(s));

	if (p >= m->ndomains)
		return state_mark(s, p) == MARK_NONE;
	return !domain_is_unknown(m, p) && !state_gone(s, p);
}

void data_risk_find(const struct risk_question *q, struct data_risk *ret)
{
	const struct model *m = engine_model(state_engine(q->after));
	CLEANUP(free_pointer) bool *is_at_risk = xcalloc(m->nshards + 1ul, sizeof(*is_at_risk));
	CLEANUP(vec_release) watched_shards weakened = {0};
	struct level_set levels = {{false}};
	struct next_failures f;

	*ret = (struct data_risk){.domain = NO_PLACE, .data = DATA_SAFE};
	levels.has[q->level] = levels.has[level_index(LEVEL_SHARED)] = true;
	list_weakened_shards(q->before, q->after, false, &weakened);
	next_failures_begin(&f, q->after, &weakened, &levels);
	f.loses_drained = true;
	f.uses_stand_ins = true;
	while (!ret->is_incomplete && next_failures_advance(&f)) {
		if (is_known_and_up(q->after, f.place))
			compare_next_failure(&f, q->before, q->preferred, is_at_risk, ret);
		ret->is_incomplete = work_spend(q->work_limit, next_failures_work(&f));
	}
	VEC_EACH(shard, &weakened)
		if (is_at_risk[*shard])
			vec_push(&ret->shards, *shard);
	next_failures_end(&f);
}

void data_risk_release(struct data_risk *r)
{
	vec_free(&r->shards);
	vec_free(&r->keep_up);
}
