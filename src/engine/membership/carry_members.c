/* carry_members - translates the state of a shard to other members: see carry_p.h */
#include <string.h>

#include "engine/membership/carry_p.h"

/* ---- members ---- */

bool member_is_ready(const struct shard_state *c, const struct listed_member *m)
{
	return !member_is_new(m) && !c->faults[m->was] && !(c->unready && c->unready[m->was]);
}

uint8_t *convert_bytes(struct conversion *c, const uint8_t *was, uint8_t new)
{
	uint8_t *is = arena_alloc(&c->arena, c->members->len);

	for (size_t i = 0; i < c->members->len; i++)
		is[i] = member_is_new(&c->members->at[i]) ? new : was[c->members->at[i].was];
	return is;
}

uint16_t convert_leader(const struct conversion *c, uint16_t leader)
{
	for (size_t i = 0; i < c->members->len; i++)
		if (c->members->at[i].was == leader)
			return (uint16_t)i;
	return NEW_MEMBER;
}

/* Without a leader, followers act as voters, as in the healthy state. */
static uint8_t acting_role(const struct conversion *c, uint8_t role)
{
	return role == ROLE_FOLLOWER && !c->class->sem->has_leader ? ROLE_VOTER : role;
}

/*
 * Returns the flags of a member with a new role. If it was up to date, it stays in sync. Otherwise
 * it is not in sync until it has the data, and has no vote in a live electorate.
 */
static uint8_t member_in_role(const struct conversion *c, uint8_t was, uint8_t role)
{
	uint8_t is = role;
	bool has_data = was & (MEMBER_IN_SYNC | MEMBER_ASYNC);

	if (semantics_count_current_members(c->class->sem) && role_info[role].votes && !has_data)
		is |= MEMBER_NONVOTING;
	if (c->class->sem->has_observer && role == ROLE_ARBITER) /* it isn't the master */
		is |= MEMBER_NONVOTING;
	if (has_data && role_info[role].acknowledges)
		is |= MEMBER_IN_SYNC;
	if (has_data && (role == ROLE_LEARNER || role == ROLE_STANDBY))
		is |= MEMBER_ASYNC;
	return is;
}

/* Members with an unchanged role keep the role that a promotion or a forced recovery gave them. */
static const uint8_t *convert_members(struct conversion *c, const uint8_t *was)
{
	uint8_t *is = convert_bytes(c, was, 0);

	for (uint16_t i = 0; i < c->members->len; i++) {
		const struct listed_member *m = &c->members->at[i];

		if (member_is_filled(m))
			is[i] = member_in_role(c, MEMBER_IN_SYNC | MEMBER_ASYNC,
			                       acting_role(c, member_filled_role(m)));
		else if (member_is_new(m) || c->from->class->roles[m->was] != m->role)
			is[i] = member_in_role(c, is[i], acting_role(c, m->role));
	}
	assign_tie_vote(c->class, is, c->from->election != ELECTION_AFTER_QUORUM_LOSS);
	return is;
}

/* Returns whether the member had no vote and gets one. */
static bool becomes_voter(const struct shard_class *was, const struct listed_member *m)
{
	return !member_is_new(m) && !role_info[was->roles[m->was]].votes && role_info[m->role].votes;
}

/* Returns whether an existing member gets another role, in which it has no copy to serve from. */
static bool gives_up_copy(const struct conversion *c, const struct listed_member *m)
{
	return c->from->class->roles[m->was] != m->role && !role_info[m->role].holds_live_copy;
}

/* Returns whether a member needs data that it didn't have before the change. */
static bool needs_first_copy(const struct conversion *c, const struct listed_member *m)
{
	if (!c->class->sem->min_fragments || !role_info[m->role].holds_data || member_is_filled(m))
		return false;
	return member_is_new(m) || !role_info[c->from->class->roles[m->was]].holds_data;
}

/*
 * A learner that becomes a voter may not be able to acknowledge that itself. If the others are no
 * majority of the new members, it waits for more of them, and the writes with it.
 */
static const note_set *convert_notes(struct conversion *c)
{
	const struct shard_state *from = c->from;
	note_set *is = arena_alloc(&c->arena, c->members->len * sizeof(*is)), some = 0;
	uint32_t votes = 0, up = 0;

	for (size_t i = 0; i < c->members->len; i++) {
		const struct listed_member *m = &c->members->at[i];
		bool ready = member_is_new(m) ||
		             (!from->faults[m->was] && !(from->unready && from->unready[m->was]));

		votes += role_info[m->role].votes;
		up += role_info[m->role].votes && ready && !becomes_voter(from->class, m);
		is[i] = member_is_new(m) || !from->notes ? 0 : from->notes[m->was];
		if (!role_info[m->role].votes)
			is[i] &= (note_set)~NOTE_JOINING;
		if (m->role != ROLE_BACKUP)
			is[i] &= (note_set)~NOTE_LAST_COPY;
		else if (member_is_new(m) ? from->npending > 0 : gives_up_copy(c, m))
			is[i] |= NOTE_BACKUP_MISSED;
		if (needs_first_copy(c, m))
			is[i] |= NOTE_ADDED;
	}
	for (size_t i = 0; i < c->members->len; i++) {
		if (from->class->sem->member_changes == CHANGES_ACKNOWLEDGED && 2 * up <= votes &&
		    becomes_voter(from->class, &c->members->at[i]))
			is[i] |= NOTE_JOINING;
		some |= is[i];
	}
	return some ? is : NULL;
}

/* ---- sides ---- */

static bool can_lead(const struct config *c, uint16_t i)
{
	return i != NEW_MEMBER && member_role(c->members[i]) == ROLE_VOTER;
}

static uint16_t find_successor(const struct shard_state *is, const struct config *side)
{
	uint8_t faults[is->class->n];
	uint16_t voter = 0;

	for (uint16_t i = 0; i < is->class->n; i++)
		faults[i] = is->faults[i] | (is->unready && is->unready[i] ? GONE_DOWN : 0);
	while (voter + 1 < is->class->n && !can_lead(side, voter))
		voter++;
	return next_leader(is->class, side->members, side->members, faults, voter);
}

/* Converts a side of the new state `is`. Returns whether it needed another leader. */
static bool convert_side(struct conversion *c, const struct shard_state *is, struct config *side)
{
	side->viewpoint = NO_VIEWPOINT;
	side->members = convert_members(c, side->members);
	side->leader = c->class->sem->has_leader ? convert_leader(c, side->leader) : 0;
	if (!c->class->sem->has_leader || can_lead(side, side->leader))
		return false;
	side->leader = find_successor(is, side);
	return true;
}

static const struct config *convert_other_sides(struct conversion *c, const struct shard_state *is)
{
	struct config *sides = arena_alloc(&c->arena, (is->nother_sides + 1ul) * sizeof(*sides));

	for (uint16_t i = 0; i < is->nother_sides; i++) {
		sides[i] = c->from->other_sides[i];
		convert_side(c, is, &sides[i]);
	}
	return sides;
}

/* ---- pending writes ---- */

/* New members lack these writes, but have the older data if there was any to copy. */
static const uint8_t *convert_holders(struct conversion *c, const uint8_t *was)
{
	uint8_t *is = convert_bytes(c, was, MEMBER_REMOVED);

	for (size_t i = 0; c->outcome.loss.verdict < DATA_BACKUP && i < c->members->len; i++)
		if (member_is_new(&c->members->at[i]) && role_info[c->members->at[i].role].holds_live_copy)
			is[i] = ROLE_LEARNER;
	return is;
}

/* Returns whether the rule that acknowledged these writes means something else afterward. */
static bool changes_ack_rule(const struct conversion *c, const struct config *writes,
                             const uint8_t *stays)
{
	const struct shard_class *k = c->from->class;
	const struct quorums *was = quorums_of(k, writes->mode);
	const struct quorums *is = quorums_of(c->class, writes->mode);

	if (was->ack_rule != is->ack_rule ||
	    (was->ack_rule == ACK_EXPR && strcmp(was->ack.text, is->ack.text) != 0))
		return true;
	if (was->ack_rule == ACK_LEADER)
		return !stays[writes->leader];
	for (uint16_t i = 0; i < k->n; i++)
		if (!stays[i] && member_info(writes->members[i])->votes)
			return true;
	return false;
}

/* Returns how many of the in-sync members that stay can lack one of these writes. */
static uint16_t count_lacking(const struct conversion *c, const struct config *writes,
                              const uint8_t *stays)
{
	const struct vote_scope scope = {c->from->class, c->quorum_levels, writes->members};
	const struct quorums *q = quorums_of(scope.class, writes->mode);
	uint16_t in_sync = 0, holders = 0;

	if (q->ack_rule == ACK_INSYNC || writes->period == ONLY_GAP)
		return 0;
	for (uint16_t i = 0; i < scope.class->n; i++)
		in_sync = (uint16_t)(in_sync + (stays[i] && (writes->members[i] & MEMBER_IN_SYNC)));
	if (q->ack_rule == ACK_LEADER)
		holders = in_sync && stays[writes->leader];
	while (q->ack_rule == ACK_EXPR && holders < in_sync &&
	       !quorum_may_keep_fewer(&scope, &q->ack, stays, holders + 1u))
		holders++;
	return (uint16_t)(in_sync - holders);
}

static bool can_ask(const struct conversion *c, const struct listed_member *leader,
                    const struct listed_member *m)
{
	return member_is_ready(c->from, m) &&
	       partition_connects(c->from->partition, leader->was, m->was);
}

/*
 * A leader that takes over without an election, the `successor`, overwrites the members that it
 * can't ask for their writes. It is NULL if there is none.
 */
static const uint8_t *convert_fates(struct conversion *c, const struct config *writes,
                                    const struct listed_member *successor)
{
	uint8_t *fates = writes->fates ? convert_bytes(c, writes->fates, COPY_HELD) :
	                                 arena_alloc(&c->arena, c->members->len);

	for (size_t i = 0; i < c->members->len; i++) {
		const struct listed_member *m = &c->members->at[i];

		if (member_is_new(m) || fates[i] != COPY_HELD ||
		    !member_is_current(writes->members[m->was]))
			continue;
		if (gives_up_copy(c, m) || (successor && !can_ask(c, successor, m)))
			fates[i] = COPY_REPLACED;
	}
	return fates;
}

static struct config convert_writes(struct conversion *c, const struct config *was,
                                    const uint8_t *stays, const struct listed_member *successor)
{
	struct config is = *was;

	is.leader = stays[was->leader] ? convert_leader(c, was->leader) : 0;
	is.members = convert_holders(c, was->members);
	is.fates = convert_fates(c, was, successor);
	if (!was->is_counted && changes_ack_rule(c, was, stays)) {
		is.is_counted = true;
		is.max_lacking = count_lacking(c, was, stays);
	}
	return is;
}

/*
 * In a shard that has stopped, the last writes may not have reached all members yet. With `ack:
 * insync`, that only matters if a new role makes one of them count as in sync.
 */
static bool has_undelivered_writes(const struct conversion *c)
{
	if (c->outcome.writes != AVAILABLE_NO || !c->class->sem->min_fragments)
		return false;
	VEC_EACH(m, c->members)
		if (!member_is_new(m) && c->from->class->roles[m->was] != m->role)
			return true;
	return quorums_of(c->from->class, c->from->config.mode)->ack_rule != ACK_INSYNC;
}

static void convert_pending(struct conversion *c, struct shard_state *is,
                            const struct listed_member *successor)
{
	struct config *pending = arena_alloc(&c->arena, (is->npending + 1ul) * sizeof(*pending));
	uint8_t *stays = arena_alloc(&c->arena, c->from->class->n);

	VEC_EACH(m, c->members)
		if (!member_is_new(m))
			stays[m->was] = true;
	for (uint32_t i = 0; i < is->npending; i++)
		pending[i] = convert_writes(c, &c->from->pending[i], stays, successor);
	if (has_undelivered_writes(c))
		pending[is->npending++] = convert_writes(c, &c->from->config, stays, successor);
	is->pending = pending;
}

/* ---- the state ---- */

static bool has_last_copy(const struct shard_state *state)
{
	for (uint16_t i = 0; state->notes && i < state->class->n; i++)
		if (state->notes[i] & NOTE_LAST_COPY)
			return true;
	return false;
}

struct shard_state convert_shard_state(struct conversion *c, const struct baseline *baseline)
{
	struct shard_state is = *c->from;

	is.class = c->class;
	is.baseline = *baseline;
	is.faults = convert_bytes(c, c->from->faults, GONE_DOWN | GONE_LOST);
	is.unready = c->from->unready ? convert_bytes(c, c->from->unready, 0) : NULL;
	is.notes = convert_notes(c);
	is.partition = NULL;
	is.other_sides = convert_other_sides(c, &is);
	const bool has_new_leader = convert_side(c, &is, &is.config);
	const bool elects = semantics_elect_leader(c->class->sem);
	const struct listed_member *leader = &c->members->at[is.config.leader];
	const bool is_promoted = has_new_leader && !elects && c->class->sem->min_fragments == 1 &&
	                         member_is_ready(c->from, leader);

	convert_pending(c, &is, is_promoted ? leader : NULL);
	if (has_new_leader && elects && is.election == ELECTION_NONE)
		is.election = ELECTION_AFTER_REMOVAL;
	if (has_last_copy(c->from) && !has_last_copy(&is))
		is.permanent.rpo = DURATION_NONE;
	return is;
}
