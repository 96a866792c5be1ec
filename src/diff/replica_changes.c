/* replica_changes - finds the replicas that were moved, added or removed */
#include "diff/diff_p.h"

/* What two replicas have in common to be paired, in the order in which it is tried. */
enum similarity { SAME_PLACE_AND_ROLE, SAME_PLACE, SAME_ROLE, SIMILARITIES };

static bool is_similar(const struct diff *d, const uint32_t shard[DIFF_SIDES], enum similarity how,
                       uint32_t old, uint32_t new)
{
	const struct model *before = diff_model(d, DIFF_OLD), *now = diff_model(d, DIFF_NEW);
	domain_id from = shard_places(before, shard[DIFF_OLD])[old];
	bool place = d->places[DIFF_OLD][from] == shard_places(now, shard[DIFF_NEW])[new];
	bool role = shard_roles(before, shard[DIFF_OLD])[old] == shard_roles(now, shard[DIFF_NEW])[new];

	return (how == SAME_ROLE || place) && (how == SAME_PLACE || role);
}

/* Adds a change for a pair of replicas, or for one that exists only on one side. */
static void add_move(struct diff *d, const uint32_t shard[DIFF_SIDES],
                     const uint32_t replica[DIFF_SIDES])
{
	struct replica_change c = {.shard = shard[DIFF_NEW], .place = {NO_MATCH, NO_MATCH}};

	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		enum diff_side here = replica[side] != NO_MATCH ? side : !side;

		if (here == side)
			c.place[side] = shard_places(diff_model(d, side), shard[side])[replica[side]];
		c.role[side] = shard_roles(diff_model(d, here), shard[here])[replica[here]];
	}
	vec_push(&d->moves, c);
}

/* Pairs replica `i` of the old shard with the first similar one that isn't marked in `paired`. */
static bool pair_replica(struct diff *d, const uint32_t shard[DIFF_SIDES], enum similarity how,
                         uint32_t i, bool *paired)
{
	uint32_t n = shard_size(diff_model(d, DIFF_NEW), shard[DIFF_NEW]);

	for (uint32_t k = 0; k < n; k++) {
		if (paired[k] || !is_similar(d, shard, how, i, k))
			continue;
		paired[k] = true;
		if (how != SAME_PLACE_AND_ROLE)
			add_move(d, shard, (uint32_t[]){i, k});
		return true;
	}
	return false;
}

/* Pairs the replicas of a shard, those that have the most in common first. */
static void compare_replicas(struct diff *d, const uint32_t shard[DIFF_SIDES])
{
	uint32_t n[DIFF_SIDES] = {shard_size(diff_model(d, DIFF_OLD), shard[DIFF_OLD]),
	                          shard_size(diff_model(d, DIFF_NEW), shard[DIFF_NEW])};
	uint32_t same = 0;

	while (same < n[DIFF_OLD] && same < n[DIFF_NEW] &&
	       is_similar(d, shard, SAME_PLACE_AND_ROLE, same, same))
		same++;
	if (same == n[DIFF_OLD] && same == n[DIFF_NEW])
		return;
	CLEANUP(free_pointer)
	bool *old = xcalloc(n[DIFF_OLD], sizeof(*old)),
		 *new = xcalloc(n[DIFF_NEW], sizeof(*new));

	for (enum similarity how = 0; how < SIMILARITIES; how++)
		for (uint32_t i = 0; i < n[DIFF_OLD]; i++)
			if (!old[i])
				old[i] = pair_replica(d, shard, how, i, new);
	for (uint32_t i = 0; i < n[DIFF_OLD]; i++)
		if (!old[i])
			add_move(d, shard, (uint32_t[]){i, NO_MATCH});
	for (uint32_t k = 0; k < n[DIFF_NEW]; k++)
		if (!new[k])
			add_move(d, shard, (uint32_t[]){NO_MATCH, k});
}

void diff_find_moves(struct diff *d)
{
	for (uint32_t shard = 0; shard < diff_model(d, DIFF_NEW)->nshards; shard++)
		if (d->shards[DIFF_NEW][shard] != NO_MATCH)
			compare_replicas(d, (uint32_t[]){d->shards[DIFF_NEW][shard], shard});
}
