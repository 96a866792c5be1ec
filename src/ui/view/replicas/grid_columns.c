/*
 * grid_columns - the widths of the grid. If room is short, it gives up padding, Data, equal widths
 * of columns, the forecast beside Now, the names of machines, Quorum, and only then columns.
 */
#include "ui/view/replicas/replicas_p.h"

#include <string.h>

#include "base/text.h"
#include "ui/view/edit/edit_p.h"

enum {
	MEASURED_LINES = 100,
	MIN_NAMES_W = 11,   /* "would stop", and a gap */
	SIDES_NAMES_W = 14, /* "network side" */
	MIN_COLUMN_W = 3,
	CUT_HEADER_W = 6,
	ROOMY_COLUMN_W = 17,   /* "may lose writes", and a gap */
	MIN_STATE_W = 12,      /* "data offline" */
	ROOMY_STATE_W = 22,    /* "no spare, pauses 30 s" */
	STATE_AND_LOSS_W = 27, /* "stale reads, may lose 30 s" */
	ROOMY_QUORUM_W = 21,   /* "2 up, needs 2 per AZ" */
	LONGEST_QUORUM_W = 36, /* "needs 2 in each region, one has 1" */
	LONGEST_AWAITED = 14,  /* cells of a name after "WAITS: " that always fit */
};

/* The columns on the right. Without one of its own, the forecast takes turns with Now. */
enum right_side { RIGHT_NONE, RIGHT_NOW, RIGHT_UP, RIGHT_QUORUM, RIGHT_FORECAST, RIGHT_DATA };

enum column_cut {
	CUT_NOTHING,
	CUT_BLANKS,        /* a column is only as wide as its own cells need */
	CUT_CROWDED_CELLS, /* a cell with several replicas loses their names */
	CUT_UPPER_HEADERS, /* a header loses its middle */
	CUT_ALL_HEADERS,
};

struct column_form { enum cell_form cells; enum right_side right; enum column_cut cut; };

static const struct column_form forms[] =
	{
		{CELL_NAMES, RIGHT_DATA, CUT_NOTHING},
		{CELL_NAMES, RIGHT_FORECAST, CUT_NOTHING},
		{CELL_NAMES, RIGHT_FORECAST, CUT_BLANKS},
		{CELL_NAMES, RIGHT_QUORUM, CUT_NOTHING},
		{CELL_NAMES, RIGHT_QUORUM, CUT_BLANKS},
		{CELL_SHORT_NAMES, RIGHT_FORECAST, CUT_NOTHING},
		{CELL_SHORT_NAMES, RIGHT_FORECAST, CUT_BLANKS},
		{CELL_SHORT_NAMES, RIGHT_QUORUM, CUT_NOTHING},
		{CELL_SHORT_NAMES, RIGHT_QUORUM, CUT_BLANKS},
		{CELL_SHORT_NAMES, RIGHT_FORECAST, CUT_CROWDED_CELLS},
		{CELL_SHORT_NAMES, RIGHT_QUORUM, CUT_CROWDED_CELLS},
		{CELL_MARKS_ONLY, RIGHT_FORECAST, CUT_NOTHING},
		{CELL_MARKS_ONLY, RIGHT_QUORUM, CUT_NOTHING},
		{CELL_DENSE, RIGHT_QUORUM, CUT_NOTHING},
		{CELL_MARKS_ONLY, RIGHT_UP, CUT_NOTHING},
		{CELL_DENSE, RIGHT_UP, CUT_UPPER_HEADERS},
		{CELL_DENSE, RIGHT_NOW, CUT_UPPER_HEADERS},
		{CELL_DENSE, RIGHT_NOW, CUT_ALL_HEADERS},
},
								scrolling_form = {CELL_DENSE, RIGHT_NOW, CUT_UPPER_HEADERS};

#define TWO_TENSES_SCREEN 108 /* from this width on, the forecast can be beside Now */

/* ---- what the content needs, without gaps ---- */

struct needed_widths {
	int names, long_names, awaited, up;
	int headers[HEADER_SHORT + 1], upper_headers[HEADER_SHORT + 1];
	int cells[CELL_DENSE + 1], lone_cells[CELL_DENSE + 1]; /* lone: with one replica */
	int columns[CELL_DENSE + 1][MEASURED_COLUMNS];         /* the widest cell of each */
};

static void measure_cell(const struct ui *ui, const struct shown_line *line, uint32_t column,
                         bool is_lone, struct needed_widths *n)
{
	for (enum cell_form form = 0; form <= CELL_DENSE; form++) {
		const int w = cell_width(ui, line, column, form);

		n->cells[form] = larger(n->cells[form], w);
		if (is_lone)
			n->lone_cells[form] = larger(n->lone_cells[form], w);
		if (column < MEASURED_COLUMNS)
			n->columns[form][column] = larger(n->columns[form][column], w);
	}
}

static void measure_line(const struct ui *ui, const struct shown_line *line,
                         struct needed_widths *n)
{
	const struct replica_row *row = row_of_line(REPLICAS(ui), line);
	const struct service *sv = &ui->m->services[row->service];
	char number[16];

	n->names = larger(n->names, line_label_width(ui, line, LABEL_FORM_SHORT));
	n->long_names = larger(n->long_names, line_label_width(ui, line, LABEL_FORM_LONG));
	n->up = larger(n->up, 2 * text_cells(short_number(shard_size(ui->m, row->first), number)) + 1);
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (!ui->m->services[need->service].implied)
			n->awaited = larger(n->awaited, text_cells(service_name(ui, need->service)));
	for (size_t i = 0, next; i < MIN(line->marks.len, (size_t)MEASURED_COLUMNS); i = next) {
		const uint32_t column = line->marks.at[i].columns.first;

		next = first_mark_in(line, column + 1);
		measure_cell(ui, line, column, next == i + 1, n);
	}
}

/* An upper header has all of its columns, and the gaps between them. */
static void measure_headers(const struct ui *ui, uint32_t column, struct needed_widths *n)
{
	const struct replicas *v = REPLICAS(ui);

	for (enum header_form form = 0; form <= HEADER_SHORT; form++)
		n->headers[form] =
			larger(n->headers[form], header_width(ui, v->columns.all.at[column], form));
	for (int band = 0; band < v->nbands - 1; band++) {
		const domain_id d = header_above(ui, band, column);

		if (d == NO_DOMAIN)
			continue;
		const int ncolumns = (int)(v->columns.of[d].last - v->columns.of[d].first) + 1;

		for (enum header_form form = 0; form <= HEADER_SHORT; form++)
			n->upper_headers[form] =
				larger(n->upper_headers[form], header_width(ui, d, form) / ncolumns);
	}
}

static struct needed_widths measure_grid(const struct ui *ui)
{
	const struct replicas *v = REPLICAS(ui);
	struct needed_widths n = {.names = v->lines.len ? 0 : longest_service_name(ui) + 2, .up = 3};

	ARRAY_EACH(line, v->lines.at, MIN(v->lines.len, (size_t)MEASURED_LINES))
		measure_line(ui, line, &n);
	for (uint32_t i = 0; i < v->columns.all.len && i < MEASURED_COLUMNS; i++)
		measure_headers(ui, i, &n);
	return n;
}

/* ---- the plan ---- */

bool is_stacked_grid(const struct ui *ui)
{
	return ui->w < GRID_W;
}

static int column_width(const struct needed_widths *n, const struct column_form *form)
{
	int header = n->headers[HEADER_SHORT], cells = n->cells[form->cells];

	if (form->cut == CUT_BLANKS)
		cells = n->cells[CELL_MARKS_ONLY];
	if (form->cut == CUT_CROWDED_CELLS)
		cells = larger(n->lone_cells[form->cells], n->cells[CELL_MARKS_ONLY]);
	if (form->cut < CUT_UPPER_HEADERS)
		header = larger(header, n->upper_headers[HEADER_SHORT]);
	if (form->cut == CUT_ALL_HEADERS)
		header = least(header, CUT_HEADER_W);
	return larger(larger(header, cells) + 1, MIN_COLUMN_W);
}

/* Returns the narrowest plan with all columns. */
static struct grid_plan plan_in_form(const struct ui *ui, const struct needed_widths *n,
                                     const struct column_form *form, int width)
{
	const struct replicas *v = REPLICAS(ui);
	const enum right_side right = is_stacked_grid(ui) && form->right ? RIGHT_QUORUM : form->right;
	const int state_w = larger(MIN_STATE_W, text_cells("WAITS: ") + least(n->awaited, LONGEST_AWAITED));
	struct grid_plan p = {
		.nlines = (int)v->lines.len,
		.ncolumns = (int)v->columns.all.len,
		.names_w = larger(MIN_NAMES_W, least(n->names + 1, width * 3 / 10)),
		.awaited_w = n->awaited,
		.long_names_w = n->long_names,
		.column_w = column_width(n, form),
		.cell_form = form->cells,
		.is_stacked = is_stacked_grid(ui) && right,
	};

	for (int i = 0; form->cut == CUT_BLANKS && i < least(p.ncolumns, MEASURED_COLUMNS); i++)
		p.own_w[i] = n->columns[form->cells][i] + 1;
	if (right >= RIGHT_NOW)
		p.verdict_w[VERDICT_NOW] = state_w + 1;
	if (right >= RIGHT_UP)
		p.verdict_w[VERDICT_QUORUM] = right == RIGHT_UP ? n->up + 1 : QUORUM_W;
	if (right >= RIGHT_FORECAST && !v->is_picture)
		p.verdict_w[VERDICT_FORECAST] = larger(state_w + 1, ROOMY_COLUMN_W);
	if (right >= RIGHT_DATA)
		p.verdict_w[VERDICT_DATA] = ROOMY_COLUMN_W;
	return p;
}

static int width_of_column(const struct grid_plan *p, int i)
{
	return i < MEASURED_COLUMNS ? larger(p->column_w, p->own_w[i]) : p->column_w;
}

/* Returns the width of all columns if none is narrower than `narrowest`. */
static int width_of_columns(const struct grid_plan *p, int narrowest)
{
	int sum = 0;

	for (int i = 0; i < p->ncolumns; i++)
		sum += larger(width_of_column(p, i), narrowest);
	return sum;
}

/* The last text may use the margin of the screen, and needs no gap. */
static int count_free_cells(const struct grid_plan *p, int width)
{
	int left = width + 1 - p->names_w - width_of_columns(p, 0);

	if (p->is_stacked || !p->verdict_w[VERDICT_NOW])
		return left;
	ARRAY_EACH(w, p->verdict_w, VERDICT_COLUMNS)
		left -= *w;
	return left + 1;
}

/* Returns the first form in which all columns fit, or NULL. */
static const struct column_form *find_form(const struct ui *ui, const struct needed_widths *n,
                                           int width)
{
	ARRAY_EACH(form, forms, COUNT_OF(forms)) {
		struct grid_plan p = plan_in_form(ui, n, form, width);

		if ((form->right == RIGHT_DATA || form->cut == CUT_BLANKS) && ui->w >= LARGE_W &&
		    ui->h >= LARGE_H) /* the matrix comes first */
			p.column_w = larger(p.column_w, WORD_COLUMN_W);
		if (form->right >= RIGHT_FORECAST && width < TWO_TENSES_SCREEN)
			continue;
		if (count_free_cells(&p, width) >= 0)
			return form;
	}
	return NULL;
}

enum column_fit how_columns_fit(const struct ui *ui, int width)
{
	const struct needed_widths n = measure_grid(ui);
	const struct column_form *form = find_form(ui, &n, width);

	if (!form)
		return FIT_SCROLLING;
	if (form->right < RIGHT_QUORUM)
		return FIT_SQUEEZED;
	struct grid_plan p = plan_in_form(ui, &n, &(struct column_form){.right = RIGHT_FORECAST},
	                                  width);

	p.column_w = larger(p.column_w, WORD_COLUMN_W);
	return count_free_cells(&p, width) >= 0 ? FIT_WORDS : FIT_WHOLE;
}

/* Widens a column beside those of the domains toward `wanted`, if it is shown. */
static void widen(int *w, int wanted, int *left)
{
	const int more = *w ? larger(least(wanted - *w, *left), 0) : 0;

	*w += more;
	*left -= more;
}

/* Makes all columns of domains at least this wide. Returns false if there is no room for that. */
static bool try_column_width(struct grid_plan *p, int wanted, int *left)
{
	const int more = width_of_columns(p, wanted) - width_of_columns(p, 0);

	if (more > *left)
		return false;
	p->column_w = larger(p->column_w, wanted);
	*left -= more;
	return true;
}

static void widen_columns(struct grid_plan *p, int wanted, int *left)
{
	while (p->column_w < wanted && try_column_width(p, p->column_w + 1, left))
		continue;
}

static void pad_columns(struct grid_plan *p, int *left)
{
	if (*left < p->ncolumns)
		return;
	p->column_w++;
	ARRAY_EACH(w, p->own_w, MEASURED_COLUMNS)
		(*w)++;
	*left -= p->ncolumns;
}

/* Whole names get free cells first. An empty column needs room for a replica that moves there. */
static void make_room_for_names(struct grid_plan *p, const struct needed_widths *n,
                                const struct column_form *form, int left)
{
	try_column_width(p, n->lone_cells[CELL_NAMES] + 1, &left);
	if (form->cut == CUT_CROWDED_CELLS)
		return;
	for (int i = 0; i < least(p->ncolumns, MEASURED_COLUMNS); i++) {
		const int wanted = n->columns[CELL_NAMES][i] + 1, more = wanted - width_of_column(p, i);

		if (more <= 0 || more > left)
			continue;
		p->own_w[i] = wanted;
		left -= more;
	}
}

static void spend_free_cells(struct grid_plan *p, const struct needed_widths *n, int left)
{
	const int state_w = larger(ROOMY_COLUMN_W, text_cells("WAITS FOR ") + n->awaited + 2);
	int *quorum = &p->verdict_w[VERDICT_QUORUM], *now = &p->verdict_w[VERDICT_NOW];
	int *forecast = p->verdict_w[VERDICT_FORECAST] ? &p->verdict_w[VERDICT_FORECAST] : now;

	try_column_width(p, n->headers[HEADER_FULL] + 1, &left);
	if (forecast != now)
		try_column_width(p, WORD_COLUMN_W, &left);
	widen_columns(p, n->upper_headers[HEADER_FULL] + 1, &left);
	if (!*quorum) /* only Now says how much is left */
		widen(now, state_w, &left);
	widen(quorum, *quorum + 1, &left);
	widen(&p->names_w, larger(p->names_w + 1, n->names + 2), &left);
	if (!p->is_stacked) {
		widen(now, state_w, &left);
		widen(forecast, state_w, &left);
	}
	pad_columns(p, &left);
	widen(forecast, ROOMY_STATE_W, &left);
	if (*quorum >= QUORUM_W)
		widen(quorum, ROOMY_QUORUM_W, &left);
	widen(now, ROOMY_STATE_W, &left);
	if (n->long_names + 2 - p->names_w <= left)
		widen(&p->names_w, n->long_names + 2, &left);
	widen_columns(p, ROOMY_COLUMN_W, &left);
	widen(&p->names_w, SIDES_NAMES_W, &left);
	widen(forecast, STATE_AND_LOSS_W, &left);
	if (forecast != now) /* the matrix has the same texts */
		widen_columns(p, ROOMY_STATE_W + 1, &left);
	if (*quorum >= QUORUM_W)
		widen(quorum, LONGEST_QUORUM_W, &left);
}

static struct grid_plan make_plan(const struct ui *ui, int width)
{
	static const struct column_form matrix_form = {CELL_DENSE, RIGHT_NONE, CUT_UPPER_HEADERS};
	const struct needed_widths n = measure_grid(ui);
	const struct column_form *form = shows_matrix(ui) ? &matrix_form : find_form(ui, &n, width);
	struct grid_plan p = plan_in_form(ui, &n, form ? form : &scrolling_form, width);
	const int room = count_free_cells(&p, width) + width_of_columns(&p, 0);

	if (shows_matrix(ui))
		p.column_w = larger(p.column_w, WORD_COLUMN_W);
	p.column_w = larger(least(p.column_w, room), MIN_COLUMN_W);
	p.ncolumns = larger(least(p.ncolumns, room / p.column_w), 1);
	if (form && form->cells < CELL_MARKS_ONLY)
		make_room_for_names(&p, &n, form, count_free_cells(&p, width));
	spend_free_cells(&p, &n, count_free_cells(&p, width));
	p.header_form = n.headers[HEADER_FULL] < p.column_w ? HEADER_FULL : HEADER_SHORT;
	return p;
}

void plan_grid(struct ui *ui)
{
	struct replicas *v = REPLICAS(ui);
	struct grid_layout *l = &v->layout;
	const enum check_progress progress = ui->requirements.progress;
	const int premises[] = {l->r.w, l->r.h, shows_matrix(ui), v->is_unfolded};
	const uint64_t made_for = hash_bytes(premises, sizeof(premises));

	if (l->plan.is_final && l->plan.made_for == made_for)
		return;
	for (size_t i = 0; i < v->lines.len && i < MEASURED_LINES; i++)
		prepare_line(ui, i);
	l->plan = make_plan(ui, l->r.w);
	l->plan.made_for = made_for;
	l->plan.is_final =
		v->is_filled && !v->is_picture && progress != CHECK_WANTED && progress != CHECK_RUNS;
}

/* ---- positions ---- */

/* Returns what a column on the right shows now, or VERDICT_COLUMNS if it is empty. */
static enum verdict_column content_of(const struct ui *ui, enum verdict_column column)
{
	const struct grid_plan *p = &REPLICAS(ui)->layout.plan;
	const bool has_forecast = has_selected_step(ui) && !ui->forecasts_hidden &&
	                          !move_is_pending(ui);
	const bool is_calm = all_is_up(ui) && ui->report.worst == HEALTH_RUNNING;

	if (column == VERDICT_FORECAST && !has_forecast)
		return VERDICT_COLUMNS;
	/* below its line, a forecast would have no title that tells it from the present */
	if (p->verdict_w[VERDICT_FORECAST] || p->is_stacked)
		return column;
	if (!has_forecast || !(is_calm || ui->step.typed))
		return column;
	if (column == VERDICT_QUORUM && p->verdict_w[column] < QUORUM_W)
		return VERDICT_COLUMNS; /* "3/3 down" would read as one fact */
	return column == VERDICT_NOW ? VERDICT_FORECAST : column;
}

static void place_verdicts(const struct ui *ui, struct grid_layout *l)
{
	const int *widths = l->plan.verdict_w;
	enum verdict_column last = VERDICT_FORECAST;
	int x = l->plan.is_stacked ? l->r.x + 1 : l->columns_end;

	while (last > 0 && !widths[last])
		last--;
	memset(l->verdicts, 0, sizeof(l->verdicts));
	for (enum verdict_column c = 0; c <= last; x += widths[c++]) {
		const enum verdict_column shown = content_of(ui, c);

		if (!widths[c] || shown == VERDICT_COLUMNS)
			continue;
		l->verdicts[shown].x = x;
		l->verdicts[shown].w = c == last ? larger(l->r.x + l->r.w + 1 - x, 0) : widths[c] - 1;
	}
}

void place_columns(struct ui *ui)
{
	struct replicas *v = REPLICAS(ui);
	struct grid_layout *l = &v->layout;
	const uint32_t n = (uint32_t)l->plan.ncolumns, at = v->cursor.column;

	l->first_column = MIN(l->first_column, (uint32_t)v->columns.all.len - n);
	if (at < l->first_column)
		l->first_column = at;
	else if (at >= l->first_column + n)
		l->first_column = at + 1 - n;
	vec_clear(&l->columns);
	l->columns_end = l->r.x + l->plan.names_w;
	for (uint32_t i = 0; i < n; i++) {
		const int w = width_of_column(&l->plan, (int)i);

		vec_push(&l->columns, (struct shown_column){l->columns_end, w});
		l->columns_end += w;
	}
	place_verdicts(ui, l);
}
