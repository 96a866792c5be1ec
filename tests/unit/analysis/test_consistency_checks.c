/* Tests the consistency checks of base/mem.h: they find errors, and accept valid structures. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "analysis/analysis_p.h"
#include "engine/state/state_p.h"
#include "lib/given.h"
#include "ui/widget/grid.h"

static const char yaml[] = "faultline: 1\n"
			   "levels: [az, node]\n"
			   "topology: {a: [a1, a2], b: [b1], c: [c1]}\n"
			   "shared: {feed: {members: [a1, b1]}}\n"
			   "services:\n"
			   "  db: {replicas: [a1, b1, c1]}\n"
			   "  web: {needs: [db], groups: {w0: [a2, b1], w1: [c1]}}\n";

struct sound {
	struct model *m;
	struct engine *e;
	struct state *s;
};

static int set_up(void **state)
{
	static struct sound w;
	struct arena arena = {0};
	step_list steps;

	w.m = given_model(yaml);
	w.e = engine_new(w.m);
	w.s = state_new(w.e);
	steps = given_steps(w.m, "kill a then kill feed then heal a", &arena);
	for (size_t i = 0; i < steps.len; i++)
		state_step(w.s, &steps.at[i], NULL);
	vec_free(&steps);
	arena_release(&arena);
	*state = &w;
	return 0;
}

static int tear_down(void **state)
{
	struct sound *w = *state;

	state_free(w->s);
	engine_free(w->e);
	model_free(w->m);
	return 0;
}

/* Expects that the check fails while the number has a wrong value. */
#define FINDS(check, number, wrong) \
	do { \
		__typeof__(number) was = (number); \
		assert_null(check); \
		(number) = (wrong); \
		if (!(check)) \
			fail_msg("%s = %s is not found", #number, #wrong); \
		(number) = was; \
		assert_null(check); \
	} while (0)

static void model__is_looked_through(void **state)
{
	struct model *m = ((struct sound *)*state)->m;

	FINDS(model_check(m), m->domains[1].end, 1);
	FINDS(model_check(m), m->domains[1].end, m->ndomains + 1);
	FINDS(model_check(m), m->domains[2].parent, 4);
	FINDS(model_check(m), m->domains[2].level, 1);
	FINDS(model_check(m), m->level_count[1], 9);
	FINDS(model_check(m), m->shared[0].members[1], m->ndomains);
	FINDS(model_check(m), m->services[1].first_shard, 0);
	FINDS(model_check(m), m->services[1].nshards, 1);
	FINDS(model_check(m), m->services[1].needs[0].service, 2);
	FINDS(model_check(m), m->first_replica[1], 9);
	FINDS(model_check(m), m->shards[1].roles, m->shards[0].roles);
	FINDS(model_check(m), m->replicas[0], m->ndomains);
	FINDS(model_check(m), m->nreplicas, 1);
}

static void state__is_looked_through(void **state)
{
	struct state *s = ((struct sound *)*state)->s;

	FINDS(state_check(s), s->mark[s->model->ndomains], MARK_NONE);
	FINDS(state_check(s), s->mark[1], MARK_DRAINED);
	FINDS(state_check(s), s->gone_by_marks[1], GONE_DOWN);
	FINDS(state_check(s), s->gone[3], GONE_DOWN);
	FINDS(state_check(s), s->at[0], evaluate_healthy(s->engine, 0));
	FINDS(state_check(s), s->at[0], s->at[1]);
	FINDS(state_check(s), s->population.shards.at[s->at[0]], 7);
	FINDS(state_check(s), s->availability_counts[0].writes[AVAILABLE_YES], 7);
	FINDS(state_check(s), s->position, s->history.len + 1);
}

static void engine__is_looked_through(void **state)
{
	struct engine *e = ((struct sound *)*state)->e;

	FINDS(engine_check(e), e->shard_states.at[1], e->shard_states.at[0]);
	FINDS(engine_check(e), e->transitions.at[0]->after, UINT32_MAX);
}

static void analysis__is_looked_through(void **state)
{
	struct analysis *a = analysis_after(((struct sound *)*state)->s);
	struct placement_class *f = &a->classes.at[a->of_shard[0]];
	uint16_t *first = (uint16_t *)f->first_in_domain;
	uint8_t *coverage = (uint8_t *)f->coverage;

	assert_int_equal(f->nshared, 1);
	FINDS(analysis_check(a), a->of_shard[0], a->of_shard[1]);
	FINDS(analysis_check(a), a->of_shard[0], (uint32_t)a->classes.len);
	FINDS(analysis_check(a), f->nshards, 2);
	FINDS(analysis_check(a), f->first_shard, 1);
	FINDS(analysis_check(a), f->start, f[1].start);
	FINDS(analysis_check(a), f->broken, 7 & ~f->limited);
	FINDS(analysis_check(a), first[1], 0);
	FINDS(analysis_check(a), first[2], IN_NO_DOMAIN);
	FINDS(analysis_check(a), coverage[0], !coverage[0]);
	analysis_free(a);
}

static void state__is_written_out(void **state)
{
	static const char *const expected[] = {
		"  [1, 4) 0 /a: live\n", "  [5, 6) 0 /b/b1: lost\n", "  db/db ",
		": voter E leads, voter E, voter E; lost permanently: safe\n",
		"replicas lost, lost, live; down: writes no, reads no, data safe\n", "; needs leave no writes no reads;",
	};
	struct strbuf text = {0};

	sb_add_state(&text, ((struct sound *)*state)->s);
	for (size_t i = 0; i < sizeof(expected) / sizeof(*expected); i++)
		if (!strstr(sb_text(&text), expected[i]))
			fail_msg("\"%s\" is not in\n%s", expected[i], sb_text(&text));
	sb_release(&text);
}

static void grid__is_looked_through(void **state)
{
	struct grid g;

	(void)state;
	grid_init(&g, false);
	grid_reset(&g, 8, 2);
	grid_put(&g, 1, 0, 7, STYLE_PLAIN, "a\xe4\xb8\x96" "b");
	FINDS(grid_check(&g), grid_at(&g, 0, 1)->cp, 0);
	FINDS(grid_check(&g), grid_at(&g, 3, 0)->cp, 'x');
	FINDS(grid_check(&g), grid_at(&g, 0, 0)->cp, 0x1b);
	FINDS(grid_check(&g), grid_at(&g, 0, 0)->cp, 0x202e);
	FINDS(grid_check(&g), grid_at(&g, 7, 0)->cp, 0x4e16);
	FINDS(grid_check(&g), grid_at(&g, 0, 0)->style, STYLES);
	FINDS(grid_check(&g), g.ascii, true);
	grid_release(&g);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(model__is_looked_through),
		TEST(state__is_looked_through),
		TEST(engine__is_looked_through),
		TEST(analysis__is_looked_through),
		TEST(state__is_written_out),
		TEST(grid__is_looked_through),
	};

	return cmocka_run_group_tests_name("checks", tests, NULL, NULL);
}
