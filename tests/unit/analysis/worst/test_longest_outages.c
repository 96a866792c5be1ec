/* Compares the longest outage that dependencies cause with taking each failure as a step. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>

#include "analysis/worst/worst.h"
#include "lib/stacks.h"
#include "reference/each_failure.h"

struct longest_outage {
	uint32_t service;
	duration length;
};

static uint32_t outages_found;

static void keep_longest_outage(const struct state *s, void *context)
{
	struct longest_outage *longest = context;
	struct step_delta deltas[4];
	const struct step_delta *own = &deltas[longest->service];

	state_last_service_deltas(s, deltas);
	if ((own->harm.count[IMPACT_NO_WRITES] || own->harm.count[IMPACT_PAUSE]) &&
	    own->pause.cause != longest->service)
		longest->length = duration_max(longest->length, own->pause.length);
}

static void compare_outages(struct stack *t)
{
	const uint8_t level = (uint8_t)(STACK_REGION + rng_below(&t->rng, STACK_NODE));
	struct longest_outage expected = {t->service};
	struct write_outages found = {0};

	each_failure_try_level(t->state, level, 1, keep_longest_outage, &expected);
	worst_add_write_outages(t->a, level, &found);
	stack_expect(t, found.of[t->service].delta.pause.length == expected.length,
	             "level %u: %lld us instead of %lld", level,
	             (long long)found.of[t->service].delta.pause.length, (long long)expected.length);
	outages_found += expected.length != 0;
	free_all(found.of, found.waiting);
}

static void the_outage_through_dependencies__is_the_longest_of_all_failures(void **state)
{
	(void)state;
	for_random_stacks(8000, STACK_NEEDS, compare_outages);
	assert_true(outages_found > 1000 || cases_are_overridden());
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_outage_through_dependencies__is_the_longest_of_all_failures),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
