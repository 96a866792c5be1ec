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

uint32_t step_count_taken_pods(const struct state *before, const struct step *step,
                               const struct unknown *u)
{
	const struct model *m = engine_model(state_engine(before));
	uint32_t n = 0;

	ARRAY_EACH(machine, u->machines, u->nmachines)
		n += !state_gone(before, *machine) && step_takes_machine(m, step, *machine);
	return n;
}

bool was_found_down(const struct state *s, domain_id machine)
{
	for (size_t i = 0, n = state_as_found_steps(s); i < n; i++)
		if (step_takes_machine(engine_model(state_engine(s)), state_step_at(s, i), machine))
			return true;
	return false;
}
