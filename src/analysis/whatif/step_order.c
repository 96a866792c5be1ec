/*
 * step_order - finds the steps in which the order of a shard's members decides about its data
 *
 * A trial splits the step in two, takes the later steps, and compares what is lost in the end. The
 * orders are those that go wrong in practice: one member boots late, or the leader stops last.
 * If the leader has to start first, the orders of stopping are tried with that start.
 */
#include "analysis/whatif/replay_p.h"

#include "analysis/reasons/reasons.h"
#include "engine/sweep.h"
#include "model/id_lists.h"

/* ---- trials ---- */

/* Returns the places of the members whose DOMAIN_* bits in `mask` are `change`, each once. */
static place_list list_changed_members(const struct shard_replay *r, uint8_t mask, uint8_t change)
{
	const struct model *m = replay_model(r);
	place_list places = {0};

	for (uint32_t i = 0; i < shard_size(m, r->shard); i++) {
		const place_id p = shard_places(m, r->shard)[i];

		if ((replay_change(r, r->step, p) & mask) == change &&
		    shard_roles(m, r->shard)[i] != ROLE_BACKUP && !id_list_has(&places, p))
			vec_push(&places, p);
	}
	return places;
}

static void add_actions_of(const struct step *step, action_list *actions)
{
	ARRAY_EACH(a, step->actions, step->nactions)
		vec_push(actions, *a);
}

static void add_given_actions(const struct shard_replay *r, action_list *actions)
{
	add_actions_of(state_step_at(r->actual, r->step), actions);
}

static void take_actions(struct shard_replay *r, const action_list *actions)
{
	state_step(r->state, &(struct step){actions->at, (uint32_t)actions->len}, NULL);
}

static void take_later_steps(struct shard_replay *r)
{
	for (size_t i = r->step + 1; i < r->nsteps; i++)
		state_step(r->state, state_step_at(r->actual, i), NULL);
}

/* ---- members that return ---- */

/* Returns the action that keeps a returning member down in the way that it was. */
static struct action action_holding_back(const struct shard_replay *r, place_id p)
{
	const bool has_crashed = state_gone(r->state, p) & GONE_LOST ||
	                         replay_change(r, r->step, p) & (DOMAIN_KILLED | DOMAIN_WIPED);

	return action_on(has_crashed ? VERB_KILL : VERB_DRAIN, p, NO_PLACE);
}

/* Returns what is lost in the end if these members start after everything else in the step. */
static struct data_amount loss_if_late(struct shard_replay *r, const place_id *late, size_t n)
{
	CLEANUP(sweep_end) struct sweep sweep = sweep_begin(r->state);
	CLEANUP(vec_release) action_list early = {0};

	(void)sweep; /* it only undoes the steps */
	add_given_actions(r, &early);
	ARRAY_EACH(p, late, n)
		vec_push(&early, action_holding_back(r, *p));
	take_actions(r, &early);
	state_step_on(r->state, VERB_HEAL, late, (uint32_t)n);
	take_later_steps(r);
	return lost_amount(r->state, r->shard);
}

/* Returns whether nothing more is lost if these members start before all other returning ones. */
static bool can_start_first(struct shard_replay *r, const place_list *returning,
                            const place_list *first)
{
	CLEANUP(vec_release) place_list late = {0};

	VEC_EACH(p, returning)
		if (!id_list_has(first, *p))
			vec_push(&late, *p);
	return late.len &&
	       !is_larger_amount(loss_if_late(r, late.at, late.len), lost_amount(r->actual, r->shard));
}

static bool have_same_changes(const struct shard_replay *r, place_id a, place_id b)
{
	for (size_t step = 0; step < r->nsteps; step++)
		if (replay_change(r, step, a) != replay_change(r, step, b))
			return false;
	return true;
}

/* Returns the first machine that can stand in for this one, if the system places its own copies. */
static place_id find_stand_in(const struct shard_replay *r, const place_list *returning, place_id p)
{
	if (shard_has_chosen_machines(replay_model(r), r->shard))
		VEC_EACH(other, returning)
			if (have_same_changes(r, *other, p))
				return *other;
	return p;
}

/* Lists the members that must not come last, and returns the most that is lost if one does. */
static struct data_amount find_urgent_members(struct shard_replay *r, const place_list *returning,
                                              place_list *ret)
{
	const struct data_amount actual = lost_amount(r->actual, r->shard);
	struct data_amount most = actual;

	VEC_EACH(p, returning) {
		const place_id stand_in = find_stand_in(r, returning, *p);

		if (id_list_has(ret, stand_in))
			vec_push(ret, *p);
		if (stand_in != *p || replay_must_stop(r))
			continue;
		const struct data_amount loss = loss_if_late(r, p, 1);

		if (is_larger_amount(loss, actual))
			vec_push(ret, *p);
		if (is_larger_amount(loss, most))
			most = loss;
	}
	return most;
}

/*
 * Tries the race after a member returns together with its coordinator: another one that was waiting
 * for that may take the lead before this one has started.
 */
static void try_race_with_waiting(struct shard_replay *r, place_id returning)
{
	CLEANUP(vec_release) action_list early = {0};
	struct sweep sweep = sweep_begin(r->state);
	struct action late = action_on(VERB_STOP, returning, NO_PLACE);

	late.service = model_service_of(replay_model(r), r->shard);
	late.shard = r->shard;
	add_given_actions(r, &early);
	vec_push(&early, late);
	take_actions(r, &early);
	state_step_on(r->state, VERB_HEAL, &returning, 1);
	take_later_steps(r);
	const struct data_condition found = {CONDITION_START_FIRST,
	                                     .loss = lost_amount(r->state, r->shard)};

	sweep_end(&sweep);
	if (is_larger_amount(found.loss, lost_amount(r->actual, r->shard)))
		replay_report(r, found, &returning, 1);
}

void try_start_orders(struct shard_replay *r)
{
	CLEANUP(vec_release)
	place_list returning = list_changed_members(r, DOMAIN_RETURNS, DOMAIN_RETURNS);
	CLEANUP(vec_release) place_list urgent = {0};

	if (returning.len == 1 && state_outcome(r->state, r->shard)->starting)
		try_race_with_waiting(r, *returning.at);
	if (returning.len < 2)
		return;
	struct data_condition found = {CONDITION_START_FIRST,
	                               .loss = find_urgent_members(r, &returning, &urgent)};

	if (!urgent.len)
		return;
	if (can_start_first(r, &returning, &urgent)) {
		replay_report(r, found, urgent.at, urgent.len);
		return;
	}
	found.kind = CONDITION_START_TOGETHER;
	replay_report(r, found, returning.at, returning.len);
}

/* ---- members that are drained ---- */

struct joint_drain {
	place_id leader;
	place_list others;
	bool adds_failover; /* to the end of each trial */
	enum start_order { START_AS_GIVEN, START_LEADER_FIRST, START_LEADER_LAST } start;
	struct data_amount if_started_last; /* with START_LEADER_FIRST */
};

/*
 * Returns whether the steps end with a primary that only an operator replaces, and that alone has
 * acknowledged writes. The order then decides whether a later failover is safe.
 */
static bool ends_before_failover(const struct shard_replay *r)
{
	const struct semantics *sem = shard_semantics(replay_model(r), r->shard);

	return sem->failover == FAILOVER_MANUAL && sem->quorums.ack_rule == ACK_LEADER &&
	       r->step + 1 == r->nsteps && state_outcome(r->actual, r->shard)->writes == AVAILABLE_NO;
}

/* Adds the actions that bring back everything that the step has drained. */
static void add_returns(const struct shard_replay *r, action_list *back)
{
	add_given_actions(r, back);
	VEC_KEEP(a, back, a->verb == VERB_DRAIN);
	VEC_EACH(a, back)
		a->verb = VERB_HEAL;
}

/* Returns the next step in which the leader is back, or r->nsteps. */
static size_t find_return_of(const struct shard_replay *r, place_id leader)
{
	size_t step = r->step + 1;

	while (step < r->nsteps && !(replay_change(r, step, leader) & DOMAIN_RETURNS))
		step++;
	return step;
}

/* Takes the step that brings the leader back in two parts. After the last step, it adds one. */
static void start_in_order(struct shard_replay *r, const struct joint_drain *drain, size_t step)
{
	CLEANUP(vec_release) action_list early = {0};
	CLEANUP(vec_release) place_list late = {0};

	if (step == r->nsteps)
		add_returns(r, &early);
	else
		add_actions_of(state_step_at(r->actual, step), &early);
	if (drain->start == START_LEADER_LAST)
		vec_push(&late, drain->leader);
	ARRAY_EACH(p, drain->others.at, drain->start == START_LEADER_FIRST ? drain->others.len : 0)
		if (step == r->nsteps || replay_change(r, step, *p) == DOMAIN_RETURNS)
			vec_push(&late, *p);
	VEC_EACH(p, &late)
		vec_push(&early, action_on(VERB_DRAIN, *p, NO_PLACE));
	take_actions(r, &early);
	if (late.len)
		state_step_on(r->state, VERB_HEAL, late.at, (uint32_t)late.len);
}

static void take_later_steps_with_start(struct shard_replay *r, const struct joint_drain *drain)
{
	const size_t start = drain->start == START_AS_GIVEN ? SIZE_MAX :
	                                                      find_return_of(r, drain->leader);

	for (size_t i = r->step + 1; i <= r->nsteps; i++)
		if (i == start)
			start_in_order(r, drain, i);
		else if (i < r->nsteps)
			state_step(r->state, state_step_at(r->actual, i), NULL);
}

/* Brings back everything that the step has drained, except for the leader, and replaces that. */
static void fail_over(struct shard_replay *r, place_id leader)
{
	struct action promotion = action_on(VERB_ACCEPT, NO_PLACE, NO_PLACE);
	CLEANUP(vec_release) action_list back = {0};

	add_returns(r, &back);
	vec_push(&back, action_on(VERB_DRAIN, leader, NO_PLACE));
	take_actions(r, &back);
	promotion.service = model_service_of(replay_model(r), r->shard);
	promotion.shard = r->shard;
	state_step(r->state, &(struct step){&promotion, 1}, NULL);
}

/* Returns what is lost in the end if these members stop before everything else in the step. */
static struct data_amount loss_if_early(struct shard_replay *r, const struct joint_drain *drain,
                                        const place_id *early, size_t n)
{
	CLEANUP(sweep_end) struct sweep sweep = sweep_begin(r->state);
	CLEANUP(vec_release) action_list rest = {0};

	(void)sweep; /* it only undoes the steps */
	if (n)
		state_step_on(r->state, VERB_DRAIN, early, (uint32_t)n);
	/* they stay down, but only the given marks may remain, because later steps heal those */
	ARRAY_EACH(p, early, n)
		vec_push(&rest, action_on(VERB_HEAL, *p, NO_PLACE));
	add_given_actions(r, &rest);
	take_actions(r, &rest);
	take_later_steps_with_start(r, drain);
	if (drain->adds_failover)
		fail_over(r, drain->leader);
	return lost_amount(r->state, r->shard);
}

/* Lets the trials start the leader first, if starting it last would lose more. */
static void choose_start_order(struct shard_replay *r, struct joint_drain *drain)
{
	drain->start = START_LEADER_LAST;
	drain->if_started_last = loss_if_early(r, drain, NULL, 0);
	drain->start = START_LEADER_FIRST;
	if (drain->if_started_last.kind == AMOUNT_NOTHING ||
	    !is_larger_amount(drain->if_started_last, loss_if_early(r, drain, NULL, 0)))
		drain->start = START_AS_GIVEN;
}

/* Returns whether no member stays up, to which the leader could hand over for good. */
static bool is_full_stop(const struct shard_replay *r, const struct joint_drain *drain)
{
	return state_outcome(r->state, r->shard)->live <= drain->others.len + 1;
}

static void compare_drain_orders(struct shard_replay *r, struct joint_drain *drain)
{
	const struct data_amount together = loss_if_early(r, drain, NULL, 0);
	const struct data_amount if_last = loss_if_early(r, drain, drain->others.at, drain->others.len);
	const bool is_last_safe = !is_larger_amount(if_last, together);

	if (is_last_safe && drain->start == START_AS_GIVEN)
		return;
	struct data_amount if_first = loss_if_early(r, drain, &drain->leader, 1);

	/* if it stops first, its successor is the leader that starts late, whoever wins this trial */
	if (is_last_safe && is_full_stop(r, drain) && !is_larger_amount(if_first, together))
		if_first = drain->if_started_last;
	const bool is_first_safe = !is_larger_amount(if_first, together);
	struct data_condition found = {
		is_last_safe ? CONDITION_DRAIN_LAST : CONDITION_DRAIN_FIRST,
		.loss = is_last_safe ? if_first : if_last, .needs_failover = drain->adds_failover,
		.needs_start = drain->start && find_return_of(r, drain->leader) == r->nsteps};

	if (is_first_safe != is_last_safe)
		replay_report(r, found, &drain->leader, 1);
	if (is_first_safe || is_last_safe)
		return;
	found.kind = CONDITION_DRAIN_TOGETHER;
	vec_push(&drain->others, drain->leader);
	replay_report(r, found, drain->others.at, drain->others.len);
}

void try_drain_order(struct shard_replay *r)
{
	struct joint_drain drain = {replay_leader(r),
	                            list_changed_members(r, UINT8_MAX, DOMAIN_DRAINED),
	                            ends_before_failover(r), .start = START_AS_GIVEN};

	if (drain.others.len > 1 && id_list_has(&drain.others, drain.leader)) {
		VEC_KEEP(p, &drain.others, *p != drain.leader);
		if (!drain.adds_failover)
			choose_start_order(r, &drain);
		compare_drain_orders(r, &drain);
	}
	vec_free(&drain.others);
}
