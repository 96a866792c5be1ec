/* Tests whether any replicas make up a quorum, with known results and by trying each subset. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "analysis/whatif/any_suffice.h"
#include "engine/evaluate.h"
#include "engine/shard_flags.h"
#include "lib/analysed.h"
#include "model/shard.h"

static bool is_up(const struct analysed *f, uint32_t shard, uint32_t replica)
{
	return !(state_gone(f->start, shard_places(f->model, shard)[replica]) & GONE_DOWN);
}

/* Returns whether `n` replicas are up and in `kept`, and the shard stops without the others. */
static bool falls_short(const struct analysed *f, uint32_t shard, uint32_t kept, uint32_t n)
{
	uint8_t failures[PLAN_REPLICAS] = {0};
	uint32_t left = 0;

	for (uint32_t i = 0; i < shard_size(f->model, shard); i++) {
		if (!is_up(f, shard, i))
			continue;
		if (kept >> i & 1)
			left++;
		else
			failures[i] = GONE_DOWN | GONE_LOST;
	}
	if (left != n)
		return false;
	const struct outcome then = outcome_after(f->engine, state_transition(f->start, shard),
	                                          failures, LIMITS_AS_BEFORE);

	return !outcome_is_running(&then);
}

static enum sufficiency try_each_subset(const struct analysed *f, uint32_t shard, uint32_t n)
{
	for (uint32_t kept = 0; kept < 1u << shard_size(f->model, shard); kept++)
		if (falls_short(f, shard, kept, n))
			return SOME_FALL_SHORT;
	return ANY_SUFFICE;
}

static void random_shards__have_the_result_of_each_subset(void **state)
{
	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + random_cases(1000); seed < end; seed++) {
		struct rng r = rng_seeded(seed);
		struct analysed f;

		analysed_random(&f, &r, true);
		for (uint32_t shard = 0; shard < f.model->nshards; shard++)
			for (uint32_t n = 1; n <= shard_size(f.model, shard); n++)
				if (find_sufficiency(f.start, shard, n) != try_each_subset(&f, shard, n))
					analysed_fail(&f, seed, "the sufficiency is not that of each subset");
		analysed_end(&f);
	}
}

/* The replicas are on the first nodes, and only the first one is in zone a. */
static enum sufficiency sufficiency_of(const char *write, uint32_t replicas, uint32_t n)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};
	struct analysed f;

	sb_addf(&yaml,
	        "faultline: 1\nlevels: [az, node]\ntopology: {a: [n1], b: [n(2..70)]}\n"
	        "services: {s: {leader: none, write: %s, read: 1, replicas: [n(1..%u)]}}\n",
	        write, replicas);
	analysed_after(&f, sb_text(&yaml), "kill n70");
	const enum sufficiency found = find_sufficiency(f.start, 0, n);

	analysed_end(&f);
	return found;
}

static void one_choice_that_falls_short__decides(void **state)
{
	(void)state;
	assert_int_equal(sufficiency_of("2", 3, 2), ANY_SUFFICE);
	assert_int_equal(sufficiency_of("2", 3, 1), SOME_FALL_SHORT);
	assert_int_equal(sufficiency_of("any in each az", 3, 2), SOME_FALL_SHORT);
	assert_int_equal(sufficiency_of("4", 3, 3), SOME_FALL_SHORT);
}

/* There are 496 pairs among 32 replicas, and 528 among 33. */
static void over_500_choices_or_64_replicas__are_not_tried(void **state)
{
	(void)state;
	assert_int_equal(sufficiency_of("3", 32, 2), SOME_FALL_SHORT);
	assert_int_equal(sufficiency_of("3", 33, 2), SUFFICIENCY_UNTRIED);
	assert_int_equal(sufficiency_of("all", 32, 30), SOME_FALL_SHORT);
	assert_int_equal(sufficiency_of("all", 64, 63), SOME_FALL_SHORT);
	assert_int_equal(sufficiency_of("all", 64, 32), SUFFICIENCY_UNTRIED);
	assert_int_equal(sufficiency_of("all", 65, 64), SUFFICIENCY_UNTRIED);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(random_shards__have_the_result_of_each_subset),
		cmocka_unit_test(one_choice_that_falls_short__decides),
		cmocka_unit_test(over_500_choices_or_64_replicas__are_not_tried),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
