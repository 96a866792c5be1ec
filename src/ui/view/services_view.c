/*
 * services_view - a table of services with the worst effect of any single failure at each level,
 * and the requirements of the selected service. A background process tries all failures.
 */
#include "ui/view/condition_cells_p.h"

#include <stdio.h>
#include <string.h>

#include "base/ascii.h"
#include "base/prose.h"
#include "words/load_words.h"
#include "words/name_words.h"
#include "words/outcome_answer.h"
#include "words/phrases.h"
#include "words/requirement.h"

enum {
	MAX_SHARED_COLUMNS = 3, /* with more shared domains, they share a column */
	MAX_NAME_W = 24,
	CELL_W = 16,            /* "may lose writes" and a space; longer words widen a column */
	MAX_CELL_W = 36,
	DETAILS_H = 8,
};

/* `place`: the shared domain if the column is for a single one, else NO_PLACE. */
struct failure_column { uint32_t level; place_id place; };

struct services {
	struct list list;
	VEC(uint32_t) shown;                /* the service of each row */
	VEC(struct failure_column) columns; /* innermost level first */
	struct lines details;
	/* on narrow screens: the first line of the details that is shown, and their service */
	size_t details_top;
	uint32_t details_of;
	struct rect details_rect, rows_rect;
};
/* What the failures of a column do to a service. */
struct service_cell {
	place_id worst; /* or NO_PLACE if nothing in the column can fail */
	struct service_change forecast;
	/* the failure that overloads a machine of the service most, or NO_PLACE */
	place_id overloads;
	domain_id machine;
	struct machine_load load;
};
#define SERVICES(of) VIEW_STATE(of, struct services, VIEW_SERVICES)

/* ---- choosing the columns ---- */

static void init_services(struct ui *ui)
{
	struct services *ss = SERVICES(ui);
	CLEANUP(free_pointer) uint32_t *shown = list_shown_services(ui->m);
	const uint32_t nshown = count_shown_services(ui->m);

	ARRAY_EACH(service, shown, nshown)
		vec_push(&ss->shown, *service);
	for (uint32_t level = ui->m->nlevels; level > 0; level--)
		if (ui->m->level_count[level])
			vec_push(&ss->columns, (struct failure_column){level, NO_PLACE});
	if (ui->m->nshared > MAX_SHARED_COLUMNS)
		vec_push(&ss->columns, (struct failure_column){LEVEL_SHARED, NO_PLACE});
	for (uint32_t i = 0; i < ui->m->nshared && ui->m->nshared <= MAX_SHARED_COLUMNS; i++)
		vec_push(&ss->columns, (struct failure_column){LEVEL_SHARED, ui->m->ndomains + i});
}

static bool is_in_column(const struct model *m, const struct failure_column *c, place_id p)
{
	return c->place != NO_PLACE ? p == c->place : place_level(m, p) == c->level;
}

/* ---- trying all failures, in a background process ---- */

struct cell_overloads { const struct ui *ui; struct service_cell *cells; /* [column][service] */ };

static void note_overload(void *context, const struct failure_load *f)
{
	const struct cell_overloads *x = context;
	const struct ui *ui = x->ui;
	const struct services *ss = SERVICES(ui);

	for (uint32_t i = 0; i < f->ntouched; i++) {
		domain_id d = f->touched[i];
		const struct machine_load *load = &f->machines[d];
		uint32_t at = 0, service;

		while (has_too_much(load, 1) && load->now > ui->present.machines[d].now &&
		       (service = next_service_on(ui->m, d, &at)) != NO_SERVICE)
			for (size_t c = 0; c < ss->columns.len; c++) {
				struct service_cell *cell = &x->cells[c * ui->m->nservices + service];

				if (is_in_column(ui->m, &ss->columns.at[c], f->failed) &&
				    (cell->overloads == NO_PLACE || load->now > cell->load.now)) {
					cell->overloads = f->failed;
					cell->machine = d;
					cell->load = *load;
				}
			}
	}
}

static void find_worst_places(const struct ui *ui, const struct failure_column *column,
                              struct service_cell *cells)
{
	const struct model *m = ui->m;
	CLEANUP(free_pointer) struct step_delta *deltas = xcalloc(m->nservices + 1ul, sizeof(*deltas));
	CLEANUP(free_pointer)
	struct forecast_total *worst = xcalloc(m->nservices + 1ul, sizeof(*worst));

	for (place_id p = ROOT + 1; p < m->ndomains + m->nshared; p++) {
		if (!is_in_column(m, column, p) || !failure_by_service(ui->state, p, deltas))
			continue;
		for (uint32_t i = 0; i < m->nservices; i++)
			if (cells[i].worst == NO_PLACE || is_worse_failure(&deltas[i].harm, &worst[i])) {
				cells[i].worst = p;
				worst[i] = deltas[i].harm;
			}
	}
}

/* Services with the same worst place share its evaluation. */
static void forecast_worst_places(const struct ui *ui, struct service_cell *cells)
{
	const uint32_t n = ui->m->nservices;
	CLEANUP(free_pointer) bool *is_done = xcalloc(n + 1ul, sizeof(*is_done));
	CLEANUP(free_pointer) bool *shares_place = xcalloc(n + 1ul, sizeof(*shares_place));
	CLEANUP(forecast_release) struct forecast f;

	forecast_init(&f, ui->state, NULL);
	f.only = shares_place;
	for (uint32_t first = 0; first < n; first++) {
		if (is_done[first] || cells[first].worst == NO_PLACE)
			continue;
		for (uint32_t i = 0; i < n; i++)
			shares_place[i] = cells[i].worst == cells[first].worst;
		forecast_failure(&f, cells[first].worst);
		for (uint32_t i = first; i < n; i++)
			if (shares_place[i]) {
				cells[i].forecast = f.services[i];
				is_done[i] = true;
			}
	}
}

/*
 * Writes a row for each column, with an effect for each service. Starts with the last column, which
 * has the fewest places.
 */
static int write_worst_effects(void *context, FILE *out)
{
	const struct ui *ui = context;
	const struct model *m = ui->m;
	const struct services *ss = SERVICES(ui);
	CLEANUP(free_pointer)
	struct service_cell *all = xcalloc(ss->columns.len * m->nservices + 1, sizeof(*all));

	for (size_t i = 0; i < ss->columns.len * m->nservices; i++)
		all[i] = (struct service_cell){
			.worst = NO_PLACE, .forecast.trend = TREND_SAME, .overloads = NO_PLACE};
	if (m->knows_load) {
		struct cell_overloads x = {ui, all};
		struct level_set levels;

		memset(&levels, true, sizeof(levels));
		each_failure_load(ui->present.loads, ui->state, &levels, NULL, note_overload, &x);
	}
	for (size_t c = ss->columns.len; c-- > 0;) {
		struct service_cell *cells = all + c * m->nservices;

		find_worst_places(ui, &ss->columns.at[c], cells);
		forecast_worst_places(ui, cells);
		query_write_row(out, cells, m->nservices * sizeof(*cells), NULL, 0);
	}
	return 0;
}

/* Returns NULL if it isn't known yet. */
static const struct service_cell *get_cell(const struct ui *ui, size_t column, uint32_t service)
{
	const struct background_query *q = view_query(ui, VIEW_SERVICES);
	size_t row = SERVICES(ui)->columns.len - 1 - column;

	if (!q || row >= q->rows.len)
		return NULL;
	return (const struct service_cell *)query_record(q, row) + service;
}

/* Returns the worst that the failures of a column do to the service. */
static enum condition condition_of_cell(const struct service_cell *cell)
{
	const enum condition c = condition_of_change(&cell->forecast);

	return cell->overloads != NO_PLACE ? worse_condition(c, CONDITION_OVERLOADED) : c;
}

static void add_cell_word(struct strbuf *sb, const struct ui *ui, const struct service_cell *cell)
{
	struct service_condition then = cell->forecast.then;

	then.worst = condition_of_cell(cell);
	if (!is_problem(then.worst)) {
		sb_add(sb, cell->forecast.trend == TREND_SAME ? NO_CHANGE : NO_OUTAGE);
		return;
	}
	sb_add_service_word(sb, ui->m, &then, MOOD_WOULD);
	if (is_outage(then.worst) || then.requests == then.worst || !does_damage(then.requests))
		return;
	sb_add(sb, ", "); /* a word about the data must not hide that requests fail */
	then.worst = then.requests;
	sb_add_service_word(sb, ui->m, &then, MOOD_WOULD);
}

/* ---- the table ---- */

/* Adjacent levels with the same effects share a column: the failures `first` to `last`. */
struct level_group { size_t first, last; int x, cells; };
#define MOST_GROUPS (MAX_LEVELS + MAX_SHARED_COLUMNS + 1)

/* x of the columns "Now" and "If any one of these fails", and the columns that are shown. */
struct services_table {
	int status_x, failures_x;
	size_t ngroups;
	struct level_group groups[MOST_GROUPS];
};

static int width_of_status(const struct ui *ui)
{
	int widest = 7;

	VEC_EACH(s, &SERVICES(ui)->shown) {
		const struct service_condition *now = &present_conditions(ui)[*s];

		widest = larger(widest, cells_of_service_condition(ui, *s, now, ui->w / 3));
	}
	return widest;
}

/* Returns whether both columns are for levels, and all services have the same effects in them. */
static bool are_columns_equal(const struct ui *ui, size_t a, size_t b)
{
	const struct failure_column *columns = SERVICES(ui)->columns.at;

	if (columns[a].level == LEVEL_SHARED || columns[b].level == LEVEL_SHARED ||
	    ui->forecasts_hidden)
		return false;
	VEC_EACH(s, &SERVICES(ui)->shown) {
		const struct service_cell *x = get_cell(ui, a, *s), *y = get_cell(ui, b, *s);
		CLEANUP(sb_release) struct strbuf first = {0}, second = {0};

		if (!x || !y)
			return false;
		add_cell_word(&first, ui, x);
		add_cell_word(&second, ui, y);
		if (strcmp(sb_text(&first), sb_text(&second)) != 0)
			return false;
	}
	return true;
}

/* Adds "node", "node to AZ" or "feed-7 (power)". */
static void add_group_heading(struct strbuf *sb, const struct ui *ui, const struct level_group *of)
{
	const struct failure_column *first = &SERVICES(ui)->columns.at[of->first];

	if (first->place != NO_PLACE) {
		sb_add_place_and_kind(sb, ui->m, first->place);
		if (text_cells(sb_text(sb)) < CELL_W)
			return;
		sb_clear(sb); /* leave out its kind */
		sb_add_place(sb, ui->m, first->place);
		return;
	}
	sb_add_level_word(sb, ui->m, (uint8_t)first->level, false);
	if (of->last == of->first)
		return;
	sb_add(sb, " to ");
	sb_add_level_word(sb, ui->m, (uint8_t)SERVICES(ui)->columns.at[of->last].level, false);
}

/* If there isn't enough room, inner levels are hidden first. */
static void hide_columns(struct services_table *t, int room)
{
	size_t hidden = 0;
	int cells = 0, x = t->failures_x;

	for (size_t i = 0; i < t->ngroups; i++)
		cells += t->groups[i].cells;
	for (; hidden + 1 < t->ngroups && cells > room + 1; hidden++)
		cells -= t->groups[hidden].cells;
	t->ngroups -= hidden;
	memmove(t->groups, t->groups + hidden, t->ngroups * sizeof(*t->groups));
	for (size_t i = 0; i < t->ngroups; i++) {
		t->groups[i].x = x;
		x += t->groups[i].cells;
	}
}

static int width_of_words(const struct ui *ui, size_t column)
{
	int widest = CELL_W;

	VEC_EACH(s, &SERVICES(ui)->shown) {
		CLEANUP(sb_release) struct strbuf word = {0};

		if (get_cell(ui, column, *s) && !ui->forecasts_hidden)
			add_cell_word(&word, ui, get_cell(ui, column, *s));
		widest = larger(widest, text_cells(sb_text(&word)) + 2);
	}
	return least(widest, MAX_CELL_W);
}

static struct services_table lay_out_services(const struct ui *ui, int cells)
{
	int names = least(longest_service_name(ui), MAX_NAME_W);
	struct services_table t = {.status_x = names + 2 > 11 ? names + 2 : 11};

	t.failures_x = t.status_x + width_of_status(ui) + 2;
	for (size_t c = 0; c < SERVICES(ui)->columns.len; c++) {
		struct level_group *last = t.ngroups ? &t.groups[t.ngroups - 1] : NULL;

		if (last && are_columns_equal(ui, last->last, c))
			last->last = c;
		else
			t.groups[t.ngroups++] = (struct level_group){.first = c, .last = c};
	}
	for (size_t i = 0; i < t.ngroups; i++) {
		CLEANUP(sb_release) struct strbuf heading = {0};

		add_group_heading(&heading, ui, &t.groups[i]);
		t.groups[i].cells = width_of_words(ui, t.groups[i].first);
		if (t.groups[i].last > t.groups[i].first)
			t.groups[i].cells = larger(t.groups[i].cells, text_cells(sb_text(&heading)) + 1);
	}
	hide_columns(&t, cells - t.failures_x);
	return t;
}

static void draw_services_title(const struct ui *ui, struct pen *p)
{
	struct services_table t = lay_out_services(ui, pen_room(p) - 2);
	int x = p->x + 2;

	if (ui_is_narrow(ui))
		return;
	grid_put(p->g, x, p->y, t.status_x, INK_FAINT, "Service");
	grid_put(p->g, x + t.status_x, p->y, t.failures_x - t.status_x, INK_FAINT, "Now");
	grid_put(p->g, x + t.failures_x, p->y, pen_room(p) - 2 - t.failures_x, INK_FAINT,
	         anything_is_down(ui) ? "If any one of these fails too" : "If any one of these fails");
}

static void put_service_row(const struct ui *ui, struct grid *g, struct rect r,
                            const struct services_table *t, uint32_t service)
{
	struct pen now = pen_at(g, r.x + t->status_x, r.y, t->failures_x - t->status_x - 2);

	put_listed_service(ui, pen_at(g, r.x, r.y, t->status_x - 2), service);
	put_service_condition(ui, &now, service, &present_conditions(ui)[service]);
	ARRAY_EACH(group, t->groups, t->ngroups) {
		struct pen p = pen_at(g, r.x + group->x, r.y, least(group->cells - 1, r.w - group->x));
		const struct service_cell *cell = get_cell(ui, group->first, service);
		CLEANUP(sb_release) struct strbuf word = {0};

		if (ui->forecasts_hidden) {
			pen_put(&p, INK_FAINT, "you say first");
		} else if (!cell) {
			pen_put(&p, INK_FAINT, glyph(p.g->ascii, GLYPH_PENDING));
		} else {
			add_cell_word(&word, ui, cell);
			pen_put(&p, style_of_forecast(condition_of_cell(cell)), sb_text(&word));
		}
	}
}

/* ---- details of the selected service ---- */

static uint32_t services_selected(const struct ui *ui)
{
	const struct services *ss = SERVICES(ui);

	return ss->list.cur < ss->shown.len ? ss->shown.at[ss->list.cur] : NO_SERVICE;
}

/* Returns the first shard with the worst condition that an outcome shows. */
static uint32_t find_worst_shard(const struct ui *ui, uint32_t service)
{
	const enum condition worst = condition_of_service(ui->state, service);
	const struct service *sv = &ui->m->services[service];

	for (uint32_t g = sv->first_shard; g < sv->first_shard + sv->nshards; g++)
		if (condition_of_shard(state_outcome(ui->state, g)) == worst)
			return g;
	return sv->first_shard;
}

/* Adds `why` and `way out` for its worst shard. */
static void explain_problem(struct answer_form *a, const struct ui *ui, uint32_t service)
{
	CLEANUP(outcome_table_release) struct outcome_table t;

	outcome_table_of_shard(&t, &(struct outcome_source){.state = ui->state},
	                       find_worst_shard(ui, service));
	answer_add_causes(a, &t, DETAIL_DECISIVE);
	answer_add_ways_out(a, &t, present_cures(ui), DETAIL_DECISIVE);
	if (ui->m->services[service].nshards == 1)
		answer_remove_subjects(a);
}

static void begin_failure_row(struct answer_form *a, const struct ui *ui, place_id p)
{
	CLEANUP(sb_release) struct strbuf name = {0};

	sb_add_place_and_kind(&name, ui->m, p);
	answer_row(a);
	answer_cell(a, TONE_PLAIN, anything_is_down(ui) ? "If %s fails too" : "If %s fails",
	            sb_text(&name));
}

/* Adds the failure that overloads a machine of the service most. */
static void add_worst_overload(struct answer_form *a, const struct ui *ui, uint32_t service)
{
	const struct service_cell *worst = NULL;
	CLEANUP(sb_release) struct strbuf text = {0};

	for (size_t c = 0; c < SERVICES(ui)->columns.len; c++) {
		const struct service_cell *cell = get_cell(ui, c, service);

		if (cell->overloads != NO_PLACE && (!worst || cell->load.now > worst->load.now))
			worst = cell;
	}
	if (!worst)
		return;
	begin_failure_row(a, ui, worst->overloads);
	sb_add_overload(&text, ui->m, worst->machine, &worst->load, LOAD_MUST);
	answer_cell(a, TONE_WARNING, "%s", sb_text(&text));
}

/* Adds a row for each problem, with the smallest place that causes it. */
static void add_failures(struct answer_form *a, const struct ui *ui, uint32_t service)
{
	bool is_listed[CONDITIONS] = {false};

	for (size_t column = 0; column < SERVICES(ui)->columns.len; column++) {
		const struct service_cell *cell = get_cell(ui, column, service);
		const enum condition c = condition_of_change(&cell->forecast);
		CLEANUP(sb_release) struct strbuf text = {0};

		if (!is_problem(c) || is_listed[c])
			continue;
		is_listed[c] = true;
		begin_failure_row(a, ui, cell->worst);
		sb_add_service_change(&text, ui->m, service, &cell->forecast, UI_MAX_W);
		answer_cell(a, condition_terms[c].tone, "%s", sb_text(&text));
	}
	add_worst_overload(a, ui, service);
}

static void write_problems_and_failures(struct ui *ui, uint32_t service, int width)
{
	const struct answer_frame frame = {.width = width, .is_ascii = ui->ascii, .is_dense = true};
	CLEANUP(answer_release) struct answer_form now = {.model = ui->m}, next = {.model = ui->m};
	struct lines *ls = &SERVICES(ui)->details;

	if (is_problem(condition_of_service(ui->state, service)))
		explain_problem(&now, ui, service);
	/* the first column is computed last */
	if (!ui->forecasts_hidden && get_cell(ui, 0, service))
		add_failures(&next, ui, service);
	lines_add_answer(ls, &now, frame);
	lines_add_answer(ls, &next, frame);
	if (ls->all.len)
		lines_begin(ls, NO_PLACE);
}

/* ---- its requirements ---- */

enum { VERDICT_W = 10 };

static uint32_t count_missed(const struct ui *ui, uint32_t service)
{
	uint32_t n = 0;

	for (uint32_t i = 0; i < requirements_of(ui->m, service); i++)
		n += missed_requirement(ui, (struct service_requirement){service, i}, NO_SHARD) != NULL;
	return n;
}

/* Writes a text that breaks before "if" if both parts then fit into a row. */
static void write_condition(struct lines *ls, int x, int width, const char *text)
{
	const char *condition = strstr(text, " if ");
	CLEANUP(sb_release) struct strbuf first = {0};

	if (condition)
		sb_addn(&first, text, (size_t)(condition - text));
	if (!condition || x + text_cells(text) <= width || x + text_cells(sb_text(&first)) > width ||
	    x + text_cells(condition + 1) > width) {
		lines_wrap_on(ls, INK_PLAIN, x, x, width, text);
		return;
	}
	lines_tab(ls, x, INK_PLAIN, sb_text(&first));
	lines_begin(ls, NO_PLACE);
	lines_tab(ls, x, INK_PLAIN, condition + 1);
}

static void write_requirement(struct ui *ui, struct service_requirement r, int width)
{
	const struct missed *m = missed_requirement(ui, r, NO_SHARD);
	enum check_progress progress = ui->requirements.progress;
	bool waits = progress == CHECK_WANTED || progress == CHECK_RUNS,
	     checked = r.item < checked_requirements_of(ui->m, r.service);
	struct lines *ls = &SERVICES(ui)->details;
	CLEANUP(sb_release) struct strbuf text = {0};

	if (!m || !sb_add_missed_requirement(&text, ui, m, REQUIREMENT_HOLDS))
		sb_add_requirement(&text, ui->m, r, REQUIREMENT_HOLDS, NO_PLACE);
	lines_begin(ls, NO_PLACE);
	if (ui->forecasts_hidden)
		lines_add(ls, INK_FAINT, " ?");
	else if (m)
		lines_add(ls, INK_BADGE_RISK, " MISSED ");
	else if (progress == CHECK_DONE && checked)
		lines_add(ls, INK_OK, " met");
	else if (waits)
		lines_addf(ls, INK_FAINT, " %s", glyph(ui->ascii, GLYPH_PENDING));
	if (!checked)
		sb_add(&text, ", which isn't checked without 'survive'");
	write_condition(ls, VERDICT_W, width, sb_text(&text));
}

static void write_requirements(struct ui *ui, uint32_t service, int width)
{
	struct lines *ls = &SERVICES(ui)->details;
	CLEANUP(free_pointer) char *name = ui_clean(service_name(ui, service));
	uint32_t n = requirements_of(ui->m, service);

	lines_start(ls, INK_FAINT, n ? "Requirements of " : "No requirements for ");
	lines_add(ls, INK_FOCUS, name);
	if (n && state_position(ui->state))
		lines_add(ls, INK_FAINT, ", checked with everything up");
	lines_wrap_last(ls, width - 11);
	if (count_missed(ui, service) && !ui->forecasts_hidden) {
		lines_tab(ls, least(width, 80) - 9, INK_PLAIN, "");
		lines_add_link(ls, link_to_command(ui, "suggest"), "See a fix");
	}
	for (int missed = 1; missed >= 0; missed--)
		for (uint32_t i = 0; i < n; i++) {
			struct service_requirement r = {service, i};

			if ((missed_requirement(ui, r, NO_SHARD) != NULL) == (bool)missed)
				write_requirement(ui, r, width);
		}
}

/* ---- narrow screens: two rows for each service, and details that scroll ---- */

#define STATE_W 24 /* cells of the longest state */

/* Draws "orders  READ-ONLY", and below it "1 of 3 requirements missed". */
static void put_narrow_service(const struct ui *ui, struct grid *g, struct rect r, uint32_t service)
{
	int x = least(longest_service_name(ui), r.w - STATE_W - 2) + 2;
	bool beside = text_cells(service_name(ui, service)) + 2 <= x;
	struct pen now = pen_at(g, r.x + x, r.y, r.w - x), below = pen_at(g, r.x, r.y + 1, r.w);
	uint32_t n = requirements_of(ui->m, service), missed = count_missed(ui, service);
	CLEANUP(sb_release) struct strbuf required = {0};

	put_listed_service(ui, pen_at(g, r.x, r.y, r.w), service);
	if (beside || r.h > 1)
		put_service_condition(ui, beside ? &now : &below, service,
		                      &present_conditions(ui)[service]);
	if (r.h < 2)
		return;
	pen_skip(&below, beside ? 0 : 2);
	int left = below.x;
	if (missed && !ui->forecasts_hidden)
		sb_addf(&required, "%u of ", missed);
	if (n)
		sb_add_count(&required, n, "requirement", "requirements");
	else
		sb_add(&required, "no requirements");
	if (n && !ui->forecasts_hidden)
		sb_add(&required, missed ? " missed" : ui->requirements.progress == CHECK_DONE ? " met" : "");
	pen_put_clause(&below, left, INK_FAINT, sb_text(&required));
}

/* Returns how many lines of the details are shown. If there are more, the last row says so. */
static int shown_details(const struct ui *ui)
{
	const struct services *ss = SERVICES(ui);
	int rows = ss->details_rect.h, left = (int)(ss->details.all.len - ss->details_top);

	if (left <= rows || !ui_is_narrow(ui))
		return least(left, rows);
	return rows > 1 ? lines_whole_rows(&ss->details, ss->details_top, rows - 1) : 0;
}

/* Shows the next part of the details. Returns false if there is none. */
static bool scroll_details(struct ui *ui)
{
	struct services *ss = SERVICES(ui);
	size_t shown = (size_t)shown_details(ui);

	if (!shown || ss->details_top + shown >= ss->details.all.len)
		return false;
	ss->details_top += shown;
	return true;
}

/* On narrow screens, scrolls the details of the last service instead of going on. */
static void move_in_services(struct ui *ui, long by)
{
	struct services *ss = SERVICES(ui);
	bool last = ss->list.cur + 1 >= ss->list.n;

	if (ui_is_narrow(ui) && by < 0 && ss->details_top)
		ss->details_top = 0;
	else if (!ui_is_narrow(ui) || by < 0 || !last || !scroll_details(ui))
		list_move(&ss->list, by);
}

/* Selects a service. On narrow screens, a click below them scrolls the details. */
static bool click_services(struct ui *ui, int x, int y)
{
	struct services *ss = SERVICES(ui);
	int row = (y - ss->rows_rect.y) / list_item_rows(&ss->list);
	size_t service = ss->list.top + (size_t)row;

	(void)x;
	if (y >= ss->rows_rect.y && row < (int)ss->list.rows && service < ss->list.n) {
		list_go(&ss->list, service);
		return true;
	}
	if (ui_is_narrow(ui) && y >= ss->details_rect.y && !scroll_details(ui))
		ss->details_top = 0;
	return false;
}

/* ---- the view ---- */

/* Places the services, and below them the details of the selected one. */
static void update_services(struct ui *ui, struct rect r)
{
	struct services *ss = SERVICES(ui);
	bool narrow = ui_is_narrow(ui);
	int n = (int)ss->shown.len, details = r.h > 2 * DETAILS_H ? DETAILS_H : r.h / 3;
	uint32_t service = services_selected(ui);

	if (narrow) {
		r = rect_with_title(r);
		ss->rows_rect = (struct rect){r.x, r.y, r.w, least(2 * n, larger(r.h / 2, 2))};
	} else {
		ss->rows_rect = (struct rect){r.x, r.y + 1, r.w, least(n, r.h - 1 - details)};
	}
	list_resize_items(&ss->list, ss->shown.len, narrow ? 2 : 0, ss->rows_rect.h);
	ss->details_rect = rect_after_marker(r);
	ss->details_rect.y = ss->rows_rect.y + ss->rows_rect.h + 1;
	ss->details_rect.h = r.y + r.h - ss->details_rect.y;
	lines_clear(&ss->details);
	if (service != NO_SERVICE) {
		write_problems_and_failures(ui, service, narrow ? r.w - 1 : r.w - 3);
		write_requirements(ui, service, narrow ? r.w - 1 : r.w - 3);
	}
	if (!narrow || ss->details_of != service || ss->details_top >= ss->details.all.len)
		ss->details_top = 0;
	ss->details_of = service;
}

static void draw_services(const struct ui *ui, struct grid *g, struct rect r, bool focused)
{
	const struct services *ss = SERVICES(ui);
	const struct list *l = &ss->list;
	struct services_table t = lay_out_services(ui, r.w - 2);
	struct rect below = ss->details_rect;

	(void)focused;
	if (!ui->m->nservices) {
		grid_put(g, r.x + 2, r.y, r.w - 2, INK_FAINT, "The file has no services.");
		return;
	}
	for (size_t i = 0; i < t.ngroups && !ui_is_narrow(ui); i++) {
		const struct level_group *of = &t.groups[i];
		CLEANUP(sb_release) struct strbuf head = {0};

		add_group_heading(&head, ui, of);
		names_put(g, r.x + 2 + of->x, r.y, least(of->cells - 1, r.w - 2 - of->x), INK_FAINT,
		          sb_text(&head));
	}
	for (size_t i = l->top; i < list_end(l); i++) {
		int y = list_row_y(l, ss->rows_rect, i);

		if (ui_is_narrow(ui))
			put_narrow_service(ui, g, (struct rect){below.x, y, below.w, l->item_rows},
			                   ss->shown.at[i]);
		else
			put_service_row(ui, g, (struct rect){r.x + 2, y, r.w - 2, 1}, &t, ss->shown.at[i]);
		list_mark(l, g, ss->rows_rect, i, true);
	}
	list_put_rest(l, g, ss->rows_rect);
	below.h = shown_details(ui);
	lines_put(&ss->details, ss->details_top, g, below);
	if (ui_is_narrow(ui) && ss->details_top + (size_t)below.h < ss->details.all.len)
		grid_put(g, below.x, below.y + below.h, below.w, INK_LINK, "More");
}

static void list_shards_of_service(struct ui *ui)
{
	CLEANUP(sb_release) struct strbuf filter = {0};
	uint32_t service = services_selected(ui);

	if (service == NO_SERVICE)
		return;
	sb_add_term(&filter, "service:", service_name(ui, service));
	shards_list(ui, sb_text(&filter), VIEW_SERVICES);
}

static bool service_name_has(const struct ui *ui, uint64_t at, const char *word)
{
	return ascii_casestr(service_name(ui, SERVICES(ui)->shown.at[at]), word) != NULL;
}

static const struct view_names service_names = {.of = "service", .has = service_name_has};

const struct view services_view = {
	.size = sizeof(struct services),
	.start = init_services,
	.owns = {offsetof(struct services, shown), offsetof(struct services, columns),
	         OFFSETS_OF_LINES(struct services, details)},
	.prepare = update_services,
	.title = draw_services_title,
	.draw = draw_services,
	.work = open_query_work,
	.query = write_worst_effects,
	.move = move_in_services,
	.click = click_services,
	.enter = list_shards_of_service,
	.names = &service_names,
};
