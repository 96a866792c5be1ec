/*
 * Tests the explorer with random keys, sizes and models: it must not crash, and what it shows must
 * be correct.
 */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "lib/between.h"
#include "lib/given.h"
#include "lib/keys.h"
#include "lib/randoms.h"
#include "ui/core/core_p.h"

#define SEED 20240611u

struct random_state {
	struct model *m;
	struct engine *e;
	struct state *s;
	struct ui *ui;
	struct grid grid;
	struct plan plan;
};

static struct random_state open_random(struct rng *r, int w, int h, bool map)
{
	struct random_state world;
	struct plan plan;
	struct strbuf text = {0};

	plan_make_of(&plan, r, PLAY_ALL | PLAY_MEMBERS);
	world.plan = plan;
	sb_add_plan(&text, &plan, IN_ORDER);
	sb_add(&text, "\nlesson: [{say: Look}, {show: d1}, {ask: kill d1, say: And now?}, {say: So}, {do: heal}]\n");
	world.m = given_model(sb_text(&text));
	world.e = engine_new(world.m);
	world.s = state_new(world.e);
	world.ui = ui_new(world.s, &(struct ui_options){.name = "random.yaml", .replicas = map && rng_percent(r, 60),
	                                                 .w = w, .h = h});
	grid_init(&world.grid, false);
	ui_render(world.ui, w, h, &world.grid);
	sb_release(&text);
	return world;
}

static void release(struct random_state *w)
{
	ui_free(w->ui);
	state_free(w->s);
	engine_free(w->e);
	model_free(w->m);
	grid_release(&w->grid);
}

/* Types actions at the prompt, including changes of members. */
static void type_actions(struct random_state *w, struct rng *r)
{
	struct strbuf keys = {0};

	sb_add(&keys, "<Esc><Esc>:");
	sb_add_random_actions(&keys, &w->plan, r, 1 + rng_below(r, 2));
	sb_add(&keys, "<Enter>y"); /* confirms an accept */
	ui_type(w->ui, sb_text(&keys));
	sb_release(&keys);
}

static struct event random_event(struct rng *r)
{
	static const int32_t keys[] = {
		K_UP, K_DOWN, K_LEFT, K_RIGHT, K_PAGE_UP, K_PAGE_DOWN, K_HOME, K_END, K_TAB, K_BACK_TAB, K_ENTER, K_ENTER,
		K_ESC, K_SPACE, K_BACKSPACE, K_DELETE, K_CTRL('r'), K_CTRL('u'), K_CTRL('w'), K_CTRL('l'),
	};
	static const char letters[] =
		"KDRAi33uuu[]>>.,4b4x4=444wwpppPPtttt00b  vv/nNff:12346666ykjgGhlecK?-qkill heal and d1d2s0557777eecv/g1tailok in:d1 live<2 stopped";
	uint32_t kind = rng_below(r, 100);

	if (kind < 2)
		return (struct event){.kind = EVENT_RESIZE, .x = (int)rng_below(r, 130), .y = (int)rng_below(r, 50)};
	if (kind < 4)
		return (struct event){.kind = EVENT_PASTE, .text = "kill d1\nK\xff\x1b[A"};
	if (kind < 8)
		return (struct event){.kind = kind < 6 ? EVENT_CLICK : EVENT_WHEEL, .x = (int)rng_below(r, 130),
		                      .y = (int)rng_below(r, 50), .delta = rng_percent(r, 50) ? 3 : -3, .twice = rng_percent(r, 30)};
	if (kind < 40)
		return (struct event){.kind = EVENT_KEY, .key = keys[rng_below(r, sizeof(keys) / sizeof(*keys))]};
	return (struct event){.kind = EVENT_KEY, .key = letters[rng_below(r, sizeof(letters) - 1)]};
}

static void assert_sane(const struct grid *g)
{
	assert_between(g->cursor_x, 0, g->w - 1);
	assert_between(g->cursor_y, 0, g->h - 1);
	for (int i = 0; i < g->w * g->h; i++) {
		assert_between(g->cells[i].style, 0, STYLES - 1);
		assert_false(g->cells[i].cp && cp_is_hostile(g->cells[i].cp));
	}
}

static void random_keys__never_lose_the_cursor(void **state)
{
	(void)state;
	struct rng r = rng_seeded(first_seed(SEED));

	print_message("seed %llu\n", (unsigned long long)first_seed(SEED));
	for (uint32_t round = 0, rounds = random_cases(20); round < rounds; round++) {
		struct random_state w = open_random(&r, 40 + (int)rng_below(&r, 90), 12 + (int)rng_below(&r, 40), round & 1);

		w.ui->page = round % 4 == 1;
		w.ui->touch = round % 4 == 2;
		for (int i = 0; i < 500; i++) {
			struct event ev = random_event(&r);

			ui_update(w.ui, &ev);
			if (rng_percent(&r, 2))
				type_actions(&w, &r);
			for (uint32_t slices = rng_below(&r, 4); slices; slices--)
				ui_work(w.ui, 1 + rng_below(&r, 30));
			ui_view(w.ui, &w.grid);
			assert_sane(&w.grid);
		}
		release(&w);
	}
}

/* Returns the rows above the timeline, which also shows undone steps. */
static char *frame(struct random_state *w)
{
	struct strbuf text = {0};
	char *out;

	ui_render(w->ui, 80, 24, &w->grid);
	for (int y = 1; y < w->ui->layout.steps_y; y++) {
		struct strbuf row = {0};

		sb_add_row(&row, &w->grid, y);
		sb_addf(&text, "%s\n", sb_text(&row));
		sb_release(&row);
	}
	out = xstrdup(sb_text(&text));
	sb_release(&text);
	return out;
}

/* Selects the first domain. Typed and redone steps may have zoomed, which plans the widths anew. */
static void select_start(struct random_state *w)
{
	ui_type(w->ui, "<Esc><Esc><Esc><Esc>");
	for (int h = 26; h >= 24; h--)
		ui_render(w->ui, 80, h, &w->grid);
	ui_type(w->ui, "gce");
}

static void all_undone__is_the_first_frame_and_all_redone_the_last(void **state)
{
	(void)state;
	struct rng r = rng_seeded(first_seed(SEED) + 1);

	for (uint32_t round = 0, rounds = random_cases(100); round < rounds; round++) {
		struct random_state w = open_random(&r, 80, 24, round & 1);

		select_start(&w);
		char *first = frame(&w), *last, *again;

		for (int i = 0; i < 12; i++)
			if (rng_percent(&r, 20))
				type_actions(&w, &r);
			else
				ui_type(w.ui, (const char *const[]){"K", "D", "R", "j", "k", "jjK", "kkD"}[rng_below(&r, 7)]);
		select_start(&w);
		last = frame(&w);
		while (state_position(w.s))
			ui_type(w.ui, "u");
		select_start(&w);
		again = frame(&w);
		assert_string_equal(again, first);
		free(again);
		while (state_position(w.s) < state_length(w.s))
			ui_type(w.ui, "]");
		select_start(&w);
		again = frame(&w);
		assert_string_equal(again, last);
		free(again);
		free(first);
		free(last);
		release(&w);
	}
}

static void same_keys__give_the_same_screen(void **state)
{
	(void)state;

	for (uint64_t i = 0, rounds = random_cases(20); i < rounds; i++) {
		struct strbuf text[2] = {{0}, {0}};

		for (int twin = 0; twin < 2; twin++) {
			struct rng r = rng_seeded(first_seed(SEED) + 2 + i);
			struct random_state w = open_random(&r, 100, 30, i & 1);

			for (int k = 0; k < 60; k++) {
				struct event ev = random_event(&r);

				ui_update(w.ui, &ev);
			}
			ui_render(w.ui, 120, 40, &w.grid);
			grid_print(&text[twin], &w.grid, GRID_CELLS);
			release(&w);
		}
		assert_string_equal(sb_text(&text[0]), sb_text(&text[1]));
		sb_release(&text[0]);
		sb_release(&text[1]);
	}
}

/* ---- forecasts of failures ---- */

static bool does_nothing(const struct random_state *w, const struct step *step)
{
	struct state *then = state_clone(w->s);
	struct step_delta turn;
	bool nothing = true;

	state_step(then, step, NULL);
	for (uint32_t shard = 0; shard < w->m->nshards; shard++) {
		const struct outcome *was = state_outcome(w->s, shard), *is = state_outcome(then, shard);

		nothing &= availability_serves(was->writes) <= availability_serves(is->writes) &&
		           availability_serves(was->reads) <= availability_serves(is->reads) &&
		           is->loss.verdict <= was->loss.verdict && is->split <= was->split;
	}
	state_last_delta(then, &turn);
	state_free(then);
	/* more missing data doesn't change the result if some is already missing */
	return nothing && !turn.harm.count[IMPACT_RECENT_WRITES];
}

/* Returns whether the map, as it is read out, forecasts no effect of the selected failure. */
static bool says_safe(const struct random_state *w, bool *ret_told)
{
	struct plain_screen spoken;

	ui_read_out(w->ui, 200, &spoken);
	char *selected = strtok(spoken.view.text, "\n");
	const bool safe = strstr(selected, "no outage") || strstr(selected, "no further outage");

	*ret_told = strstr(selected, "If it fails") && !strstr(selected, "pause") &&
	            !strstr(selected, "some requests") && !strstr(selected, "in doubt");
	free_all(spoken.view.text, spoken.said.text, spoken.totals.text);
	return safe;
}

static bool kill_does_nothing(const struct random_state *w, place_id p)
{
	struct action kill = {.verb = VERB_KILL, .place = p, .other = NO_PLACE, .service = NO_SERVICE, .shard = NO_SHARD};

	return does_nothing(w, &(struct step){&kill, 1});
}

static void no_outage__means_that_nothing_happens(void **state)
{
	static const struct { int w, h; } sizes[] = {{40, 14}, {80, 24}, {120, 34}, {200, 44}};
	struct rng r = rng_seeded(first_seed(SEED) + 50);
	unsigned some = 0, none = 0;

	(void)state;
	for (uint32_t round = 0, rounds = random_cases(60); round < rounds; round++) {
		struct random_state w = open_random(&r, 80, 24, false);

		ui_type(w.ui, (const char *const[]){"", "e", "ejjD", "ejjjjK", "ejX"}[rng_below(&r, 5)]);
		for (int i = 0; i < 12; i++) {
			const int size = (int)rng_below(&r, 4);
			bool safe, told;
			place_id p;

			ui_type(w.ui, i ? "n" : "/d<Enter>");
			ui_render(w.ui, sizes[size].w, sizes[size].h, &w.grid);
			p = ui_place(w.ui);
			if (p == NO_PLACE || domain_status_of(w.ui, p).mark == MARK_KILLED)
				continue;
			/* skip if shards haven't settled since the last step */
			if (!does_nothing(&w, &(struct step){NULL, 0}))
				continue;
			safe = says_safe(&w, &told);
			if (!told ||
			    (!safe && w.ui->current.summary.reads[AVAILABLE_STALE])) /* these can end, too */
				continue;
			if (safe != kill_does_nothing(&w, p)) {
				struct plain_screen spoken;
				struct strbuf yaml = {0};

				sb_add_plan(&yaml, &w.plan, IN_ORDER);
				fputs(sb_text(&yaml), stderr);
				ui_read_out(w.ui, 200, &spoken);
				fail_msg("round %u: the kill does something else:\n%s", round, spoken.view.text);
			}
			++*(kill_does_nothing(&w, p) ? &none : &some);
		}
		release(&w);
	}
	assert_true(cases_are_overridden() || (some > 50 && none > 50));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(random_keys__never_lose_the_cursor),
		cmocka_unit_test(all_undone__is_the_first_frame_and_all_redone_the_last),
		cmocka_unit_test(same_keys__give_the_same_screen),
		cmocka_unit_test(no_outage__means_that_nothing_happens),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
