/*
 * grid_columns - the widths of the grid. Names and verdicts always stay. If room is short, it gives
 * up the forecast beside Now, padding, equal widths of columns, the names of machines, all but the
 * telling parts of headers, the room for a loss beside Quorum, and columns.
 */
#include "ui/view/replicas/replicas_p.h"

#include "base/text.h"
#include "model/labels.h"
#include "output/words/name_words.h"

enum {
	MEASURED_LINES = 100,
	MIN_NAMES_W = 11, /* "would stop", and a gap */
	MIN_COLUMN_W = 3,
	WIDEST_SCROLLED_W = 16,  /* a longer header of columns that scroll is shortened */
	USUAL_COLUMNS = 5,       /* Now gets narrower if fewer would be on the screen */
	WIDEST_UPPER_PART = 4,   /* what a header above may add to a column that is short of room */
	WIDEST_UPPER_HEADER = 8, /* and to all of its columns together */
	SHORTEST_CUT_W = 5,      /* "fra…", and a gap */
	ANSWER_W = 8,            /* "unknown" below a held replica, and a gap */
	ROOMY_COLUMN_W = 17,     /* "may lose writes", and a gap */
	MIN_STATE_W = 13,        /* "pauses 30 min", beside the column Data */
	ROOMY_STATE_W = 22,      /* "no spare, pauses 30 s" */
	STATE_AND_LOSS_W = 31,   /* "DOWN, LOST 30 s, may lose all" */
	TWO_LOSSES_W = 30,       /* "LOST up to 30 s, may lose all" */
	ROOMY_QUORUM_W = 21,     /* "2 up, needs 2 per AZ" */
	LONGEST_QUORUM_W = 36,   /* "needs 2 in each region, one has 1" */
	LONGEST_AWAITED = 14,    /* cells of a name after "WAITS FOR " that always fit */
};

enum column_cut {
	CUT_NOTHING,
	CUT_BLANKS,        /* a column is only as wide as its own cells need */
	CUT_VERDICTS,      /* like CUT_BLANKS, and a loss has to take the room of Quorum */
	CUT_CROWDED_CELLS, /* a cell with several replicas loses their names */
};

struct column_form {
	enum cell_form cells;
	enum column_cut cut;
	enum header_form headers;
};
static const struct column_form column_forms[] = {
	{CELL_NAMES, CUT_NOTHING, HEADER_SHORT},
	{CELL_NAMES, CUT_BLANKS, HEADER_SHORT},
	{CELL_SHORT_NAMES, CUT_NOTHING, HEADER_SHORT},
	{CELL_SHORT_NAMES, CUT_BLANKS, HEADER_SHORT},
	{CELL_SHORT_NAMES, CUT_CROWDED_CELLS, HEADER_SHORT},
	{CELL_MARKS_ONLY, CUT_NOTHING, HEADER_SHORT},
	{CELL_MARKS_ONLY, CUT_BLANKS, HEADER_SHORT},
	{CELL_DENSE, CUT_BLANKS, HEADER_SHORT},
	{CELL_MARKS_ONLY, CUT_BLANKS, HEADER_PART},
	{CELL_DENSE, CUT_BLANKS, HEADER_PART},
	{CELL_DENSE, CUT_VERDICTS, HEADER_PART},
};
static const struct column_form scrolling_form = {CELL_DENSE, CUT_NOTHING, HEADER_PART};

/* ---- what the content needs, without gaps ---- */

struct needed_widths {
	int names, long_names, awaited;
	int least_names; /* only if they may be cut: with this, they still differ */
	int quorum;      /* the widest one that has to say what it counts */
	int headers[HEADER_FORMS], upper_headers[HEADER_FORMS];
	int cells[CELL_DENSE + 1], lone_cells[CELL_DENSE + 1]; /* lone: with one replica */
	int columns[CELL_DENSE + 1][MEASURED_COLUMNS];         /* the widest cell of each */
	int own_headers[HEADER_FORMS][MEASURED_COLUMNS];       /* with a share of those above */
	int whole_uppers[MEASURED_COLUMNS];                    /* only that share, of full names */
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

/* Returns the width of "3 regions, needs 2" or "2 of 3 regions", or 0 if it counts no domains. */
static int width_of_term(const struct model *m, const struct term *term)
{
	if (term->scope == SCOPE_WHOLE || term->scope == SCOPE_EACH || m->level_count[term->level] < 2)
		return 0;
	const bool needs_one =
		term->scope == SCOPE_LOCAL || (term->scope == SCOPE_NUMBER && term->scope_number == 1);
	CLEANUP(sb_release) struct strbuf level = {0};

	sb_add_level_word(&level, m, term->level, true);
	return text_cells(sb_text(&level)) + text_cells(needs_one ? "2 of 3 " : "3 , needs 2");
}

/* The terms decide, and not today's text, because the widths must not depend on the state. */
static int width_of_quorum(const struct model *m, const struct service *sv)
{
	const struct expr *write = &sv->sem.quorums.write;
	int widest = sv->sem.quorums.ack_rule == ACK_INSYNC ? text_cells("2 in sync, needs 2") : 0;

	ARRAY_EACH(term, write->terms, write->nterms)
		widest = larger(widest, width_of_term(m, term));
	return widest;
}

static void measure_line(const struct ui *ui, const struct shown_line *line,
                         struct needed_widths *n)
{
	const struct replica_row *row = row_of_line(REPLICAS(ui), line);
	const struct service *sv = &ui->m->services[row->service];

	n->names = larger(n->names, line_label_width(ui, line, LABEL_FORM_SHORT));
	n->long_names = larger(n->long_names, line_label_width(ui, line, LABEL_FORM_LONG));
	n->quorum = larger(n->quorum, width_of_quorum(ui->m, sv));
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (!ui->m->services[need->service].implied)
			n->awaited = larger(n->awaited, text_cells(service_name(ui, need->service)));
	for (size_t i = 0, next; i < MIN(line->marks.len, (size_t)MEASURED_COLUMNS); i = next) {
		const uint32_t column = line->marks.at[i].columns.first;

		next = first_mark_in(line, column + 1);
		measure_cell(ui, line, column, next == i + 1, n);
	}
}

/* Where room is short, a header above the columns is cut, but it still differs from the others. */
static int width_of_upper_header(const struct ui *ui, domain_id d, enum header_form form,
                                 int ncolumns)
{
	const int cells = header_width(ui, d, form);

	if (form != HEADER_PART)
		return cells;
	return least(cells, larger(least(WIDEST_UPPER_PART * ncolumns, WIDEST_UPPER_HEADER),
	                           place_label_least_cells(ui->m, d, ui->ascii)));
}

/* An upper header has all of its columns, and the gaps between them. */
static int share_of_upper_headers(const struct ui *ui, uint32_t column, enum header_form form)
{
	const struct replicas *v = REPLICAS(ui);
	int share = 0;

	for (int band = 0; band < v->nbands - 1; band++) {
		const domain_id d = header_above(ui, band, column);

		if (d == NO_DOMAIN)
			continue;
		const int ncolumns = (int)(v->columns.of[d].last - v->columns.of[d].first) + 1;

		share = larger(share, width_of_upper_header(ui, d, form, ncolumns) / ncolumns);
	}
	return share;
}

static void measure_headers(const struct ui *ui, uint32_t column, struct needed_widths *n)
{
	for (enum header_form form = 0; form < HEADER_FORMS; form++) {
		const int own = header_width(ui, REPLICAS(ui)->columns.all.at[column], form);
		const int upper = share_of_upper_headers(ui, column, form);

		n->headers[form] = larger(n->headers[form], own);
		n->upper_headers[form] = larger(n->upper_headers[form], upper);
		n->own_headers[form][column] = larger(own, upper);
	}
	n->whole_uppers[column] = share_of_upper_headers(ui, column, HEADER_FULL);
}

/* Returns what the names get before any other column has more than it needs. */
static int width_for_names(int width)
{
	return width * 3 / 10;
}

static struct needed_widths measure_grid(struct ui *ui)
{
	const struct replicas *v = REPLICAS(ui);
	struct needed_widths n = {.names = v->lines.len ? 0 : longest_service_name(ui) + 2};

	for (size_t i = 0; i < v->lines.len && i < MEASURED_LINES; i++)
		measure_line(ui, prepare_line(ui, i), &n);
	for (uint32_t i = 0; i < v->columns.all.len && i < MEASURED_COLUMNS; i++)
		measure_headers(ui, i, &n);
	if (n.names >= width_for_names(ui->w - 2))
		n.least_names = line_label_least_width(ui, MIN(v->lines.len, (size_t)MEASURED_LINES));
	return n;
}

/* ---- the plan ---- */

bool is_stacked_grid(const struct ui *ui)
{
	return ui->w < GRID_W;
}

static bool has_own_widths(const struct column_form *form)
{
	return form->cut == CUT_BLANKS || form->cut == CUT_VERDICTS;
}

static int column_width(const struct needed_widths *n, const struct column_form *form)
{
	const int header = larger(n->headers[form->headers], n->upper_headers[form->headers]);
	int cells = n->cells[form->cells];

	if (has_own_widths(form))
		return MIN_COLUMN_W;
	if (form->cut == CUT_CROWDED_CELLS)
		cells = larger(n->lone_cells[form->cells], n->cells[CELL_MARKS_ONLY]);
	return larger(larger(header, cells) + 1, MIN_COLUMN_W);
}

/* Without the column Data, Now also has the loss. A picture has widths of its own for that. */
static int narrowest_state(const struct ui *ui, const struct column_form *form)
{
	if (ui->w >= DATA_SCREEN_W || looks_like_slide(REPLICAS(ui)))
		return MIN_STATE_W;
	return ui_is_narrow(ui) || form->cut == CUT_VERDICTS ? DATA_W : USUAL_VERDICT_W;
}

static void plan_verdicts(struct grid_plan *p, const struct ui *ui, const struct column_form *form)
{
	const bool is_tight = form->cells >= CELL_MARKS_ONLY;
	const int waits_w = is_tight ? 0 :
	                               text_cells("WAITS FOR ") + least(p->awaited_w, LONGEST_AWAITED);

	p->is_stacked = is_stacked_grid(ui);
	p->verdict_w[VERDICT_NOW] = larger(narrowest_state(ui, form), waits_w) + 1;
	p->verdict_w[VERDICT_QUORUM] = narrowest_quorum(ui);
	if (ui->w >= DATA_SCREEN_W)
		p->verdict_w[VERDICT_DATA] = ROOMY_COLUMN_W;
}

/* Returns the narrowest plan with all columns. */
static struct grid_plan plan_in_form(const struct ui *ui, const struct needed_widths *n,
                                     const struct column_form *form, int width)
{
	const struct replicas *v = REPLICAS(ui);
	struct grid_plan p = {
		.nlines = v->nlines_at_home,
		.ncolumns = (int)v->columns.all.len,
		.names_w = larger(larger(MIN_NAMES_W, least(n->least_names + 1, width / 2)),
	                      least(n->names + 1, width_for_names(width))),
		.awaited_w = n->awaited,
		.long_names_w = n->long_names,
		.column_w = column_width(n, form),
		.cell_form = form->cells,
		.header_form = form->headers,
	};

	for (int i = 0; has_own_widths(form) && i < least(p.ncolumns, MEASURED_COLUMNS); i++)
		p.own_w[i] = larger(n->columns[form->cells][i], n->own_headers[form->headers][i]) + 1;
	if (!shows_matrix(ui))
		plan_verdicts(&p, ui, form);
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
	ARRAY_EACH(form, column_forms, COUNT_OF(column_forms)) {
		struct grid_plan p = plan_in_form(ui, n, form, width);

		if (count_free_cells(&p, width) >= 0)
			return form;
	}
	return NULL;
}

enum column_fit how_columns_fit(struct ui *ui, int width)
{
	const struct needed_widths n = measure_grid(ui);
	const struct column_form *form = find_form(ui, &n, width);

	if (!form)
		return FIT_SCROLLING;
	if (form->cut == CUT_VERDICTS)
		return FIT_CRAMPED;
	struct grid_plan p = plan_in_form(ui, &n, &scrolling_form, width);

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

/* Makes each column wider than its `wanted` cells. Returns false if there is no room for all. */
static bool try_own_widths(struct grid_plan *p, const int *wanted, int width)
{
	struct grid_plan wider = *p;

	for (int i = 0; i < least(p->ncolumns, MEASURED_COLUMNS); i++)
		wider.own_w[i] = larger(p->own_w[i], wanted[i] + 1);
	if (count_free_cells(&wider, width) < 0)
		return false;
	*p = wider;
	return true;
}

/* Widens the columns for all full names above them, or else for those of the upper bands. */
static void make_room_for_headers(struct grid_plan *p, const struct needed_widths *n, int width)
{
	if (try_own_widths(p, n->own_headers[HEADER_FULL], width))
		p->header_form = HEADER_FULL;
	else if (p->verdict_w[VERDICT_DATA]) /* a narrower screen needs the cells for names of lines */
		try_own_widths(p, n->whole_uppers, width);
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

/* What the verdicts need to be complete comes before any padding. */
static void widen_verdicts(struct grid_plan *p, const struct needed_widths *n, int *left)
{
	int *quorum = &p->verdict_w[VERDICT_QUORUM];

	if (!p->is_stacked && !p->verdict_w[VERDICT_DATA])
		widen(&p->verdict_w[VERDICT_NOW], USUAL_VERDICT_W + 1, left);
	widen(quorum, larger(*quorum, n->quorum) + 1, left);
	widen(&p->names_w, larger(p->names_w + 1, n->names + 2), left);
	if (!p->is_stacked)
		widen(&p->verdict_w[VERDICT_NOW],
		      larger(ROOMY_COLUMN_W, text_cells("WAITS FOR ") + n->awaited + 2), left);
}

/* After a failure, a forecast is beside Now and Data if it has room for a word in each column. */
static void add_forecast_column(struct grid_plan *p, const struct ui *ui, int *left)
{
	const int wanted = USUAL_VERDICT_W + 1;

	if (!p->verdict_w[VERDICT_DATA] || looks_like_slide(REPLICAS(ui)) || *left < wanted)
		return;
	p->verdict_w[VERDICT_FORECAST] = wanted;
	*left -= wanted;
}

static void spend_free_cells(struct grid_plan *p, const struct ui *ui,
                             const struct needed_widths *n, int left)
{
	int *quorum = &p->verdict_w[VERDICT_QUORUM], *now = &p->verdict_w[VERDICT_NOW];
	const bool has_data = p->verdict_w[VERDICT_DATA] > 0;

	if (p->header_form != HEADER_FULL)
		try_column_width(p, n->headers[HEADER_FULL] + 1, &left);
	widen_verdicts(p, n, &left);
	add_forecast_column(p, ui, &left);
	pad_columns(p, &left);
	widen_columns(p, larger(n->upper_headers[HEADER_FULL], n->cells[CELL_MARKS_ONLY]) + 1, &left);
	widen_columns(p, larger(n->headers[p->header_form] + STATE_SIGN_W + 1, ANSWER_W), &left);
	if (has_data)
		try_column_width(p, WORD_COLUMN_W, &left);
	else if (!p->is_stacked)
		widen(now, STATE_AND_LOSS_W, &left);
	widen(quorum, ROOMY_QUORUM_W, &left);
	if (n->long_names + 2 - p->names_w <= left)
		widen(&p->names_w, n->long_names + 2, &left);
	widen(&p->verdict_w[VERDICT_DATA], TWO_LOSSES_W, &left);
	widen(now, ROOMY_STATE_W, &left);
	widen_columns(p, ROOMY_COLUMN_W, &left);
	widen(&p->verdict_w[VERDICT_FORECAST], WHOLE_VERDICT_W + 1, &left);
	if (has_data) /* the matrix has the same texts */
		widen_columns(p, ROOMY_STATE_W + 1, &left);
	widen(quorum, LONGEST_QUORUM_W, &left);
}

/* Cuts long headers if all columns then fit, and still differ. Returns false if they don't. */
static bool cut_headers(struct grid_plan *p, const struct ui *ui, int cells_w, int width)
{
	const int column_w = (count_free_cells(p, width) + width_of_columns(p, 0)) / p->ncolumns;

	if (column_w < SHORTEST_CUT_W || column_w <= cells_w)
		return false;
	VEC_EACH(d, &REPLICAS(ui)->columns.all)
		if (*d != NO_DOMAIN && header_width(ui, *d, HEADER_PART) >= column_w &&
		    place_label_least_cells(ui->m, *d, ui->ascii) >= column_w)
			return false;
	p->column_w = column_w;
	return true;
}

/* Takes cells from Now, if that makes room for the usual number of columns. Returns how many. */
static int narrow_state_for_columns(struct grid_plan *p, int room)
{
	const int lacking = least(p->ncolumns, USUAL_COLUMNS) * p->column_w - room;
	const int spare = p->verdict_w[VERDICT_NOW] - (DATA_W + 1);

	if (p->is_stacked || lacking <= 0 || spare <= 0)
		return 0;
	p->verdict_w[VERDICT_NOW] -= least(lacking, spare);
	return least(lacking, spare);
}

/* Columns that scroll have one width. The matrix needs `words_w` in each. */
static void drop_columns(struct grid_plan *p, int words_w, int width)
{
	int room = count_free_cells(p, width) + width_of_columns(p, 0);

	p->column_w = larger(least(p->column_w, WIDEST_SCROLLED_W), words_w);
	room += narrow_state_for_columns(p, room);
	p->column_w = larger(least(p->column_w, room), MIN_COLUMN_W);
	p->ncolumns = larger(least(p->ncolumns, room / p->column_w), 1);
}

static struct grid_plan make_plan(struct ui *ui, int words_w, int width)
{
	const struct needed_widths n = measure_grid(ui);
	const struct column_form *form = shows_matrix(ui) ? NULL : find_form(ui, &n, width);
	struct grid_plan p = plan_in_form(ui, &n, form ? form : &scrolling_form, width);

	if (form)
		make_room_for_headers(&p, &n, width);
	else if (shows_matrix(ui) || !cut_headers(&p, ui, n.cells[CELL_DENSE], width))
		drop_columns(&p, words_w, width);
	if (form && form->cells < CELL_MARKS_ONLY)
		make_room_for_names(&p, &n, form, count_free_cells(&p, width));
	spend_free_cells(&p, ui, &n, count_free_cells(&p, width));
	while (p.header_form > HEADER_FULL && n.headers[p.header_form - 1] < p.column_w)
		p.header_form--;
	return p;
}

void plan_grid(struct ui *ui)
{
	struct replicas *v = REPLICAS(ui);
	struct grid_layout *l = &v->layout;
	const enum check_progress progress = ui->requirements.progress;
	const int words_w = shows_matrix(ui) ? width_of_matrix_words(ui) : 0;
	const int inputs[] = {l->r.w, l->r.h, words_w, v->is_unfolded, narrowest_quorum(ui)};
	const uint64_t made_for = hash_bytes(inputs, sizeof(inputs));

	if (l->plan.is_final && l->plan.made_for == made_for)
		return;
	const struct grid_plan earlier = l->earlier_plan;

	if (l->plan.is_final)
		l->earlier_plan = l->plan;
	if (earlier.is_final && earlier.made_for == made_for) {
		l->plan = earlier;
		return;
	}
	l->plan = make_plan(ui, words_w, l->r.w);
	l->plan.made_for = made_for;
	l->plan.is_final = v->is_filled && !looks_like_slide(v) && progress != CHECK_WANTED &&
	                   progress != CHECK_RUNS;
}

/* ---- positions ---- */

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
	place_verdicts(ui);
}
