/*
 * Tests that the explorer shows exactly the missed requirements that `check` finds, for every file
 * in topologies/.
 */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <glob.h>
#include <stdlib.h>
#include <string.h>

#include "check/rule_list.h"
#include "check/suppress.h"
#include "explorer/requirements_checker_p.h"
#include "lib/explorer.h"
#include "lib/given.h"
#include "loader/loader.h"
#include "ui/core/core_p.h"
#include "ui/core/requirements_p.h"
#include "yaml/ignore_comments.h"

struct opened { struct source source; struct fixture f; };

static void load_source(struct opened *o)
{
	struct diag_list diags = {0};

	assert_int_equal(load_model(&o->source, &diags, &o->f.m), LOAD_OK);
	o->f.e = engine_new(o->f.m);
	o->f.s = state_new(o->f.e);
	diag_release(&diags);
}

static void show_source(struct opened *o, int w, int h)
{
	o->f.ui = ui_new(o->f.s, &(struct ui_options){
		.name = "test.yaml", .ascii = true, .w = w, .h = h, .checker = requirements_checker(&o->source)});
	grid_init(&o->f.grid, true);
	ui_render(o->f.ui, w, h, &o->f.grid);
}

static void open_source(struct opened *o, int w, int h)
{
	load_source(o);
	show_source(o, w, h);
}

static void open_requirements(struct opened *o, const char *text)
{
	source_from_text(&o->source, "<test>", text, strlen(text));
	open_source(o, 100, 30);
}

static void close_all(struct opened *o)
{
	release(&o->f);
	source_release(&o->source);
}

/* Uses the findings for each single shard. */
static void find_missed(struct opened *o, bool *shards, uint32_t *ret_findings)
{
	struct engine *e = engine_new(o->f.m);
	struct analysis *a = analysis_new(e);
	struct diag_list diags = {0};
	struct selection all = {0};
	ignore_comment_list remarks = {0};
	suppressed_list suppressed = {0};

	ignore_comments_find(&o->source, &diags.arena, &remarks);
	check_model(a, CHECK_EACH_SHARD, NULL, &diags);
	suppress_findings(&diags, &remarks, &all, &suppressed);
	for (size_t i = 0; i < diags.all.len; i++) {
		const struct diag *d = diags.all.at[i];

		if (d->severity != SEVERITY_ERROR || !strchr("123", d->code[2]))
			continue;
		++*ret_findings;
		if (d->shards)
			shards[*d->shards] = true;
	}
	vec_free(&remarks);
	vec_free(&suppressed);
	diag_release(&diags);
	analysis_free(a);
	engine_free(e);
}

static void compare(const char *path)
{
	struct opened o = {.f = {0}};
	const char *why;
	uint32_t findings = 0;
	bool *shards;

	assert_true(source_read(&o.source, path, &why));
	open_source(&o, 100, 30);
	shards = calloc(o.f.m->nshards + 1ul, sizeof(*shards));
	find_missed(&o, shards, &findings);
	assert_int_equal(o.f.ui->requirements.progress, CHECK_DONE);
	if (!!findings != !!o.f.ui->requirements.missed)
		fail_msg("%s: check has %u findings, the explorer %u", path, findings, o.f.ui->requirements.missed);
	for (uint32_t shard = 0; shard < o.f.m->nshards; shard++)
		if (shards[shard] != requirements_missed_by_shard(o.f.ui, shard))
			fail_msg("%s: group %u is otherwise in check", path, shard);
	if (findings)
		assert_shows(screen(&o.f), " missed");
	else
		assert_hides(screen(&o.f), " missed");
	free(shards);
	close_all(&o);
}

/* Until the check is complete, the badge isn't green. */
static void badge__is_green_after_the_check(void **state)
{
	static const char text[] = "faultline: 1\ntopology: {a: {}, b: {}}\n"
		"services: {s: {system: kafka, groups: {s-0: [a, b]}}}\n";
	struct opened o = {.f = {0}};

	(void)state;
	source_from_text(&o.source, "<test>", text, strlen(text));
	load_source(&o);
	o.f.ui = ui_new(o.f.s, &(struct ui_options){
		.w = 44, .h = 42, .checker = requirements_checker(&o.source)});
	grid_init(&o.f.grid, true);
	for (int done = 0; done < 2; done++) {
		ui_view(o.f.ui, &o.f.grid);
		const struct lines *ls = &o.f.ui->sentences;
		const struct span *badge = &ls->spans.at[ls->all.at[0].first_span];
		assert_string_equal(ls->text.text + badge->start, " ALL SERVICES UP ");
		assert_int_equal(badge->style, done ? STYLE_BADGE_OK : STYLE_STRONG);
		ui_finish_work(o.f.ui);
	}
	close_all(&o);
}

static void missed_requirements__are_those_of_check(void **state)
{
	glob_t files;

	(void)state;
	assert_int_equal(glob("topologies/*.yaml", 0, NULL, &files), 0);
	assert_true(files.gl_pathc > 10);
	for (size_t i = 0; i < files.gl_pathc; i++)
		compare(files.gl_pathv[i]);
	globfree(&files);
}

#define TREE "faultline: 1\nlevels: [az, node]\ntopology: {east: [e1, e2], west: [w1]}\nservices:\n"

static void a_missed_requirement__is_told_with_its_shard_and_its_help(void **state)
{
	struct opened o = {.f = {0}};

	(void)state;
	open_requirements(&o, TREE "  fine: {replicas: [w1]}\n  kv: {survive: [az], replicas: [e1, e2, w1]}\n");
	/* writes stop and data is lost, but this is one requirement */
	assert_int_equal(o.f.ui->requirements.missed, 1);
	assert_shows(screen(&o.f), "1 requirement is missed.");
	assert_shows(press(&o.f, "7"),
	             "kv must survive any one AZ, but 2 of its 3 replicas are in east");
	assert_shows(press(&o.f, "2"), ">kv "); /* listed before other services that are up */
	assert_shows(screen(&o.f), "missed:  if any one AZ fails, kv must keep running");
	assert_shows(screen(&o.f), "a third AZ");
	assert_string_equal(row(&o.f, NULL), ">kv safe ok 3 up, needs 2 no e1");
	assert_shows(press(&o.f, "6j"), "x down");
	assert_shows(screen(&o.f), "missed:  survive az");
	assert_shows(screen(&o.f), "1 requirement is missed");
	assert_hides(press(&o.f, "qp"), "missed"); /* hidden until the question is answered */
	close_all(&o);
}

/* Requirements are about the file, whatever the first steps have changed. */
static void requirements__follow_the_members(void **state)
{
	static const struct { const char *file, *steps; uint32_t missed, in_file; } cases[] = {
		{"faultline: 1\nlevels: [rack, host]\ntopology: {r1: [h1, h2], r2: [h3], r3: [h4]}\n"
		 "services: {db: {survive: [rack], spread: [rack], replicas: [h1, h3, h4]}}\n", "remove db h4", 1, 0},
		{"faultline: 1\nlevels: [rack, host]\ntopology: {r1: [h1, h2], r2: [h3], r3: [h4]}\n"
		 "services: {db: {survive: [rack], replicas: [h1, h2, h3]}}\n", "add db h4 then remove db h2", 0, 1},
		{"faultline: 1\nlevels: [host]\ntopology: [h1, h2, h3, h4]\ndomains: {host: {capacity: 3GB}}\n"
		 "services: {vms: {system: ceph, size: 2GB, survive: [host then repair then host],\n"
		 "  groups: {a: [h1, h2, h3]}}}\n", "kill h1 then repair then kill h2", 0, 0},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		struct opened o = {.f = {0}};
		struct arena arena = {0};

		source_from_text(&o.source, "<test>", cases[i].file, strlen(cases[i].file));
		load_source(&o);
		step_list steps = given_steps(o.f.m, cases[i].steps, &arena);
		for (size_t k = 0; k < steps.len; k++)
			state_step(o.f.s, &steps.at[k], NULL);
		show_source(&o, 100, 30);
		assert_int_equal(o.f.ui->requirements.missed, cases[i].missed);
		press(&o.f, "uuu");
		assert_int_equal(o.f.ui->requirements.missed, cases[i].in_file);
		press(&o.f, "]]]");
		assert_int_equal(o.f.ui->requirements.missed, cases[i].missed);
		vec_free(&steps);
		arena_release(&arena);
		close_all(&o);
	}
}

static void a_suppressed_finding__is_none(void **state)
{
	struct opened o = {.f = {0}};

	(void)state;
	open_requirements(&o, TREE "  # faultline:ignore FL201,FL202 -- the second zone comes in May\n"
	                      "  kv: {survive: [az], replicas: [e1, e2, w1]}\n");
	assert_int_equal(o.f.ui->requirements.missed, 0);
	assert_hides(screen(&o.f), "missed");
	close_all(&o);
}

static void a_requirement_missed_through_a_dependency__marks_its_row(void **state)
{
	struct opened o = {.f = {0}};

	(void)state;
	open_requirements(&o, TREE "  kv: {replicas: [e1, e2, w1]}\n"
	                           "  web: {system: load-balancer, needs: [kv], survive: [az], replicas: [e1, w1]}\n");
	assert_shows(press(&o.f, "7"), " web ! ");
	assert_shows(screen(&o.f), "web must survive any one AZ");
	close_all(&o);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_requirement_missed_through_a_dependency__marks_its_row),
		cmocka_unit_test(badge__is_green_after_the_check),
		cmocka_unit_test(missed_requirements__are_those_of_check),
		cmocka_unit_test(a_missed_requirement__is_told_with_its_shard_and_its_help),
		cmocka_unit_test(requirements__follow_the_members),
		cmocka_unit_test(a_suppressed_finding__is_none),
	};

	cmocka_set_test_filter(getenv("FAULTLINE_TEST"));
	return cmocka_run_group_tests(tests, NULL, NULL);
}
