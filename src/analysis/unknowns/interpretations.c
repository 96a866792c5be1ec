/*
 * interpretations - replays steps under the interpretations of unknowns about states and locations
 */
#include "analysis/unknowns/interpretations.h"

#include <string.h>

#include "analysis/analysis.h"
#include "analysis/unknowns/interpreted_model_p.h"
#include "base/bisect.h"
#include "model/members.h"
#include "model/scenario.h"

static uint32_t count_replicas_in(const struct model *m, uint32_t shard, domain_id domain)
{
	uint32_t n = 0;

	ARRAY_EACH(place, shard_places(m, shard), shard_size(m, shard))
		n += domain_contains(m, domain, *place);
	return n;
}

static bool is_only_shard_in(const struct model *m, uint32_t shard, domain_id domain)
{
	if (count_replicas_in(m, shard, domain) < shard_size(m, shard))
		return false;
	for (uint32_t other = 0; other < m->nshards; other++)
		if (other != shard && count_replicas_in(m, other, domain))
			return false;
	return true;
}

/*
 * Returns the shard of a service that others need, such as dedicated controllers, if the machines
 * of unknown location have all of it and nothing else. Otherwise, returns NO_SHARD.
 */
static uint32_t find_unlocated_quorum(const struct model *m, const struct unknown *u)
{
	if (u->interpretation != INTERPRET_LOCATION || u->is_listed || u->nmachines != 1)
		return NO_SHARD;
	ARRAY_EACH(sv, m->services, m->nservices)
		ARRAY_EACH(need, sv->needs, sv->nneeds) {
			const struct service *needed = &m->services[need->service];

			if (needed->nshards == 1 && is_only_shard_in(m, needed->first_shard, *u->machines))
				return needed->first_shard;
		}
	return NO_SHARD;
}

static void begin_with_danger(struct interpreter *r, struct engine *stated,
                              const unknown_list *unknowns, enum interpretation_strength strength,
                              const uint8_t *danger)
{
	*r = (struct interpreter){.stated = engine_model(stated)};
	VEC_EACH(u, unknowns) {
		vec_push(&r->unknowns, *u);
		vec_push(&r->quorums, find_unlocated_quorum(r->stated, *u));
	}
	r->model = interpreted_model(r->stated, unknowns, strength);
	VEC_EACH(u, unknowns)
		if ((*u)->interpretation == INTERPRET_PLACE)
			place_at_worst(r->model, *u, danger);
	r->engine = r->model ? engine_new(r->model) : stated;
}

void interpreter_begin(struct interpreter *r, struct engine *stated, const unknown_list *unknowns,
                       enum interpretation_strength strength)
{
	begin_with_danger(r, stated, unknowns, strength, NULL);
}

bool unknowns_have_unplaced_replicas(const unknown_list *unknowns)
{
	VEC_EACH(u, unknowns)
		if ((*u)->interpretation == INTERPRET_PLACE)
			return true;
	return false;
}

void interpreter_begin_for(struct interpreter *r, const struct state *s, const struct step *step,
                           const unknown_list *unknowns, enum interpretation_strength strength)
{
	CLEANUP(free_pointer) uint8_t *danger =
		unknowns_have_unplaced_replicas(unknowns) ? find_danger(s, step) : NULL;

	begin_with_danger(r, state_first_engine(s), unknowns, strength, danger);
}

void interpreter_end(struct interpreter *r)
{
	if (r->model)
		engine_free(r->engine);
	model_free_members(r->model);
	vec_free(&r->unknowns);
	vec_free(&r->quorums);
}

const struct unknown *interpreter_unknown_about(const struct interpreter *r, uint32_t service)
{
	size_t low = 0, high = r->unknowns.len;

	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (r->unknowns.at[middle]->service < service)
			low = middle + 1;
		else
			high = middle;
	}
	if (low < r->unknowns.len && r->unknowns.at[low]->service == service)
		return r->unknowns.at[low];
	const struct unknown *last = r->unknowns.at[r->unknowns.len - 1];
	return last->service == NO_SERVICE ? last : NULL;
}

static bool takes_down(const struct action *a)
{
	return a->verb == VERB_KILL || a->verb == VERB_DRAIN || a->verb == VERB_ISOLATE;
}

/* ---- machines of unknown location ---- */

static void add_unlocated(const struct interpreter *r, const struct unknown *u,
                          const struct action *a, read_actions *ret)
{
	/* machines in an isolated domain would still reach each other, which a step can't express */
	enum verb verb = a->verb == VERB_ISOLATE || a->verb == VERB_CUT ? VERB_KILL : a->verb;
	const struct model *m = r->stated;
	const bool is_narrowed = r->relevant && r->relevant->len < u->nmachines;

	ARRAY_EACH(machine, is_narrowed ? r->relevant->at : u->machines,
	           is_narrowed ? r->relevant->len : u->nmachines) {
		if (is_narrowed &&
		    !bsearch(machine, u->machines, u->nmachines, sizeof(*machine), bisect_compare))
			continue;
		if (unknown_can_be_in(m, u, *machine, a->place) ||
		    (a->verb == VERB_CUT && unknown_can_be_in(m, u, *machine, a->other)))
			vec_push(ret, action_on(verb, *machine, NO_PLACE));
	}
}

static bool has_marked_member(const struct model *m, const struct state *s, uint32_t shard)
{
	ARRAY_EACH(place, shard_places(m, shard), shard_size(m, shard))
		for (domain_id d = *place; d != ROOT; d = m->domains[d].parent)
			if (state_mark(s, d) != MARK_NONE)
				return true;
	return false;
}

static bool step_names_place(const struct step *step, place_id p)
{
	ARRAY_EACH(a, step->actions, step->nactions)
		if (takes_down(a) && a->place == p)
			return true;
	return false;
}

/*
 * Reads a quorum without locations like one that isn't listed at all: it is spread evenly. Each
 * domain that is down, or that the step takes, has the largest share, and other members than the
 * rest. Returns false, and adds nothing, if the step does more than take domains down.
 */
static bool add_shares_of_quorum(const struct model *m, const struct state *stated,
                                 const struct unknown *u, uint32_t shard, const struct step *step,
                                 read_actions *ret)
{
	uint32_t n = shard_size(m, shard), domains = 0, taken = 0;
	enum verb verb = VERB_DRAIN;

	ARRAY_EACH(a, step->actions, step->nactions) {
		if (!takes_down(a))
			return false;
		if (a->verb == VERB_KILL)
			verb = VERB_KILL;
	}
	bool takes_any = false;

	for (domain_id p = 1; p < m->ndomains; p++) {
		if (!unknown_can_be_in(m, u, *u->machines, p))
			continue;
		domains++;
		takes_any |= step_names_place(step, p);
		taken += step_names_place(step, p) || state_mark(stated, p) != MARK_NONE;
	}
	for (uint32_t i = 0; takes_any && i < n && i < taken * ((n + domains - 1) / domains); i++)
		vec_push(ret, action_on(verb, shard_places(m, shard)[i], NO_PLACE));
	return true;
}

struct step interpreter_actions_for_step(const struct interpreter *r, const struct state *stated,
                                         const struct step *step, read_actions *ret)
{
	CLEANUP(vec_release) read_actions whole = {0};

	step_with_lost_supplies(stated, step, &whole);
	vec_clear(ret);
	ARRAY_EACH(a, step->actions, step->nactions)
		vec_push(ret, *a);
	VEC_EACH(u, &r->unknowns) {
		uint32_t quorum = r->quorums.at[u - r->unknowns.at];

		if ((*u)->interpretation != INTERPRET_LOCATION)
			continue;
		if (quorum != NO_SHARD && !has_marked_member(r->stated, stated, quorum) &&
		    add_shares_of_quorum(r->stated, stated, *u, quorum, step, ret))
			continue;
		VEC_EACH(a, &whole)
			if (takes_down(a) || a->verb == VERB_CUT ||
			    (a->verb == VERB_HEAL && a->place != NO_PLACE))
				add_unlocated(r, *u, a, ret);
	}
	return (struct step){ret->at, (uint32_t)ret->len};
}

/* ---- machines of unknown state ---- */

bool step_takes_machine(const struct model *m, const struct step *step, domain_id machine)
{
	ARRAY_EACH(a, step->actions, step->nactions)
		if (takes_down(a) && (place_covers(m, a->place, machine) ||
		                      (a->place < m->ndomains && domain_contains(m, machine, a->place))))
			return true;
	return false;
}

bool interpreter_depends_on_step(const struct interpreter *r, const struct step *next)
{
	VEC_EACH(u, &r->unknowns) {
		if ((*u)->interpretation != INTERPRET_STATE)
			continue;
		ARRAY_EACH(machine, (*u)->machines, (*u)->nmachines)
			if (step_takes_machine(r->stated, next, *machine))
				return true;
	}
	return false;
}

size_t state_as_found_steps(const struct state *s)
{
	const struct scenario *found = scenario_named(engine_model(state_engine(s)), AS_FOUND);

	if (!found || found->nsteps > state_position(s))
		return 0;
	for (uint32_t i = 0; i < found->nsteps; i++)
		if (!step_equals(&found->steps[i], state_step_at(s, i)))
			return 0;
	return found->nsteps;
}

/* Returns false for a state that leaves out what was down: then, everything is up on purpose. */
static bool starts_as_found(const struct state *s)
{
	const struct scenario *found = scenario_named(engine_model(state_engine(s)), AS_FOUND);

	return !found || state_as_found_steps(s) == found->nsteps;
}

/* Sorts the machines of unknown state into those that are read as up, [domain], and as down. */
static void read_states(const struct interpreter *r, const struct step *next, bool *ret_up,
                        read_actions *ret_kills)
{
	VEC_EACH(u, &r->unknowns) {
		if ((*u)->interpretation != INTERPRET_STATE)
			continue;
		ARRAY_EACH(machine, (*u)->machines, (*u)->nmachines) {
			if (next && step_takes_machine(r->stated, next, *machine))
				ret_up[*machine] = true;
			else
				vec_push(ret_kills, action_on(VERB_KILL, *machine, NO_PLACE));
		}
	}
}

/* Takes a step of 'as-found' without the failures of machines that are read as up. */
static void replay_as_found(struct state *s, const struct step *step, const bool *up)
{
	const struct model *m = engine_model(state_engine(s));
	CLEANUP(vec_release) read_actions kept = {0};

	ARRAY_EACH(a, step->actions, step->nactions)
		if (!takes_down(a) || a->place >= m->ndomains || !up[a->place])
			vec_push(&kept, *a);
	state_step(s, &(struct step){kept.at, (uint32_t)kept.len}, NULL);
}

struct state *interpreter_replay(const struct interpreter *r, const struct state *stated,
                                 size_t nsteps, const struct step *next)
{
	CLEANUP(free_pointer) bool *up = xcalloc(r->stated->ndomains, sizeof(*up));
	CLEANUP(vec_release) read_actions kills = {0}, actions = {0};
	struct state *s = state_new(r->engine);
	size_t nfound = state_as_found_steps(stated), i = 0;

	if (starts_as_found(stated))
		read_states(r, next, up, &kills);
	for (; i < nfound && i < nsteps; i++)
		replay_as_found(s, state_step_at(stated, i), up);
	if (kills.len)
		state_step(s, &(struct step){kills.at, (uint32_t)kills.len}, NULL);
	for (; i < nsteps; i++) {
		struct step step = interpreter_actions_for_step(r, stated, state_step_at(stated, i),
		                                                &actions);

		state_step(s, &step, NULL);
	}
	return s;
}

/* ---- machines that an unknown is about ---- */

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

static bool affects_uncertain_machine(const struct state *s, const struct action *a,
                                      const struct unknown *u)
{
	if (a->verb == VERB_CUT)
		return has_uncertain_machine(s, a->place, u) && has_uncertain_machine(s, a->other, u);
	return takes_down(a) && has_uncertain_machine(s, a->place, u);
}

uint32_t step_count_taken_pods(const struct state *before, const struct step *step,
                               const struct unknown *u)
{
	const struct model *m = engine_model(state_engine(before));
	uint32_t n = 0;

	ARRAY_EACH(machine, u->machines, u->nmachines)
		n += !state_gone(before, *machine) && step_takes_machine(m, step, *machine);
	return n;
}

/* A drain or a slow domain only concerns a service if it has one of its replicas. */
static bool meets_gap(const struct state *before, const struct action *a, const struct unknown *u)
{
	const struct model *m = engine_model(state_engine(before));
	const struct service *sv = &m->services[u->service];

	if (!(u->verbs >> a->verb & 1))
		return false;
	if (a->verb == VERB_SLOW && u->is_about_disks && !(a->disk && a->late_ms))
		return false;
	if (u->nmachines)
		return has_uncertain_machine(before, a->place, u) ||
		       (a->verb == VERB_CUT && has_uncertain_machine(before, a->other, u));
	if (a->verb != VERB_DRAIN && a->verb != VERB_SLOW)
		return true;
	for (uint32_t i = m->first_replica[sv->first_shard];
	     i < m->first_replica[sv->first_shard + sv->nshards]; i++)
		if (place_covers(m, a->place, m->replicas[i]))
			return true;
	return false;
}

static bool step_affects_member(const struct model *m, const struct step *step,
                                const struct unknown *u, domain_id machine)
{
	ARRAY_EACH(a, step->actions, step->nactions) {
		const bool is_at_other_end = a->verb == VERB_CUT && place_covers(m, a->other, machine);

		if (u->verbs >> a->verb & 1 && (is_at_other_end || place_covers(m, a->place, machine)))
			return true;
	}
	return false;
}

/* Returns whether a step takes one of the members, and leaves too few. */
static bool step_takes_needed_member(const struct state *before, const struct step *step,
                                     const struct unknown *u)
{
	const struct model *m = engine_model(state_engine(before));
	uint32_t gone = 0, taken = 0;

	ARRAY_EACH(machine, u->machines, u->nmachines) {
		if (state_gone(before, *machine))
			gone++;
		else
			taken += step_affects_member(m, step, u, *machine);
	}
	return taken && gone + taken > u->spare;
}

bool step_takes_uncertain(const struct state *before, const struct step *step,
                          const struct unknown *u)
{
	CLEANUP(vec_release) read_actions actions = {0};
	const struct step whole = step_with_lost_supplies(before, step, &actions);

	step = &whole;
	if (u->is_about_members && u->nmachines)
		return step_takes_needed_member(before, step, u);
	if (u->spare)
		return step_count_taken_pods(before, step, u) > u->spare;
	ARRAY_EACH(a, step->actions, step->nactions)
		if (u->verbs ? meets_gap(before, a, u) : affects_uncertain_machine(before, a, u))
			return true;
	return false;
}
