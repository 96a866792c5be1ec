/* Tests that the time and memory for loading are limited by the length of the file. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/strbuf.h"
#include "lib/loaded.h"
#include "model/model.h"

static void a_billion_laughs__are_counted_not_laughed(void **state)
{
	struct strbuf text = {0};

	(void)state;
	sb_add(&text, "faultline: 1\nx-0: &a0 [ha, ha, ha, ha, ha, ha, ha, ha, ha]\n");
	for (int i = 1; i < 30; i++) {
		sb_addf(&text, "x-%d: &a%d [", i, i);
		for (int k = 0; k < 9; k++)
			sb_addf(&text, "%s*a%d", k ? ", " : "", i - 1);
		sb_add(&text, "]\n");
	}
	load_invalid(&text, "FL010");
}

static void laughs_in_a_topology__are_refused(void **state)
{
	struct strbuf text = {0};

	(void)state;
	sb_add(&text, "faultline: 1\ntopology:\n  a0: &a0 {n-(1..99): {}}\n");
	for (int i = 1; i < 4; i++)
		sb_addf(&text, "  a%d: &a%d {n-(1..99): *a%d}\n", i, i, i - 1);
	load_invalid(&text, "FL011");
}

static void laughs_through_merges__are_refused(void **state)
{
	struct strbuf text = {0};

	(void)state;
	sb_add(&text, "faultline: 1\nx-0: &a0 {a: 1}\n");
	for (int i = 1; i < 60; i++)
		sb_addf(&text, "x-%d: &a%d {<<: [*a%d, *a%d, *a%d]}\n", i, i, i - 1, i - 1, i - 1);
	load_invalid(&text, "FL010");
}

static void long_names_in_large_ranges__are_refused(void **state)
{
	static const char *const keys[] = { "topology: {", "topology: [n]\nservices: {s: {groups: {" };

	(void)state;
	for (size_t i = 0; i < sizeof(keys) / sizeof(*keys); i++) {
		struct strbuf text = {0};
		sb_addf(&text, "faultline: 1\n%s? '", keys[i]);
		sb_repeat(&text, "abcdefgh", 100000);
		sb_addf(&text, "(1..10000)' : [n]%s\n", i ? "}}}" : "}");
		load_invalid(&text, "FL010");
	}
}

static void long_names_laughing__are_refused(void **state)
{
	struct strbuf text = {0};

	(void)state;
	sb_add(&text, "faultline: 1\nx-a: &a [");
	sb_repeat(&text, "abcdefgh", 100000);
	sb_add(&text, "]\nx-b: [");
	sb_repeat(&text, "*a, ", 5000);
	sb_add(&text, "]\n");
	load_invalid(&text, "FL010");
}

static void deep_nesting__is_refused(void **state)
{
	static const char *const opens[] = { "[", "{a: ", "- " };

	(void)state;
	for (size_t k = 0; k < sizeof(opens) / sizeof(*opens); k++) {
		struct strbuf text = {0};
		sb_add(&text, "faultline: 1\nx-a:\n  ");
		sb_repeat(&text, opens[k], 20000);
		load_invalid(&text, "FL009");
	}
}

static void deep_nesting_through_aliases__is_refused(void **state)
{
	struct strbuf text = {0};

	(void)state;
	sb_add(&text, "faultline: 1\nx-0: &a0 [1]\n");
	for (int i = 1; i < 500; i++)
		sb_addf(&text, "x-%d: &a%d [*a%d]\n", i, i, i - 1);
	load_invalid(&text, "FL009");
}

static void a_deep_topology__is_refused_at_the_first_domain_too_deep(void **state)
{
	struct strbuf text = {0};

	(void)state;
	sb_add(&text, "faultline: 1\ntopology:\n");
	for (int i = 1; i <= 102; i++) {
		sb_repeat(&text, " ", (size_t)i);
		sb_add(&text, "a:\n");
	}
	load_invalid(&text, "FL035");
}

static void endless_scalars__are_refused_before_they_are_buffered(void **state)
{
	static const char *const starts[] = { "title: ", "title: \"", "title: '", "title: |\n  ", "x-a: &", "x-b: !",
	                                      "# " };

	(void)state;
	for (size_t k = 0; k < sizeof(starts) / sizeof(*starts); k++) {
		struct strbuf text = {0};
		sb_addf(&text, "faultline: 1\n%s", starts[k]);
		sb_repeat(&text, "abcdefgh", (MAX_SCALAR_BYTES / 8) * 3);
		sb_add(&text, "\n");
		load_invalid(&text, "FL008");
	}
}

static void much_comment_in_short_lines__is_welcome(void **state)
{
	struct strbuf text = {0};
	struct diag_list dl = {0};
	struct model *m = NULL;

	(void)state;
	sb_add(&text, "faultline: 1\n");
	sb_repeat(&text, "#     g-1000: [node-1, node-2, node-3]\n", 50000);
	sb_add(&text, "title: after all\n");
	load_as(sb_text(&text), text.len, &dl, LOAD_OK, &m);
	assert_string_equal(m->title, "after all");
	model_free(m);
	sb_release(&text);
}

static void a_nul_byte__is_refused(void **state)
{
	struct strbuf text = {0};

	(void)state;
	sb_addn(&text, "faultline: 1\ntitle: a\0b\n", 24);
	load_invalid(&text, "FL006");
}

static void too_many_directives__are_refused(void **state)
{
	static const char *const before[] = { "", "\n", " # comment\n", "\r\n\t\r", "faultline: 1\n...\n" };

	(void)state;
	for (size_t i = 0; i < sizeof(before) / sizeof(*before); i++) {
		struct strbuf text = {0};
		sb_add(&text, before[i]);
		for (int k = 0; k < 1000; k++)
			sb_addf(&text, "%%TAG !a%d! tag:example.org,2000:\n", k);
		sb_add(&text, "---\nfaultline: 1\n");
		load_invalid(&text, "FL001");
	}
}

static void a_long_chain_of_systems__is_refused(void **state)
{
	struct strbuf text = {0};

	(void)state;
	sb_add(&text, "faultline: 1\nsystems:\n");
	for (int i = 0; i < 20000; i++)
		sb_addf(&text, "  k%d: {like: k%d}\n", i, i + 1);
	sb_add(&text, "  k20000: {}\n");
	load_invalid(&text, "FL052");
}

static void every_cut_of_a_file__is_refused_or_loaded_without_a_crash(void **state)
{
	static const char text[] = "faultline: 1\nx-a: &a {rtt: 1ms}\ntopology: {a: &t {n-(1..3): [m, \"k\"]}, b: *t}\n"
	                           "domains: {node: {<<: *a}}\nservices:\n  s:\n    groups:\n"
	  "      g-(1..2): [a/n-1/m, {at: b/n-1/m, role: learner}]\n"
	                           "scenarios: {x: [kill a then heal]}\n";

	(void)state;
	for (size_t len = 0; len < sizeof(text); len++) {
		struct diag_list dl = {0};
		struct model *m = NULL;
		struct source source;
		source_from_text(&source, "test", text, len);
		enum load_result result = load_model(&source, &dl, &m);
		assert_int_equal(result == LOAD_OK, m != NULL);
		assert_int_equal(result == LOAD_FAILED, dl.errors > 0);
		model_free(m);
		diag_release(&dl);
		source_release(&source);
	}
}

/* A replica on a domain above the level must be found, even at the end of a long list. */
static void many_replicas_on_wide_domains__hide_none_that_is_too_wide(void **state)
{
	struct strbuf text = {0};

	(void)state;
	sb_add(&text, "faultline: 1\nlevels: [dc, az, node]\ntopology: {r: ['z(1..3000)'], q: {}}\n"
	              "services: {s: {write: 1 in each az, replicas: ['z(1..3000)', q]}}\n");
	load_invalid(&text, "FL065");
	sb_add(&text, "faultline: 1\nlevels: [dc, az, node]\ntopology: {r: ['z(1..3000)'], q: {}}\n"
	              "services: {t: {replicas: [q]}, s: {needs: {t: {in: az}}, replicas: ['z(1..3000)', {at: q, role: learner}]}}\n");
	load_invalid(&text, "FL068");
}

static void a_million_domains__fit_and_one_more_does_not(void **state)
{
	struct model *m = load_valid("faultline: 1\nlevels: [a, b]\ntopology: {'a(1..1000)': ['b(1..999)']}\n");
	struct strbuf text = {0};

	(void)state;
	assert_int_equal(m->ndomains, MAX_DOMAINS + 1);
	model_free(m);
	sb_add(&text, "faultline: 1\nlevels: [a, b]\ntopology: {'a(1..1000)': ['b(1..999)'], c: {}}\n");
	load_invalid(&text, "FL011");
}

/* Expects that this is the only error. Releases `text`. */
static void assert_only_error(struct strbuf *text, const char *code)
{
	CLEANUP(diag_release) struct diag_list diags = {0};
	struct model *m = NULL;

	load_as(sb_text(text), text->len, &diags, LOAD_FAILED, &m);
	assert_int_equal(diags.all.len, 1);
	assert_string_equal(diags.all.at[0]->code, code);
	sb_release(text);
}

/* The loader doesn't reach the mistake in the second service. */
static void too_many_shards_in_all__are_refused_at_the_first_service(void **state)
{
	static const char *const shards[] = {
		"generate: {count: 1000000, replicas: 3}",
		"generate: {roles: [voter, voter, voter], count: 1000000}",
		"'shard-(1..1000000)': [n1, n2, n3]",
	};

	(void)state;
	for (size_t k = 0; k < COUNT_OF(shards); k++) {
		struct strbuf text = {0};

		sb_addf(&text, TREE "services:\n  s0: &all {shards: {%s}}\n  wrong: {replicas: [n9]}\n",
		        shards[k]);
		for (int i = 1; i < 34; i++)
			sb_addf(&text, "  s%d: *all\n", i);
		assert_only_error(&text, "FL010");
	}
}

/* The rule that is merged in doesn't count, because the service has its own. */
static void too_many_members_of_shared_domains__are_refused(void **state)
{
	struct strbuf text = {0};

	(void)state;
	sb_add(&text, "faultline: 1\nlevels: [node]\ntopology: ['n(1..9000)']\n"
	              "shared: {'f(1..9000)': {members: ['n(1..9000)']}}\n");
	assert_only_error(&text, "FL010");
}

static void many_shards_within_the_limit__are_loaded(void **state)
{
	struct model *m = load_valid(TREE "x-huge: &huge {shards: {generate: {count: 99000000, replicas: 3}}}\n"
	                                  "services: {s: {<<: *huge, shards: {'g(0..250000)': [n1, n2, n3]}}}\n");

	(void)state;
	assert_int_equal(m->nshards, 250001);
	model_free(m);
}

static void a_comment__can_have_exactly_the_limit(void **state)
{
	static const char *const starts[] = {"#", "  #", "title: a #"};

	(void)state;
	for (size_t k = 0; k < COUNT_OF(starts); k++) {
		struct strbuf text = {0};

		sb_addf(&text, "faultline: 1\n%s", starts[k]);
		sb_repeat(&text, "a", MAX_SCALAR_BYTES - 1);
		model_free(load_valid(sb_text(&text)));
		sb_add(&text, "a\n");
		load_invalid(&text, "FL008");
	}
}

static void too_many_machines__are_not_also_too_few_for_the_copies(void **state)
{
	static const char *const lists[] = {"replicas: ['n(1..50001)']", "shards: {g: ['n(1..50001)']}"};

	(void)state;
	for (size_t k = 0; k < COUNT_OF(lists); k++) {
		struct strbuf text = {0};

		sb_addf(&text, "faultline: 1\ntopology: ['n(1..50001)']\n"
		               "services: {s: {system: kafka, replication_factor: 3, %s}}\n", lists[k]);
		assert_only_error(&text, "FL063");
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(too_many_shards_in_all__are_refused_at_the_first_service),
		cmocka_unit_test(too_many_members_of_shared_domains__are_refused),
		cmocka_unit_test(many_shards_within_the_limit__are_loaded),
		cmocka_unit_test(a_comment__can_have_exactly_the_limit),
		cmocka_unit_test(too_many_machines__are_not_also_too_few_for_the_copies),
		cmocka_unit_test(a_billion_laughs__are_counted_not_laughed),
		cmocka_unit_test(laughs_in_a_topology__are_refused),
		cmocka_unit_test(laughs_through_merges__are_refused),
		cmocka_unit_test(long_names_in_large_ranges__are_refused),
		cmocka_unit_test(long_names_laughing__are_refused),
		cmocka_unit_test(deep_nesting__is_refused),
		cmocka_unit_test(deep_nesting_through_aliases__is_refused),
		cmocka_unit_test(a_deep_topology__is_refused_at_the_first_domain_too_deep),
		cmocka_unit_test(endless_scalars__are_refused_before_they_are_buffered),
		cmocka_unit_test(much_comment_in_short_lines__is_welcome),
		cmocka_unit_test(a_nul_byte__is_refused),
		cmocka_unit_test(too_many_directives__are_refused),
		cmocka_unit_test(a_long_chain_of_systems__is_refused),
		cmocka_unit_test(every_cut_of_a_file__is_refused_or_loaded_without_a_crash),
		cmocka_unit_test(many_replicas_on_wide_domains__hide_none_that_is_too_wide),
		cmocka_unit_test(a_million_domains__fit_and_one_more_does_not),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
