/*
 * picture_columns - the widths of a picture, and of the grid on a detour. Each column is only as
 * wide as its content, which leaves room for more names than the explorer's even columns do.
 */
#include "ui/view/replicas/replicas_p.h"

#include <string.h>

#include "base/text.h"
#include "output/lesson/beat_words.h"

enum {
	MAX_FITTED_COLUMNS = 40,
	USUAL_NOW_W = 14, /* the answer to a question rarely needs more, so it moves nothing */
	FULL_QUORUM_W = 23,
	LOSS_IN_NOW_W = 8, /* what a loss adds to the column Now */
	MAX_PADDING = 4,
};

struct picture_widths {
	int columns[MAX_FITTED_COLUMNS], verdicts[VERDICT_COLUMNS];
	int whole_now; /* with which Now has room for every loss that it has to tell */
	int left; /* cells; negative if it doesn't fit */
};

static int width_of_content(const struct ui *ui, uint32_t column, enum cell_form form)
{
	const struct replicas *v = REPLICAS(ui);
	int w = header_width(ui, v->columns.all.at[column], HEADER_FULL);

	for (size_t i = v->list.top; i < list_end(&v->list); i++)
		w = larger(w, cell_width(ui, &v->lines.at[i], column, form));
	return w + 1;
}

/* The last column below an upper header gets what its name still needs. */
static void fit_upper_headers(const struct ui *ui, uint32_t column, int *widths)
{
	const struct replicas *v = REPLICAS(ui);

	for (int band = 0; band < v->nbands - 1; band++) {
		const domain_id d = header_above(ui, band, column);

		if (d == NO_DOMAIN || v->columns.of[d].last != column)
			continue;
		int missing = header_width(ui, d, HEADER_FULL) + 1;

		for (uint32_t i = v->columns.of[d].first; i <= column; i++)
			missing -= widths[i];
		widths[column] += larger(missing, 0);
	}
}

/* Sets the width of each column to what its headers and its listed cells need, and a gap. */
static void measure_fitted_columns(const struct ui *ui, enum cell_form form, int *ret)
{
	for (uint32_t i = 0; i < REPLICAS(ui)->columns.all.len; i++) {
		ret[i] = width_of_content(ui, i, form);
		fit_upper_headers(ui, i, ret);
	}
}

/* Sets the cells of the longest texts, with a gap after all but the last. */
static void measure_verdicts(struct picture_widths *p, const struct ui *ui, bool has_data)
{
	const struct replicas *v = REPLICAS(ui);
	int *quorum = &p->verdicts[VERDICT_QUORUM], *now = &p->verdicts[VERDICT_NOW];
	int *data = &p->verdicts[VERDICT_DATA];

	*quorum = narrowest_quorum(ui);
	*now = larger(USUAL_NOW_W, text_cells("WAITS FOR ") + v->layout.plan.awaited_w);
	*data = has_data ? DATA_W : 0;
	for (size_t i = v->list.top; i < list_end(&v->list); i++) {
		CLEANUP(arena_release) struct arena arena = {0};
		const struct verdict verdict = verdict_of_line(&arena, ui, &v->lines.at[i], has_data);
		const int state_w = text_cells(verdict.state.word), data_w = text_cells(verdict.data.word);
		const bool shares_now = data_w && !has_data;

		*quorum = larger(*quorum,
		                 text_cells(quorum_of_line(&arena, ui, &v->lines.at[i], UI_MAX_W)) + 1);
		*now = larger(*now,
		              state_w + (shares_now ? text_cells(ui->ascii ? ", ..." : ", …") : has_data));
		*data = larger(*data, has_data ? data_w : 0);
		p->whole_now = larger(p->whole_now, shares_now ? state_w + text_cells(", ") + data_w : 0);
	}
	if (v->picture.beat)
		*now = BEAT_RESULT_W;
}

static struct picture_widths measure_picture(const struct ui *ui, enum cell_form form,
                                             bool has_data)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;
	struct picture_widths p = {.left = l->r.w + 1 - l->plan.names_w};

	measure_fitted_columns(ui, form, p.columns);
	ARRAY_EACH(w, p.columns, REPLICAS(ui)->columns.all.len)
		p.left -= *w;
	if (l->plan.is_stacked)
		return p;
	measure_verdicts(&p, ui, has_data);
	ARRAY_EACH(w, p.verdicts, VERDICT_COLUMNS)
		p.left -= *w;
	return p;
}

/* Gives `more` cells to each of `n` columns, if there are enough for all. */
static void widen_all(struct picture_widths *p, int *widths, size_t n, int more)
{
	if (more <= 0 || more * (int)n > p->left)
		return;
	ARRAY_EACH(w, widths, n)
		*w += more;
	p->left -= more * (int)n;
}

/* Widens the columns in which the sign of a failed header would touch the next header. */
static void make_room_for_signs(struct picture_widths *p, const struct ui *ui, size_t ncolumns)
{
	for (size_t i = 0; i < ncolumns; i++) {
		const int name_w = header_width(ui, REPLICAS(ui)->columns.all.at[i], HEADER_FULL);

		widen_all(p, &p->columns[i], 1, name_w + STATE_SIGN_W + 1 - p->columns[i]);
	}
}

static void spend_left_cells(struct picture_widths *p, const struct ui *ui, size_t ncolumns)
{
	int *quorum = &p->verdicts[VERDICT_QUORUM], *now = &p->verdicts[VERDICT_NOW];

	widen_all(p, now, p->verdicts[VERDICT_DATA] > 0, 1);
	widen_all(p, now, *now > 0, least(p->whole_now - *now, p->left));
	widen_all(p, quorum, *quorum > 0, 1);
	make_room_for_signs(p, ui, ncolumns);
	widen_all(p, now, p->verdicts[VERDICT_DATA] > 0, 1);
	widen_all(p, now, *now > 0 && !REPLICAS(ui)->picture.beat, larger(USUAL_VERDICT_W - *now, 2));
	widen_all(p, p->columns, ncolumns, 1);
	widen_all(p, p->columns, ncolumns, STATE_SIGN_W - 1);
	widen_all(p, quorum, *quorum > 0, FULL_QUORUM_W - *quorum);
	widen_all(p, p->columns, ncolumns, least(p->left / (int)ncolumns, MAX_PADDING));
}

static void place_picture_columns(struct grid_layout *l, const struct picture_widths *p, size_t n)
{
	int x = l->r.x + l->plan.names_w;

	vec_clear(&l->columns);
	ARRAY_EACH(w, p->columns, n) {
		vec_push(&l->columns, (struct shown_column){x, *w});
		x += *w;
	}
	l->first_column = 0;
	l->columns_end = x;
	if (l->plan.is_stacked)
		return;
	const enum verdict_column last = p->verdicts[VERDICT_DATA] ? VERDICT_DATA : VERDICT_NOW;

	memcpy(l->plan.verdict_w, p->verdicts, sizeof(p->verdicts));
	for (enum verdict_column c = 0; c < VERDICT_COLUMNS; x += p->verdicts[c++]) {
		l->verdicts[c].x = x;
		l->verdicts[c].w = c == last && p->verdicts[c] ? p->verdicts[c] + p->left :
		                                                 larger(p->verdicts[c] - 1, 0);
	}
}

/* Returns whether the columns fit, and a loss could still be told in full. */
static bool leaves_room_for_loss(const struct ui *ui, const struct picture_widths *p)
{
	const bool is_loss_in_now = !p->verdicts[VERDICT_DATA] && !REPLICAS(ui)->picture.beat;

	return !is_stacked_grid(ui) && p->left >= (is_loss_in_now ? LOSS_IN_NOW_W : 0);
}

void fit_picture_columns(struct ui *ui)
{
	static const enum cell_form forms[] = {CELL_NAMES, CELL_MARKS_ONLY};
	struct grid_layout *l = &REPLICAS(ui)->layout;
	const size_t n = REPLICAS(ui)->columns.all.len;

	REPLICAS(ui)->has_room_for_boxes = false;
	ARRAY_EACH(form, forms, n <= MAX_FITTED_COLUMNS ? COUNT_OF(forms) : 0) {
		struct picture_widths p = measure_picture(
			ui, *form, ui->w >= DATA_SCREEN_W && !REPLICAS(ui)->picture.beat);

		REPLICAS(ui)->has_room_for_boxes = leaves_room_for_loss(ui, &p);
		if (p.left < 0 && REPLICAS(ui)->lesson.is_on) /* its text speaks of the machines */
			p = measure_picture(ui, *form, false);
		if (p.left < 0)
			continue;
		spend_left_cells(&p, ui, n);
		place_picture_columns(l, &p, n);
		l->plan.cell_form = *form;
		l->plan.header_form = HEADER_FULL;
		return;
	}
}
