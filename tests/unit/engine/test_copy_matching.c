/* Compares the matching of copies and machines with its twin, which tries every assignment. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "engine/verdict/copy_matching_p.h"
#include "lib/randoms.h"

enum { MACHINES = 120, ZONE = 1, RACK, LEVELS = RACK };

/* Machines of some kinds in racks and zones, and the kind that each copy needs. */
struct pool {
	struct semantics sem;
	struct quorum_levels levels;
	struct shard_class class;
	struct kind_split split;
	uint8_t roles[MACHINES], kind_of[MACHINES], kinds[MAX_COPIES];
	uint16_t domains[LEVELS * MACHINES];
};

static void begin_pool(struct pool *p, uint16_t machines, uint16_t copies)
{
	*p = (struct pool){.levels = {{ZONE, RACK}, LEVELS, .of_level = {[ZONE] = 0, [RACK] = 1}}};
	p->class = (struct shard_class){
		.sem = &p->sem, .n = machines, .roles = p->roles, .local_domains = p->domains};
	p->split = (struct kind_split){
		.class = &p->class, .quorum_levels = &p->levels, .ncopies = copies, .kind_of = p->kind_of};
	memset(p->roles, ROLE_VOTER, sizeof(p->roles));
}

static uint16_t *domain_of(struct pool *p, uint8_t level, uint16_t machine)
{
	return &p->domains[p->levels.of_level[level] * p->class.n + machine];
}

static void add_limit(struct pool *p, uint8_t level, uint32_t most)
{
	struct copy_limit *limit = &p->sem.copies.limits[p->class.ncopy_limits++];

	limit->level = level;
	limit->most = most;
}

static void find_room_of_kinds(struct pool *p)
{
	for (uint16_t i = 0; i < p->class.n; i++)
		copy_room_add(&p->split, &p->split.room[p->kind_of[i]], i);
}

/* ---- the twin ---- */

static bool has_room_beside(struct pool *p, const uint16_t *placed, uint16_t n, uint16_t at)
{
	if (p->roles[at] != ROLE_VOTER && p->roles[at] != ROLE_BACKUP)
		return false;
	ARRAY_EACH(limit, p->sem.copies.limits,
	           p->roles[at] == ROLE_VOTER ? p->class.ncopy_limits : 0) {
		uint32_t here = 1;

		ARRAY_EACH(other, placed, n)
			here += p->roles[*other] == ROLE_VOTER &&
			        *domain_of(p, limit->level, *other) == *domain_of(p, limit->level, at);
		if (here > limit->most)
			return false;
	}
	ARRAY_EACH(other, placed, n)
		if (*other == at)
			return false;
	return true;
}

/* Finds the first machines for the copies from `n` to `end`, by backtracking. */
static bool place_from(struct pool *p, uint16_t n, uint16_t end, uint16_t *ret)
{
	if (n == end)
		return true;
	for (uint16_t i = 0; i < p->class.n; i++) {
		if (p->kind_of[i] != p->kinds[n] || !has_room_beside(p, ret, n, i))
			continue;
		ret[n] = i;
		if (place_from(p, (uint16_t)(n + 1), end, ret))
			return true;
	}
	return false;
}

/* ---- tests ---- */

static void assert_permitted(struct pool *p, const struct copy_room *placed)
{
	for (uint16_t copy = 0; copy < placed->n; copy++) {
		assert_int_equal(p->kind_of[placed->machines[copy]], p->kinds[copy]);
		assert_true(has_room_beside(p, placed->machines, copy, placed->machines[copy]));
	}
}

static void draw_pool(struct pool *p, struct rng *r)
{
	const uint32_t racks = 2 + rng_below(r, 7), zones = 1 + rng_below(r, 4);
	const uint32_t kinds = 2 + rng_below(r, 4);

	begin_pool(p, (uint16_t)(6 + rng_below(r, 6)), (uint16_t)(2 + rng_below(r, 5)));
	for (uint16_t i = 0; i < p->class.n; i++) {
		const uint32_t rack = rng_below(r, racks);

		*domain_of(p, RACK, i) = (uint16_t)rack;
		*domain_of(p, ZONE, i) = (uint16_t)(rack % zones);
		p->kind_of[i] = (uint8_t)rng_below(r, kinds);
		if (rng_percent(r, 10))
			p->roles[i] = rng_percent(r, 50) ? ROLE_BACKUP : ROLE_WITNESS;
	}
	if (rng_percent(r, 85))
		add_limit(p, RACK, 1 + rng_below(r, 2));
	if (rng_percent(r, 60))
		add_limit(p, ZONE, 1 + rng_below(r, 3));
	for (uint16_t copy = 0; copy < p->split.ncopies; copy++)
		p->kinds[copy] = (uint8_t)rng_below(r, kinds);
	find_room_of_kinds(p);
}

struct seen_cases {
	uint32_t full, complete, long_chains;
};

static void compare_with_twin(uint64_t seed, struct seen_cases *seen)
{
	struct rng r = rng_seeded(seed);
	struct copy_room placed = {0};
	uint16_t first[MAX_COPIES];
	struct pool p;

	draw_pool(&p, &r);
	while (placed.n < p.split.ncopies) {
		const struct copy_room before = placed;
		const bool fits = place_from(&p, 0, (uint16_t)(placed.n + 1), first);
		uint32_t moved = 0;

		if (copy_matching_extend(&p.split, p.kinds, &placed) != fits)
			fail_msg("seed %ju: copy %u %s", (uintmax_t)seed, before.n,
			         fits ? "fits" : "can't fit");
		assert_permitted(&p, &placed);
		if (!fits)
			break;
		for (uint16_t copy = 0; copy < before.n; copy++)
			moved += placed.machines[copy] != before.machines[copy];
		seen->long_chains += moved > 1;
	}
	const struct copy_room found = copy_matching_find_first(&p.split, p.kinds);

	assert_true(place_from(&p, 0, placed.n, first));
	if (found.n != placed.n || memcmp(found.machines, first, found.n * sizeof(*first)) != 0)
		fail_msg("seed %ju: these aren't the first machines", (uintmax_t)seed);
	seen->full += found.n < p.split.ncopies;
	seen->complete += found.n == p.split.ncopies;
}

static void random_pools__match_as_by_backtracking(void **state)
{
	const uint64_t first = first_seed(1);
	struct seen_cases seen = {0};

	(void)state;
	for (uint32_t i = 0, n = random_cases(50000); i < n; i++)
		compare_with_twin(first + i, &seen);
	if (!cases_are_overridden())
		assert_true(seen.full && seen.complete && seen.long_chains);
}

/* Backtracking would try every order of the other racks before it gives up the first one. */
static void the_last_copy_needs_the_first_rack__the_others_leave_it(void **state)
{
	enum { RACKS = 30, IN_RACK = MACHINES / RACKS };
	struct pool p;

	(void)state;
	begin_pool(&p, MACHINES, RACKS);
	for (uint16_t i = 0; i < MACHINES; i++)
		*domain_of(&p, RACK, i) = i / IN_RACK;
	add_limit(&p, RACK, 1);
	p.kind_of[IN_RACK - 1] = p.kinds[RACKS - 1] = 1;
	find_room_of_kinds(&p);
	const struct copy_room found = copy_matching_find_first(&p.split, p.kinds);

	assert_int_equal(found.n, RACKS);
	for (uint16_t copy = 0; copy < RACKS - 1; copy++)
		assert_int_equal(found.machines[copy], (copy + 1) * IN_RACK);
	assert_int_equal(found.machines[RACKS - 1], IN_RACK - 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(random_pools__match_as_by_backtracking),
		cmocka_unit_test(the_last_copy_needs_the_first_rack__the_others_leave_it),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
