/* Tests which coordinators count as outside a service's region, which lowers the rank of a fix. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "advice/adviser_p.h"
#include "lib/given.h"

/* Describes a listed coordinator with these members, which a database in `us` has come to need. */
static bool is_outside(const char *members)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(advice_draft_release) struct advice_draft draft = {0};
	struct model *after = given_model(arena_printf(
		&arena,
		"faultline: 1\nlevels: [region, node]\ntopology: {us: [u1, u2, u3], eu: [e1, e2, e3]}\n"
		"services:\n  db: {system: postgres-patroni, replicas: [u1, u2], needs: [kv]}\n"
		"  kv: {system: etcd, replicas: [%s]}\n",
		members));
	struct setting_edit edit;

	assert_true(setting_edit_of(0, "needs", "[kv]", NULL, &edit));
	vec_push(&draft.settings, edit);
	const struct new_coordinator coordinator = describe_new_coordinator(after, 0, &draft);

	model_free(after);
	assert_true(coordinator.exists);
	return coordinator.is_outside;
}

static void a_coordinator__is_outside_unless_the_region_has_its_majority(void **state)
{
	(void)state;
	assert_false(is_outside("u1, u2, u3"));
	assert_false(is_outside("u1, u2, e1"));
	assert_true(is_outside("u1, u2, e1, e2"));
	assert_true(is_outside("u1, e1, e2"));
	assert_true(is_outside("e1, e2, e3"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_coordinator__is_outside_unless_the_region_has_its_majority),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
