/* footers - what the failure of each column would do: numbers of services, or a word for each. */
#include "ui/view/replicas/replicas_p.h"

#include "words/phrases.h"

static const struct { const char *label; enum text_style ink; } harm_looks[HARM_ROWS] = {
	[ROW_STOP] = {"services stop", INK_STOPS},
	[ROW_SPLIT] = {"split brain", INK_STOPS},
	[ROW_FAILING] = {"requests fail", INK_STOPS},
	[ROW_OVERLOAD] = {"overloaded", INK_AT_RISK},
	[ROW_AT_RISK] = {"may lose writes", INK_AT_RISK},
	[ROW_LOST_WRITES] = {"lose writes", INK_LOSES},
	[ROW_OFFLINE] = {"data offline", INK_LOSES},
	[ROW_SINGLES] = {"singles stop", INK_PLAIN},
};

unsigned find_harm_rows(const struct ui *ui, int band)
{
	CLEANUP(vec_release) header_spans headers = {0};
	unsigned harms = 0;

	list_headers(ui, band, &headers);
	VEC_EACH(h, &headers) {
		const struct cached_forecast *f = forecast_of_place(ui, h->d);

		for (enum harm_row harm = 0; f && harm < HARM_ROWS; harm++)
			harms |= (unsigned)(count_harmed_services(ui, f, harm) > 0) << harm;
	}
	return harms & ~(1u << ROW_SINGLES) ? harms : harms | 1u << ROW_STOP;
}

void put_footer_heading(const struct ui *ui, struct grid *g, int y, const char *text)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;
	struct pen p = pen_at(g, l->r.x, y, l->r.w);

	pen_put(&p, INK_STRONG, text);
	grid_fill(g, p.x + 1, y, l->columns_end - 2 - p.x, INK_FRAME, ui->ascii ? "-" : "─");
}

static void add_heading(struct strbuf *sb, const struct ui *ui, const struct grid_footer *footer)
{
	static const char *const only[TARGETS] = {
		[TARGET_WRITES] = ": writes", [TARGET_READS] = ": reads", [TARGET_DATA] = ": data"};
	const struct replicas *v = REPLICAS(ui);

	sb_add_phrase(sb, ui->m, "If this {kind %u} fails%s", v->bands[footer->band],
	              all_is_up(ui) ? "" : " too");
	if (v->effects && ui->lower_half == HALF_MATRIX)
		sb_add(sb, only[v->effects - 1]);
}

static bool has_forecast(const struct ui *ui, const struct header_span *h)
{
	return h->d != NO_DOMAIN && can_fail(ui, h->d);
}

static void put_footer_cell(const struct ui *ui, struct grid *g, const struct header_span *h, int y,
                            enum text_style ink, const char *text)
{
	const struct grid_cursor *cursor = &REPLICAS(ui)->cursor;
	const int indent = h->ncolumns > 1 ? larger(h->w - 1 - text_cells(text), 0) / 2 : 0;

	grid_put(g, h->x + indent, y, h->w - 1 - indent, ink, text);
	if (cursor->part == ON_HEADER && cursor->place == h->d)
		grid_select(g, h->x, y, h->w - 1);
}

static const char *label_of_harm(const struct ui *ui, enum harm_row harm)
{
	if (harm == ROW_STOP && is_outage(ui->report.worst))
		return "more stop";
	if (harm == ROW_SINGLES && REPLICAS(ui)->has_namespaces)
		return "single pods stop";
	return harm_looks[harm].label;
}

static void put_numbers(const struct ui *ui, struct grid *g, const header_spans *headers,
                        enum harm_row harm, int y)
{
	const struct replicas *v = REPLICAS(ui);

	grid_put(g, v->layout.r.x, y, v->layout.names_w - 1, INK_PLAIN, label_of_harm(ui, harm));
	VEC_EACH(h, headers) {
		const struct cached_forecast *f = forecast_of_place(ui, h->d);
		const uint32_t n = f ? count_harmed_services(ui, f, harm) : 0;
		char number[16];

		if (has_forecast(ui, h))
			put_footer_cell(ui, g, h, y, n ? harm_looks[harm].ink : INK_FAINT,
			                f ? short_number(n, number) : glyph(ui->ascii, GLYPH_PENDING));
	}
}

static void put_words(const struct ui *ui, struct grid *g, const header_spans *headers,
                      const struct shown_line *line, int y)
{
	const bool has_words = REPLICAS(ui)->layout.has_room_for_words;

	put_line_label(ui, g, line, y);
	VEC_EACH(h, headers) {
		CLEANUP(sb_release) struct strbuf text = {0};

		if (!has_forecast(ui, h) || line->kind == LINE_HEADING)
			continue;
		const enum text_style ink = add_future_of_line(&text, ui, line, forecast_of_place(ui, h->d),
		                                               has_words ? h->w - 1 : 0);

		put_footer_cell(ui, g, h, y, ink, sb_text(&text));
	}
}

void put_footer(const struct ui *ui, struct grid *g, const struct grid_footer *footer)
{
	const struct replicas *v = REPLICAS(ui);
	CLEANUP(vec_release) header_spans headers = {0};
	CLEANUP(sb_release) struct strbuf heading = {0};
	int y = footer->y + 1, end = footer->y + footer->h;

	list_headers(ui, footer->band, &headers);
	add_heading(&heading, ui, footer);
	put_footer_heading(ui, g, footer->y, sb_text(&heading));
	if (footer->is_matrix) {
		for (size_t i = v->list.top; i < list_end(&v->list) && y < end; i++)
			put_words(ui, g, &headers, &v->lines.at[i], y++);
		return;
	}
	for (enum harm_row harm = 0; harm < HARM_ROWS && y < end; harm++)
		if (footer->harms >> harm & 1)
			put_numbers(ui, g, &headers, harm, y++);
}
