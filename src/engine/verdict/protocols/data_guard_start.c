/*
 * data_guard_start - how a primary with fast-start failover starts: `promoted_by: observer`
 *
 * Source: Oracle Data Guard Broker 21c, Restrictions When Fast-Start Failover is Enabled
 * (ORA-16649), and Configuring Fast-Start Failover in Observe-only Mode.
 *
 * 1. It can't know whether it was replaced, so it only opens once it reaches an observer or a
 *    standby.
 */
#include "engine/verdict/protocols/protocols_p.h"
#include "engine/verdict/replicas/before_step_p.h"

static bool can_confirm(const struct replica_states *r, uint16_t i)
{
	const unsigned role = member_role(r->before->config.members[i]);

	return i != r->before->config.leader &&
	       (role == ROLE_ARBITER || role == ROLE_VOTER || role == ROLE_STANDBY);
}

bool data_guard_awaits(const struct replica_states *r, uint16_t i)
{
	return can_confirm(r, i) && is_marked(r->faults_marked[i]);
}

bool data_guard_waits_to_open(const struct replica_states *r, uint16_t i)
{
	if (i != r->before->config.leader || !has_to_start(r, i))
		return false;
	for (uint16_t k = 0; k < r->class->n; k++)
		if (can_confirm(r, k) && !data_guard_awaits(r, k) && reaches(r, i, k))
			return false;
	return true;
}
