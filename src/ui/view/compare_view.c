/*
 * compare_view - compares the shards after two steps and explains the differences. Shows both maps
 * above the table if there is room.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/leaders.h"
#include "base/ascii.h"
#include "ui/view/condition_cells_p.h"
#include "words/phrases.h"
#include "words/unit_words.h"
#include "words/why_words.h"

enum { COL_SHARD, COL_FIRST, COL_SECOND, COLUMNS };
#define STEPS 2

struct compare {
	struct list list;
	uint32_t steps[STEPS];         /* numbers of the steps in the history */
	char names[STEPS][24];         /* "Step 4b": fourth step, on the second branch */
	char titles[STEPS][32];        /* "Step 4b, here" */
	struct history_cursor cursors[STEPS];
	struct ui *maps[STEPS];
	struct comparison changes;
	bool known;
	struct sheet_column columns[COLUMNS];
	struct sheet sheet;
};
#define COMPARE(of) VIEW_STATE(of, struct compare, VIEW_COMPARE)

/*
 * ---- maps of other states. Each has its own state, forecasts and view, and shares everything else
 * with the ui ----
 */

static struct ui *map_new(const struct ui *ui, struct state *s)
{
	struct ui *other = xcalloc(1, sizeof(*other));

	*other = *ui;
	other->state = s;
	other->present = (struct present){.version = 0};
	other->forecasts = (struct forecast_cache){.version = 0};
	present_init(other);
	other->own[VIEW_MAP] = xcalloc(1, ui->views[VIEW_MAP]->size);
	ui->views[VIEW_MAP]->start(other);
	return other;
}

/* Copies changes from the ui. */
static void map_renew(struct ui *other, const struct ui *ui)
{
	struct ui was = *other;

	*other = *ui;
	other->m = was.m;
	other->state = was.state;
	other->present = was.present;
	other->forecasts = was.forecasts;
	other->own[VIEW_MAP] = was.own[VIEW_MAP];
	present_update(other);
}

/* ---- choosing the steps ---- */

static void forget_comparison(struct compare *c)
{
	for (int i = 0; i < STEPS; i++) {
		if (c->maps[i]) {
			ui_release_view(c->maps[i], VIEW_MAP);
			present_release(c->maps[i]);
			forecasts_release(c->maps[i]);
		}
		free(c->maps[i]);
		c->maps[i] = NULL;
		history_cursor_release(&c->cursors[i]); /* frees the state of the map */
	}
	comparison_release(&c->changes);
	c->known = false;
	c->list = (struct list){0};
}

static void begin_comparison(struct ui *ui, uint32_t a, uint32_t b)
{
	struct compare *c = COMPARE(ui);

	forget_comparison(c);
	c->steps[0] = a;
	c->steps[1] = b;
	for (int i = 0; i < STEPS; i++) {
		CLEANUP(sb_release) struct strbuf name = {0};

		if (c->steps[i] == START) {
			sb_add(&name, "Start");
		} else {
			sb_add(&name, "Step ");
			sb_add_step_number(&name, ui, c->steps[i]);
		}
		snprintf(c->names[i], sizeof(c->names[i]), "%s", sb_text(&name));
		sb_add(&name, c->steps[i] == step_history_here(ui) ? ", here" : "");
		snprintf(c->titles[i], sizeof(c->titles[i]), "%s", sb_text(&name));
		history_cursor_go(ui, &c->cursors[i], c->steps[i]);
		c->maps[i] = map_new(ui, c->cursors[i].state);
	}
	comparison_begin(&c->changes, c->cursors[0].state, c->cursors[1].state, false);
}

static void compare_in_order(struct ui *ui, uint32_t a, uint32_t b)
{
	const struct history_step *x = step_history_step(ui, a), *y = step_history_step(ui, b);
	if (x->branch != y->branch ? x->branch < y->branch : x->number <= y->number)
		begin_comparison(ui, a, b);
	else
		begin_comparison(ui, b, a);
}

void compare_move(struct ui *ui, int by)
{
	uint32_t to[STEPS];
	bool moves = false;

	for (int i = 0; i < STEPS; i++) {
		uint32_t at = COMPARE(ui)->steps[i],
		         next = by < 0 ? step_history_step(ui, at)->before : step_history_next(ui, at);
		bool there = by < 0 ? at != START : next != START && !step_history_is_hidden(ui, next);

		to[i] = there ? next : at;
		moves |= there;
	}
	if (moves)
		begin_comparison(ui, to[0], to[1]);
	else
		ui_say(ui, by < 0 ? "both are at the start" : "both are at the end of their branch");
}

void compare_selected(struct ui *ui)
{
	uint32_t here = step_history_here(ui), other = timeline_selected(ui);

	if (step_history_is_hidden(ui, other)) {
		is_hidden_by_quiz(ui, "what this step did");
		return;
	}
	if (other != here)
		compare_in_order(ui, here, other);
	else if (here != START)
		compare_in_order(ui, step_history_step(ui, here)->before, here);
	else {
		ui_say(ui, "this is the start, and where you are: select a step to compare it with");
		return;
	}
	ui_toggle(ui, VIEW_COMPARE);
}

static bool compute_comparison(struct ui *ui, uint32_t *budget)
{
	struct compare *c = COMPARE(ui);
	bool more = comparison_continue(&c->changes, budget);

	c->known = !more;
	if (c->known)
		VEC_KEEP(d, &c->changes.all, !is_part_of_service(&ui->m->services[d->service]));
	for (int i = 0; i < STEPS && !more; i++)
		more = ui->views[VIEW_MAP]->work(c->maps[i], budget);
	return more;
}

void compare_add_steps(struct strbuf *sb, const struct ui *ui, int side)
{
	const struct state *s = COMPARE(ui)->cursors[side].state;

	for (size_t i = 0; i < state_position(s); i++) {
		sb_add(sb, i ? " then " : "");
		sb_add_step(sb, ui->m, state_step_at(s, i));
	}
}

/* ---- the table ---- */

static void add_compare_question(const struct ui *ui, struct strbuf *sb)
{
	const struct compare *c = COMPARE(ui);

	sb_add(sb, "What differs between ");
	for (int i = 0; i < STEPS; i++)
		sb_addf(sb, "%s%s%c%s", i ? " and " : "", c->steps[i] == START ? "the " : "",
		        ascii_lower(*c->names[i]), c->names[i] + 1);
	sb_addc(sb, '?');
}

static size_t count_change_rows(const struct ui *ui)
{
	return COMPARE(ui)->known ? COMPARE(ui)->changes.all.len : 0;
}

/* Returns the length of the common prefix of two names, up to its last separator. */
static size_t common_stem(const char *a, const char *b)
{
	size_t stem = 0;

	for (size_t i = 0; a[i] && a[i] == b[i]; i++)
		stem = strchr("-_./", a[i]) ? i : stem;
	return stem;
}

/* Adds "orders-1, -4", or "orders, 5 shards". */
static void add_changed_shards(struct strbuf *sb, const struct ui *ui, const struct shard_diff *d)
{
	CLEANUP(sb_release) struct strbuf first = {0}, second = {0};

	if (d->n > 2) {
		sb_add(sb, service_name(ui, d->service));
		sb_addf(sb, ", %u shards", d->n);
		return;
	}
	sb_add_shard_brief(&first, ui, d->first[0]);
	sb_add(sb, sb_text(&first));
	if (d->n == 1)
		return;
	sb_add_shard_brief(&second, ui, d->first[1]);
	sb_addf(sb, ", %s", sb_text(&second) + common_stem(sb_text(&first), sb_text(&second)));
}

/* Draws " DOWN ", or "no spare, LOST 1 s, pauses 9 s". */
static void put_shard_outcome(struct pen *p, const struct state *s, uint32_t shard)
{
	const struct situation now = situation_of_shard(s, shard);
	const struct model *m = engine_model(state_engine(s));
	CLEANUP(sb_release) struct strbuf pause = {0};
	const int left = p->x;

	put_situation(m, p, &now);
	if (now.outcome.rto && is_running(&now.outcome))
		sb_add_condition(&pause, m, CONDITION_PAUSE,
		                 &(struct condition_details){.pause = now.outcome.rto});
	pen_put_clause(p, left, INK_FAINT, sb_text(&pause));
}

static void draw_change_cell(const struct ui *ui, size_t row, int column, struct pen *p)
{
	const struct shard_diff *d = &COMPARE(ui)->changes.all.at[row];
	CLEANUP(sb_release) struct strbuf name = {0};

	if (column == COL_SHARD) {
		add_changed_shards(&name, ui, d);
		pen_put(p, INK_STRONG, sb_text(&name));
	} else {
		put_shard_outcome(p, COMPARE(ui)->cursors[column - COL_FIRST].state, d->first[0]);
	}
}

static void add_change_sentence(const struct ui *ui, size_t row, struct strbuf *sb)
{
	const struct compare *c = COMPARE(ui);
	const struct shard_diff *d = &c->changes.all.at[row];

	for (int i = 0; i < STEPS; i++) {
		const struct model *m = engine_model(state_engine(c->cursors[i].state));
		const struct leaders leaders = find_leaders(c->cursors[i].state, d->first[0]);

		sb_addf(sb, "%s%s: ", i ? " " : "", c->names[i]);
		if (d->moved && d->n == 1 && leaders.nknown == 1)
			sb_add_phrase(sb, m, "led by {place %u}; ",
			              shard_places(m, d->first[0])[leaders.known[0]]);
		CLEANUP(shard_why_release)
		struct shard_why why = explain_shard(c->cursors[i].state, d->first[0]);
		why_sentence(sb, &why);
		sb_addc(sb, '.');
	}
	for (int i = 0; i < STEPS; i++) {
		if (!state_position(c->cursors[i].state))
			continue;
		sb_addf(sb, " %s is after ", c->names[i]);
		compare_add_steps(sb, ui, i);
		sb_addc(sb, '.');
	}
}

static void add_no_changes_text(const struct ui *ui, struct strbuf *sb)
{
	if (COMPARE(ui)->known)
		sb_addf(sb, "All %s are the same in both.", shard_word(ui->m, true));
	else
		sb_addf(sb, "Comparing %s%s", shard_word(ui->m, true), glyph(ui->ascii, GLYPH_PENDING));
}

static const struct sheet *get_compare_sheet(const struct ui *ui)
{
	return &COMPARE(ui)->sheet;
}

/* ---- the view ---- */

#define MIN_W_FOR_MAPS 140
#define MIN_H_FOR_MAPS 30

/* Returns 0 if there is no room for both maps above the table. */
static int maps_height(struct rect r)
{
	return r.w >= MIN_W_FOR_MAPS && r.h >= MIN_H_FOR_MAPS ? r.h / 2 : 0;
}

static struct rect map_rect(struct rect r, int side)
{
	int half = r.w / 2;

	return (struct rect){r.x + 1 + side * half, r.y + 1, half - 2, maps_height(r) - 2};
}

static struct rect rect_below_maps(struct rect r)
{
	return (struct rect){r.x, r.y + maps_height(r), r.w, r.h - maps_height(r)};
}

static void update_compare(struct ui *ui, struct rect r)
{
	struct compare *c = COMPARE(ui);

	sheet_view_update(ui, rect_below_maps(r));
	for (int i = 0; i < STEPS && maps_height(r); i++) {
		map_renew(c->maps[i], ui);
		/* the replicas of the selected shard, or forecasts */
		c->maps[i]->mapped = c->list.cur < count_change_rows(ui)
		                             ? c->changes.all.at[c->list.cur].first[0] : NO_SHARD;
		ui->views[VIEW_MAP]->prepare(c->maps[i], map_rect(r, i));
	}
}

static void draw_compare(const struct ui *ui, struct grid *g, struct rect r, bool focused)
{
	for (int i = 0; i < STEPS && maps_height(r); i++) {
		struct rect map = map_rect(r, i);

		grid_put(g, map.x, map.y - 1, map.w, INK_STRONG, COMPARE(ui)->names[i]);
		ui->views[VIEW_MAP]->draw(COMPARE(ui)->maps[i], g, map, false);
	}
	sheet_view_draw(ui, g, rect_below_maps(r), focused);
}

static void init_compare(struct ui *ui)
{
	struct compare *c = COMPARE(ui);

	c->columns[COL_SHARD] = (struct sheet_column){"Shard", "Service", .max_cells = 40};
	c->columns[COL_FIRST] = (struct sheet_column){c->titles[0], .max_cells = 34};
	c->columns[COL_SECOND] = (struct sheet_column){
		c->titles[1], .max_cells = 34, .narrow = NARROW_BESIDE,
		.before = glyph(ui->ascii, GLYPH_THEN)};
	c->sheet = (struct sheet){
		.name = "Compare",
		.columns = c->columns,
		.ncolumns = COLUMNS,
		.add_question = add_compare_question,
		.rows = count_change_rows,
		.cell = draw_change_cell,
		.sentence = add_change_sentence,
		.add_empty_text = add_no_changes_text,
	};
}

static void release_compare(struct ui *ui)
{
	forget_comparison(COMPARE(ui));
}

const struct view compare_view = {
	.size = sizeof(struct compare),
	.start = init_compare,
	.release = release_compare,
	.choose_sheet = get_compare_sheet,
	.names = &sheet_row_names,
	.prepare = update_compare,
	.title = sheet_view_title,
	.draw = draw_compare,
	.work = compute_comparison,
};
