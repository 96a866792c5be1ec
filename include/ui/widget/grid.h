/*
 * grid - a screen as an array of cells, independent of any terminal. Each cell has a character and
 * a style.
 *
 * A style says what the text means. A theme (ui/widget/theme.h) maps it to colors and attributes.
 * All text is sanitized when it is drawn, so cells never contain control characters, and it is only
 * truncated between characters. In an ASCII grid, every other character becomes '?', once for each
 * cell that it would fill.
 *
 * All of ui/widget draws into a struct grid, usually through a struct pen, or exports one.
 * Positions count from 0 at the top left, and widths are in cells.
 */
#ifndef UI_WIDGET_GRID_H
#define UI_WIDGET_GRID_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/strbuf.h"

enum text_style {
	STYLE_PLAIN,
	STYLE_FAINT,  /* less important: zeros, parent domains, values that aren't known yet */
	STYLE_STRONG, /* headings and important numbers */
	STYLE_FRAME,  /* lines between panels, and column headings */
	STYLE_FOCUS,  /* title of the panel with the focus */
	STYLE_KEY,    /* keys in the key bar and in the help */
	STYLE_NOTICE, /* result of an action, or why it changed nothing */
	/* status of shards */
	STYLE_OK, STYLE_DEGRADED, STYLE_AT_RISK, STYLE_STOPPED, STYLE_SPLIT, STYLE_LOST,
	STYLE_ASIDE, /* recent writes at risk, stale data, backups */
	STYLE_KILLED, STYLE_DRAINED, STYLE_CUT,                             /* status of domains */
	STYLE_STOPS, STYLE_LOSES, /* forecast of a failure */
	STYLE_CHOSEN, /* the selected name, and the open tab */
	STYLE_BADGE_OK, STYLE_BADGE_RISK,      /* the badge with the overall state */
	STYLE_KILLED_BODY, STYLE_DRAINED_BODY, /* a killed or drained box, below its name */
	STYLE_LINK,  /* text that does something when it is clicked or tapped */
	STYLES
};

extern const char *const style_names[STYLES]; /* "at-risk" */

#define CELL_MARKS 3

struct cell {
	int32_t cp;                /* Unicode code point; 0 in the second cell of a wide character */
	int32_t marks[CELL_MARKS]; /* combining characters, ended by 0; excess ones are dropped */
	uint8_t style;             /* enum text_style */
	bool selected;             /* in the selected row */
	uint16_t link;             /* target of a click, defined by the code that draws; 0: none */
};

struct grid {
	int w, h;
	bool ascii;
	struct cell *cells;         /* w * h, row by row */
	int cursor_x, cursor_y;     /* position of the terminal's cursor */
	struct strbuf scratch;
};

/* Begins a grid without cells; grid_reset() gives it a size. */
void grid_init(struct grid *g, bool ascii);
void grid_release(struct grid *g);
/* Clears the grid and sets its size. */
void grid_reset(struct grid *g, int w, int h);

/*
 * Returns why a terminal couldn't show the grid, or NULL if it is valid. For CHECKED() and tests.
 */
const char *grid_check(const struct grid *g);

static inline bool grid_contains(const struct grid *g, int x, int y)
{
	return x >= 0 && x < g->w && y >= 0 && y < g->h;
}

/* For grid_at(): returns a blank cell of no grid. Aborts if engine_asserts_invariants(). */
struct cell *grid_stray_cell(const struct grid *g, int x, int y);

/* Asking for a cell outside the grid is a bug, which tests notice and the program outlives. */
static inline struct cell *grid_at(const struct grid *g, int x, int y)
{
	if (!grid_contains(g, x, y))
		return grid_stray_cell(g, x, y);
	return &g->cells[(size_t)y * (size_t)g->w + (size_t)x];
}

/* Returns a copy of a cell. Everything outside the grid is blank. */
static inline struct cell grid_peek(const struct grid *g, int x, int y)
{
	return grid_contains(g, x, y) ? *grid_at(g, x, y) : (struct cell){.cp = ' '};
}

/*
 * Draws text at (x, y) in at most `cells` cells, and ends it with an ellipsis if it is truncated.
 * Returns the cells used. The text is sanitized and clipped at the right edge; nothing is drawn if
 * (x, y) is outside the grid.
 */
int grid_put(struct grid *g, int x, int y, int cells, enum text_style style, const char *text);
/* Repeats a character that is one cell wide. */
void grid_fill(struct grid *g, int x, int y, int cells, enum text_style style, const char *glyph);
/* Copies a row of another grid to (x, y), without its links. It is clipped at all edges. */
void grid_copy_row(struct grid *g, int x, int y, const struct grid *from, int from_y);
/* Highlights `cells` cells from (x, y) as selected. */
void grid_select(struct grid *g, int x, int y, int cells);
/* Returns whether `cells` cells from (x, y) are spaces, or outside the grid. */
bool grid_is_blank(const struct grid *g, int x, int y, int cells);
/* Sets the link of cells that have none yet. Drawing over a cell removes its link. */
void grid_link(struct grid *g, int x, int y, int cells, uint16_t link);
/* Adds the text of a row without spaces at its end. */
void sb_add_row(struct strbuf *sb, const struct grid *g, int y);

/*
 * Prints the grid as text. GRID_TEXT has only the rows. GRID_CELLS puts a bar before each row,
 * followed by a line that lists the columns of each style. Columns count from 0, and ranges include
 * their end.
 */
enum grid_format { GRID_TEXT, GRID_CELLS };
void grid_print(struct strbuf *sb, const struct grid *g, enum grid_format format);

/* A position in a row for drawing text, up to column `end`. Each call advances it. */
struct pen {
	struct grid *g;
	int x, y, end;
};
/* Returns a pen at (x, y) that can draw `cells` cells. */
struct pen pen_at(struct grid *g, int x, int y, int cells);
/* Draws text as grid_put() does, in the room that is left, and advances the pen. */
void pen_put(struct pen *p, enum text_style style, const char *text);
__attribute__((format(printf, 3, 4)))
void pen_putf(struct pen *p, enum text_style style, const char *fmt, ...);
/* Draws text in a column of `cells`, aligned left or right. The pen then is after the column. */
void pen_left(struct pen *p, int cells, enum text_style style, const char *text);
void pen_right(struct pen *p, int cells, enum text_style style, const char *text);
void pen_skip(struct pen *p, int cells);
/* Returns how many cells the pen can still draw. */
static inline int pen_room(const struct pen *p)
{
	return p->end > p->x ? p->end - p->x : 0;
}

#endif
