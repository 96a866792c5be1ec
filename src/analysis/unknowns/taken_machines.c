/* taken_machines - decides which machines steps take down, for unknowns that are about some */
#include "analysis/unknowns/trials_p.h"

#include "model/scenario.h"

bool action_takes_down(const struct action *a)
{
	return a->verb == VERB_KILL || a->verb == VERB_DRAIN || a->verb == VERB_ISOLATE;
}

static bool is_partner_out(const struct state *s, const struct step *step, place_id partner)
{
	ARRAY_EACH(a, step->actions, step->nactions)
		if (a->place == partner)
			return true;
	return state_is_out_of_service(s, partner);
}

struct step step_with_lost_supplies(const struct state *s, const struct step *step,
                                    read_actions *ret)
{
	const struct model *m = engine_model(state_engine(s));

	ARRAY_EACH(a, step->actions, step->nactions) {
		const place_id partner = place_partner(m, a->place);

		vec_push(ret, *a);
		if (!partner || !is_partner_out(s, step, partner))
			continue;
		const struct shared *shared = &m->shared[partner - m->ndomains];

		ARRAY_EACH(d, shared->redundant, shared->nredundant)
			vec_push(ret, action_on(a->verb, *d, a->other));
	}
	return (struct step){ret->at, (uint32_t)ret->len};
}

bool step_takes_machine(const struct model *m, const struct step *step, domain_id machine)
{
	ARRAY_EACH(a, step->actions, step->nactions)
		if (action_takes_down(a) &&
		    (place_covers(m, a->place, machine) ||
		     (a->place < m->ndomains && domain_contains(m, machine, a->place))))
			return true;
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
	return action_takes_down(a) && has_uncertain_machine(s, a->place, u);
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

	if (!(u->gap.verbs >> a->verb & 1))
		return false;
	if (a->verb == VERB_SLOW && u->gap.is_about_disks && !(a->disk && a->late_ms))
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

		if (u->gap.verbs >> a->verb & 1 && (is_at_other_end || place_covers(m, a->place, machine)))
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
	return taken && gone + taken > u->gap.spare;
}

bool step_takes_uncertain(const struct state *before, const struct step *step,
                          const struct unknown *u)
{
	CLEANUP(vec_release) read_actions actions = {0};
	const struct step whole = step_with_lost_supplies(before, step, &actions);

	step = &whole;
	if (unknown_gap(u)->is_about_members && u->nmachines)
		return step_takes_needed_member(before, step, u);
	if (unknown_pods(u)->spare)
		return step_count_taken_pods(before, step, u) > u->pods.spare;
	ARRAY_EACH(a, step->actions, step->nactions)
		if (unknown_gap(u)->verbs ? meets_gap(before, a, u) :
		                            affects_uncertain_machine(before, a, u))
			return true;
	return false;
}
