/* steps_row - the row above the keys: the steps so far, a hint, a message, or the prompt. */
#include "ui/ui_p.h"

#include <string.h>

#include "base/prose.h"
#include "base/text.h"
#include "ui/view/edit/edit_p.h"
#include "ui/view/view_p.h"
#include "words/edit_words.h"

/* ---- the message ---- */

/*
 * Draws a message in the row of steps. A longer one extends into the rows above, and never
 * covers the keys.
 */
static void put_notice(const struct ui *ui, struct grid *g, const char *text)
{
	CLEANUP(lines_release) struct lines ls = {0};
	struct rect r = {1, 0, g->w - 2, 0};
	int steps_y = ui->layout.steps_y;

	lines_wrap(&ls, STYLE_NOTICE, 0, r.w, text);
	r.h = least((int)ls.all.len, ui->layout.keys_y);
	r.y = larger(steps_y + 1 - r.h, 0);
	for (int y = r.y; y < r.y + r.h; y++)
		grid_fill(g, 0, y, g->w, STYLE_PLAIN, " ");
	lines_put(&ls, 0, g, r);
}

/* ---- the row of steps ---- */

static void add_hint_at_sessions(struct strbuf *sb, const struct ui *ui)
{
	if (ui->journal && ui->journal->knows_file) {
		sb_addf(sb, " To resume an earlier session, press %s.", ui_key(ui, "explorations"));
	} else if (ui->m->nscenarios) {
		sb_add(sb, " The file has ");
		sb_add_count(sb, ui->m->nscenarios, "scenario", "scenarios");
		sb_addf(sb, ": press %s.", ui_key(ui, "explorations"));
	}
}

static void put_first_steps_hint(const struct ui *ui, struct pen *p)
{
	CLEANUP(sb_release) struct strbuf hint = {0};

	pen_put(p, STYLE_FAINT, ui->live ? "Your cluster isn't touched." : "Nothing real is touched.");
	add_hint_at_sessions(&hint, ui);
	if (text_cells(sb_text(&hint)) <= pen_room(p))
		pen_put(p, STYLE_FAINT, sb_text(&hint));
}

static void put_last_edit(const struct ui *ui, struct pen *p)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_add_group_words(&text, ui->m, ui_edits(ui), ui_edits(ui)->made - 1);
	pen_put(p, STYLE_FAINT, "Last edit: ");
	pen_put(p, STYLE_STRONG, sb_text(&text));
}

/* It closes the pane above it with a line. */
static void put_steps(const struct ui *ui, struct grid *g)
{
	const char *line = g->ascii ? "-" : "─";
	struct pen p = pen_at(g, 3, ui->layout.steps_y, g->w - 4);
	int end = p.end;

	if (state_length(ui->state))
		timeline_draw_steps(ui, g, (struct rect){p.x - 1, p.y, pen_room(&p) + 1, 1});
	else if (ui_edits(ui)->made)
		put_last_edit(ui, &p);
	else if (move_is_pending(ui))
		pen_putf(&p, STYLE_FAINT, "Nothing is written before you save.");
	else
		put_first_steps_hint(ui, &p);
	while (end > 3 && grid_is_blank(g, end - 1, p.y, 1))
		end--;
	grid_put(g, 1, p.y, 1, STYLE_FRAME, line);
	grid_fill(g, end + 1, p.y, p.end - end - 1, STYLE_FRAME, line);
}

bool sb_add_current_message(struct strbuf *sb, const struct ui *ui)
{
	size_t before = sb->len;

	if (ui->question.text.len)
		sb_add(sb, sb_text(&ui->question.text));
	else if (sql_view_is_running(ui) && !ui->message.len)
		sb_addf(sb, "asking: %s ends it", ui_key(ui, "back"));
	else
		sb_add(sb, sb_text(&ui->message));
	if (sb->len && ui->notice.len)
		sb_add(sb, "; ");
	sb_add(sb, sb_text(&ui->notice));
	return sb->len > before;
}

void put_bottom(const struct ui *ui, struct grid *g)
{
	CLEANUP(sb_release) struct strbuf said = {0};

	if (prompt_is_open(ui)) {
		prompt_draw(ui, g);
		return;
	}
	key_bar_draw(ui, g);
	sb_add_current_message(&said, ui);
	if (said.len)
		put_notice(ui, g, sb_text(&said));
	else if (ui->open == VIEW_NONE || !ui->views[ui->open]->whole)
		put_steps(ui, g);
}
