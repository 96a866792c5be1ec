/*
 * map_layout - divides the screen among the tree, the table and the pane. The parts don't depend on
 * the cursor, so nothing moves under it. A step only takes rows for its headline and its pane.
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
	LEAST_NAMES_W = 10, /* of the tree; long names can take up to USUAL_NAMES_W from the table */
	SHORT_NAMES_W = 11, /* the tree opens rows of this width, whatever the table needs */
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
	c->hosted_w = plan_hosted_column(ui, left, expects_grid);
	return c->names_w + c->level_w + c->harm_w + c->hosted_w;
}

/* ---- the lists ---- */

static int tree_pitch(const struct ui *ui)
{
	return ui->touch && ui_is_narrow(ui) && ui->h >= SHORT_H ? FINGER_H : 1;
}

/* Makes the tree for at most `h` rows of the screen. Returns how many it takes. */
static int fill_tree(struct ui *ui, int h, int names_w)
{
	make_tree_rows(ui, (h - LIST_FRAME_H) / tree_pitch(ui), names_w);
	return least(h, LIST_FRAME_H + larger((int)MAP(ui)->rows.len, 1) * tree_pitch(ui));
}

/* Returns the rows for all services. They don't depend on whether the table is a grid. */
static int height_of_table(const struct ui *ui, int width)
{
	return LIST_FRAME_H +
	       larger((int)model_count_shown_services(ui->m), 1) * pitch_of_table(ui, width);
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

/*
 * Returns the height of both lists, which is `usual_h` before any harm. The pane takes rows from
 * both for its vital lines, and for its causes only those that the tree can spare by folding.
 */
static int fit_lists_above_pane(struct ui *ui, struct rect r, int usual_h, int table_h)
{
	const int least_pane_h = least_pane_height(ui, r);
	const struct damage_rows pane = least_pane_h ? count_damage_rows(ui, r.w, true) :
	                                               (struct damage_rows){0, 0};
	const int most_h = r.h - larger(least_pane_h, least(pane.needed, r.h / 2));
	const int full_h = larger(table_h + 1, LIST_FRAME_H + count_upper_tree_rows(ui));

	return least(least(usual_h, most_h), larger(full_h, r.h - least(pane.wanted, ROOMY_PANE_H)));
}

/* Returns the rows that the headline has taken from the view by wrapping. */
static int rows_of_wrapped_headline(const struct ui *ui)
{
	const int gap = ui->layout.headline_y - 1;

	return larger(ui->layout.sentences - gap, 0);
}

/*
 * The table can take rows that the tree has to leave to the pane. The tree is opened and measured
 * as if no step had taken any rows, so that a step moves no column.
 */
static void place_side_by_side(struct ui *ui, struct rect r)
{
	struct map *map = MAP(ui);
	const struct rect whole = {r.x, r.y, r.w, r.h + rows_of_wrapped_headline(ui)};
	const int width = r.w + 1 - DIVIDER_W; /* the last text may use the margin of the screen */
	const struct table_widths widths = measure_table_widths(ui,
	                                                        width - LEAST_NAMES_W - TREE_HARM_W);
	const int most_h = whole.h - least_pane_height(ui, whole);
	const int usual_h = least(
		most_h, larger(whole.h - usual_pane_height(ui, whole), height_of_table(ui, width)));
	const int tree_h = fill_tree(ui, usual_h,
	                             larger(width - widths.least - TREE_HARM_W, SHORT_NAMES_W));
	const int tree_w = plan_tree_columns(ui, width - widths.wanted, width - widths.least,
	                                     widths.may_be_grid);
	const int table_h = height_of_table(ui, width - tree_w);
	const int roomy_table_h = table_h + ROOMY_FOOT_H - 1 + (widths.may_be_grid ? GRID_HEADER_H : 0);
	const int wanted_h = larger(larger(tree_h, least(roomy_table_h, usual_h)), table_h);
	const int h = fit_lists_above_pane(ui, r, wanted_h,
	                                   table_h + (widths.may_be_grid ? GRID_HEADER_H : 0));

	if (h < tree_h) /* a tree that scrolls anyway only gives up the rows that it has lost */
		fold_tree_rows(ui, (int)map->rows.len - (tree_h - h));
	map->tree = (struct rect){r.x, r.y, tree_w, h};
	map->table = (struct rect){r.x + tree_w + DIVIDER_W, r.y, width - tree_w, h};
}

static void place_stacked(struct ui *ui, struct rect r)
{
	struct map *map = MAP(ui);
	const int room = r.h - least(least_pane_height(ui, r), r.h / 5 + 1);
	const int table_h = height_of_table(ui, r.w + 1);

	map->tree = r;
	map->tree.h = fill_tree(ui, larger(room / 2, room - table_h), UI_MAX_W);
	map->tree.w = plan_tree_columns(ui, r.w - 1, 0, false);
	map->table = (struct rect){r.x, r.y + map->tree.h, r.w + 1, least(table_h, room - map->tree.h)};
}

static void place_one_list(struct ui *ui, struct rect r)
{
	struct map *map = MAP(ui);
	const int tree_h = fill_tree(ui, r.h, UI_MAX_W),
			  table_h = least(height_of_table(ui, r.w + 1), r.h);

	map->tree = (struct rect){r.x, r.y, plan_tree_columns(ui, r.w - 1, 0, false),
	                          map->is_on_services ? 0 : tree_h};
	map->table = (struct rect){r.x, r.y, r.w + 1, map->is_on_services ? table_h : 0};
}

/* ---- all parts ---- */

static void fit_list(struct list *l, size_t n, size_t selected, int rows, int pitch)
{
	if (selected < n)
		l->cur = selected;
	list_resize(l, n, rows);
	l->item_rows = pitch;
}

/* Returns whether `*last` identifies other inputs than these, and makes it identify them. */
static bool have_inputs_changed(uint64_t *last, const uint64_t *inputs, size_t n)
{
	const uint64_t before = *last;

	*last = hash_bytes(inputs, n * sizeof(*inputs));
	return *last != before;
}

static bool are_parts_outdated(struct ui *ui, struct rect r)
{
	struct map *map = MAP(ui);
	const uint64_t inputs[] = {hash_bytes(&r, sizeof(r)),
	                           state_version(ui->state),
	                           grid_table_version(ui),
	                           ui->report.is_complete,
	                           ui->report.has_ways_out,
	                           ui->requirements.close_spots.len > 0,
	                           ui->lasting.forecasts_hidden,
	                           map->shown_domain,
	                           map->revealed,
	                           map->folding,
	                           map->is_on_services && ui_is_narrow(ui),
	                           shard_on_map(ui)};

	return have_inputs_changed(&map->laid_out_for, inputs, COUNT_OF(inputs));
}

static void place_parts(struct ui *ui, struct rect r)
{
	struct map *map = MAP(ui);

	map->planned_for = map->ordered_for = map->shown_for = 0;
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

/* ---- the table ---- */

static size_t find_selected_service(const struct map *map)
{
	size_t at = 0;

	while (at < map->services.len && map->services.at[at].service != map->selected_service)
		at++;
	return at;
}

/* Returns a number that changes with the step that the table is about, and with its forecast. */
static uint64_t identify_shown_step(const struct ui *ui)
{
	const struct cached_forecast *f = forecast_of_selection(ui);
	CLEANUP(vec_release) place_list lit = list_lit_places(ui);
	uint64_t hash = hash_pair(MAP(ui)->selected, has_step_to_forecast(ui)) + (f ? f->key : 0);

	VEC_EACH(p, &lit)
		hash = hash_mix(hash + *p + 1);
	return hash;
}

static void lay_out_table(struct ui *ui)
{
	struct map *map = MAP(ui);
	const uint64_t level = level_of_service_grid(ui->m, map->selected);

	if (have_inputs_changed(&map->planned_for, &level, 1))
		plan_service_columns(ui, map->table);
	const int pitch = map->service_columns.pitch;
	const int rows = map->table.h ? larger(rect_of_service_rows(ui).h / pitch, 1) : 0;
	const uint64_t page[] = {level, identify_shown_step(ui)};

	if (have_inputs_changed(&map->ordered_for, page, COUNT_OF(page)))
		order_service_rows(ui, (size_t)rows);
	fit_list(&map->service_list, map->services.len, find_selected_service(map), rows, pitch);
	const uint64_t shown[] = {map->ordered_for, map->service_list.top, ui->marked.len,
	                          !ui->step.typed};

	if (have_inputs_changed(&map->shown_for, shown, COUNT_OF(shown)))
		prepare_shown_services(ui);
}

void map_lay_out(struct ui *ui, struct rect r)
{
	struct map *map = MAP(ui);
	const int pitch = tree_pitch(ui);

	if (are_parts_outdated(ui, r))
		place_parts(ui, r);
	fit_list(&map->list, map->rows.len, find_tree_row(ui, map->selected),
	         map->tree.h ? larger(rect_of_entries(map->tree).h / pitch, 1) : 0, pitch);
	lay_out_table(ui);
}
