/* Tests where the other roles that Patroni may choose are worse than the listed ones. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/survive/design_events.h"
#include "lib/analysed.h"
#include "model/names.h"

#define HEAD \
	"faultline: 1\nlevels: [zone, node]\n" \
	"topology: {a: [a1, a2, a3], b: [b1, b2], c: [c1], d: [d1]}\n"
/* The first replica is the primary, and the next `count` are synchronous. */
#define PATRONI(name, count, replicas) \
	"  " name ": {system: patroni, synchronous_mode: true, synchronous_node_count: " count \
	", replicas: [" replicas "]}\n"
#define DEPENDENT(read) \
	"  s1: {leader: none, write: any, read: " read ", needs: {s0: read-only},\n" \
	"       replicas: [a3, b2, c1]}\n"
#define SERVICES "services:\n"

static void add_worse_roles(struct strbuf *sb, const struct analysed *f, uint32_t most)
{
	CLEANUP(vec_release) worse_roles_list all = {0};

	worse_roles_find(f->analysis, most, &all);
	VEC_EACH(one, &all)
		sb_addf(sb, "%ss%u %s: %u %s%s%s", sb->len ? "; " : "", one->service,
		        one->stops ? "stops" : "loses", one->failures, level_label(f->model, one->level),
		        one->place == NO_PLACE ? "" : " ",
		        one->place == NO_PLACE ? "" : place_name(f->model, one->place));
}

static void worse_roles__are_listed_with_the_fewest_failures_first(void **state)
{
	static const struct {
		const char *yaml;
		uint32_t most;
		const char *expected;
	} cases[] = {
		/* the primary and its synchronous standby can share a zone */
		{HEAD SERVICES PATRONI("s0", "1", "a1, b1, a2"), 1, "s0 stops: 1 zone a"},
		/* they do already, so nothing is worse */
		{HEAD SERVICES PATRONI("s0", "1", "a1, a2, b1"), 1, ""},
		/* all choices are alike */
		{HEAD SERVICES PATRONI("s0", "1", "a1, b1, c1"), 3, ""},
		/* the narrowest level counts */
		{HEAD SERVICES PATRONI("s0", "1", "a1, b1, a1"), 1, "s0 stops: 1 node a1"},
		{HEAD "shared: {f: {members: [b1, c1]}}\n" SERVICES PATRONI("s0", "1", "a1, b1, c1"), 1,
	     "s0 stops: 1 shared f"},
		{HEAD SERVICES PATRONI("s0", "2", "a1, b1, c1, a2"), 1, ""},
		{HEAD SERVICES PATRONI("s0", "2", "a1, b1, c1, a2"), 2, "s0 stops: 2 zone"},
		{HEAD SERVICES PATRONI("s0", "2", "a1, b1, c1, a2") PATRONI("s1", "1", "b1, c1, b2"), 2,
	     "s1 stops: 1 zone b; s0 stops: 2 zone"},
		{HEAD SERVICES PATRONI("s0", "3", "a1, b1, c1, d1, a2"), 2, ""},
		/* a single failure that is an outage with either roles isn't listed */
		{HEAD SERVICES PATRONI("s0", "1", "a1, b1, a2") DEPENDENT("any"), 1,
	     "s0 stops: 1 zone a; s1 stops: 1 zone a"},
		{HEAD SERVICES PATRONI("s0", "1", "a1, b1, a2") DEPENDENT("all"), 1, "s0 stops: 1 zone a"},
	};

	(void)state;
	ARRAY_EACH(one, cases, COUNT_OF(cases)) {
		CLEANUP(sb_release) struct strbuf found = {0};
		struct analysed f;

		analysed_healthy(&f, one->yaml);
		add_worse_roles(&found, &f, one->most);
		if (strcmp(sb_text(&found), one->expected) != 0)
			fail_msg("%s'%s' instead of '%s'", one->yaml, sb_text(&found), one->expected);
		analysed_end(&f);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(worse_roles__are_listed_with_the_fewest_failures_first),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
