/* leaders - who leads a shard for certain */
#include "analysis/whatif/leaders.h"
#include "analysis/whatif/shard_snapshot.h"

struct leaders leaders_of(const struct state *s, const struct shard_why *why)
{
	const struct shard_snapshot now = snapshot_of(s, why);
	struct leaders found = {.nknown = 0};

	for (uint32_t i = 0; i < why->nreplicas; i++) {
		if (replica_state_of(s, why, &now, i) != REPLICA_LEADS)
			continue;
		if (now.leader_is_guessed && i == why->outcome.leader)
			found.is_elected = true;
		else if (found.nknown < MAX_SIDES)
			found.known[found.nknown++] = (uint16_t)i;
	}
	return found;
}

struct leaders leaders_find(const struct state *s, uint32_t shard)
{
	CLEANUP(shard_why_release) struct shard_why why = state_explain_shard(s, shard);

	return leaders_of(s, &why);
}

bool leader_is_known(const struct leaders *l, uint32_t replica)
{
	ARRAY_EACH(leader, l->known, l->nknown)
		if (*leader == replica)
			return true;
	return false;
}
