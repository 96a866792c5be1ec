/* network_steps - tells actions that cut the network from those that stop machines */
#include "analysis/can/network_steps.h"

#include "analysis/whatif/outcome_table.h"
#include "base/mem.h"
#include "model/topology.h"

static bool action_cuts_network(const struct model *m, const struct action *a)
{
	if (a->verb == VERB_KILL || a->verb == VERB_DRAIN)
		return a->place >= m->ndomains && m->shared[a->place - m->ndomains].apart;
	return a->verb == VERB_CUT || a->verb == VERB_ISOLATE;
}

bool step_cuts_network(const struct model *m, const struct step *step)
{
	ARRAY_EACH(a, step->actions, step->nactions)
		if (action_cuts_network(m, a))
			return true;
	return false;
}

bool step_has_verb(const struct step *step, enum verb verb)
{
	ARRAY_EACH(a, step->actions, step->nactions)
		if (a->verb == verb)
			return true;
	return false;
}

place_list step_stopped_places(const struct model *m, const struct step *step)
{
	place_list places = {0};

	ARRAY_EACH(a, step->actions, step->nactions)
		if (!action_cuts_network(m, a))
			vec_push(&places, a->place);
	return places;
}

place_id action_end_at(const struct model *m, const struct action *a, domain_id machine)
{
	return a->verb == VERB_CUT && place_covers(m, a->other, machine) ? a->other : a->place;
}

bool shard_becomes_cut_off(const struct state *before, const struct state *after, uint32_t shard)
{
	return shard_is_cut_off(after, shard) && !shard_is_cut_off(before, shard);
}

static bool has_alike(const struct state *before, const struct state *after,
                      const place_list *machines, domain_id d)
{
	VEC_EACH(other, machines)
		if (state_reach_alike(before, *other, d) && state_reach_alike(after, *other, d))
			return true;
	return false;
}

bool shard_becomes_divided(const struct state *before, const struct state *after, uint32_t shard)
{
	const struct model *m = engine_model(state_engine(after));
	CLEANUP(vec_release) place_list unlike = {0}; /* stand for all machines so far */

	ARRAY_EACH(d, shard_places(m, shard), shard_size(m, shard)) {
		if (state_gone(after, *d) || has_alike(before, after, &unlike, *d))
			continue;
		VEC_EACH(other, &unlike)
			if (state_connected(before, *other, *d) && !state_connected(after, *other, *d))
				return true;
		vec_push(&unlike, *d);
	}
	return false;
}
