/*
 * layout - rows of each part of the screen at every size. A view gets as many rows as its content
 * needs, and details about the selection are below it.
 */
#include "ui/core/core_p.h"

#include <limits.h>

#include "model/shown_services.h"

enum {
	FULL_H = 20,      /* smaller screens show a view and little else */
	DETAILS_H = 8,    /* rows that a list leaves for details about the selection */
	NARROW_DETAILS_H = 12,
	MAX_SERVICES = 6, /* maximum of services in the table if rows are scarce */
	NARROW_HEADLINE_H = 2,
	PROBLEMS_SCREEN = 30, /* shown on screens with at least this many rows */
	FEW_SERVICES = 6,
};

/* Blank rows between blocks. */
struct blanks { int below_title, above_view, above_table, above_signs; };

/* ---- the view and the blocks below it ---- */

/* Returns the rows for the whole content of the view, including its title. */
static int rows_for_all(const struct ui *ui, enum view_id panel)
{
	const struct view *v = ui->views[ui_in_panel(ui, panel)];
	uint32_t rows = v->rows && !ui->is_measuring ? v->rows(ui) : INT_MAX;

	return rows < INT_MAX - 1 ? (int)rows + !v->untitled : INT_MAX;
}

static int rows_of_table(const struct ui *ui, int max_services)
{
	int services = least((int)model_count_shown_services(ui->m), max_services);

	return services ? services + 1 : 0;
}

/* Returns the rows for the view. `least` rows and the gap stay free below it. */
static int rows_for_view(const struct rect *body, int wanted, int least, int gap)
{
	int room = body->h - (least ? least + gap : 0);

	return room < wanted ? room : wanted;
}

/* Lists mark a row in the first column of the screen. Other views start in the second column. */
static struct rect skip_marker_column(const struct ui *ui, enum view_id panel, struct rect r)
{
	int marker = ui->views[ui_in_panel(ui, panel)]->untitled;

	return (struct rect){r.x + marker, r.y, r.w - marker, r.h};
}

/* Takes up to `h` rows for the next block. A block needs at least two rows. */
static struct rect next_block(struct rect *free, int h, int gap)
{
	struct rect r = {free->x, free->y + gap, free->w, least(h, free->h - gap)};

	if (r.h < 2)
		return (struct rect){.h = 0};
	free->y += gap + r.h;
	free->h -= gap + r.h;
	return r;
}

static void layout_domains(struct layout *l, const struct ui *ui, int gap)
{
	struct rect r = l->body;
	int h = rows_for_view(&r, rows_for_all(ui, VIEW_DOMAINS), rows_of_table(ui, MAX_SERVICES), gap);

	l->panel[VIEW_DOMAINS] = skip_marker_column(ui, VIEW_DOMAINS, (struct rect){r.x, r.y, r.w, h});
	/* all rows below the map are about this shard */
	if (ui->domains == VIEW_MAP && ui->mapped != NO_SHARD) {
		l->panel[VIEW_DETAILS] = (struct rect){r.x, r.y + h, r.w, r.h - h};
		return;
	}
	struct rect free = {r.x + 1, r.y + h, r.w - 1, r.h - h};
	l->table = next_block(&free, rows_of_table(ui, MAX_SERVICES), gap);
	if (ui->h >= PROBLEMS_SCREEN)
		l->problems = next_block(&free, ui->views[VIEW_DETAILS]->summary_rows(ui, free.w), gap);
	/* the table of services extends into rows that are still free */
	int more = least(free.h, rows_of_table(ui, INT_MAX - 1) - l->table.h);
	if (!l->table.h || free.h <= 0)
		return;
	l->drain = ui->w < TWO_FORECASTS_W && free.h > more; /* a row, if there is no column for it */
	more += l->drain;
	l->table.h += more;
	l->problems.y += more;
}

static void layout_list(struct layout *l, const struct ui *ui, enum view_id focus, int gap)
{
	struct rect r = l->body;
	int details = ui_is_narrow(ui) ? NARROW_DETAILS_H : DETAILS_H;
	int h =
		rows_for_view(&r, rows_for_all(ui, focus), r.h >= 2 * details ? details : r.h / 3, gap);

	l->panel[focus] = (struct rect){r.x, r.y, r.w, h};
	l->panel[VIEW_DETAILS] = (struct rect){r.x, r.y + h, r.w, r.h - h};
	if (l->panel[VIEW_DETAILS].h < 2)
		l->panel[VIEW_DETAILS].h = 0;
}

/* ---- narrow screens ---- */

#define TABS_W 44         /* minimum screen width for names of all tabs */

/* Returns the rows for the forecasts of the selected box, which don't depend on the selection. */
static int rows_of_forecasts(const struct ui *ui, bool *ret_drain)
{
	const int most = 1 + 2 * (ui->h >= SHORT_H) + 2 * (ui->h >= ROOMY_H);
	const int services = least((int)model_count_shown_services(ui->m), most);

	*ret_drain = services && ui->h >= ROOMY_H;
	return services ? 1 + services * (ui_has_long_names(ui) ? 2 : 1) + 2 * *ret_drain
	                : 0;
}

static void add_problems(struct layout *l, const struct ui *ui, int gap)
{
	int h = ui->views[VIEW_DETAILS]->summary_rows(ui, ui->w - 2);

	if (!h)
		return;
	l->problems = (struct rect){1, l->content_h + gap, ui->w - 2, h};
	l->content_h += gap + h;
}

/* The map and the blocks below it can be taller than the window. */
static void layout_narrow_map(struct layout *l, const struct ui *ui, int gap)
{
	bool has_question = ui->h >= SHORT_H && !ui->forecasts_hidden && ui->mapped == NO_SHARD;
	int y = 1 + l->sentences + gap;

	l->question_y = has_question ? y : 0;
	y += has_question;
	/* The map keeps its form when a step changes the rows of the headline. */
	l->map_room = l->window.h - (has_question + 2 * gap + NARROW_HEADLINE_H);
	int h = least(rows_for_all(ui, VIEW_DOMAINS), 3 * l->window.h);
	l->panel[VIEW_DOMAINS] = (struct rect){1, y, ui->w - 2, h};
	l->content_h = y + h;
	if (ui->mapped != NO_SHARD) {
		l->panel[VIEW_DETAILS] = (struct rect){0, l->content_h, ui->w - 1, l->window.h};
		l->content_h += l->window.h;
	} else if (ui->h >= SHORT_H) {
		add_problems(l, ui, gap);
	}
	if (l->content_h < l->window.h)
		l->content_h = l->window.h;
}

static void layout_narrow(struct layout *l, const struct ui *ui, enum view_id focus)
{
	int gap = ui->h >= ROOMY_H, bottom = l->steps_y - gap;
	const bool is_fixed = ui_shows_grid(ui) && ui->h >= SHORT_H;
	const int headline = larger((int)ui->sentences.all.len, is_fixed ? NARROW_HEADLINE_H : 1);
	bool has_tabs = ui->h >= SHORT_H && ui->w >= TABS_W;
	l->tabs_pad = has_tabs && ui->touch ? FINGER_H / 2 : 0;
	l->tabs_y = has_tabs ? 1 + l->tabs_pad : 0;
	int top = 1 + has_tabs + 2 * l->tabs_pad + gap;
	if (focus == VIEW_DOMAINS && ui->open == VIEW_NONE && ui->mapped == NO_SHARD &&
	    ui->domains != VIEW_REPLICAS) {
		int forecasts = rows_of_forecasts(ui, &l->drain);
		l->table = (struct rect){1, bottom - forecasts, ui->w - 2, forecasts};
		bottom -= forecasts + (ui->h >= SHORT_H);
	}
	l->window = (struct rect){0, top, ui->w, bottom - top};
	l->content_h = l->window.h;
	l->headline_y = 0;
	l->sentences = headline - 1;
	l->body = (struct rect){0, headline + gap, ui->w - 1, l->window.h - headline - gap};
	if (focus == VIEW_DOMAINS && ui->domains == VIEW_MAP && ui->open == VIEW_NONE) {
		layout_narrow_map(l, ui, gap);
	} else if (focus == VIEW_DOMAINS || focus == VIEW_DETAILS || ui->h < SHORT_H) {
		l->panel[focus] = skip_marker_column(ui, focus, l->body);
	} else {
		layout_list(l, ui, focus, gap);
	}
}

void layout_make(struct layout *l, const struct ui *ui, enum view_id focus)
{
	/* services come before blank rows */
	const bool is_airy = ui->h >= ROOMY_H ||
	                     (ui->h >= SHORT_H && model_count_own_services(ui->m) <= FEW_SERVICES);
	struct blanks blank = {
		.above_table = ui->h >= 22, .above_signs = ui->h >= 29,
		.above_view = is_airy, .below_title = is_airy,
	};

	*l = (struct layout){.kind = ui->w < UI_MIN_W || ui->h < UI_MIN_H ? LAYOUT_TINY
	                             : ui->w < FULL_W                     ? LAYOUT_NARROW
	                             : ui->h < FULL_H                     ? LAYOUT_SMALL
	                                                                  : LAYOUT_FULL};
	if (l->kind != LAYOUT_FULL)
		blank = (struct blanks){0};
	l->headline_y = 1 + blank.below_title;
	int top = l->headline_y + 1 + blank.above_view;
	bool has_grid = focus == VIEW_DOMAINS && ui->domains == VIEW_REPLICAS;
	l->legend_gap = blank.above_signs;
	l->keys_y = ui->h - 1;
	l->steps_y = l->keys_y - 1;
	l->body = (struct rect){0, top, ui->w - 1, l->steps_y - top};
	if (l->kind == LAYOUT_NARROW)
		layout_narrow(l, ui, focus);
	else if (l->kind != LAYOUT_TINY) {
		if (l->kind == LAYOUT_SMALL || focus == VIEW_DETAILS || has_grid)
			l->panel[focus] = skip_marker_column(ui, focus, l->body);
		else if (focus == VIEW_DOMAINS)
			layout_domains(l, ui, blank.above_table);
		else
			layout_list(l, ui, focus, blank.above_table);
	}
}

struct layout layout_for_map(struct ui *ui)
{
	enum view_id was = ui->domains;
	struct layout l;

	ui->domains = VIEW_MAP;
	ui->is_measuring = true;
	layout_make(&l, ui, VIEW_DOMAINS);
	ui->is_measuring = false;
	ui->domains = was;
	return l;
}

bool scroll_by(struct ui *ui, int rows)
{
	const struct layout *l = &ui->layout;

	if (!l->window.h || l->content_h <= l->window.h || ui->open != VIEW_NONE)
		return false;
	ui->scrolled += rows;
	return true;
}

struct rect panel_inside(const struct ui *ui, enum view_id panel)
{
	struct rect r = ui->layout.panel[panel];

	return ui->views[ui_in_panel(ui, panel)]->untitled ? r : rect_below_title(r);
}
