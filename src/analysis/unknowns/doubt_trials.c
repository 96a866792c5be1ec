/* doubt_trials - takes the same steps in states under the open unknowns */
#include "analysis/unknowns/doubt_trials.h"

#include "analysis/unknowns/interpreted_model_p.h"
#include "base/bisect.h"
#include "engine/harm.h"
#include "engine/sweep.h"

enum { WORK_OF_COPIED_SERVICE = 20, WORK_OF_ACTION = 20 };

/* Unknowns that are tried together: those with one ID, or one of each service. */
struct doubt_round {
	unknown_list unknowns;
	enum interpretation_strength strength;
	struct interpreter interpreter;
	struct state *state; /* NULL until it is needed */
};

struct doubt_trials {
	const struct state *now;
	const struct model *m;
	uint32_t only;
	VEC(struct doubt_round) rounds;
	unknown_list gaps; /* with INTERPRET_MORE, which can't be simulated */
	uint64_t work;
};

/* ---- rounds ---- */

/* Unknowns of different kinds never share a round. */
enum round_kind {
	ROUND_NONE,
	ROUND_GAPS,
	ROUND_MACHINES,
	ROUND_PLACES,
	ROUND_VALUES,
	ROUND_QUORUMS,
	ROUND_OTHERS,
	ROUND_KINDS
};

static enum round_kind round_kind_of(const struct unknown *u)
{
	switch (u->interpretation) {
	case INTERPRET_MORE:
		return ROUND_GAPS;
	case INTERPRET_STATE:
	case INTERPRET_LOCATION:
	case INTERPRET_APART:
		return ROUND_MACHINES;
	case INTERPRET_PLACE:
		return ROUND_PLACES;
	default:
		break;
	}
	if (u->otherwise)
		return ROUND_VALUES;
	if (unknown_is_unlisted_quorum(u))
		return ROUND_QUORUMS;
	return unknown_changes_service(u) ? ROUND_OTHERS : ROUND_NONE;
}

static void add_round_for_each_id(struct doubt_trials *t, const unknown_list *all)
{
	CLEANUP(vec_release) unknown_list ids = {0};

	unknowns_list_first_of_each_id(all, &ids);
	VEC_EACH(first, &ids) {
		struct doubt_round round = {.strength = READ_PLAUSIBLY};

		unknowns_list_with_id(all, (*first)->id, &round.unknowns);
		vec_push(&t->rounds, round);
	}
}

static void add_rounds_across_services(struct doubt_trials *t, const unknown_list *all,
                                       enum interpretation_strength strength)
{
	for (uint32_t nth = 0;; nth++) {
		struct doubt_round round = {.strength = strength};

		if (!unknowns_choose_one_of_each_service(all, nth, &round.unknowns))
			return;
		vec_push(&t->rounds, round);
	}
}

static void list_open_behind(const struct model *m, uint32_t only, unknown_list *ret)
{
	unknowns_list_open(m, ret);
	if (only == NO_SERVICE || !ret->len)
		return;
	CLEANUP(free_pointer) bool *is_needed = xcalloc(m->nservices, sizeof(*is_needed));

	is_needed[only] = true;
	services_mark_dependencies(m, is_needed);
	VEC_KEEP(u, ret, (*u)->service == NO_SERVICE || is_needed[(*u)->service]);
}

struct doubt_trials *doubt_trials_new(const struct state *now, uint32_t only)
{
	struct doubt_trials *t = xcalloc(1, sizeof(*t));
	CLEANUP(vec_release) unknown_list open = {0};
	unknown_list of_kind[ROUND_KINDS] = {{0}};

	*t = (struct doubt_trials){now, engine_model(state_first_engine(now)), .only = only};
	list_open_behind(t->m, only, &open);
	VEC_EACH(u, &open)
		vec_push(&of_kind[round_kind_of(*u)], *u);
	VEC_EACH(u, &of_kind[ROUND_GAPS])
		vec_push(&t->gaps, *u);
	add_round_for_each_id(t, &of_kind[ROUND_MACHINES]);
	for (enum round_kind kind = ROUND_PLACES; kind < ROUND_KINDS; kind++)
		add_rounds_across_services(t, &of_kind[kind], READ_PLAUSIBLY);
	add_rounds_across_services(t, &of_kind[ROUND_QUORUMS], READ_OTHER_SIDE);
	ARRAY_EACH(list, of_kind, ROUND_KINDS)
		vec_free(list);
	if (t->rounds.len || t->gaps.len)
		return t;
	doubt_trials_free(t);
	return NULL;
}

static void begin_round_state(struct doubt_trials *t, struct doubt_round *round,
                              const struct state *then)
{
	interpreter_begin_for(&round->interpreter, then, state_step_at(then, state_position(then) - 1),
	                      &round->unknowns, round->strength);
	round->state = interpreter_replay(&round->interpreter, t->now, state_position(t->now), NULL);
	if (t->only != NO_SERVICE)
		state_follow(round->state, &t->only, 1);
	t->work += t->m->nreplicas + t->m->ndomains +
	           (uint64_t)t->m->nservices * WORK_OF_COPIED_SERVICE;
}

static void end_round_state(struct doubt_round *round)
{
	if (!round->state)
		return;
	state_free(round->state);
	round->state = NULL;
	interpreter_end(&round->interpreter);
}

void doubt_trials_free(struct doubt_trials *t)
{
	if (!t)
		return;
	VEC_EACH(round, &t->rounds) {
		end_round_state(round);
		vec_free(&round->unknowns);
	}
	free_all(t->rounds.at, t->gaps.at, t);
}

/* ---- one trial ---- */

/* Returns the unknown of a round that is about a service, or else about one that it needs. */
static const struct unknown *unknown_behind(struct doubt_trials *t, const struct interpreter *r,
                                            uint32_t service)
{
	const struct unknown *own = interpreter_unknown_about(r, service);

	if (own || r->unknowns.len == 1)
		return own ? own : r->unknowns.at[0];
	CLEANUP(free_pointer) bool *is_needed = xcalloc(t->m->nservices, sizeof(*is_needed));

	is_needed[service] = true;
	services_mark_dependencies(t->m, is_needed);
	t->work += t->m->nservices / WORK_OF_COPIED_SERVICE;
	VEC_EACH(u, &r->unknowns)
		if (is_needed[(*u)->service])
			return *u;
	return r->unknowns.at[0];
}

static bool is_worse_in_round(const struct doubt_trials *t, const struct doubt_round *round,
                              const struct state *stated, uint32_t shard)
{
	const uint32_t service = model_service_of(t->m, shard);
	const struct unknown *own = interpreter_unknown_about(&round->interpreter, service);
	const struct outcome is = *state_outcome(stated, shard);

	return outcome_is_running(&is) &&
	       unknown_worsens(own ? own : round->unknowns.at[0], t->m, service, &is,
	                       state_outcome(round->state, shard),
	                       service_accepted_pause(&t->m->services[service]));
}

static void take_further_steps(struct doubt_trials *t, const struct doubt_round *round,
                               const struct state *then)
{
	CLEANUP(vec_release) read_actions actions = {0};

	for (size_t i = state_position(t->now); i < state_position(then); i++) {
		const struct step step = interpreter_actions_for_step(&round->interpreter, then,
		                                                      state_step_at(then, i), &actions);

		state_step(round->state, &step, NULL);
		t->work += (uint64_t)step.nactions * WORK_OF_ACTION;
		VEC_EACH(u, &round->unknowns)
			t->work += (*u)->nmachines;
	}
}

/* Returns whether a shard has stopped or lost data under the unknowns before the steps already. */
static bool was_in_doubt(const struct doubt_trials *t, const struct doubt_round *round,
                         uint32_t shard)
{
	return shard_flags_of(state_outcome(round->state, shard)) & (STOP_FLAGS | LOSS_FLAGS) &&
	       is_worse_in_round(t, round, t->now, shard);
}

static void try_doubt_round(struct doubt_trials *t, const struct doubt_round *round,
                            const struct state *then, service_doubts *ret)
{
	CLEANUP(vec_release) VEC(uint32_t) worse = {0};
	struct sweep sweep = sweep_begin(round->state);
	uint32_t last = NO_SERVICE;
	size_t n;

	take_further_steps(t, round, then);
	const uint32_t *touched = state_touched(round->state, &n);

	t->work += n;
	ARRAY_EACH(shard, touched, n)
		if (*shard < t->m->nshards && is_worse_in_round(t, round, then, *shard))
			vec_push(&worse, *shard);
	sweep_end(&sweep);
	VEC_EACH(shard, &worse) {
		const uint32_t service = model_service_of(t->m, *shard);

		if (service == last || was_in_doubt(t, round, *shard))
			continue;
		last = service;
		vec_push(ret,
		         (struct service_doubt){service, unknown_behind(t, &round->interpreter, service)});
	}
}

static void add_doubts_of_gaps(struct doubt_trials *t, const struct state *then,
                               service_doubts *ret)
{
	for (size_t i = state_position(t->now); i < state_position(then); i++)
		VEC_EACH(gap, &t->gaps) {
			t->work += 1 + (*gap)->nmachines;
			if (step_takes_uncertain(t->now, state_step_at(then, i), *gap))
				vec_push(ret, (struct service_doubt){(*gap)->service, *gap});
		}
}

static void keep_first_of_each_service(service_doubts *all)
{
	size_t n = 0;

	vec_sort(all, bisect_compare);
	VEC_EACH(doubt, all)
		if (!n || all->at[n - 1].service != doubt->service)
			all->at[n++] = *doubt;
	all->len = n;
}

static bool stops_anyway(const struct doubt_trials *t, const struct state *then, uint32_t service)
{
	struct summary before, after;

	if (service == NO_SERVICE)
		return false;
	state_service_summary(t->now, service, &before);
	state_service_summary(then, service, &after);
	return after.stopped > before.stopped;
}

uint64_t doubt_trials_find(struct doubt_trials *t, const struct state *then, service_doubts *ret)
{
	vec_clear(ret);
	if (!t || state_position(then) == state_position(t->now))
		return 0;
	t->work = 0;
	VEC_EACH(round, &t->rounds) {
		if (round->strength == READ_OTHER_SIDE && !state_partitioned(then))
			continue;
		if (!round->state)
			begin_round_state(t, round, then);
		try_doubt_round(t, round, then, ret);
		/* each step has other worst places */
		if (unknowns_have_unplaced_replicas(&round->unknowns))
			end_round_state(round);
	}
	add_doubts_of_gaps(t, then, ret);
	keep_first_of_each_service(ret);
	if (t->only == NO_SERVICE && ret->len) { /* for one service, each shard counts by itself */
		VEC_KEEP(doubt, ret, !stops_anyway(t, then, doubt->service));
		t->work += t->m->nservices;
	}
	return t->work;
}
