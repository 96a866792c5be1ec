/*
 * gluster_blame - GlusterFS bricks that blame each other for missed writes: `blame: stale`
 *
 * Source: Gluster documentation, arbiter volumes and quorum options. Each brick keeps marks
 * (trusted.afr) for the bricks that missed its writes.
 *
 * 1. A brick that leaves the in-sync ones keeps its marks for all that were out of sync before it.
 * 2. When it returns, it is stale for them, and they are stale for it. It serves nothing until it
 *    reaches a brick that is in sync, has data, and is blamed by nobody.
 * 3. Its marks end when it is in sync again.
 */
#include "engine/verdict/before_step_p.h"
#include "engine/verdict/protocols_p.h"

/* Rules 1 and 3. */
void gluster_update_blame(struct eval *ev)
{
	const uint8_t *before = ev->before->config.members;
	bool some = false;

	for (uint16_t i = 0; i < ev->class->n; i++) {
		if (ev->members[i] & MEMBER_IN_SYNC)
			ev->notes[i] &= (note_set)~NOTE_BLAMES;
		for (uint16_t k = 0; k < ev->class->n; k++) {
			if (!(before[i] & MEMBER_IN_SYNC) || (ev->members[i] & MEMBER_IN_SYNC) ||
			    (before[k] & MEMBER_IN_SYNC) || !member_acknowledges(before[k]))
				continue;
			ev->notes[i] |= NOTE_BLAMES;
			ev->notes[k] |= NOTE_BLAMED;
		}
	}
	for (uint16_t i = 0; i < ev->class->n; i++)
		some |= ev->notes[i] & NOTE_BLAMES;
	for (uint16_t i = 0; i < ev->class->n && !some; i++)
		ev->notes[i] &= (note_set)~NOTE_BLAMED;
}

static bool reaches_source(const struct eval *ev, const struct step_input *now, uint16_t i)
{
	const struct shard_state *before = ev->before;

	for (uint16_t k = 0; k < ev->class->n; k++)
		if (in_last_set(before, k) && member_info(before->config.members[k])->holds_data &&
		    !(notes_before(before, k) & NOTE_BLAMED) && !now->faults[k] &&
		    !(ev->unready[k] & (UNREADY_EMPTY | UNREADY_STOPPED)) &&
		    partition_connects(now->partition, i, k))
			return true;
	return false;
}

/* Rule 2. */
bool gluster_waits_for_source(const struct eval *ev, const struct step_input *now, uint16_t i)
{
	return (ev->notes[i] & NOTE_BLAMES) && !(ev->before->config.members[i] & MEMBER_IN_SYNC) &&
	       !reaches_source(ev, now, i);
}
