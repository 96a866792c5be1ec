/* next_step_trials - takes each of many possible steps in the rounds of one state */
#include "analysis/unknowns/next_step_trials.h"

#include "analysis/unknowns/joint_trials_p.h"
#include "analysis/unknowns/trials_p.h"
#include "base/bisect.h"
#include "engine/sweep.h"

enum { WORK_OF_COPIED_SERVICE = 20 };

struct next_step_trials {
	const struct state *now;
	const struct model *m;
	uint32_t only;
	unknown_list joinable, untried;
	/* with one unknown of each service, and with all together. Each begins on demand */
	round_list rounds, joint_rounds;
	uint8_t *nids;            /* [nservices + 1] see count_reaching_ids() */
	const struct state *then; /* during a search: the state after the steps */
	uint64_t work;
};

/* Lists the open unknowns that can matter to a service, or all for NO_SERVICE. */
static void list_open_for_service(const struct state *now, uint32_t only, unknown_list *ret)
{
	const struct model *m = engine_model(state_first_engine(now));
	CLEANUP(vec_release) unknown_list open = {0};
	struct subject subject = {only, 0};

	unknowns_list_open_in(m, now, &open);
	if (open.len)
		list_reaching(m, &open, &(subject_list){.at = &subject, .len = 1}, ret);
}

static void add_joint_rounds(struct next_step_trials *t)
{
	const struct joint_trial trial = {state_first_engine(t->now), .open = &t->joinable};
	CLEANUP(vec_release) subject_list subjects = {0};
	CLEANUP(vec_release) unknown_list reaching = {0};

	t->nids = count_reaching_ids(trial.engine, &t->joinable);
	subjects_add_services(&subjects, t->m);
	if (!unknowns_have_unlisted_subject(&t->joinable))
		VEC_KEEP(s, &subjects, s->service != NO_SERVICE);
	joint_trial_select(&trial, &subjects, &reaching);
	rounds_add_joint(&t->joint_rounds, &reaching, true);
}

struct next_step_trials *next_step_trials_new(const struct state *now, uint32_t only)
{
	struct next_step_trials *t = xcalloc(1, sizeof(*t));

	*t = (struct next_step_trials){now, engine_model(state_first_engine(now)), .only = only};
	list_open_for_service(now, only, &t->untried);
	list_joinable(&t->untried, &t->joinable);
	rounds_add(&t->rounds, &t->untried, GROUP_BY_KIND, STRENGTH_PLAUSIBLE);
	VEC_KEEP(u, &t->untried, unknown_row(*u)->round == ROUND_UNTRIED);
	if (!t->rounds.len && !t->untried.len) {
		next_step_trials_free(t);
		return NULL;
	}
	add_joint_rounds(t);
	return t;
}

void next_step_trials_free(struct next_step_trials *t)
{
	if (!t)
		return;
	rounds_release(&t->rounds);
	rounds_release(&t->joint_rounds);
	free_all(t->joinable.at, t->untried.at, t->nids, t);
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

/*
 * Returns the unknown of a round that is about a service, or else about one that it needs. A
 * location that counts pauses comes first, because it may be the only one that matters.
 */
static const struct unknown *unknown_behind(struct next_step_trials *t, const struct round *r,
                                            uint32_t service)
{
	const struct unknown *own = round_unknown_about(r, r->counts_pauses ? NO_SERVICE : service);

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
		vec_push(ret, (struct uncertain_service){
						  service, unknown_behind(t, r, service),
						  .is_about_data = added & LOSS_FLAGS && !(added & STOP_FLAGS)});
	}
}

static void add_reached_by_steps(struct next_step_trials *t, const struct state *then,
                                 uncertain_services *ret)
{
	VEC_EACH(u, &t->untried) {
		t->work += (1 + (*u)->nmachines) * (state_position(then) - state_position(t->now));
		if (steps_take_uncertain(t->now, then, *u))
			vec_push(ret, (struct uncertain_service){(*u)->service, .unknown = *u});
	}
}

/* Adds the untried unknowns that the steps reach with the machines of unknown location. */
static void add_reached_in_round(struct next_step_trials *t, const struct round *r,
                                 const unknown_list *untried, uncertain_services *ret)
{
	CLEANUP(vec_release) read_actions actions = {0};

	if (!untried->len || !round_changes(r, CHANGES_LOCATIONS))
		return;
	for (size_t i = state_position(t->now); i < state_position(t->then); i++) {
		const struct step read = round_read_step(r, t->then, state_step_at(t->then, i), &actions);

		VEC_EACH(u, untried) {
			t->work += 1 + (*u)->nmachines;
			if (read.nactions > state_step_at(t->then, i)->nactions &&
			    step_takes_uncertain(t->now, &read, *u))
				vec_push(ret, (struct uncertain_service){(*u)->service, .unknown = *u});
		}
	}
}

static void add_harmed_in_rounds(struct next_step_trials *t, round_list *rounds,
                                 const unknown_list *untried, uncertain_services *ret)
{
	VEC_EACH(r, rounds) {
		if (r->strength == STRENGTH_OTHER_SIDE && !state_partitioned(t->then))
			continue;
		if (!r->state)
			begin_at_present(t, r, t->then);
		add_harmed_in_round(t, r, t->then, ret);
		add_reached_in_round(t, r, untried, ret);
		if (round_changes(r, CHANGES_PLACES)) /* each step has other worst places */
			round_end(r);
	}
}

static void add_harmed_together(struct next_step_trials *t, uncertain_services *ret)
{
	CLEANUP(vec_release) uncertain_services harmed = {0};

	add_harmed_in_rounds(t, &t->joint_rounds, &t->untried, &harmed);
	VEC_EACH(each, &harmed) {
		each->is_joint = true;
		if (t->nids[service_slot(t->m, each->service)] > 1)
			vec_push(ret, *each);
	}
}

static void keep_first_of_each_service(uncertain_services *all)
{
	vec_sort(all, bisect_compare);
	VEC_KEEP(each, all, each == all->at || each[-1].service != each->service);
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
	t->then = then;
	add_harmed_in_rounds(t, &t->rounds, &(unknown_list){0}, ret);
	add_reached_by_steps(t, then, ret);
	add_harmed_together(t, ret);
	keep_first_of_each_service(ret);
	if (t->only == NO_SERVICE && ret->len) { /* for one service, each shard counts by itself */
		VEC_KEEP(each, ret, !stops_anyway(t, then, each->service));
		t->work += t->m->nservices;
	}
	return t->work;
}

/* ---- the unknowns that cause harm ---- */

struct doubt_search {
	struct next_step_trials *trials;
	uncertain_services *doubts;
};

static void test_steps(const unknown_list *unknowns, subject_list *subjects, void *search)
{
	struct next_step_trials *t = ((struct doubt_search *)search)->trials;
	CLEANUP(free_pointer) bool *is_harmed = xcalloc(t->m->nservices + 1ul, sizeof(*is_harmed));
	CLEANUP(rounds_release) round_list rounds = {0};
	CLEANUP(vec_release) uncertain_services harmed = {0};
	CLEANUP(vec_release) unknown_list untried = {0};

	unknowns_list_with_ids(&t->untried, unknowns, &untried);
	rounds_add_joint(&rounds, unknowns, true);
	add_harmed_in_rounds(t, &rounds, &untried, &harmed);
	VEC_EACH(each, &harmed)
		is_harmed[service_slot(t->m, each->service)] = true;
	VEC_KEEP(s, subjects, is_harmed[service_slot(t->m, s->service)]);
}

static void name_first_cause(const unknown_list *causes, const subject_list *harmed, void *search)
{
	const struct doubt_search *x = search;
	CLEANUP(vec_release) unknown_list ids = {0};

	VEC_EACH(s, harmed) {
		list_reaching_ids(x->trials->m, causes, s->service, &ids);
		x->doubts->at[s->item].unknown = ids.at[0];
	}
}

uint64_t next_step_trials_find_causes(struct next_step_trials *t, uncertain_services *doubts)
{
	CLEANUP(vec_release) subject_list harmed = {0};

	/* of two unknowns, the search has named one that is a cause */
	VEC_EACH(doubt, doubts)
		if (doubt->is_joint && t->nids[service_slot(t->m, doubt->service)] > 2)
			vec_push(&harmed, (struct subject){doubt->service, (uint32_t)(doubt - doubts->at)});
	if (!harmed.len)
		return 0;
	t->work = 0;
	joint_trial_find_causes(
		&(struct joint_trial){state_first_engine(t->now), &t->joinable, test_steps,
	                          name_first_cause, &(struct doubt_search){t, doubts}},
		&harmed);
	return t->work;
}
