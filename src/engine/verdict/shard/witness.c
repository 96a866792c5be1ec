/*
 * witness - the majority that a failover manager needs: `promoted_by: manager`
 *
 * A standby can't tell a dead primary from a broken link, so it asks the others. The primary, each
 * standby and each witness have one vote, whether or not writes wait for them. Observers have other
 * rules, which are in observers.c.
 */
#include "engine/verdict/shard/shard_p.h"

struct manager_votes count_manager_votes(const struct shard_class *k, const uint8_t *faults)
{
	struct manager_votes votes = {0};

	for (uint16_t i = 0; i < k->n; i++) {
		if (k->roles[i] == ROLE_LEARNER || k->roles[i] == ROLE_BACKUP)
			continue;
		votes.all++;
		votes.up += is_live(faults, i);
	}
	return votes;
}

static bool has_manager_majority(const struct shard_class *k, const uint8_t *faults)
{
	const struct manager_votes votes = count_manager_votes(k, faults);

	return 2 * votes.up > votes.all;
}

bool manager_lets_leader_run(const struct shard_class *k, const uint8_t *members,
                             const uint8_t *faults)
{
	return k->sem->has_observer ? !is_isolated_primary(k, members, faults) :
	                              has_manager_majority(k, faults);
}

bool manager_cant_promote(const struct shard_class *k, const uint8_t *members,
                          const uint8_t *faults, uint16_t leader)
{
	if (!semantics_promote_with_majority(k->sem) || is_live(faults, leader))
		return false;
	return k->sem->has_observer ? !can_observer_fail_over(k, members, faults) :
	                              !has_manager_majority(k, faults);
}

bool is_fenced_by_witness(const struct shard_class *k, const uint8_t *members,
                          const struct criteria *criteria)
{
	return semantics_fence_by_witness(k->sem) && mode_of(k, criteria->quorums) != MODE_LOWERED &&
	       !manager_lets_leader_run(k, members, criteria->faults);
}
