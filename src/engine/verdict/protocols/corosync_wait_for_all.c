/*
 * corosync_wait_for_all - Corosync's `wait_for_all`, which `two_node` turns on: `restart: meet`
 *
 * Source: votequorum(5); measured with Corosync 3.1.7.
 *
 * 1. It applies only to two voting members. More than two need a majority anyway.
 * 2. A member that starts has no quorum until it reaches the other one.
 */
#include "engine/verdict/before_step_p.h"
#include "engine/verdict/protocols_p.h"

static bool votes(const struct eval *ev, uint16_t i)
{
	return member_in_electorate(ev->before->config.members[i]);
}

bool corosync_awaits(const struct eval *ev, uint16_t i)
{
	return votes(ev, i) && is_marked(ev->faults_marked[i]);
}

bool corosync_waits_for_all(const struct eval *ev, const struct step_input *now, uint16_t i)
{
	uint32_t voting = 0, reached = 0;

	for (uint16_t k = 0; k < ev->class->n; k++) {
		voting += votes(ev, k);
		reached += votes(ev, k) && !corosync_awaits(ev, k) &&
		           partition_connects(now->partition, i, k);
	}
	return has_to_start(ev, now, i) && voting == 2 && reached < voting;
}
