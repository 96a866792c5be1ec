/* compare_view - compares the shards after two steps, and explains the differences. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/whatif/comparison.h"
#include "analysis/whatif/leaders.h"
#include "analysis/whatif/outcome_table.h"
#include "base/ascii.h"
#include "base/text.h"
#include "output/words/phrases.h"
#include "output/words/unit_words.h"
#include "output/words/why_words.h"
#include "ui/view/view_p.h"

enum { COL_COMPARED_SHARD, COL_FIRST, COL_SECOND, COMPARISON_COLUMNS };
#define STEPS 2

struct compare {
	struct list list;
	uint32_t steps[STEPS];         /* numbers of the steps in the history */
	char names[STEPS][24];         /* "Step 4b": fourth step, on the second branch */
	char titles[STEPS][32];        /* "Step 4b, here" */
	struct history_cursor cursors[STEPS];
	struct comparison changes;
	bool known;
	struct ui_table_column columns[COMPARISON_COLUMNS];
	struct ui_table table;
};
#define COMPARE(of) VIEW_STATE(of, struct compare, VIEW_COMPARE)

/* ---- choosing the steps ---- */

static void forget_comparison(struct compare *c)
{
	for (int i = 0; i < STEPS; i++)
		history_cursor_release(&c->cursors[i]);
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
	}
	comparison_begin(&c->changes, c->cursors[0].state, c->cursors[1].state);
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

static const struct step_result *result_of_side(const struct ui *ui, int side)
{
	return &step_history_step(ui, COMPARE(ui)->steps[side])->result;
}

static bool compute_comparison(struct ui *ui, uint32_t *budget)
{
	struct compare *c = COMPARE(ui);
	bool more = comparison_continue(&c->changes, budget) || step_results_work(ui, budget);

	c->known = !more && result_of_side(ui, 0)->headline && result_of_side(ui, 1)->headline;
	if (c->known)
		VEC_KEEP(d, &c->changes.all, !service_is_part(&ui->m->services[d->service]));
	return more;
}

const struct state *compare_state(const struct ui *ui, int side)
{
	return COMPARE(ui)->cursors[side].state;
}

static void compare_add_steps(struct strbuf *sb, const struct ui *ui, int side)
{
	const struct state *s = compare_state(ui, side);

	for (size_t i = 0; i < state_position(s); i++) {
		sb_add(sb, i ? " then " : "");
		sb_add_step_as_typed(sb, ui->m, state_step_at(s, i));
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
static void add_changed_shards(struct strbuf *sb, const struct ui *ui, size_t row)
{
	const struct shard_diff *d = &COMPARE(ui)->changes.all.at[row];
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

/* Returns "DOWN", or "no spare, LOST 1 s, pauses 9 s". */
static struct verdict verdict_of_side(struct arena *arena, const struct ui *ui, int side,
                                      uint32_t shard)
{
	struct shard_snapshot now = snapshot_of_shard(compare_state(ui, side), shard);
	const unknown_bits *doubts = result_of_side(ui, side)->doubts;

	if (shard_is_cut_off(compare_state(ui, side), shard))
		now.flags |= SHARD_CUT_OFF;
	struct verdict_subject subject = {
		health_of_one_shard(&now), doubts && doubts[shard] && !ui->lasting.forecasts_hidden, NULL};
	struct verdict v = verdict_of_present(arena, ui, &subject);

	subject.now.pause = now.outcome.rto;
	verdict_add_detail(&v, pause_detail(arena, ui->m, &subject.now));
	return v;
}

static void draw_change_cell(const struct ui *ui, size_t row, int column, struct pen *p)
{
	const struct shard_diff *d = &COMPARE(ui)->changes.all.at[row];
	CLEANUP(arena_release) struct arena arena = {0};

	if (column == COL_COMPARED_SHARD) {
		pen_put(p, STYLE_STRONG,
		        fit_row_name(&arena, ui, &COMPARE(ui)->list, row, add_changed_shards, pen_room(p)));
		return;
	}
	const struct verdict v = verdict_of_side(&arena, ui, column - COL_FIRST, d->first[0]);

	put_verdict(ui, p, &v);
}

/* Sizes both columns for the states and losses of all rows that the screen can have. */
static void arrange_compare(struct ui *ui)
{
	struct compare *c = COMPARE(ui);
	const size_t first = c->list.cur - MIN(c->list.cur, (size_t)ui->h);
	const size_t end = MIN(count_change_rows(ui), c->list.cur + (size_t)ui->h);
	CLEANUP(arena_release) struct arena arena = {0};

	for (int side = 0; side < STEPS; side++) {
		int *cells = &c->columns[COL_FIRST + side].max_cells;

		*cells = text_cells(c->titles[side]);
		for (size_t row = first; row < end; row++) {
			const struct verdict v = verdict_of_side(&arena, ui, side,
			                                         c->changes.all.at[row].first[0]);

			*cells = larger(*cells, least_verdict_width(&v));
		}
	}
}

static void add_change_sentence(const struct ui *ui, size_t row, struct strbuf *sb)
{
	const struct compare *c = COMPARE(ui);
	const struct shard_diff *d = &c->changes.all.at[row];

	for (int i = 0; i < STEPS; i++) {
		const struct model *m = engine_model(state_engine(c->cursors[i].state));
		const struct leaders leaders = leaders_find(c->cursors[i].state, d->first[0]);

		sb_addf(sb, "%s%s: ", i ? " " : "", c->names[i]);
		if (d->moved && d->n == 1 && leaders.nknown == 1)
			sb_add_phrase(sb, m, "led by {place %u}; ",
			              shard_places(m, d->first[0])[leaders.known[0]]);
		CLEANUP(shard_why_release)
		struct shard_why why = state_explain_closest_side(c->cursors[i].state, d->first[0]);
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

static const struct ui_table *get_compare_table(const struct ui *ui)
{
	return &COMPARE(ui)->table;
}

/* ---- the view ---- */

static void init_compare(struct ui *ui)
{
	struct compare *c = COMPARE(ui);

	c->columns[COL_COMPARED_SHARD] = (struct ui_table_column){"Shard", "Service", .max_cells = 40};
	c->columns[COL_FIRST] = (struct ui_table_column){.title = c->titles[0]};
	c->columns[COL_SECOND] = (struct ui_table_column){c->titles[1], .narrow = NARROW_BESIDE,
	                                                  .before = glyph(ui->ascii, GLYPH_THEN)};
	c->table = (struct ui_table){
		.name = "Compare",
		.columns = c->columns,
		.ncolumns = COMPARISON_COLUMNS,
		.add_question = add_compare_question,
		.rows = count_change_rows,
		.cell = draw_change_cell,
		.sentence = add_change_sentence,
		.add_empty_text = add_no_changes_text,
		.keeps_words = true,
	};
}

/* Compares the same steps in the new placement. The view closes if one no longer applies. */
static void inherit_compare(struct ui *ui, const struct ui *before)
{
	uint32_t a = COMPARE(before)->steps[0], b = COMPARE(before)->steps[1];

	if (before->open != VIEW_COMPARE || !step_history_translate(ui, before, &a) ||
	    !step_history_translate(ui, before, &b))
		return;
	begin_comparison(ui, a, b);
	ui_toggle(ui, VIEW_COMPARE);
}

static void release_compare(struct ui *ui)
{
	forget_comparison(COMPARE(ui));
}

const struct view compare_view = {
	.size = sizeof(struct compare),
	.start = init_compare,
	.release = release_compare,
	.inherit = inherit_compare,
	.choose_table = get_compare_table,
	UI_TABLE_VIEW,
	.arrange = arrange_compare,
	.work = compute_comparison,
};
