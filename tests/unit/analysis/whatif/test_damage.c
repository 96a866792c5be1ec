/* Tests why the services of a state have stopped, and in which order they are listed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "analysis/whatif/damage.h"
#include "lib/analysed.h"

static const char *name_of(const struct model *m, uint32_t service)
{
	return str_text(m->strings, m->services[service].name);
}

/* Expects the stopped services in this order. One that waits is written as "app<db". */
static void assert_stopped(const char *services, const char *actions, const char *expected)
{
	CLEANUP(sb_release) struct strbuf yaml = {0}, found = {0};
	struct analysed f;
	struct outcome_table t;

	sb_addf(&yaml,
	        "faultline: 1\nlevels: [az, node]\n"
	        "topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}\nservices:\n%s",
	        services);
	analysed_after(&f, sb_text(&yaml), actions);
	outcome_table_init(&t, &(struct outcome_source){.state = f.start});
	CLEANUP(damage_release) struct damage d = damage_of_table(&t);
	CLEANUP(vec_release) damaged_services stopped = damage_list(&d, DAMAGE_STOPPED);

	VEC_EACH(v, &stopped) {
		sb_addf(&found, "%s%s", found.len ? " " : "", name_of(f.model, *v));
		if (d.services.at[*v].cause == CAUSE_WAITING)
			sb_addf(&found, "<%s", name_of(f.model, d.services.at[*v].awaited));
	}
	outcome_table_release(&t);
	analysed_end(&f);
	assert_string_equal(sb_text(&found), expected);
}

#define TWO_DEPENDENCIES \
	"  x: {system: stateless, replicas: [a1]}\n" \
	"  y: {system: stateless, replicas: [b1]}\n"

static void services_that_wait__come_last_and_by_dependency(void **state)
{
	(void)state;
	assert_stopped("  early: {system: stateless, needs: [y], replicas: [c1]}\n" TWO_DEPENDENCIES
	               "  part: {system: stateless, needs: [y], shards: {g: [c1], h: [c2]}}\n"
	               "  late: {system: stateless, needs: [x], replicas: [c1]}\n",
	               "kill a1 b1", "x y late<x early<y part<y");
}

static void a_service_with_several_waits__names_the_first(void **state)
{
	(void)state;
	assert_stopped("  x: {system: stateless, replicas: [a1, b1]}\n"
	               "  y: {system: stateless, replicas: [a2, b2]}\n"
	               "  app:\n    system: stateless\n    shards: {g: [a2], h: [b1]}\n"
	               "    needs: {x: {mode: pass, in: az}, y: {mode: pass, in: az}}\n",
	               "kill a1 b2", "app<x");
}

static void a_cause_of_its_own__counts_more_than_a_wait(void **state)
{
	(void)state;
	assert_stopped(TWO_DEPENDENCIES
	               "  app: {system: stateless, needs: [x], shards: {g: [c1], h: [a2]}}\n"
	               "  web: {system: stateless, needs: [x], shards: {g: [a2], h: [c1]}}\n",
	               "kill a", "x app web");
}

/* The masters of `search` are an inferred dependency, which doesn't affect the order. */
static void other_services__are_listed_whole_ones_first_and_then_by_cause(void **state)
{
	(void)state;
	assert_stopped("  part: {system: etcd, shards: {g: [a1, a2, b1], h: [b1, b2, c1]}}\n"
	               "  gone: {system: stateless, replicas: [a1]}\n"
	               "  kv: {system: etcd, replicas: [a1, a2, b1]}\n",
	               "kill a", "kv gone part");
	assert_stopped("  gone: {system: stateless, replicas: [a1]}\n"
	               "  kv: {system: etcd, replicas: [a1, a2, b1]}\n"
	               "  search: {system: elasticsearch, replicas: [b1, a1, a2]}\n",
	               "kill a", "kv search gone");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(services_that_wait__come_last_and_by_dependency),
		cmocka_unit_test(a_service_with_several_waits__names_the_first),
		cmocka_unit_test(a_cause_of_its_own__counts_more_than_a_wait),
		cmocka_unit_test(other_services__are_listed_whole_ones_first_and_then_by_cause),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
