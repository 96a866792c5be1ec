/* fixed_votes - finds outages that a product may avoid by recounting its votes */
#include "analysis/unknowns/fixed_votes.h"

#include "analysis/unknowns/trials_p.h"
#include "model/actions.h"
#include "model/service.h"
#include "model/topology.h"

static bool action_takes_voter(const struct model *m, const struct action *a, uint32_t shard)
{
	if (a->verb == VERB_STOP && a->service != model_service_of(m, shard))
		return false;
	if (a->verb != VERB_STOP && a->verb != VERB_CUT && !action_takes_down(a))
		return false;
	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		const domain_id place = shard_places(m, shard)[i];

		if (role_info[shard_roles(m, shard)[i]].votes &&
		    (place_supplies(m, a->place, place) ||
		     (a->verb == VERB_CUT && place_supplies(m, a->other, place))))
			return true;
	}
	return false;
}

static size_t count_steps_that_take_voters(const struct state *s, uint32_t shard)
{
	const struct model *m = engine_model(state_engine(s));
	size_t n = 0;

	for (size_t i = 0; i < state_position(s); i++) {
		const struct step *step = state_step_at(s, i);
		bool takes_voter = false;

		ARRAY_EACH(a, step->actions, step->nactions)
			takes_voter |= action_takes_voter(m, a, shard);
		n += takes_voter;
	}
	return n;
}

/* Returns whether a shard lacks its majority, although a member is left that could serve. */
static bool has_outvoted_server(const struct state *s, uint32_t shard)
{
	CLEANUP(shard_why_release) struct shard_why why = state_explain_shard(s, shard);
	bool lacks_majority = false, has_server = false;

	ARRAY_EACH(tally, why.write.tallies, why.write.ntallies)
		lacks_majority |= !tally->holds && tally->term->count == COUNT_MAJORITY;
	ARRAY_EACH(replica, why.replicas, why.nreplicas)
		has_server |= replica->live && replica->role == ROLE_VOTER;
	return lacks_majority && has_server;
}

static bool has_lost_majority_in_turn(const struct state *s, const struct service *sv)
{
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		if (state_outcome(s, shard)->writes == AVAILABLE_NO &&
		    count_steps_that_take_voters(s, shard) > 1 && has_outvoted_server(s, shard))
			return true;
	return false;
}

bool outage_rests_on_fixed_votes(const struct state *s, const struct unknown *u)
{
	const struct model *m = engine_model(state_engine(s));

	if (u->interpretation != INTERPRET_FIXED_VOTES || u->is_assumed)
		return false;
	const struct service *sv = &m->services[u->service];

	if (semantics_need_majority(&sv->sem))
		return has_lost_majority_in_turn(s, sv);
	/* its votes can be a service of their own, like the Windows cluster of an availability group */
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (need->mode <= NEED_DOWN && has_lost_majority_in_turn(s, &m->services[need->service]))
			return true;
	return false;
}

bool model_has_fixed_votes(const struct model *m)
{
	ARRAY_EACH(u, m->unknowns, m->nunknowns)
		if (u->interpretation == INTERPRET_FIXED_VOTES)
			return true;
	return false;
}
