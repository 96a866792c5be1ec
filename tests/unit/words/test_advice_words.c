/* Tests how the reason for a piece of advice names its service. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "lib/given.h"
#include "words/advice_words.h"

static void assert_reason(const char *message, const char *expected)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct model *m = given_model(
		"faultline: 1\ntopology: [n1, n2, n3, n4]\n"
		"services: {db: {shards: {generate: {count: 4, replicas: 3}}}}\n");

	assert_string_equal(name_service_in(&arena, m, 0, message), expected);
	model_free(m);
}

static void a_shard_that_the_file_lacks__gives_way_to_its_service(void **state)
{
	(void)state;
	assert_reason("'db-2' stops if 'n1' fails", "'db' stops if 'n1' fails");
}

static void a_message_that_begins_with_no_name__stays_whole(void **state)
{
	(void)state;
	assert_reason("reads of 'db' can miss writes", "reads of 'db' can miss writes");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_shard_that_the_file_lacks__gives_way_to_its_service),
		cmocka_unit_test(a_message_that_begins_with_no_name__stays_whole),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
