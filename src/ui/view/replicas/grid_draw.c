/* grid_draw - draws the grid: headers, lines, the rows below them, and the pane. */
#include "base/text.h"
#include "ui/view/edit/edit_p.h"
#include "ui/view/replicas/replicas_p.h"

/* Highlights the columns below the selected header. */
static void select_columns(const struct ui *ui, struct grid *g, int y)
{
	const struct replicas *v = REPLICAS(ui);
	const struct grid_layout *l = &v->layout;

	if (v->cursor.part != ON_HEADER)
		return;
	domain_id selected = header_above(ui, v->cursor.band, v->cursor.column);

	for (uint32_t i = 0; i < l->columns.len; i++)
		if (header_above(ui, v->cursor.band, l->first_column + i) == selected)
			grid_select(g, l->columns.at[i].x, y, l->columns.at[i].w - 1);
}

/* The selected mark keeps its own look, which is all that shows it without colors. */
static void select_line(const struct ui *ui, struct grid *g, int y)
{
	const struct replicas *v = REPLICAS(ui);
	const struct shown_column *c = shown_column(&v->layout, v->cursor.column);

	for (int x = v->layout.r.x; grid_contains(g, x, y); x++)
		grid_at(g, x, y)->selected = grid_at(g, x, y)->style != STYLE_CHOSEN;
	grid_put(g, v->layout.r.x - 1, y, 1, STYLE_FOCUS, glyph(ui->ascii, GLYPH_SELECTED));
	g->cursor_x = least(c ? c->x : v->layout.r.x, g->w - 1);
	g->cursor_y = y;
}

static void put_line(const struct ui *ui, struct grid *g, size_t at, int y)
{
	const struct replicas *v = REPLICAS(ui);
	const struct shown_line *line = &v->lines.at[at];

	if (v->layout.drop_y >= 0 && line == selected_line(v)) {
		put_held_line(ui, g, y);
		return;
	}
	put_line_label(ui, g, line, y);
	if (shows_matrix(ui)) {
		put_matrix_cells(ui, g, line, y);
		return;
	}
	if (has_own_rows(line))
		put_cells(ui, g, at, y);
	if (line->kind != LINE_HEADING)
		put_verdicts_of_line(ui, g, line, y + v->layout.plan.is_stacked);
}

static void put_lines(const struct ui *ui, struct grid *g, int end)
{
	const struct replicas *v = REPLICAS(ui);
	const struct grid_layout *l = &v->layout;

	for (int y = l->lines_y; y < l->lines_end && y < end && !l->plan.is_stacked; y++) {
		put_column_fills(ui, g, y);
		select_columns(ui, g, y);
	}
	for (size_t i = v->list.top; i < list_end(&v->list); i++) {
		const struct shown_line *line = &v->lines.at[i];
		const int y = y_of_line(v, i);

		if (y + l->plan.is_stacked >= end)
			break;
		if (line->kind == LINE_FOLD)
			grid_fill(g, l->r.x, y, l->r.w, STYLE_PLAIN, " ");
		else
			put_column_fills(ui, g, y);
		put_line(ui, g, i, y);
		if (line->kind != LINE_FOLD)
			select_columns(ui, g, y);
		if (is_cursor_in_list(v) && i == v->list.cur)
			select_line(ui, g, y);
	}
	if (!v->is_filled)
		grid_put(g, l->r.x, l->first_line_y, l->r.w, STYLE_FAINT, glyph(ui->ascii, GLYPH_PENDING));
}

/* ---- what is scrolled away ---- */

/* Draws "↓ 5 more, 2 hurt". */
static void put_hidden_lines(const struct ui *ui, struct pen *p)
{
	const struct replicas *v = REPLICAS(ui);
	size_t above = 0, below = 0, hurt = 0;

	for (size_t i = 0; i < v->list.n; i++) {
		const struct shown_line *line = &v->lines.at[i];

		if (line->kind == LINE_HEADING || (i >= v->list.top && i < list_end(&v->list)))
			continue;
		above += i < v->list.top;
		below += i >= v->list.top;
		hurt += health_is_problem(health_of_snapshot(snapshot_of_line(v, line)));
	}
	if (!above && !below)
		return;
	pen_put(p, STYLE_KEY, !above ? "" : ui->ascii ? "^" : "↑");
	pen_put(p, STYLE_KEY, !below ? "" : ui->ascii ? "v" : "↓");
	pen_putf(p, STYLE_FAINT, " %zu more", above + below);
	if (hurt)
		pen_putf(p, STYLE_STOPS, ", %zu hurt", hurt);
	pen_skip(p, 3);
}

static void put_hidden_columns(struct pen *p, size_t n, const char *where)
{
	if (!n)
		return;
	if (pen_room(p) < text_cells("12 more columns right"))
		pen_putf(p, STYLE_FAINT, "%zu %s", n, where);
	else
		pen_putf(p, STYLE_FAINT, "%zu more %s %s", n, n == 1 ? "column" : "columns", where);
	pen_skip(p, 3);
}

static void put_rest(const struct ui *ui, struct grid *g)
{
	const struct replicas *v = REPLICAS(ui);
	const struct grid_layout *l = &v->layout;
	const int x = l->rest_y == l->forecast_y ? l->columns_end : l->r.x;
	struct pen p = pen_at(g, x, l->rest_y, l->r.x + l->r.w + 1 - x);

	put_hidden_lines(ui, &p);
	put_hidden_columns(&p, l->first_column, "left");
	put_hidden_columns(&p, v->columns.all.len - l->first_column - l->columns.len, "right");
}

/* ---- all parts ---- */

/* Says which level each of several rows of headers is, unless something else is written there. */
static void put_level_names(const struct ui *ui, struct grid *g)
{
	const struct replicas *v = REPLICAS(ui);
	const struct grid_layout *l = &v->layout;

	for (int band = 0; band < v->nbands && v->nbands > 1; band++)
		if (grid_is_blank(g, l->r.x, l->r.y + band, l->plan.names_w - 1))
			grid_put(g, l->r.x, l->r.y + band, l->plan.names_w - 1, STYLE_FAINT,
			         level_label(ui->m, v->bands[band]));
}

void draw_grid(const struct ui *ui, struct grid *g, struct rect r, bool focused)
{
	const struct replicas *v = REPLICAS(ui);
	const struct grid_layout *l = &v->layout;
	const bool has_forecasts = !ui->lasting.forecasts_hidden && !move_is_pending(ui);
	CLEANUP(lines_release) struct lines legend = {0};

	(void)focused;
	if (!l->columns.len)
		return;
	put_grid_pane(ui, g, l->pane);
	if (l->lines_y >= l->pane.y)
		return;
	put_headers(ui, g);
	if (!l->plan.is_stacked && v->lines.len)
		put_verdict_titles(ui, g);
	put_lines(ui, g, l->pane.y);
	put_partition_lines(ui, g);
	if (shows_matrix(ui) && grid_is_blank(g, r.x, l->lines_y - 1, l->plan.names_w - 1))
		grid_put(g, r.x, l->lines_y - 1, l->plan.names_w - 1, STYLE_FOCUS, "If killed");
	if (looks_like_slide(v))
		put_level_names(ui, g);
	if (!shows_matrix(ui))
		put_write_news(ui, g);
	if (l->rest_y >= 0)
		put_rest(ui, g);
	if (l->forecast_y >= 0 && has_forecasts)
		put_forecast_rows(ui, g);
	if (l->shared_y >= 0)
		put_shared_row(ui, g);
	if (l->matrix_y >= 0 && !ui->lasting.forecasts_hidden)
		put_lower_matrix(ui, g);
	if (!shows_matrix(ui))
		write_grid_legend(&legend, ui, l->r.w, l->legend.h);
	lines_put(&legend, 0, g, l->legend);
}
