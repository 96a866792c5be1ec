/* table_draw - draws a row for each service: its name, its marks, its quorum and its verdicts */
#include "ui/view/map/map_p.h"

#include "base/text.h"
#include "model/labels.h"

static struct table_cells cells_of_service(const struct ui *ui, size_t at)
{
	return find_table_cells(ui, list_row_y(&MAP(ui)->service_list, rect_of_service_rows(ui), at));
}

static struct pen pen_in(struct grid *g, struct rect r)
{
	return pen_at(g, r.x, r.y, r.w);
}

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
static void put_service_label(const struct ui *ui, struct pen p, size_t at)
{
	const struct service_row *row = &MAP(ui)->services.at[at];
	const bool is_selected = row == map_selected_service(ui);
	CLEANUP(sb_release) struct strbuf shards = {0}, signs = {0};

	add_shards_of_service(&shards, &ui->m->services[row->service]);
	add_signs_of_service(&signs, ui, row);
	const int name_w = pen_room(&p) - (int)shards.len - (has_weak_sign(row) ? 2 : 0);
	CLEANUP(free_pointer) char *name = name_service_row(ui, at, name_w);

	if (is_selected) {
		grid_put(p.g, p.x - 1, p.y, 1, STYLE_FOCUS, glyph(ui->ascii, GLYPH_SELECTED));
		p.g->cursor_x = p.x;
		p.g->cursor_y = p.y;
	}
	pen_put(&p, is_selected ? STYLE_CHOSEN : STYLE_STRONG, name);
	pen_put(&p, STYLE_FAINT, sb_text(&shards));
	if (pen_room(&p) < (int)signs.len && health_is_failing(row->now.worst))
		p.end++; /* any other row says "in doubt" */
	pen_skip(&p, pen_room(&p) > (int)signs.len);
	pen_put(&p, STYLE_AT_RISK, sb_text(&signs));
}

/* ---- marks that stand together, and the quorum ---- */

/* The marks and the text that share their cell. */
struct strip_cell {
	mark_strip strip;
	bool is_spaced;
	const char *text;
	int text_x; /* from the start of the cell */
};

static void strip_cell_release(struct strip_cell *cell)
{
	vec_free(&cell->strip);
}

/* Puts a text in its column, or else as near to it as the cell allows. Returns whether it fits. */
static bool place_quorum_text(const struct ui *ui, struct strip_cell *cell, const char *text,
                              int cells)
{
	const int marks_w = mark_strip_width(ui, &cell->strip, cell->is_spaced);

	cell->text = text;
	cell->text_x = larger(least(MAP(ui)->service_columns.marks_w + 1, cells - text_cells(text)),
	                      marks_w + 1);
	return cell->text_x + text_cells(text) <= cells + !*text;
}

static void replace_with_counts(const struct ui *ui, struct strip_cell *cell, uint32_t shard)
{
	mark_strip counts = mark_strip_of_shard(ui, shard);

	mark_strip_count(&counts);
	if (mark_strip_width(ui, &counts, false) < mark_strip_width(ui, &cell->strip, false)) {
		vec_free(&cell->strip);
		cell->strip = counts;
	} else {
		vec_free(&counts);
	}
}

/* Joins the counts that only the selection keeps apart. Returns whether the text then fits. */
static bool fits_without_highlight(const struct ui *ui, struct strip_cell *cell, int cells)
{
	VEC_EACH(mark, &cell->strip)
		mark->is_lit = false;
	mark_strip_count(&cell->strip);
	return place_quorum_text(ui, cell, cell->text, cells);
}

/* The marks lose their blanks, and then become counts, before a text that says what counts goes. */
static struct strip_cell fit_strip_cell(const struct ui *ui, uint32_t shard,
                                        const struct quorum_captions *texts, int cells)
{
	const struct service_columns *c = &MAP(ui)->service_columns;

	for (size_t i = 0;; i++) {
		const char *text = i < texts->all.len ? texts->all.at[i] : "";
		struct strip_cell cell = {mark_strip_of_shard(ui, shard), c->is_spaced, NULL, 0};

		if (i >= texts->noptional || c->marks_w + 1 + text_cells(text) <= cells) {
			if (place_quorum_text(ui, &cell, text, cells))
				return cell;
		}
		if (i >= texts->noptional) {
			cell.is_spaced = false;
			if (place_quorum_text(ui, &cell, text, cells))
				return cell;
			replace_with_counts(ui, &cell, shard);
			if (place_quorum_text(ui, &cell, text, cells) || !*text)
				return cell;
			if (i + 1 == texts->all.len && fits_without_highlight(ui, &cell, cells))
				return cell;
		}
		strip_cell_release(&cell);
	}
}

static void put_strip_and_quorum(const struct ui *ui, struct pen p,
                                 const struct shown_quorum *shown, struct legend *legend)
{
	CLEANUP(quorum_captions_release) struct quorum_captions texts = list_quorum_captions(ui, shown);
	CLEANUP(strip_cell_release)
	struct strip_cell cell = fit_strip_cell(ui, shown->shard, &texts, pen_room(&p));

	grid_put(p.g, p.x + cell.text_x, p.y, pen_room(&p) - cell.text_x, texts.style, cell.text);
	put_mark_strip(ui, &p, &cell.strip, cell.is_spaced);
	legend_add_strip(legend, ui, shown->shard, &cell.strip);
}

/* ---- the grid, and the quorum ---- */

static void put_grid_row(const struct ui *ui, struct grid *g, int x, int y)
{
	grid_copy_row(g, x - 1, y, &MAP(ui)->grid.cells, y - MAP(ui)->table.y);
}

static void put_cells_and_quorum(const struct ui *ui, struct pen p,
                                 const struct shown_quorum *shown)
{
	CLEANUP(quorum_captions_release) struct quorum_captions texts = list_quorum_captions(ui, shown);

	put_grid_row(ui, p.g, p.x, p.y);
	pen_skip(&p, MAP(ui)->service_columns.marks_w + 1);
	VEC_EACH(text, &texts.all)
		if (text_cells(*text) <= pen_room(&p)) {
			pen_put(&p, texts.style, *text);
			return;
		}
}

/* ---- rows ---- */

static void put_verdict_cell(const struct ui *ui, struct grid *g, const struct service_row *row,
                             struct rect cell, verdict_of_service_fn *verdict_of)
{
	static const enum cell_part parts[2][2] = {{CELL_STATE_AND_DATA}, {CELL_STATE, CELL_DATA}};

	for (int y = 0; y < cell.h; y++) {
		CLEANUP(verdict_release)
		struct verdict v = verdict_of(ui, row, parts[cell.h - 1][y], cell.w);

		put_verdict(g, cell.x, cell.y + y, cell.w, &v);
	}
}

static void put_service_row(const struct ui *ui, struct grid *g, size_t at, struct legend *legend)
{
	const struct map *map = MAP(ui);
	const struct service_row *row = &map->services.at[at];
	const struct shown_quorum *quorum = &map->quorums.at[at - map->service_list.top];
	const struct table_cells cells = cells_of_service(ui, at);

	if (map->service_columns.is_grid)
		put_cells_and_quorum(ui, pen_in(g, cells.marks), quorum);
	else
		put_strip_and_quorum(ui, pen_in(g, cells.marks), quorum, legend);
	put_service_label(ui, pen_in(g, cells.name), at);
	if (table_shows_present(ui))
		put_verdict_cell(ui, g, row, cells.now, present_of_service);
	if (table_shows_forecast(ui))
		put_verdict_cell(ui, g, row, cells.forecast, future_of_service);
	legend->has_weak_rows |= has_weak_sign(row);
	legend->has_unknowns |= row->is_uncertain;
	if (!legend->shards && row->now.nshards > 1)
		legend->shards = row->now.nshards;
}

static void put_service_headings(const struct ui *ui, struct grid *g)
{
	const struct service_columns *c = &MAP(ui)->service_columns;
	static const char both[] = "Service, quorum";
	const int top = MAP(ui)->table.y, y = top + c->header_h - 1;
	const struct table_cells cells = find_table_cells(ui, y);
	CLEANUP(sb_release) struct strbuf title = {0};

	for (int band = 0; c->is_grid && band < c->header_h; band++)
		put_grid_row(ui, g, cells.marks.x, top + band);
	grid_put(g, cells.name.x, y, cells.name.w, STYLE_FAINT,
	         c->pitch > 1 && text_cells(both) <= cells.name.w ? both : "Service");
	if (c->pitch == 1)
		grid_put(g, cells.marks.x + (c->is_grid ? c->marks_w + 1 : 0), y, cells.marks.w,
		         STYLE_FAINT, verdict_titles[VERDICT_QUORUM]);
	if (table_shows_present(ui))
		grid_put(g, cells.now.x, y, cells.now.w, STYLE_FAINT, verdict_titles[VERDICT_NOW]);
	if (!table_shows_forecast(ui))
		return;
	add_forecast_title(&title, ui, cells.forecast.w);
	grid_put(g, cells.forecast.x, y, cells.forecast.w, STYLE_FOCUS, sb_text(&title));
}

void draw_service_table(const struct ui *ui, struct grid *g)
{
	const struct map *map = MAP(ui);
	const struct list *l = &map->service_list;
	struct legend legend = map->grid.legend;

	if (!map->services.len) {
		grid_put(g, map->table.x + SERVICE_SIGN_W, map->table.y, map->table.w, STYLE_FAINT,
		         ui->m->nshards ? glyph(ui->ascii, GLYPH_PENDING) : "No services");
		return;
	}
	put_service_headings(ui, g);
	for (size_t i = l->top; i < list_end(l); i++)
		put_service_row(ui, g, i, &legend);
	put_table_foot(ui, g, &legend);
}

/* ---- the mouse ---- */

static place_id place_in_strip_cell(const struct ui *ui, size_t at, int x, int y)
{
	const struct shown_quorum *shown = &MAP(ui)->quorums.at[at - MAP(ui)->service_list.top];
	const struct rect r = cells_of_service(ui, at).marks;

	if (!rect_contains(r, x, y))
		return NO_PLACE;
	CLEANUP(quorum_captions_release) struct quorum_captions texts = list_quorum_captions(ui, shown);
	CLEANUP(strip_cell_release)
	struct strip_cell cell = fit_strip_cell(ui, shown->shard, &texts, r.w);

	return place_in_mark_strip(ui, &cell.strip, cell.is_spaced, x - r.x);
}

place_id place_in_table(struct ui *ui, int x, int y)
{
	const struct map *map = MAP(ui);
	const struct list *l = &map->service_list;
	place_id found = NO_PLACE;

	if (!rect_contains(map->table, x, y) || !map->services.len)
		return NO_PLACE;
	if (map->service_columns.is_grid && y - map->table.y < map->grid.cells.h)
		return place_in_service_grid(ui, map->grid.state, x - find_table_cells(ui, y).marks.x + 1,
		                             y - map->table.y);
	for (size_t i = l->top; i < list_end(l) && found == NO_PLACE && !ui->touch; i++)
		found = place_in_strip_cell(ui, i, x, y);
	return found;
}
