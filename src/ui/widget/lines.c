/*
 * lines - colored text, wrapped to a width. The line under the cursor can be found again after the
 * text was rewritten.
 */
#include "ui/widget/widget_p.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/text.h"

void lines_clear(struct lines *ls)
{
	sb_clear(&ls->text);
	vec_clear(&ls->spans);
	vec_clear(&ls->all);
	ls->section = 0;
}

void lines_release(struct lines *ls)
{
	sb_release(&ls->text);
	vec_free(&ls->spans);
	vec_free(&ls->all);
}

void lines_begin(struct lines *ls, place_id place)
{
	vec_push(&ls->all, (struct line){place, ls->section, ls->spans.len, 0});
}

static void add_span(struct lines *ls, enum text_style style, int column, const char *text,
                     size_t len)
{
	vec_push(&ls->spans, (struct span){style, column, ls->text.len, len, 0});
	sb_addn(&ls->text, text, len);
	sb_addc(&ls->text, '\0');
	ls->all.at[ls->all.len - 1].nspans++;
}

void lines_add(struct lines *ls, enum text_style style, const char *text)
{
	add_span(ls, style, -1, text, strlen(text));
}

void lines_start(struct lines *ls, enum text_style style, const char *text)
{
	lines_begin(ls, NO_PLACE);
	lines_add(ls, style, text);
}

void lines_addf(struct lines *ls, enum text_style style, const char *fmt, ...)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	va_list ap;

	va_start(ap, fmt);
	sb_vaddf(&text, fmt, ap);
	va_end(ap);
	lines_add(ls, style, sb_text(&text));
}

void lines_add_link(struct lines *ls, uint16_t link, const char *text)
{
	lines_add(ls, STYLE_LINK, text);
	ls->spans.at[ls->spans.len - 1].link = link;
}

void lines_tab(struct lines *ls, int column, enum text_style style, const char *text)
{
	add_span(ls, style, column, text, strlen(text));
}

void lines_append(struct lines *ls, const struct lines *more)
{
	VEC_EACH(line, &more->all) {
		lines_begin(ls, line->place);
		ARRAY_EACH(s, more->spans.at + line->first_span, line->nspans)
			add_span(ls, s->style, s->column, more->text.text + s->start, s->len);
	}
}

/* Returns whether the space at `at` is between a number and its unit, as in "30 s". */
static bool is_inside_time(const char *text, size_t at)
{
	const char *unit = text + at + 1;
	const size_t len = strspn(unit, "abcdefghijklmnopqrstuvwxyz");

	return text[at - 1] >= '0' && text[at - 1] <= '9' &&
	       ((len == 1 && strchr("sh", *unit)) || (len == 2 && !strncmp(unit, "ms", len)) ||
	        (len == 3 && !strncmp(unit, "min", len)));
}

/*
 * Returns how many bytes of `text` to put into a line of `width` cells: up to the last space that
 * fits, or else as much as fits.
 */
static size_t wrapped_length(const char *text, int width)
{
	size_t fits = text_fit(text, width), at = fits;

	if (!text[fits])
		return fits;
	while (at > 0 && (text[at] != ' ' || is_inside_time(text, at)))
		at--;
	return at ? at : fits ? fits : strlen(text);
}

void lines_wrap_on(struct lines *ls, enum text_style style, int from, int indent, int width,
                   const char *text)
{
	place_id place = ls->all.at[ls->all.len - 1].place;
	CLEANUP(sb_release) struct strbuf clean = {0};

	sb_add_clean(&clean, text, strlen(text));
	const char *rest = sb_text(&clean);
	for (int column = from;; column = indent) {
		size_t len = wrapped_length(rest, width - column > 8 ? width - column : 8);

		add_span(ls, style, column, rest, len);
		rest += len;
		while (*rest == ' ')
			rest++;
		if (!*rest)
			break;
		lines_begin(ls, place);
	}
}

void lines_wrap(struct lines *ls, enum text_style style, int indent, int width, const char *text)
{
	lines_begin(ls, NO_PLACE);
	lines_wrap_on(ls, style, 0, indent, width, text);
}

/* Returns the bytes of the first row for lines_wrap_last. */
static size_t first_row_length(const char *text, int width)
{
	size_t longest = wrapped_length(text, width);

	for (const char *mark = ".;,:"; *mark && text[longest]; mark++)
		for (size_t at = longest; at > (size_t)width / 2; at--)
			if (text[at] == ' ' && text[at - 1] == *mark &&
			    !text[at + 1 + text_fit(text + at + 1, width)])
				return at;
	return longest;
}

size_t lines_wrap_last(struct lines *ls, int width)
{
	struct line was = ls->all.at[ls->all.len - 1];
	CLEANUP(sb_release) struct strbuf text = {0};
	CLEANUP(vec_release) VEC(struct span) spans = {0};
	size_t first = ls->all.len, at = 0;

	for (size_t i = 0; i < was.nspans; i++) {
		vec_push(&spans, ls->spans.at[was.first_span + i]);
		spans.at[i].start = text.len;
		sb_add(&text, ls->text.text + ls->spans.at[was.first_span + i].start);
	}
	ls->all.len--;
	ls->spans.len = was.first_span;
	do {
		size_t end = at + first_row_length(sb_text(&text) + at, width);
		lines_begin(ls, was.place);
		VEC_EACH(s, &spans) {
			size_t from = s->start > at ? s->start : at;
			size_t to = s->start + s->len < end ? s->start + s->len : end;

			if (from >= to)
				continue;
			add_span(ls, s->style, -1, sb_text(&text) + from, to - from);
			ls->spans.at[ls->spans.len - 1].link = s->link;
		}
		at = end + (text.text[end] == ' ');
	} while (at < text.len);
	return ls->all.len - first + 1;
}

static void draw_line(const struct lines *ls, const struct line *line, struct pen p)
{
	int left = p.x;

	for (size_t i = line->first_span; i < line->first_span + line->nspans; i++) {
		const struct span *s = &ls->spans.at[i];

		if (s->column >= 0)
			p.x = left + s->column;
		int x = p.x;
		pen_put(&p, s->style, ls->text.text + s->start);
		if (s->link)
			grid_link(p.g, x, p.y, p.x - x, s->link);
	}
}

void lines_put(const struct lines *ls, size_t top, struct grid *g, struct rect r)
{
	for (int i = 0; top + (size_t)i < ls->all.len && i < r.h; i++)
		draw_line(ls, &ls->all.at[top + (size_t)i], pen_at(g, r.x, r.y + i, r.w));
}

void lines_draw(const struct lines *ls, const struct list *l, struct grid *g, struct rect r,
                bool focused)
{
	int marker = l->item_rows ? 1 : 2;

	for (size_t i = l->top; i < list_end(l); i++) {
		draw_line(ls, &ls->all.at[i],
		          pen_at(g, r.x + marker, r.y + (int)(i - l->top), r.w - marker));
		if (focused)
			list_mark(l, g, r, i);
		else if (r.x >= 0)
			list_link(l, g, r, i);
	}
}

void sb_add_lines(struct strbuf *sb, const struct lines *ls)
{
	VEC_EACH(line, &ls->all) {
		ARRAY_EACH(span, ls->spans.at + line->first_span, line->nspans) {
			if (span->column > 0 && sb->len && sb->text[sb->len - 1] != ' ')
				sb_addc(sb, ' ');
			sb_add(sb, ls->text.text + span->start);
		}
		sb_add(sb, line->nspans ? "\n" : "");
	}
}

/* ---- numbers, bars and hints for narrow places ---- */

char *short_number(uint32_t n, char out[16])
{
	if (n < 10000)
		snprintf(out, 16, "%u", n);
	else if (n < 1000000)
		snprintf(out, 16, "%uk", n / 1000);
	else
		snprintf(out, 16, "%u.%uM", n / 1000000, n / 100000 % 10);
	return out;
}

void pen_hint(struct pen *p, const char *fmt, ...)
{
	CLEANUP(sb_release) struct strbuf text = {0}, clean = {0};
	va_list ap;

	va_start(ap, fmt);
	sb_vaddf(&text, fmt, ap);
	va_end(ap);
	sb_add_clean(&clean, sb_text(&text), text.len); /* measure the text as it will be drawn */
	if (text_cells(sb_text(&clean)) <= pen_room(p))
		pen_put(p, STYLE_FAINT, sb_text(&clean));
}

bool pen_put_entry(struct pen *p, enum text_style style, const char *sign, const char *meaning,
                   int gap, uint16_t link)
{
	const int x = p->x;

	if (text_cells(sign) + 1 + text_cells(meaning) > pen_room(p))
		return false;
	pen_put(p, style, sign);
	pen_putf(p, STYLE_FAINT, " %s", meaning);
	grid_link(p->g, x, p->y, p->x - x, link);
	pen_skip(p, gap);
	return true;
}
