/* first_steps - finds what makes a refused maintenance safe: a handover or a repair */
#include "analysis/can/maintenance.h"
#include "analysis/can/maintenance_p.h"
#include "analysis/can/network_steps.h"
#include "analysis/unknowns/taken_machines.h"
#include "base/mem.h"
#include "engine/quorum_count.h"

#define MAX_REPAIRS 200u /* failed domains to heal first, one by one */

/* ---- trying the maintenance after other steps ---- */

/*
 * Lists the shards that the step still harms if it is taken after another state, which it frees.
 * `like` is as in struct maintenance.
 */
static void list_harmed_from(const struct maintenance *x, struct state *settled,
                             struct analysis *like, bool first_only, harmed_list *ret)
{
	struct maintenance y = {
		.q = x->q, .m = x->m, .settled = settled, .like = like, .some_may_stop = x->some_may_stop};

	state_step(settled, &(struct step){NULL, 0}, NULL);
	struct state *s = state_clone(settled);
	state_step(s, x->q->step, NULL);
	list_harmed_shards(&y, x->q->step, s, first_only, ret);
	state_free(s);
	maintenance_end(&y);
}

/*
 * Returns whether the step is allowed after some steps that repair something. All of their
 * actions must take effect.
 */
static bool is_allowed_after(const struct maintenance *x, const struct step *steps, size_t n)
{
	struct state *s = state_clone(x->settled);
	CLEANUP(vec_release) harmed_list harmed = {0};

	for (size_t i = 0; i < n; i++) {
		CLEANUP(free_pointer)
		enum effect *effects = xcalloc(steps[i].nactions + 1ul, sizeof(*effects));

		state_step(s, &steps[i], effects);
		for (uint32_t k = 0; k < steps[i].nactions; k++)
			if (effects[k] != EFFECT_DONE) {
				state_free(s);
				return false;
			}
	}
	list_harmed_from(x, s, NULL, true, &harmed);
	return !harmed.len;
}

/* ---- leaders that hand over first ---- */

/* Returns the place that a shard's leader has to avoid because of an action. */
static place_id place_to_leave(const struct maintenance *x, const struct action *a, uint32_t shard,
                               uint16_t leader)
{
	if (leader >= shard_size(x->m, shard))
		return a->place;
	return action_end_at(x->m, a, shard_places(x->m, shard)[leader]);
}

/* Returns whether the step stops a replica of a shard. */
static bool stops_replica(const struct maintenance *x, uint32_t shard, uint16_t replica)
{
	const uint16_t leader = state_outcome(x->settled, shard)->leader;
	const domain_id at = shard_places(x->m, shard)[replica];

	ARRAY_EACH(a, x->q->step->actions, x->q->step->nactions)
		if (place_covers(x->m, place_to_leave(x, a, shard, leader), at))
			return true;
	return false;
}

/* Returns whether the step stops the leader of a shard. */
static bool stops_leader(const struct maintenance *x, uint32_t shard)
{
	uint16_t leader = state_outcome(x->settled, shard)->leader;

	return shard_semantics(x->m, shard)->has_leader && leader < shard_size(x->m, shard) &&
	       stops_replica(x, shard, leader);
}

const char *maintenance_handover_command(const struct model *m, uint32_t shard)
{
	const struct semantics *sem = shard_semantics(m, shard);

	return sem->handover_command ? sem->handover_command : sem->move_command;
}

/* The command for a planned move does what a drain does anyway, unless that needs an operator. */
static bool has_useful_command(const struct maintenance *x, uint32_t shard)
{
	const struct semantics *sem = shard_semantics(x->m, shard);
	bool is_abrupt = false;

	ARRAY_EACH(a, x->q->step->actions, x->q->step->nactions)
		is_abrupt |= a->verb != VERB_DRAIN;
	return sem->handover_command ||
	       (sem->move_command && (is_abrupt || semantics_replace_leader_by_hand(sem)));
}

/* Returns a machine that is up, has caught up, and can lead after the step; or NO_DOMAIN. */
static domain_id find_successor(const struct maintenance *x, uint32_t shard)
{
	CLEANUP(shard_why_release) struct shard_why why = state_explain_shard(x->settled, shard);

	for (uint16_t i = 0; i < shard_size(x->m, shard); i++) {
		if (!why.replicas[i].live || stops_replica(x, shard, i))
			continue;
		if (can_take_over((enum role)shard_roles(x->m, shard)[i]))
			return shard_places(x->m, shard)[i];
	}
	return NO_DOMAIN;
}

/* Returns whether the step stops a leader that has a command to hand over, and a successor. */
static bool can_hand_over(const struct maintenance *x, uint32_t shard)
{
	if (!has_useful_command(x, shard) || !stops_leader(x, shard))
		return false;
	return find_successor(x, shard) != NO_DOMAIN;
}

bool lacks_quorum(const struct state *s, uint32_t shard)
{
	CLEANUP(shard_why_release) struct shard_why why = state_explain_shard(s, shard);
	const struct quorum_count count = quorum_count_of(s, &why);

	return count.unit == UNIT_VOTES && count.margin == QUORUM_LOST && count.needed > 1;
}

/*
 * Promotes another replica of the shards that don't do so by themselves, as the command does.
 * Forcing one without a quorum to recover would remove its other members, which a handover doesn't.
 */
static void promote_others(const struct maintenance *x, struct state *s, const harmed_list *harmed)
{
	CLEANUP(vec_release) VEC(struct action) accepts = {0};

	for (size_t i = 0; i < harmed->len; i++) {
		uint32_t shard = harmed->at[i].shard;
		struct action a = action_on(VERB_ACCEPT, NO_PLACE, NO_PLACE);

		a.service = model_service_of(x->m, shard);
		a.shard = shard;
		if (can_hand_over(x, shard) && !availability_serves(state_outcome(s, shard)->writes) &&
		    !lacks_quorum(s, shard))
			vec_push(&accepts, a);
	}
	state_step(s, &(struct step){accepts.at, (uint32_t)accepts.len}, NULL);
}

void hand_over_leaders(const struct maintenance *x, const harmed_list *harmed, struct state *s)
{
	CLEANUP(vec_release) place_list places = {0};
	const uint16_t leader = harmed->len ? state_outcome(x->settled, harmed->at->shard)->leader : 0;

	ARRAY_EACH(a, x->q->step->actions, x->q->step->nactions)
		vec_push(&places, harmed->len ? place_to_leave(x, a, harmed->at->shard, leader) : a->place);
	state_step_on(s, VERB_DRAIN, places.at, (uint32_t)places.len);
	promote_others(x, s, harmed);
	state_bring_back(s, places.at, (uint32_t)places.len);
}

static void add_handover(const struct maintenance *x, uint32_t shard,
                         struct maintenance_result *ret)
{
	const uint32_t service = model_service_of(x->m, shard);

	VEC_EACH(h, &ret->handovers)
		if (h->service == service) {
			h->shards++;
			return;
		}
	vec_push(&ret->handovers,
	         (struct leader_handover){
				 .service = service,
				 .shards = 1,
				 .first = shard,
				 .leader = shard_places(x->m, shard)[state_outcome(x->settled, shard)->leader],
				 .successor = find_successor(x, shard),
			 });
}

void find_handovers(struct maintenance *x, struct maintenance_result *ret)
{
	CLEANUP(vec_release) harmed_list left = {0};
	bool any = false;

	free(x->solved);
	x->solved = xcalloc(ret->harmed.len + 1, sizeof(*x->solved));
	x->nsolved = 0;
	VEC_EACH(h, &ret->harmed)
		any |= can_hand_over(x, h->shard);
	if (!any)
		return;
	struct state *led_elsewhere = state_clone(x->settled);
	CLEANUP(free_pointer) bool *still = xcalloc(x->m->nshards + 1ul, sizeof(*still));
	hand_over_leaders(x, &ret->harmed, led_elsewhere);
	list_harmed_from(x, led_elsewhere, x->before, false, &left);
	VEC_EACH(h, &left)
		still[h->shard] = true;
	for (size_t i = 0; i < ret->harmed.len; i++) {
		uint32_t shard = ret->harmed.at[i].shard;

		x->solved[i] = !still[shard] && (can_hand_over(x, shard) || !stops_leader(x, shard));
		ret->harmed.at[i].needs_only_handover = x->solved[i];
		x->nsolved += x->solved[i];
		if (x->solved[i] && can_hand_over(x, shard))
			add_handover(x, shard, ret);
	}
}

/* ---- what to repair first ---- */

bool find_incomplete_services(const struct maintenance *x, struct maintenance_result *ret)
{
	struct action complete = action_completing_returns();

	for (uint32_t shard = 0; shard < x->m->nshards; shard++) {
		if (!shard_semantics(x->m, shard)->returns_without ||
		    !state_outcome(x->settled, shard)->incomplete)
			continue;
		const uint32_t service = model_service_of(x->m, shard);
		if (!ret->incomplete.len || ret->incomplete.at[ret->incomplete.len - 1] != service)
			vec_push(&ret->incomplete, service);
	}
	if (ret->incomplete.len && !is_allowed_after(x, &(struct step){&complete, 1}, 1))
		vec_clear(&ret->incomplete);
	return ret->incomplete.len;
}

void find_first_repair(const struct maintenance *x, struct maintenance_result *ret)
{
	uint32_t tried = 0;

	for (place_id p = 1; p < x->m->ndomains + x->m->nshared && tried < MAX_REPAIRS; p++) {
		struct action back[] = {action_on(VERB_HEAL, p, NO_PLACE), action_completing_returns()};
		bool in_step = false;

		ARRAY_EACH(a, x->q->step->actions, x->q->step->nactions)
			in_step |= a->place == p;
		if (state_mark(x->settled, p) == MARK_NONE || in_step || work_ended(x->q->work_limit))
			continue;
		tried++;
		if (!is_allowed_after(x, &(struct step){back, COUNT_OF(back)}, 1))
			continue;
		vec_push(&ret->returns, back[0]);
		return;
	}
}

void find_catching_up(const struct maintenance *x, struct maintenance_result *ret)
{
	CLEANUP(vec_release) VEC(struct action) heals = {0};

	VEC_EACH(member, &ret->absent.behind)
		if (!step_takes_machine(x->m, x->q->step, member->machine))
			vec_push(&heals, action_on(VERB_HEAL, member->machine, NO_PLACE));
	if (!heals.len || !is_allowed_after(x, &(struct step){heals.at, (uint32_t)heals.len}, 1))
		return;
	VEC_EACH(heal, &heals)
		vec_push(&ret->catching_up, heal->place);
}
