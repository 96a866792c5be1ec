/* next_state - the state of a shard before its first step, and after each one */
#include <string.h>

#include "engine/verdict/step_p.h"

void step_healthy(const struct shard_class *k, uint8_t *members, uint8_t *faults,
                  struct shard_state *ret)
{
	memset(faults, 0, k->n);
	memcpy(members, k->roles, k->n);
	/* without a leader, followers act as voters */
	for (uint16_t i = 0; i < k->n && !k->sem->has_leader; i++)
		if (members[i] == ROLE_FOLLOWER)
			members[i] = ROLE_VOTER;
	/* at first, all standbys follow */
	for (uint16_t i = 0; i < k->n && k->has_own_shards; i++)
		members[i] |= MEMBER_ASYNC;
	update_in_sync_members(k, members, faults);
	assign_tie_vote(k, members, true);
	choose_first_master(k, members);
	*ret = (struct shard_state){
		.class = k,
		.config =
			{
				.leader = next_leader(k, members, members, faults, 0),
				.wrote = remembers_writes(k->sem),
				.viewpoint = NO_VIEWPOINT,
				.members = members,
			},
		.permanent.verdict = DATA_SAFE,
		.faults = faults,
	};
}

/* Returns the array, or NULL if it has only zeros. */
static const uint8_t *if_any(const uint8_t *bits, uint16_t n)
{
	for (uint16_t i = 0; i < n; i++)
		if (bits[i])
			return bits;
	return NULL;
}

static const note_set *notes_if_any(const note_set *notes, uint16_t n)
{
	for (uint16_t i = 0; i < n; i++)
		if (notes[i])
			return notes;
	return NULL;
}

static bool has_uncommitted_writes(const struct serving *sv)
{
	if (sv->writes == AVAILABLE_NO)
		return sv->replicas.before->uncommitted;
	return sv->class->sem->stale == STALE_COMMITTED && sv->class->sem->has_leader &&
	       sv->class->sem->min_fragments && sv->reads == AVAILABLE_STALE;
}

struct shard_state step_after(const struct eval *ev)
{
	const struct serving *sv = &ev->serving;
	const struct shard_state *before = sv->replicas.before;
	const struct data_result *data = &ev->data;

	return (struct shard_state){
		.class = sv->class,
		.baseline = before->baseline,
		.faults = sv->replicas.faults_marked,
		.partition = sv->replicas.partition,

		.blocked_by_freeze = sv->blocked_by_freeze,
		.uncommitted = has_uncommitted_writes(sv),
		.election = (uint8_t)sv->election,
		.is_cut_short = step_is_cut_short(ev),

		.config = ev->settled.config,
		.other_sides = ev->settled.other_sides,
		.nother_sides = ev->settled.nother_sides,
		.unready = if_any(ev->settled.unready, sv->class->n),
		.notes = notes_if_any(ev->settled.notes, sv->class->n),

		.permanent.verdict = (uint8_t)data->permanent.verdict,
		.permanent.rpo = data->permanent.rpo,
		.permanent.verdict_if_moved = (uint8_t)data->permanent_if_moved.verdict,
		.permanent.rpo_if_moved = data->permanent_if_moved.rpo,
		.earlier_rpo = data->earlier_rpo,
		.pending = data->pending.at,
		.npending = data->pending.n,
	};
}

bool step_is_cut_short(const struct eval *ev)
{
	return ev->serving.replicas.before->is_cut_short || ev->serving.is_cut_short ||
	       ev->split.is_cut_short || ev->data.pending.is_cut_short;
}
