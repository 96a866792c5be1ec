/* untried_unknowns - decides whether steps have reached an unknown that no round can try */
#include "analysis/unknowns/trials_p.h"

/* ---- what an action does ---- */

static bool takes_machines_down(const struct model *m, const struct action *a)
{
	return a->verb == VERB_STOP ||
	       ((a->verb == VERB_KILL || a->verb == VERB_DRAIN) && !place_is_network(m, a->place));
}

/* Returns the effects of a `heal` without a place, which ends whatever earlier steps have begun. */
static uint32_t effects_of_healing_all(const struct state *before)
{
	const struct model *m = engine_model(state_engine(before));
	uint32_t effects = 0;

	for (size_t i = 0; i < state_position(before); i++)
		ARRAY_EACH(a, state_step_at(before, i)->actions, state_step_at(before, i)->nactions)
			effects |= (uint32_t)takes_machines_down(m, a) << VERB_HEAL;
	for (place_id p = m->ndomains; p < m->ndomains + m->nshared; p++)
		if (place_is_network(m, p) && state_mark(before, p) != MARK_NONE)
			effects |= 1u << VERB_JOIN;
	return effects;
}

/* Returns the verbs that do to machines what an action does: 1 << enum verb. */
static uint32_t effects_of(const struct state *before, const struct action *a)
{
	const struct model *m = engine_model(state_engine(before));
	const bool is_shared = a->place != NO_PLACE && a->place >= m->ndomains;
	const uint32_t own = 1u << a->verb;

	if (a->verb == VERB_HEAL && a->place == NO_PLACE)
		return effects_of_healing_all(before);
	if (a->verb == VERB_STOP || a->verb == VERB_REPLACE)
		return own | 1u << VERB_KILL;
	if (!is_shared || (a->verb != VERB_HEAL && !action_takes_down(a)))
		return own;
	const uint32_t as_network = 1u << (a->verb == VERB_HEAL ? VERB_JOIN : VERB_ISOLATE);

	if (place_is_network(m, a->place))
		return as_network;
	return m->shared[a->place - m->ndomains].may_be_apart ? own | as_network : own;
}

/* ---- whether a step reaches the machines of an unknown ---- */

/* Returns whether a place has a machine of the unknown that is up. */
static bool has_uncertain_machine(const struct state *s, place_id p, const struct unknown *u)
{
	const struct model *m = engine_model(state_engine(s));
	uint32_t n;
	const domain_id *domains = place_domains(m, &p, &n);

	ARRAY_EACH(taken, domains, n) {
		/* a domain whose known machines are all down can have one that no export lists */
		if (!u->nmachines && !state_gone_by_marks(s, *taken))
			return true;
		if (state_gone(s, *taken))
			continue;
		ARRAY_EACH(machine, u->machines, u->nmachines)
			if (domain_contains(m, *machine, *taken) ||
			    (domain_contains(m, *taken, *machine) && !state_gone(s, *machine)))
				return true;
	}
	return false;
}

static bool has_replica_in(const struct model *m, uint32_t service, place_id p)
{
	SERVICE_PLACES_EACH(d, m, &m->services[service])
		if (place_covers(m, p, *d))
			return true;
	return false;
}

static bool takes_unseen_shard(const struct state *before, const struct action *a,
                               const struct unknown *u)
{
	if (a->verb == VERB_CUT)
		return has_uncertain_machine(before, a->place, u) &&
		       has_uncertain_machine(before, a->other, u);
	return (action_takes_down(a) || a->verb == VERB_REPLACE) &&
	       has_uncertain_machine(before, a->place, u);
}

/* A drain or a slow domain only concerns a service if it has one of its replicas. */
static bool meets_gap(const struct state *before, const struct action *a, const struct unknown *u)
{
	const uint32_t effects = effects_of(before, a) & u->gap.verbs;

	if (!effects || (a->verb == VERB_STOP && a->service != u->service))
		return false;
	if (a->verb == VERB_SLOW && u->gap.is_about_disks && !(a->disk && a->late_ms))
		return false;
	if (u->nmachines && a->place != NO_PLACE)
		return has_uncertain_machine(before, a->place, u) ||
		       (a->verb == VERB_CUT && has_uncertain_machine(before, a->other, u));
	if (effects & ~(1u << VERB_DRAIN | 1u << VERB_SLOW))
		return true;
	return has_replica_in(engine_model(state_engine(before)), u->service, a->place);
}

static bool step_affects_member(const struct state *before, const struct step *step,
                                const struct unknown *u, domain_id machine)
{
	const struct model *m = engine_model(state_engine(before));

	ARRAY_EACH(a, step->actions, step->nactions) {
		if (a->verb == VERB_STOP || a->place == NO_PLACE || !(effects_of(before, a) & u->gap.verbs))
			continue;
		if (place_covers(m, a->place, machine) ||
		    (a->verb == VERB_CUT && place_covers(m, a->other, machine)))
			return true;
	}
	return false;
}

/* Returns whether a step takes one of the members, and leaves too few. */
static bool step_takes_needed_member(const struct state *before, const struct step *step,
                                     const struct unknown *u)
{
	uint32_t gone = 0, taken = 0;

	ARRAY_EACH(machine, u->machines, u->nmachines) {
		if (state_gone(before, *machine))
			gone++;
		else
			taken += step_affects_member(before, step, u, *machine);
	}
	return taken && gone + taken > u->gap.spare;
}

/* The spare allows for what an export has found down. Movable pods have started elsewhere. */
static bool step_exceeds_spare(const struct state *before, const struct step *step,
                               const struct unknown *u)
{
	const uint32_t taken = step_count_taken_pods(before, step, u);
	uint32_t gone = 0;

	ARRAY_EACH(machine, u->machines, u->pods.is_movable ? 0 : u->nmachines)
		gone += state_gone(before, *machine) && !was_found_down(before, *machine);
	return taken && gone + taken > u->pods.spare;
}

bool whole_step_takes_uncertain(const struct state *before, const struct step *whole,
                                const struct unknown *u)
{
	if (unknown_gap(u)->allows_one_failure)
		return step_exceeds_one_failure(before, whole, u->service, false);
	if (unknown_gap(u)->is_about_members && u->nmachines)
		return step_takes_needed_member(before, whole, u);
	if (unknown_pods(u)->spare)
		return step_exceeds_spare(before, whole, u);
	ARRAY_EACH(a, whole->actions, whole->nactions)
		if (unknown_gap(u)->verbs ? meets_gap(before, a, u) : takes_unseen_shard(before, a, u))
			return true;
	return false;
}

bool step_takes_uncertain(const struct state *before, const struct step *step,
                          const struct unknown *u)
{
	CLEANUP(vec_release) read_actions actions = {0};
	const struct step whole = step_with_lost_supplies(before, step, &actions);

	return whole_step_takes_uncertain(before, &whole, u);
}

bool steps_take_uncertain(const struct state *before, const struct state *after,
                          const struct unknown *u)
{
	const size_t nfound = state_as_found_steps(after);
	struct state *between = NULL;
	bool takes = false;

	for (size_t i = state_position(before); i < state_position(after) && !takes; i++) {
		const struct step *step = state_step_at(after, i);

		takes = i >= nfound && step_takes_uncertain(between ? between : before, step, u);
		if (takes || i + 1 == state_position(after))
			break;
		between = between ? between : state_clone(before);
		state_step(between, step, NULL);
	}
	state_free(between);
	return takes;
}

/* Takes those out of a list whose machines a step takes. */
static void remove_taken(const struct state *before, const struct step *step, unknown_list *left)
{
	CLEANUP(vec_release) read_actions actions = {0};
	const struct step whole = step_with_lost_supplies(before, step, &actions);

	VEC_KEEP(u, left, !whole_step_takes_uncertain(before, &whole, *u));
}

/* Returns whether a step has an action that could meet one of the unknowns, in whatever state. */
static bool may_take_any(const struct state *s, const unknown_list *unknowns)
{
	const struct model *m = engine_model(state_engine(s));
	uint32_t verbs = 0;

	VEC_EACH(u, unknowns)
		verbs |= unknown_gap(*u)->verbs && !unknown_pods(*u)->spare ? unknown_gap(*u)->verbs : ~0u;
	for (size_t i = 0; i < state_position(s); i++)
		ARRAY_EACH(a, state_step_at(s, i)->actions, state_step_at(s, i)->nactions)
			if ((a->place == NO_PLACE ? a->verb == VERB_HEAL : a->place >= m->ndomains) ||
			    effects_of(s, a) & verbs)
				return true;
	return false;
}

/*
 * The same for all steps of a state, which it replays only once. A machine that an export reports
 * as down may be up, so a step can still take it.
 */
static void remove_taken_by_any_step(const struct state *s, unknown_list *left)
{
	const size_t nfound = state_as_found_steps(s), n = state_position(s);

	if (n <= nfound || !left->len || !may_take_any(s, left))
		return;
	struct state *before = state_new(state_first_engine(s));

	for (size_t i = nfound; nfound && i < n; i++)
		remove_taken(before, state_step_at(s, i), left);
	for (size_t i = 0; i < n && left->len; i++) {
		if (i)
			state_step(before, state_step_at(s, i - 1), NULL);
		if (i >= nfound)
			remove_taken(before, state_step_at(s, i), left);
	}
	state_free(before);
}

static bool any_step_takes_uncertain(const struct state *s, const struct unknown *u)
{
	unknown_list left = {.at = &u, .len = 1};

	remove_taken_by_any_step(s, &left);
	return !left.len;
}

bool step_concerns_service_of(const struct model *m, const struct step *step,
                              const struct unknown *u)
{
	if (u->service == NO_SERVICE)
		return false;
	CLEANUP(free_pointer) bool *is_needed = xcalloc(m->nservices, sizeof(*is_needed));
	CLEANUP(free_pointer) bool *needs_it = xcalloc(m->nservices, sizeof(*needs_it));

	is_needed[u->service] = needs_it[u->service] = true;
	services_mark_dependencies(m, is_needed);
	services_mark_dependents(m, needs_it);
	for (uint32_t v = 0; v < m->nservices; v++)
		ARRAY_EACH(a, step->actions, is_needed[v] || needs_it[v] ? step->nactions : 0)
			if (has_replica_in(m, v, a->place) ||
			    (a->verb == VERB_CUT && has_replica_in(m, v, a->other)))
				return true;
	return false;
}

/* ---- coordinators that have lost their data, or missed a promotion ---- */

static bool has_lost_data(const struct state *s, uint32_t service)
{
	struct summary now;

	state_service_summary(s, service, &now);
	return now.flags & SHARD_DATA_LOST;
}

/* Returns whether an operator has promoted a lagging replica of the service in the last step. */
static bool was_promoted_by_hand(const struct state *s, const struct service *sv)
{
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct outcome *o = state_outcome(s, shard);

		if (o->accepted && o->loss.step_verdict != DATA_SAFE)
			return true;
	}
	return false;
}

static bool has_forced_recovery(const struct state *s)
{
	for (size_t i = 0; i < state_position(s); i++)
		ARRAY_EACH(action, state_step_at(s, i)->actions, state_step_at(s, i)->nactions)
			if (action->verb == VERB_ACCEPT)
				return true;
	return false;
}

/* Returns whether the coordinator was down during a promotion, and nobody has forced it since. */
static bool has_missed_promotion(const struct state *stated, const struct unknown *u)
{
	const struct model *m = engine_model(state_first_engine(stated));
	const struct service *coordinator = &m->services[u->need.service];
	bool has_missed = false;

	if (!coordinator->nshards || !has_forced_recovery(stated))
		return false;
	struct state *s = state_new(state_first_engine(stated));

	for (size_t i = 0; i < state_position(stated); i++) {
		state_step(s, state_step_at(stated, i), NULL);
		const struct outcome o = *state_outcome(s, coordinator->first_shard);

		if (o.accepted)
			has_missed = false;
		else if (!outcome_is_running(&o))
			has_missed |= was_promoted_by_hand(s, &m->services[u->service]);
	}
	state_free(s);
	return has_missed;
}

/* Returns whether an unknown only asks if a service runs, and all of that has stopped. */
static bool is_settled_by_outage(const struct state *s, const struct unknown *u)
{
	struct summary now;

	if (!unknown_gap(u)->allows_one_failure)
		return false;
	state_service_summary(s, u->service, &now);
	return now.stopped == engine_model(state_engine(s))->services[u->service].nshards;
}

bool state_reaches_unknown(const struct state *s, const struct unknown *u)
{
	switch (unknown_row(u)->mention) {
	case MENTION_IF_TAKEN:
		return !is_settled_by_outage(s, u) && any_step_takes_uncertain(s, u);
	case MENTION_AFTER_DATA_LOSS:
		return has_lost_data(s, u->need.service);
	case MENTION_AFTER_MISSED_PROMOTION:
		return has_missed_promotion(s, u);
	default:
		return false;
	}
}

void state_mark_reached_unknowns(const struct state *s, const unknown_list *all, bool *ret)
{
	const struct unknown *first = engine_model(state_first_engine(s))->unknowns;
	CLEANUP(vec_release) unknown_list untaken = {0};

	VEC_EACH(u, all) {
		const bool is_about_steps = unknown_row(*u)->mention == MENTION_IF_TAKEN;

		ret[*u - first] = is_about_steps || state_reaches_unknown(s, *u);
		if (is_about_steps)
			vec_push(&untaken, *u);
	}
	remove_taken_by_any_step(s, &untaken);
	VEC_EACH(u, &untaken)
		ret[*u - first] = false;
}
