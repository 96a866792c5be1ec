/*
 * svg - recordings as SVG. Box-drawing characters become paths, so that they connect in every font.
 * All other characters are text at the position of their cell.
 */
#include "base/escapes.h"
#include "ui/widget/screen_recording_p.h"

#include <string.h>

#include "base/text.h"

enum { CELL_W = 9, CELL_H = 18, BASELINE = 13, FONT = 15, MARGIN = 9 }; /* pixels */
#define BLOCK 0x2588
#define UPPER_HALF 0x2580
#define LOWER_HALF 0x2584

/* ---- colors of cells ---- */

static uint32_t paper_color(const struct screen_recording *r, struct text_attrs p)
{
	return p.paper >= 0 ? shade_of(r->theme, p.paper) : shade_background(r->theme);
}

static uint32_t text_color(const struct screen_recording *r, struct text_attrs p)
{
	return p.attrs & ATTR_REVERSE ? paper_color(r, p) : shade_of(r->theme, p.color);
}

/* A full block is drawn as background. */
static uint32_t background_color(const struct screen_recording *r, const struct cell *c)
{
	struct text_attrs p = screen_recording_paint(r, c);
	bool styled = (p.attrs & ATTR_REVERSE) != 0;

	return styled != (c->cp == BLOCK) ? shade_of(r->theme, p.color) : paper_color(r, p);
}

static void add_backgrounds(struct strbuf *sb, const struct screen_recording *r,
                            const struct grid *g, int y)
{
	for (int x = 0, end; x < g->w; x = end) {
		uint32_t back = background_color(r, grid_at(g, x, y));

		for (end = x + 1; end < g->w && background_color(r, grid_at(g, end, y)) == back;)
			end++;
		if (back != shade_background(r->theme))
			sb_addf(sb, "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" fill=\"#%06x\"/>\n",
			        x * CELL_W, y * CELL_H, (end - x) * CELL_W, CELL_H, back);
	}
}

/* ---- box-drawing characters ---- */

/* Lines from the middle of a cell to its edges. */
enum { ARM_LEFT = 1, ARM_RIGHT = 2, ARM_UP = 4, ARM_DOWN = 8 };
enum stroke { LIGHT, HEAVY, DASHED, STROKES };
static const struct line_character {
	int32_t cp;
	unsigned arms;
	enum stroke stroke;
	bool round;
} line_characters[] = {
	{0x2500, ARM_LEFT | ARM_RIGHT, LIGHT, false}, {0x2502, ARM_UP | ARM_DOWN, LIGHT, false},
	{0x250c, ARM_RIGHT | ARM_DOWN, LIGHT, false}, {0x2510, ARM_LEFT | ARM_DOWN, LIGHT, false},
	{0x2514, ARM_RIGHT | ARM_UP, LIGHT, false}, {0x2518, ARM_LEFT | ARM_UP, LIGHT, false},
	{0x256d, ARM_RIGHT | ARM_DOWN, LIGHT, true}, {0x256e, ARM_LEFT | ARM_DOWN, LIGHT, true},
	{0x2570, ARM_RIGHT | ARM_UP, LIGHT, true}, {0x256f, ARM_LEFT | ARM_UP, LIGHT, true},
	{0x2501, ARM_LEFT | ARM_RIGHT, HEAVY, false}, {0x2503, ARM_UP | ARM_DOWN, HEAVY, false},
	{0x250f, ARM_RIGHT | ARM_DOWN, HEAVY, false}, {0x2513, ARM_LEFT | ARM_DOWN, HEAVY, false},
	{0x2517, ARM_RIGHT | ARM_UP, HEAVY, false}, {0x251b, ARM_LEFT | ARM_UP, HEAVY, false},
	{0x2578, ARM_LEFT, HEAVY, false},
	{0x254c, ARM_LEFT | ARM_RIGHT, DASHED, false}, {0x254e, ARM_UP | ARM_DOWN, DASHED, false},
};

/* Returns NULL if the cell has no line. */
static const struct line_character *find_line_character(const struct cell *c)
{
	for (size_t i = 0; i < sizeof(line_characters) / sizeof(*line_characters); i++)
		if (line_characters[i].cp == c->cp)
			return &line_characters[i];
	return NULL;
}

/*
 * Returns the arms of a cell that have this stroke. Round corners have none, because they are
 * curves.
 */
static unsigned arms_of(const struct cell *c, enum stroke stroke)
{
	const struct line_character *line = find_line_character(c);

	return line && line->stroke == stroke && !line->round ? line->arms : 0;
}

/* Adds a horizontal line across adjacent cells as a single stroke. Returns its last cell. */
static int add_horizontal_line(struct strbuf *sb, const struct grid *g, int x, int y, int end,
                               enum stroke stroke)
{
	int from = x;
	unsigned first = arms_of(grid_at(g, x, y), stroke), last = first;

	while (x + 1 < end && last & ARM_RIGHT && arms_of(grid_at(g, x + 1, y), stroke) & ARM_LEFT)
		last = arms_of(grid_at(g, ++x, y), stroke);
	int left = from * CELL_W + (first & ARM_LEFT ? 0 : CELL_W / 2);
	int right = x * CELL_W + (last & ARM_RIGHT ? CELL_W : CELL_W / 2 + 1);
	if (first & (ARM_LEFT | ARM_RIGHT))
		sb_addf(sb, "M%d %d.5h%d", left, y * CELL_H + CELL_H / 2, right - left);
	return x;
}

static void add_vertical_line(struct strbuf *path, const struct grid *g, int i, int y,
                              enum stroke stroke)
{
	unsigned arms = arms_of(grid_at(g, i, y), stroke);
	int middle = y * CELL_H + CELL_H / 2;

	if (arms & (ARM_UP | ARM_DOWN))
		sb_addf(path, "M%d.5 %dV%d", i * CELL_W + CELL_W / 2,
		        arms & ARM_UP ? y * CELL_H : middle,
		        arms & ARM_DOWN ? (y + 1) * CELL_H : middle);
}

static void add_round_corner(struct strbuf *path, const struct grid *g, int i, int y)
{
	/* a curve from the upper or lower edge of the cell to the left or right one */
	const struct line_character *line = find_line_character(grid_at(g, i, y));
	int middle_x = i * CELL_W + CELL_W / 2, middle_y = y * CELL_H + CELL_H / 2;

	if (line && line->round)
		sb_addf(path, "M%d.5 %dQ%d.5 %d.5 %d %d.5", middle_x,
		        line->arms & ARM_UP ? y * CELL_H : (y + 1) * CELL_H, middle_x, middle_y,
		        line->arms & ARM_LEFT ? i * CELL_W : (i + 1) * CELL_W, middle_y);
}

static void add_lines(struct strbuf *sb, const struct screen_recording *r, const struct grid *g,
                      int x, int y, int end)
{
	static const char *const looks[STROKES] = {
		[LIGHT] = "", [HEAVY] = " stroke-width=\"2.5\"", [DASHED] = " stroke-dasharray=\"3 2\"",
	};
	struct text_attrs p = screen_recording_paint(r, grid_at(g, x, y));

	for (enum stroke stroke = 0; stroke < STROKES; stroke++) {
		CLEANUP(sb_release) struct strbuf path = {0};

		for (int i = x; i < end; i++)
			add_vertical_line(&path, g, i, y, stroke);
		if (stroke == LIGHT)
			for (int i = x; i < end; i++)
				add_round_corner(&path, g, i, y);
		for (int i = x; i < end; i++)
			i = add_horizontal_line(&path, g, i, y, end, stroke);
		if (path.len)
			sb_addf(sb, "<path d=\"%s\" fill=\"none\" stroke=\"#%06x\"%s/>\n", sb_text(&path),
			        text_color(r, p), looks[stroke]);
	}
}

/* ---- half blocks ---- */

static bool is_half(const struct cell *c)
{
	return c->cp == UPPER_HALF || c->cp == LOWER_HALF;
}

static void add_halves(struct strbuf *sb, const struct screen_recording *r, const struct grid *g,
                       int x, int y, int end)
{
	for (int from = x; x < end; x = from) {
		int32_t cp = grid_at(g, x, y)->cp;

		for (from = x + 1; from < end && grid_at(g, from, y)->cp == cp;)
			from++;
		if (!is_half(grid_at(g, x, y)))
			continue;
		sb_addf(sb, "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" fill=\"#%06x\"/>\n",
		        x * CELL_W, y * CELL_H + (cp == LOWER_HALF ? CELL_H / 2 : 0), (from - x) * CELL_W,
		        CELL_H / 2, text_color(r, screen_recording_paint(r, grid_at(g, x, y))));
	}
}

/* ---- characters ---- */

static bool is_drawn(const struct cell *c)
{
	return c->cp == ' ' || c->cp == BLOCK || !c->cp || is_half(c) || find_line_character(c);
}

/*
 * Returns whether the character is plain ASCII. Others may come from a font with different widths.
 */
static bool has_known_width(const struct cell *c)
{
	return c->cp >= ' ' && c->cp <= '~' && !c->marks[0];
}

static int end_of_words(const struct grid *g, int x, int y, int end)
{
	int last = x;

	if (has_known_width(grid_at(g, x, y)))
		while (++x < end && has_known_width(grid_at(g, x, y)))
			last = grid_at(g, x, y)->cp == ' ' ? last : x;
	return last + 1;
}

static void add_words(struct strbuf *sb, const struct screen_recording *r, const struct grid *g,
                      int x, int y, int end)
{
	sb_addf(sb, "<text x=\"%d\" y=\"%d\"", x * CELL_W, y * CELL_H + BASELINE);
	if (end - x > 1)
		sb_addf(sb, " textLength=\"%d\"", (end - x) * CELL_W);
	struct text_attrs p = screen_recording_paint(r, grid_at(g, x, y));
	uint32_t shade = text_color(r, p);
	if (shade != shade_foreground(r->theme))
		sb_addf(sb, " fill=\"#%06x\"", shade);
	sb_add(sb, p.attrs & ATTR_BOLD ? " font-weight=\"bold\"" : "");
	sb_add(sb, p.attrs & ATTR_DIM ? " opacity=\".6\"" : "");
	sb_add(sb, p.attrs & ATTR_UNDERLINE ? " text-decoration=\"underline\"" : "");
	sb_addc(sb, '>');
	for (; x < end; x++) {
		const struct cell *c = grid_at(g, x, y);

		sb_add_xml_character(sb, c->cp);
		for (int i = 0; i < CELL_MARKS && c->marks[i]; i++)
			sb_add_xml_character(sb, c->marks[i]);
	}
	sb_add(sb, "</text>\n");
}

void svg_add_screen(struct strbuf *sb, const struct screen_recording *r,
                    const struct grid *g)
{
	for (int y = 0; y < g->h; y++) {
		add_backgrounds(sb, r, g, y);
		for (int x = 0, end; x < g->w; x = end) {
			struct text_attrs paint = screen_recording_paint(r, grid_at(g, x, y));

			end = x + 1;
			while (end < g->w && same_paint(paint, screen_recording_paint(r, grid_at(g, end, y))))
				end++;
			add_lines(sb, r, g, x, y, end);
			add_halves(sb, r, g, x, y, end);
			for (int i = x, behind; i < end; i = behind) {
				behind = is_drawn(grid_at(g, i, y)) ? i + 1 : end_of_words(g, i, y, end);
				if (!is_drawn(grid_at(g, i, y)))
					add_words(sb, r, g, i, y, behind);
			}
		}
	}
}

/* ---- the whole recording ---- */

void svg_add_all(struct strbuf *sb, const struct screen_recording *r)
{
	int w = r->w * CELL_W + 2 * MARGIN, h = r->h * CELL_H + 2 * MARGIN;

	sb_addf(sb, "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\""
	            " viewBox=\"0 0 %d %d\" role=\"img\">\n<title>", w, h, w, h);
	CLEANUP(sb_release) struct strbuf clean = {0};
	int32_t cp;
	sb_add_clean(&clean, r->title ? r->title : "faultline",
	             strlen(r->title ? r->title : "faultline"));
	for (size_t i = 0; i < clean.len;) {
		i += utf8_next(clean.text + i, clean.len - i, &cp);
		sb_add_xml_character(sb, cp);
	}
	sb_addf(sb, "</title>\n<rect width=\"%d\" height=\"%d\" rx=\"6\" fill=\"#%06x\"/>\n", w, h,
	        shade_background(r->theme));
	/* browsers ignore xml:space, and would stretch text that has several spaces */
	sb_add(sb, "<style>text{white-space:pre}</style>\n");
	sb_addf(sb, "<g transform=\"translate(%d %d)\" fill=\"#%06x\" xml:space=\"preserve\""
	            " font-family=\"DejaVu Sans Mono, Menlo, Consolas, monospace\" font-size=\"%d\">\n",
	        MARGIN, MARGIN, shade_foreground(r->theme), FONT);
	if (r->all.len == 1)
		sb_add(sb, r->all.at[0].body ? r->all.at[0].body : "");
	else {
		/* shows the screens in turn; viewers without animations show the last one */
		uint32_t from = 0;

		for (size_t i = 0; i < r->all.len; i++) {
			const struct recorded *one = &r->all.at[i];

			sb_addf(sb,
			        "<g display=\"%s\">\n<animate attributeName=\"display\" calcMode=\"discrete\""
			        " values=\"none;inline;none\" keyTimes=\"0;%.4f;%.4f\" dur=\"%ums\""
			        " repeatCount=\"indefinite\"/>\n",
			        i + 1 < r->all.len ? "none" : "inline", (double)from / r->ms,
			        (double)(from + one->ms) / r->ms, r->ms);
			sb_add(sb, one->body ? one->body : "");
			sb_add(sb, "</g>\n");
			from += one->ms;
		}
	}
	sb_add(sb, "</g>\n</svg>\n");
}
