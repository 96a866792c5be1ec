/*
 * Tests with random files, screens and keys that only zooming and scrolling move a column, a line or
 * the pane of the grid. Steps, edits and visits to other views don't. Only a partition needs other
 * columns, losses can make the pane grow, and lines that don't fit have the harm first.
 */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "explorer/requirements_checker_p.h"
#include "lib/explorer.h"
#include "lib/given.h"
#include "lib/randoms.h"
#include "ui/view/edit/edit_p.h"
#include "ui/view/replicas/replicas_p.h"

#define SEED 20261227u
enum { MAX_SERVICES = 24 };

static void add_random_service(struct strbuf *sb, struct rng *r, uint32_t number, uint32_t nodes)
{
	static const char *const systems[] = {"etcd", "stateless", "primary-standby", "kafka"};
	const uint32_t first = rng_below(r, nodes), stride = 1 + rng_below(r, nodes / 4);

	sb_addf(sb, "  s%u%.*s: {system: %s, %s", number, number ? (int)rng_below(r, 12) : 0,
	        "abcdefghijkl", systems[number % COUNT_OF(systems)],
	        number % 3 == 1 ? "needs: [s0], " : "");
	sb_addf(sb, "%sreplicas: [n%u", rng_percent(r, 60) ? "survive: [az], " : "", first);
	for (uint32_t i = 1, n = 2 + rng_below(r, 3); i < n; i++)
		sb_addf(sb, ", n%u", (first + i * stride) % nodes);
	sb_add(sb, "]}\n");
}

static void add_random_file(struct strbuf *sb, struct rng *r)
{
	uint32_t nodes = 0;

	sb_add(sb, "faultline: 1\nlevels: [region, az, node]\ntopology:\n");
	for (uint32_t region = 1 + rng_below(r, 3); region; region--) {
		sb_addf(sb, "  region-%u:\n", region);
		for (uint32_t zone = 2 + rng_below(r, 3); zone; zone--, nodes += 3)
			sb_addf(sb, "    zone-%u%c: ['n(%u..%u)']\n", region, 'a' + zone, nodes, nodes + 2);
	}
	sb_add(sb, rng_percent(r, 30) ? "shared: {feed: {members: [n0, n3]}}\n" : "");
	sb_add(sb, "services:\n");
	for (uint32_t i = 0, n = 1 + rng_below(r, MAX_SERVICES); i < n; i++)
		add_random_service(sb, r, i, nodes);
}

/* ---- an explorer that makes its edits, as a shared page does ---- */

struct editor {
	struct source source;
	struct model *unedited;
	struct ui_options options;
	struct fixture f;
	unsigned nedits;
	struct strbuf positions;
	int pane_y, body_y;
	bool is_partitioned, did_fit;
};

static void release_edited(struct fixture *f)
{
	struct model *m = f->m;

	f->m = NULL;
	release(f);
	model_free_members(m);
}

static void show_with_edits(struct editor *e, const struct edit_log *edits)
{
	CLEANUP(changed_shards_release) changed_shards changed = {0};
	CLEANUP(sb_release) struct strbuf why = {0};
	struct fixture old = e->f, *f = &e->f;

	if (!edit_members(e->unedited, edits, &changed, &why))
		return;
	*f = (struct fixture){.m = model_with_members(e->unedited, changed.at, changed.len)};
	f->e = engine_new(f->m);
	f->s = state_new(f->e);
	for (size_t i = 0; old.s && i < state_position(old.s); i++)
		state_step(f->s, state_step_at(old.s, i), NULL);
	f->ui = ui_new(f->s, &e->options);
	grid_init(&f->grid, false);
	if (old.ui) {
		ui_continue_after_edit(f->ui, old.ui, e->unedited);
		release_edited(&old);
		e->nedits++;
	}
	ui_finish_work(f->ui);
}

/* ---- what must stay ---- */

static void add_positions(struct strbuf *sb, const struct ui *ui)
{
	const struct replicas *v = REPLICAS(ui);
	const struct grid_layout *l = &v->layout;

	/* a headline that wraps can push the whole view down */
	sb_addf(sb, "level %u, lines at %d, columns", v->columns.level,
	        l->first_line_y - ui->layout.body.y);
	VEC_EACH(column, &l->columns)
		sb_addf(sb, " %d+%d", column->x, column->w);
	ARRAY_EACH(w, l->plan.now.of, VERDICT_COLUMNS)
		sb_addf(sb, " +%d", *w);
	sb_add(sb, ", services");
	for (uint32_t home = 0; home < v->lines.len; home++)
		VEC_EACH(line, &v->lines)
			if (line->kind != LINE_FOLD && line->home == home)
				sb_addf(sb, " %u", row_of_line(v, line)->service);
}

static void remember_positions(struct editor *e)
{
	sb_clear(&e->positions);
	add_positions(&e->positions, e->f.ui);
	e->is_partitioned = state_partitioned(e->f.s);
	e->did_fit = !REPLICAS(e->f.ui)->has_harm_first &&
	             REPLICAS(e->f.ui)->list.n <= REPLICAS(e->f.ui)->list.rows;
}

static void remember_pane(struct editor *e)
{
	e->pane_y = REPLICAS(e->f.ui)->layout.pane.y;
	e->body_y = e->f.ui->layout.body.y;
}

static bool is_pane_in_place(const struct editor *e)
{
	const int y = REPLICAS(e->f.ui)->layout.pane.y;
	const int pushed = e->pane_y + e->f.ui->layout.body.y - e->body_y; /* by a longer headline */

	if (REPLICAS(e->f.ui)->has_harm_first)
		return !e->did_fit && !is_all_healthy(e->f.ui);
	return y == pushed || (e->f.ui->report.losses.len ? y <= e->pane_y : y == e->pane_y);
}

static void press_and_compare(struct editor *e, const char *keys)
{
	const bool was_zoomed = grid_is_zoomed(e->f.ui);

	for (const char *rest = keys; *rest;) {
		CLEANUP(sb_release) struct strbuf now = {0};
		enum ui_effect effect;

		rest = ui_press(e->f.ui, rest, &effect);
		if (effect == UI_EDIT)
			show_with_edits(e, ui_wanted_edits(e->f.ui));
		if (!ui_shows_grid(e->f.ui))
			continue;
		ui_view(e->f.ui, &e->f.grid);
		add_positions(&now, e->f.ui);
		if (strchr(":]", *keys) && grid_is_zoomed(e->f.ui) &&
		    !was_zoomed) { /* to show the domain of the step */
			ui_press(e->f.ui, "<Esc>", &effect);
			remember_positions(e);
			continue;
		}
		if (state_partitioned(e->f.s) != e->is_partitioned) {
			remember_positions(e);
			remember_pane(e); /* the column Writes can take the room of the matrix */
		}
		if (strcmp(sb_text(&now), sb_text(&e->positions)) == 0 && is_pane_in_place(e))
			continue;
		fputs(screen(&e->f), stderr);
		fail_msg("'%s' at %dx%d:\n%s\n%s", keys, e->options.w, e->options.h, sb_text(&e->positions),
		         sb_text(&now));
	}
}

static const char *choose_keys(const struct ui *ui, struct rng *r)
{
	static const char *const holding[] = {"<Enter>", "<Enter>", "<Enter>", "h", "l", "j", "<Esc>"};
	static const char *const usual[] = {
		"h",       "l",
		"l",       "j",
		"j",       "j",
		"k",       "g",
		"G",       "K",
		"K",       "D",
		"X",       "Z",
		"R",       "T",
		"u",       "]",
		"<Space>", "M",
		"M",       "+",
		"<Del>",   "L",
		"A<Esc>",  ":kill n1<Enter>",
		"33",      "??",
		"27",      "47",
	};

	return move_is_pending(ui) ? holding[rng_below(r, COUNT_OF(holding))] :
	                             usual[rng_below(r, COUNT_OF(usual))];
}

/* Returns the number of edits. */
static unsigned try_seed(uint64_t seed)
{
	static const int sizes[][2] = {{80, 24}, {160, 50}, {60, 20}, {120, 30}, {70, 30}, {80, 40}};
	const int *size = sizes[seed % COUNT_OF(sizes)];
	CLEANUP(sb_release) struct strbuf file = {0};
	struct rng r = rng_seeded(seed);
	struct editor e = {
		.options = {.name = "test.yaml", .replicas = true, .w = size[0], .h = size[1]}};

	add_random_file(&file, &r);
	source_from_text(&e.source, "<test>", file.text, file.len);
	e.unedited = given_model(file.text);
	e.options.checker = requirements_checker(&e.source);
	show_with_edits(&e, &(struct edit_log){0});
	remember_positions(&e);
	remember_pane(&e);
	for (int i = 0; i < 40; i++)
		press_and_compare(&e, choose_keys(e.f.ui, &r));
	sb_release(&e.positions);
	release_edited(&e.f);
	model_free(e.unedited);
	source_release(&e.source);
	return e.nedits;
}

static void keys__move_no_column_and_no_pane(void **state)
{
	unsigned nedits = 0;

	(void)state;
	for (uint32_t i = 0, n = random_cases(18); i < n; i++) {
		print_message("seed %llu\n", (unsigned long long)first_seed(SEED) + i);
		nedits += try_seed(first_seed(SEED) + i);
	}
	assert_true(cases_are_overridden() || nedits > 30);
}

/* With this seed, a partition brings words that don't fit the matrix below the grid. */
static void long_words_in_the_matrix__move_no_pane(void **state)
{
	(void)state;
	try_seed(20261233);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(keys__move_no_column_and_no_pane),
		cmocka_unit_test(long_words_in_the_matrix__move_no_pane),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
