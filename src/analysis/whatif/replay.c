/* replay - takes the steps of a state again for one shard: see replay_p.h */
#include "analysis/whatif/replay_p.h"

#include "base/work_meter.h"
#include "model/topology.h"

/* In visited replicas. A shard with three members takes about 50 for each step that it varies. */
#define MAX_REPLAY_WORK 500000u

/* ---- what the steps do to each domain ---- */

static void mark_replayed_place(const struct model *m, place_id p, uint8_t change, uint8_t *changes)
{
	if (p < m->ndomains) {
		for (domain_id d = p; d < m->domains[p].end; d++)
			changes[d] |= change;
		return;
	}
	const struct shared *shared = &m->shared[p - m->ndomains];

	for (uint32_t i = 0; !shared->apart && i < shared->nmembers; i++)
		mark_replayed_place(m, shared->members[i], change, changes);
}

/* Takes the step, and fills in its changes. */
static void record_changes(struct shard_replay *r)
{
	static const uint8_t by_verb[VERBS] = {
		[VERB_KILL] = DOMAIN_KILLED, [VERB_DRAIN] = DOMAIN_DRAINED, [VERB_REPLACE] = DOMAIN_WIPED};
	const struct model *m = engine_model(state_first_engine(r->actual));
	const struct step *step = state_step_at(r->actual, r->step);
	uint8_t *changes = r->changes + r->step * m->ndomains;

	ARRAY_EACH(a, step->actions, step->nactions)
		if (by_verb[a->verb])
			mark_replayed_place(m, a->place, by_verb[a->verb], changes);
	for (domain_id d = 0; d < m->ndomains; d++)
		if (state_gone(r->state, d))
			changes[d] = (changes[d] & DOMAIN_WIPED) | DOMAIN_RETURNS;
		else if (changes[d])
			changes[d] |= DOMAIN_RETURNS;
	replay_advance(r);
	for (domain_id d = 0; d < m->ndomains; d++) {
		const uint8_t gone = state_gone(r->state, d);

		if (gone && !changes[d]) /* with the last of its children */
			changes[d] = gone & GONE_LOST ? DOMAIN_KILLED : DOMAIN_DRAINED;
		else if (gone)
			changes[d] &= (uint8_t)~DOMAIN_RETURNS;
	}
}

uint8_t replay_change(const struct shard_replay *r, size_t step, domain_id d)
{
	return r->changes[step * replay_model(r)->ndomains + d];
}

/* ---- taking the steps ---- */

static bool can_change_members(const struct step *step)
{
	ARRAY_EACH(a, step->actions, step->nactions)
		if (action_changes_members(a) || action_lets_time_pass(a))
			return true;
	return false;
}

struct shard_replay replay_begin(const struct state *actual, struct data_conditions *found)
{
	struct engine *e = state_first_engine(actual);
	struct shard_replay r = {.actual = actual,
	                         .nsteps = state_position(actual),
	                         .keeps_members = true,
	                         .state = state_new(e),
	                         .found = found};

	for (size_t i = 0; i < r.nsteps; i++)
		r.keeps_members &= !can_change_members(state_step_at(actual, i));
	r.changes = xcalloc(r.nsteps, engine_model(e)->ndomains);
	replay_restart(&r, 0);
	while (r.step < r.nsteps)
		record_changes(&r);
	r.work_end = replicas_visited() + MAX_REPLAY_WORK;
	return r;
}

void replay_end(struct shard_replay *r)
{
	state_free(r->state);
	free(r->changes);
}

void replay_restart(struct shard_replay *r, uint32_t shard)
{
	for (; r->step; r->step--)
		state_undo(r->state);
	r->shard = shard;
	if (r->keeps_members)
		state_follow_shards(r->state, &shard, 1);
}

void replay_advance(struct shard_replay *r)
{
	state_step(r->state, state_step_at(r->actual, r->step++), NULL);
}

bool replay_must_stop(struct shard_replay *r)
{
	r->found->is_cut_short |= replicas_visited() > r->work_end;
	return r->found->is_cut_short;
}

/* ---- results ---- */

domain_id replay_leader(const struct shard_replay *r)
{
	const struct model *m = replay_model(r);
	const uint16_t leader = state_outcome(r->state, r->shard)->leader;

	if (!shard_semantics(m, r->shard)->has_leader || leader >= shard_size(m, r->shard))
		return NO_DOMAIN;
	return shard_places(m, r->shard)[leader];
}

struct data_amount lost_amount(const struct state *s, uint32_t shard)
{
	return missing_data_amount(missing_data_of(state_outcome(s, shard)), PERMANENT_LOSS_FLAGS);
}

void replay_report(struct shard_replay *r, struct data_condition condition, const place_id *places,
                   size_t n)
{
	condition.shard = r->shard;
	condition.step = condition.step ? condition.step : r->step + 1;
	condition.has_lost = lost_amount(r->actual, r->shard).kind != AMOUNT_NOTHING;
	ARRAY_EACH(p, places, n)
		vec_push(&condition.places, *p);
	vec_push(&r->found->all, condition);
}
