/*
 * layout - rows of each part of the screen at every size. A view gets as many rows as its content
 * needs, and details about the selection are below it.
 */
#include "ui/core/core_p.h"

#include <limits.h>

enum {
	FULL_H = 20,   /* smaller screens show a view and little else */
	DETAILS_H = 8, /* rows that a list leaves for details about the selection */
	NARROW_DETAILS_H = 12,
	HEADLINE_H = 2, /* above the Map, whether it wraps or not */
	FEW_SERVICES = 6,
	TABS_W = 44, /* minimum screen width for names of all tabs */
};

/* ---- the view and the blocks below it ---- */

/* Returns the rows for the whole content of the view, including its title. */
static int rows_for_all(const struct ui *ui, enum view_id panel)
{
	const struct view *v = ui->views[ui_in_panel(ui, panel)];
	uint32_t rows = v->rows ? v->rows(ui) : INT_MAX;

	return rows < INT_MAX - 1 ? (int)rows + !v->untitled : INT_MAX;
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

void layout_put_details_below_map(struct layout *l, int y)
{
	if (!layout_has(l, VIEW_DETAILS))
		return;
	l->panel[VIEW_DOMAINS].h = y - l->body.y;
	l->panel[VIEW_DETAILS] = (struct rect){l->body.x, y, l->body.w, l->body.y + l->body.h - y};
}

/* ---- the rows above the view ---- */

/* Places the view below the headline, whose further rows take the blank one first. */
static void place_body(struct layout *l, const struct ui *ui, int reserved, int bottom_gap)
{
	const int below = larger((int)ui->sentences.all.len, reserved);

	l->sentences = larger((int)ui->sentences.all.len - 1, 0);
	l->overflow = below - reserved;
	l->body = (struct rect){0, l->headline_y + below, ui->w - 1,
	                        l->steps_y - bottom_gap - l->headline_y - below};
}

static bool shows_map(const struct ui *ui)
{
	return ui_shows_domains(ui) && ui->domains == VIEW_MAP;
}

static void place_narrow_body(struct layout *l, const struct ui *ui)
{
	const int gap = ui->h >= ROOMY_H;
	const bool is_fixed = shows_map(ui) || (ui_shows_domains(ui) && ui->h >= SHORT_H);
	const bool has_tabs = ui->h >= SHORT_H && ui->w >= TABS_W;

	l->tabs_pad = has_tabs && ui->touch ? FINGER_H / 2 : 0;
	l->tabs_y = has_tabs ? 1 + l->tabs_pad : 0;
	l->headline_y = 1 + has_tabs + 2 * l->tabs_pad + gap;
	place_body(l, ui, (is_fixed ? HEADLINE_H : larger((int)ui->sentences.all.len, 1)) + gap, gap);
}

static void place_wide_body(struct layout *l, const struct ui *ui)
{
	/* services come before blank rows */
	const int gap = ui->h >= ROOMY_H ||
	                (ui->h >= SHORT_H && model_count_own_services(ui->m) <= FEW_SERVICES);

	l->headline_y = 1 + gap;
	place_body(l, ui, shows_map(ui) ? HEADLINE_H : 1 + gap, 0);
}

static enum layout_kind kind_of_layout(const struct ui *ui)
{
	if (ui->w < UI_MIN_W || ui->h < UI_MIN_H)
		return LAYOUT_TINY;
	if (ui_is_narrow(ui))
		return LAYOUT_NARROW;
	return ui->h < FULL_H ? LAYOUT_SMALL : LAYOUT_FULL;
}

void layout_make(struct layout *l, const struct ui *ui, enum view_id focus)
{
	const bool has_details = ui->h >= (ui_is_narrow(ui) ? SHORT_H : FULL_H);

	*l = (struct layout){.kind = kind_of_layout(ui), .keys_y = ui->h - 1, .steps_y = ui->h - 2};
	if (l->kind == LAYOUT_NARROW)
		place_narrow_body(l, ui);
	else
		place_wide_body(l, ui);
	if (l->kind == LAYOUT_TINY)
		return;
	if (has_details && focus == VIEW_DOMAINS && ui->domains == VIEW_MAP && ui->mapped != NO_SHARD)
		l->panel[VIEW_DETAILS] = l->body; /* the details of a shard replace the Map's pane */
	if (has_details && focus != VIEW_DOMAINS && focus != VIEW_DETAILS)
		layout_list(l, ui, focus, ui->h >= (ui_is_narrow(ui) ? ROOMY_H : FULL_H + 2));
	else
		l->panel[focus] = skip_marker_column(ui, focus, l->body);
}

struct rect panel_inside(const struct ui *ui, enum view_id panel)
{
	struct rect r = ui->layout.panel[panel];

	return ui->views[ui_in_panel(ui, panel)]->untitled ? r : rect_below_title(r);
}
