/*
 * full_stop - finds shards whose members race for the lead when they start again
 *
 * Patroni gives the lead to whoever first takes the lock in its store. A host that boots earlier
 * doesn't always win, so no order of hosts is safe, and there is nothing to try.
 */
#include "analysis/whatif/replay_p.h"

#include "model/procedures.h"

bool has_start_rule(const struct service *sv)
{
	const struct semantics *sem = &sv->sem;

	if (procedures_of(sv)->of[PROCEDURE_FULL_START])
		return true;
	return sem->has_leader && sem->unclean == UNCLEAN_VOTERS &&
	       sem->coordinator == COORDINATOR_BOTH;
}

/* Returns the places of the members that can take the lead without a person. */
static place_list list_candidates(const struct model *m, uint32_t shard)
{
	const bool promotes_standbys = !semantics_fail_over_by_hand(shard_semantics(m, shard));
	place_list places = {0};

	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		const uint8_t role = shard_roles(m, shard)[i];

		if (role == ROLE_VOTER || (role == ROLE_STANDBY && promotes_standbys))
			vec_push(&places, shard_places(m, shard)[i]);
	}
	return places;
}

bool is_fully_stopped(const struct state *s, uint32_t shard)
{
	CLEANUP(vec_release)
	place_list candidates = list_candidates(engine_model(state_engine(s)), shard);

	VEC_EACH(p, &candidates)
		if (!state_gone(s, *p))
			return false;
	return candidates.len > 1 && state_outcome(s, shard)->writes == AVAILABLE_NO;
}

/* Returns whether a member that is down in this step is only shut down, or returns later. */
static bool will_start(const struct shard_replay *r, place_id p)
{
	return !(state_gone(r->actual, p) & GONE_LOST);
}

bool step_stops_racing_members(const struct shard_replay *r)
{
	const struct model *m = replay_model(r);

	if (!has_start_rule(&m->services[model_service_of(m, r->shard)]))
		return false;
	CLEANUP(vec_release) place_list candidates = list_candidates(m, r->shard);
	size_t nstopping = 0, nstarting = 0;

	VEC_EACH(p, &candidates) {
		const bool was_up = !state_gone(r->state, *p);

		if (was_up && !(replay_change(r, r->step, *p) & (DOMAIN_KILLED | DOMAIN_DRAINED)))
			return false;
		nstopping += was_up;
		nstarting += will_start(r, *p);
	}
	return nstopping && nstarting > 1;
}
