/* Tests inside which place a shard is cut off, by the rules in docs/reference/results.md. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "analysis/whatif/outcome_table.h"
#include "lib/analysed.h"
#include "lib/built.h"
#include "model/names.h"

/* `inside` is "" if clients outside can use the shard, or nobody can. */
struct known_place {
	const char *service, *actions, *inside;
};

static void begin_case(struct analysed *f, const char *service, const char *actions)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};

	sb_addf(&yaml,
	        "faultline: 1\nlevels: [az, node]\n"
	        "topology: {a: [a1, a2, a3], b: [b1, b2], c: [c1, c2]}\n"
	        "shared:\n"
	        "  uplink: {effect: apart, members: [a]}\n"
	        "  tor: {effect: apart, members: [a1, b1]}\n"
	        "  wan: {effect: apart, members: [a, b]}\n"
	        "  left: {effect: apart, members: [c1]}\n"
	        "  right: {effect: apart, members: [c1], paired_with: left}\n"
	        "services: {s: {%s}}\n",
	        service);
	analysed_after(f, sb_text(&yaml), actions);
}

static void assert_places(const struct known_place *known, size_t n)
{
	unsigned wrong = 0;

	ARRAY_EACH(k, known, n) {
		struct analysed f;

		begin_case(&f, k->service, k->actions);
		const place_id p = shard_isolated_place(f.start, 0);
		const char *found = p == NO_PLACE ? "" : place_name(f.model, p);

		if (strcmp(found, k->inside) != 0) {
			print_error("%s\nafter %s: '%s', not '%s'\n", k->service, k->actions, found, k->inside);
			wrong++;
		}
		analysed_end(&f);
	}
	assert_int_equal(wrong, 0);
}

#define ON(node) "system: etcd, replicas: [" node "]"

static void the_place__is_an_isolated_one_or_a_dead_switch_around_the_writer(void **state)
{
	static const struct known_place known[] = {
		{ON("a1"), "isolate a", "a"},
		{ON("a1"), "isolate b", ""},
		{ON("a1"), "isolate b then isolate a1", "a1"},
		{ON("a1"), "cut a b", ""},
		{ON("a1"), "cut a b then isolate a1", "a1"},
		{ON("a1"), "kill uplink", "uplink"},
		{ON("a1"), "kill tor", "tor"},
		{ON("b1"), "kill uplink tor", "tor"},
		/* nothing is outside of the root */
		{ON("a1"), "isolate / then isolate a", "a"},
		/* each site has its own way to clients */
		{ON("a1"), "kill wan", ""},
		/* one of a pair is enough */
		{ON("c1"), "kill left", ""},
		{ON("c1"), "isolate left then isolate b", ""},
		{ON("c1"), "kill left right", "left"},
	};

	(void)state;
	assert_places(known, COUNT_OF(known));
}

static void a_shard__is_cut_off_if_all_that_accept_writes_are(void **state)
{
	static const struct known_place known[] = {
		{"system: etcd, replicas: [a1, a2, b1]", "isolate a", "a"},
		{"system: etcd, replicas: [a1, b1, c1]", "isolate a", ""},
		{"system: primary-standby, replicas: [a1, b1]", "isolate a", "a"},
		{"system: primary-standby, replicas: [b1, a1]", "isolate a", ""},
		{"system: stateless, replicas: [a1, a2]", "isolate a", "a"},
		{"system: stateless, replicas: [a1, b1]", "isolate a", ""},
		{"system: stateless, replicas: [a1, b1]", "kill b1 then isolate a", "a"},
		{"system: stateless, replicas: [a1, b1]", "isolate b then isolate a", "a"},
		{"leader: none, replicas: [b1, a1, a2]", "isolate a", "a"},
		{"leader: none, write: 1, replicas: [a1, {at: b1, role: backup}]", "isolate a", "a"},
		{"system: cassandra, replication_factor: 2, replicas: [a1, a2, a3]", "isolate a", "a"},
		{"system: kafka, replication_factor: 2, replicas: [a1, a2, a3]", "isolate a", "a"},
		/* nobody can write */
		{"system: etcd, replicas: [a1, a2, a3]", "isolate a then kill a2 a3", ""},
		/* a split brain */
		{"system: primary-standby, failover: auto, fencing: none, replicas: [a1, b1]",
	     "isolate a then isolate b", ""},
	};

	(void)state;
	assert_places(known, COUNT_OF(known));
}

static void only_a_dead_switch_around_the_writer__cuts_it_off(void **state)
{
	static const struct {
		const char *service, *actions, *network;
		bool cuts_off;
	} known[] = {
		{ON("a1"), "kill uplink tor", "tor", true},
		{ON("a2"), "kill uplink tor", "tor", false},
		{ON("a1"), "kill uplink", "tor", false},
		{ON("a1"), "kill uplink wan", "wan", false},
		{ON("a1, b2, c1"), "kill uplink", "uplink", false},
	};

	(void)state;
	ARRAY_EACH(k, known, COUNT_OF(known)) {
		struct analysed f;

		begin_case(&f, k->service, k->actions);
		assert_int_equal(shard_is_cut_off_by(f.start, 0, place_of(f.model, k->network)),
		                 k->cuts_off);
		analysed_end(&f);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_place__is_an_isolated_one_or_a_dead_switch_around_the_writer),
		cmocka_unit_test(a_shard__is_cut_off_if_all_that_accept_writes_are),
		cmocka_unit_test(only_a_dead_switch_around_the_writer__cuts_it_off),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
