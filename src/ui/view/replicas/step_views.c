/* step_views - brings what a step has done onto the screen, and restores the view after an undo. */
#include "ui/view/replicas/replicas_p.h"

/* ---- the view before a step ---- */

static struct earlier_view view_now(const struct replicas *v)
{
	return (struct earlier_view){
		.position = v->steps.position,
		.version = v->steps.version,
		.zoom = {v->columns.within, v->columns.level},
		.first_column = v->layout.first_column,
		.list = v->list,
		.cursor = v->cursor,
		.is_fold_open = v->fold.is_open,
		.nzooms = v->zooms.len,
		.level_chosen = v->level_chosen,
		.selected_after = v->cursor.place,
	};
}

static bool has_zoom(const struct replicas *v, struct zoom zoom)
{
	return v->columns.within == zoom.within && v->columns.level == zoom.level;
}

static void restore_zoom(struct ui *ui, const struct earlier_view *view)
{
	struct replicas *v = REPLICAS(ui);

	while (!has_zoom(v, view->zoom) && v->zooms.len >= view->nzooms && zoom_out(ui))
		continue;
	if (!has_zoom(v, view->zoom))
		zoom_in(ui, view->zoom, NO_PLACE);
	v->level_chosen = view->level_chosen || v->zooms.len;
}

/* What the user has selected since the step stays selected. */
static void restore_view(struct ui *ui, const struct earlier_view *view)
{
	struct replicas *v = REPLICAS(ui);
	const bool has_same_selection = v->cursor.place == view->selected_after;

	if (has_same_selection && view->has_zoomed)
		restore_zoom(ui, view);
	v->list = view->list;
	v->fold.is_open = view->is_fold_open;
	if (!has_same_selection || !has_zoom(v, view->zoom))
		return;
	v->layout.first_column = view->first_column;
	v->cursor = view->cursor;
	v->cursor.pinned = true;
	if (view->cursor.moved_at == view->version) /* the pane was about the selection */
		v->cursor.moved_at = state_version(ui->state) + 1;
}

static void follow_undo(struct ui *ui, size_t position)
{
	struct followed_steps *steps = &REPLICAS(ui)->steps;

	steps->is_news = steps->did_lines_fit = false;
	VEC_EACH(view, &steps->views)
		if (view->position == position && view->was_changed)
			restore_view(ui, view);
	VEC_KEEP(view, &steps->views, view->position < position);
}

static void follow_new_steps(struct ui *ui, size_t position)
{
	struct replicas *v = REPLICAS(ui);
	struct followed_steps *steps = &v->steps;

	if (steps->version && position > steps->position)
		vec_push(&steps->views, view_now(v));
	steps->first_new = position > steps->position ? steps->position : position - 1;
	steps->is_news = true;
}

void follow_steps(struct ui *ui)
{
	struct followed_steps *steps = &REPLICAS(ui)->steps;
	const size_t position = state_position(ui->state);

	if (steps->version == state_version(ui->state) + 1)
		return;
	if (position < steps->position || !position)
		follow_undo(ui, position);
	else
		follow_new_steps(ui, position);
	steps->version = state_version(ui->state) + 1;
	steps->position = position;
}

/* ---- the failed columns ---- */

/* Lists the domains that steps from `first` on have left down or cut off, the latest first. */
static void list_failed_domains(const struct ui *ui, size_t first, place_list *ret)
{
	for (size_t i = state_position(ui->state); i-- > first;) {
		CLEANUP(vec_release) place_list places = step_places(state_step_at(ui->state, i));

		VEC_EACH(p, &places) {
			uint32_t n;

			if (*p == NO_PLACE || *p == ROOT || domain_status_of(ui, *p).origin == ORIGIN_NONE)
				continue;
			const domain_id *members = place_domains(ui->m, p, &n);

			ARRAY_EACH(d, members, n)
				vec_push(ret, *d);
		}
	}
}

static uint32_t count_columns(struct column_range range)
{
	return range.last - range.first + 1;
}

static struct column_range join_ranges(struct column_range a, struct column_range b)
{
	return (struct column_range){MIN(a.first, b.first), MAX(a.last, b.last)};
}

/* Returns the columns of the first of these domains, and of the others that fit beside them. */
static struct column_range find_wanted_columns(const struct replicas *v, const place_list *failed)
{
	struct column_range wanted = v->columns.of[failed->at[0]];

	VEC_EACH(d, failed) {
		const struct column_range both = join_ranges(wanted, v->columns.of[*d]);

		if (count_columns(both) <= v->layout.columns.len)
			wanted = both;
	}
	return wanted;
}

/* Scrolls as little as possible, until the screen has all of these columns or only such ones. */
static void scroll_to_columns(struct grid_layout *l, struct column_range wanted)
{
	const uint32_t n = (uint32_t)l->columns.len;
	const uint32_t ending_there = wanted.last + 1 > n ? wanted.last + 1 - n : 0;

	l->first_column = MAX(l->first_column, MIN(wanted.first, ending_there));
	l->first_column = MIN(l->first_column, MAX(wanted.first, ending_there));
}

static bool is_inside_zoom(const struct ui *ui, domain_id d)
{
	const domain_id within = REPLICAS(ui)->columns.within;

	return domain_contains(ui->m, within, d) || domain_contains(ui->m, d, within);
}

static bool has_any_inside_zoom(const struct ui *ui, const place_list *domains)
{
	VEC_EACH(d, domains)
		if (is_inside_zoom(ui, *d))
			return true;
	return false;
}

/* A selection that is scrolled away moves to the failure. Returns whether anything has changed. */
static bool show_failed_columns(struct ui *ui, place_list *failed)
{
	struct replicas *v = REPLICAS(ui);
	const uint32_t first_column = v->layout.first_column;

	VEC_KEEP(d, failed, is_inside_zoom(ui, *d));
	scroll_to_columns(&v->layout, find_wanted_columns(v, failed));
	if (!shown_column(&v->layout, v->cursor.column)) {
		const uint32_t column = MAX(v->columns.of[failed->at[0]].first, v->layout.first_column);

		if (v->cursor.part != ON_SHARED)
			select_header(
				ui, grid_has_header(ui, failed->at[0]) ? failed->at[0] : v->columns.all.at[column]);
		v->cursor.column = column;
	}
	return v->layout.first_column != first_column;
}

void scroll_picture_to_failure(struct ui *ui)
{
	struct replicas *v = REPLICAS(ui);
	CLEANUP(vec_release) place_list failed = {0};

	list_failed_domains(ui, 0, &failed);
	if (!failed.len || v->cursor.part == ON_HEADER)
		return;
	scroll_to_columns(&v->layout, find_wanted_columns(v, &failed));
	v->cursor.column = v->layout.first_column;
}

/* ---- the harmed lines ---- */

/* The worst lines matter more than the selected one. Its machine stays selected without it. */
static void show_first_lines(struct ui *ui)
{
	struct replicas *v = REPLICAS(ui);

	v->fold.is_open = false;
	if (is_cursor_in_list(v) && v->list.cur >= MIN(v->list.rows, count_listed_lines(v)))
		leave_lines(ui);
	if (!is_cursor_in_list(v))
		v->list.cur = 0;
	v->list.top = 0;
}

/* ---- both ---- */

static struct earlier_view *view_before_news(struct replicas *v)
{
	VEC_EACH(view, &v->steps.views)
		if (view->position == v->steps.first_new)
			return view;
	return NULL;
}

static void note_change(struct replicas *v, bool has_zoomed)
{
	struct earlier_view *view = view_before_news(v);

	if (!view)
		return;
	view->was_changed = true;
	view->has_zoomed |= has_zoomed;
	view->selected_after = v->cursor.place;
}

/* Shows the first lines if all had fit after a step, until the headline or the pane grew. */
static bool show_late_news(struct ui *ui)
{
	struct replicas *v = REPLICAS(ui);

	if (!v->steps.did_lines_fit || !v->has_harm_first)
		return false;
	v->steps.did_lines_fit = false;
	if (v->cursor.moved_at == state_version(ui->state) + 1)
		return false;
	show_first_lines(ui);
	note_change(v, false);
	return true;
}

bool show_news_of_steps(struct ui *ui)
{
	struct replicas *v = REPLICAS(ui);
	CLEANUP(vec_release) place_list failed = {0};

	if (!v->is_filled)
		return false;
	if (!v->steps.is_news)
		return show_late_news(ui);
	const place_id acted_on = ui->acted_on;

	ui->acted_on = NO_PLACE;
	if (acted_on != NO_PLACE && acted_on != v->cursor.place) {
		go_to_place(ui, acted_on);
		v->cursor.moved_at = 0; /* the pane stays about what the step has done */
		note_change(v, true);
		return true;
	}
	v->cursor.pinned |= acted_on != NO_PLACE;
	list_failed_domains(ui, v->steps.first_new, &failed);
	if (failed.len && !has_any_inside_zoom(ui, &failed) && zoom_out(ui)) {
		note_change(v, true);
		return true;
	}
	const bool has_scrolled = has_any_inside_zoom(ui, &failed) && show_failed_columns(ui, &failed);

	v->steps.is_news = false;
	v->steps.did_lines_fit = !v->has_harm_first;
	if (v->has_harm_first)
		show_first_lines(ui);
	if (has_scrolled || v->has_harm_first)
		note_change(v, false);
	return has_scrolled || v->has_harm_first;
}
