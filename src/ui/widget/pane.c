/* pane - the titled text about the selection, at the bottom of a view. */
#include "ui/widget/widget_p.h"

#include <stdarg.h>
#include <string.h>

#include "base/text.h"

enum { GAP = 2, WIDEST_NAME = 18, ALIGNED = 4 /* most columns of a table */ };

void pane_begin(struct pane *p, int width)
{
	sb_clear(&p->title);
	lines_clear(&p->lines);
	p->width = width;
}

void pane_release(struct pane *p)
{
	sb_release(&p->title);
	lines_release(&p->lines);
}

/* ---- facts ---- */

void pane_fact(struct pane *p, enum text_style style, const char *fmt, ...)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	va_list ap;

	va_start(ap, fmt);
	sb_vaddf(&text, fmt, ap);
	va_end(ap);
	p->lines.section++;
	lines_wrap(&p->lines, NO_PLACE, style, GAP, p->width, sb_text(&text));
}

/* Texts follow each other from `indent` on. Only a text that is longer than a line is divided. */
static void add_cells(struct pane *p, const struct document_cell *cells, size_t n, int indent)
{
	int x = 0;

	p->lines.section++;
	lines_begin(&p->lines, NO_PLACE);
	ARRAY_EACH(cell, cells, n) {
		const int w = text_cells(cell->text);

		if (w && x > indent && x + w > p->width) {
			lines_begin(&p->lines, NO_PLACE);
			x = indent;
		}
		if (w)
			lines_wrap_on(&p->lines, style_of_tone(cell->tone), x, indent, p->width, cell->text);
		x = larger(w ? x + w + GAP : x, indent);
	}
}

static void add_labeled_line(struct pane *p, const struct document_line *line, bool is_first,
                             int indent)
{
	CLEANUP(sb_release) struct strbuf label = {0}, text = {0};

	if (is_first)
		sb_addf(&label, "%s:", document_labels[line->label]);
	if (line->subject)
		sb_addf(&text, "%s: ", line->subject);
	sb_add(&text, line->text);
	if (line->command)
		sb_addf(&text, "%s%s", *line->text ? ": " : "", line->command);
	const struct document_cell cells[] = {{sb_text(&label), TONE_FAINT},
	                                      {sb_text(&text), TONE_PLAIN}};

	add_cells(p, cells, COUNT_OF(cells), indent);
}

/*
 * Finds where each column begins if the rows are a table. Returns false if that would wrap a row.
 */
static bool align_rows(const struct pane *p, const struct document *doc, int indent,
                       int starts[ALIGNED + 1])
{
	starts[0] = 0;
	for (int column = 0; column < ALIGNED; column++) {
		starts[column + 1] = larger(starts[column], indent);
		VEC_EACH(row, &doc->rows) {
			if (column >= row->ncells)
				continue;
			const int end = starts[column] + text_cells(row->cells[column].text);

			if (end > p->width || row->ncells > ALIGNED)
				return false;
			if (column + 1 < row->ncells)
				starts[column + 1] = larger(starts[column + 1], end + GAP);
		}
	}
	return true;
}

static void add_rows(struct pane *p, const struct document *doc, int indent)
{
	int starts[ALIGNED + 1];
	const bool is_table = align_rows(p, doc, indent, starts);

	VEC_EACH(row, &doc->rows) {
		if (!is_table) {
			add_cells(p, row->cells, row->ncells, indent);
			continue;
		}
		p->lines.section++;
		lines_begin(&p->lines, NO_PLACE);
		for (int i = 0; i < row->ncells; i++)
			lines_wrap_on(&p->lines, style_of_tone(row->cells[i].tone), starts[i], indent, p->width,
			              row->cells[i].text);
	}
}

void pane_add_document(struct pane *p, const struct document *doc)
{
	int widest = 0;

	VEC_EACH(row, &doc->rows)
		if (text_cells(row->cells[0].text) <= least(WIDEST_NAME, p->width / 4))
			widest = larger(widest, text_cells(row->cells[0].text));
	VEC_EACH(line, &doc->lines)
		widest = larger(widest, text_cells(document_labels[line->label]) + 1);
	add_rows(p, doc, widest + GAP);
	VEC_EACH(line, &doc->lines) {
		const bool begins_label = line == doc->lines.at || line[-1].label != line->label;

		if (line->is_pinned)
			add_labeled_line(p, line, begins_label, widest + GAP);
	}
	for (enum document_label label = 0; label < DOCUMENT_LABELS; label++) {
		size_t n = 0;

		VEC_EACH(line, &doc->lines)
			if (line->label == label && !line->is_pinned)
				add_labeled_line(p, line, n++ == 0, widest + GAP);
	}
}

/* ---- drawing ---- */

int pane_height(int view_h)
{
	return view_h >= 16 ? larger(5, view_h / 4) : view_h / 3;
}

void put_rule(struct grid *g, struct rect r, enum text_style style, const char *title)
{
	struct pen p = pen_at(g, r.x + 1, r.y, r.w - 2);

	grid_fill(g, r.x, r.y, r.w, STYLE_FRAME, g->ascii ? "-" : "─");
	if (*title)
		pen_putf(&p, style, " %s ", title);
}

/* Returns the line after the last fact that fits. Only a fact that fills the pane is cut. */
static size_t end_of_whole_facts(const struct pane *p, size_t top, int rows)
{
	const struct line *lines = p->lines.all.at;
	const size_t limit = top + (size_t)rows;
	size_t end = limit;

	if (limit >= p->lines.all.len)
		return p->lines.all.len;
	while (end > top && lines[end].section == lines[end - 1].section)
		end--;
	return end > top ? end : limit;
}

static size_t top_of_page(const struct pane *p, int rows)
{
	size_t top = 0;

	for (unsigned page = 0; page < p->page; page++) {
		const size_t end = end_of_whole_facts(p, top, rows);

		top = end < p->lines.all.len ? end : 0;
	}
	return top;
}

void pane_draw(const struct pane *p, struct grid *g, struct rect r, const char *how, uint16_t link)
{
	CLEANUP(sb_release) struct strbuf more = {0};

	if (r.h < 1)
		return;
	const size_t top = top_of_page(p, r.h - 1), end = end_of_whole_facts(p, top, r.h - 1);
	const size_t below = p->lines.all.len - end, hidden = below ? below : top;
	const char *which = below ? "more" : "earlier";

	if (hidden)
		sb_addf(&more, " %zu %s %s%s%s ", hidden, which, hidden == 1 ? "line" : "lines",
		        how ? ": " : "", how ? how : "");
	if (hidden && text_cells(sb_text(&more)) + text_cells(sb_text(&p->title)) + 5 > r.w) {
		sb_clear(&more);
		sb_addf(&more, " %zu %s ", hidden, which);
	}
	const int cells = text_cells(sb_text(&more)), x = r.x + r.w - 1 - cells;

	put_rule(g, r, STYLE_FRAME, "");
	put_rule(g, (struct rect){r.x, r.y, r.w - cells, 1}, STYLE_FOCUS, sb_text(&p->title));
	grid_put(g, x, r.y, cells, STYLE_FAINT, sb_text(&more));
	grid_link(g, x, r.y, cells, link);
	lines_put(&p->lines, top, g, (struct rect){r.x, r.y + 1, r.w, (int)(end - top)});
}
