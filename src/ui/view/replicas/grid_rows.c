/* grid_rows - the heights of the grid: its lines, the rows below them, and the pane. */
#include "ui/view/edit/edit_p.h"
#include "ui/view/replicas/replicas_p.h"

enum {
	SPARE_H = 3,      /* below a short grid: for the legend, and for lines that an edit adds */
	ROOMY_PANE_H = 9, /* a matrix below the grid leaves this much */
	REST_W = 18,      /* beside the forecasts, "↓ 12 more, 3 hurt" needs no row of its own */
};

/* Counts the rows of the headers, the forecasts and the shared domains. */
static int count_frame_rows(const struct ui *ui)
{
	return REPLICAS(ui)->nbands + 1 + shows_shared_row(ui);
}

int room_for_lines(const struct ui *ui, struct rect r)
{
	return larger((r.h - pane_height(r.h) - count_frame_rows(ui)) / (1 + is_stacked_grid(ui)), 1);
}

static bool hides_columns(const struct replicas *v)
{
	return v->layout.columns.len < v->columns.all.len;
}

/* Only the plan decides, and not the present lines. */
static void place_pane(const struct ui *ui, struct grid_layout *l)
{
	const int end = l->r.y + l->r.h, matrix_h = 2 + l->plan.nlines;
	int y = l->r.y + count_frame_rows(ui) + l->plan.nlines * l->pitch + SPARE_H;
	const bool has_matrix = l->plan.column_w >= WORD_COLUMN_W && !l->plan.is_stacked &&
	                        !shows_matrix(ui) && y + matrix_h + ROOMY_PANE_H <= end;

	l->matrix_y = has_matrix ? y : -1;
	y = least(has_matrix ? y + matrix_h : y, end - pane_height(l->r.h));
	if (!l->plan.nlines)
		y = end - pane_height(l->r.h);
	y = least(larger(y, l->r.y + count_frame_rows(ui) + l->pitch), end);
	l->pane = (struct rect){l->r.x, y, l->r.w, end - y};
}

/* Returns *y and advances it, or -1 if the row isn't wanted or has no room. */
static int take_row(bool is_wanted, int *y, int end)
{
	return is_wanted && *y < end ? (*y)++ : -1;
}

static void place_lines(struct ui *ui, struct grid_layout *l)
{
	struct replicas *v = REPLICAS(ui);
	const int n = larger((int)(list_end(&v->list) - v->list.top), 1);

	for (size_t i = v->list.top; i < list_end(&v->list); i++)
		prepare_line(ui, i);
	l->lines_end = l->first_line_y + n * l->pitch;
}

/* A picture has a blank row after each line if there is room, and ends with its legend. */
static void lay_out_picture(struct ui *ui, struct grid_layout *l)
{
	const struct replicas *v = REPLICAS(ui);
	CLEANUP(lines_release) struct lines legend = {0};
	const int room = l->r.h - count_frame_rows(ui) - 1, n = (int)v->lines.len;

	l->pitch = v->has_boxes ? BOX_H : l->pitch + (v->picture.ledger != NULL);
	const bool is_spaced = (l->pitch + 1) * n + 1 <= room && !l->plan.is_stacked &&
	                       (v->has_boxes || l->pitch == 1);

	l->pitch += is_spaced;
	l->first_line_y += is_spaced + v->has_boxes;
	place_lines(ui, l);
	fit_picture_columns(ui);
	l->lines_end -= v->has_boxes;
	int y = l->lines_end;

	l->sides_y = take_row(v->sides, &y, UI_MAX_H);
	l->rest_y = take_row(v->list.n > v->list.rows || hides_columns(v), &y, UI_MAX_H);
	l->shared_y = take_row(shows_shared_row(ui), &y, UI_MAX_H);
	write_grid_legend(&legend, ui, l->r.w);
	l->legend = (struct rect){l->r.x, y, l->r.w, least((int)legend.all.len, 2)};
	l->pane = (struct rect){l->r.x, y + l->legend.h, l->r.w, 0};
}

/* Fits the lines, and the rows that belong to them, above the row `end`. */
static void lay_out_above(struct ui *ui, struct grid_layout *l, int end)
{
	struct replicas *v = REPLICAS(ui);
	const bool holds = move_is_pending(ui) && selected_line(v);
	const int room = end - l->r.y - count_frame_rows(ui) - (v->sides != NULL) - holds;
	const bool scrolls = (int)v->lines.len * l->pitch > room;
	const bool has_rest_row =
		hides_columns(v) || (scrolls && l->r.x + l->r.w - l->columns_end < REST_W);

	if (v->is_filled)
		list_resize(&v->list, v->lines.len, larger((room - has_rest_row) / l->pitch, 1));
	place_lines(ui, l);
	if (holds) {
		l->drop_y = y_of_line(v, v->list.cur) + l->pitch;
		l->lines_end++;
	}
	int y = l->lines_end;

	l->sides_y = take_row(v->sides, &y, end);
	l->rest_y = take_row(has_rest_row, &y, end);
	l->forecast_y = take_row(true, &y, end);
	l->shared_y = take_row(shows_shared_row(ui), &y, end);
	if (scrolls && !has_rest_row)
		l->rest_y = l->forecast_y;
	take_row(end - y >= SPARE_H, &y, end);
	l->legend = (struct rect){l->r.x, y, l->r.w, larger(end - y, 0)};
}

void lay_out_grid(struct ui *ui, struct rect r)
{
	struct replicas *v = REPLICAS(ui);
	struct grid_layout *l = &v->layout;

	l->r = r;
	plan_grid(ui);
	place_columns(ui);
	l->pitch = 1 + l->plan.is_stacked;
	l->first_line_y = l->lines_y = r.y + v->nbands;
	l->drop_y = l->forecast_y = l->matrix_y = -1;
	if (v->is_picture) {
		lay_out_picture(ui, l);
		return;
	}
	place_pane(ui, l);
	lay_out_above(ui, l, l->matrix_y >= 0 ? l->matrix_y : l->pane.y);
}
