/* Tests loading domains, shared domains, their attributes, and scenarios. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/duration.h"
#include "lib/loaded.h"
#include "model/lesson.h"
#include "model/model.h"
#include "model/scenario.h"
#include "model/topology.h"

static void a_whole_file__becomes_domains(void **state)
{
	struct model *m = load_valid(whole_file);

	(void)state;
	assert_string_equal(m->title, "Orders platform");
	assert_int_equal(m->nlevels, 4);
	assert_string_equal(m->levels[2], "rack");
	assert_int_equal(m->ndomains, 1 + 2 + 2 + 4 + 3 + 2 * 3);
	assert_int_equal(m->level_count[3], 4);
	assert_int_equal(m->domains[loaded_domain(m, "eu")].level, 1);
	assert_int_equal(m->domains[loaded_domain(m, "us-a/rack-3/n-10")].level, 4);
	assert_int_equal(m->domains[loaded_domain(m, "k-4")].pos.line, 7);
	assert_int_equal(m->domains[loaded_domain(m, "k-4")].pos.col, 21);
	assert_int_equal(m->domains[loaded_domain(m, "k-4")].pos.width, 3);
	model_free(m);
}

static void a_whole_file__has_shared_domains_attributes_and_links(void **state)
{
	struct model *m = load_valid(whole_file);

	(void)state;
	assert_int_equal(m->nshared, 1);
	assert_string_equal(str_text(m->strings, m->shared[0].kind), "power");
	assert_int_equal(m->shared[0].nmembers, 2);
	assert_int_equal(m->shared[0].members[1], loaded_domain(m, "us-b/rack-1"));
	assert_true(m->shared[0].attributes.down > 0.0009 && m->shared[0].attributes.down < 0.0011);
	assert_true(m->shared[0].attributes.mtbf == DURATION_NONE);
	assert_true(m->level_attributes[2].rtt == 1000);
	assert_true(m->level_attributes[0].rtt == 80000);
	assert_true(m->level_attributes[1].rtt == DURATION_NONE);
	assert_int_equal(m->nown_attributes, 1);
	assert_int_equal(m->own_attributes[0].domain, loaded_domain(m, "us-b"));
	assert_true(m->own_attributes[0].attributes.mttr == DURATION_NONE);
	assert_int_equal(m->nlinks, 1);
	assert_true(m->links[0].rtt == 72500);
	model_free(m);
}

static void a_network_falls_apart__where_the_file_says_so(void **state)
{
	struct model *m = load_valid(
		TREE "shared:\n  net-(1..2): {kind: network, members: [a, b], effect: apart}\n  feed: {members: [a, b]}\n");

	(void)state;
	assert_int_equal(m->nshared, 3);
	assert_true(m->shared[0].apart && m->shared[1].apart);
	assert_false(m->shared[2].apart);
	model_free(m);
}

static void ranges__multiply_with_the_leftmost_slowest(void **state)
{
	struct model *m = load_valid("faultline: 1\nlevels: [n]\ntopology: ['a(1..2)b(08..10)']\n");
	static const char *const names[] = { "a1b08", "a1b09", "a1b10", "a2b08", "a2b09", "a2b10" };

	(void)state;
	for (domain_id d = 1; d < m->ndomains; d++)
		assert_string_equal(str_text(m->strings, m->domains[d].name), names[d - 1]);
	assert_int_equal(m->ndomains, 7);
	model_free(m);
}

static void scenarios__are_steps(void **state)
{
	struct model *m = load_valid(whole_file);

	(void)state;
	assert_int_equal(m->nscenarios, 1);
	assert_int_equal(m->scenarios[0].nsteps, 2);
	assert_int_equal(m->scenarios[0].steps[0].nactions, 2);
	assert_int_equal(m->scenarios[0].steps[0].actions[1].verb, VERB_DRAIN);
	model_free(m);
}

static void steps__have_the_words_that_go_with_them(void **state)
{
	struct model *m =
		load_valid(TREE "scenarios:\n  x:\n    - kill n1\n    - {say: 'it comes back', do: heal n1 then kill n2}\n"
	                    "    - {do: heal}\n    - {do: kill n3}\n");
	const struct scenario *x = &m->scenarios[0];

	(void)state;
	assert_int_equal(x->nsteps, 5);
	assert_null(x->says[0]);
	assert_string_equal(x->says[1], "it comes back");
	assert_int_equal(x->steps[2].actions[0].verb, VERB_KILL);
	assert_null(x->says[2]);
	assert_null(x->says[3]);
	assert_null(x->says[4]);
	model_free(m);
}

static void a_lesson__is_told_shown_asked_and_done(void **state)
{
	struct model *m =
		load_valid(TREE "about: |\n  Two of three.\n\n  No more.\nlesson:\n  - say: here are three\n"
	                    "  - {show: a}\n  - {ask: kill n1 then kill n3, say: who goes on?}\n  - {do: heal}\n");

	(void)state;
	assert_string_equal(m->about, "Two of three.\n\nNo more.\n");
	assert_int_equal(m->nlesson, 4);
	assert_int_equal(m->lesson[0].act, LESSON_SAY);
	assert_string_equal(m->lesson[0].say, "here are three");
	assert_int_equal(m->lesson[0].show, NO_PLACE);
	assert_int_equal(m->lesson[1].act, LESSON_SHOW);
	assert_int_equal(m->lesson[1].show, loaded_domain(m, "a"));
	assert_null(m->lesson[1].say);
	assert_int_equal(m->lesson[2].act, LESSON_ASK);
	assert_string_equal(m->lesson[2].say, "who goes on?");
	assert_int_equal(m->lesson[2].nsteps, 2);
	assert_int_equal(m->lesson[2].steps[1].actions[0].place, loaded_domain(m, "n3"));
	assert_int_equal(m->lesson[3].act, LESSON_DO);
	assert_int_equal(m->lesson[3].steps[0].actions[0].verb, VERB_HEAL);
	assert_int_equal(m->lesson[3].pos.line, 14);
	model_free(m);
}

/* The names of the domains say which levels they are at if the file doesn't. */
static void levels__are_those_that_the_domains_are_named_after(void **state)
{
	static const struct { const char *topology, *service, *levels; } rows[] = {
		{"{a: [n1, n2], b: [n3]}", "replicas: [n1]", "az node region dc rack"},
		{"{a: [pg-1, pg-2], b: [pg-3]}", "replicas: [pg-1]", "az node region dc rack"},
		{"{us-east-1a: [x, y], us-east-1b: [z]}", "replicas: [x]", "az node region dc rack"},
		{"{us: {a: [n1], b: [n2]}}", "replicas: [n1]", "region az node dc rack"},
		{"{dc1: {rack1: [x], rack2: [y]}}", "replicas: [x]", "dc rack node region az"},
		{"{dc1: [x], dc2: [y]}", "system: cassandra, replicas: [x]", "dc node region az rack"},
		{"[n1, n2]", "replicas: [n1]", "node region az dc rack"},
		/* the file refers to a level that has domains */
		{"{eu: [n1], us: [n2]}", "survive: region, replicas: [n1]", "region node az dc rack"},
		{"{eu: [n1], us: [n2]}", "spread: region, replicas: [n1]", "region node az dc rack"},
		{"{eu: [n1], us: [n2]}", "write: 1 in each region, replicas: [n1]", "region node az dc rack"},
		/* no level would fit all, or nothing is known */
		{"{eu: [n1], us: [n2]}", "survive: [region, az], replicas: [n1]", "region az dc rack node"},
		{"{us: [a, b], eu: [c]}", "replicas: [a]", "region az dc rack node"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
		struct strbuf yaml = {0}, levels = {0};

		sb_addf(&yaml, "faultline: 1\ntopology: %s\nservices:\n  pg: {%s}\n", rows[i].topology, rows[i].service);
		struct model *m = load_valid(sb_text(&yaml));
		for (uint32_t k = 0; k < m->nlevels; k++)
			sb_addf(&levels, "%s%s", k ? " " : "", m->levels[k]);
		assert_string_equal(sb_text(&levels), rows[i].levels);
		model_free(m);
		sb_release(&yaml);
		sb_release(&levels);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_whole_file__becomes_domains),
		cmocka_unit_test(a_whole_file__has_shared_domains_attributes_and_links),
		cmocka_unit_test(levels__are_those_that_the_domains_are_named_after),
		cmocka_unit_test(a_network_falls_apart__where_the_file_says_so),
		cmocka_unit_test(ranges__multiply_with_the_leftmost_slowest),
		cmocka_unit_test(scenarios__are_steps),
		cmocka_unit_test(steps__have_the_words_that_go_with_them),
		cmocka_unit_test(a_lesson__is_told_shown_asked_and_done),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
