/* Compares the local quorums that dependencies end with taking every required failure as a step. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "analysis/analysis_p.h"
#include "analysis/survive/stranded_clients.h"
#include "lib/stacks.h"
#include "reference/each_failure.h"

static uint32_t strandings;

static void expect_clients_lost(struct stack *t, const struct stranding *found, enum target g)
{
	const struct outcome was = *state_outcome(t->state, found->shard);
	const struct outcome is = stack_outcome_after(t, found->shard, &found->failure);

	stack_expect(t, stack_requires(t, found->shard), "the shard is exempt");
	stack_expect(t, outcome_loses_clients(g, &was, &is), "these failures strand no client");
	strandings++;
}

static void compare_strandings(struct stack *t)
{
	CLEANUP(arena_release) struct arena arena = {0};

	if (!service_has_local_need(t->sv))
		return;
	const struct worst_case worst = worst_case_of(t->state, t->service, t->requirement);

	for (enum target g = TARGET_WRITES; g <= TARGET_READS; g++) {
		const struct stranding found = analysis_find_stranding_need(t->a, t->service, g,
		                                                            t->requirement, &arena);

		if (found.failure.found)
			expect_clients_lost(t, &found, g);
		else
			stack_expect(t, worst.misses[g] || !worst.strands[g], "clients lose %s",
			             target_names[g]);
	}
}

static void a_local_need__strands_the_clients_that_the_failures_show(void **state)
{
	(void)state;
	for_random_stacks(3000, STACK_NEEDS, compare_strandings);
	assert_true(strandings || cases_are_overridden());
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_local_need__strands_the_clients_that_the_failures_show),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
