/* title_row - the top row: the title of the file, and the tabs. */
#include "ui/ui_p.h"

#include <string.h>

#include "base/text.h"
#include "ui/core/core_p.h"

/* ---- title and tabs ---- */

/* Returns the cells of a tab and the blanks beside it. `brief`: only the open one is shown. */
static int tab_cells(const struct ui *ui, const struct tab *t, bool brief)
{
	return !brief || ui_open_tab(ui) == t->view ? 2 + text_cells(t->name) : 0;
}

int cells_of_tabs(const struct ui *ui, bool brief)
{
	int cells = 0;

	ARRAY_EACH(t, tabs, TABS)
		cells += tab_cells(ui, t, brief);
	return cells;
}

void put_tabs(const struct ui *ui, struct grid *g, bool brief)
{
	int x = g->w - cells_of_tabs(ui, brief) - 1;

	ARRAY_EACH(t, tabs, TABS) {
		int cells = tab_cells(ui, t, brief);
		struct pen p = pen_at(g, x, 0, cells);

		pen_putf(&p, ui_open_tab(ui) == t->view ? STYLE_CHOSEN : STYLE_FAINT, " %s ", t->name);
		ui_link_command(ui, g, x, 0, cells, brief ? "next-panel" : t->command);
		x += cells;
	}
}

#define MIN_CUT_TITLE_W 8 /* beside a label, which is never shortened */

void put_title(const struct ui *ui, struct pen *p)
{
	const char *title = *ui->m->title ? ui->m->title : ui->name;
	CLEANUP(sb_release) struct strbuf note = {0};

	sb_add_file_label(&note, ui);
	if (ui->lasting.forecasts_hidden)
		sb_addf(&note, "%s%s (%s: off)", note.len ? "; " : "",
		        pen_room(p) < 22 ? "quiz" : "quiz mode", ui_key(ui, "predict"));
	const int room = pen_room(p) - (note.len ? 3 + text_cells(sb_text(&note)) : 0);

	if (room >= least(text_cells(title), MIN_CUT_TITLE_W)) {
		pen_skip(p, grid_put(p->g, p->x, p->y, room, STYLE_STRONG, title));
		pen_skip(p, note.len ? 3 : 0);
	}
	pen_put(p, ui->lasting.forecasts_hidden ? STYLE_FOCUS : STYLE_AT_RISK, sb_text(&note));
	if (!note.len && pen_room(p) >= 13)
		pen_put(p, STYLE_STRONG, " (simulation)");
}

/* ---- title and tabs on narrow screens ---- */

#define MIN_TITLE_W 20 /* beside the tabs; with less room, only the open tab is shown */

/* Draws " Replicas  Map │ Shards │ Timeline ". `named`: this is the row with the names. */
static void put_tab_row(const struct ui *ui, struct grid *g, int y, bool named)
{
	const char *bar = g->ascii ? "|" : "│";
	bool has_bars = g->w >= cells_of_tabs(ui, false) + TABS - 1;
	struct pen p = pen_at(g, 0, y, g->w);

	for (size_t i = 0; i < TABS; i++) {
		bool open = ui_open_tab(ui) == tabs[i].view;

		if (has_bars && i)
			pen_put(&p, STYLE_FAINT, open || ui_open_tab(ui) == tabs[i - 1].view ? " " : bar);
		int x = p.x;

		pen_putf(&p, open ? STYLE_CHOSEN : STYLE_FAINT, " %-*s ", text_cells(tabs[i].name),
		         named ? tabs[i].name : "");
		if (!open || ui->open == VIEW_NONE) /* a second tap doesn't close the view */
			ui_link_command(ui, g, x, y, p.x - x, tabs[i].command);
	}
}

void put_narrow_top(const struct ui *ui, struct grid *g)
{
	bool brief = g->w - cells_of_tabs(ui, false) < MIN_TITLE_W;
	int room = g->w - 2 - (ui->layout.tabs_y ? 0 : cells_of_tabs(ui, brief));
	const char *text = *ui->m->title ? ui->m->title : ui->name;
	CLEANUP(sb_release) struct strbuf title = {0}, label = {0};
	struct pen p = pen_at(g, 1, 0, room);

	const struct layout *l = &ui->layout;
	for (int y = l->tabs_y - l->tabs_pad; l->tabs_y && y <= l->tabs_y + l->tabs_pad; y++)
		put_tab_row(ui, g, y, y == l->tabs_y);
	if (!l->tabs_y)
		put_tabs(ui, g, brief);
	sb_add_clean(&title, text, strlen(text));
	sb_add_file_label(&label, ui);
	if (ui->lasting.forecasts_hidden || label.len || text_cells(sb_text(&title)) <= room) {
		put_title(ui, &p);
	} else {
		size_t end = text_fit(sb_text(&title), room - 1), word = end;

		while (word && title.text[word] != ' ')
			word--;
		pen_putf(&p, STYLE_STRONG, "%.*s%s", (int)(word ? word : end), title.text,
		         g->ascii ? "." : "…");
	}
	ui_link_command(ui, g, 1, 0, room, "about");
}
