/*
 * carry_placements - translates a shard with fewer copies than machines to other machines
 *
 * The system moves copies from the machines that leave, and to those that join. Afterward, data can
 * be on any permitted choice of machines, so the new state has all of these. It also has each old
 * placement with a *history*, such as a copy that has missed writes, wherever its copies can move.
 */
#include "engine/membership/carry_p.h"

/* ---- placements without a history ---- */

uint32_t *own_placement_states(struct shard_state *c, struct placements *memory,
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

uint32_t state_with_losses(struct engine *e, uint32_t healthy, const struct shard_loss *loss)
{
	struct shard_state c = e->shard_states.at[healthy];
	struct placements placements;
	CLEANUP(arena_release) struct arena arena = {0};
	uint32_t *states = own_placement_states(&c, &placements, &arena);

	for (uint32_t i = 0; states && i < placements.n; i++)
		states[i] = state_with_losses(e, states[i], loss);
	c.permanent = (struct shard_loss){
		.verdict = loss->verdict,
		.rpo = loss->verdict == DATA_SAFE ? 0 : loss->rpo,
		.verdict_if_moved = loss->verdict_if_moved,
		.rpo_if_moved = loss->verdict_if_moved == DATA_SAFE ? 0 : loss->rpo_if_moved,
	};
	c.earlier_rpo = c.permanent.rpo;
	return shard_state_number(e, &c);
}

/* Returns the worst permanent losses of all placements. */
static struct shard_loss final_losses(const struct engine *e, const struct placements *placements)
{
	struct shard_loss all = {0};

	ARRAY_EACH(number, placements->states, placements->n)
		shard_loss_merge(&all, &e->shard_states.at[*number].permanent);
	return all;
}

/* Machines that are down count as if they all failed after the move, which is on the safe side. */
static uint32_t place_anew(struct conversion *c, struct engine *to, uint32_t number)
{
	struct step_input failures = {.faults = convert_bytes(c, c->from->faults, 0)};
	struct placements placements;

	failures.code = faults_code(failures.faults, c->class->n);
	store_transition(to, &(struct transition){.before = number, .after = number});
	transition_id t = transition_after(to, (transition_id)to->transitions.len - 1, failures);
	number = to->transitions.at[t]->after;
	struct shard_state is = to->shard_states.at[number];
	uint32_t *states = own_placement_states(&is, &placements, &c->arena);
	if (c->outcome.writes != AVAILABLE_NO || !states || !c->class->sem->has_leader)
		return number;
	/* shards that accepted no writes need a leader first */
	for (uint32_t i = 0; i < placements.n; i++) {
		struct shard_state one = to->shard_states.at[states[i]];

		one.election = ELECTION_AFTER_REMOVAL;
		states[i] = shard_state_number(to, &one);
	}
	return shard_state_number(to, &is);
}

/* ---- placements with a history ---- */

#define NO_GROUP UINT16_MAX

/* The placements before and after a change. A group is a domain in which copies are counted. */
struct move {
	struct conversion *machines;
	const struct engine *from;
	struct engine *to;
	struct kind_split was, is;
	kind_set becomes[MAX_KINDS];   /* for each old kind; empty if its machines leave */
	kind_set joining;              /* the kinds of new machines */
	kind_set in_group[MAX_COPIES]; /* for each new copy, the kinds in its group */
	uint16_t group[MAX_COPIES];    /* for each old copy, its new group, or NO_GROUP */
};

static uint16_t group_of(const struct move *m, const struct shard_class *k, uint16_t i)
{
	return class_copy_group(k, m->machines->quorum_levels, i);
}

/* Lists the placements of a state, with separate kinds for machines with different labels. */
static void split_by_labels(struct kind_split *s, const struct engine *e,
                            const struct shard_state *state, const uint8_t *labels)
{
	const struct step_input input = {.faults = state->faults, .events = labels};

	kinds_begin_step(s, state->class, quorum_levels_of_class(e, state->class), state->placements,
	                 e->shard_states.at, &input);
}

static void relate_kind(struct move *m, uint8_t kind)
{
	const struct shard_class *was = m->was.class, *is = m->is.class;
	const struct listed_member *machine = &m->machines->members->at[m->is.example[kind]];
	const uint16_t group = group_of(m, is, m->is.example[kind]);
	const kind_set bit = (kind_set)1 << kind;

	for (uint16_t copy = 0; copy < m->is.ncopies; copy++)
		if (group_of(m, is->placement, copy) == group)
			m->in_group[copy] |= bit;
	if (member_is_new(machine)) {
		m->joining |= bit;
		return;
	}
	m->becomes[m->was.kind_of[machine->was]] |= bit;
	for (uint16_t copy = 0; copy < m->was.ncopies; copy++)
		if (group_of(m, was->placement, copy) == group_of(m, was, machine->was))
			m->group[copy] = group;
}

static void move_begin(struct move *m, const struct shard_state *anew)
{
	struct conversion *c = m->machines;
	uint8_t *stays = arena_alloc(&c->arena, c->from->class->n);

	VEC_EACH(machine, c->members)
		if (!member_is_new(machine))
			stays[machine->was] = true;
	split_by_labels(&m->was, m->from, c->from, stays);
	split_by_labels(&m->is, m->to, anew, convert_bytes(c, m->was.kind_of, MAX_KINDS));
	for (uint16_t copy = 0; copy < MAX_COPIES; copy++)
		m->group[copy] = NO_GROUP;
	for (uint8_t kind = 0; kind < m->is.nkinds; kind++)
		relate_kind(m, kind);
}

static bool is_ready(const struct shard_state *one, uint16_t copy)
{
	return member_is_ready(one, &(struct listed_member){.was = copy});
}

static bool is_source(const struct shard_state *one, uint16_t copy)
{
	return is_ready(one, copy) && (one->config.members[copy] & MEMBER_IN_SYNC);
}

static bool can_rebuild(const struct shard_state *one)
{
	uint32_t sources = 0;

	for (uint16_t copy = 0; copy < one->class->n; copy++)
		sources += is_source(one, copy);
	return sources >= one->class->sem->min_fragments;
}

static bool has_history(const struct move *m, const struct shard_state *one, const uint8_t *kinds)
{
	for (uint16_t copy = 0; copy < m->was.ncopies; copy++)
		if (m->becomes[kinds[copy]] && !is_source(one, copy))
			return true;
	return one->npending || one->nother_sides || one->is_cut_short || !can_rebuild(one);
}

/* Returns how many more copies a group had before the change, without the `dropped` ones. */
static int count_surplus(const struct move *m, uint16_t group, const bool *dropped)
{
	int surplus = 0;

	for (uint16_t old = 0; old < m->was.ncopies; old++)
		surplus += m->group[old] == group && !dropped[old];
	for (uint16_t copy = 0; copy < m->is.ncopies; copy++)
		surplus -= group_of(m, m->is.class->placement, copy) == group;
	return surplus;
}

static uint16_t take_old_copy(const struct move *m, uint16_t group, bool *is_taken)
{
	for (uint16_t old = 0; old < m->was.ncopies; old++)
		if (!is_taken[old] && m->group[old] == group) {
			is_taken[old] = true;
			return old;
		}
	return NEW_MEMBER;
}

/*
 * Writes the old copy that each new one continues, or NEW_MEMBER. Their number changes if a group
 * has fewer machines than the replication factor. Then those on machines that leave are dropped.
 */
static void match_copies(const struct move *m, const uint8_t *kinds, uint16_t *ret)
{
	bool is_taken[MAX_COPIES] = {false};

	for (uint16_t old = 0; old < m->was.ncopies; old++)
		is_taken[old] = !m->becomes[kinds[old]] && count_surplus(m, m->group[old], is_taken) > 0;
	for (uint16_t copy = 0; copy < m->is.ncopies; copy++)
		ret[copy] = take_old_copy(m, group_of(m, m->is.class->placement, copy), is_taken);
}

static uint32_t convert_placement(const struct move *m, const struct shard_state *one,
                                  const member_list *copies)
{
	const struct baseline baseline = m->to->shard_states.at[m->is.states.at[0]].baseline;
	struct conversion c = {.from = one,
	                       .outcome = m->machines->outcome,
	                       .quorum_levels = m->machines->quorum_levels,
	                       .class = m->is.class->placement,
	                       .members = copies};
	const struct shard_state is = convert_shard_state(&c, &baseline);
	const uint32_t number = shard_state_number(m->to, &is);

	arena_release(&c.arena);
	return number;
}

/* A running copy moves with what it has. One that leaves while it is down is rebuilt elsewhere. */
static void move_placement(struct move *m, const struct shard_state *one, const uint8_t *kinds)
{
	CLEANUP(vec_release) member_list copies = {0};
	uint16_t old[MAX_COPIES];
	kind_set allowed[MAX_COPIES];

	match_copies(m, kinds, old);
	for (uint16_t copy = 0; copy < m->is.ncopies; copy++) {
		struct listed_member member = {.role = ROLE_VOTER, .was = old[copy]};
		const kind_set own = member_is_new(&member) ? 0 : m->becomes[kinds[member.was]];
		const bool runs = member_is_ready(one, &member);

		allowed[copy] = m->in_group[copy];
		if (own)
			allowed[copy] &= runs ? own | m->joining : own;
		else if (!runs)
			member.was = can_rebuild(one) ? member_as_filled(ROLE_VOTER) : NEW_MEMBER;
		vec_push(&copies, member);
	}
	const uint32_t state = convert_placement(m, one, &copies);
	const size_t before = m->is.states.len;

	kinds_add_placements(&m->is, allowed, state, m->to->shard_states.at);
	if (m->is.states.len == before) /* the new machines have stricter limits, so more must move */
		kinds_add_placements(&m->is, m->in_group, state, m->to->shard_states.at);
}

/* Returns the state `anew` with the old placements that have a history. */
static uint32_t add_histories(struct move *m, uint32_t anew)
{
	struct shard_state is = m->to->shard_states.at[anew];

	move_begin(m, &is);
	for (size_t i = 0; i < m->was.states.len; i++) {
		const struct shard_state *one = &m->from->shard_states.at[m->was.states.at[i]];
		const uint8_t *kinds = m->was.kinds.at + i * m->was.ncopies;

		if (has_history(m, one, kinds))
			move_placement(m, one, kinds);
	}
	kinds_remove_repeats(&m->is);
	const struct placements all = kinds_end_step(&m->is, m->to->shard_states.at,
	                                             &m->machines->arena);

	is.placements = &all;
	is.is_cut_short |= m->machines->from->is_cut_short || m->was.incomplete || m->is.incomplete;
	kinds_release(&m->was);
	kinds_release(&m->is);
	return shard_state_number(m->to, &is);
}

uint32_t convert_machines(struct conversion *c, const struct engine *from, struct engine *to,
                          uint32_t healthy)
{
	struct move move = {.machines = c, .from = from, .to = to};

	if (!c->from->placements || !c->class->placement) /* one of the lists has no voter */
		return place_anew(c, to, state_with_losses(to, healthy, &c->outcome.loss));
	const struct shard_loss losses = final_losses(from, c->from->placements);

	return add_histories(&move, place_anew(c, to, state_with_losses(to, healthy, &losses)));
}
