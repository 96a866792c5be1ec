/* column_forecasts - what the failure of each column would do: as counts, or for each line. */
#include "ui/view/replicas/replicas_p.h"

#include "base/text.h"
#include "ui/view/edit/edit_p.h"
#include "words/forecast_words.h"
#include "words/phrases.h"

struct counted_harm {
	enum damage_kind kind;
	const char *label, *short_label;
};

static const struct counted_harm stops = {DAMAGE_STOPPED, "would stop", "would stop"};
static const struct counted_harm further_stops = {DAMAGE_STOPPED, "would also stop", "also stop"};
/* What can happen besides, the worst first. */
static const struct counted_harm other_harms[] = {
	{DAMAGE_MAY_LOSE, "may lose data", "may lose"},
	{DAMAGE_SPLIT, "would split", "split"},
	{DAMAGE_IMPAIRED, "would impair", "impair"},
};

/* The one row about data also counts the services that would lose some for certain. */
static uint32_t count_harm(const struct cached_forecast *f, const struct counted_harm *harm)
{
	return harm->kind == DAMAGE_MAY_LOSE ? f->counts.miss_data : f->counts.of[harm->kind];
}

/* Returns what stands for a count of 0: "+" for further shards, "?", or NULL. */
static const char *sign_instead_of_zero(const struct cached_forecast *f,
                                        const struct counted_harm *harm)
{
	if (harm->kind == DAMAGE_MAY_LOSE)
		return f->counts.doubted & DATA_FLAGS ? "?" : NULL;
	if (harm->kind != DAMAGE_STOPPED)
		return NULL;
	if (f->counts.stop_more)
		return SIGN_OF_WORSE;
	return f->counts.doubted & ~DATA_FLAGS ? "?" : NULL;
}

/* Returns the domain of a column, or NO_PLACE if it can't fail. */
static place_id failing_column(const struct ui *ui, size_t column)
{
	const domain_id d = REPLICAS(ui)->columns.all.at[column];

	return d != NO_DOMAIN && can_fail(ui, d) ? d : NO_PLACE;
}

/* Does the same for the nth column on the screen. */
static place_id failing_domain(const struct ui *ui, uint32_t nth)
{
	return failing_column(ui, REPLICAS(ui)->layout.first_column + nth);
}

/* Returns the worst one that a column on the screen would cause, or else the first. */
static const struct counted_harm *find_other_harm(const struct ui *ui)
{
	ARRAY_EACH(harm, other_harms, COUNT_OF(other_harms))
		for (uint32_t i = 0; i < REPLICAS(ui)->layout.columns.len; i++) {
			const struct cached_forecast *f = forecast_of_place(ui, failing_domain(ui, i));

			if (f && count_harm(f, harm))
				return harm;
		}
	return other_harms;
}

static void put_count(struct pen *p, uint32_t n)
{
	char number[16];

	if (text_cells(short_number(n, number)) < pen_room(p))
		pen_put(p, n ? STYLE_AT_RISK : STYLE_FAINT, number);
	else
		pen_putf(p, STYLE_AT_RISK, ">%.*s", pen_room(p) - 2, "9999");
}

static void put_counts(const struct ui *ui, struct grid *g, const struct counted_harm *harm, int y)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;

	grid_put(g, l->r.x, y, l->plan.names_w - 1, STYLE_FAINT,
	         text_cells(harm->label) < l->plan.names_w ? harm->label : harm->short_label);
	for (uint32_t i = 0; i < l->columns.len; i++) {
		const struct cached_forecast *f = forecast_of_place(ui, failing_domain(ui, i));
		struct pen p = pen_at(g, l->columns.at[i].x, y, l->columns.at[i].w);

		if (f && !count_harm(f, harm) && sign_instead_of_zero(f, harm))
			pen_put(&p, STYLE_AT_RISK, sign_instead_of_zero(f, harm));
		else if (f)
			put_count(&p, count_harm(f, harm));
		else if (failing_domain(ui, i) != NO_PLACE)
			pen_put(&p, STYLE_FAINT, glyph(ui->ascii, GLYPH_PENDING));
	}
}

/* Says what the numbers count, if the rest of one of their rows is free. */
static void put_unit_of_counts(const struct ui *ui, struct grid *g)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;
	const int room = l->r.x + l->r.w + 1 - l->columns_end;
	const int y = l->rest_y == l->forecast_y ? l->other_harm_y : l->forecast_y;
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_add_phrase(&text, ui->m, "services if that {kind %u} %sfails", REPLICAS(ui)->columns.level,
	              all_is_up(ui) ? "" : "also ");
	const char *unit = text_cells(sb_text(&text)) <= room ? sb_text(&text) : "services";

	if (y >= 0 && text_cells(unit) <= room)
		grid_put(g, l->columns_end, y, room, STYLE_FAINT, unit);
}

static bool can_any_column_fail(const struct ui *ui)
{
	for (uint32_t i = 0; i < REPLICAS(ui)->layout.columns.len; i++)
		if (failing_domain(ui, i) != NO_PLACE)
			return true;
	return false;
}

void put_forecast_rows(const struct ui *ui, struct grid *g)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;

	if (!can_any_column_fail(ui))
		return;
	put_counts(ui, g, has_stopped_service(ui) ? &further_stops : &stops, l->forecast_y);
	if (l->other_harm_y >= 0)
		put_counts(ui, g, find_other_harm(ui), l->other_harm_y);
	put_unit_of_counts(ui, g);
}

/* ---- the matrix ---- */

/* Draws State above Data, or above the details. One arrow does for both. */
static void put_matrix_cell(const struct ui *ui, struct pen upper, struct verdict v)
{
	struct pen lower = pen_at(upper.g, upper.x, upper.y + 1, pen_room(&upper));
	struct verdict state = v, data = v;
	const bool has_state = *v.state.word;
	CLEANUP(arena_release) struct arena arena = {0};

	state.data = data.state = cell_text_of("");
	if (v.is_data_forecast && !v.is_state_forecast) {
		state.state.word = TEXT(&arena, sb_add_as_forecast, v.state.word);
		state.state.detailed = TEXT(&arena, sb_add_as_forecast, v.state.detailed);
		state.state.brief = TEXT(&arena, sb_add_as_forecast, v.state.brief);
		state.state_style = STYLE_FAINT;
		state.is_state_forecast = true;
	}
	state.is_data_forecast = data.is_state_forecast = data.is_data_forecast = false;
	if (!*v.data.word && v.pause) {
		data.data = cell_text_of(v.pause);
		data.data_style = STYLE_FAINT;
		data.ndetails = 0;
	}
	state.ndetails = 0;
	if (has_state)
		put_verdict(ui, &upper, &state);
	put_verdict(ui, has_state ? &lower : &upper, &data);
}

int width_of_matrix_words(struct ui *ui)
{
	const struct replicas *v = REPLICAS(ui);
	const size_t nlines = (size_t)ui->h / MATRIX_PITCH, ncolumns = (size_t)ui->w / WORD_COLUMN_W;
	const size_t y = v->list.cur, x = v->cursor.column;
	CLEANUP(arena_release) struct arena arena = {0};
	int widest = DATA_W;

	for (size_t c = x - MIN(x, ncolumns); c < MIN(x + ncolumns, v->columns.all.len); c++) {
		const struct cached_forecast *f = forecast_of_place(ui, failing_column(ui, c));

		for (size_t i = y - MIN(y, nlines); f && i < MIN(y + nlines, v->lines.len); i++) {
			if (v->lines.at[i].kind == LINE_HEADING)
				continue;
			const struct verdict cell = forecast_of_line(&arena, ui, prepare_line(ui, i), f);
			const int arrow_w = cell.is_state_forecast || cell.is_data_forecast ?
			                        text_cells(glyph(ui->ascii, GLYPH_FORECAST)) + 1 :
			                        0;

			widest = larger(widest, arrow_w + text_cells(cell.state.word));
			widest = larger(widest, text_cells(cell.data.word));
		}
	}
	return widest + 1;
}

void put_matrix_cells(const struct ui *ui, struct grid *g, const struct shown_line *line, int y)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;
	const int cells = l->plan.column_w - 1;

	for (uint32_t i = 0; i < l->columns.len && line->kind != LINE_HEADING; i++) {
		const place_id d = failing_domain(ui, i);
		CLEANUP(arena_release) struct arena arena = {0};

		if (d != NO_PLACE)
			put_matrix_cell(ui, pen_at(g, l->columns.at[i].x, y, cells),
			                forecast_of_line(&arena, ui, line, forecast_of_place(ui, d)));
	}
}

void add_matrix_title(struct strbuf *sb, const struct ui *ui)
{
	const struct replicas *v = REPLICAS(ui);

	sb_add_phrase(sb, ui->m, "If this {kind %u} %sfails", v->columns.level,
	              all_is_up(ui) ? "" : "also ");
	if (v->effects && shows_matrix(ui))
		sb_addf(sb, ": %s", target_names[v->effects - 1]);
}

void put_lower_matrix(const struct ui *ui, struct grid *g)
{
	const struct replicas *v = REPLICAS(ui);
	const struct grid_layout *l = &v->layout;
	CLEANUP(sb_release) struct strbuf title = {0};
	int y = l->matrix_y;

	add_matrix_title(&title, ui);
	sb_add(&title, move_is_pending(ui) ? ", before this edit" : "");
	put_rule(g, (struct rect){l->r.x, y++, l->r.w, 1}, STYLE_STRONG, sb_text(&title));
	for (size_t i = v->list.top; i < list_end(&v->list) && y < l->pane.y; i++, y += MATRIX_PITCH) {
		put_line_label(ui, g, &v->lines.at[i], y);
		put_matrix_cells(ui, g, &v->lines.at[i], y);
	}
}
