/*
 * map_layout - divides the screen among the tree, the table and the pane. The cursor has no say, so
 * nothing moves under it.
 */
#include "ui/view/map/map_p.h"

#include "base/text.h"
#include "model/shown_services.h"
#include "ui/view/damage_p.h"

enum {
	STACKED_H = 16,   /* a narrow view with fewer rows shows one list at a time */
	PANE_VIEW_H = 12, /* a view with fewer rows has no pane */
	ROOMY_PANE_H = 10,
	DIVIDER_W = 2,      /* a gap, and the line */
	VERDICTS_W = 43,    /* the usual quorum, state and data, with their gaps */
	FULL_WORDS_W = 28,  /* what those and the forecast need besides, for their full words */
	LEAST_NAMES_W = 12, /* of the tree; long names can take up to USUAL_NAMES_W from the table */
	USUAL_NAMES_W = 16,
	LEAST_HOSTED_W = 24,
	MEASURED_HOSTED_ROWS = 100,
	LEAST_PANE_H = 6, /* its title, what a domain holds, stops and loses, and two weak spots */
};

/* ---- widths ---- */

/* Returns `cells` and subtracts them, if so many are left. Otherwise returns 0. */
static int take_cells(int *left, int cells)
{
	if (cells > *left)
		return 0;
	*left -= cells;
	return cells;
}

/* Returns the width of the column Services. It is only shortened if no grid can replace it. */
static int plan_hosted_column(struct ui *ui, int room, bool expects_grid)
{
	int cells = text_cells("Services");

	if (room < LEAST_HOSTED_W || is_too_large_for_frame(ui))
		return 0;
	ARRAY_EACH(row, MAP(ui)->rows.at, MIN(MAP(ui)->rows.len, (size_t)MEASURED_HOSTED_ROWS)) {
		hosted_services_find(ui, *row);
		cells = larger(cells, measure_hosted_services(ui, row));
	}
	if (cells + 2 <= room)
		return cells + 2;
	return expects_grid ? 0 : room;
}

/* Sets the columns of the tree for `room` cells, or `most` for long names. Returns their width. */
static int plan_tree_columns(struct ui *ui, int room, int most, bool expects_grid)
{
	struct tree_columns *c = &MAP(ui)->tree_columns;
	const int tight_w = larger(measure_tree_names(ui, 1), LEAST_NAMES_W);
	const int roomy_w = larger(measure_tree_names(ui, 2), LEAST_NAMES_W);

	/* opening a row shouldn't move all others */
	const bool keeps_indent = MAP(ui)->folding == TREE_BY_HAND && c->indent == 2 &&
	                          roomy_w <= USUAL_NAMES_W;

	if (keeps_indent)
		room = larger(room, roomy_w + TREE_HARM_W);
	*c = (struct tree_columns){.indent = 1, .harm_w = TREE_HARM_W};
	c->names_w = least(tight_w,
	                   larger(larger(room, most) - c->harm_w, larger(USUAL_NAMES_W, ui->w / 6)));
	if (c->names_w < tight_w)
		c->names_w = larger(c->names_w, least(least_tree_names_width(ui), ui->w / 2));
	int left = room - c->harm_w - c->names_w;

	if (roomy_w - c->names_w <= larger(left, 0)) {
		c->names_w += take_cells(&left, roomy_w - c->names_w);
		c->indent = 2;
	}
	c->level_w = take_cells(&left, measure_tree_levels(ui));
	left -= ui_is_narrow(ui) ? 0 : FULL_WORDS_W;
	c->hosted_w = plan_hosted_column(ui, left, expects_grid);
	return c->names_w + c->level_w + c->harm_w + c->hosted_w;
}

/* Returns the cells that the table should have, whatever the state is. */
static int usual_table_width(const struct ui *ui)
{
	const int names_w = least(longest_service_name(ui) + text_cells(" !?"), ui->w / 4);

	return SERVICE_SIGN_W + names_w + VERDICTS_W +
	       (ui->w >= MAP_FORECAST_W ? USUAL_HEALTH_W + 2 : 0);
}

/* ---- the lists ---- */

static int tree_pitch(const struct ui *ui)
{
	return ui->touch && ui_is_narrow(ui) && ui->h >= SHORT_H ? FINGER_H : 1;
}

/* Makes the tree for at most `h` rows of the screen. Returns how many it takes. */
static int fill_tree(struct ui *ui, int h)
{
	make_tree_rows(ui, (h - LIST_FRAME_H) / tree_pitch(ui));
	return least(h, LIST_FRAME_H + larger((int)MAP(ui)->rows.len, 1) * tree_pitch(ui));
}

static int height_of_table(const struct ui *ui, int pitch)
{
	return LIST_FRAME_H + larger((int)model_count_shown_services(ui->m), 1) * pitch;
}

/* Makes the table for at most `h` rows of the screen. Returns how many it takes. */
static int fill_table(struct ui *ui, int w, int h)
{
	struct map *map = MAP(ui);

	plan_service_columns(ui, w);
	if (height_of_table(ui, map->service_columns.pitch) <= h)
		return height_of_table(ui, map->service_columns.pitch);
	sort_worst_services_first(ui->m, &map->services);
	plan_service_columns(ui, w);
	return h;
}

/* ---- the three arrangements ---- */

static int least_pane_height(const struct ui *ui, struct rect r)
{
	return layout_has(&ui->layout, VIEW_DETAILS) || r.h < PANE_VIEW_H ?
	           0 :
	           least(pane_height(r.h), ROOMY_PANE_H);
}

/* Returns the rows that the tree leaves to the pane. */
static int usual_pane_height(const struct ui *ui, struct rect r)
{
	if (!least_pane_height(ui, r))
		return 0;
	return least(least(r.h / 3, ROOMY_PANE_H), larger(LEAST_PANE_H, r.h / 4 + 1));
}

/* Puts the grid between the table and the row `end`. Returns the row after both. */
static int place_grid_below_table(struct ui *ui, int end)
{
	const struct rect table = MAP(ui)->table;
	const int y = table.y + table.h;
	const int h = place_map_grid(
		ui, (struct rect){table.x + SERVICE_SIGN_W, y, table.w - SERVICE_SIGN_W, end - y});

	return least(y + h, end);
}

/*
 * The table can take rows that the tree has to leave to the pane. After a step, both scroll before
 * the pane drops a kind of harm, and the tree before it leaves out names. The tree keeps its rows.
 */
static void place_side_by_side(struct ui *ui, struct rect r)
{
	struct map *map = MAP(ui);
	const int most_h = r.h - least_pane_height(ui, r), table_h = height_of_table(ui, 1);
	const int usual_h = least(most_h, larger(r.h - usual_pane_height(ui, r), table_h));
	const int tree_h = fill_tree(ui, usual_h);
	const struct damage_rows damage = least_pane_height(ui, r) ? count_damage_rows(ui, r.w) :
	                                                             (struct damage_rows){0, 0};
	const int width = r.w + 1 - DIVIDER_W; /* the last text may use the margin of the screen */
	const int tree_w = plan_tree_columns(ui, width - usual_table_width(ui),
	                                     width - least_table_width(ui), 2 * table_h < most_h);

	map->table = (struct rect){r.x + tree_w + DIVIDER_W, r.y, width - tree_w, 0};
	map->table.h = fill_table(ui, map->table.w, least(most_h, r.h - damage.needed));
	const int end = place_grid_below_table(
		ui, r.y + larger(least(usual_h, r.h - damage.needed), map->table.h));
	const int most_tree_h = least(r.h - damage.needed, larger(r.h - damage.wanted, r.h / 2));

	map->tree = (struct rect){r.x, r.y, tree_w, larger(least(tree_h, most_tree_h), end - r.y)};
	if (!map->grid.room.h)
		map->table.h = map->tree.h;
}

static void place_stacked(struct ui *ui, struct rect r)
{
	struct map *map = MAP(ui);
	const int room = r.h - least(least_pane_height(ui, r), r.h / 5 + 1);
	const int pitch = r.w < usual_table_width(ui) ? 2 : 1;

	map->tree = r;
	map->tree.h = fill_tree(ui, larger(room / 2, room - height_of_table(ui, pitch)));
	map->tree.w = plan_tree_columns(ui, r.w - 1, 0, false);
	map->table = (struct rect){r.x, r.y + map->tree.h, r.w + 1, 0};
	map->table.h = fill_table(ui, map->table.w, room - map->tree.h);
}

static void place_one_list(struct ui *ui, struct rect r)
{
	struct map *map = MAP(ui);
	const int tree_h = fill_tree(ui, r.h), table_h = fill_table(ui, r.w + 1, r.h);

	map->tree = (struct rect){r.x, r.y, plan_tree_columns(ui, r.w - 1, 0, false),
	                          map->is_on_services ? 0 : tree_h};
	map->table = (struct rect){r.x, r.y, r.w + 1, map->is_on_services ? table_h : 0};
}

/* ---- all parts ---- */

static void fit_list(struct list *l, size_t n, size_t selected, struct rect r, int pitch)
{
	if (selected < n)
		l->cur = selected;
	list_resize(l, n, r.h ? larger(rect_of_entries(r).h / pitch, 1) : 0);
	l->item_rows = pitch;
}

static uint64_t hash_inputs_of_map(const struct ui *ui, struct rect r)
{
	const struct map *map = MAP(ui);
	const uint64_t inputs[] = {hash_bytes(&r, sizeof(r)),
	                           state_version(ui->state),
	                           grid_table_version(ui),
	                           ui->report.is_complete,
	                           ui->requirements.close_spots.len > 0,
	                           ui->lasting.forecasts_hidden,
	                           map->shown_domain,
	                           map->revealed,
	                           map->folding,
	                           map->is_on_services && ui_is_narrow(ui),
	                           shard_on_map(ui)};

	return hash_bytes(inputs, sizeof(inputs));
}

static void place_parts(struct ui *ui, struct rect r)
{
	struct map *map = MAP(ui);

	map->grid.room.h = 0;
	vec_clear(&map->services);
	list_service_rows(ui, &map->services);
	if (!ui_is_narrow(ui))
		place_side_by_side(ui, r);
	else if (r.h >= STACKED_H)
		place_stacked(ui, r);
	else
		place_one_list(ui, r);
	map->pane = (struct rect){r.x, larger(map->tree.y + map->tree.h, map->table.y + map->table.h),
	                          r.w, 0};
	if (!layout_has(&ui->layout, VIEW_DETAILS))
		map->pane.h = r.y + r.h - map->pane.y;
}

void map_lay_out(struct ui *ui, struct rect r)
{
	struct map *map = MAP(ui);
	size_t selected = 0;

	if (map->laid_out_for != hash_inputs_of_map(ui, r)) {
		map->laid_out_for = hash_inputs_of_map(ui, r);
		place_parts(ui, r);
	}
	while (selected < map->services.len &&
	       map->services.at[selected].service != map->selected_service)
		selected++;
	fit_list(&map->list, map->rows.len, find_tree_row(ui, map->selected), map->tree,
	         tree_pitch(ui));
	fit_list(&map->service_list, map->services.len, selected, map->table,
	         map->service_columns.pitch);
}
