/* Tests which findings count as the same problem in another version of a placement. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "analysis/fault.h"
#include "check/missed_requirements.h"

static uint64_t key_with_fault(struct fault fault)
{
	return key_of_finding(
		&(struct diag){.code = "FL202", .service = "db", .requirement = "zone", .fault = &fault});
}

static void a_key__has_the_code_the_service_and_the_requirement(void **state)
{
	const struct diag first = {.code = "FL201", .service = "db", .requirement = "zone"};
	struct diag reworded = first, other_code = first, other_service = first, other_level = first;

	(void)state;
	reworded.message = "it stops";
	other_code.code = "FL202";
	other_service.service = "app";
	other_level.requirement = "node";
	assert_true(key_of_finding(&reworded) == key_of_finding(&first));
	assert_true(key_of_finding(&other_code) != key_of_finding(&first));
	assert_true(key_of_finding(&other_service) != key_of_finding(&first));
	assert_true(key_of_finding(&other_level) != key_of_finding(&first));
	assert_true(requirement_of_finding(&other_code) == requirement_of_finding(&first));
}

static void a_failure_of_dependencies__is_another_problem_than_an_own_one(void **state)
{
	const uint64_t own = key_with_fault((struct fault){.level = 1});
	const uint64_t of_one = key_with_fault((struct fault){.level = 1, .ncauses = 1});

	(void)state;
	assert_true(own != of_one);
	assert_true(own != key_with_fault((struct fault){.level = 2}));
	assert_true(of_one == key_with_fault((struct fault){.level = 1, .ncauses = 2}));
}

static void a_time__is_one_problem_whichever_failure_is_worst(void **state)
{
	static const enum time_limit limits[] = {LIMIT_RPO, LIMIT_RTO};

	(void)state;
	ARRAY_EACH(limit, limits, COUNT_OF(limits))
		assert_true(key_with_fault((struct fault){.limit = *limit, .level = 1}) ==
		            key_with_fault((struct fault){.limit = *limit, .level = 2, .ncauses = 1}));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_key__has_the_code_the_service_and_the_requirement),
		cmocka_unit_test(a_failure_of_dependencies__is_another_problem_than_an_own_one),
		cmocka_unit_test(a_time__is_one_problem_whichever_failure_is_worst),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
