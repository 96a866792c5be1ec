/*
 * grid_pane - the pane below the grid. Its blocks are the reasons of the selected line, the
 * problems, the forecast for the selection, and the weak spots.
 */
#include "ui/view/replicas/replicas_p.h"

#include "words/outcome_answer.h"
#include "words/reason_words.h"

#define ROOMY_PANE_H 12 /* has a blank row between a table and its labeled lines */

/* ---- answers that have to fit ---- */

static void lay_out(struct lines *ls, const struct ui *ui, struct answer_form *a, int width,
                    int indent)
{
	const bool is_roomy = ui_shows_grid(ui) && REPLICAS(ui)->layout.pane.h >= ROOMY_PANE_H &&
		!indent;

	lines_add_answer(ls, a, (struct answer_frame){
		.width = width, .indent = indent, .is_ascii = ui->ascii, .is_dense = !is_roomy});
}

/* How to check an assumption is only shown to somebody who has asked for the problems. */
static bool is_left_for_later(const struct ui *ui, const struct answer_line *line)
{
	return line->label == LABEL_ASSUMES && (line->is_detail || line->command) &&
	       ui->lower_half != HALF_PROBLEMS && ui->focus != VIEW_WHY;
}

/* If it needs more than `rows`, leaves out the labeled lines from `optional` on, the last first. */
static void write_answer(struct lines *ls, const struct ui *ui, const struct answer_form *whole,
                         int width, int indent, int rows, enum answer_label optional)
{
	const size_t first = ls->all.len;
	CLEANUP(vec_release) VEC(struct answer_line) kept = {0};
	struct answer_form a = *whole;

	VEC_EACH(line, &whole->lines)
		if (!is_left_for_later(ui, line))
			vec_push(&kept, *line);
	a.headline = NULL;
	a.lines.at = kept.at;
	a.lines.len = kept.len;
	for (;;) {
		ls->all.len = first;
		lay_out(ls, ui, &a, width, indent);
		if (ls->all.len - first <= (size_t)rows || !a.lines.len)
			return;
		const enum answer_label last = a.lines.at[a.lines.len - 1].label;

		if (last < optional || (a.lines.at[0].label == last && !a.rows.len))
			return;
		VEC_KEEP(line, &a.lines, line->label != last);
	}
}

/* Cuts the lines from `first` on to `rows`. The last one then says where the others are. */
static void cut_lines(struct lines *ls, const struct ui *ui, size_t first, int rows)
{
	const size_t n = ls->all.len - first;

	if (n <= (size_t)rows)
		return;
	ls->all.len = first + (size_t)(rows > 1 ? rows - 1 : larger(rows, 0));
	if (rows < 2)
		return;
	lines_begin(ls, NO_PLACE);
	if (ui_is_narrow(ui))
		lines_add_link(ls, link_to_command(ui, "why"), "More");
	else
		lines_addf(ls, INK_FAINT, "%zu more lines: %s %s to see all", n - (size_t)rows + 1,
		           ui_press_word(ui, "press"), ui_key(ui, "why"));
}

void write_problems(struct lines *ls, const struct ui *ui, int width, int rows)
{
	const size_t first = ls->all.len;

	if (!ui->report.is_complete && ui->report.worst > CONDITION_RUNNING)
		lines_start(ls, INK_FAINT, glyph(ui->ascii, GLYPH_PENDING));
	write_answer(ls, ui, &ui->report.answer, width, 0, rows, LABEL_PAUSES);
	cut_lines(ls, ui, first, rows);
}

/* ---- the other blocks ---- */

static void write_reasons(struct lines *ls, const struct ui *ui, int width, int rows)
{
	const struct replicas *v = REPLICAS(ui);
	const struct shown_line *line = selected_line(v);

	if (!line || !is_problem(condition_of_situation(situation_of_line(v, line))))
		return;
	const uint32_t shard = row_of_line(v, line)->first;
	CLEANUP(shard_why_release) struct shard_why why = explain_shard(ui->state, shard);
	CLEANUP(answer_release) struct answer_form a = {.model = ui->m};
	CLEANUP(reasons_release) struct reason_list reasons = {.why = &why};
	CLEANUP(sb_release) struct strbuf name = {0};
	const size_t first = ls->all.len;

	list_reasons(&reasons);
	answer_add_reasons(&a, &reasons);
	sb_add_shard_brief(&name, ui, shard);
	for (size_t i = 0; i < a.lines.len; i++)
		a.lines.at[i].subject = answer_text(&a, "{text %s}", sb_text(&name));
	lay_out(ls, ui, &a, width, 0);
	if (ls->all.len - first > (size_t)rows)
		ls->all.len = first + (size_t)rows;
}

/* Adds "billing would lose its last standby", if the selected column has one. */
static void write_last_reserve(struct lines *ls, const struct ui *ui)
{
	const struct replicas *v = REPLICAS(ui);
	const struct selected_step *o = &ui->step;

	if (o->typed || o->heals || o->actions.len != 1 ||
	    o->actions.at[0].place != v->columns.all.at[v->cursor.column])
		return;
	const struct last_reserve *r = &v->table.last_reserves[v->cursor.column];

	if (r->service == NO_SERVICE)
		return;
	CLEANUP(free_pointer) char *name = ui_clean(service_name(ui, r->service));

	lines_begin(ls, NO_PLACE);
	lines_addf(ls, INK_PLAIN, "  %s would lose its last %s", name, replica_state_words[r->state]);
}

static void write_forecast(struct lines *ls, const struct ui *ui, int width, int rows)
{
	const struct cached_forecast *f = forecast_of_selection(ui);
	const char *why_not = ui->forecasts.why_not;
	CLEANUP(sb_release) struct strbuf step = {0};
	const size_t first = ls->all.len;

	if (!has_selected_step(ui) || ui->forecasts_hidden || !REPLICAS(ui)->lines.len || rows < 1)
		return;
	if (ui->step.heals && !ui->step.typed && !(f && f->answer.headline))
		return;
	add_selected_step(&step, ui, width / 2);
	if (!all_is_up(ui) && !ui->step.heals && !ui->step.typed)
		sb_add(&step, " too");
	lines_start(ls, INK_FOCUS, sb_text(&step));
	if (!f || !f->answer.headline) {
		lines_addf(ls, INK_FAINT, why_not ? ": no forecast, %s" : " %s",
		           why_not ? why_not : glyph(ui->ascii, GLYPH_PENDING));
		return;
	}
	const uint32_t singles = count_harmed_services(ui, f, ROW_SINGLES);

	lines_addf(ls, INK_PLAIN, ", %s", f->answer.headline);
	if (singles && singles + count_harmed_services(ui, f, ROW_STOP) > 1)
		lines_addf(ls, INK_PLAIN, ". Of those that stop, %u %s a single replica", singles,
		           singles == 1 ? "has" : "have");
	lines_add(ls, INK_PLAIN, ".");
	rows -= (int)lines_wrap_last(ls, width);
	const size_t below = ls->all.len;

	write_answer(ls, ui, &f->answer, width, 2, larger(rows, 0), 0);
	write_last_reserve(ls, ui);
	if ((int)(ls->all.len - below) > rows)
		ls->all.len = first + (size_t)larger((int)(below - first) + rows, 1);
}

static void write_weak_block(struct lines *ls, const struct ui *ui, int width, int rows)
{
	const size_t first = ls->all.len;

	if (!all_is_up(ui) && ui->lower_half != HALF_PROBLEMS)
		return;
	write_weak_spots(ls, ui, width);
	if (ls->all.len - first > (size_t)rows) {
		const int whole = lines_whole_rows(ls, first, rows - 1);

		if (whole)
			cut_lines(ls, ui, first, whole + 1);
		else
			ls->all.len = first + (size_t)rows;
		return;
	}
	if (!ui->requirements.missed || ui->forecasts_hidden || ls->all.len - first >= (size_t)rows)
		return;
	lines_begin(ls, NO_PLACE);
	lines_addf(ls, INK_FAINT, "  %s %s for %s, or %s to move a replica yourself.",
	           ui_press_word(ui, "Press"), ui_key(ui, "suggest"),
	           ui->requirements.has_moves ? "a fix" : "options", ui_key(ui, "move"));
	if (lines_wrap_last(ls, width) > 1 && ls->all.len - first > (size_t)rows)
		ls->all.len = first + (size_t)rows;
}

/* ---- sharing the rows ---- */

typedef void write_block_fn(struct lines *ls, const struct ui *ui, int width, int rows);

enum { REASONS, PROBLEMS, FORECAST, WEAK_SPOTS, BLOCKS };
static write_block_fn *const writers[BLOCKS] = {
	write_reasons, write_problems, write_forecast, write_weak_block};

static int count_needed_rows(const struct ui *ui, write_block_fn *write, int width)
{
	CLEANUP(lines_release) struct lines scratch = {0};

	write(&scratch, ui, width, UI_MAX_H);
	return (int)scratch.all.len;
}

/*
 * In this order, each block gets up to so many rows. GAPS stands for the blank ones between them.
 */
enum { GAPS = BLOCKS, ALL_ROWS = UI_MAX_H };
static const struct claim_to_rows { int block, most; } claims[] = {
	{REASONS, 3}, {PROBLEMS, 4}, {FORECAST, 1}, {WEAK_SPOTS, 1}, {PROBLEMS, 6}, {WEAK_SPOTS, 2},
	{FORECAST, 3}, {GAPS, BLOCKS}, {REASONS, ALL_ROWS}, {PROBLEMS, 12},
	{FORECAST, 6}, {WEAK_SPOTS, 6}, {PROBLEMS, ALL_ROWS}, {FORECAST, ALL_ROWS},
	{WEAK_SPOTS, ALL_ROWS},
};

static void share_rows(const struct ui *ui, int width, int rows, int ret[BLOCKS + 1])
{
	int needed[BLOCKS + 1] = {[GAPS] = -1};

	for (int i = 0; i < BLOCKS; i++) {
		needed[i] = count_needed_rows(ui, writers[i], width);
		needed[GAPS] += needed[i] > 0;
	}
	/* a step back is the least news, so it only gets rows that nothing else needs */
	if (ui->step.heals && !ui->step.typed && needed[PROBLEMS] + 2 > rows && needed[FORECAST]) {
		needed[FORECAST] = 0;
		needed[GAPS]--;
	}
	ARRAY_EACH(claim, claims, COUNT_OF(claims)) {
		const int more = least(least(needed[claim->block], claim->most) - ret[claim->block], rows);

		ret[claim->block] += larger(more, 0);
		rows -= larger(more, 0);
	}
}

void write_grid_pane(struct ui *ui, int width, int rows)
{
	struct lines *ls = &REPLICAS(ui)->pane;
	int granted[BLOCKS + 1] = {0};

	share_rows(ui, width, rows, granted);
	lines_clear(ls);
	for (int i = 0; i < BLOCKS; i++) {
		if (!granted[i])
			continue;
		if (ls->all.len && granted[GAPS]-- > 0)
			lines_begin(ls, NO_PLACE);
		writers[i](ls, ui, width, granted[i]);
	}
}
