/* grid_cursor - moves the cursor of the grid over headers, replicas and shared domains. */
#include "ui/view/replicas/replicas_p.h"

#include <stdlib.h>

#include "ui/view/edit/edit_p.h"

static void note_move(struct ui *ui)
{
	REPLICAS(ui)->cursor.pinned = true;
	REPLICAS(ui)->cursor.moved_at = state_version(ui->state) + 1;
}

static uint32_t home_column(const struct replicas *v)
{
	return v->cursor.has_home ? v->cursor.home_column : v->cursor.column;
}

/* ---- headers ---- */

/* Selects the header above a column, or a lower one where the band has a gap. */
static void go_to_header(struct ui *ui, int band, uint32_t column)
{
	struct replicas *v = REPLICAS(ui);

	if (column && v->columns.all.at[column] == NO_DOMAIN)
		column--;
	while (band < v->nbands - 1 && header_above(ui, band, column) == NO_DOMAIN)
		band++;
	v->cursor.has_home = false;
	v->cursor.part = ON_HEADER;
	v->cursor.band = band;
	v->cursor.column = column;
	v->cursor.place = header_above(ui, band, column);
}

void select_header(struct ui *ui, domain_id d)
{
	struct replicas *v = REPLICAS(ui);
	uint32_t column = v->columns.of[d].first;
	int band = 0;

	while (band < v->nbands - 1 && v->bands[band + 1] <= ui->m->domains[d].level)
		band++;
	go_to_header(ui, band, column);
	if (v->columns.all.at[column] != NO_DOMAIN)
		v->cursor.place = d; /* its own level may have no band */
}

static void move_along_band(struct ui *ui, int by)
{
	struct replicas *v = REPLICAS(ui);
	domain_id now = header_above(ui, v->cursor.band, v->cursor.column);

	for (uint32_t c = v->cursor.column; c < v->columns.all.len; c += (uint32_t)by) {
		domain_id d = header_above(ui, v->cursor.band, c);

		if (d != now && d != NO_DOMAIN) {
			go_to_header(ui, v->cursor.band, c);
			return;
		}
	}
}

/* That a service with one replica stops with it is no news, so these only break ties. */
static bool is_worse_column(const struct impacted_services *a, const struct impacted_services *b)
{
	return order_by(forecast_compare(&a->replicated, &b->replicated, BY_ALL_IMPACTS),
	                forecast_compare(&a->all, &b->all, BY_ALL_IMPACTS)) > 0;
}

/* Returns the column on the screen whose failure does the most harm, once that is known. */
static uint32_t find_worst_column(const struct ui *ui)
{
	const struct replicas *v = REPLICAS(ui);
	const struct cached_forecast *worst = NULL;
	uint32_t found = v->layout.first_column;

	for (uint32_t i = found; shown_column(&v->layout, i); i++) {
		const domain_id d = v->columns.all.at[i];
		const struct cached_forecast *f = forecast_of_place(ui, d);

		if (d == NO_DOMAIN || !can_fail(ui, d))
			continue;
		if (!f)
			return v->layout.first_column;
		if (!worst || is_worse_column(&f->impacted, &worst->impacted)) {
			worst = f;
			found = i;
		}
	}
	return found;
}

/* Returns the place that has failed last and is still down or cut off, or NO_PLACE. */
static place_id find_latest_failure(const struct ui *ui)
{
	for (size_t i = state_position(ui->state); i-- > 0 && !looks_like_slide(REPLICAS(ui));) {
		CLEANUP(vec_release) place_list places = step_places(state_step_at(ui->state, i));

		VEC_EACH(p, &places)
			if (*p != NO_PLACE && *p != ROOT && domain_status_of(ui, *p).origin == ORIGIN_OWN)
				return *p;
	}
	return NO_PLACE;
}

/*
 * Selects what has failed. With everything up, selects the failure that breaks a requirement, or
 * the header above it, or else the worst one.
 */
static void go_to_first_selection(struct ui *ui)
{
	struct replicas *v = REPLICAS(ui);
	const place_id p = all_is_up(ui) ? first_breaking_place(ui) : find_latest_failure(ui);

	if (p == NO_PLACE || p == ROOT || (p < ui->m->ndomains && contains_everything(ui->m, p))) {
		go_to_header(ui, v->nbands - 1, find_worst_column(ui));
	} else if (p >= ui->m->ndomains) {
		v->cursor.part = ON_SHARED;
		v->cursor.place = p;
	} else if (grid_has_header(ui, p)) {
		select_header(ui, p);
	} else {
		go_to_header(ui, v->nbands - 1, v->columns.of[p].first);
		if (!all_is_up(ui)) {
			v->cursor.part = ON_MARKS;
			v->cursor.place = p;
		}
	}
}

/* ---- replicas ---- */

/* Returns what actions apply to: the machine of a mark, or else the domain of its column. */
static place_id target_of_mark(const struct replicas *v, const struct replica_mark *mark)
{
	return mark->place != NO_DOMAIN ? mark->place : v->columns.all.at[mark->columns.first];
}

static void go_to_mark(struct replicas *v, const struct replica_mark *mark)
{
	v->cursor.column = mark->columns.first;
	v->cursor.place = target_of_mark(v, mark);
}

static void go_to_line(struct ui *ui, size_t at)
{
	struct replicas *v = REPLICAS(ui);
	const struct replica_mark *nearest = NULL;
	long column = (long)home_column(v);

	v->cursor.home_column = home_column(v);
	v->cursor.has_home = true;
	at += v->lines.at[at].kind == LINE_HEADING;
	if (at && v->lines.at[at - 1].kind == LINE_HEADING)
		list_go(&v->list, at - 1); /* brings it onto the screen */
	list_go(&v->list, at);
	if (v->lines.at[at].kind == LINE_FOLD) {
		v->cursor.part = ON_FOLD;
		v->cursor.place = NO_PLACE;
		return;
	}
	v->cursor.part = ON_LINE;
	v->cursor.shard = row_of_line(v, &v->lines.at[at])->first;
	VEC_EACH(mark, &prepare_line(ui, at)->marks)
		if (!nearest || labs((long)mark->columns.first - column) <
		                    labs((long)nearest->columns.first - column))
			nearest = mark;
	if (nearest)
		go_to_mark(v, nearest);
}

void select_line_of_shard(struct ui *ui, uint32_t shard)
{
	if (shard_size(ui->m, shard))
		grid_select_replica(ui, shard, shard_places(ui->m, shard)[0]);
	note_move(ui);
}

/* Returns the order of a mark and the cursor in a line. */
static int compare_with_cursor(const struct replicas *v, const struct replica_mark *mark)
{
	return order_by(ORDER(mark->columns.first, v->cursor.column),
	                mark->place == NO_DOMAIN ? 0 : ORDER(mark->place, v->cursor.place));
}

static void move_along_line(struct ui *ui, int by)
{
	struct replicas *v = REPLICAS(ui);
	const replica_marks *marks = &prepare_line(ui, v->list.cur)->marks;

	for (size_t i = 0; i < marks->len; i++) {
		const struct replica_mark *mark = &marks->at[by > 0 ? i : marks->len - 1 - i];

		if (compare_with_cursor(v, mark) == by) {
			go_to_mark(v, mark);
			v->cursor.has_home = false;
			return;
		}
	}
}

/* ---- shared domains ---- */

static void go_to_shared(struct ui *ui, place_id p)
{
	if (p < ui->m->ndomains || p >= ui->m->ndomains + ui->m->nshared)
		return;
	REPLICAS(ui)->cursor.part = ON_SHARED;
	REPLICAS(ui)->cursor.place = p;
}

/* ---- keys and clicks ---- */

/* A line that was folded away opens the fold. */
static void find_selected_line(struct ui *ui)
{
	struct replicas *v = REPLICAS(ui);
	const size_t at = v->cursor.part == ON_FOLD ? v->fold.line : line_of_shard(v, v->cursor.shard);

	if (v->cursor.part == ON_FOLD && !v->fold.line) {
		leave_lines(ui);
		return;
	}
	v->fold.is_open |= at >= count_listed_lines(v);
	v->list.n = count_listed_lines(v);
	list_go(&v->list, at);
}

/* An exercise asks to move replicas, so it opens on one: in the first line with a weak spot. */
static void go_to_first_replica(struct ui *ui)
{
	const struct replicas *v = REPLICAS(ui);

	for (int needs_weak = 1; needs_weak >= 0; needs_weak--)
		for (size_t i = 0; i < count_listed_lines(v); i++)
			if (is_of_one_service(&v->lines.at[i]) && (v->lines.at[i].is_weak || !needs_weak)) {
				go_to_line(ui, i);
				return;
			}
}

void settle_cursor(struct ui *ui, bool lines_are_new)
{
	const struct replicas *v = REPLICAS(ui);

	if (v->cursor.pinned) {
		if (is_cursor_in_list(v) && v->lines.len && lines_are_new)
			find_selected_line(ui);
		return;
	}
	go_to_first_selection(ui);
	if (ui->requirements.checker.is_grader && ui->domains == VIEW_REPLICAS && all_is_up(ui) &&
	    !looks_like_slide(v))
		go_to_first_replica(ui);
}

void leave_lines(struct ui *ui)
{
	struct replicas *v = REPLICAS(ui);
	const place_id p = ui_place_in(ui, VIEW_REPLICAS);

	if (p == NO_PLACE)
		go_to_header(ui, v->nbands - 1, home_column(v));
	else if (p >= ui->m->ndomains)
		go_to_shared(ui, p);
	else if (grid_has_header(ui, p))
		select_header(ui, p);
	else
		v->cursor.part = ON_MARKS;
}

void scroll_grid(struct ui *ui, long by)
{
	struct replicas *v = REPLICAS(ui);
	const size_t selected = v->list.cur;

	if (!v->lines.len || move_is_pending(ui))
		return;
	v->cursor.pinned = true;
	list_scroll(&v->list, by);
	if (is_cursor_in_list(v) && v->list.cur != selected)
		leave_lines(ui);
}

static void move_from_header(struct ui *ui, long by)
{
	struct replicas *v = REPLICAS(ui);
	int band = v->cursor.band, last = v->nbands - 1;

	if (by < 0 || (by == 1 && band < last))
		go_to_header(ui, larger(band + (int)by, 0), v->cursor.column);
	else if (v->lines.len)
		go_to_line(ui, MIN(v->list.top + (size_t)by, count_listed_lines(v)) - 1);
	else
		go_to_shared(ui, ui->m->ndomains);
}

static void move_from_line(struct ui *ui, long by)
{
	struct replicas *v = REPLICAS(ui);
	long to = (long)v->list.cur + by, last = (long)count_listed_lines(v) - 1;

	if (by < 0 && to >= 0 && v->lines.at[to].kind == LINE_HEADING)
		to--;
	if (to < 0 && v->list.cur == first_selectable_line(v)) {
		go_to_header(ui, v->nbands - 1, home_column(v));
	} else if (to > last && (long)v->list.cur == last) {
		go_to_shared(ui, ui->m->ndomains);
	} else {
		go_to_line(ui, (size_t)(to < 0 ? 0 : to > last ? last : to));
	}
}

void move_grid_cursor(struct ui *ui, long by)
{
	struct replicas *v = REPLICAS(ui);

	if (!v->columns.all.len || !by)
		return;
	note_move(ui);
	if (by == -TO_THE_END) {
		list_to_start(&v->list);
		go_to_header(ui, v->nbands - 1, 0);
		return;
	}
	if (v->cursor.part == ON_HEADER)
		move_from_header(ui, by);
	else if (is_cursor_in_list(v) && v->lines.len)
		move_from_line(ui, by);
	else if (v->cursor.part == ON_MARKS && by > 0 && v->lines.len)
		go_to_line(ui, by == 1 ? v->list.top : count_listed_lines(v) - 1);
	else if (by == -1 && v->lines.len)
		go_to_line(ui, list_end(&v->list) - 1);
	else if (by < 0)
		go_to_header(ui, v->nbands - 1, home_column(v));
}

void move_grid_cursor_aside(struct ui *ui, int by)
{
	struct replicas *v = REPLICAS(ui);

	if (!v->columns.all.len)
		return;
	note_move(ui);
	if (v->cursor.part == ON_HEADER)
		move_along_band(ui, by);
	else if (v->cursor.part == ON_SHARED)
		go_to_shared(ui, v->cursor.place + (place_id)by);
	else if (v->cursor.part == ON_MARKS)
		go_to_header(ui, v->nbands - 1, v->cursor.column);
	else if (selected_line(v))
		move_along_line(ui, by);
}

/* A click into an empty cell selects its column. */
static bool click_line(struct ui *ui, size_t at, uint32_t column, int x)
{
	struct replicas *v = REPLICAS(ui);

	if (at >= list_end(&v->list))
		return false;
	const struct shown_line *line = &v->lines.at[at];

	if (line->kind == LINE_FOLD)
		column = NO_COLUMN;
	if (column != NO_COLUMN && first_mark_in(line, column) == first_mark_in(line, column + 1)) {
		go_to_header(ui, v->nbands - 1, column);
		return true;
	}
	go_to_line(ui, at);
	if (column != NO_COLUMN) {
		v->cursor.column = v->cursor.home_column = column;
		v->cursor.place = place_in_cell(ui, at, column, x);
	}
	return true;
}

static bool select_at_cell(struct ui *ui, int x, int y)
{
	struct replicas *v = REPLICAS(ui);
	const struct grid_layout *l = &v->layout;
	const uint32_t column = grid_column_at(ui, x);
	const place_id shared = shared_domain_at(ui, x, y);

	v->cursor.has_home = false;
	if (shared != NO_PLACE) {
		go_to_shared(ui, shared);
		return true;
	}
	if (y >= l->first_line_y && y < l->lines_end)
		return click_line(ui, v->list.top + (size_t)((y - l->first_line_y) / l->pitch), column, x);
	int band = y >= l->r.y && y < l->lines_y ? y - l->r.y : -1;

	if (y == l->forecast_y || y == l->other_harm_y ||
	    (l->matrix_y >= 0 && y > l->matrix_y && y < l->pane.y))
		band = v->nbands - 1;
	if (column == NO_COLUMN || band < 0)
		return false;
	go_to_header(ui, band, column);
	return true;
}

bool click_grid(struct ui *ui, int x, int y)
{
	bool hit = select_at_cell(ui, x, y);

	if (hit)
		note_move(ui);
	return hit;
}

bool grid_was_used(const struct ui *ui)
{
	return REPLICAS(ui)->cursor.pinned;
}

bool grid_has_moved_since_step(const struct ui *ui)
{
	return REPLICAS(ui)->cursor.moved_at == state_version(ui->state) + 1;
}
