/*
 * galera_component - Galera's recovery of the primary component: `restart: component`
 *
 * Source: Galera Cluster documentation, quorum components and pc.recovery. The component is the
 * set of members that had votes when the cluster last worked.
 *
 * 1. After the quorum was lost, nobody serves until every member of the component has started, and
 *    all of them reach each other. That includes members that were down before the loss.
 * 2. A member that is shut down cleanly deletes its record of the component. If it belongs to the
 *    component, only an operator can start the cluster.
 * 3. A member that failed earlier, and so left the component, has the record of an older one. After
 *    a complete outage, the others can't recover while it is up and reaches one of them.
 * 4. Rule 3 doesn't apply to a member without a record: one that was shut down cleanly, even if its
 *    machine was killed later, and one with a new disk.
 */
#include "engine/verdict/before_step_p.h"
#include "engine/verdict/protocols_p.h"

static bool in_component(const struct eval *ev, uint16_t i)
{
	return member_in_electorate(ev->before->config.members[i]);
}

static bool has_started(const struct eval *ev, const struct step_input *now, uint16_t i)
{
	return !ev->faults_marked[i] && !waits_for_dependency(ev, now, i) &&
	       !(ev->unready[i] & (UNREADY_EMPTY | UNREADY_STOPPED));
}

/* Rule 4: a member that is killed after its shutdown would look like one that failed. */
void galera_note_leavers(struct eval *ev, const struct step_input *now, bool outage)
{
	for (uint16_t i = 0; i < ev->class->n; i++) {
		bool left = ev->before->faults[i] == GONE_DOWN || (ev->notes[i] & NOTE_LEFT);

		ev->notes[i] &= (note_set)~NOTE_LEFT;
		if (left && now->faults[i] != GONE_DOWN && (outage || is_marked(now->faults[i])))
			ev->notes[i] |= NOTE_LEFT;
	}
}

/* Rule 2. */
static bool forgot_component(const struct shard_state *before, uint16_t i)
{
	return before->faults[i] == GONE_DOWN || (unready_before(before, i) & UNREADY_FORGOT);
}

/* Rules 3 and 4, for a member outside of the component. */
static bool has_older_view(const struct eval *ev, uint16_t i, bool all_were_down)
{
	const struct shard_state *before = ev->before;
	const bool left_cleanly =
		before->faults[i] == GONE_DOWN || (notes_before(before, i) & NOTE_LEFT);
	const bool has_new_disk = ev->unready[i] & UNREADY_EMPTY;
	const bool has_data =
		ev->class->sem->min_fragments && member_votes_with_data(before->config.members[i]);

	if (left_cleanly || has_new_disk || !has_data)
		return false;
	return all_were_down || (unready_before(before, i) & UNREADY_FAILED_EARLIER);
}

void galera_find_old_views(struct eval *ev)
{
	bool all_were_down = true;

	for (uint16_t i = 0; i < ev->class->n; i++)
		if (in_component(ev, i))
			all_were_down &= is_marked(ev->before->faults[i]);
	for (uint16_t i = 0; i < ev->class->n; i++) {
		if (in_component(ev, i) && forgot_component(ev->before, i))
			ev->unready[i] |= UNREADY_FORGOT;
		if (!in_component(ev, i) && has_older_view(ev, i, all_were_down))
			ev->unready[i] |= UNREADY_FAILED_EARLIER;
	}
}

/* Returns whether a member's connection to some member of the component is as given. */
static bool has_link(const struct eval *ev, const struct step_input *now, uint16_t i,
                     bool connected)
{
	for (uint16_t k = 0; k < ev->class->n; k++)
		if (in_component(ev, k) && partition_connects(now->partition, i, k) == connected)
			return true;
	return false;
}

static bool prevents_recovery(const struct eval *ev, const struct step_input *now, uint16_t i)
{
	const bool started = has_started(ev, now, i);

	if (in_component(ev, i)) /* rules 1 and 2 */
		return !started || (ev->unready[i] & UNREADY_FORGOT) || has_link(ev, now, i, false);
	return started && (ev->unready[i] & UNREADY_FAILED_EARLIER) && has_link(ev, now, i, true);
}

bool galera_waits(const struct eval *ev, const struct step_input *now)
{
	for (uint16_t i = 0; i < ev->class->n; i++)
		if (prevents_recovery(ev, now, i))
			return true;
	return false;
}

bool galera_awaits(const struct eval *ev, uint16_t i)
{
	return in_component(ev, i) && is_still_missing(ev, i);
}
