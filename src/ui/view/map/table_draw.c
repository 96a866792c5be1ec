/* table_draw - draws a row for each service: a list of columns, and a loop over it */
#include "ui/view/map/map_p.h"

#include "base/text.h"
#include "model/labels.h"
#include "output/words/outcome_text.h"

/* One row of the screen in a cell. */
struct map_cell {
	const struct ui *ui;
	enum map_column column;
	size_t at; /* the index of the service */
	const struct shown_quorum *quorum;
	int line; /* 1 in the second row of a cell */
	struct pen pen;
	struct legend *legend;
};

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
static void put_service_label(struct map_cell *cell)
{
	const struct ui *ui = cell->ui;
	const struct service_row *row = &MAP(ui)->services.at[cell->at];
	const bool is_selected = row == map_selected_service(ui);
	struct pen *p = &cell->pen;
	CLEANUP(sb_release) struct strbuf shards = {0}, signs = {0};

	add_shards_of_service(&shards, &ui->m->services[row->service]);
	add_signs_of_service(&signs, ui, row);
	CLEANUP(free_pointer)
	char *name = name_service_row(ui, cell->at, pen_room(p) - (int)shards.len - (signs.len > 0));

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
	cell->legend->has_weak_rows |= has_weak_sign(row);
	cell->legend->has_unknowns |= row->is_uncertain;
	if (!cell->legend->shards && row->now.nshards > 1)
		cell->legend->shards = row->now.nshards;
}

/* ---- the other cells ---- */

static const char *name_of_shard(const struct ui *ui, uint32_t shard)
{
	return str_text(ui->m->strings, ui->m->shards[shard].name);
}

static void put_shard_name(struct map_cell *cell)
{
	const struct pen *p = &cell->pen;

	if (MAP(cell->ui)->services.at[cell->at].now.nshards > 1)
		names_put(p->g, p->x, p->y, pen_room(p), STYLE_FAINT,
		          name_of_shard(cell->ui, cell->quorum->shard));
}

static struct mark_strip fit_marks(const struct ui *ui, uint32_t shard)
{
	const struct service_columns *c = &MAP(ui)->service_columns;

	return fit_mark_strip(ui, shard, c->marks_form, c->cells[MAP_COLUMN_MARKS].w);
}

static void put_marks(struct map_cell *cell)
{
	CLEANUP(mark_strip_release) struct mark_strip strip = fit_marks(cell->ui, cell->quorum->shard);

	put_mark_strip(cell->ui, &cell->pen, &strip);
	legend_add_strip(cell->legend, cell->ui, cell->quorum->shard, &strip);
}

static void put_quorum(struct map_cell *cell)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	const enum text_style style = add_quorum_caption(&text, cell->ui, cell->quorum,
	                                                 pen_room(&cell->pen));

	pen_put(&cell->pen, style, sb_text(&text));
}

static void put_service_verdict(struct map_cell *cell)
{
	const struct ui *ui = cell->ui;
	struct pen *p = &cell->pen;
	CLEANUP(verdict_release)
	struct verdict v = verdict_in_table(ui, &MAP(ui)->services.at[cell->at], cell->column,
	                                    cell->line);

	put_verdict(p->g, p->x, p->y, pen_room(p), &v);
	pen_skip(p, text_cells(sb_text(&v.words.text)));
	if (cell->quorum->tells_election && cell->column == MAP_COLUMN_VERDICT &&
	    cell->line + 1 == MAP(ui)->service_columns.pitch)
		pen_putf(p, STYLE_FAINT, "%s" NEW_LEADER, v.words.text.len ? ", " : "");
}

/* ---- the table ---- */

static const struct {
	const char *title; /* NULL for a verdict, which is the present or a forecast */
	void (*put)(struct map_cell *cell);
} map_columns[MAP_COLUMNS] = {
	[MAP_COLUMN_NAME] = {"Service", put_service_label},
	[MAP_COLUMN_SHARD] = {"Shard", put_shard_name},
	[MAP_COLUMN_MARKS] = {"Quorum", put_marks},
	[MAP_COLUMN_QUORUM] = {"", put_quorum},
	[MAP_COLUMN_VERDICT] = {NULL, put_service_verdict},
	[MAP_COLUMN_NEXT] = {NULL, put_service_verdict},
};

/* A title can go on above the next column. In a table of two rows, the first stands for both. */
static void put_column_title(const struct ui *ui, struct grid *g, enum map_column column)
{
	static const char both[] = "Service, quorum";
	const struct rect r = find_table_cell(ui, column, MAP(ui)->table.y);
	const char *title = map_columns[column].title;
	CLEANUP(sb_release) struct strbuf forecast = {0};

	if (column == MAP_COLUMN_VERDICT && table_shows_present(ui))
		title = verdict_titles[VERDICT_NOW];
	if (column == MAP_COLUMN_NAME && MAP(ui)->service_columns.pitch > 1 && text_cells(both) <= r.w)
		title = both;
	if (!r.w || r.y > MAP(ui)->table.y)
		return;
	if (!title)
		add_forecast_title(&forecast, ui, r.w);
	grid_put(g, r.x, r.y, column == MAP_COLUMN_MARKS ? r.w + LEAST_QUORUM_W : r.w,
	         title ? STYLE_FAINT : STYLE_FOCUS, title ? title : sb_text(&forecast));
}

static struct rect cell_of_service(const struct ui *ui, size_t at, enum map_column column)
{
	return find_table_cell(ui, column,
	                       list_row_y(&MAP(ui)->service_list, rect_of_entries(MAP(ui)->table), at));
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
	for (enum map_column column = 0; column < MAP_COLUMNS; column++) {
		put_column_title(ui, g, column);
		VEC_EACH(quorum, &map->quorums) {
			const size_t at = map->service_list.top + (size_t)(quorum - map->quorums.at);
			const struct rect r = cell_of_service(ui, at, column);

			for (int line = 0; r.w && line < r.h; line++)
				map_columns[column].put(&(struct map_cell){
					ui, column, at, quorum, line, pen_at(g, r.x, r.y + line, r.w), &legend});
		}
	}
	put_table_foot(ui, g, &legend);
}

/* ---- what the pane adds ---- */

/* Adds "shard users/3". A long name of a service is left to its row. */
static void brief_marked_shard(struct briefing *b, const struct ui *ui, uint32_t shard)
{
	enum { LONGEST_NAME_W = 48 };
	const char *name = TEXT(&b->arena, sb_add_shard_brief, ui, shard);
	CLEANUP(free_pointer) char *own = ui_clean(name_of_shard(ui, shard));

	briefing_noted_item(
		b, "shard ", text_cells(name) > LONGEST_NAME_W ? arena_strdup(&b->arena, own) : name, "");
}

/* Names the shards of the harmed services, and if there is room, those of the others. */
static void brief_marked_shards(struct briefing *b, const struct ui *ui)
{
	const struct map *map = MAP(ui);
	const struct cached_forecast *f = table_shows_present(ui) ? NULL : forecast_of_selection(ui);

	briefing_topic(b, "marks of", TOPIC_FOOTNOTE, STYLE_PLAIN);
	for (int is_harmed = 1; is_harmed >= 0; is_harmed--) {
		VEC_EACH(quorum, &map->quorums) {
			const struct service_row *row =
				&map->services.at[map->service_list.top + (size_t)(quorum - map->quorums.at)];
			const enum health worst = f ? change_of_service_row(row, f).then.worst : row->now.worst;

			if (row->now.nshards > 1 && worst != HEALTH_RUNNING &&
			    health_is_failing(worst) == is_harmed)
				brief_marked_shard(b, ui, quorum->shard);
		}
		if (is_harmed && b->topics.at[b->topics.len - 1].items.len)
			b->topics.at[b->topics.len - 1].kind = TOPIC_NAMES;
	}
}

void brief_marks(struct briefing *b, const struct ui *ui)
{
	if (!MAP(ui)->service_columns.cells[MAP_COLUMN_SHARD].w)
		brief_marked_shards(b, ui);
	briefing_topic(b, NEW_LEADER, TOPIC_NAMES, STYLE_PLAIN);
	VEC_EACH(quorum, &MAP(ui)->quorums)
		if (has_unknown_leader(quorum->now) && !quorum->tells_election)
			briefing_item(
				b, TEXT(&b->arena, sb_add_row_name, ui->m, model_service_of(ui->m, quorum->shard)));
}

/* ---- the mouse ---- */

place_id place_in_table(const struct ui *ui, int x, int y)
{
	const struct map *map = MAP(ui);

	VEC_EACH(quorum, &map->quorums) {
		const struct rect r = cell_of_service(
			ui, map->service_list.top + (size_t)(quorum - map->quorums.at), MAP_COLUMN_MARKS);

		if (ui->touch || !map->table.h || !rect_contains(r, x, y))
			continue;
		CLEANUP(mark_strip_release) struct mark_strip strip = fit_marks(ui, quorum->shard);

		return place_in_mark_strip(ui, &strip, x - r.x);
	}
	return NO_PLACE;
}
