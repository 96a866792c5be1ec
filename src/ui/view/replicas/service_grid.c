/*
 * service_grid - the headers and the cells of the grid, with one line for each service, for the
 * table of the Map.
 *
 * Like a picture, it has a state of its own, which takes the place of the explorer's while it is
 * laid out and drawn.
 */
#include "ui/view/replicas/replicas_p.h"

#include "base/text.h"
#include "ui/view/edit/edit_p.h"

enum { MAX_SERVICE_COLUMNS = 40, MEASURED_SERVICE_LINES = 100, NARROWEST_CELL_W = 4 };

/* Makes `grid` the state of the view, and returns the one that it replaces. */
static struct replicas *swap_grid_state(struct ui *ui, struct replicas *grid)
{
	struct replicas *replaced = REPLICAS(ui);

	ui->own[VIEW_REPLICAS] = grid;
	return replaced;
}

uint8_t level_of_service_grid(const struct model *m, place_id p)
{
	uint8_t level = p < m->ndomains ? m->domains[p].level : 0;

	while (level && level <= m->nlevels && m->level_count[level] < 2)
		level++;
	return level <= m->nlevels ? level : 0;
}

int least_service_grid_width(const struct ui *ui, uint8_t level)
{
	const struct model *m = ui->m;
	int cells = 0;

	if (!level || m->level_count[level] > MAX_SERVICE_COLUMNS || is_too_large_for_frame(ui))
		return UI_MAX_W;
	for (domain_id d = ROOT + 1; d < m->ndomains;
	     d = m->domains[d].level < level ? d + 1 : m->domains[d].end)
		if (m->domains[d].level == level)
			cells += larger(header_width(ui, d, HEADER_FULL), NARROWEST_CELL_W) + 1;
	return cells;
}

/* ---- lines ---- */

static bool have_one_placement(const struct replica_table *t, uint32_t first, uint32_t end)
{
	for (uint32_t row = first; row < end; row++)
		if (t->rows.at[row].is_mixed ||
		    replica_table_hash_placement(t, t->rows.at[row].first) !=
		        replica_table_hash_placement(t, t->rows.at[first].first))
			return false;
	return true;
}

static void make_service_lines(struct replicas *v)
{
	const struct replica_table *t = &v->table;

	release_lines(v);
	for (uint32_t first = 0, end; first < t->rows.len; first = end) {
		struct shown_line line = {.first = first};

		for (end = first; end < t->rows.len && t->rows.at[end].service == t->rows.at[first].service;
		     end++) {
			vec_push(&v->line_rows, end);
			line.nshards += t->rows.at[end].nshards;
		}
		line.nrows = end - first;
		line.kind = have_one_placement(t, first, end) ? LINE_PLACEMENT : LINE_SUMMARY;
		vec_push(&v->lines, line);
	}
}

static void fill_service_lines(struct ui *ui, uint8_t level, bool has_namespaces)
{
	struct replicas *v = REPLICAS(ui);

	if (v->columns.level != level)
		set_grid_columns(ui, ROOT, level);
	while (fill_grid_table(ui, &(uint32_t){UINT32_MAX}))
		continue;
	if (!v->lines.len)
		make_service_lines(v);
	v->has_namespaces = has_namespaces;
	list_resize(&v->list, v->lines.len, MEASURED_SERVICE_LINES);
	for (size_t i = 0; i < list_end(&v->list); i++)
		prepare_line(ui, i);
}

/* ---- columns ---- */

/* Places the columns from the second cell on, if they fit. Returns their width, or else 0. */
static int place_service_columns(struct ui *ui, enum cell_form form, int room)
{
	struct replicas *v = REPLICAS(ui);
	struct grid_layout *l = &v->layout;
	int widths[MAX_SERVICE_COLUMNS];

	measure_fitted_columns(ui, form, widths);
	vec_clear(&l->columns);
	l->columns_end = 1;
	ARRAY_EACH(w, widths, v->columns.all.len) {
		vec_push(&l->columns, (struct shown_column){l->columns_end, *w});
		l->columns_end += *w;
	}
	l->plan.cell_form = form;
	return l->columns_end - 1 <= room ? l->columns_end - 1 : 0;
}

struct service_grid_size lay_out_service_grid(struct ui *ui, struct replicas *grid,
                                              const struct service_grid_room *room)
{
	struct service_grid_size size = {0, 0};

	if (least_service_grid_width(ui, room->level) > room->w)
		return size;
	grid->picture = (struct picture_request){.is_bare = true, .lit = NO_PLACE};
	struct replicas *explorers = swap_grid_state(ui, grid);

	fill_service_lines(ui, room->level, explorers->has_namespaces);
	if (grid->columns.all.len <= MAX_SERVICE_COLUMNS) {
		find_bands(grid, ui->m, room->header_h);
		size.w = place_service_columns(ui, CELL_NAMES, room->w_for_names);
		size.w = size.w ? size.w : place_service_columns(ui, CELL_MARKS_ONLY, room->w);
		size.header_h = grid->nbands;
	}
	swap_grid_state(ui, explorers);
	return size;
}

/* ---- drawing ---- */

static void put_service_cells(struct ui *ui, struct grid *g, uint32_t service, int y,
                              struct legend *legend)
{
	const size_t at = line_of_shard(REPLICAS(ui), ui->m->services[service].first_shard);
	const struct shown_line *line = prepare_line(ui, at);

	put_column_fills(ui, g, y);
	put_cells(ui, g, at, y);
	legend_add_cells(legend, ui, line);
}

void draw_service_grid(struct ui *ui, struct replicas *grid, const struct service_row *rows,
                       size_t n, struct grid *ret, struct legend *legend)
{
	struct grid_layout *l = &grid->layout;
	const place_id selected = MAP(ui)->selected;

	vec_free(&grid->lit);
	grid->lit = list_lit_places(ui);
	struct replicas *explorers = swap_grid_state(ui, grid);

	l->r = (struct rect){1, 0, l->columns_end, grid->nbands + (int)n};
	l->pitch = 1;
	l->lines_y = l->first_line_y = grid->nbands;
	l->lines_end = l->pane.y = l->r.h;
	highlight_place(ui, ui->step.typed ? NO_PLACE : selected);
	grid_reset(ret, l->columns_end, l->r.h);
	put_headers(ui, ret);
	for (size_t i = 0; i < n; i++)
		put_service_cells(ui, ret, rows[i].service, l->first_line_y + (int)i, legend);
	put_partition_lines(ui, ret);
	legend->cuts = find_column_cuts(ui);
	swap_grid_state(ui, explorers);
}

place_id place_in_service_grid(struct ui *ui, struct replicas *grid, int x, int y)
{
	struct replicas *explorers = swap_grid_state(ui, grid);
	const uint32_t column = grid_column_at(ui, x);
	domain_id d = NO_DOMAIN;

	for (int band = least(y, grid->nbands - 1);
	     column != NO_COLUMN && d == NO_DOMAIN && band < grid->nbands; band++)
		d = header_above(ui, band, column);
	swap_grid_state(ui, explorers);
	return d == NO_DOMAIN ? NO_PLACE : d;
}
