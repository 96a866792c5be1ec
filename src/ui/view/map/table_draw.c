/* table_draw - draws the headings, a row for each service, and the foot */
#include "ui/view/map/map_p.h"

#include <string.h>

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

/* Draws "orders (6) !". The sign of a doubt can take the gap before marks, and then cuts no name. */
static void put_service_label(const struct ui *ui, struct pen *p, size_t at, struct legend *legend)
{
	const struct service_row *row = &MAP(ui)->services.at[at];
	const struct service_columns *c = &MAP(ui)->service_columns;
	const bool is_selected = row == map_selected_service(ui);
	CLEANUP(sb_release) struct strbuf shards = {0}, signs = {0};

	if (c->counts_shards)
		add_shards_of_service(&shards, &ui->m->services[row->service]);
	add_signs_of_service(&signs, ui, row);
	const int signs_w = c->marks.w ? signs.len > 0 : (int)signs.len;
	CLEANUP(free_pointer)
	char *name = name_service_row(ui, at, pen_room(p) - (int)shards.len - signs_w);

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
	if (!legend->shards && shards.len)
		legend->shards = row->now.nshards;
}

/* ---- the table ---- */

static int y_of_shown(const struct ui *ui, size_t nth)
{
	const struct map *map = MAP(ui);

	return list_row_y(&map->service_list, rect_of_entries(map->table), map->service_list.top + nth);
}

static struct mark_strip fit_marks(const struct ui *ui, size_t nth)
{
	const struct service_columns *c = &MAP(ui)->service_columns;

	return fit_mark_strip(ui, MAP(ui)->shown.at[nth], c->marks_form, c->marks.w);
}

static void put_marks(const struct ui *ui, struct grid *g, size_t nth, struct legend *legend)
{
	const struct rect r = MAP(ui)->service_columns.marks;
	struct pen p = pen_at(g, r.x, y_of_shown(ui, nth), r.w);
	CLEANUP(mark_strip_release) struct mark_strip strip = fit_marks(ui, nth);

	put_mark_strip(ui, &p, &strip);
	legend_add_strip(legend, ui, MAP(ui)->shown.at[nth], &strip);
}

static void put_service_row(const struct ui *ui, struct grid *g, size_t nth, struct legend *legend)
{
	const struct service_columns *c = &MAP(ui)->service_columns;
	const size_t at = MAP(ui)->service_list.top + nth;
	const struct service_row *row = &MAP(ui)->services.at[at];
	const int y = y_of_shown(ui, nth);
	CLEANUP(arena_release) struct arena arena = {0};
	struct pen name = pen_at(g, c->name.x, y, c->name.w);
	struct verdict v = verdict_of_row(&arena, ui, row);

	put_service_label(ui, &name, at, legend);
	if (c->marks.w)
		put_marks(ui, g, nth, legend);
	put_verdict_row(ui, g, y, &v, &c->now);
	legend->has_partial_writes |= shown_sides(ui) && strstr(v.writes, "part");
	if (!table_has_forecast_beside(ui))
		return;
	v = next_verdict_of_row(&arena, ui, row);
	put_verdict_row(ui, g, y, &v, &c->next);
}

static void put_table_headings(const struct ui *ui, struct grid *g)
{
	const struct service_columns *c = &MAP(ui)->service_columns;
	const int y = MAP(ui)->table.y;

	grid_put(g, c->name.x, y, c->name.w, STYLE_FAINT, "Service");
	if (table_has_forecast_inside(ui))
		put_forecast_headings(ui, g, y, &c->now);
	else
		put_verdict_headings(g, y, &c->now, "Now");
	if (table_has_forecast_beside(ui))
		put_forecast_headings(ui, g, y, &c->next);
}

/* ---- its foot ---- */

/* While the tree marks the replicas of a service, it shares the legend. */
static void add_tree_to_legend(struct legend *legend, const struct ui *ui)
{
	const struct replica_tally marks = shows_replicas(ui) ? tally_of_marks(ui) :
	                                                        (struct replica_tally){{0}};

	for (enum replica_state state = 0; state < REPLICA_STATES; state++)
		legend->states[state] |= marks.of[state] > 0;
	if (MAP(ui)->tree.h && tree_shows_forecasts(ui))
		legend_add_tree(legend, ui);
}

static void put_hidden_services(const struct ui *ui, struct grid *g, int y,
                                const struct cached_forecast *f, bool is_beside)
{
	const int cells = room_for_hidden_services(ui, is_beside);
	const int x = is_beside ? MAP(ui)->table.x + MAP(ui)->table.w - cells :
	                          MAP(ui)->service_columns.name.x;
	CLEANUP(lines_release) struct lines line = {0};

	write_hidden_services(&line, ui, f, cells, NULL);
	lines_put(&line, 0, g, (struct rect){x, y, cells, 1});
}

/* Without a row of its own, the legend gets what the hidden services leave of theirs. */
static void put_table_foot(const struct ui *ui, struct grid *g, struct legend *legend)
{
	const struct map *map = MAP(ui);
	const struct list *l = &map->service_list;
	const struct cached_forecast *f = forecast_of_selection(ui);
	const int end = larger(map->table.y + map->table.h, map->pane.h ? map->pane.y : 0);
	const int y = least(list_row_y(l, rect_of_entries(map->table), list_end(l)), end - 1);
	struct rect r = {map->table.x + map->table.w, least(y + 1, end - 1), 0, 1};
	CLEANUP(lines_release) struct lines line = {0};

	put_hidden_services(ui, g, y, table_has_forecast_inside(ui) ? f : NULL, false);
	if (f && table_has_forecast_beside(ui))
		put_hidden_services(ui, g, y, f, true);
	for (; r.x > map->service_columns.name.x && grid_is_blank(g, r.x - 1, r.y, 1); r.x--)
		r.w++;
	if (r.x > map->service_columns.name.x)
		r = (struct rect){r.x + 2, r.y, larger(r.w - 2, 0), 1};
	add_tree_to_legend(legend, ui);
	legend->names_shards = legend->has_worst_shards = true;
	write_legend(&line, ui, legend, r.w, r.h);
	lines_put(&line, 0, g, r);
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
	const struct rect r = MAP(ui)->service_columns.marks;

	for (size_t nth = 0; nth < MAP(ui)->shown.len && !ui->touch && MAP(ui)->table.h; nth++) {
		if (y != y_of_shown(ui, nth) || x < r.x || x >= r.x + r.w)
			continue;
		CLEANUP(mark_strip_release) struct mark_strip strip = fit_marks(ui, nth);

		return place_in_mark_strip(ui, &strip, x - r.x);
	}
	return NO_PLACE;
}
