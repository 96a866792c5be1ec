/* next_step_trials - takes each of many possible steps in the rounds of one state */
#include "analysis/unknowns/next_step_trials.h"

#include "analysis/unknowns/trials_p.h"
#include "base/bisect.h"
#include "engine/sweep.h"

enum { WORK_OF_COPIED_SERVICE = 20 };

struct next_step_trials {
	const struct state *now;
	const struct model *m;
	uint32_t only;
	round_list rounds; /* each begins when it is first needed */
	unknown_list untried;
	uint64_t work;
};

/* Lists the open unknowns that can matter to a service, or all for NO_SERVICE. */
static void list_open_for_service(const struct model *m, uint32_t only, unknown_list *ret)
{
	unknowns_list_open(m, ret);
	if (only == NO_SERVICE || !ret->len)
		return;
	CLEANUP(free_pointer) bool *is_needed = xcalloc(m->nservices, sizeof(*is_needed));

	is_needed[only] = true;
	services_mark_dependencies(m, is_needed);
	VEC_KEEP(u, ret, (*u)->service == NO_SERVICE || is_needed[(*u)->service]);
}

struct next_step_trials *next_step_trials_new(const struct state *now, uint32_t only)
{
	struct next_step_trials *t = xcalloc(1, sizeof(*t));

	*t = (struct next_step_trials){now, engine_model(state_first_engine(now)), .only = only};
	list_open_for_service(t->m, only, &t->untried);
	rounds_add(&t->rounds, &t->untried, GROUP_BY_KIND, STRENGTH_PLAUSIBLE);
	VEC_KEEP(u, &t->untried, unknown_row(*u)->round == ROUND_UNTRIED);
	if (t->rounds.len || t->untried.len)
		return t;
	next_step_trials_free(t);
	return NULL;
}

void next_step_trials_free(struct next_step_trials *t)
{
	if (!t)
		return;
	rounds_release(&t->rounds);
	free_all(t->untried.at, t);
}

static void begin_at_present(struct next_step_trials *t, struct round *r, const struct state *then)
{
	round_begin(r, trial_start_at(t->now),
	            &(struct aim){then, state_step_at(then, state_position(then) - 1), false});
	if (t->only != NO_SERVICE)
		state_follow(r->state, &t->only, 1);
	t->work += t->m->nreplicas + t->m->ndomains +
	           (uint64_t)t->m->nservices * WORK_OF_COPIED_SERVICE;
}

/* Returns the unknown of a round that is about a service, or else about one that it needs. */
static const struct unknown *unknown_behind(struct next_step_trials *t, const struct round *r,
                                            uint32_t service)
{
	const struct unknown *own = round_unknown_about(r, service);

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

/* Returns whether a running shard has stopped or lost data in the round before the steps. */
static bool was_uncertain(const struct next_step_trials *t, const struct round *r, uint32_t shard)
{
	return shard_flags_of(state_outcome(r->state, shard)) & (STOP_FLAGS | LOSS_FLAGS) &&
	       outcome_is_running(state_outcome(t->now, shard)) &&
	       round_worsens(r, &(struct trial_question){t->now, DURATION_NONE, .only = ANY_HARM},
	                     shard);
}

static void add_harmed_in_round(struct next_step_trials *t, struct round *r,
                                const struct state *then, uncertain_services *ret)
{
	const struct trial_question c = {then, DURATION_NONE, ANY_HARM,
	                                 .first = state_position(t->now)};
	CLEANUP(vec_release) worse_list worse = {0};
	struct sweep sweep = sweep_begin(r->state);
	uint32_t last = NO_SERVICE;

	t->work += round_compare(r, &c, &worse);
	CLEANUP(free_pointer) shard_flags *flags = xcalloc(worse.len + 1, sizeof(*flags));

	VEC_EACH(w, &worse)
		flags[w - worse.at] = shard_flags_of(state_outcome(r->state, w->shard));
	sweep_end(&sweep);
	VEC_EACH(w, &worse) {
		const shard_flags added = flags[w - worse.at] &
		                          ~shard_flags_of(state_outcome(then, w->shard));
		const uint32_t service = model_service_of(t->m, w->shard);

		if (service == last || !outcome_is_running(state_outcome(then, w->shard)) ||
		    was_uncertain(t, r, w->shard))
			continue;
		last = service;
		vec_push(ret, (struct uncertain_service){service, unknown_behind(t, r, service),
		                                         added & LOSS_FLAGS && !(added & STOP_FLAGS)});
	}
}

static void add_reached_by_steps(struct next_step_trials *t, const struct state *then,
                                 uncertain_services *ret)
{
	VEC_EACH(u, &t->untried) {
		t->work += (1 + (*u)->nmachines) * (state_position(then) - state_position(t->now));
		if (steps_take_uncertain(t->now, then, *u))
			vec_push(ret, (struct uncertain_service){(*u)->service, *u, false});
	}
}

static void keep_first_of_each_service(uncertain_services *all)
{
	size_t n = 0;

	vec_sort(all, bisect_compare);
	VEC_EACH(each, all)
		if (!n || all->at[n - 1].service != each->service)
			all->at[n++] = *each;
	all->len = n;
}

static bool stops_anyway(const struct next_step_trials *t, const struct state *then,
                         uint32_t service)
{
	struct summary before, after;

	if (service == NO_SERVICE)
		return false;
	state_service_summary(t->now, service, &before);
	state_service_summary(then, service, &after);
	return after.stopped > before.stopped;
}

uint64_t next_step_trials_find(struct next_step_trials *t, const struct state *then,
                               uncertain_services *ret)
{
	vec_clear(ret);
	if (!t || state_position(then) == state_position(t->now))
		return 0;
	t->work = 0;
	VEC_EACH(r, &t->rounds) {
		if (r->strength == STRENGTH_OTHER_SIDE && !state_partitioned(then))
			continue;
		if (!r->state)
			begin_at_present(t, r, then);
		add_harmed_in_round(t, r, then, ret);
		if (round_changes(r, CHANGES_PLACES)) /* each step has other worst places */
			round_end(r);
	}
	add_reached_by_steps(t, then, ret);
	keep_first_of_each_service(ret);
	if (t->only == NO_SERVICE && ret->len) { /* for one service, each shard counts by itself */
		VEC_KEEP(each, ret, !stops_anyway(t, then, each->service));
		t->work += t->m->nservices;
	}
	return t->work;
}
