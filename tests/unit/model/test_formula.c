/* Tests formulas: numbers computed from the replicas of a shard, and error messages. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "model/expr.h"
#include "model/formula.h"

/* Three voters, a follower, an arbiter, two standbys, a learner and a backup. */
static const uint8_t roles[] = {ROLE_VOTER, ROLE_VOTER, ROLE_VOTER, ROLE_FOLLOWER, ROLE_ARBITER, ROLE_STANDBY,
                                ROLE_STANDBY, ROLE_LEARNER, ROLE_BACKUP};

static const struct row { const char *text, *result, *why; } rows[] = {
	{"2", "2", NULL},
	{"$(1 + 2 * 3)", "7", NULL},
	{"$((1 + 2) * 3 - 10)", "-1", NULL},
	{"$(7 / 2)s", "3s", NULL},
	{"$(votes) $(voters) $(arbiters) $(standbys) $(learners) $(witnesses) $(replicas)", "5 4 1 2 1 0 8", NULL},
	{"$(any) $(majority) $(all)", "1 3 5", NULL},
	{"$(min(2, replicas)) $(max(2, replicas)) $(min(3, 3))", "2 8 3", NULL},
	{"$(max(4, min(4 + 1, voters - 1)))", "4", NULL},
	{"$(arbiters > 0 and voters <= majority ? leader : majority)", "majority", NULL},
	{"$(arbiters >= 1 ? $(voters) in each az : 1)", "4 in each az", NULL},
	{"$(min($(1 < 2 ? 3 : 4), 5))", "3", NULL},
	{"$(number(3)) $(number(1 in each az)) $(number(majority))", "1 0 1", NULL},
	{"$(1 = 1) $(2 < 1) $(2 > 1)", "1 0 1", NULL},

	{"$(two)", NULL, "'two' is not a number"},
	{"$(1 / 0)", NULL, "divides by zero"},
	{"$(1 + )", NULL, "a number is missing"},
	{"$(1", NULL, "')' is missing"},
	{"$(min(1))", NULL, "',' is missing"},
	{"$(1 ? 2)", NULL, "':' is missing"},
	{"$(number(1)", NULL, "')' is missing"},
	{"$(999999999 * 999999999)", NULL, "too large"},
	{"$((((((((((((((((((((((((1))))))))))))))))))))))))", NULL, "nested too deeply"},
};

static void formulas__have_these_results(void **state)
{
	struct role_counts counts = formula_count_roles(roles, sizeof roles);
	struct arena arena = {0};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		const struct row *r = &rows[i];
		struct strbuf sb = {0};
		const char *why;
		bool ok = sb_add_formulas(&sb, r->text, &counts, &arena, &why);

		if (ok != !r->why || (ok && strcmp(sb_text(&sb), r->result)) || (!ok && !strstr(why, r->why)))
			fail_msg("%s: %s", r->text, ok ? sb_text(&sb) : why);
		sb_release(&sb);
	}
	arena_release(&arena);
}

static void words_about_replicas__need_a_shard(void **state)
{
	struct arena arena = {0};
	struct strbuf sb = {0};
	const char *why;

	(void)state;
	assert_true(sb_add_formulas(&sb, "$(2 * 3)ms", NULL, &arena, &why));
	assert_string_equal(sb_text(&sb), "6ms");
	assert_false(sb_add_formulas(&sb, "$(voters)", NULL, &arena, &why));
	assert_non_null(strstr(why, "'voters' depends on the replicas"));
	sb_release(&sb);
	arena_release(&arena);
}

/* "root" contains everything, so a scope can't use it. */
static void the_root__is_one_domain(void **state)
{
	static const char *const levels[] = {"az"};
	struct arena arena = {0};
	struct expr e;
	const char *why;

	(void)state;
	assert_true(expr_parse("majority in local root and 1 in each az", levels, 1, &arena, &e, &why));
	assert_int_equal(e.terms[0].scope, SCOPE_WHOLE);
	assert_int_equal(e.terms[1].scope, SCOPE_EACH);
	assert_false(expr_parse("1 in 2 root", levels, 1, &arena, &e, &why));
	assert_non_null(strstr(why, "a single domain"));
	arena_release(&arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(formulas__have_these_results),
		cmocka_unit_test(words_about_replicas__need_a_shard),
		cmocka_unit_test(the_root__is_one_domain),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
