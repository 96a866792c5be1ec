/* Tests which domains stay occupied when a file is loaded without its unknown services. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "lib/loaded.h"
#include "model/model.h"
#include "model/names.h"
#include "model/topology.h"

#define KNOWN "  known: {system: etcd, replicas: [n1]}\n"

/* `expected` has the names of the occupied domains, each followed by a space. */
static void assert_occupied(const char *services, const char *expected)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};
	CLEANUP(sb_release) struct strbuf found = {0};
	CLEANUP(diag_release) struct diag_list diags = {.cap = 100};
	CLEANUP(left_out_services_release) struct left_out_services left_out = {0};
	struct source source;

	sb_addf(&yaml,
	        "faultline: 1\nlevels: [zone, rack, node]\n"
	        "topology:\n  a: {r1: [n1, n2], r2: [n3]}\n  b: [n4]\n  c: {r3: [n5]}\nservices:\n%s",
	        services);
	source_from_text(&source, "test", sb_text(&yaml), yaml.len);
	struct model *m = load_other_services(&source, &diags, &left_out);

	assert_non_null(m);
	for (domain_id d = 1; d < m->ndomains; d++)
		if (m->domains[d].is_occupied)
			sb_addf(&found, "%s ", place_name(m, d));
	assert_string_equal(sb_text(&found), expected);
	model_free(m);
	source_release(&source);
}

static void only_the_hosts_of_an_unknown_service__are_occupied(void **state)
{
	(void)state;
	assert_occupied("  odd: {system: nonesuch, replicas: [n2, n5]}\n" KNOWN, "n2 n5 ");
	assert_occupied(KNOWN "  odd: {system: nonesuch, replicas: [n2, n5]}\n", "n2 n5 ");
	assert_occupied("  odd: {system: nonesuch, shards: {x: [n2], y: [n3]}}\n" KNOWN, "n2 n3 ");
	assert_occupied("  odd: {system: nonesuch, replicas: [a, nowhere]}\n" KNOWN, "a ");
}

static void a_service_without_replicas__occupies_nothing(void **state)
{
	(void)state;
	assert_occupied("  odd: {system: nonesuch}\n" KNOWN, "");
	assert_occupied(KNOWN "  odd: {system: nonesuch}\n", "");
}

static void the_hosts_of_dependents__are_occupied_too(void **state)
{
	(void)state;
	assert_occupied("  web: {system: stateless, replicas: [n3], needs: [odd]}\n" KNOWN
	                "  odd: {system: nonesuch, replicas: [n2]}\n",
	                "n2 n3 ");
}

static void a_host_on_a_short_branch__is_occupied_once(void **state)
{
	(void)state;
	assert_occupied("  odd: {system: nonesuch, replicas: [n4]}\n" KNOWN, "n4 ");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_hosts_of_an_unknown_service__are_occupied),
		cmocka_unit_test(a_service_without_replicas__occupies_nothing),
		cmocka_unit_test(the_hosts_of_dependents__are_occupied_too),
		cmocka_unit_test(a_host_on_a_short_branch__is_occupied_once),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
