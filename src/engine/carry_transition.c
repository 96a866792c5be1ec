/* carry_transition - translates the transition of a shard to an engine with other members */
#include "engine/engine_p.h"
#include "engine/verdict/copies_p.h"

/* ---- transitions with other members ---- */

/*
 * Converts transitions for an engine with other members.
 *
 * Each engine has one constant model. After an `add` or `remove`, the state changes to an engine
 * for the model with the new members. Unchanged shards get the same transition there. In a changed
 * shard, removed members are gone, and added ones follow the leader.
 */

/* ---- states of shards with new members ---- */

struct conversion {
	const struct shard_state *from;
	const struct shard_class *class;  /* new class of the shard */
	const member_list *members;
	struct arena arena;               /* for the arrays of the new state */
};

/* Returns an array with the old values of existing members, and `new` for added ones. */
static uint8_t *convert_bytes(struct conversion *c, const uint8_t *was, uint8_t new)
{
	uint8_t *is = arena_alloc(&c->arena, c->members->len);

	for (size_t i = 0; i < c->members->len; i++)
		is[i] = member_is_new(&c->members->at[i]) ? new : was[c->members->at[i].was];
	return is;
}

static uint16_t convert_leader(const struct conversion *c, uint16_t leader)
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
	return is;
}

/* Returns whether the member had no vote and gets one. */
static bool becomes_voter(const struct shard_class *was, const struct listed_member *m)
{
	return !member_is_new(m) && !role_info[was->roles[m->was]].votes && role_info[m->role].votes;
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
	}
	for (size_t i = 0; i < c->members->len; i++) {
		if (from->class->sem->member_changes == CHANGES_ACKNOWLEDGED && 2 * up <= votes &&
		    becomes_voter(from->class, &c->members->at[i]))
			is[i] |= NOTE_JOINING;
		some |= is[i];
	}
	return some ? is : NULL;
}

static bool can_lead(const struct config *c, uint16_t i)
{
	return i != NEW_MEMBER && member_role(c->members[i]) == ROLE_VOTER;
}

/*
 * Converts the members of a loss that can still be undone. New ones lack its writes, but have the
 * older data if there was any to copy.
 */
static const uint8_t *convert_holders(struct conversion *c, const uint8_t *was,
                                      const struct outcome *o)
{
	uint8_t *is = convert_bytes(c, was, MEMBER_REMOVED);

	for (size_t i = 0; o->data < DATA_BACKUP && i < c->members->len; i++)
		if (member_is_new(&c->members->at[i]) && role_info[c->members->at[i].role].holds_live_copy)
			is[i] = ROLE_LEARNER;
	return is;
}

/*
 * Converts the state for the new members. If a member leaves, losses that it could have undone
 * become permanent.
 */
static struct shard_state convert_shard_state(struct conversion *c, const struct outcome *o,
                                              const struct baseline *baseline)
{
	struct shard_state is = *c->from;
	uint8_t live[MAX_REPLICAS];
	size_t stay = 0;
	uint16_t voter = 0;

	for (size_t i = 0; i < c->members->len; i++)
		stay += !member_is_new(&c->members->at[i]);
	is.class = c->class;
	is.baseline = *baseline;
	is.faults = convert_bytes(c, c->from->faults, GONE_DOWN | GONE_LOST);
	/* new members are ready at once: the leader that commits the change also sends them the data */
	is.unready = c->from->unready ? convert_bytes(c, c->from->unready, 0) : NULL;
	is.notes = convert_notes(c);
	is.partition = NULL;
	is.config.viewpoint = NO_VIEWPOINT;
	is.config.members = convert_members(c, c->from->config.members);
	is.config.leader = convert_leader(c, c->from->config.leader);
	if (stay < c->from->class->n && is.npending) {
		is.final_data = o->data > is.final_data ? o->data : is.final_data;
		is.final_rpo = duration_max(is.final_rpo, o->rpo);
		if (o->data_if_moved > is.final_data_if_moved)
			is.final_data_if_moved = o->data_if_moved;
		is.final_rpo_if_moved = duration_max(is.final_rpo_if_moved, o->rpo_if_moved);
		is.npending = 0;
	}
	struct config *pending = arena_alloc(&c->arena, (is.npending + 1) * sizeof(*pending));
	for (uint32_t i = 0; i < is.npending; i++) {
		pending[i] = c->from->pending[i];
		pending[i].leader = convert_leader(c, pending[i].leader);
		pending[i].members = convert_holders(c, c->from->pending[i].members, o);
		pending[i].fates = convert_bytes(c, c->from->pending[i].fates, COPY_HELD);
	}
	is.pending = pending;
	for (uint16_t i = 0; i < c->class->n; i++)
		live[i] = is.faults[i] | (is.unready && is.unready[i] ? GONE_DOWN : 0);
	if (!c->class->sem->has_leader) {
		is.config.leader = 0;
	} else if (!can_lead(&is.config, is.config.leader)) {
		while (!can_lead(&is.config, voter)) /* a change that leaves no voter is refused */
			voter++;
		is.config.leader =
			next_leader(c->class, is.config.members, is.config.members, live, voter);
		if (semantics_elect_leader(c->class->sem) && is.election == ELECTION_NONE)
			is.election = ELECTION_AFTER_REMOVAL;
	}
	return is;
}

/* ---- transitions ---- */

static bool is_same_conversion(const struct carried *c, transition_id s, uint32_t class,
                               const member_list *members)
{
	if (c->was != s || c->class != class || (c->was_at != NULL) != (members != NULL))
		return false;
	for (uint16_t i = 0; members && i < c->n; i++)
		if (c->was_at[i] != members->at[i].was)
			return false;
	return true;
}

/*
 * Gives a state of a shard with fewer copies than machines its own list of the states of its
 * placements, and returns that list. Returns NULL for other shards.
 */
static uint32_t *own_placement_states(struct shard_state *c, struct placements *memory,
                                      struct arena *arena)
{
	if (!c->placements)
		return NULL;
	*memory = *c->placements;
	c->placements = memory;
	uint32_t *states = arena_copy(arena, memory->states, memory->n * sizeof(*states));
	memory->states = states;
	return states;
}

static uint32_t carry_state(const struct engine *from, struct engine *to, uint32_t state,
                            const struct shard_class *class)
{
	struct shard_state same = from->shard_states.at[state];
	struct placements placements;
	CLEANUP(arena_release) struct arena arena = {0};
	uint32_t *states = own_placement_states(&same, &placements, &arena);

	same.class = class;
	for (uint32_t i = 0; states && i < placements.n; i++)
		states[i] = carry_state(from, to, states[i], class->placement);
	return shard_state_number(to, &same);
}

static struct transition carry_same(const struct engine *from, struct engine *to, transition_id s,
                                    const struct shard_class *class)
{
	struct transition is = from->transitions.at[s];

	is.events = copy_to_engine(to, is.events, class->n);
	is.before = carry_state(from, to, is.before, class);
	is.after = carry_state(from, to, is.after, class);
	return is;
}

/* ---- machines of a shard that chooses them ---- */

/* Returns a healthy state after these losses, also of each placement. */
static uint32_t with_losses(struct engine *e, uint32_t healthy, const struct outcome *o)
{
	struct shard_state c = e->shard_states.at[healthy];
	struct placements placements;
	CLEANUP(arena_release) struct arena arena = {0};
	uint32_t *states = own_placement_states(&c, &placements, &arena);

	for (uint32_t i = 0; states && i < placements.n; i++)
		states[i] = with_losses(e, states[i], o);
	c.final_data = o->data;
	c.earlier_rpo = c.final_rpo = o->data == DATA_SAFE ? 0 : o->rpo;
	c.final_data_if_moved = o->data_if_moved;
	c.final_rpo_if_moved = o->data_if_moved == DATA_SAFE ? 0 : o->rpo_if_moved;
	return shard_state_number(e, &c);
}

/*
 * With fewer copies than machines, the system moves the copies to the new list of machines. Those
 * in it that are down count as if they all failed afterwards, which is on the safe side.
 */
static uint32_t convert_machines(struct conversion *c, struct engine *to, uint32_t healthy,
                                 const struct outcome *o)
{
	uint32_t number = with_losses(to, healthy, o);
	struct step_input failures = {.faults = convert_bytes(c, c->from->faults, 0)};
	struct placements placements;

	failures.code = faults_code(failures.faults, c->class->n);
	vec_push(&to->transitions, (struct transition){.before = number, .after = number});
	transition_id t = transition_after(to, (transition_id)to->transitions.len - 1, failures);
	number = to->transitions.at[t].after;
	struct shard_state is = to->shard_states.at[number];
	uint32_t *states = own_placement_states(&is, &placements, &c->arena);
	if (o->writes != AVAILABLE_NO || !states || !c->class->sem->has_leader)
		return number;
	/* shards that accepted no writes need a leader first */
	for (uint32_t i = 0; i < placements.n; i++) {
		struct shard_state one = to->shard_states.at[states[i]];

		one.election = ELECTION_AFTER_REMOVAL;
		states[i] = shard_state_number(to, &one);
	}
	return shard_state_number(to, &is);
}

/* Returns how old the newest backup can be. */
static duration backup_age(const struct shard_state *c)
{
	for (uint16_t i = 0; i < c->class->n; i++)
		if (is_intact_backup(c, i) && !(c->notes && (c->notes[i] & NOTE_BACKUP_MISSED)))
			return c->class->sem->backup_interval;
	return DURATION_NONE;
}

/* Returns the state of new members that have the data of the backup, or none without one. */
static uint32_t restored_state(struct engine *to, uint32_t healthy, const struct shard_state *was)
{
	struct outcome loss = {.data = (uint8_t)MAX(was->final_data, (uint8_t)DATA_BACKUP),
	                       .rpo = duration_max(was->final_rpo, backup_age(was))};

	if (!has_intact_backup(was))
		loss = (struct outcome){.data = DATA_LOST, .rpo = DURATION_NONE};
	loss.data_if_moved = loss.data;
	loss.rpo_if_moved = loss.rpo;
	return with_losses(to, healthy, &loss);
}

/* Returns a temporary transition. The shard is evaluated again at once. */
static struct transition carry_changed(struct engine *from, struct engine *to, uint32_t shard,
                                      transition_id s, const member_list *members)
{
	struct conversion c = {
		.from = state_after(from, s),
		.class = &to->shard_classes.all.at[to->shard_classes.of_shard[shard]],
		.members = members,
	};
	uint32_t healthy = to->transitions.at[evaluate_healthy(to, shard)].after;
	struct transition is = {.outcome = from->transitions.at[s].outcome};
	const bool is_restored = c.class->sem->min_fragments && members_are_all_new_copies(members);

	if (is_restored || c.class->placement || c.from->placements) {
		is.before = is.after = is_restored ? restored_state(to, healthy, c.from) :
		                                     convert_machines(&c, to, healthy, &is.outcome);
		is.code = faults_code(to->shard_states.at[is.after].faults, c.class->n);
		is.outcome.leader = NO_PEER;
		arena_release(&c.arena);
		return is;
	}
	struct shard_state state =
		convert_shard_state(&c, &is.outcome, &to->shard_states.at[healthy].baseline);

	is.code = faults_code(state.faults, c.class->n);
	is.before = is.after = shard_state_number(to, &state);
	is.outcome.leader = convert_leader(&c, is.outcome.leader);
	if (state.final_data == is.outcome.data) {
		is.outcome.final_data = state.final_data;
		is.outcome.final_rpo = duration_max(is.outcome.final_rpo, state.final_rpo);
	}
	arena_release(&c.arena);
	return is;
}

transition_id carry_transition(struct engine *from, struct engine *to, uint32_t shard,
                               transition_id s, const member_list *members)
{
	uint32_t class = to->shard_classes.of_shard[shard];
	uint64_t hash = hash_pair(s, class);
	const struct shard_class *k = &to->shard_classes.all.at[class];
	struct carried new = {.was = s, .class = class, .n = k->n};

	if (!members && !from->needs.any && s == evaluate_healthy(from, shard))
		return evaluate_healthy(to, shard);
	TABLE_EACH(at, &to->carried_index, hash) {
		const struct carried *c = &to->carried.at[table_value(&to->carried_index, at)];

		if (is_same_conversion(c, s, class, members))
			return c->is;
	}
	struct transition is =
		members ? carry_changed(from, to, shard, s, members) : carry_same(from, to, s, k);
	is.steadiness = STEADINESS_UNKNOWN;
	is.needs_met = 0;
	vec_push(&to->transitions, is);
	new.is = (transition_id)to->transitions.len - 1;
	if (members) {
		uint16_t *was_at = arena_alloc(&to->arena, members->len * sizeof(*was_at));

		for (size_t i = 0; i < members->len; i++)
			was_at[i] = members->at[i].was;
		new.was_at = was_at;
	}
	vec_push(&to->carried, new);
	table_add(&to->carried_index, hash, (uint32_t)to->carried.len - 1);
	return new.is;
}

bool is_intact_backup(const struct shard_state *c, uint16_t i)
{
	return c->class->roles[i] == ROLE_BACKUP && is_present(c->faults, i) &&
	       !(c->unready && c->unready[i] & UNREADY_EMPTY);
}

bool has_intact_backup(const struct shard_state *c)
{
	for (uint16_t i = 0; i < c->class->n; i++)
		if (is_intact_backup(c, i))
			return true;
	return false;
}

bool member_is_ready(const struct shard_state *c, const struct listed_member *m)
{
	return !member_is_new(m) && !c->faults[m->was] && !(c->unready && c->unready[m->was]);
}

bool member_has_data(const struct shard_state *c, const struct listed_member *m)
{
	return member_is_ready(c, m) && role_info[m->role].holds_data &&
	       (c->config.members[m->was] & (MEMBER_IN_SYNC | MEMBER_ASYNC));
}
