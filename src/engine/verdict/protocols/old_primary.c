/*
 * old_primary - a replaced primary that starts again: `restart: as-before`, `old_leader: rebuilt`
 *
 * Sources: Redis, "+convert-to-slave" in src/sentinel.c; measured with Redis 7.0.15 and 8.8.
 *
 * 1. A server that stopped as a primary starts as one, and accepts writes without any Sentinel.
 * 2. If it was replaced meanwhile, Sentinels only make it a replica of a primary that is running.
 *    So it goes on if it reaches neither its successor nor enough Sentinels for a failover.
 * 3. When the two meet, the successor wins, and the old primary's new writes are discarded.
 * 4. Without persistence, it starts empty. If it is still the primary, its replicas copy that.
 *    `empty: leads` selects this rule, because it also holds without Sentinels.
 *
 * Rules 1 and 3 also hold where a person rebuilds the old primary as a standby. That takes a copy
 * of its successor, so one that returns behind a partition hasn't been rebuilt.
 *
 * With `old_leader: diverged`, as in Patroni without pg_rewind (rewind.py), a fenced primary that
 * crashed or was cut off has writes that its successor lacks. It never streams from that again.
 */
#include "engine/verdict/protocols/protocols_p.h"
#include "engine/verdict/replicas/before_step_p.h"
#include "engine/verdict/settling/settled_p.h"

static bool starts_empty(const struct serving *sv, uint16_t i)
{
	return sv->class->sem->flush == DURATION_NONE && is_marked(sv->replicas.before->faults[i]) &&
	       !sv->replicas.faults_marked[i] && sv->replicas.unready[i] == UNREADY_EMPTY;
}

bool redis_primary_starts_empty(const struct serving *sv)
{
	const struct semantics *sem = sv->class->sem;

	return sem->has_leader && !semantics_elect_leader(sem) && starts_empty(sv, sv->config.leader);
}

static bool reaches_leader_of(const struct serving *sv, const struct config *side, uint16_t i)
{
	return is_live(sv->replicas.faults, side->leader) && reaches(&sv->replicas, i, side->leader);
}

/* That includes itself, if it has a side already. */
static bool reaches_a_leader(const struct serving *sv, uint16_t i)
{
	ARRAY_EACH(side, sv->other_sides, sv->nother_sides)
		if (reaches_leader_of(sv, side, i))
			return true;
	return reaches_leader_of(sv, &sv->config, i);
}

/* For min-replicas-to-write. Only replicas that have missed the failover still follow it. */
static bool has_enough_replicas(const struct serving *sv, uint16_t primary)
{
	uint32_t replicas = 0;

	for (uint16_t i = 0; i < sv->class->n; i++)
		replicas += i != primary && is_live(sv->replicas.faults, i) &&
		            reaches(&sv->replicas, primary, i) &&
		            member_info(sv->members_before[i])->holds_live_copy &&
		            !member_is_current(sv->members_before[i]);
	return replicas >= sv->class->sem->min_standbys;
}

/* Rule 3: all other sides have chosen their leaders later. */
static void add_oldest_side(struct serving *sv, uint16_t primary)
{
	sv->config.election_order++;
	ARRAY_EACH(later, sv->other_sides, sv->nother_sides)
		later->election_order++;

	uint8_t *members = members_of_other_side(sv, sv->nother_sides);

	for (uint16_t i = 0; i < sv->class->n; i++)
		members[i] = (uint8_t)member_role(sv->members_before[i]);
	members[sv->config.leader] = members[primary];
	members[primary] = ROLE_VOTER | MEMBER_IN_SYNC;
	sv->other_sides[sv->nother_sides++] = (struct config){
		.leader = primary, .viewpoint = NO_VIEWPOINT, .members = members};
}

/* An empty primary gets no side, because it would count as a copy. Its writes are lost at once. */
static void start_alone(struct serving *sv, uint16_t i)
{
	if (starts_empty(sv, i))
		sv->how.side_stopped_writing = true;
	else if (sv->nother_sides == MAX_OTHER_SIDES)
		sv->is_cut_short = true;
	else
		add_oldest_side(sv, i);
}

static bool can_return_as_primary(const struct semantics *sem)
{
	return restarts_as_leader(sem) || (sem->has_leader && semantics_rebuild_unfenced_leader(sem));
}

/* Returns whether Sentinels or a person can demote it. Unlisted ones are with the successor. */
static bool can_be_demoted(const struct serving *sv, uint16_t i)
{
	const bool reaches_successor = reaches(&sv->replicas, i, sv->config.leader);

	if (!restarts_as_leader(sv->class->sem))
		return reaches_successor;
	return !is_frozen(sv->class, limits_at(&sv->replicas, i)) &&
	       (reaches_successor || !sv->class->has_unlisted_quorum);
}

void start_old_primaries(struct serving *sv)
{
	for (uint16_t i = 0; can_return_as_primary(sv->class->sem) && i < sv->class->n; i++) {
		const bool runs = is_live(sv->replicas.faults, i) || starts_empty(sv, i);

		if (!(sv->replicas.notes[i] & NOTE_OLD_LEADER) || !runs)
			continue;
		if (can_be_demoted(sv, i))
			sv->replicas.notes[i] &= (note_set)~NOTE_OLD_LEADER;
		else if (!reaches_a_leader(sv, i) && has_enough_replicas(sv, i))
			start_alone(sv, i);
	}
}

static bool leads_a_side(const struct settled *settled, uint16_t i)
{
	ARRAY_EACH(side, settled->other_sides, settled->nother_sides)
		if (side->leader == i)
			return true;
	return settled->config.leader == i;
}

static void note_if_replaced(const struct replica_states *r, uint16_t leader,
                             struct settled *settled)
{
	if (!leads_a_side(settled, leader) && is_marked(r->faults_marked[leader]))
		settled->notes[leader] |= NOTE_OLD_LEADER;
}

static bool can_diverge(const struct semantics *sem)
{
	return sem->old_leader == OLD_LEADER_DIVERGED && sem->has_leader &&
	       sem->fencing == FENCING_QUORUM;
}

bool has_diverged(const struct replica_states *r, uint16_t i)
{
	return r->notes[i] & NOTE_OLD_LEADER && can_diverge(r->class->sem);
}

static void note_if_diverged(const struct replica_states *r, struct settled *settled)
{
	const uint16_t old = r->before->config.leader;
	const bool is_cut_off = !is_marked(r->faults_marked[old]) &&
	                        !reaches(r, settled->config.leader, old);

	if (!leads_a_side(settled, old) && (r->faults_marked[old] & GONE_LOST || is_cut_off))
		settled->notes[old] |= NOTE_OLD_LEADER;
}

void note_old_primaries(const struct replica_states *r, struct settled *settled)
{
	if (can_diverge(r->class->sem)) {
		note_if_diverged(r, settled);
	} else if (can_return_as_primary(r->class->sem)) {
		note_if_replaced(r, r->before->config.leader, settled);
		ARRAY_EACH(side, r->before->other_sides, r->before->nother_sides)
			note_if_replaced(r, side->leader, settled);
	} else {
		return;
	}
	if (settled->nother_sides || !is_live(settled->faults, settled->config.leader))
		return;
	for (uint16_t i = 0; i < r->class->n; i++)
		if (is_live(settled->faults, i))
			settled->notes[i] &= (note_set)~NOTE_OLD_LEADER;
}
