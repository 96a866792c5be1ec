/* grid_rows - the heights of the grid: its lines, the rows below them, and the pane. */
#include "model/shown_services.h"
#include "ui/view/edit/edit_p.h"
#include "ui/view/replicas/replicas_p.h"

enum {
	SPARE_H = 3,        /* below a short grid: for the legend, and for lines that an edit adds */
	ROOMY_PANE_H = 9,   /* a matrix below the grid leaves this much */
	MIN_PANE_H = 4,     /* the pane shrinks to this if all lines then fit */
	NOTES_H = 2,        /* the forecasts of the columns, and a row of the legend */
	LEGEND_VIEW_H = 16, /* in fewer rows, lines that scroll leave none for the legend */
	REST_W = 18,        /* beside the forecasts, "↓ 12 more, 3 hurt" needs no row of its own */
};

/* Counts the rows of the headers, the forecasts and the shared domains. */
static int count_frame_rows(const struct ui *ui)
{
	return REPLICAS(ui)->nbands + 1 + shows_shared_row(ui);
}

static int pitch_of_lines(const struct ui *ui)
{
	return shows_matrix(ui) ? MATRIX_PITCH : 1 + is_stacked_grid(ui) + shows_writes(REPLICAS(ui));
}

int room_for_lines(const struct ui *ui, struct rect r)
{
	return larger((r.h - pane_height(r.h) - count_frame_rows(ui)) / pitch_of_lines(ui), 1);
}

bool do_bands_hide_lines(const struct ui *ui, struct rect r)
{
	const struct replicas *v = REPLICAS(ui);
	/* a further line of a service can take the row of the forecasts */
	const int nlines = larger((int)v->lines.len - 1, (int)model_count_shown_services(ui->m));
	const int missing = nlines - room_for_lines(ui, r);

	return missing > 0 && missing < v->nbands + NOTES_H;
}

static bool hides_columns(const struct replicas *v)
{
	return v->layout.columns.len < v->columns.all.len;
}

/* Includes the note about hidden columns. */
static int height_of_lines(const struct replicas *v)
{
	return (int)count_listed_lines(v) * v->layout.pitch + hides_columns(v);
}

/* Returns the rows below the planned lines. The pane gets those of the lines that are folded. */
static int count_free_rows(const struct replicas *v)
{
	const struct grid_layout *l = &v->layout;
	const int nlines = v->has_harm_first ? (int)count_listed_lines(v) : l->plan.nlines;

	return l->r.y + l->r.h - l->lines_y - nlines * l->pitch;
}

/* Shared domains get further rows only if these would stay empty. */
static int plan_shared_rows(const struct ui *ui, const struct grid_layout *l)
{
	const int spare = count_free_rows(REPLICAS(ui)) - NOTES_H - pane_height(l->r.h);

	if (!shows_shared_row(ui) || REPLICAS(ui)->is_picture || spare < 2)
		return shows_shared_row(ui);
	return least(count_shared_rows(ui, l->r.w - l->plan.names_w), spare);
}

/* Returns the least height of the pane, if it shares `rows` with the notes above it. */
static int plan_pane_height(const struct grid_layout *l, int rows)
{
	const int usual = pane_height(l->r.h), smallest = least(usual, MIN_PANE_H);

	if (rows == smallest && l->r.h >= LEGEND_VIEW_H)
		return smallest - 1; /* or else the signs would have no legend */
	return rows < smallest ? usual : least(usual, larger(rows - NOTES_H, smallest));
}

/* Only the plan and the kinds of harm decide, and not the present lines or the selection. */
static void place_pane(struct ui *ui, struct grid_layout *l)
{
	const int end = l->r.y + l->r.h, matrix_h = 2 + MATRIX_PITCH * l->plan.nlines;
	const int rows = count_free_rows(REPLICAS(ui)) - l->plan.shared_h;
	int y = end - rows + 1 + SPARE_H;
	const bool has_matrix = !l->plan.is_stacked && !shows_matrix(ui) &&
	                        !REPLICAS(ui)->has_harm_first && !looks_like_slide(REPLICAS(ui)) &&
	                        y + matrix_h + ROOMY_PANE_H <= end &&
	                        l->plan.column_w >= WORD_COLUMN_W;

	l->matrix_y = has_matrix ? y : -1;
	y = least(has_matrix ? y + matrix_h : y, end - plan_pane_height(l, rows));
	if (!l->plan.nlines)
		y = end - pane_height(l->r.h);
	if (!looks_like_slide(REPLICAS(ui)))
		y = least(y, end - count_damage_rows(ui, l->r.w));
	/* a matrix without room for its words leaves its rows blank, so that no step moves the pane */
	if (y < l->matrix_y + matrix_h || (has_matrix && l->plan.column_w < width_of_matrix_words(ui)))
		l->matrix_y = -1;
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
	const int room = l->r.h - count_frame_rows(ui) - 1, n = (int)v->list.n;

	l->pitch = v->box_h ? v->box_h : l->pitch;
	const bool is_spaced = (l->pitch + 1) * n <= room && !l->plan.is_stacked &&
	                       !v->picture.is_dense;

	l->pitch += is_spaced;
	l->first_line_y += (is_spaced && l->pitch * n < room) + rows_above_mark(v);
	place_lines(ui, l);
	fit_picture_columns(ui);
	l->lines_end -= rows_above_mark(v);
	int y = l->lines_end;

	l->rest_y = take_row(v->list.n > v->list.rows || hides_columns(v), &y, UI_MAX_H);
	l->shared_y = take_row(shows_shared_row(ui), &y, UI_MAX_H);
	write_grid_legend(&legend, ui, l->r.w, 2);
	l->legend = (struct rect){l->r.x, y, l->r.w, (int)legend.all.len};
	l->pane = (struct rect){l->r.x, y + l->legend.h, l->r.w, 0};
}

/* Fits the lines, and the rows that belong to them, above the row `end`. */
static void lay_out_above(struct ui *ui, struct grid_layout *l, int end)
{
	struct replicas *v = REPLICAS(ui);
	const bool holds = move_is_pending(ui) && selected_line(v);
	const int room = end - l->lines_y - l->plan.shared_h - holds;
	const bool scrolls = height_of_lines(v) > room;
	const bool has_rest_row =
		hides_columns(v) || (scrolls && l->r.x + l->r.w - l->columns_end < REST_W);
	const bool wants_legend = l->r.h >= LEGEND_VIEW_H && !shows_matrix(ui);
	const int counts_h = v->has_harm_first || !wants_legend ? 1 : 2; /* the harm comes first */
	const int notes_h = has_rest_row + (scrolls ? counts_h + wants_legend : 0);

	if (v->is_filled)
		list_resize(&v->list, count_listed_lines(v), larger((room - notes_h) / l->pitch, 1));
	place_lines(ui, l);
	if (looks_like_slide(v) && v->is_filled && !holds && !shows_matrix(ui))
		fit_picture_columns(ui);
	if (holds) {
		l->drop_y = y_of_line(v, v->list.cur) + l->pitch;
		l->lines_end++;
	}
	int y = l->lines_end;

	l->rest_y = take_row(has_rest_row, &y, end);
	l->forecast_y = take_row(true, &y, end - l->plan.shared_h - wants_legend);
	l->other_harm_y = take_row(true, &y, end - l->plan.shared_h - wants_legend);
	l->shared_y = take_row(shows_shared_row(ui), &y, end);
	y += larger(l->plan.shared_h - 1, 0);
	if (scrolls && !has_rest_row)
		l->rest_y = l->forecast_y;
	take_row(end - y >= SPARE_H, &y, end);
	l->legend = (struct rect){l->r.x, y, l->r.w, larger(end - y, 0)};
}

/* Finds all that doesn't depend on how far the lines are scrolled. */
static void lay_out_frame(struct ui *ui, struct rect r)
{
	struct replicas *v = REPLICAS(ui);
	struct grid_layout *l = &v->layout;

	l->r = r;
	plan_grid(ui);
	place_columns(ui);
	l->pitch = pitch_of_lines(ui);
	l->first_line_y = l->lines_y = r.y + v->nbands;
	l->drop_y = l->forecast_y = l->other_harm_y = l->matrix_y = -1;
	l->plan.shared_h = plan_shared_rows(ui, l);
	if (!v->is_picture)
		place_pane(ui, l);
}

bool do_lines_fit(struct ui *ui, struct rect r)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;

	lay_out_frame(ui, r);
	return height_of_lines(REPLICAS(ui)) <= l->pane.y - l->lines_y - l->plan.shared_h;
}

void lay_out_grid(struct ui *ui, struct rect r)
{
	struct grid_layout *l = &REPLICAS(ui)->layout;

	lay_out_frame(ui, r);
	if (REPLICAS(ui)->is_picture) {
		lay_out_picture(ui, l);
		return;
	}
	lay_out_above(ui, l, l->matrix_y >= 0 ? l->matrix_y : l->pane.y);
}
