/* rebuilds - finds data that is only safe because of a rebuild: see engine/rebuilds.h */
#include "engine/rebuilds.h"

#include "engine/state/state_p.h"

/* What has happened to a replica of the file in any step. */
#define FELL_BEHIND 1u
#define LOST_COPY 2u /* it was wiped or removed, or is dead at the end */

static bool may_rebuild(const struct step *step)
{
	ARRAY_EACH(a, step->actions, step->nactions)
		if (a->verb == VERB_HEAL || a->verb == VERB_REPLACE || a->verb == VERB_JOIN ||
		    action_changes_members(a) || action_lets_time_pass(a))
			return true;
	return false;
}

static bool has_step_after_rebuild(const struct state *s)
{
	for (size_t i = 0; i + 1 < s->position; i++)
		if (may_rebuild(state_step_at(s, i)))
			return true;
	return false;
}

/* Returns the member on a machine, or NO_PEER. It is usually at `from` or just after it. */
static uint16_t find_member(const struct model *m, uint32_t shard, domain_id place, uint32_t from)
{
	const uint32_t n = shard_size(m, shard);

	for (uint32_t i = 0; i < n; i++)
		if (shard_places(m, shard)[(from + i) % n] == place)
			return (uint16_t)((from + i) % n);
	return NO_PEER;
}

static uint8_t fate_in_step(const struct engine *e, transition_id t, uint16_t member)
{
	const uint8_t *events = e->transitions.at[t]->events;
	const struct shard_state *after = state_after(e, t);

	if (member == NO_PEER || (events && (events[member] & REPLICA_REPLACED)) ||
	    (after->unready && (after->unready[member] & UNREADY_EMPTY)))
		return LOST_COPY;
	return (uint8_t)(member_is_current(after->config.members[member]) ? 0 : FELL_BEHIND);
}

static void note_fates(const struct state *s, uint32_t shard, uint8_t *fates)
{
	const struct model *file = s->origin->model;
	uint32_t next = 0;

	for (uint32_t r = file->first_replica[shard]; r < file->first_replica[shard + 1]; r++) {
		const uint16_t member = find_member(s->model, shard, file->replicas[r], next);

		fates[r] |= fate_in_step(s->engine, s->at[shard], member);
		if (member != NO_PEER)
			next = member + 1u;
	}
}

/* Returns the bits for each replica of the file. */
static uint8_t *find_fates(const struct state *s)
{
	const struct model *file = s->origin->model;
	uint8_t *fates = xcalloc(file->nreplicas + 1ul, sizeof(*fates));
	struct state *replay = state_new(s->origin);

	for (size_t i = 0; i < s->position; i++) {
		state_step(replay, state_step_at(s, i), NULL);
		VEC_EACH(visited, &replay->history.at[i].visited)
			note_fates(replay, visited->shard, fates);
	}
	state_free(replay);
	for (uint32_t r = 0; r < file->nreplicas; r++)
		if (s->gone[file->replicas[r]] & GONE_LOST)
			fates[r] |= LOST_COPY;
	return fates;
}

/* Tries the failure of all replicas at once that haven't kept up. */
static bool needs_rebuilt_replicas(struct engine *e, uint32_t shard, const uint8_t *fates)
{
	const uint16_t n = (uint16_t)shard_size(e->model, shard);
	uint8_t faults[n], all = 0;

	for (uint16_t i = 0; i < n; i++) {
		faults[i] = fates[i] ? GONE_DOWN | GONE_LOST : 0;
		all |= fates[i];
	}
	if (!(all & LOST_COPY))
		return false;
	const struct step_input failure = {.code = faults_code(faults, n), .faults = faults};
	const transition_id t = transition_after(e, evaluate_healthy(e, shard), failure);

	return transition_outcome(e, t)->loss.verdict >= DATA_BACKUP;
}

bool *state_find_rebuilt_services(const struct state *s)
{
	const struct model *file = s->origin->model;

	if (!has_step_after_rebuild(s))
		return NULL;
	CLEANUP(free_pointer) uint8_t *fates = find_fates(s);
	bool *is_rebuilt = xcalloc(file->nservices + 1ul, sizeof(*is_rebuilt));

	for (uint32_t shard = 0; shard < file->nshards; shard++) {
		bool *found = &is_rebuilt[state_service_of(s, shard)];

		if (!*found && transition_outcome(s->engine, s->at[shard])->loss.verdict == DATA_SAFE)
			*found = needs_rebuilt_replicas(s->origin, shard, fates + file->first_replica[shard]);
	}
	return is_rebuilt;
}
