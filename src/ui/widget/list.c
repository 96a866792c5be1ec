/* list - a cursor and a scroll position that keep each other on the screen. */
#include "ui/widget/theme.h"
#include "ui/widget/widget_p.h"

static void keep_cursor_visible(struct list *l)
{
	size_t last_top = l->n > l->rows ? l->n - l->rows : 0;

	if (l->cur >= l->n)
		l->cur = l->n ? l->n - 1 : 0;
	if (l->top > l->cur)
		l->top = l->cur;
	if (l->rows && l->cur >= l->top + l->rows)
		l->top = l->cur - l->rows + 1;
	if (l->top > last_top)
		l->top = last_top;
}

void list_resize(struct list *l, size_t n, int rows)
{
	l->n = n;
	l->rows = rows > 0 ? (size_t)rows : 0;
	l->item_rows = 0;
	keep_cursor_visible(l);
}

#define ROWS_FOR_A_REST 4

void list_resize_items(struct list *l, size_t n, int item_rows, int rows)
{
	if (!item_rows) {
		list_resize(l, n, rows >= ROWS_FOR_A_REST && n > (size_t)rows ? rows - 1 : rows);
		return;
	}
	int height = rows < item_rows ? rows > 0 ? rows : 1 : item_rows, fit = rows / height;
	if (n > (size_t)fit)
		fit = (rows - 1) / height > 0 ? (rows - 1) / height : least(fit, 1);
	list_resize(l, n, fit);
	l->item_rows = height;
}

int list_row_y(const struct list *l, struct rect r, size_t i)
{
	return r.y + (int)(i - l->top) * list_item_rows(l);
}

void list_put_rest(const struct list *l, struct grid *g, struct rect r)
{
	size_t above = l->top, below = l->n > l->top + l->rows ? l->n - l->top - l->rows : 0;
	int y = (int)l->rows * list_item_rows(l), x = l->item_rows ? 1 : 2;
	struct pen p = pen_at(g, r.x + x, r.y + y, r.w - x);

	if (!(above | below) || y >= r.h)
		return;
	if (!l->item_rows)
		pen_putf(&p, STYLE_FAINT, "%zu of %zu", l->cur + 1, l->n);
	if (above)
		pen_putf(&p, STYLE_FAINT, !l->item_rows ? ", %zu more above" :
		                          g->ascii      ? "%zu more above" : "↑ %zu more", above);
	pen_skip(&p, l->item_rows && above && below ? 2 : 0);
	if (below)
		pen_putf(&p, STYLE_FAINT, !l->item_rows ? ", %zu more below" :
		                          g->ascii      ? "%zu more below" : "↓ %zu more", below);
}

void list_to_start(struct list *l)
{
	l->cur = l->top = 0;
	l->chosen = false;
}

void list_go(struct list *l, size_t to)
{
	l->cur = to;
	l->chosen = true;
	keep_cursor_visible(l);
}

static size_t moved_index(size_t from, long by)
{
	if (by < 0)
		return from > (size_t)-by ? from - (size_t)-by : 0;
	return from + (size_t)by;
}

void list_follow(struct list *l, size_t n, size_t to)
{
	bool chosen = l->chosen;

	l->n = n;
	l->top = to + l->top > l->cur ? to + l->top - l->cur : 0;
	list_go(l, to);
	l->stored_cur = l->cur;
	l->chosen = chosen;
}

void list_move(struct list *l, long by)
{
	list_go(l, moved_index(l->cur, by));
}

void list_scroll(struct list *l, long by)
{
	size_t last_top = l->n > l->rows ? l->n - l->rows : 0;

	l->top = moved_index(l->top, by);
	if (l->top > last_top)
		l->top = last_top;
	if (l->cur < l->top)
		l->cur = l->top;
	if (l->rows && l->cur >= l->top + l->rows)
		l->cur = l->top + l->rows - 1;
}

void list_link(const struct list *l, struct grid *g, struct rect r, size_t i)
{
	int y = list_row_y(l, r, i);

	for (int row = 0; row < list_item_rows(l); row++)
		grid_link(g, r.x, y + row, r.w, (uint16_t)(LINK_ROW + (i - l->top)));
}

void list_mark(const struct list *l, struct grid *g, struct rect r, size_t i)
{
	int y = list_row_y(l, r, i);

	list_link(l, g, r, i);
	if (i != l->cur)
		return;
	grid_put(g, r.x, y, 1, STYLE_STRONG, glyph(g->ascii, GLYPH_SELECTED));
	for (int row = 0; row < l->item_rows; row++)
		grid_select(g, r.x, y + row, g->w - r.x);
	if (!l->item_rows)
		grid_select(g, r.x, y, r.w);
	g->cursor_x = r.x;
	g->cursor_y = y;
}
