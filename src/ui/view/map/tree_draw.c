/* tree_draw - draws the topology: each domain's name, and its state or what its failure would do */
#include "ui/view/map/map_p.h"

#include <string.h>

#include "base/text.h"
#include "model/labels.h"
#include "words/name_words.h"
#include "words/quorum_words.h"

enum { COUNT_W = 5, SHORTEST_LEVEL_W = 4, SHORTEST_NAME_W = 3, MEASURED_TREE_ROWS = 500 };

/* ---- names ---- */

static const char *level_of_place(const struct model *m, place_id p)
{
	if (p < m->ndomains)
		return level_label(m, m->domains[p].level);
	return str_text(m->strings, m->shared[p - m->ndomains].kind);
}

/* Any replica with a rule of anti-affinity may turn out to be too close to another. */
int width_around_tree_name(const struct ui *ui)
{
	ARRAY_EACH(sv, ui->m->services, ui->m->nservices)
		if (sv->nspread)
			return FOLD_SIGN_W + 1;
	return FOLD_SIGN_W;
}

void measure_tree_rows(struct ui *ui)
{
	struct tree_view *view = &MAP(ui)->view;
	const int around = width_around_tree_name(ui);

	ARRAY_EACH(row, MAP(ui)->rows.at, MIN(MAP(ui)->rows.len, (size_t)MEASURED_TREE_ROWS)) {
		if (row->place == NO_PLACE)
			continue;
		view->names_w = larger(view->names_w,
		                       around + row->depth + text_cells(place_label(ui->m, row->place)));
		view->least_names_w = larger(
			view->least_names_w,
			around + row->depth + place_label_least_cells(ui->m, row->place, ui->ascii));
	}
}

int measure_all_tree_names(const struct ui *ui, int indent)
{
	const struct model *m = ui->m;
	const domain_id top = MAP(ui)->view.top, first = place_written(m, top + (top == ROOT));
	int cells = 0;

	for (domain_id d = first; d < MIN(m->domains[top].end, first + MEASURED_TREE_ROWS); d++) {
		const int depth = (int)domain_written_depth(m, d) - (int)domain_written_depth(m, first);

		if (!place_is_hidden(m, d))
			cells = larger(cells, depth * indent + text_cells(place_label(m, d)));
	}
	return width_around_tree_name(ui) + cells;
}

int measure_tree_levels(const struct ui *ui)
{
	const struct model *m = ui->m;
	int cells = text_cells("Level");

	for (uint8_t level = 1; level <= m->nlevels; level++)
		cells = larger(cells, m->level_count[level] ? text_cells(level_label(m, level)) : 0);
	for (uint32_t i = 0; i < MIN(m->nshared, (uint32_t)MEASURED_TREE_ROWS); i++)
		cells = larger(cells, text_cells(level_of_place(m, m->ndomains + i)));
	return cells + 4;
}

static const char *sign_before_name(const struct ui *ui, const struct tree_row *row)
{
	if (row->place >= ui->m->ndomains || !domain_has_children(ui->m, row->place))
		return " ";
	return glyph(ui->ascii, row->is_open ? GLYPH_UNFOLDED : GLYPH_FOLDED);
}

/* ---- forecasts ---- */

bool tree_shows_forecasts(const struct ui *ui)
{
	return !shows_replicas(ui) && !ui->lasting.forecasts_hidden && !shown_sides(ui);
}

/* Returns whether a failure stops no further service, but fails requests of some. */
static bool is_only_worse(const struct damage_counts *counts)
{
	return !counts->of[DAMAGE_STOPPED] &&
	       (counts->stop_more || counts->of[DAMAGE_IMPAIRED] || counts->of[DAMAGE_CUT_OFF]);
}

/* Returns the cell Stop: how far the count of the headline would rise, "?", "+" or "-". */
static const char *name_stops(struct arena *arena, const struct ui *ui,
                              const struct cached_forecast *f)
{
	const uint32_t n = f->counts.of[DAMAGE_STOPPED];
	char number[16];

	if (n)
		return arena_printf(arena, "%s%s", n < 1000 && has_stopped_service(ui) ? "+" : "",
		                    short_number(n, number));
	if (f->counts.doubted & ~DATA_FLAGS && !f->counts.stop_more)
		return "?";
	return is_only_worse(&f->counts) ? SIGN_OF_WORSE : "-";
}

/* Returns the cell Lose: how many services would miss more data than now, "?" or "-". */
static const char *name_losses(struct arena *arena, const struct damage_counts *counts)
{
	const uint32_t n = MAX(counts->miss_data, counts->of[DAMAGE_SPLIT]);
	char number[16];

	if (n)
		return arena_printf(arena, "%s%s", short_number(n, number), counts->miss_all ? "*" : "");
	return counts->doubted & DATA_FLAGS ? "?" : "-";
}

static void put_harm_count(struct pen *p, const char *text, enum text_style style)
{
	pen_right(p, COUNT_W, strcmp(text, "-") != 0 ? style : STYLE_FAINT, text);
}

/* Red is for what has happened. */
static void put_harm(const struct ui *ui, struct pen *p, const struct cached_forecast *f)
{
	CLEANUP(arena_release) struct arena arena = {0};

	put_harm_count(p, name_stops(&arena, ui, f), STYLE_AT_RISK);
	put_harm_count(p, name_losses(&arena, &f->counts), STYLE_LOSES);
}

/* In a very large file, only some failures are tried unasked. */
static void put_forecast_of_place(const struct ui *ui, struct pen *p, place_id place)
{
	const struct cached_forecast *f = forecast_of_place(ui, place);

	if (f)
		put_harm(ui, p, f);
	else
		pen_right(p, COUNT_W, STYLE_FAINT, glyph(ui->ascii, GLYPH_PENDING));
}

void legend_add_tree(struct legend *legend, const struct ui *ui)
{
	const struct map *map = MAP(ui);

	legend->has_counts_of_tree = true;
	for (size_t i = map->list.top; i < list_end(&map->list); i++) {
		const struct cached_forecast *f = forecast_of_place(ui, map->rows.at[i].place);

		legend->has_close |= *map_close_sign(ui, &map->rows.at[i]) != 0;
		legend->has_total_loss |= f && f->counts.miss_all;
		legend->has_unknowns |= f && f->counts.doubted;
		legend->has_worse |= f && is_only_worse(&f->counts);
	}
}

/* ---- rows ---- */

/* Draws the side of a domain, or "1,2" for one that is divided. A shared domain has none. */
static void put_sides(const struct ui *ui, struct pen p, place_id place)
{
	const uint16_t *sides = shown_sides(ui);
	CLEANUP(sb_release) struct strbuf text = {0};
	uint64_t found = 0;

	if (place >= ui->m->ndomains)
		return;
	for (domain_id d = place; d < ui->m->domains[place].end;
	     d = sides[d] ? ui->m->domains[d].end : d + 1)
		found |= sides[d] ? (uint64_t)1 << (sides[d] - 1) : 0;
	sb_add_side_numbers(&text, found);
	pen_put(&p, STYLE_KEY, (int)text.len <= pen_room(&p) ? sb_text(&text) : "many");
}

/* Below a failed domain, the state is only a colored word. */
static void put_state_or_forecast(const struct ui *ui, struct pen p, const struct tree_row *row)
{
	const struct domain_status status = domain_status_of(ui, row->place);
	struct pen word = pen_at(p.g, p.x + 1, p.y, pen_room(&p) - 1);
	CLEANUP(sb_release) struct strbuf text = {0};

	if (shows_replicas(ui) && put_replica_marks(ui, word, row))
		return;
	if (shown_sides(ui) && !shows_replicas(ui) && status.mark == MARK_NONE) {
		put_sides(ui, word, row->place);
		return;
	}
	const enum text_style style = add_map_status(&text, ui, row, pen_room(&word));

	if (text.len)
		pen_put(&word, style, sb_text(&text));
	else if (status.mark != MARK_NONE)
		pen_put(&word, status.mark == MARK_KILLED ? STYLE_STOPS : STYLE_FAINT,
		        domain_status_look(&status)->word);
	else if (tree_shows_forecasts(ui) && can_fail(ui, row->place))
		put_forecast_of_place(ui, &p, row->place);
}

static enum text_style style_of_tree_name(const struct ui *ui, const struct tree_row *row,
                                          bool is_down)
{
	if (row->place == MAP(ui)->selected)
		return MAP(ui)->is_on_services ? STYLE_FOCUS : STYLE_CHOSEN;
	if (is_down)
		return STYLE_FAINT;
	return row->is_open ? STYLE_STRONG : STYLE_PLAIN;
}

/* Draws "zone-a!". */
static void put_tree_name(const struct ui *ui, struct pen p, const struct tree_row *row)
{
	const struct domain_status status = domain_status_of(ui, row->place);
	const bool is_down = status.mark != MARK_NONE;
	const int cells = larger(pen_room(&p), SHORTEST_NAME_W);

	p.end = larger(p.end + 1, p.x + SHORTEST_NAME_W); /* a sign can take the gap */
	pen_put(&p, style_of_tree_name(ui, row, is_down),
	        place_label_in(ui->m, row->place, cells, ui->ascii));
	pen_put(&p, STYLE_AT_RISK, is_down ? "" : map_close_sign(ui, row));
}

static void put_tree_row(const struct ui *ui, struct pen p, const struct tree_row *row)
{
	const struct tree_columns *c = &MAP(ui)->tree_columns;
	const int level_x = p.x + c->names_w, harm_x = level_x + c->level_w;

	put_state_or_forecast(ui, pen_at(p.g, harm_x, p.y, c->harm_w), row);
	if (c->level_w)
		grid_put(p.g, level_x + 2, p.y, c->level_w - 2, STYLE_FAINT,
		         level_of_place(ui->m, row->place));
	pen_skip(&p, row->depth * c->indent);
	pen_put(&p, STYLE_FAINT, sign_before_name(ui, row));
	pen_put(&p, STYLE_FOCUS, ui_is_marked(ui, row->place) ? glyph(ui->ascii, GLYPH_MARKED) : " ");
	put_tree_name(ui, pen_at(p.g, p.x, p.y, level_x + (c->level_w > 0) - p.x), row);
}

static void put_pointer(const struct ui *ui, struct pen p)
{
	grid_put(p.g, p.x - 1, p.y, 1, STYLE_FOCUS, glyph(ui->ascii, GLYPH_SELECTED));
	p.g->cursor_x = p.x;
	p.g->cursor_y = p.y;
}

/* Adds "all › virginia › zone-a", with at most `names` names at its end. */
static void add_zoom_path(struct strbuf *sb, const struct ui *ui, domain_id d, int names)
{
	if (d == ROOT || !names) {
		sb_add(sb, d == ROOT ? "all" : glyph(ui->ascii, GLYPH_PENDING));
		return;
	}
	add_zoom_path(sb, ui, domain_written_parent(ui->m, d), names - 1);
	sb_addf(sb, " %s %s", glyph(ui->ascii, GLYPH_THEN), place_label(ui->m, d));
}

static void put_zoom_path(const struct ui *ui, struct pen p)
{
	CLEANUP(sb_release) struct strbuf path = {0};
	int names = MAX_LEVELS;

	p.end++; /* into the gap before the divider */
	do {
		sb_clear(&path);
		add_zoom_path(&path, ui, MAP(ui)->view.top, names);
	} while (text_cells(sb_text(&path)) > pen_room(&p) && --names);
	pen_put(&p, STYLE_FOCUS, sb_text(&path));
}

static void put_tree_rows(const struct ui *ui, struct grid *g, struct rect r)
{
	const struct list *l = &MAP(ui)->list;
	const struct tree_row *rows = MAP(ui)->rows.at + l->top;
	const size_t n = list_end(l) - l->top;

	for (size_t i = 0; i < n; i++) {
		struct pen p = pen_at(g, r.x, list_row_y(l, r, l->top + i) + l->item_rows / 2, r.w);

		if (rows[i].place != NO_PLACE)
			put_tree_row(ui, p, &rows[i]);
		else if (l->top + i == 0 && MAP(ui)->view.top != ROOT)
			put_zoom_path(ui, p);
		else
			pen_put(&p, STYLE_FAINT, "Shared");
		if (l->top + i == l->cur && !MAP(ui)->is_on_services)
			put_pointer(ui, p);
	}
}

/* ---- the headings and the foot ---- */

static void put_tree_headings(const struct ui *ui, struct grid *g, struct rect r)
{
	const struct tree_columns *c = &MAP(ui)->tree_columns;
	const bool has_forecasts = tree_shows_forecasts(ui);
	const int harm_x = r.x + c->names_w + c->level_w;

	if (service_on_map(ui) != NO_SERVICE)
		grid_put(g, r.x, r.y, c->names_w, STYLE_FOCUS, service_name(ui, service_on_map(ui)));
	else
		grid_put(g, r.x, r.y, c->names_w, STYLE_FAINT, has_forecasts ? "If killed" : "Domain");
	if (c->level_w)
		grid_put(g, r.x + c->names_w + 2, r.y, c->level_w, STYLE_FAINT, "Level");
	if (has_forecasts)
		grid_put(g, harm_x + 1, r.y, c->harm_w, STYLE_FAINT, "Stop Lose");
	else if (shows_replicas(ui))
		grid_put(g, harm_x + 1, r.y, c->harm_w, STYLE_FAINT,
		         c->harm_w < TREE_HARM_W ? "Has" : "Replicas");
	else if (shown_sides(ui))
		grid_put(g, harm_x + 1, r.y, c->harm_w, STYLE_FAINT, "Side");
}

/*
 * Adds "region › zone › rack" for the rows on the screen, and as far as the level `last` for those
 * inside them. Each gets at most `name_w` cells.
 */
static void add_shown_levels(struct strbuf *sb, const struct ui *ui, const char *gap, int name_w,
                             unsigned last)
{
	const struct map *map = MAP(ui);
	bool is_shown[MAX_LEVELS + 1] = {false};

	for (size_t i = map->list.top; i < list_end(&map->list); i++)
		if (map->rows.at[i].place < ui->m->ndomains)
			is_shown[ui->m->domains[map->rows.at[i].place].level] = true;
	for (unsigned level = 1; level <= ui->m->nlevels; level++) {
		const char *name = level_label(ui->m, level);

		if (!is_shown[level] && !(sb->len && ui->m->level_count[level] && level <= last))
			continue;
		if (sb->len)
			sb_addf(sb, "%s%s%s", gap, glyph(ui->ascii, GLYPH_THEN), gap);
		if (text_cells(name) <= name_w)
			sb_add(sb, name);
		else
			sb_addf(sb, "%.*s.", (int)text_fit(name, name_w - 1), name);
	}
}

/* Gives up the blanks, then the levels that have no row, and then the ends of the names. */
static void add_fitting_levels(struct strbuf *sb, const struct ui *ui, int cells)
{
	add_shown_levels(sb, ui, " ", UI_MAX_W, MAX_LEVELS);
	for (unsigned last = ui->m->nlevels; last > 0 && text_cells(sb_text(sb)) > cells; last--) {
		sb_clear(sb);
		add_shown_levels(sb, ui, "", UI_MAX_W, last);
	}
	for (int w = cells; w >= SHORTEST_LEVEL_W && text_cells(sb_text(sb)) > cells; w--) {
		sb_clear(sb);
		add_shown_levels(sb, ui, "", w, 0);
	}
}

static void put_hidden_domains(const struct ui *ui, struct pen *p)
{
	const struct list *l = &MAP(ui)->list;
	CLEANUP(sb_release) struct strbuf arrows = {0};

	if (l->n <= l->rows)
		return;
	sb_add_scroll_arrows(&arrows, l, ui->ascii);
	pen_putf(p, STYLE_FAINT, "%s %zu more  ", sb_text(&arrows), l->n - l->rows);
}

static void put_tree_foot(const struct ui *ui, struct pen p)
{
	CLEANUP(sb_release) struct strbuf levels = {0};

	put_hidden_domains(ui, &p);
	if (shows_replicas(ui))
		put_marks_out_of_view(ui, &p);
	if (!MAP(ui)->table.h && shows_replicas(ui))
		put_legend_of_marks(ui, &p);
	else if (!MAP(ui)->table.h)
		pen_putf(&p, STYLE_KEY, "%s services  ", ui->ascii ? "->" : "→");
	if (MAP(ui)->tree_columns.level_w)
		return;
	add_fitting_levels(&levels, ui, pen_room(&p) - 1);
	pen_hint(&p, "%s", sb_text(&levels));
}

void draw_tree(const struct ui *ui, struct grid *g)
{
	const struct rect r = MAP(ui)->tree;

	if (!MAP(ui)->rows.len) {
		grid_put(g, r.x, r.y, r.w, STYLE_FAINT, "No domains");
		return;
	}
	put_tree_headings(ui, g, r);
	put_tree_foot(ui, pen_at(g, r.x, r.y + r.h - 1, r.w + 1));
	put_tree_rows(ui, g, rect_of_entries(r));
}
