/*
 * kafka_eligible_leaders - Kafka's eligible leader replicas: `restart: clean`
 *
 * Source: Apache Kafka, KIP-966. The last set is the in-sync replicas when the partition last
 * worked. With unclean elections, nobody waits.
 *
 * 1. A replica of the last set that stayed up, or was shut down cleanly, has all records. It can
 *    lead alone.
 * 2. A replica that crashed may have lost its page cache. Without one of rule 1, the partition
 *    waits until the whole last set is back.
 * 3. While writes are uncommitted, replicas that left the in-sync set have all committed records,
 *    so the partition waits for them as well.
 * 4. A shutdown while the controllers are unavailable can't complete, and counts as a crash.
 * 5. A clean shutdown still counts as one while the replica is back, but waits for a dependency.
 * 6. If the whole last set is back with new disks, nobody waits: see blank.c.
 */
#include "engine/verdict/before_step_p.h"
#include "engine/verdict/protocols_p.h"

/* Rule 4. */
void kafka_note_aborted_stops(struct eval *ev, const struct step_input *now)
{
	for (uint16_t i = 0; i < ev->class->n; i++) {
		if (now->faults[i] != GONE_DOWN)
			ev->notes[i] &= (note_set)~NOTE_ABORTED;
		else if (ev->before->faults[i] != GONE_DOWN && is_frozen(ev->class, limits_at(now, i)))
			ev->notes[i] |= NOTE_ABORTED;
	}
}

/* Rule 5. */
void kafka_note_clean_stop(struct eval *ev, uint16_t i, uint8_t waits)
{
	if ((waits & UNREADY_STARTING) && was_stopped_in_order(ev->before, i))
		ev->notes[i] |= NOTE_CLEAN;
}

/* Rules 2 and 3. */
bool kafka_awaits(const struct eval *ev, uint16_t i)
{
	const struct shard_state *before = ev->before;
	const bool has_committed =
		before->uncommitted && member_acknowledges(before->config.members[i]);

	return (in_last_set(before, i) || has_committed) && is_still_missing(ev, i);
}

/* Rule 1. */
static bool can_lead_alone(const struct eval *ev, const struct step_input *now, uint16_t i)
{
	const struct shard_state *before = ev->before;

	if (is_marked(now->faults[i]) || (ev->unready[i] & (UNREADY_EMPTY | UNREADY_STOPPED)))
		return false;
	return in_last_set(before, i) && (was_stopped_in_order(before, i) || !was_down(before, i));
}

bool kafka_waits_for_crashed(const struct eval *ev, const struct step_input *now)
{
	bool some = false;

	if (ev->class->sem->unclean)
		return false;
	for (uint16_t i = 0; i < ev->class->n; i++) {
		if (can_lead_alone(ev, now, i))
			return false;
		some |= kafka_awaits(ev, i);
	}
	return some && !last_set_is_empty(ev); /* rule 6 */
}
