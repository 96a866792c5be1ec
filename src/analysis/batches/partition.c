/* partition - puts places into as few batches as it can find */
#include <string.h>

#include "analysis/batches/batches_p.h"
#include "base/random.h"
#include "base/sort.h"

/* ---- partition ---- */

/*
 * Puts places into as few batches as it can find.
 *
 * This is similar to bin packing and graph coloring. It starts with first fit in the order of the
 * file. Then it repeats first fit in orders that keep the places of a batch together, which never
 * needs more batches (Culberson's iterated greedy). Random orders in between leave local minima.
 */

#define MAX_ROUNDS 200                         /* without an improvement */
#define MAX_WORK_ON_ROUNDS ((uint64_t)1 << 25) /* evaluated replicas, after which no round begins */

/* ---- the first batch that a place can be added to ---- */

static void exclude_batch(struct batch_planner *p, uint32_t batch)
{
	p->fits.at[batch].excluded = p->search;
	p->open--;
}

static void exclude_by_shares(struct batch_planner *p, uint32_t place, uint32_t shard)
{
	for (uint32_t i = first_share(p, shard); i != NO_INDEX && p->open; i = p->shares.at[i].next) {
		const struct batch_share *share = &p->shares.at[i];

		if (share->domains && p->fits.at[share->batch].excluded != p->search &&
		    !share_survives_drain(p, shard, i, place))
			exclude_batch(p, share->batch);
	}
}

/* Excludes the batches that a shard doesn't allow together with the place. */
static void exclude_batches(struct batch_planner *p, const uint32_t *batch_of, uint32_t place,
                            uint32_t shard)
{
	const domain_id *places = shard_places(p->m, shard);

	p->visit++;
	p->effort += shard_size(p->m, shard);
	if (is_large_shard(p, shard)) {
		exclude_by_shares(p, place, shard);
		return;
	}
	p->work += shard_size(p->m, shard);
	for (uint32_t i = 0; i < shard_size(p->m, shard); i++)
		for (uint32_t n = list_containing_places(p, places[i], p->containing); n-- > 0;) {
			uint32_t batch = batch_of[p->containing[n]];

			if (batch == NO_BATCH || p->fits.at[batch].excluded == p->search ||
			    p->fits.at[batch].tried == p->visit)
				continue;
			p->fits.at[batch].tried = p->visit;
			if (!shard_survives_drain(p, shard, (struct drain_set){batch_of, batch, place}))
				exclude_batch(p, batch);
		}
}

uint32_t batch_of_partner(const struct batch_planner *p, const struct batch_partition *in,
                          uint32_t place)
{
	const place_id partner = place_partner(p->m, p->places[place]);

	return partner ? in->of[partner - p->m->ndomains] : NO_BATCH;
}

/* Keeps the two shared domains of a redundant pair in different batches. */
static void exclude_batch_of_partner(struct batch_planner *p, const struct batch_partition *to,
                                     uint32_t place)
{
	const uint32_t batch = batch_of_partner(p, to, place);

	if (batch >= to->n)
		return;
	p->fits.at[batch].excluded = p->search;
	p->open--;
}

uint32_t first_fitting_batch(struct batch_planner *p, const struct batch_partition *to,
                             uint32_t place, uint32_t from)
{
	struct shard_cursor c = {.p = p, .place = place};
	uint32_t batch = from, shard;

	while (p->fits.len <= to->n)
		vec_push(&p->fits, (struct batch_fit){0});
	p->search++;
	p->open = to->n;
	exclude_batch_of_partner(p, to, place);
	while (p->open && !p->gave_up && (shard = next_shard_in(&c)) != NO_SHARD)
		if (is_shard_included(p, shard))
			exclude_batches(p, to->of, place, shard);
	if (p->gave_up)
		return to->n; /* nothing is known, so it gets a new batch */
	while (batch < to->n && p->fits.at[batch].excluded == p->search)
		batch++;
	return batch;
}

/* Adds the places in this order, each to the first possible batch. */
static void fill_in_order(struct batch_planner *p, const uint32_t *order, uint32_t n,
                          struct batch_partition *ret)
{
	ret->n = 0;
	memset(ret->of, 0xff, p->nplaces * sizeof(*ret->of));
	count_shares(p, ret);
	for (uint32_t i = 0; i < n; i++)
		move_place(p, ret, order[i], first_fitting_batch(p, ret, order[i], 0));
}

/* ---- orders ---- */

static void shuffle(uint32_t *ranks, uint32_t n, struct random *random)
{
	for (uint32_t i = n; i > 1; i--) {
		uint32_t j = random_below(random, i), swap = ranks[i - 1];

		ranks[i - 1] = ranks[j];
		ranks[j] = swap;
	}
}

/* Lists the places batch by batch, with the batches in a new order. */
static void reorder_places(const struct batch_planner *p, const struct batch_partition *now,
                           uint32_t round, struct random *random, uint32_t *ret)
{
	CLEANUP(free_pointer) uint32_t *ranks = xcalloc(now->n + 1, sizeof(*ranks));
	CLEANUP(csr_release) struct csr by_rank;

	for (uint32_t i = 0; i < now->n; i++)
		ranks[i] = now->n - 1 - i;
	if (round % 2)
		shuffle(ranks, now->n, random);
	csr_init(&by_rank, now->n);
	for (uint32_t i = 0; i < p->nplaces; i++)
		if (now->of[i] != NO_BATCH)
			csr_count(&by_rank, ranks[now->of[i]]);
	csr_allocate_rows(&by_rank, now->n);
	for (uint32_t i = 0; i < p->nplaces; i++)
		if (now->of[i] != NO_BATCH)
			csr_put(&by_rank, ranks[now->of[i]], i);
	memcpy(ret, by_rank.at, by_rank.first[now->n] * sizeof(*ret));
}

static void copy_partition(const struct batch_planner *p, const struct batch_partition *from,
                           struct batch_partition *to)
{
	to->n = from->n;
	memcpy(to->of, from->of, p->nplaces * sizeof(*from->of));
}

void find_batch_partition(struct batch_planner *p)
{
	size_t size = (p->nplaces + 1ul) * sizeof(uint32_t);
	uint32_t *order = arena_alloc(&p->arena, size), n = 0;
	struct batch_partition now = {.of = arena_alloc(&p->arena, size)};
	struct batch_partition next = {.of = arena_alloc(&p->arena, size)};
	struct random random = {1};

	for (uint32_t i = 0; i < p->nplaces; i++)
		if (p->drainable[i])
			order[n++] = i;
	fill_in_order(p, order, n, &p->partition);
	copy_partition(p, &p->partition, &now);
	uint64_t until = p->effort + MAX_WORK_ON_ROUNDS;
	for (uint32_t round = 0; round < MAX_ROUNDS && now.n > 2 && p->effort < until && !p->gave_up;
	     round++) {
		if (round % 3 == 2)
			shuffle(order, n, &random); /* leaves a local minimum */
		else
			reorder_places(p, &now, round, &random, order);
		fill_in_order(p, order, n, &next);
		if (p->gave_up || next.n > now.n)
			continue;
		copy_partition(p, &next, &now);
		if (now.n >= p->partition.n)
			continue;
		copy_partition(p, &now, &p->partition);
		round = 0;
	}
}

/* ---- the order of the batches ---- */

struct batch_rank { bool is_early; struct place_leaders leaders; uint32_t first_place, batch; };

static int compare_ranks(const void *a, const void *b)
{
	const struct batch_rank *x = a, *y = b;

	if (x->is_early != y->is_early)
		return x->is_early ? -1 : 1;
	if (x->leaders.any != y->leaders.any)
		return x->leaders.any ? 1 : -1;
	return order_by(ORDER(x->leaders.services, y->leaders.services),
	                ORDER(x->first_place, y->first_place));
}

/* Returns the batches in their new order, with the empty ones. */
static struct batch_rank *rank_batches(const struct batch_planner *p)
{
	const uint32_t n = p->partition.n;
	struct batch_rank *ranks = xcalloc(n + 1ul, sizeof(*ranks));

	for (uint32_t i = 0; i < n; i++)
		ranks[i] = (struct batch_rank){.first_place = NO_INDEX, .batch = i};
	for (uint32_t i = p->nplaces; i-- > 0;) {
		if (p->partition.of[i] == NO_BATCH)
			continue;
		struct batch_rank *rank = &ranks[p->partition.of[i]];

		rank->is_early |= p->early[i];
		rank->first_place = i;
		if (p->puts_leaders_last) {
			rank->leaders.any |= p->leaders[i].any;
			rank->leaders.services += p->leaders[i].services;
		}
	}
	sort_stable(ranks, n, sizeof(*ranks), compare_ranks);
	return ranks;
}

bool renumber_batches(struct batch_planner *p)
{
	const uint32_t n = p->partition.n;
	CLEANUP(free_pointer) struct batch_rank *ranks = rank_batches(p);
	CLEANUP(free_pointer) uint32_t *number = xcalloc(n + 1ul, sizeof(*number));
	uint32_t *of = p->partition.of, previous = 0;
	bool has_changed = false;

	p->partition.n = 0;
	ARRAY_EACH(rank, ranks, n) {
		if (rank->first_place == NO_INDEX)
			continue;
		has_changed |= rank->batch < previous;
		previous = rank->batch;
		number[rank->batch] = p->partition.n++;
	}
	for (uint32_t i = 0; i < p->nplaces; i++)
		if (of[i] != NO_BATCH)
			of[i] = number[of[i]];
	return has_changed;
}
