/* Tests what the steps of a fix pass on: the list of standbys, and what each is the first to do. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "lib/given.h"
#include "lib/loaded.h"
#include "model/fix_steps.h"
#include "model/standby_list.h"

#define LONGEST_NAME "abcdefghi_abcdefghi_abcdefghi_abcdefghi_abcdefghi_abcdefghi_abc"
#define STANDBYS(replicas, names) \
	"system: postgres-sync, replicas: [" replicas "], synchronous_standby_names: '" names "'"

enum { MOST_EDITS = 3 };

/* An edit of the first shard. Without `from` it adds a member, and without `to` it removes one. */
struct named_edit {
	const char *from, *to;
	enum role role;
	bool needs_new_machine;
};

struct example {
	const char *service; /* its fields */
	struct named_edit edits[MOST_EDITS];
	const char *expected; /* for each step, with "; " between them */
	const char *down[2];
	const char *key, *value; /* a setting that changes as well */
	bool rewinds;            /* so does use_pg_rewind */
};

typedef void describe_fn(struct strbuf *sb, const struct fix_step *step);

static struct model *model_with(const char *service)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};

	sb_addf(&yaml,
	        "faultline: 1\nlevels: [node]\n"
	        "topology: [n(1..6), N2, pg-7, pg.8, pg+9, " LONGEST_NAME ", " LONGEST_NAME "d]\n"
	        "services: {db: {%s}}\n",
	        service);
	return given_model(sb_text(&yaml));
}

static domain_id domain_or_none(const struct model *m, const char *name)
{
	return name ? loaded_domain(m, name) : NO_DOMAIN;
}

static struct advice fix_of(struct arena *arena, const struct model *m, const struct example *e)
{
	struct replica_edit *edits = arena_alloc(arena, MOST_EDITS * sizeof(*edits));
	bool *needs_new_machine = arena_alloc(arena, MOST_EDITS * sizeof(*needs_new_machine));
	bool *is_down = arena_alloc(arena, m->ndomains * sizeof(*is_down));
	struct setting_edit *setting = arena_alloc(arena, 2 * sizeof(*setting));
	size_t n = 0;

	ARRAY_EACH(edit, e->edits, MOST_EDITS) {
		if (!edit->from && !edit->to)
			break;
		needs_new_machine[n] = edit->needs_new_machine;
		edits[n++] = (struct replica_edit){0, ANY_REPLICA, domain_or_none(m, edit->from),
		                                   domain_or_none(m, edit->to), (uint8_t)edit->role};
	}
	ARRAY_EACH(name, e->down, COUNT_OF(e->down))
		if (*name)
			is_down[loaded_domain(m, *name)] = true;
	if (e->key)
		assert_true(setting_edit_of(0, e->key, e->value, NULL, setting));
	if (e->rewinds)
		assert_true(setting_edit_of(0, "use_pg_rewind", "true", NULL, setting + 1));
	return (struct advice){m, .change = {edits, n, setting, (e->key != NULL) + e->rewinds},
	                       .needs_new_machine = needs_new_machine,
	                       .is_down = e->down[0] ? is_down : NULL};
}

static void assert_steps(const struct example *e, describe_fn *describe)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(sb_release) struct strbuf found = {0};
	struct model *m = model_with(e->service);
	const struct advice fix = fix_of(&arena, m, e);
	CLEANUP(vec_release) fix_steps steps = fix_steps_of(&arena, &fix);

	VEC_EACH(step, &steps) {
		sb_add(&found, step > steps.at ? "; " : "");
		describe(&found, step);
	}
	if (strcmp(sb_text(&found), e->expected) != 0)
		fail_msg("%s: '%s' instead of '%s'", e->service, sb_text(&found), e->expected);
	model_free(m);
}

/* ---- the list of standbys ---- */

static void describe_standbys(struct strbuf *sb, const struct fix_step *step)
{
	if (step->standbys)
		sb_add_standby_list(sb, step->standbys);
	else
		sb_add(sb, "unknown");
}

static void assert_standbys(const struct example *all, size_t n)
{
	ARRAY_EACH(example, all, n)
		assert_steps(example, describe_standbys);
}

static void a_listed_standby__passes_its_place_on(void **state)
{
	static const char two[] = STANDBYS("n1, n2, n3", "n2, n3");
	static const struct example all[] = {
		{two, {{"n2", "n4"}}, "FIRST 1 (n4, n3)"},
		{two, {{"n3", "n4"}, {"n2", "n5"}}, "FIRST 1 (n2, n4); FIRST 1 (n5, n4)"},
		{STANDBYS("n1, n2, n3", "any 2 (n3, n2)"), {{"n2", "n4"}}, "ANY 2 (n3, n4)"},
	};

	(void)state;
	assert_standbys(all, COUNT_OF(all));
}

static void other_members__leave_the_list_alone(void **state)
{
	static const char one[] = STANDBYS("n1, n2, n3, {at: n1, role: backup}", "n2");
	static const struct example all[] = {
		{one, {{"n3", "n4"}}, "FIRST 1 (n2)"},
		{one, {{"n3", NULL}}, "FIRST 1 (n2)"},
		{one, {{NULL, "n4"}}, "FIRST 1 (n2)"},
		{one, {{"n1", "n4", ROLE_BACKUP}}, "FIRST 1 (n2)"},
	};

	(void)state;
	assert_standbys(all, COUNT_OF(all));
}

static void the_successor_of_a_primary__comes_first_and_runs(void **state)
{
	static const char two[] = STANDBYS("n1, n2, n3", "n2, n3");
	static const struct example all[] = {
		{two, {{"n1", "n4"}}, "FIRST 1 (n2, n4, n3)"},
		{two, {{"n1", "n4"}}, "FIRST 1 (n2, n4, n3)", {"n1"}},
		{two, {{"n1", "n4"}}, "FIRST 1 (n3, n2, n4)", {"n2"}},
		{two, {{"n1", "n4"}}, "unknown", {"n2", "n3"}},
		{STANDBYS("n1, n2, n3", "ANY 2 (n1, n2, n3)"), {{"n1", "n4"}}, "ANY 2 (n2, n4, n3)"},
		{STANDBYS("{at: n1, role: standby}, n2, n3", "n3"), {{"n2", "n4"}}, "FIRST 1 (n3, n4)"},
	};

	(void)state;
	assert_standbys(all, COUNT_OF(all));
}

static void the_successor_of_a_primary__is_one_that_stays(void **state)
{
	static const char two[] = STANDBYS("n1, n2, n3", "n2, n3");
	static const struct example all[] = {
		{two, {{"n1", "n4"}, {"n2", "n5"}}, "FIRST 1 (n3, n2, n4); FIRST 1 (n3, n5, n4)"},
		{two, {{"n1", "n4"}, {"n2", "n2"}}, "FIRST 1 (n2, n4, n3); FIRST 1 (n2, n4, n3)"},
		{two,
	     {{"n1", "n4"}, {"n2", "n5"}, {"n3", "n6"}},
	     "FIRST 1 (n2, n4, n3); FIRST 1 (n4, n5, n3); FIRST 1 (n4, n5, n6)"},
	};

	(void)state;
	assert_standbys(all, COUNT_OF(all));
}

/* A primary can't confirm its own commits, and if it is down, a listed standby may be the next. */
static void a_list_that_would_block_commits__is_unknown(void **state)
{
	static const char both[] = STANDBYS("n1, n2, n3", "2 (n2, n3)");
	static const char with_primary[] = STANDBYS("n1, n2, n3", "ANY 2 (n1, n2, n3)");
	static const struct example all[] = {
		{both, {{"n2", "n4"}}, "FIRST 2 (n4, n3)", {"n2"}},
		{both, {{"n2", "n4"}}, "unknown", {"n3"}},
		{both, {{"n2", "n4"}}, "unknown", {"n1"}},
		{both, {{"n2", "n4"}, {"n3", "n5"}}, "unknown; unknown", {"n2", "n3"}},
		{with_primary, {{"n2", "n4"}}, "ANY 2 (n1, n4, n3)"},
		{with_primary, {{"n2", "n4"}}, "unknown", {"n3"}},
	};

	(void)state;
	assert_standbys(all, COUNT_OF(all));
}

static void a_step_that_is_no_plain_move__makes_the_list_unknown(void **state)
{
	static const char two[] = STANDBYS("n1, n2, n3, n4", "n2, n3");
	static const struct example all[] = {
		{two, {{"n2", NULL}}, "unknown"},
		{two, {{"n1", NULL}}, "unknown"},
		{two, {{"n2", "n5", .needs_new_machine = true}}, "unknown"},
		{two, {{"n4", "n1", ROLE_STANDBY}, {"n1", "n4"}}, "unknown"},
		{two,
	     {{"n2", "n5"}},
	     "FIRST 1 (n5, n3); unknown", /* the move comes before the new system */
	     .key = "system",
	     .value = "postgres-patroni-strict",
	     .rewinds = true},
	};

	(void)state;
	assert_standbys(all, COUNT_OF(all));
}

/* PostgreSQL ignores the case of application names, and cuts them off after 63 bytes. */
static void a_new_standby__needs_a_name_that_postgresql_keeps(void **state)
{
	static const char two[] = STANDBYS("n1, n2, n3", "n2, n3");
	static const struct example all[] = {
		{two, {{"n3", "pg-7"}}, "FIRST 1 (n2, \"pg-7\")"},
		{two, {{"n3", "pg.8"}}, "FIRST 1 (n2, \"pg.8\")"},
		{two, {{"n3", LONGEST_NAME}}, "FIRST 1 (n2, " LONGEST_NAME ")"},
		{two, {{"n3", LONGEST_NAME "d"}}, "unknown"},
		{two, {{"n3", "pg+9"}}, "unknown"},
		{two, {{"n3", "N2"}}, "unknown"},
	};

	(void)state;
	assert_standbys(all, COUNT_OF(all));
}

/* See syncrep_scanner.l of PostgreSQL: ANY and FIRST are keywords in any case. */
static void names_that_are_no_identifiers__are_quoted(void **state)
{
	static const struct listed_standby all[] = {{"_a1"}, {"1a"},    {"a-b"},
	                                            {"Any"}, {"first"}, {"anyone"}};
	CLEANUP(sb_release) struct strbuf sb = {0};

	(void)state;
	sb_add_standby_list(&sb, &(struct standby_list){true, 2, all, COUNT_OF(all)});
	assert_string_equal(sb_text(&sb), "ANY 2 (_a1, \"1a\", \"a-b\", \"Any\", \"first\", anyone)");
}

static void a_list__is_only_known_if_each_name_is_one_member(void **state)
{
	static const struct example all[] = {
		{STANDBYS("n1, n2, n3", "\"n2\""), {{NULL, "n4"}}, "FIRST 1 (n2)"},
		{STANDBYS("n1, n2, n3", "n2, other"), {{NULL, "n4"}}, "unknown"},
		{STANDBYS("n1, n2, n3", "*"), {{NULL, "n4"}}, "unknown"},
		{STANDBYS("n1, n2, n3", "n2:5432"), {{NULL, "n4"}}, "unknown"},
		{STANDBYS("n1, n2, n2", "n2"), {{NULL, "n4"}}, "unknown"},
		{"system: postgres-sync, replicas: [n1, n2]", {{NULL, "n4"}}, "unknown"},
		{"system: zookeeper, replicas: [n1], server: n1", {{NULL, "n4"}}, "unknown"},
		{"system: postgres-sync, shards: {a: [n1, n2], b: [n3, n2]}, synchronous_standby_names: n2",
	     {{NULL, "n4"}},
	     "unknown"},
	};

	(void)state;
	assert_standbys(all, COUNT_OF(all));
}

/* ---- what a step is the first to do ---- */

static void describe_firsts(struct strbuf *sb, const struct fix_step *step)
{
	static const char *const words[2][2] = {{"-", "copy"}, {"change", "both"}};

	sb_add(sb, words[step->is_first_change][step->is_first_copy]);
}

static void assert_firsts(const struct example *all, size_t n)
{
	ARRAY_EACH(example, all, n)
		assert_steps(example, describe_firsts);
}

static const char five_voters[] = "system: raft, replicas: [n1, n2, n3, pg-7, pg.8]";

static void only_one_step__makes_the_first_copy(void **state)
{
	static const char topic[] = "system: kafka, shards: {a: [n1, n2], b: [n3, n4]}";
	static const struct example all[] = {
		{five_voters, {{NULL, "n4"}, {NULL, "n5"}, {"n1", "n6"}}, "both; -; -"},
		{five_voters, {{"n1", NULL}, {"n2", NULL}}, "change; -"},
		{five_voters, {{NULL, "n4", ROLE_ARBITER}, {NULL, "n5"}}, "change; copy"},
		{five_voters, {{NULL, "n4", ROLE_WITNESS}, {NULL, "n5"}}, "change; copy"},
		{five_voters, {{NULL, "n4"}, {NULL, "n5", ROLE_WITNESS}, {NULL, "n6"}}, "both; -; -"},
		{five_voters, {{NULL, "n4", ROLE_BACKUP}, {NULL, "n5"}}, "-; both"},
		/* only a broker takes a shard without a new server */
		{topic, {{"n1", "n4"}, {"n2", "n5"}}, "change; copy"},
		{"system: raft, shards: {a: [n1, n2], b: [n3, n4]}", {{"n1", "n4"}}, "both"},
	};

	(void)state;
	assert_firsts(all, COUNT_OF(all));
}

static void a_new_role__changes_a_member_but_a_setting_or_a_swap_does_not(void **state)
{
	static const struct example all[] = {
		{five_voters, {{"n1", "n1", ROLE_LEARNER}}, "change"},
		{five_voters, {{"n1", "n1", ROLE_LEARNER}, {NULL, "n4"}}, "both; -"},
		{five_voters, .expected = "-", .key = "detect", .value = "1s"},
		{five_voters, {{NULL, "n4", ROLE_BACKUP}}, "-"},
		{STANDBYS("n1, n2, n3", "n2"), {{"n3", "n1", ROLE_STANDBY}, {"n1", "n3"}}, "-"},
	};

	(void)state;
	assert_firsts(all, COUNT_OF(all));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_listed_standby__passes_its_place_on),
		cmocka_unit_test(other_members__leave_the_list_alone),
		cmocka_unit_test(the_successor_of_a_primary__comes_first_and_runs),
		cmocka_unit_test(the_successor_of_a_primary__is_one_that_stays),
		cmocka_unit_test(a_list_that_would_block_commits__is_unknown),
		cmocka_unit_test(a_step_that_is_no_plain_move__makes_the_list_unknown),
		cmocka_unit_test(a_new_standby__needs_a_name_that_postgresql_keeps),
		cmocka_unit_test(names_that_are_no_identifiers__are_quoted),
		cmocka_unit_test(a_list__is_only_known_if_each_name_is_one_member),
		cmocka_unit_test(only_one_step__makes_the_first_copy),
		cmocka_unit_test(a_new_role__changes_a_member_but_a_setting_or_a_swap_does_not),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
