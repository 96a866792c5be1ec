/*
 * placement - places replicas by a rule
 *
 * Candidates are numbered in pre-order, so the candidates inside a domain are a range.
 *
 * While a shard is placed, `used` counts its replicas in each domain with a limit. If a domain is
 * full, the range of its candidates is blocked. A shard has few blocked ranges, and they are
 * disjoint and sorted. So one random number is enough to choose one of the remaining candidates.
 */
#include "model/placement.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/random.h"
#include "base/sort.h"
#include "model/topology.h"

#define MAX_RING_STEPS 1000000000u /* limit for all shards together: takes some seconds */

struct blocked {
	uint32_t start, end;   /* range of candidates */
	uint64_t before, weight; /* sum of weights in the pool before `start`, and in the range */
};

struct placement {
	const struct model *m;
	struct placement_rule rule;
	struct random random;
	uint32_t *first;    /* [ndomains + 1] first candidate that is not before the domain */
	/* [ndomains] number of replicas of a shard that fit into a domain, at most `replicas` */
	uint32_t *capacity;
	domain_id
		*limited_ancestor; /* [ndomains] nearest ancestor with an effective limit, or NO_DOMAIN */
	uint32_t *used;     /* [ndomains] replicas of the current shard */
	domain_id chosen[MAX_PLACED];
	uint32_t nchosen;
	struct blocked blocked[MAX_PLACED];
	uint32_t nblocked;
	uint64_t blocked_weight;

	uint64_t next;         /* index of the next shard */
	/*
	 * for copysets, a Fenwick tree of the remaining candidates; NULL if each one is available once
	 */
	uint32_t *pool;
	uint64_t pool_weight;
	VEC(domain_id) sets;   /* the copysets, each with `replicas` domains */
	uint32_t *ring;        /* candidates in the order of the ring */
	uint64_t steps;        /* steps in the ring so far */
};

/* ---- limits ---- */

static bool takes_replicas(const struct placement *p, domain_id d)
{
	uint32_t c = p->first[d];

	return c < p->rule.ncandidates && p->rule.candidates[c] == d;
}

/*
 * Computes capacities from the leaves up. A limit is effective if it is lower than the total
 * capacity of the children. A candidate always has a limit of 1.
 */
static void find_capacities(struct placement *p)
{
	uint32_t n = p->m->ndomains, most;
	CLEANUP(free_pointer) bool *has_limit = xcalloc(n, sizeof(*has_limit));

	/* until its own turn: total capacity of its children */
	p->capacity = xcalloc(n, sizeof(*p->capacity));
	p->used = xcalloc(n, sizeof(*p->used));
	p->limited_ancestor = xmalloc(n * sizeof(*p->limited_ancestor));
	for (domain_id d = n; d-- > 0;) {
		const struct domain *domain = &p->m->domains[d];

		most = p->rule.most[domain->level];
		if (takes_replicas(p, d))
			p->capacity[d] = has_limit[d] = true;
		else if ((has_limit[d] = most && most < p->rule.replicas && most < p->capacity[d]))
			p->capacity[d] = most;
		uint32_t *outer = &p->capacity[domain->parent];
		if (d != ROOT)
			*outer = *outer + p->capacity[d] < p->rule.replicas ? *outer + p->capacity[d]
			                                                    : p->rule.replicas;
	}
	p->limited_ancestor[ROOT] = NO_DOMAIN;
	for (domain_id d = 1; d < n; d++) {
		domain_id parent = p->m->domains[d].parent;

		p->limited_ancestor[d] = has_limit[parent] ? parent : p->limited_ancestor[parent];
	}
}

struct placement *placement_new(const struct model *m, const struct placement_rule *rule)
{
	struct placement *p = xcalloc(1, sizeof(*p));

	p->m = m;
	p->rule = *rule;
	p->random.state = rule->seed;
	uint32_t n = p->m->ndomains, c = 0;
	p->first = xmalloc((n + 1ul) * sizeof(*p->first));
	for (domain_id d = 0; d <= n; d++) {
		p->first[d] = c;
		if (c < p->rule.ncandidates && p->rule.candidates[c] == d)
			c++;
	}
	find_capacities(p);
	return p;
}

uint32_t placement_room(const struct placement *p)
{
	return p->capacity[ROOT];
}

/* ---- remaining candidates ---- */

static void change_pool(struct placement *p, uint32_t candidate, uint32_t by)
{
	for (uint32_t i = candidate + 1; i <= p->rule.ncandidates; i += i & -i)
		p->pool[i] += by; /* modulo 2^32, so it can also decrease */
	p->pool_weight += (uint64_t)(int32_t)by;
}

static uint64_t weight_before(const struct placement *p, uint32_t candidate)
{
	uint64_t weight = 0;

	if (!p->pool)
		return candidate;
	for (uint32_t i = candidate; i; i &= i - 1)
		weight += p->pool[i];
	return weight;
}

/* Returns the candidate for a position in the sum of weights. */
static uint32_t candidate_at(const struct placement *p, uint64_t at)
{
	uint32_t low = 0, bit = 1;

	if (!p->pool)
		return (uint32_t)at;
	while (bit <= p->rule.ncandidates / 2)
		bit *= 2;
	for (; bit; bit /= 2)
		if (low + bit <= p->rule.ncandidates && p->pool[low + bit] <= at)
			at -= p->pool[low += bit];
	return low;
}

/* ---- a single shard ---- */

static void begin_shard(struct placement *p)
{
	for (uint32_t i = 0; i < p->nchosen; i++)
		for (domain_id d = p->chosen[i]; d != NO_DOMAIN; d = p->limited_ancestor[d])
			p->used[d] = 0;
	p->nchosen = p->nblocked = 0;
	p->blocked_weight = 0;
}

/* Blocks the candidates inside d. Replaces blocked ranges inside it. */
static void block_candidates(struct placement *p, domain_id d)
{
	uint32_t start = p->first[d], end = p->first[p->m->domains[d].end], from = 0, to;

	while (from < p->nblocked && p->blocked[from].end <= start)
		from++;
	for (to = from; to < p->nblocked && p->blocked[to].start < end; to++)
		p->blocked_weight -= p->blocked[to].weight;
	memmove(&p->blocked[from + 1], &p->blocked[to], (p->nblocked - to) * sizeof(*p->blocked));
	p->nblocked = p->nblocked - to + from + 1;

	struct blocked *b = &p->blocked[from];
	*b = (struct blocked){start, end, weight_before(p, start), 0};
	b->weight = weight_before(p, end) - b->before;
	p->blocked_weight += b->weight;
}

/*
 * Uses a candidate. Returns the largest domain that is full now, which can be the candidate itself.
 */
static domain_id use_candidate(struct placement *p, domain_id candidate)
{
	domain_id full = candidate;

	for (domain_id d = candidate; d != NO_DOMAIN; d = p->limited_ancestor[d])
		if (++p->used[d] == p->capacity[d])
			full = d;
	p->chosen[p->nchosen++] = candidate;
	return full;
}

/* Chooses a random candidate by weight. Returns false if none is left. */
static bool draw_candidate(struct placement *p)
{
	uint64_t left = (p->pool ? p->pool_weight : p->rule.ncandidates) - p->blocked_weight, at;

	if (!left)
		return false;
	at = random_below(&p->random, (uint32_t)left);
	for (uint32_t i = 0; i < p->nblocked && at >= p->blocked[i].before; i++)
		at += p->blocked[i].weight;
	domain_id full = use_candidate(p, p->rule.candidates[candidate_at(p, at)]);
	if (p->nchosen < p->rule.replicas)
		block_candidates(p, full);
	return true;
}

static bool draw_shard(struct placement *p)
{
	begin_shard(p);
	while (p->nchosen < p->rule.replicas)
		if (!draw_candidate(p))
			return false;
	return true;
}

/* ---- copysets ---- */

static void store_copyset(struct placement *p)
{
	for (uint32_t i = 0; i < p->nchosen; i++) {
		change_pool(p, p->first[p->chosen[i]], -1u);
		vec_push(&p->sets, p->chosen[i]);
	}
}

uint32_t placement_sets(const struct placement *p)
{
	return (uint32_t)(p->sets.len / p->rule.replicas);
}

/* ---- round-robin ---- */

static int by_ring_number(const void *a, const void *b)
{
	uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;

	return (x > y) - (x < y);
}

/*
 * Merges the candidate lists of d's children with even spacing: candidate j of k gets the key (j +
 * 1/2) / k. `keys` and `old` have room for all candidates.
 */
static void interleave(struct placement *p, domain_id d, uint64_t *keys, uint32_t *old)
{
	uint32_t first = p->first[d], n = p->first[p->m->domains[d].end] - first, i = 0;

	for (domain_id child = d + 1; child < p->m->domains[d].end; child = p->m->domains[child].end) {
		uint64_t of = p->first[p->m->domains[child].end] - p->first[child];

		if (of == n)
			return;
		for (uint64_t j = 0; j < of; j++, i++)
			keys[i] = (((2 * j + 1) << 32) / (2 * of)) << 32 | i;
	}
	sort_stable(keys, n, sizeof(*keys), by_ring_number);
	memcpy(old, p->ring + first, n * sizeof(*old));
	for (i = 0; i < n; i++)
		p->ring[first + i] = old[(uint32_t)keys[i]];
}

static void make_ring(struct placement *p)
{
	uint32_t n = p->rule.ncandidates;
	CLEANUP(free_pointer) uint64_t *keys = xmalloc(n * sizeof(*keys));
	CLEANUP(free_pointer) uint32_t *old = xmalloc(n * sizeof(*old));

	p->ring = xmalloc(n * sizeof(*p->ring));
	for (uint32_t c = 0; c < n; c++)
		p->ring[c] = c;
	for (domain_id d = p->m->ndomains; d-- > 0;)
		if (p->first[p->m->domains[d].end] - p->first[d] > 1 && !takes_replicas(p, d))
			interleave(p, d, keys, old);
}

static bool is_allowed(const struct placement *p, domain_id candidate)
{
	for (domain_id d = candidate; d != NO_DOMAIN; d = p->limited_ancestor[d])
		if (p->used[d] == p->capacity[d])
			return false;
	return true;
}

static bool place_from_ring(struct placement *p)
{
	uint32_t n = p->rule.ncandidates, at = (uint32_t)(p->next % n);

	begin_shard(p);
	for (; p->nchosen < p->rule.replicas; at = at + 1 == n ? 0 : at + 1) {
		domain_id candidate = p->rule.candidates[p->ring[at]];

		if (is_allowed(p, candidate))
			use_candidate(p, candidate);
		else if (++p->steps > MAX_RING_STEPS)
			return false;
	}
	return true;
}

/* ---- public functions ---- */

bool placement_begin(struct placement *p)
{
	if (p->rule.method == PLACE_COPYSET) {
		uint32_t n = p->rule.ncandidates, others = p->rule.replicas - 1;
		uint64_t permutations = others ? (p->rule.scatter + others - 1) / others : 1;
		if (permutations * n > MAX_COPYSET_PLACES)
			return false;
		p->pool = xcalloc(n + 1ul, sizeof(*p->pool));
		for (uint64_t i = 0; i < permutations; i++) {
			for (uint32_t c = 0; c < n; c++)
				change_pool(p, c, 1);
			while (draw_shard(p))
				store_copyset(p);
		}
		vec_trim(&p->sets);
		return true;
	}
	if (p->rule.method == PLACE_ROUND_ROBIN)
		make_ring(p);
	return true;
}

bool placement_next(struct placement *p, domain_id *places)
{
	bool placed = true;

	if (p->rule.method == PLACE_COPYSET) {
		uint32_t n = p->rule.replicas, sets = placement_sets(p);
		const domain_id *set = p->sets.at + p->next % sets * n;
		uint32_t turned = (uint32_t)(p->next / sets % n);
		for (uint32_t i = 0; i < n; i++)
			places[i] = set[(i + turned) % n];
	} else {
		placed = p->rule.method == PLACE_RANDOM ? draw_shard(p) : place_from_ring(p);
		memcpy(places, p->chosen, p->rule.replicas * sizeof(*places));
	}
	p->next++;
	return placed;
}

void placement_free(struct placement *p)
{
	if (!p)
		return;
	free_all(p->first, p->capacity, p->limited_ancestor, p->used, p->pool, p->ring, p->sets.at, p);
}
