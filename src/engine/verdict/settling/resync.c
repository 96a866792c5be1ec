/* resync - the members of one side catch up, and empty ones are filled */
#include <string.h>

#include "engine/verdict/settling/settled_p.h"

/* Returns whether the others give the replica what it lacks: its data, or its vote. */
static bool is_completed(const struct serving *sv, const struct replica_view *view,
                         const struct settled *settled, uint16_t i)
{
	if (settled->notes[i] & NOTE_JOINING)
		return view->faults[i] == (GONE_DOWN | GONE_STARTING);
	if (needs_stop_members(sv->class->sem, view->limits))
		return false;
	return sv->empty_voter[i] ? is_live(view->faults, i) :
	                            view->faults[i] == (GONE_DOWN | GONE_LOST | GONE_EMPTY);
}

void refill_empty_replicas(const struct serving *sv, const struct replica_view *view,
                           struct settled *settled, uint8_t *ret_faults)
{
	for (uint16_t i = 0; i < sv->class->n; i++) {
		ret_faults[i] = view->faults[i];
		if (sv->replicas.faults_marked[i] || !is_completed(sv, view, settled, i))
			continue;
		ret_faults[i] = 0;
		settled->unready[i] = 0;
		settled->notes[i] &= (note_set)~NOTE_JOINING;
	}
}

/*
 * If the dependencies also decide who is in sync, a replica that returns stays out of sync without
 * them. `before` has the members before they were updated.
 */
static void leave_out_returned(const struct shard_class *k, uint8_t limits, const uint8_t *before,
                               uint8_t *members)
{
	if (k->sem->coordinator < COORDINATOR_BOTH || !needs_stop_members(k->sem, limits))
		return;
	for (uint16_t i = 0; i < k->n; i++)
		members[i] &= (uint8_t)(before[i] | ~MEMBER_IN_SYNC);
}

/*
 * With `catch_up: new`, members that return lack the writes that they have missed, so they stay out
 * of sync. If no voter with data has stayed in sync, all of them become in sync. Without a leader,
 * an added member copies all data before it joins.
 */
static void exclude_returned_members(const struct replica_states *r, const uint8_t *before,
                                     uint8_t *members)
{
	const struct shard_class *k = r->class;
	bool some = false;

	for (uint16_t i = 0; i < k->n; i++)
		some |= (before[i] & members[i] & MEMBER_IN_SYNC) && member_votes_with_data(members[i]);
	for (uint16_t i = 0; some && i < k->n; i++)
		if (!(before[i] & MEMBER_IN_SYNC) && (k->sem->has_leader || !(r->notes[i] & NOTE_ADDED)))
			members[i] &= (uint8_t)~MEMBER_IN_SYNC;
}

static bool reaches_current_copy(const struct replica_states *r, const uint8_t *faults,
                                 const uint8_t *members, uint16_t i)
{
	for (uint16_t j = 0; j < r->class->n; j++)
		if (is_live(faults, j) && member_is_current(members[j]) && reaches(r, i, j) &&
		    member_info(members[j])->holds_live_copy)
			return true;
	return false;
}

/* Replicas in one part of the network reach the same ones, so each part is only searched once. */
void find_senders_at_shutdown(const struct replica_states *r, const uint8_t *faults,
                              const uint8_t *members, bool *ret)
{
	part_set searched = 0, with_receiver = 0;

	for (uint16_t i = 0; i < r->class->n; i++) {
		ret[i] = false;
		if (r->class->sem->handover == HANDOVER_LOSSY || !drained_in_step(r, i) ||
		    !(members[i] & MEMBER_IN_SYNC))
			continue;
		if (add_view(&searched, r, i))
			ret[i] = reaches_current_copy(r, faults, members, i);
		else
			ret[i] = with_receiver & part_set_of(r, i);
		if (ret[i])
			with_receiver |= part_set_of(r, i);
	}
}

void resync_side(const struct serving *sv, const struct replica_view *view, uint8_t *members,
                 struct settled *settled, uint8_t *ret_faults)
{
	const struct shard_class *k = sv->class;
	uint8_t before[k->n];
	bool sends[k->n];

	find_senders_at_shutdown(&sv->replicas, view->faults, members, sends);
	for (uint16_t i = 0; i < k->n; i++)
		settled->passes_on[i] |= is_live(view->faults, i) || sends[i];
	if (semantics_refill_seats(k->sem) && !is_frozen(k, view->limits))
		replace_down_voters(k, members, view->faults);
	refill_empty_replicas(sv, view, settled, ret_faults);
	memcpy(before, members, k->n);
	update_electorate(k, members, ret_faults, k->sem->floor);
	update_in_sync_members(k, members, ret_faults);
	leave_out_returned(k, view->limits, before, members);
	if (k->sem->keeps_gaps && k->sem->min_fragments)
		exclude_returned_members(&sv->replicas, before, members);
	replace_lost_master(k, members, ret_faults);
}
