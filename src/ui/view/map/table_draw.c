/* table_draw - draws the headings, and a row for each service */
#include "ui/view/map/map_p.h"

#include "base/text.h"
#include "model/labels.h"

/* ---- labels ---- */

/* Returns "search (masters)". The word for the quorum is cut before its owner's name is. */
static char *name_lone_quorum(const struct ui *ui, const struct service *sv, int cells)
{
	const char *dots = ui->ascii ? "..." : "…";
	const int frame_w = text_cells(" ()"), dots_w = text_cells(dots);
	const char *owner = service_label_in(ui->m, sv->owner, larger(cells - frame_w - dots_w, 1),
	                                     ui->ascii);
	const int room = cells - text_cells(owner) - frame_w;
	const bool is_cut = text_cells(sv->quorum_name) > room;
	struct strbuf name = {0};

	sb_addf(&name, "%s (", owner);
	sb_addn(&name, sv->quorum_name, text_fit(sv->quorum_name, larger(room - is_cut * dots_w, 0)));
	sb_addf(&name, "%s)", is_cut ? dots : "");
	return name.text;
}

/* Returns its label, or " its masters" directly below its owner. The caller frees it. */
static char *name_service_row(const struct ui *ui, size_t at, int cells)
{
	const struct service_row *row = &MAP(ui)->services.at[at];
	const struct service *sv = &ui->m->services[row->service];
	CLEANUP(sb_release) struct strbuf name = {0};

	if (!sv->quorum_name)
		return xstrdup(service_label_in(ui->m, row->service, larger(cells, 1), ui->ascii));
	if (at == MAP(ui)->service_list.top || service_owner(ui->m, row[-1].service) != sv->owner)
		return name_lone_quorum(ui, sv, cells);
	sb_addf(&name, " its %s", sv->quorum_name);
	if (text_cells(sb_text(&name)) > cells) {
		sb_clear(&name);
		sb_addf(&name, " %s", sv->quorum_name);
	}
	return name_fit(sb_text(&name), cells, ui->ascii);
}

static void add_signs_of_service(struct strbuf *sb, const struct ui *ui,
                                 const struct service_row *row)
{
	sb_add(sb, has_weak_sign(row) ? glyph(ui->ascii, GLYPH_WEAK) : "");
	sb_add(sb, row->is_uncertain ? "?" : "");
}

/* Draws "orders (6) !". The sign of a doubt can take the gap after it, so that it cuts no name. */
static void put_service_label(const struct ui *ui, struct pen *p, size_t at, struct legend *legend)
{
	const struct service_row *row = &MAP(ui)->services.at[at];
	const bool is_selected = row == map_selected_service(ui);
	CLEANUP(sb_release) struct strbuf shards = {0}, signs = {0};

	add_shards_of_service(&shards, &ui->m->services[row->service]);
	add_signs_of_service(&signs, ui, row);
	CLEANUP(free_pointer)
	char *name = name_service_row(ui, at, pen_room(p) - (int)shards.len - (signs.len > 0));

	if (is_selected) {
		grid_put(p->g, p->x - 1, p->y, 1, STYLE_FOCUS, glyph(ui->ascii, GLYPH_SELECTED));
		p->g->cursor_x = p->x;
		p->g->cursor_y = p->y;
	}
	pen_put(p, is_selected ? STYLE_CHOSEN : STYLE_STRONG, name);
	pen_put(p, STYLE_FAINT, sb_text(&shards));
	if (pen_room(p) < (int)signs.len && health_is_failing(row->now.worst))
		p->end++; /* any other row says "in doubt" */
	pen_skip(p, pen_room(p) > (int)signs.len);
	pen_put(p, STYLE_AT_RISK, sb_text(&signs));
	legend->has_weak_rows |= has_weak_sign(row);
	legend->has_unknowns |= row->is_uncertain;
	if (!legend->shards && row->now.nshards > 1)
		legend->shards = row->now.nshards;
}

/* ---- the table ---- */

static int y_of_shown(const struct ui *ui, size_t nth)
{
	const struct map *map = MAP(ui);

	return list_row_y(&map->service_list, rect_of_entries(map->table), map->service_list.top + nth);
}

/* Returns a pen for a cell, without the room that the row's verdict has taken. */
static struct pen pen_in_column(const struct ui *ui, struct grid *g, enum map_column column, int y,
                                const struct placed_row *row)
{
	const struct rect r = MAP(ui)->service_columns.cells[column];

	return pen_at(g, r.x, y, larger(least(r.w, row->end_before - r.x), 0));
}

static struct mark_strip fit_marks(const struct ui *ui, size_t nth, int cells)
{
	return fit_mark_strip(ui, MAP(ui)->shown.at[nth].shard, MAP(ui)->service_columns.marks_form,
	                      cells);
}

static void put_service_row(const struct ui *ui, struct grid *g, size_t nth, struct legend *legend)
{
	const struct map *map = MAP(ui);
	const struct shown_shard *shown = &map->shown.at[nth];
	const int y = y_of_shown(ui, nth);
	CLEANUP(arena_release) struct arena arena = {0};
	const struct placed_row row = place_service_row(&arena, ui, nth);
	struct pen name = pen_in_column(ui, g, MAP_COLUMN_NAME, y, &row);
	struct pen marks = pen_in_column(ui, g, MAP_COLUMN_MARKS, y, &row);
	struct pen quorum = pen_at(g, row.quorum_x, y, text_cells(row.quorum));
	CLEANUP(mark_strip_release) struct mark_strip strip = fit_marks(ui, nth, pen_room(&marks));

	put_service_label(ui, &name, map->service_list.top + nth, legend);
	put_mark_strip(ui, &marks, &strip);
	legend_add_strip(legend, ui, shown->shard, &strip);
	pen_put(&quorum, shown->lacks_quorum ? STYLE_FAINT : style_of_quorum(&shown->now), row.quorum);
	put_placed_verdict(g, y + map->service_columns.cells[MAP_COLUMN_STATE].y, &row.own);
	put_placed_verdict(g, y, &row.next);
}

static void put_heading(const struct ui *ui, struct grid *g, enum map_column column,
                        const char *title)
{
	const struct map *map = MAP(ui);
	const struct rect r = map->service_columns.cells[column];

	if (r.w && !r.y)
		grid_put(g, r.x, map->table.y, map->table.x + map->table.w - r.x, STYLE_FAINT, title);
}

/* A long title begins earlier, in the blanks after "Quorum". Above two rows, it replaces that. */
static void put_title_of_forecast(const struct ui *ui, struct grid *g, enum map_column column)
{
	const struct map *map = MAP(ui);
	const struct rect *cells = map->service_columns.cells;
	const int end = map->table.x + map->table.w;
	const int first_x = cells[MAP_COLUMN_MARKS].x + (cells[column].y ? 0 : text_cells("Quorum  "));
	CLEANUP(sb_release) struct strbuf title = {0};

	add_forecast_title(&title, ui, end - (column == MAP_COLUMN_NEXT ? cells[column].x : first_x));
	const int x = larger(least(cells[column].x, end - text_cells(sb_text(&title))), first_x);

	grid_fill(g, x, map->table.y, end - x, STYLE_PLAIN, " ");
	grid_put(g, x, map->table.y, end - x, STYLE_FOCUS, sb_text(&title));
}

static void put_table_headings(const struct ui *ui, struct grid *g)
{
	const struct rect *cells = MAP(ui)->service_columns.cells;

	put_heading(ui, g, MAP_COLUMN_NAME, "Service");
	put_heading(ui, g, MAP_COLUMN_MARKS, "Quorum");
	if (table_has_forecast_inside(ui)) {
		put_title_of_forecast(ui, g, MAP_COLUMN_STATE);
		return;
	}
	put_heading(ui, g, MAP_COLUMN_STATE, "Now");
	if (cells[MAP_COLUMN_DATA].x + text_cells("Data") <= MAP(ui)->table.x + MAP(ui)->table.w)
		put_heading(ui, g, MAP_COLUMN_DATA, "Data");
	put_heading(ui, g, MAP_COLUMN_DETAIL, "Detail");
	if (table_has_forecast_beside(ui))
		put_title_of_forecast(ui, g, MAP_COLUMN_NEXT);
}

void draw_service_table(const struct ui *ui, struct grid *g)
{
	const struct map *map = MAP(ui);
	struct legend legend = {.cuts.bridge = NO_DOMAIN};

	if (!map->services.len) {
		grid_put(g, map->table.x + SERVICE_SIGN_W, map->table.y, map->table.w, STYLE_FAINT,
		         ui->m->nshards ? glyph(ui->ascii, GLYPH_PENDING) : "No services");
		return;
	}
	put_table_headings(ui, g);
	for (size_t nth = 0; nth < map->shown.len; nth++)
		put_service_row(ui, g, nth, &legend);
	put_table_foot(ui, g, &legend);
}

/* ---- the mouse ---- */

place_id place_in_table(const struct ui *ui, int x, int y)
{
	const struct rect r = MAP(ui)->service_columns.cells[MAP_COLUMN_MARKS];

	for (size_t nth = 0; nth < MAP(ui)->shown.len && !ui->touch && MAP(ui)->table.h; nth++) {
		CLEANUP(arena_release) struct arena arena = {0};

		if (y != y_of_shown(ui, nth) || x < r.x)
			continue;
		const int cells = least(r.w, place_service_row(&arena, ui, nth).end_before - r.x);
		CLEANUP(mark_strip_release) struct mark_strip strip = fit_marks(ui, nth, larger(cells, 0));

		return place_in_mark_strip(ui, &strip, x - r.x);
	}
	return NO_PLACE;
}
