/* Tests which choices of a primary and its synchronous standbys are analyzed. */
#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#include "analysis/analysis_p.h"
#include "analysis/survive/role_choices.h"
#include "lib/analysed.h"
#include "model/names.h"

#define HEAD \
	"faultline: 1\nlevels: [zone, node]\ntopology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}\n"
#define CHOOSES "write: all, read: any, failover: refill"
#define STANDBY(at) "{at: " at ", role: standby}"

/* Appends the members of the shards of the first service, primary first: "a1 b1, b1 a1; ". */
static void add_choice(const struct role_choice *choice, void *context)
{
	const struct model *m = choice->analysis->model;

	for (uint32_t shard = 0; shard < m->services[0].nshards; shard++)
		for (uint32_t i = 0; i < shard_size(m, shard); i++)
			sb_addf(context, "%s%s",
			        i     ? " " :
			        shard ? ", " :
			                "",
			        place_name(m, shard_places(m, shard)[i]));
	sb_add(context, "; ");
}

static void each_choice_that_failures_can_tell_apart__is_analyzed_once(void **state)
{
	static const struct {
		const char *shared, *keys, *choices;
	} rows[] = {
		{"", CHOOSES ", replicas: [a1, b1, " STANDBY("c1") "]", ""},
		{"", CHOOSES ", replicas: [a1, a2, b1]", ""},
		{"", "write: all, failover: auto, replicas: [a1, b1, " STANDBY("a2") "]", ""},
		/* the pair is in one zone, or the primary is the one that is alone */
		{"", CHOOSES ", replicas: [a1, b1, " STANDBY("a2") "]", "a1 a2 b1; b1 a1 a2; "},
		{"", CHOOSES ", replicas: [" STANDBY("a2") ", a1, b1]", "b1 a2 a1; a1 b1 a2; "},
		{"", CHOOSES ", replicas: [a1, " STANDBY("a2") ", " STANDBY("b1") "]", "b1 a1 a2; "},
		/* a backup never gets a seat */
		{"", CHOOSES ", replicas: [a1, " STANDBY("b1") ", {at: a2, role: backup}]", "b1 a1 a2; "},
		/* only a power feed tells c1 from the others */
		{"f: {members: [c1]}", CHOOSES ", replicas: [a1, b1, " STANDBY("c1") "]",
	     "a1 c1 b1; c1 a1 b1; "},
		/* no failure of a node takes the member on zone b */
		{"", CHOOSES ", replicas: [a1, " STANDBY("b") "]", "b a1; "},
		/* a shard without further choices has its listed roles */
		{"",
	     CHOOSES ", shards: {p: [a1, b1, " STANDBY("a2") "], q: [c1, " STANDBY("c2") ", " STANDBY(
			 "b2") "]}",
	     "a1 a2 b1, b2 c1 c2; b1 a1 a2, c1 c2 b2; "},
	};

	(void)state;
	ARRAY_EACH(row, rows, COUNT_OF(rows)) {
		CLEANUP(sb_release) struct strbuf yaml = {0}, found = {0};
		struct analysed f;

		sb_addf(&yaml, HEAD "shared: {%s}\nservices: {s: {%s}}\n", row->shared, row->keys);
		analysed_healthy(&f, sb_text(&yaml));
		role_choices_analyze_all(f.analysis, add_choice, &found);
		assert_string_equal(sb_text(&found), row->choices);
		analysed_end(&f);
	}
}

#define THREE_SERVICES \
	HEAD "services:\n" \
		 "  db: {" CHOOSES ", replicas: [a1, " STANDBY("a2") ", " STANDBY( \
			 "b1") "]}\n" \
				   "  app: {replicas: [c1], needs: [db]}\n  other: {replicas: [c2]}\n"

static void add_affected(const struct role_choice *choice, void *context)
{
	for (uint32_t service = 0; service < choice->analysis->model->nservices; service++)
		sb_add(context, choice->is_affected[service] ? "x" : "-");
}

static void a_choice__affects_the_wanted_services_that_depend_on_it(void **state)
{
	static const struct {
		bool wanted[3];
		const char *affected;
	} rows[] = {
		{{true, true, true}, "xx-"},
		{{false, true, false}, "-x-"},
		{{true, false, false}, "x--"},
		{{false, false, true}, ""},
	};
	struct analysed f;

	(void)state;
	analysed_healthy(&f, THREE_SERVICES);
	ARRAY_EACH(row, rows, COUNT_OF(rows)) {
		CLEANUP(sb_release) struct strbuf found = {0};

		role_choices_analyze(f.analysis, row->wanted, add_affected, &found, NULL);
		assert_string_equal(sb_text(&found), row->affected);
	}
	analysed_end(&f);
}

static void count_choice(const struct role_choice *choice, void *count)
{
	(void)choice;
	++*(uint32_t *)count;
}

static void after_a_step_or_the_work_limit__no_choice_is_analyzed(void **state)
{
	struct work_limit limit = {.ended = WORK_INTERRUPTED};
	struct analysed f;
	uint32_t count = 0;

	(void)state;
	analysed_after(&f, THREE_SERVICES, "drain c2");
	role_choices_analyze_all(f.analysis, count_choice, &count);
	analysed_end(&f);
	analysed_healthy(&f, THREE_SERVICES);
	analysis_set_work_limit(f.analysis, &limit);
	role_choices_analyze_all(f.analysis, count_choice, &count);
	assert_int_equal(count, 0);
	analysis_set_work_limit(f.analysis, NULL);
	role_choices_analyze_all(f.analysis, count_choice, &count);
	assert_int_equal(count, 1);
	analysed_end(&f);
}

/* With `feeds`, each member has its own power feed, so that no two choices are alike. */
static void add_large_cluster(struct strbuf *sb, uint32_t members, uint32_t voters, bool feeds)
{
	sb_addf(sb, "faultline: 1\nlevels: [node]\ntopology: ['n-(1..%u)']\nshared: {", members);
	for (uint32_t i = 1; feeds && i <= members; i++)
		sb_addf(sb, "f-%u: {members: [n-%u]}, ", i, i);
	sb_addf(
		sb,
		"}\nservices:\n  db: {" CHOOSES ", replicas: ['n-(1..%u)', " STANDBY(
			"'n-(%u..%u)'") "]}\n"
							"  app: {replicas: [n-1], needs: [db]}\n  other: {replicas: [n-1]}\n",
		voters, voters + 1, members);
}

static void too_many_choices__are_reported_for_the_service_and_its_dependents(void **state)
{
	static const struct {
		uint32_t members, voters;
		bool feeds, has_untried;
		uint32_t tried;
	} rows[] = {
		{6, 3, true, false, 6 * 10 - 1}, /* all but the listed one */
		{9, 4, true, true, 256},         /* of 9 * 56 */
		{40, 20, false, true, 0},        /* all are alike, but too many to compare */
	};

	(void)state;
	ARRAY_EACH(row, rows, COUNT_OF(rows)) {
		CLEANUP(sb_release) struct strbuf yaml = {0};
		bool has_untried[3] = {false};
		struct analysed f;
		uint32_t count = 0;

		add_large_cluster(&yaml, row->members, row->voters, row->feeds);
		analysed_healthy(&f, sb_text(&yaml));
		role_choices_analyze(f.analysis, (bool[]){true, true, true}, count_choice, &count,
		                     has_untried);
		assert_int_equal(count, row->tried);
		assert_int_equal(has_untried[0], row->has_untried);
		assert_int_equal(has_untried[1], row->has_untried);
		assert_false(has_untried[2]);
		analysed_end(&f);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_choice_that_failures_can_tell_apart__is_analyzed_once),
		cmocka_unit_test(a_choice__affects_the_wanted_services_that_depend_on_it),
		cmocka_unit_test(after_a_step_or_the_work_limit__no_choice_is_analyzed),
		cmocka_unit_test(too_many_choices__are_reported_for_the_service_and_its_dependents),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
