/* screen - draws a grid of cells with curses, and sends only what has changed. */
#include <curses.h>
#include <stdlib.h>
#include <string.h>

#include "term/term_p.h"

static enum depth depth;
static enum theme theme;
static const struct own_paints *own; /* or NULL */
static bool background_unknown;
static bool has_direct_colors; /* from 8 on, colors are 0xrrggbb instead of palette indexes */
static bool on_linux_console;  /* the Linux console, not a terminal in a window */
static short pairs[STYLES][2]; /* curses color pairs: [style][selected] */

static bool wants_color(const struct term_options *options)
{
	const char *no = getenv("NO_COLOR");

	if (options->color == COLOR_AUTO)
		return !no || !*no;
	return options->color == COLOR_ALWAYS;
}

static enum depth find_depth(const struct term_options *options)
{
	if (!wants_color(options) || !has_colors() || start_color() == ERR ||
	    use_default_colors() == ERR)
		return DEPTH_MONO;
	return COLORS >= 256 ? DEPTH_256 : COLORS >= 16 ? DEPTH_16 : COLORS >= 8 ? DEPTH_8 : DEPTH_MONO;
}

static struct text_attrs attrs_of(enum text_style style, bool selected)
{
	/* The terminal's own theme has matched the basic colors to its background. */
	enum depth safe = background_unknown && depth > DEPTH_8 ? DEPTH_8 : depth;
	struct text_attrs p = theme_paint(theme, safe, style, selected);

	if (depth == DEPTH_MONO || !own || !own->is_set[style])
		return p;
	p = theme_own_paint(own->attrs[style], style, selected);
	p.color = p.color < COLORS ? p.color : -1;
	return p;
}

/* Returns the terminal's number for a color of the palette. */
static int terminal_color(int16_t color)
{
	enum { BASIC_COLORS = 8 };

	if (!has_direct_colors)
		return color;
	return color < 2 * BASIC_COLORS ? color % BASIC_COLORS : (int)shade_of(theme, color);
}

/* Returns the curses pair for these colors. Creates it on first use. */
static short pair_for(struct text_attrs p)
{
	static struct text_attrs known[8 * STYLES]; /* enough for all themes */
	static short n;

	if (p.color < 0 && p.paper < 0)
		return 0;
	for (short i = 0; i < n; i++)
		if (known[i].color == p.color && known[i].paper == p.paper)
			return (short)(i + 1);
	if ((size_t)n == sizeof(known) / sizeof(*known) || n + 1 >= COLOR_PAIRS)
		return 0;
	known[n++] = p;
	init_extended_pair(n, terminal_color(p.color), terminal_color(p.paper));
	return n;
}

static void update_pairs(void)
{
	for (int style = 0; style < STYLES; style++)
		for (int selected = 0; selected < 2; selected++)
			pairs[style][selected] = pair_for(attrs_of((enum text_style)style, selected));
}

void screen_init(const struct term_options *options)
{
	depth = find_depth(options);
	has_direct_colors = depth == DEPTH_256 && tigetflag("RGB") > 0;
	theme = options->theme;
	own = options->own;
	on_linux_console = getenv("TERM") && !strncmp(getenv("TERM"), "linux", 5);
	update_pairs();
}

/* Replaces round corners and thick lines, which the console's fonts don't have. */
static int32_t in_console_font(int32_t cp)
{
	static const struct { int32_t cp, plain; } signs[] = {
		{0x256d, 0x250c}, {0x256e, 0x2510}, {0x2570, 0x2514}, {0x256f, 0x2518}, /* round corners */
		{0x250f, 0x250c}, {0x2513, 0x2510}, {0x2517, 0x2514}, {0x251b, 0x2518}, /* thick corners */
		{0x2501, 0x2500}, {0x2503, 0x2502}, {0x254c, '-'}, {0x254e, ':'}, {0x2578, 0x2500},
	};

	for (size_t i = 0; i < sizeof(signs) / sizeof(*signs); i++)
		if (signs[i].cp == cp)
			return signs[i].plain;
	return cp;
}

static void show_cell(const struct cell *c, int x, int y)
{
	struct text_attrs p = attrs_of((enum text_style)c->style, c->selected);
	wchar_t text[2 + CELL_MARKS] = {(wchar_t)(on_linux_console ? in_console_font(c->cp) : c->cp)};
	cchar_t out;

	for (int i = 0; i < CELL_MARKS; i++)
		text[1 + i] = (wchar_t)c->marks[i];
	attr_t attrs = (p.attrs & ATTR_BOLD ? A_BOLD : 0) | (p.attrs & ATTR_DIM ? A_DIM : 0) |
	               (p.attrs & ATTR_UNDERLINE ? A_UNDERLINE : 0) |
	               (p.attrs & ATTR_REVERSE ? A_REVERSE : 0);
	if (setcchar(&out, text, attrs, pairs[c->style][c->selected], NULL) == OK)
		mvadd_wch(y, x, &out);
}

/* ---- drawing changes since the previous frame ---- */

static struct cell *previous; /* [previous_w * previous_h], the previous frame */
static int previous_w, previous_h;

static const struct cell blank = {.cp = ' '};

static bool is_same_cell(const struct cell *a, const struct cell *b)
{
	return a->cp == b->cp && a->style == b->style && a->selected == b->selected &&
	       !memcmp(a->marks, b->marks, sizeof(a->marks));
}

static bool is_same_row(const struct cell *row, const struct cell *was, int w)
{
	while (w && is_same_cell(&row[w - 1], &was[w - 1]))
		w--;
	return !w;
}

void screen_show(const struct grid *g)
{
	int h, w, cells;

	getmaxyx(stdscr, h, w);
	cells = w < g->w ? w : g->w;
	if (previous_w != w || previous_h != h) {
		size_t n = (size_t)w * (size_t)h;

		previous = xrealloc(previous, n * sizeof(*previous) + 1);
		for (size_t i = 0; i < n; i++)
			previous[i] = blank;
		previous_w = w;
		previous_h = h;
		erase();
	}
	for (int y = 0; y < h && y < g->h; y++) {
		struct cell *row = grid_at(g, 0, y), *was = previous + (size_t)y * (size_t)w;

		/* draws whole rows, so that wide characters are never drawn in part */
		if (is_same_row(row, was, cells))
			continue;
		for (int x = 0; x < cells; x++)
			if (row[x].cp)
				show_cell(&row[x], x, y);
		memcpy(was, row, (size_t)cells * sizeof(*was));
	}
	move(g->cursor_y < h ? g->cursor_y : h - 1, g->cursor_x < w ? g->cursor_x : w - 1);
	refresh();
}

void screen_set_theme(enum theme other, bool known)
{
	if (other == theme && background_unknown == !known)
		return;
	theme = other;
	background_unknown = !known;
	update_pairs();
	previous_w = previous_h = 0;
}

void screen_repaint(void)
{
	clearok(curscr, TRUE);
}

void screen_release(void)
{
	free(previous);
	previous = NULL;
	previous_w = previous_h = 0;
}
