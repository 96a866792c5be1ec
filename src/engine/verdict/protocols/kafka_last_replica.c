/*
 * kafka_last_replica - Kafka without eligible leader replicas: `restart: last`
 *
 * Source: Apache Kafka documentation, unclean.leader.election.enable, and the behavior that KIP-966
 * replaces. With unclean elections, nobody waits.
 *
 * 1. An in-sync replica that fails while another one is up leaves the in-sync set.
 * 2. After all have failed, such a replica waits for one that failed last.
 * 3. Once one of those is up, nobody waits anymore.
 */
#include "engine/verdict/before_step_p.h"
#include "engine/verdict/protocols_p.h"

void kafka_find_earlier_failures(struct eval *ev, const struct step_input *now)
{
	const struct shard_state *before = ev->before;
	bool up_before = false, up = false;

	if (ev->class->sem->unclean)
		return;
	for (uint16_t i = 0; i < ev->class->n; i++)
		up_before |= in_last_set(before, i) && !was_down(before, i);
	for (uint16_t i = 0; i < ev->class->n; i++) {
		bool leaves = up_before && in_last_set(before, i) && !was_present(before, i);

		if ((leaves || (unready_before(before, i) & UNREADY_FAILED_EARLIER)) &&
		    !(ev->unready[i] & UNREADY_EMPTY))
			ev->unready[i] |= UNREADY_FAILED_EARLIER;
		up |= in_last_set(before, i) && !is_marked(now->faults[i]) && !ev->unready[i];
	}
	for (uint16_t i = 0; up && i < ev->class->n; i++)
		ev->unready[i] &= (uint8_t)~UNREADY_FAILED_EARLIER;
}
