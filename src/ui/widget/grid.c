/* grid - a screen as an array of cells: writes text into it, and prints it. */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/text.h"
#include "engine/invariants.h"
#include "ui/widget/grid.h"
#include "ui/widget/theme.h"

const char *const style_names[STYLES] = {
	[STYLE_PLAIN] = "plain", [STYLE_FAINT] = "faint", [STYLE_STRONG] = "strong",
	[STYLE_FRAME] = "frame",
	[STYLE_FOCUS] = "focus", [STYLE_KEY] = "key", [STYLE_NOTICE] = "notice", [STYLE_OK] = "ok",
	[STYLE_DEGRADED] = "degraded", [STYLE_AT_RISK] = "at-risk", [STYLE_STOPPED] = "stopped",
	[STYLE_SPLIT] = "split", [STYLE_LOST] = "lost", [STYLE_ASIDE] = "aside",
	[STYLE_KILLED] = "killed",
	[STYLE_DRAINED] = "drained", [STYLE_CUT] = "cut", [STYLE_STOPS] = "stops",
	[STYLE_LOSES] = "loses",
	[STYLE_CHOSEN] = "chosen", [STYLE_BADGE_OK] = "badge-ok", [STYLE_BADGE_RISK] = "badge-risk",
	[STYLE_KILLED_BODY] = "killed-body", [STYLE_DRAINED_BODY] = "drained-body",
	[STYLE_LINK] = "link",
};

void grid_init(struct grid *g, bool ascii)
{
	*g = (struct grid){.ascii = ascii};
}

void grid_release(struct grid *g)
{
	free(g->cells);
	sb_release(&g->scratch);
	*g = (struct grid){0};
}

void grid_reset(struct grid *g, int w, int h)
{
	w = MAX(w, 0); /* margins can take more than a tiny window has */
	h = MAX(h, 0);
	size_t n = (size_t)w * (size_t)h;

	if (w != g->w || h != g->h)
		g->cells = xrealloc(g->cells, n * sizeof(*g->cells) + 1);
	g->w = w;
	g->h = h;
	g->cursor_x = g->cursor_y = 0;
	for (size_t i = 0; i < n; i++)
		g->cells[i] = (struct cell){.cp = ' '};
}

/* ---- consistency check ---- */

struct cell *grid_stray_cell(const struct grid *g, int x, int y)
{
	static struct cell stray;

	if (engine_asserts_invariants()) {
		fprintf(stderr, "faultline: the cell (%d, %d) is outside a grid of %dx%d\n", x, y, g->w,
		        g->h);
		abort();
	}
	stray = (struct cell){.cp = ' '};
	return &stray;
}

static const char *check_cell(const struct grid *g, int x, int y)
{
	const struct cell *c = grid_at(g, x, y);

	if (!c->cp)
		return x && cp_cells(grid_at(g, x - 1, y)->cp) == 2
		               ? NULL : "half of a wide character stands alone";
	if (cp_is_hostile(c->cp) || !cp_cells(c->cp))
		return "something that takes no cell stands in one";
	if (g->ascii && c->cp > '~')
		return "something else than ASCII stands in a grid for ASCII";
	if (cp_cells(c->cp) == 2 && (x + 1 == g->w || grid_at(g, x + 1, y)->cp))
		return "a wide character has one cell";
	return c->style < STYLES ? NULL : "a cell has an ink that there is not";
}

const char *grid_check(const struct grid *g)
{
	const char *wrong = NULL;

	for (int y = 0; y < g->h; y++)
		for (int x = 0; !wrong && x < g->w; x++)
			wrong = check_cell(g, x, y);
	return wrong;
}

/* ---- writing text ---- */

static void add_mark(struct cell *c, int32_t cp)
{
	for (int i = 0; i < CELL_MARKS; i++)
		if (!c->marks[i]) {
			c->marks[i] = cp;
			return;
		}
}

/* Replaces the other half of a wide character with a space if one of its cells is overwritten. */
static void clear_wide_neighbor(struct grid *g, int x, int y)
{
	if (!grid_at(g, x, y)->cp && x > 0)
		grid_at(g, x - 1, y)->cp = ' ';
	if (x + 1 < g->w && !grid_at(g, x + 1, y)->cp)
		grid_at(g, x + 1, y)->cp = ' ';
}

static void set_cell(struct grid *g, int x, int y, enum text_style style, int32_t cp)
{
	struct cell *c = grid_at(g, x, y);

	clear_wide_neighbor(g, x, y);
	*c = (struct cell){.cp = cp, .style = (uint8_t)style, .selected = c->selected};
}

static void set_character(struct grid *g, int x, int y, enum text_style style, int32_t cp,
                          int cells)
{
	if (g->ascii && cp > '~')
		for (int i = 0; i < cells; i++)
			set_cell(g, x + i, y, style, '?');
	else if (cells == 2) {
		set_cell(g, x, y, style, cp);
		set_cell(g, x + 1, y, style, ' ');
		grid_at(g, x + 1, y)->cp = 0;
	} else {
		set_cell(g, x, y, style, cp);
	}
}

static int put_clean(struct grid *g, int x, int y, int cells, enum text_style style,
                     const char *text, size_t len)
{
	int used = 0;

	for (size_t i = 0; i < len;) {
		int32_t cp;

		i += utf8_next(text + i, len - i, &cp);
		int wide = cp_cells(cp);
		if (wide > cells - used)
			break;
		if (wide)
			set_character(g, x + used, y, style, cp, wide);
		else if (used && !g->ascii && !cp_is_hostile(cp)) /* curses can't join emoji */
			add_mark(grid_at(g, x + used - (grid_at(g, x + used - 1, y)->cp ? 1 : 2), y), cp);
		used += wide;
	}
	return used;
}

int grid_put(struct grid *g, int x, int y, int cells, enum text_style style, const char *text)
{
	const char *ellipsis = glyph(g->ascii, GLYPH_PENDING);
	int tail = text_cells(ellipsis);

	if (cells > g->w - x)
		cells = g->w - x;
	if (x < 0 || y < 0 || y >= g->h || cells <= 0)
		return 0;
	sb_clear(&g->scratch);
	sb_add_clean(&g->scratch, text, strlen(text));
	const char *clean = sb_text(&g->scratch);
	if (text_cells(clean) <= cells || cells <= tail)
		return put_clean(g, x, y, cells, style, clean, strlen(clean));
	int used = put_clean(g, x, y, cells - tail, style, clean, text_fit(clean, cells - tail));
	return used + put_clean(g, x + used, y, tail, style, ellipsis, strlen(ellipsis));
}

void grid_fill(struct grid *g, int x, int y, int cells, enum text_style style, const char *one)
{
	for (int i = 0; i < cells; i++)
		grid_put(g, x + i, y, 1, style, one);
}

void grid_copy_row(struct grid *g, int x, int y, const struct grid *from, int from_y)
{
	if (y < 0 || y >= g->h || from_y < 0 || from_y >= from->h)
		return;
	for (int i = MAX(-x, 0); i < from->w && x + i < g->w; i++) {
		struct cell *to = grid_at(g, x + i, y);

		*to = *grid_at(from, i, from_y);
		to->link = 0;
		if (to->cp ? x + i + cp_cells(to->cp) > g->w : x + i == 0) /* half of a wide character */
			to->cp = ' ';
	}
}

void grid_select(struct grid *g, int x, int y, int cells)
{
	for (int i = x < 0 ? 0 : x; i < x + cells && i < g->w && y >= 0 && y < g->h; i++)
		grid_at(g, i, y)->selected = true;
}

void grid_link(struct grid *g, int x, int y, int cells, uint16_t link)
{
	for (int i = x < 0 ? 0 : x; i < x + cells && i < g->w && y >= 0 && y < g->h; i++)
		if (!grid_at(g, i, y)->link)
			grid_at(g, i, y)->link = link;
}

bool grid_is_blank(const struct grid *g, int x, int y, int cells)
{
	while (cells > 0 && grid_peek(g, x + cells - 1, y).cp == ' ')
		cells--;
	return cells <= 0;
}

/* ---- the pen ---- */

struct pen pen_at(struct grid *g, int x, int y, int cells)
{
	return (struct pen){g, x, y, x + cells};
}

void pen_put(struct pen *p, enum text_style style, const char *text)
{
	p->x += grid_put(p->g, p->x, p->y, pen_room(p), style, text);
}

void pen_putf(struct pen *p, enum text_style style, const char *fmt, ...)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	va_list ap;

	va_start(ap, fmt);
	sb_vaddf(&text, fmt, ap);
	va_end(ap);
	pen_put(p, style, sb_text(&text));
}

static int limit_to_room(const struct pen *p, int cells)
{
	return cells < pen_room(p) ? cells : pen_room(p);
}

void pen_left(struct pen *p, int cells, enum text_style style, const char *text)
{
	cells = limit_to_room(p, cells);
	grid_put(p->g, p->x, p->y, cells, style, text);
	p->x += cells;
}

void pen_right(struct pen *p, int cells, enum text_style style, const char *text)
{
	int wide = text_cells(text);

	cells = limit_to_room(p, cells);
	grid_put(p->g, p->x + (wide < cells ? cells - wide : 0), p->y, wide < cells ? wide : cells,
	         style, text);
	p->x += cells;
}

void pen_skip(struct pen *p, int cells)
{
	p->x += limit_to_room(p, cells);
}

/* ---- printing ---- */

static void add_cell(struct strbuf *sb, const struct cell *c)
{
	char out[4];

	if (!c->cp)
		return;
	sb_addn(sb, out, utf8_put(c->cp, out));
	for (int i = 0; i < CELL_MARKS && c->marks[i]; i++)
		sb_addn(sb, out, utf8_put(c->marks[i], out));
}

void sb_add_row(struct strbuf *sb, const struct grid *g, int y)
{
	int end = g->w;

	while (end > 0 && grid_at(g, end - 1, y)->cp == ' ')
		end--;
	for (int x = 0; x < end; x++)
		add_cell(sb, grid_at(g, x, y));
}

void grid_print(struct strbuf *sb, const struct grid *g, enum grid_format format)
{
	for (int y = 0; y < g->h; y++) {
		if (format == GRID_CELLS)
			sb_addc(sb, '|');
		sb_add_row(sb, g, y);
		sb_addc(sb, '\n');
		if (format == GRID_CELLS) {
			const char *gap = "  ";

			for (int x = 0, end; x < g->w; x = end) {
				const struct cell *c = grid_at(g, x, y);

				for (end = x + 1; end < g->w && c->style == grid_at(g, end, y)->style &&
				     c->selected == grid_at(g, end, y)->selected;)
					end++;
				if (c->style == STYLE_PLAIN && !c->selected)
					continue;
				sb_addf(sb, "%s%d-%d %s%s", gap, x, end - 1, style_names[c->style],
				        c->selected ? " selected" : "");
				gap = ", ";
			}
			sb_addc(sb, '\n');
		}
	}
}
