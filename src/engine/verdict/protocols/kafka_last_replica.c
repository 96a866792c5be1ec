/*
 * kafka_last_replica - Kafka without eligible leader replicas: `restart: last`
 *
 * Source: Apache Kafka documentation, unclean.leader.election.enable, and the behavior that KIP-966
 * replaces. With unclean elections, nobody waits.
 *
 * 1. An in-sync replica that fails or shuts down while another one is up leaves the in-sync set.
 * 2. After all have failed, such a replica waits for one that failed last.
 * 3. Once one of those is up, nobody waits anymore.
 */
#include "engine/verdict/protocols/protocols_p.h"
#include "engine/verdict/replicas/before_step_p.h"

void kafka_find_earlier_failures(struct replica_states *r)
{
	const struct shard_state *before = r->before;
	bool up_before = false, up = false;

	if (r->class->sem->unclean)
		return;
	for (uint16_t i = 0; i < r->class->n; i++)
		up_before |= in_last_set(before, i) && !was_down(before, i);
	for (uint16_t i = 0; i < r->class->n; i++) {
		bool leaves = up_before && in_last_set(before, i) && was_down(before, i);

		if ((leaves || (unready_before(before, i) & UNREADY_FAILED_EARLIER)) &&
		    !(r->unready[i] & UNREADY_EMPTY))
			r->unready[i] |= UNREADY_FAILED_EARLIER;
		up |= in_last_set(before, i) && !is_marked(r->faults_marked[i]) && !r->unready[i];
	}
	for (uint16_t i = 0; up && i < r->class->n; i++)
		r->unready[i] &= (uint8_t)~UNREADY_FAILED_EARLIER;
}
