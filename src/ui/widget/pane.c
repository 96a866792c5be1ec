/* pane - the titled text about the selection, at the bottom of a view. */
#include "ui/widget/widget_p.h"

#include <stdarg.h>
#include <string.h>

#include "base/text.h"
#include "model/labels.h"

enum { GAP = 2, FRAME_W = 8 /* the lines and blanks around the texts of a title */ };

void pane_begin(struct pane *p, int width)
{
	sb_clear(&p->title);
	lines_clear(&p->lines);
	p->width = width;
	p->tab = 0;
	p->withheld = 0;
	p->omits_reasons = false;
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
	lines_wrap(&p->lines, style, GAP, p->width, sb_text(&text));
}

static const char *with_labels(struct document *doc, const char *text)
{
	return text ? TEXT(&doc->arena, sb_add_labeled_text, doc->model, text) : NULL;
}

/* Copies rows and lines with short names. Commands and procedures keep the whole ones. */
static void copy_with_labels(const struct document *doc, struct document *ret)
{
	VEC_EACH(row, &doc->rows)
		vec_push(&ret->rows, *row);
	VEC_EACH(row, &ret->rows)
		ARRAY_EACH(cell, row->cells, row->ncells)
			cell->text = with_labels(ret, cell->text);
	VEC_EACH(line, &doc->lines)
		vec_push(&ret->lines, *line);
	VEC_EACH(line, &ret->lines)
		if (!line->is_instruction)
			line->text = with_labels(ret, line->text);
}

void pane_add_document(struct pane *p, const struct document *doc)
{
	const struct document_frame frame = {
		.width = p->width, .tab = p->tab, .is_dense = true, .has_sections = true};
	struct document body = *doc;
	CLEANUP(document_release) struct document labeled = {.model = p->labels};

	if (p->labels) {
		copy_with_labels(doc, &labeled);
		body.rows = labeled.rows;
		body.lines = labeled.lines;
	}
	body.headline = NULL;
	body.headings.ncells = 0;
	lines_add_document(&p->lines, &body, frame);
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

static size_t count_facts(const struct pane *p, size_t first, size_t end)
{
	size_t n = 0;

	for (size_t i = first; i < end; i++)
		n += i == first || p->lines.all.at[i].section != p->lines.all.at[i - 1].section;
	return n;
}

void pane_draw(const struct pane *p, struct grid *g, struct rect r, const char *how, uint16_t link)
{
	CLEANUP(sb_release) struct strbuf more = {0};

	if (r.h < 1)
		return;
	const size_t top = top_of_page(p, r.h - 1), end = end_of_whole_facts(p, top, r.h - 1);
	const size_t below = count_facts(p, end, p->lines.all.len) + p->withheld;
	const size_t hidden = below ? below : count_facts(p, 0, top);
	const char *which = below ? "more" : "earlier";

	if (hidden)
		sb_addf(&more, " %zu %s", hidden, which);
	if (how && (hidden || p->omits_reasons) &&
	    text_cells(sb_text(&more)) + text_cells(how) + text_cells(sb_text(&p->title)) + FRAME_W <=
	        r.w)
		sb_addf(&more, "%s %s", hidden ? ":" : "", how);
	sb_add(&more, more.len ? " " : "");
	const int cells = text_cells(sb_text(&more)), x = r.x + r.w - 1 - cells;

	put_rule(g, r, STYLE_FRAME, "");
	put_rule(g, (struct rect){r.x, r.y, r.w - cells, 1}, STYLE_FOCUS, sb_text(&p->title));
	grid_put(g, x, r.y, cells, STYLE_FAINT, sb_text(&more));
	grid_link(g, x, r.y, cells, link);
	lines_put(&p->lines, top, g, (struct rect){r.x, r.y + 1, r.w, (int)(end - top)});
}
