/* copy_matching - machines for the copies of a placement: see copy_matching_p.h */
#include "engine/verdict/copy_matching_p.h"

/* A bit for each copy. */
typedef uint64_t copy_set;
#define NO_OBSTACLE UINT64_MAX

static copy_set copies_in_domain_of(const struct kind_split *s, const struct copy_room *placed,
                                    uint8_t level, uint16_t machine)
{
	const struct shard_class *k = s->class;
	const uint16_t *domains = k->local_domains + (size_t)s->quorum_levels->of_level[level] * k->n;
	copy_set found = 0;

	for (uint16_t copy = 0; copy < placed->n; copy++) {
		const uint16_t at = placed->machines[copy];

		if (at != NO_PEER && domains[at] == domains[machine] && k->roles[at] == ROLE_VOTER)
			found |= (copy_set)1 << copy;
	}
	return found;
}

/*
 * Returns the copies of which one has to leave before a machine can have another, or NO_OBSTACLE.
 * These are the copy on it, or else those in the smallest full domain around it.
 */
static copy_set find_obstacles(const struct kind_split *s, const struct copy_room *placed,
                               uint16_t machine)
{
	const uint8_t role = s->class->roles[machine];
	copy_set obstacles = NO_OBSTACLE;

	for (uint16_t copy = 0; copy < placed->n; copy++)
		if (placed->machines[copy] == machine)
			return (copy_set)1 << copy;
	if (role != ROLE_VOTER)
		return role == ROLE_BACKUP ? NO_OBSTACLE : 0;
	ARRAY_EACH(limit, s->class->sem->copies.limits, s->class->ncopy_limits) {
		const copy_set inside = copies_in_domain_of(s, placed, limit->level, machine);

		if ((uint32_t)__builtin_popcountll(inside) >= limit->most)
			obstacles &= inside;
	}
	return obstacles;
}

void copy_room_add(const struct kind_split *s, struct copy_room *room, uint16_t machine)
{
	if (room->n < s->ncopies && find_obstacles(s, room, machine) == NO_OBSTACLE)
		room->machines[room->n++] = machine;
}

/* ---- augmenting paths ---- */

struct copy_move {
	uint16_t copy, to;
};

/* A breadth-first search for a chain of copies, each of which takes the room of the next. */
struct chain_search {
	const struct kind_split *s;
	struct copy_room *placed;
	uint16_t first;                         /* the copy that needs a machine */
	copy_set seen;                          /* those that are queued, or must stay */
	struct copy_move ousted_by[MAX_COPIES]; /* [copy] the move that takes its room */
	uint16_t queue[MAX_COPIES], nqueued;
};

static void make_moves_up_to(const struct chain_search *c, struct copy_move last)
{
	for (struct copy_move move = last;; move = c->ousted_by[move.copy]) {
		c->placed->machines[move.copy] = move.to;
		if (move.copy == c->first)
			return;
	}
}

/* Makes all moves of a chain if this one completes it. Otherwise, queues the copies in its way. */
static bool try_move(struct chain_search *c, struct copy_move move)
{
	const copy_set obstacles = find_obstacles(c->s, c->placed, move.to);

	if (obstacles == NO_OBSTACLE) {
		make_moves_up_to(c, move);
		return true;
	}
	for (copy_set left = obstacles & ~c->seen; left; left &= left - 1) {
		const uint16_t copy = (uint16_t)__builtin_ctzll(left);

		c->ousted_by[copy] = move;
		c->queue[c->nqueued++] = copy;
	}
	c->seen |= obstacles;
	return false;
}

/* The machines of a kind outside its `room` add none, so they are never tried. */
static bool move_queued_copy(struct chain_search *c, const uint8_t *kinds)
{
	kind_set tried = 0;

	for (uint16_t i = 0; i < c->nqueued; i++) {
		const uint16_t copy = c->queue[i];
		const struct copy_room *room = &c->s->room[kinds[copy]];

		if (tried >> kinds[copy] & 1)
			continue;
		tried |= (kind_set)1 << kinds[copy];
		ARRAY_EACH(machine, room->machines, room->n)
			if (try_move(c, (struct copy_move){copy, *machine}))
				return true;
	}
	return false;
}

bool copy_matching_extend(const struct kind_split *s, const uint8_t *kinds,
                          struct copy_room *placed)
{
	struct chain_search c = {s, placed, .first = placed->n, .queue = {placed->n}, .nqueued = 1};

	if (!move_queued_copy(&c, kinds))
		return false;
	placed->n++;
	return true;
}

/* ---- the first machines ---- */

/*
 * Moves a copy to a machine, and later copies out of its way. Returns false, and changes nothing,
 * if they have no room then.
 */
static bool move_with_later_copies(const struct kind_split *s, const uint8_t *kinds,
                                   struct copy_move move, struct copy_room *placed)
{
	struct copy_room others = *placed;
	struct chain_search c = {s, &others, .first = move.copy,
	                         .seen = ((copy_set)1 << move.copy) - 1};

	others.machines[move.copy] = NO_PEER; /* it has left its machine */
	if (!try_move(&c, move) && !move_queued_copy(&c, kinds))
		return false;
	*placed = others;
	return true;
}

struct copy_room copy_matching_find_first(const struct kind_split *s, const uint8_t *kinds)
{
	struct copy_room placed = {0};

	while (placed.n < s->ncopies && copy_matching_extend(s, kinds, &placed))
		continue;
	for (uint16_t copy = 0; copy < placed.n; copy++)
		for (uint16_t machine = 0; machine < placed.machines[copy]; machine++)
			if (s->kind_of[machine] == kinds[copy] &&
			    move_with_later_copies(s, kinds, (struct copy_move){copy, machine}, &placed))
				break;
	return placed;
}
