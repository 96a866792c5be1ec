/*
 * timeline_view - all steps of the session, with undone ones and other branches, and the headline
 * after each.
 */
#include "ui/view/view_p.h"

#include "base/prose.h"
#include "base/text.h"
#include "ui/core/ui_actions_p.h"
#include "words/vocabulary.h"

struct timeline {
	struct list list;
	VEC(uint32_t) rows; /* step numbers */
	uint64_t version;  /* version of the history that `rows` is for */
	uint32_t selected;
};
#define TIMELINE(of) VIEW_STATE(of, struct timeline, VIEW_TIMELINE)

uint32_t timeline_selected(const struct ui *ui)
{
	return TIMELINE(ui)->selected;
}

/* ---- rows, by branch ---- */

static size_t row_of_step(const struct ui *ui, uint32_t at)
{
	const struct timeline *t = TIMELINE(ui);
	size_t i = 0;

	while (i < t->rows.len && t->rows.at[i] != at)
		i++;
	return i < t->rows.len ? i : 0;
}

/* Updates the rows after a change of the history. The cursor stays on its step. */
static void update_timeline_rows(struct ui *ui)
{
	struct timeline *t = TIMELINE(ui);

	if (t->version == ui->history.version && t->rows.len)
		return;
	vec_clear(&t->rows);
	for (uint32_t b = 0; b < ui->history.branches; b++)
		for (uint32_t i = 0; i < ui->history.all.len; i++)
			if (step_history_step(ui, i)->branch == b && !step_history_step(ui, i)->dropped)
				vec_push(&TIMELINE(ui)->rows, i);
	t->version = ui->history.version;
	if (step_history_step(ui, t->selected)->dropped)
		t->selected = step_history_here(ui);
	list_follow(&t->list, t->rows.len, row_of_step(ui, t->selected));
}

void timeline_select(struct ui *ui, uint32_t at)
{
	update_timeline_rows(ui);
	TIMELINE(ui)->selected = at;
	list_go(&TIMELINE(ui)->list, row_of_step(ui, at));
}

/* Selects the step in the same row, if no step was dropped. */
static void inherit_timeline(struct ui *ui, const struct ui *other)
{
	const struct timeline *was = TIMELINE(other);

	update_timeline_rows(ui);
	if (TIMELINE(ui)->rows.len == was->rows.len && was->list.cur < was->rows.len)
		timeline_select(ui, TIMELINE(ui)->rows.at[was->list.cur]);
}

static void select_current_step(struct ui *ui)
{
	timeline_select(ui, step_history_here(ui));
}

static void select_step_at_cursor(struct ui *ui)
{
	struct timeline *t = TIMELINE(ui);

	t->selected = t->rows.at[t->list.cur];
}

static void move_timeline_cursor(struct ui *ui, long by)
{
	list_move(&TIMELINE(ui)->list, by);
	select_step_at_cursor(ui);
}

/* Selects a new step, unless the cursor is on an earlier step of the same line. */
static void follow_new_step(struct ui *ui, enum ui_moved how)
{
	uint32_t at = TIMELINE(ui)->selected;

	if (how <= UI_PLAYED && (!step_history_is_on_line(ui, at) ||
	                         step_history_step(ui, at)->number >= state_position(ui->state)))
		select_current_step(ui);
}

static void go_to_selected(struct ui *ui)
{
	uint32_t at = timeline_selected(ui);

	actions_go(ui, at);
	timeline_select(ui, at);
}

void timeline_branch(struct ui *ui)
{
	uint32_t at = timeline_selected(ui);

	go_to_selected(ui);
	size_t ahead = ui->history.line.len - step_history_step(ui, at)->number;
	step_history_set_line(ui, at, false);
	if (ahead)
		ui_say(ui, "new steps begin a branch; the %zu later %s on this one", ahead,
		       ahead == 1 ? "step stays" : "steps stay");
	else
		ui_say(ui, "this is the last step: new steps follow it");
}

void timeline_drop(struct ui *ui)
{
	uint32_t from = step_history_droppable(ui, timeline_selected(ui));

	if (from == START)
		return;
	struct question *q = &ui->question;
	q->delete_from = from;
	sb_add(&q->summary, "Branch deleted");
	sb_add_count(&q->cost, step_history_count_from(ui, from), "step", "steps");
	sb_addf(&q->text, "Delete the branch with its %s? This can't be undone.%s", sb_text(&q->cost),
	        ui->touch ? "" : " y/N");
}

/* ---- the steps in a single row ---- */

/* Adds "start", or step `i` of the line. */
static void add_step_of_line(struct strbuf *sb, const struct ui *ui, size_t i)
{
	sb_add_history_step(sb, ui, i ? ui->history.line.at[i - 1] : START);
}

#define SEPARATOR 3 /* cells between two steps */

/*
 * Returns the first step to show. Leaves out early steps if the current one wouldn't fit otherwise.
 */
static size_t first_visible_step(const struct ui *ui, int room)
{
	int dots = text_cells(glyph(ui->ascii, GLYPH_PENDING)) + SEPARATOR, left = room + SEPARATOR;
	size_t first = state_position(ui->state) + 1;

	for (int cells; first > 0; first--, left -= cells) {
		CLEANUP(sb_release) struct strbuf text = {0};

		add_step_of_line(&text, ui, first - 1);
		cells = least(text_cells(sb_text(&text)), ui->w) + SEPARATOR;
		if (cells > left - (first > 1 ? dots : 0))
			break;
	}
	return first <= state_position(ui->state) ? first : state_position(ui->state);
}

void timeline_draw_steps(const struct ui *ui, struct grid *g, struct rect r)
{
	struct pen p = pen_at(g, r.x, r.y, r.w);

	pen_skip(&p, 1);
	if (ui->history.branches > 1 && layout_has(&ui->layout, VIEW_TIMELINE)) { /* it names them */
		const struct step_history *st = &ui->history;
		CLEANUP(sb_release) struct strbuf name = {0};

		uint32_t last = st->line.len ? st->line.at[st->line.len - 1] : START;
		sb_add_branch(&name, step_history_step(ui, last)->branch, 'A');
		pen_putf(&p, STYLE_FOCUS, "branch %s: ", sb_text(&name));
	}
	size_t first = first_visible_step(ui, pen_room(&p));
	if (first)
		pen_putf(&p, STYLE_FAINT, "%s %s ", glyph(ui->ascii, GLYPH_PENDING),
		         glyph(ui->ascii, GLYPH_THEN));
	size_t here = state_position(ui->state);
	for (size_t i = first; i <= state_length(ui->state) && pen_room(&p) > 0; i++) {
		CLEANUP(sb_release) struct strbuf text = {0};

		if (i == here + 1) { /* "] redo " for an undone step, "] next: " for one of a scenario */
			uint32_t next = ui->history.line.at[state_position(ui->state)];
			bool taken = step_history_step(ui, next)->taken;

			pen_skip(&p, 3);
			if (!ui_is_narrow(ui)) {
				pen_put(&p, STYLE_KEY, ui_key(ui, "redo"));
				pen_skip(&p, 1);
			}
			pen_put(&p, STYLE_FAINT, taken ? "redo " : "next: ");
		} else if (i > first) {
			pen_putf(&p, STYLE_FAINT, " %s ", glyph(ui->ascii, GLYPH_THEN));
		}
		int x = p.x;
		add_step_of_line(&text, ui, i);
		pen_put(&p,
		        i > here  ? STYLE_FAINT :
		        i == here ? STYLE_STRONG :
		                    STYLE_PLAIN,
		        sb_text(&text));
		if (i < LINK_ROW - LINK_STEP)
			grid_link(g, x, p.y, p.x - x, (uint16_t)(LINK_STEP + i));
	}
}

/* ---- the layout ---- */

enum { NUMBER_W = 4 };

static int width_of_steps(int width)
{
	return width >= 100 ? 34 : 26;
}

static void update_timeline(struct ui *ui, struct rect r)
{
	struct timeline *t = TIMELINE(ui);

	update_timeline_rows(ui);
	list_resize_items(&t->list, t->rows.len, ui_is_narrow(ui) ? 2 : 0, r.h + ui_is_narrow(ui));
	if (ui->topic == ABOUT_STEP)
		select_step_at_cursor(ui);
	else
		select_current_step(ui);
}

/* ---- the rows ---- */

static void put_step_name(const struct ui *ui, struct pen *p, uint32_t at)
{
	const struct history_step *s = step_history_step(ui, at);
	bool here = at == step_history_here(ui);
	bool taken = step_history_is_on_line(ui, at) && s->number < state_position(ui->state);
	CLEANUP(sb_release) struct strbuf text = {0}, number = {0}, remark = {0};

	sb_add_step_number(&number, ui, at);
	if (here) {
		sb_add(&remark, "  here");
	} else if (s->branch && step_history_step(ui, s->before)->branch != s->branch) {
		/* the first step of a branch gets the step that it follows */
		sb_add(&remark, "  after step ");
		sb_add_step_number(&remark, ui, s->before);
	}
	pen_left(p, NUMBER_W, STYLE_FAINT, sb_text(&number));
	sb_add_history_step(&text, ui, at);
	int room = pen_room(p) - text_cells(sb_text(&remark));
	if (room < 8 && !here) {
		sb_clear(&remark);
		room = pen_room(p);
	}
	CLEANUP(free_pointer) char *name = name_fit(sb_text(&text), room, ui->ascii);
	pen_put(p, here ? STYLE_STRONG : taken || at == START ? STYLE_PLAIN : STYLE_FAINT, name);
	pen_put(p, here ? STYLE_FOCUS : STYLE_FAINT, sb_text(&remark));
}

/* ---- the table ---- */

/* Ends a headline that is too long after its last clause that fits. */
static void put_whole_clauses(struct pen *p, enum text_style style, const char *headline)
{
	static const char rest[] = " (+ more)";
	size_t len = text_fit(headline, larger(pen_room(p) - text_cells(rest), 0));
	CLEANUP(sb_release) struct strbuf start = {0};

	while (len && headline[len] != ';' && strncmp(headline + len, " and ", strlen(" and ")) != 0)
		len--;
	if (!len || text_cells(headline) <= pen_room(p)) {
		pen_put(p, style, headline);
		return;
	}
	sb_addn(&start, headline, len);
	sb_add(&start, rest);
	pen_put(p, style, sb_text(&start));
}

static void draw_step_cell(const struct ui *ui, size_t at, int column, struct pen *p)
{
	const struct step_result *result = &step_history_step(ui, (uint32_t)at)->result;
	const enum tone tone = result->is_open ? TONE_WARNING : health_terms[result->worst].tone;

	if (!column)
		put_step_name(ui, p, (uint32_t)at);
	else if (!result->headline || step_history_is_hidden(ui, (uint32_t)at))
		pen_put(p, STYLE_FAINT, glyph(ui->ascii, GLYPH_PENDING));
	else
		put_whole_clauses(p, style_of_tone(tone), result->headline);
}

static void draw_timeline(const struct ui *ui, struct grid *g, struct rect r, bool focused)
{
	const struct timeline *t = TIMELINE(ui);
	const struct ui_table_column columns[] = {
		{"Step", .cells = width_of_steps(r.w), .shortens = true},
		{"Result", .cells = larger(r.w - width_of_steps(r.w) - 3, 1), .shortens = true}};
	const struct ui_table table = {.columns = columns,
	                               .ncolumns = COUNT_OF(columns),
	                               .ids = t->rows.at,
	                               .cell = draw_step_cell};

	(void)focused;
	ui_table_draw_rows(ui, &table, &t->list, g, ui_is_narrow(ui) ? rect_with_title(r) : r,
	                   !ui_is_narrow(ui));
}

/* Needs a row for each step. The details of the selected step use the rest of the space. */
static uint32_t count_timeline_rows(const struct ui *ui)
{
	size_t n = TIMELINE(ui)->rows.len;

	/* on narrow screens, the first row is that of the title */
	return (uint32_t)(ui_is_narrow(ui) && n ? 2 * n - 1 : n);
}

static bool compute_timeline(struct ui *ui, uint32_t *budget)
{
	return layout_has(&ui->layout, VIEW_TIMELINE) && step_results_work(ui, budget);
}

const struct view timeline_view = {
	.size = sizeof(struct timeline),
	.inherit = inherit_timeline,
	.start = select_current_step,
	.owns = {offsetof(struct timeline, rows)},
	.prepare = update_timeline,
	.draw = draw_timeline,
	.rows = count_timeline_rows,
	.work = compute_timeline,
	.move = move_timeline_cursor,
	.enter = go_to_selected,
	.focused = select_current_step,
	.moved = follow_new_step,
};
