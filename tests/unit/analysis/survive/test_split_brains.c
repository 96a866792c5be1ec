/* Compares the level of a split brain with cutting off each domain in a state. */
#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/survive/split_brains.h"
#include "lib/stacks.h"

static bool splits_without(const struct stack *t, place_id p)
{
	bool splits = false;

	state_step_on(t->state, VERB_ISOLATE, &p, 1);
	STACK_SHARDS_EACH(shard, t)
	splits |= state_outcome(t->state, shard)->split;
	state_undo(t->state);
	return splits;
}

static void compare_level(struct stack *t)
{
	CLEANUP(split_search_release) struct split_search search = {.a = t->a};
	const struct model *m = t->f.model;
	const bool has_data_of_one_leader = t->sv->sem.has_leader && t->sv->sem.min_fragments;
	uint8_t narrowest = 0;

	for (domain_id d = ROOT + 1; has_data_of_one_leader && d < m->ndomains; d++)
		if (splits_without(t, d))
			narrowest = MAX(narrowest, m->domains[d].level);
	for (int calls = 0; calls < 2; calls++) {
		const uint8_t found = level_of_split_brain(&search, t->service);

		stack_expect(t, found == narrowest, "level %u, not %u", found, narrowest);
	}
}

static void the_level_of_a_split_brain__is_the_narrowest_that_causes_one(void **state)
{
	(void)state;
	for_random_stacks(6000, 0, compare_level);
}

static void a_search_for_a_split_brain__ends_with_the_work_limit(void **state)
{
	struct analysed f;

	(void)state;
	analysed_healthy(&f,
	                 "faultline: 1\nlevels: [node]\ntopology: [a, b]\n"
	                 "services: {s: {write: any, read: any, fencing: none, replicas: [a, b]}}\n");
	for (enum work_end end = WORK_CONTINUES; end < WORK_ENDS; end++) {
		CLEANUP(split_search_release) struct split_search search = {.a = f.analysis};
		struct work_limit limit = {.ended = end};

		analysis_set_work_limit(f.analysis, &limit);
		assert_int_equal(level_of_split_brain(&search, 0), end == WORK_CONTINUES);
		analysis_set_work_limit(f.analysis, NULL);
	}
	analysed_end(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_level_of_a_split_brain__is_the_narrowest_that_causes_one),
		cmocka_unit_test(a_search_for_a_split_brain__ends_with_the_work_limit),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
