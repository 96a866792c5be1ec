/* Tests which rule of the settings applies to a finding, by its code and file. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "check/policy.h"
#include "check/suppress.h"

static const char here[] = "/r/sites/a.yaml";

static void assert_decides(const policy *p, const char *code, const char *path, int expected)
{
	const struct policy_rule *r = policy_find(p, code, false, path);

	assert_int_equal(r ? r->severity : 99, expected);
}

static void codes__are_meant_by_how_they_begin(void **state)
{
	policy p = {0};

	(void)state;
	vec_push(&p, (struct policy_rule){ .code = "FL4", .folder = "/r", .severity = SEVERITY_WARNING });
	vec_push(&p, (struct policy_rule){ .code = "fl401", .folder = "/r", .severity = SEVERITY_ERROR });
	assert_decides(&p, "FL402", here, SEVERITY_WARNING);
	assert_decides(&p, "FL401", here, SEVERITY_ERROR);
	assert_decides(&p, "FL201", here, 99);
	vec_free(&p);
}

static void patterns__go_from_the_folder_of_who_says_them(void **state)
{
	policy p = {0};

	(void)state;
	vec_push(&p, (struct policy_rule){ .code = "FL4", .glob = "sites/*.yaml", .folder = "/r", .severity = POLICY_IGNORE });
	vec_push(&p, (struct policy_rule){ .code = "FL2", .glob = "sites/*.yaml", .folder = "/r/sites", .severity = SEVERITY_NOTE });
	assert_decides(&p, "FL401", here, POLICY_IGNORE);
	assert_decides(&p, "FL401", "/r/labs/a.yaml", 99);
	assert_decides(&p, "FL201", here, 99);
	assert_decides(&p, "FL401", "/elsewhere/sites/a.yaml", 99);
	vec_free(&p);
}

static void what_is_nearer__decides(void **state)
{
	policy p = {0};

	(void)state;
	vec_push(&p, (struct policy_rule){ .code = "FL401", .folder = "/r", .severity = POLICY_IGNORE, .distance = 1 });
	vec_push(&p, (struct policy_rule){ .code = "FL4", .folder = "/r/sites", .severity = SEVERITY_NOTE });
	assert_decides(&p, "FL401", here, SEVERITY_NOTE);
	vec_free(&p);
}

static void in_one_place__ignoring_goes_first_and_then_what_comes_first(void **state)
{
	policy p = {0};

	(void)state;
	vec_push(&p, (struct policy_rule){ .code = "FL401", .glob = "sites", .folder = "/r", .severity = SEVERITY_NOTE });
	vec_push(&p, (struct policy_rule){ .code = "FL401", .folder = "/r", .severity = SEVERITY_ERROR });
	assert_decides(&p, "FL401", here, SEVERITY_NOTE);
	assert_decides(&p, "FL401", "/r/a.yaml", SEVERITY_ERROR);
	vec_push(&p, (struct policy_rule){ .code = "FL401", .folder = "/r", .severity = POLICY_IGNORE });
	assert_decides(&p, "FL401", "/r/a.yaml", POLICY_IGNORE);
	assert_decides(&p, "FL401", here, SEVERITY_NOTE); /* a rule with a pattern has priority */
	vec_push(&p, (struct policy_rule){ .code = "FL401", .glob = "a.yaml", .folder = "/r", .severity = POLICY_IGNORE });
	assert_decides(&p, "FL401", here, POLICY_IGNORE);
	/* explicitly selected, so not ignored */
	assert_int_equal(policy_find(&p, "FL401", true, here)->severity, SEVERITY_NOTE);
	vec_free(&p);
}

static void findings__change_in_both_lists_and_are_counted(void **state)
{
	static const char *const paths[] = { "/r/a.yaml", "/r/sites/b.yaml" };
	struct diag_list diags = {0};
	suppressed_list suppressed = {0};
	policy p = {0};

	(void)state;
	vec_push(&p, (struct policy_rule){ .code = "FL4", .folder = "/r", .severity = SEVERITY_ERROR });
	vec_push(&p, (struct policy_rule){ .code = "FL406", .glob = "sites", .folder = "/r", .severity = POLICY_IGNORE });
	vec_push(&p, (struct policy_rule){ .code = "FL0", .folder = "/r", .severity = POLICY_IGNORE });
	diag_add(&diags, "FL020", SEVERITY_ERROR, (struct src_pos){ .line = 1 }, "a");
	diag_add(&diags, "FL406", SEVERITY_NOTE, (struct src_pos){ .line = 2 }, "b");
	diag_add(&diags, "FL406", SEVERITY_NOTE, (struct src_pos){ .line = 2, .file = 1 }, "c");
	diag_add(&diags, "FL201", SEVERITY_ERROR, (struct src_pos){ .line = 3 }, "d");
	vec_push(&suppressed, (struct suppressed){.diag = *diags.all.at[2], .reason = "r"});
	vec_push(&suppressed, (struct suppressed){.diag = *diags.all.at[1], .reason = "r"});
	policy_apply(&p, &(struct selection){0}, paths, &diags, &suppressed);
	assert_int_equal(diags.all.len, 3); /* FL020 doesn't change */
	assert_int_equal(diags.errors, 3);
	assert_int_equal(diags.notes, 0);
	assert_string_equal(diags.all.at[1]->code, "FL406");
	assert_int_equal(diags.all.at[1]->severity, SEVERITY_ERROR);
	assert_int_equal(suppressed.len, 1);
	assert_int_equal(suppressed.at[0].diag.severity, SEVERITY_ERROR);
	diag_release(&diags);
	vec_free(&suppressed);
	vec_free(&p);
}

/* Tests the cache: findings alternate between codes and files, and each must get its own rule. */
static void codes_and_files_in_turn__get_their_own_rules(void **state)
{
	static const char *const paths[] = { "/r/a.yaml", "/r/sites/b.yaml" }, *const codes[] = { "FL201", "FL202", "FL406" };
	struct selection selection = {0};
	struct diag_list diags = {0};
	suppressed_list suppressed = {0};
	struct strbuf why = {0};
	policy p = {0};

	(void)state;
	vec_push(&p, (struct policy_rule){ .code = "FL4", .folder = "/r", .severity = POLICY_IGNORE });
	vec_push(&p, (struct policy_rule){ .code = "FL201", .glob = "sites", .folder = "/r", .severity = POLICY_IGNORE });
	for (uint32_t i = 0; i < 60; i++)
		diag_add(&diags, codes[i % 3], SEVERITY_ERROR, (struct src_pos){ .line = i + 1, .file = i / 3 % 2 }, "x");
	assert_true(selection_parse(&selection, "FL2", NULL, &why)); /* selects FL201, but not FL406 */
	policy_apply(&p, &selection, paths, &diags, &suppressed);
	assert_int_equal(diags.all.len, 40);
	policy_apply(&p, &(struct selection){0}, paths, &diags, &suppressed);
	assert_int_equal(diags.all.len, 30);
	for (size_t i = 0; i < diags.all.len; i++)
		assert_false(diags.all.at[i]->pos.file && !strcmp(diags.all.at[i]->code, "FL201"));
	selection_release(&selection);
	diag_release(&diags);
	vec_free(&p);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(codes__are_meant_by_how_they_begin),
		cmocka_unit_test(patterns__go_from_the_folder_of_who_says_them),
		cmocka_unit_test(what_is_nearer__decides),
		cmocka_unit_test(in_one_place__ignoring_goes_first_and_then_what_comes_first),
		cmocka_unit_test(codes_and_files_in_turn__get_their_own_rules),
		cmocka_unit_test(findings__change_in_both_lists_and_are_counted),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
