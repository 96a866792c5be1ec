/* Tests the smallest choice that hits some sets, by trying every choice. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "analysis/survive/hitting_sets_p.h"
#include "lib/randoms.h"

enum { ITEMS = 11, SETS = 24 };

static bool hits_all(uint32_t choice, const uint32_t *sets, size_t n)
{
	ARRAY_EACH(set, sets, n)
		if (!(*set & choice))
			return false;
	return true;
}

static uint32_t count_fewest_items(const uint32_t *sets, size_t n)
{
	uint32_t fewest = ITEMS;

	for (uint32_t choice = 0; choice < 1u << ITEMS; choice++)
		if ((uint32_t)__builtin_popcount(choice) < fewest && hits_all(choice, sets, n))
			fewest = (uint32_t)__builtin_popcount(choice);
	return fewest;
}

/* Most sets stay within four neighbors, so that there are separate problems, which others join. */
static uint32_t random_set(struct rng *r)
{
	const uint32_t all = (1u << ITEMS) - 1;
	const uint32_t within = rng_percent(r, 80) ? 0xfu << 4 * rng_below(r, 3) : all;
	const uint32_t set = rng_below(r, all + 1) & within;

	return set ? set : random_set(r);
}

static item_list items_of(uint32_t set)
{
	item_list items = {0};

	for (uint32_t i = 0; i < ITEMS; i++)
		if (set >> i & 1)
			vec_push(&items, i);
	return items;
}

static void add_random_sets(uint64_t seed, uint64_t max_work)
{
	CLEANUP(hitting_set_release) struct hitting_set h;
	struct rng r = rng_seeded(seed);
	uint32_t sets[SETS];

	hitting_set_begin(&h, ITEMS);
	for (size_t n = 1; n <= SETS; n++) {
		uint32_t choice = 0;

		sets[n - 1] = random_set(&r);
		if (!hitting_set_add(&h, items_of(sets[n - 1]), max_work)) {
			assert_true(h.work > max_work && h.nchosen <= count_fewest_items(sets, n));
			return;
		}
		for (uint32_t i = 0; i < ITEMS; i++)
			choice |= (uint32_t)h.is_chosen[i] << i;
		if (!hits_all(choice, sets, n) || h.nchosen != (uint32_t)__builtin_popcount(choice) ||
		    h.nchosen != count_fewest_items(sets, n))
			fail_msg("FAULTLINE_SEED=%llu: a wrong choice for %zu sets", (unsigned long long)seed,
			         n);
	}
}

static void each_new_set__leaves_a_smallest_choice(void **state)
{
	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + random_cases(2000); seed < end; seed++)
		add_random_sets(seed, UINT64_MAX);
}

static void a_search_that_gives_up__leaves_a_lower_bound(void **state)
{
	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + random_cases(1000); seed < end; seed++)
		add_random_sets(seed, 20 + seed % 600);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_new_set__leaves_a_smallest_choice),
		cmocka_unit_test(a_search_that_gives_up__leaves_a_lower_bound),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
