/*
 * picture_columns - the widths of a picture, and of the grid on a detour. Each column is only as
 * wide as its content, which leaves room for more names than the explorer's even columns do.
 */
#include "ui/view/replicas/replicas_p.h"

#include "base/text.h"
#include "output/lesson/beat_words.h"

enum {
	MAX_FITTED_COLUMNS = 40,
	USUAL_NOW_W = 9, /* the answer to a question rarely needs more, so it moves nothing */
	MAX_PADDING = 4,
};

struct picture_widths {
	int columns[MAX_FITTED_COLUMNS];
	struct verdict_widths verdicts;
	int left; /* cells; negative if it doesn't fit */
};

static int width_of_header(const struct ui *ui, domain_id d)
{
	return header_width(ui, d, REPLICAS(ui)->layout.plan.header_form);
}

static int width_of_content(const struct ui *ui, uint32_t column, enum cell_form form)
{
	const struct replicas *v = REPLICAS(ui);
	int w = width_of_header(ui, v->columns.all.at[column]);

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
		int missing = width_of_header(ui, d) + 1;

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

/* A slide has no forecasts, so its verdicts are only as wide as their short forms. */
static struct verdict_widths measure_verdicts(const struct ui *ui)
{
	const struct replicas *v = REPLICAS(ui);
	struct verdict_widths w = {.of = {[VERDICT_UP] = text_cells("1/3"),
	                                  [VERDICT_NEED] = text_cells("1/3"),
	                                  [VERDICT_STATE] = USUAL_NOW_W,
	                                  [VERDICT_DATA] = text_cells("Data")},
	                           .gap = 1};

	for (size_t i = v->list.top; i < list_end(&v->list); i++) {
		CLEANUP(arena_release) struct arena arena = {0};
		const struct verdict one = verdict_of_line(&arena, ui, &v->lines.at[i]);
		const char *const texts[VERDICT_COLUMNS] = {shown_sides(ui) ? one.writes : NULL, one.up,
		                                            one.need, one.state.brief, one.data.word};

		for (enum verdict_column c = 0; c < VERDICT_COLUMNS; c++)
			w.of[c] = larger(w.of[c], texts[c] ? text_cells(texts[c]) : 0);
	}
	if (shown_sides(ui))
		w.of[VERDICT_WRITES] = larger(w.of[VERDICT_WRITES], text_cells("Writes"));
	if (v->picture.beat)
		w.of[VERDICT_STATE] = BEAT_RESULT_W - 1 - w.of[VERDICT_DATA];
	return w;
}

static struct picture_widths measure_picture(const struct ui *ui, enum cell_form form)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;
	struct picture_widths p = {.left = l->r.w + 1 - l->plan.names_w};

	measure_fitted_columns(ui, form, p.columns);
	ARRAY_EACH(w, p.columns, REPLICAS(ui)->columns.all.len)
		p.left -= *w;
	if (l->plan.is_stacked)
		return p;
	p.verdicts = measure_verdicts(ui);
	p.left -= verdict_cells(&p.verdicts) - 1;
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
		const int name_w = width_of_header(ui, REPLICAS(ui)->columns.all.at[i]);

		widen_all(p, &p->columns[i], 1, name_w + STATE_SIGN_W + 1 - p->columns[i]);
	}
}

/* With the usual widths, no step moves a column. */
static void spend_left_cells(struct picture_widths *p, const struct ui *ui, size_t ncolumns)
{
	const bool has_verdicts = verdict_cells(&p->verdicts) > 0;
	const bool has_state = has_verdicts && !REPLICAS(ui)->picture.beat;

	widen_verdict_column(&p->verdicts, VERDICT_DATA, has_state ? DATA_W : 0, &p->left);
	widen_verdict_column(&p->verdicts, VERDICT_STATE, has_state ? STATE_W : 0, &p->left);
	make_room_for_signs(p, ui, ncolumns);
	widen_all(p, p->columns, ncolumns, 1);
	widen_all(p, p->columns, ncolumns, STATE_SIGN_W - 1);
	widen_verdict_column(&p->verdicts, VERDICT_DETAIL, has_state ? DETAIL_W : 0, &p->left);
	if (has_state)
		widen_verdict_words(&p->verdicts, ui, &p->left);
	widen_all(p, p->columns, ncolumns, least(p->left / (int)ncolumns, MAX_PADDING));
}

static void place_picture_columns(struct ui *ui, const struct picture_widths *p, size_t n)
{
	struct grid_layout *l = &REPLICAS(ui)->layout;
	int x = l->r.x + l->plan.names_w;

	vec_clear(&l->columns);
	ARRAY_EACH(w, p->columns, n) {
		vec_push(&l->columns, (struct shown_column){x, *w});
		x += *w;
	}
	l->first_column = 0;
	l->columns_end = x;
	l->plan.now = p->verdicts;
	place_verdicts(ui);
}

void fit_picture_columns(struct ui *ui)
{
	static const struct {
		enum cell_form cells;
		enum header_form headers;
	} forms[] = {
		{CELL_NAMES, HEADER_FULL}, {CELL_MARKS_ONLY, HEADER_FULL}, {CELL_MARKS_ONLY, HEADER_PART}};
	struct replicas *v = REPLICAS(ui);
	const enum header_form planned = v->layout.plan.header_form;
	const size_t n = v->columns.all.len;

	v->has_room_for_boxes = false;
	ARRAY_EACH(form, forms, n <= MAX_FITTED_COLUMNS ? COUNT_OF(forms) : 0) {
		v->layout.plan.header_form = form->headers;
		struct picture_widths p = measure_picture(ui, form->cells);
		const int data_w = p.verdicts.of[VERDICT_DATA];

		if (p.left < 0)
			continue;
		/* boxes stay through a lesson, so they leave room for a loss */
		v->has_room_for_boxes = data_w && (v->picture.beat || data_w + p.left >= DATA_W);
		spend_left_cells(&p, ui, n);
		place_picture_columns(ui, &p, n);
		v->layout.plan.cell_form = form->cells;
		return;
	}
	v->layout.plan.header_form = planned;
}
