/*
 * grid_columns - the widths of the grid. If room is short, it gives up padding, the columns Now and
 * Data, the shared parts of names, the names of machines, the column Quorum, and only then columns.
 */
#include "ui/view/replicas/replicas_p.h"

enum {
	MEASURED_LINES = 100, /* only the first lines decide about the widths */
	MIN_NAMES_W = 16,     /* "may lose writes", and a gap */
	MIN_COLUMN_W = 3,
	WORD_COLUMN_W = 12,   /* "stale reads", and a gap */
	ROOMY_COLUMN_W = 16,  /* "may lose writes", and a gap */
	CUT_HEADER_W = 6,
	/* the columns on the right, with a gap before each */
	QUORUM_W = 14,        /* "3 up, needs 2" */
	STATE_W = 13,         /* "data offline" */
	DATA_W = 17,
	ALL_VERDICTS_SCREEN = 108,
};

/* The columns on the right. RIGHT_STATE is Now, or the forecast while everything is up. */
enum right_side { RIGHT_ALL, RIGHT_ROOMY, RIGHT_TIGHT, RIGHT_STATE };
static const int right_widths[] = {
	[RIGHT_ALL] = QUORUM_W + 1 + STATE_W + 1 + DATA_W + ROOMY_COLUMN_W + 1,
	[RIGHT_ROOMY] = QUORUM_W + ROOMY_COLUMN_W,
	[RIGHT_TIGHT] = QUORUM_W + STATE_W - 1,
	[RIGHT_STATE] = STATE_W - 1,
};

/* Which headers may lose their middle. */
enum header_cut { CUT_NO_HEADER, CUT_UPPER_HEADERS, CUT_ALL_HEADERS };

struct column_form {
	enum cell_form cells;
	enum header_form headers;
	enum right_side right;
	int min_w;
	enum header_cut cut;
};

/* These have room for a matrix of words. */
static const struct column_form word_forms[] = {
	{CELL_NAMES, HEADER_FULL, RIGHT_ALL, WORD_COLUMN_W + 1, CUT_NO_HEADER},
	{CELL_NAMES, HEADER_FULL, RIGHT_ROOMY, WORD_COLUMN_W, CUT_NO_HEADER},
	{CELL_SHORT_NAMES, HEADER_FULL, RIGHT_ROOMY, WORD_COLUMN_W, CUT_NO_HEADER},
	{CELL_SHORT_NAMES, HEADER_FULL, RIGHT_TIGHT, WORD_COLUMN_W, CUT_NO_HEADER},
	{CELL_SHORT_NAMES, HEADER_SHORT, RIGHT_TIGHT, WORD_COLUMN_W, CUT_NO_HEADER},
	{CELL_MARKS_ONLY, HEADER_FULL, RIGHT_TIGHT, WORD_COLUMN_W, CUT_NO_HEADER},
	{CELL_MARKS_ONLY, HEADER_SHORT, RIGHT_TIGHT, WORD_COLUMN_W, CUT_NO_HEADER},
};

static const struct column_form forms[] = {
	{CELL_NAMES, HEADER_FULL, RIGHT_ALL, MIN_COLUMN_W, CUT_NO_HEADER},
	{CELL_NAMES, HEADER_FULL, RIGHT_ROOMY, MIN_COLUMN_W, CUT_NO_HEADER},
	{CELL_NAMES, HEADER_FULL, RIGHT_TIGHT, MIN_COLUMN_W, CUT_NO_HEADER},
	{CELL_SHORT_NAMES, HEADER_FULL, RIGHT_TIGHT, MIN_COLUMN_W, CUT_NO_HEADER},
	{CELL_NAMES, HEADER_SHORT, RIGHT_TIGHT, MIN_COLUMN_W, CUT_NO_HEADER},
	{CELL_SHORT_NAMES, HEADER_SHORT, RIGHT_TIGHT, MIN_COLUMN_W, CUT_NO_HEADER},
	{CELL_MARKS_ONLY, HEADER_FULL, RIGHT_TIGHT, MIN_COLUMN_W, CUT_NO_HEADER},
	{CELL_MARKS_ONLY, HEADER_SHORT, RIGHT_TIGHT, MIN_COLUMN_W, CUT_NO_HEADER},
	{CELL_DENSE, HEADER_SHORT, RIGHT_TIGHT, MIN_COLUMN_W, CUT_NO_HEADER},
	{CELL_DENSE, HEADER_SHORT, RIGHT_TIGHT, MIN_COLUMN_W, CUT_UPPER_HEADERS},
	{CELL_MARKS_ONLY, HEADER_SHORT, RIGHT_STATE, MIN_COLUMN_W, CUT_NO_HEADER},
	{CELL_DENSE, HEADER_SHORT, RIGHT_STATE, MIN_COLUMN_W, CUT_UPPER_HEADERS},
	{CELL_DENSE, HEADER_SHORT, RIGHT_STATE, MIN_COLUMN_W, CUT_ALL_HEADERS},
}, scrolling_form = {CELL_DENSE, HEADER_SHORT, RIGHT_STATE, MIN_COLUMN_W, CUT_UPPER_HEADERS};

static size_t count_measured_lines(const struct replicas *v)
{
	return v->lines.len < MEASURED_LINES ? v->lines.len : MEASURED_LINES;
}

static int find_names_width(const struct ui *ui, int width)
{
	const struct replicas *v = REPLICAS(ui);
	int widest = v->lines.len ? 0 : longest_service_name(ui) + 2;

	for (size_t i = 0; i < count_measured_lines(v); i++)
		widest = larger(widest, line_label_width(ui, &v->lines.at[i]));
	if (v->is_picture)
		return larger(least(widest + 2, width / 3), v->sides ? MIN_NAMES_W - 2 : 4);
	return larger(MIN_NAMES_W + (v->has_fold && v->has_namespaces),
	              least(widest + 2, width * 3 / 10));
}

/* ---- the columns with replicas ---- */

static int needed_width(const struct ui *ui, uint32_t column, const struct column_form *form)
{
	const struct replicas *v = REPLICAS(ui);
	int w = header_width(ui, v->columns.all.at[column], form->headers);

	if (form->cut == CUT_ALL_HEADERS)
		w = least(w, CUT_HEADER_W);
	for (size_t i = 0; i < count_measured_lines(v); i++)
		w = larger(w, cell_width(ui, &v->lines.at[i], column, form->cells));
	return larger(w + 1, form->min_w);
}

/* Widens the columns below each header of a band, until its name fits or `most` cells are added. */
static int widen_for_band(const struct ui *ui, struct grid_layout *l, int band, int most)
{
	int added = 0;

	for (uint32_t i = 0, end; i < l->columns.len; i = end) {
		const domain_id d = header_above(ui, band, i);
		int w = 0;

		for (end = i; end < l->columns.len && header_above(ui, band, end) == d; end++)
			w += l->columns.at[end].w;
		const int needed = d == NO_DOMAIN ? 0 : 1 + header_width(ui, d, l->header_form);

		for (uint32_t k = 0; w < needed && added < most; k++, w++, added++)
			l->columns.at[i + k % (end - i)].w++;
	}
	return added;
}

static int room_for_columns(const struct grid_layout *l, const struct column_form *form)
{
	return l->r.w + 1 - l->names_w - (l->is_stacked ? 0 : right_widths[form->right]);
}

/* Gives all columns the width that they need. Returns the cells that are left, or less than 0. */
static int fit_all_columns(const struct ui *ui, struct grid_layout *l,
                           const struct column_form *form)
{
	const struct replicas *v = REPLICAS(ui);
	int room = room_for_columns(l, form);

	vec_clear(&l->columns);
	l->header_form = form->headers;
	if (room < 0 || v->columns.all.len > (size_t)(room / form->min_w))
		return -1;
	if (form->right == RIGHT_ALL && l->r.w < ALL_VERDICTS_SCREEN)
		return -1;
	for (uint32_t i = 0; i < v->columns.all.len && room >= 0; i++) {
		vec_push(&l->columns, (struct shown_column){.w = needed_width(ui, i, form)});
		room -= l->columns.at[i].w;
	}
	for (int band = v->nbands - 2; band >= 0 && room >= 0; band--)
		room -= widen_for_band(ui, l, band, form->cut ? room : UI_MAX_W);
	return room;
}

/* Returns the first form in which all columns fit, and sets *ret_left. NULL if there is none. */
static const struct column_form *find_form(const struct ui *ui, struct grid_layout *l,
                                           const struct column_form *all, size_t n, int *ret_left)
{
	ARRAY_EACH(form, all, n) {
		*ret_left = fit_all_columns(ui, l, form);
		if (*ret_left >= 0)
			return form;
	}
	return NULL;
}

enum column_fit how_columns_fit(const struct ui *ui, int width)
{
	struct grid_layout l = {
		.r.w = width, .is_stacked = ui_is_narrow(ui), .names_w = find_names_width(ui, width)};
	int left;
	const bool has_words = find_form(ui, &l, word_forms, COUNT_OF(word_forms), &left) != NULL;
	const struct column_form *form = find_form(ui, &l, forms, COUNT_OF(forms), &left);

	vec_free(&l.columns);
	if (has_words)
		return FIT_WORDS;
	if (!form)
		return FIT_SCROLLING;
	return form->right == RIGHT_STATE || form->cut ? FIT_SQUEEZED : FIT_WHOLE;
}

/* Shows as many columns as fit, and among them the one with the cursor. */
static void fit_some_columns(const struct ui *ui, struct grid_layout *l)
{
	const struct replicas *v = REPLICAS(ui);
	const struct column_form *form = &scrolling_form;
	uint32_t at = v->cursor.column, first = at;
	int room = room_for_columns(l, form), left = room - needed_width(ui, at, form);

	while (first > l->first_column && needed_width(ui, first - 1, form) <= left)
		left -= needed_width(ui, --first, form);
	l->first_column = first;
	l->header_form = form->headers;
	vec_clear(&l->columns);
	for (uint32_t i = first; i < v->columns.all.len; i++) {
		int w = needed_width(ui, i, form);

		if (w > room && i > first)
			break;
		vec_push(&l->columns, (struct shown_column){.w = larger(least(w, room), 2)});
		room -= w;
	}
}

/* Adds a cell to each column, if there are enough. Returns the cells that are left. */
static int pad_columns(struct grid_layout *l, int left)
{
	if (left < (int)l->columns.len)
		return left;
	VEC_EACH(c, &l->columns)
		c->w++;
	return left - (int)l->columns.len;
}

/* Widens the narrowest columns, up to `most` cells each. Returns the cells that are left. */
static int widen_columns(struct grid_layout *l, int most, int left)
{
	for (int w = MIN_COLUMN_W; w < most; w++) {
		int n = 0;

		VEC_EACH(c, &l->columns)
			n += c->w <= w;
		if (n > left)
			break;
		VEC_EACH(c, &l->columns)
			c->w += c->w <= w;
		left -= n;
	}
	return left;
}

/* Free cells go to the columns and to the verdicts in turn. */
static void spend_free_cells(struct grid_layout *l, const struct column_form *form, int left)
{
	enum { WHOLE_VERDICTS_W = 8 }; /* more than usual, for "3 in sync, needs 2" and long names */

	if (!l->is_stacked && form->right == RIGHT_TIGHT)
		left -= least(left, right_widths[RIGHT_ROOMY] - right_widths[RIGHT_TIGHT]);
	left = pad_columns(l, left);
	if (!l->is_stacked)
		left -= least(left, WHOLE_VERDICTS_W);
	if (form->min_w >= WORD_COLUMN_W)
		left = widen_columns(l, ROOMY_COLUMN_W + 1, left);
	pad_columns(l, pad_columns(l, left));
}

/* ---- the columns on the right ---- */

static int widest_verdict(const struct ui *ui, enum verdict_column column, int cells)
{
	const struct replicas *v = REPLICAS(ui);
	int w = 0;

	for (size_t i = v->list.top; i < list_end(&v->list); i++) {
		CLEANUP(sb_release) struct strbuf text = {0};

		if (v->lines.at[i].kind != LINE_HEADING)
			add_verdict(&text, ui, &v->lines.at[i], column, cells);
		w = larger(w, text_cells(sb_text(&text)));
	}
	return w;
}

static bool shows_forecast(const struct ui *ui)
{
	return has_selected_step(ui) && !ui->forecasts_hidden && !hand_is_full(ui);
}

/* Returns what the only column beside Quorum is about. */
static enum verdict_column choose_state_column(const struct ui *ui)
{
	const bool is_calm = all_is_up(ui) && ui->report.worst == CONDITION_RUNNING;

	return shows_forecast(ui) && (is_calm || ui->step.typed) ? VERDICT_FORECAST : VERDICT_NOW;
}

/* Places a column at *x, and moves that behind it. */
static void add_verdict_column(struct grid_layout *l, enum verdict_column column, int *x, int w,
                               int gap)
{
	l->verdicts[column].x = *x;
	l->verdicts[column].w = larger(w, 0);
	*x += w + gap;
}

static void place_verdicts(const struct ui *ui, struct grid_layout *l, enum right_side right)
{
	const int end = l->r.x + l->r.w + 1;
	int x = l->is_stacked ? l->r.x + 1 : l->columns_end;
	int spare = end - x - right_widths[right];
	const int gap = spare >= 2 || right <= RIGHT_ROOMY ? 2 : 1;

	for (enum verdict_column c = 0; c < VERDICT_COLUMNS; c++)
		l->verdicts[c].w = 0;
	if (!l->is_stacked && spare >= 4) {
		x++;
		spare--;
	}
	if (right != RIGHT_STATE) {
		const int most = QUORUM_W - 1 + larger(spare - (gap - 1), 0);
		const int w = larger(widest_verdict(ui, VERDICT_QUORUM, most), QUORUM_W - 1);

		add_verdict_column(l, VERDICT_QUORUM, &x, least(w, larger(most, QUORUM_W - 1)), gap);
		spare -= l->verdicts[VERDICT_QUORUM].w - (QUORUM_W - 1);
	}
	if (right != RIGHT_ALL) {
		add_verdict_column(l, choose_state_column(ui), &x, end - x, 0);
		return;
	}
	l->verdicts[VERDICT_DATA].w = DATA_W; /* the words of Now depend on it */
	const int now_w = widest_verdict(ui, VERDICT_NOW, STATE_W - 1 + larger(spare, 0));

	add_verdict_column(l, VERDICT_NOW, &x, larger(now_w, STATE_W - 1), gap);
	add_verdict_column(l, VERDICT_DATA, &x, DATA_W - gap, gap);
	if (shows_forecast(ui))
		add_verdict_column(l, VERDICT_FORECAST, &x, end - x, 0);
}

/* On a screen of medium width, a matrix doesn't displace Now and Data unless the user wants it. */
static size_t count_word_forms(const struct ui *ui)
{
	const bool is_medium = REPLICAS(ui)->layout.r.w >= ALL_VERDICTS_SCREEN && ui->w < LARGE_W;

	return is_medium && ui->lower_half != HALF_MATRIX ? 1 : COUNT_OF(word_forms);
}

static bool do_full_headers_fit(const struct ui *ui, const struct grid_layout *l)
{
	for (uint32_t i = 0; i < l->columns.len; i++)
		if (header_width(ui, REPLICAS(ui)->columns.all.at[l->first_column + i], HEADER_FULL) >=
		    l->columns.at[i].w)
			return false;
	return true;
}

void place_columns(struct ui *ui, bool wants_words)
{
	struct replicas *v = REPLICAS(ui);
	struct grid_layout *l = &v->layout;
	const struct column_form *form = NULL;
	int left = 0;

	for (size_t i = 0; i < count_measured_lines(v); i++)
		prepare_line(ui, i);
	l->names_w = find_names_width(ui, l->r.w);
	if (wants_words)
		form = find_form(ui, l, word_forms, count_word_forms(ui), &left);
	l->has_room_for_words = form != NULL;
	if (!form)
		form = find_form(ui, l, forms, COUNT_OF(forms), &left);
	if (form) {
		l->first_column = 0;
		spend_free_cells(l, form, left);
	} else {
		form = &scrolling_form;
		fit_some_columns(ui, l);
	}
	l->cell_form = form->cells;
	if (do_full_headers_fit(ui, l))
		l->header_form = HEADER_FULL;
	l->columns_end = l->r.x + l->names_w;
	VEC_EACH(c, &l->columns) {
		c->x = l->columns_end;
		l->columns_end += c->w;
	}
	place_verdicts(ui, l, l->is_stacked ? RIGHT_TIGHT : form->right);
}
