/* replicas_view - the view of the grid: its keys, and the order of its work. */
#include "ui/view/replicas/replicas_p.h"

#include <string.h>

#include "base/ascii.h"
#include "model/names.h"
#include "ui/view/edit/edit_p.h"

/* ---- search ---- */

static uint64_t first_place_index(const struct ui *ui)
{
	return ui->m->nservices;
}

static uint64_t first_shard_index(const struct ui *ui)
{
	return first_place_index(ui) + ui->m->ndomains + ui->m->nshared;
}

static uint64_t count_grid_names(const struct ui *ui)
{
	return first_shard_index(ui) + ui->m->nshards;
}

static bool service_has(const struct ui *ui, uint32_t service, const char *word)
{
	const struct service *sv = &ui->m->services[service];

	return sv->nshards && !service_is_part(sv) && ascii_casestr(service_name(ui, service), word);
}

/* A shard is only a match of its own if its service isn't one. */
static bool shard_has(const struct ui *ui, uint32_t shard, const char *word)
{
	if (!shard_name_contains(ui, shard, word))
		return false;
	const uint32_t service = model_service_of(ui->m, shard);

	return !service_is_part(&ui->m->services[service]) && !service_has(ui, service, word);
}

static bool grid_name_has(const struct ui *ui, uint64_t at, const char *word)
{
	if (at >= first_shard_index(ui))
		return shard_has(ui, (uint32_t)(at - first_shard_index(ui)), word);
	if (at >= first_place_index(ui))
		return domain_names.has(ui, at - first_place_index(ui), word);
	return service_has(ui, (uint32_t)at, word);
}

static uint64_t selected_grid_name(const struct ui *ui)
{
	const struct grid_cursor *cursor = &REPLICAS(ui)->cursor;

	if (!cursor->pinned || cursor->place == NO_PLACE)
		return UINT64_MAX;
	if (cursor->part != ON_LINE)
		return first_place_index(ui) + cursor->place;
	const uint32_t service = model_service_of(ui->m, cursor->shard);

	if (ui->lasting.searched && shard_has(ui, cursor->shard, ui->lasting.searched))
		return first_shard_index(ui) + cursor->shard;
	return service;
}

static void go_to_grid_name(struct ui *ui, uint64_t at)
{
	if (at >= first_shard_index(ui))
		select_line_of_shard(ui, (uint32_t)(at - first_shard_index(ui)));
	else if (at >= first_place_index(ui))
		go_to_place(ui, (place_id)(at - first_place_index(ui)));
	else
		select_line_of_shard(ui, ui->m->services[at].first_shard);
}

static uint64_t find_exact_grid_name(const struct ui *ui, const char *word)
{
	const uint64_t place = domain_names.find_exact(ui, word);
	const uint32_t service = service_named(ui->m, word, strlen(word));

	if (place != NO_NAME)
		return first_place_index(ui) + place;
	if (service != NO_SERVICE)
		return service;
	const uint32_t shard = find_shard_called(ui, word);

	return shard == NO_SHARD ? NO_NAME : first_shard_index(ui) + shard;
}

static const struct view_names grid_names = {"name",           grid_name_has,
                                             count_grid_names, selected_grid_name,
                                             go_to_grid_name,  find_exact_grid_name};

/* ---- keys ---- */

static void explain_line(struct ui *ui)
{
	const struct replicas *v = REPLICAS(ui);
	const struct shown_line *line = &v->lines.at[v->list.cur];
	CLEANUP(vec_release) selected_shards selected = {0};
	bool *shards = xcalloc(ui->m->nshards, sizeof(*shards));

	grid_list_selected_shards(ui, &selected);
	VEC_EACH(shard, &selected)
		shards[*shard] = true;
	explain_service_shards(ui, row_of_line(v, line)->service, shards, VIEW_DOMAINS);
}

static void enter_selection(struct ui *ui)
{
	struct replicas *v = REPLICAS(ui);
	uint8_t level = level_inside(ui);

	v->cursor.pinned = true;
	if (v->cursor.part == ON_FOLD)
		toggle_fold(ui);
	else if (selected_line(v) && selected_line(v)->kind == LINE_SINGLES)
		select_line_of_shard(ui, v->cursor.shard);
	else if (selected_line(v))
		explain_line(ui);
	else if (level)
		zoom_in(ui, (struct zoom){v->cursor.place, level}, NO_PLACE);
	else if (v->cursor.place != NO_PLACE)
		shards_list_in(ui, v->cursor.place);
}

/* Returns whether the system plans for an operator to step in. */
static bool awaits_operator(const struct shard_snapshot *now)
{
	return now->outcome.starting || now->outcome.way != WAY_NONE;
}

/*
 * Returns the selected line, or else one that awaits an operator: the first whose step is ready, or
 * the first of all. NULL if there is none.
 */
static const struct shown_line *find_line_to_accept(const struct ui *ui)
{
	const struct replicas *v = REPLICAS(ui);
	const struct shown_line *first = NULL;

	if (line_in_pane(ui))
		return line_in_pane(ui);
	VEC_EACH(line, &v->lines) {
		if (!has_own_rows(line) || !(snapshot_of_line(v, line)->flags & SHARD_NO_WRITES) ||
		    !awaits_operator(snapshot_of_line(v, line)))
			continue;
		if (find_ready_step(ui, row_of_line(v, line)->first))
			return line;
		first = first ? first : line;
	}
	return first;
}

static uint32_t shard_to_accept(const struct ui *ui)
{
	const struct shown_line *line = find_line_to_accept(ui);

	return line ? row_of_line(REPLICAS(ui), line)->first : NO_SHARD;
}

static const char *word_of_enter(const struct ui *ui)
{
	const struct shown_line *line = selected_line(REPLICAS(ui));

	if (REPLICAS(ui)->cursor.part == ON_FOLD)
		return REPLICAS(ui)->fold.is_open ? "fold" : "unfold";
	if (line && line->kind == LINE_SINGLES)
		return "unfold";
	if (line)
		return "details";
	return level_inside(ui) ? "zoom in" : "its shards";
}

static void add_grid_key_word(const struct ui *ui, const char *command, struct strbuf *sb)
{
	const unsigned effects = REPLICAS(ui)->effects;

	if (!strcmp(command, "back"))
		sb_add(sb, ui->lasting.grid_mode == GRID_REPLICAS ? "zoom out" : "back");
	else if (!strcmp(command, "enter"))
		sb_add(sb, word_of_enter(ui));
	else if (!strcmp(command, "rank-by"))
		sb_add(sb, effects_next(effects ? effects - 1 : ALL_EFFECTS));
}

static void show_next_effects(struct ui *ui)
{
	REPLICAS(ui)->effects = (REPLICAS(ui)->effects + 1) % (TARGETS + 1);
}

static bool go_back(struct ui *ui)
{
	if (ui->lasting.grid_mode == GRID_REPLICAS)
		return zoom_out(ui);
	ui->lasting.grid_mode = GRID_REPLICAS;
	return true;
}

bool grid_is_zoomed(const struct ui *ui)
{
	return REPLICAS(ui)->zooms.len > 0;
}

/* The replica of an external service is on the root, but only the service itself can fail. */
static place_id selected_place(const struct ui *ui)
{
	const struct grid_cursor *cursor = &REPLICAS(ui)->cursor;

	if (cursor->part != ON_LINE || cursor->place != ROOT)
		return cursor->place;
	const place_id external = ui->m->services[model_service_of(ui->m, cursor->shard)].outside;

	return external ? external : NO_PLACE;
}

static void pin_cursor(struct ui *ui)
{
	REPLICAS(ui)->cursor.pinned = true;
}

static void pin_after_step(struct ui *ui, enum ui_moved how)
{
	(void)how;
	if (ui->domains == VIEW_REPLICAS && REPLICAS(ui)->cursor.place != NO_PLACE)
		pin_cursor(ui);
}

/* ---- work ---- */

void replicas_update(struct ui *ui)
{
	follow_story(ui);
	fit_level(ui);
	renew_grid_table(ui);
	if (REPLICAS(ui)->table.nfilled == 0) /* the rest of a large table doesn't delay frames */
		fill_grid_table(ui, &(uint32_t){WORK_IN_FRAME});
}

/* Makes the lines again if they are outdated. Returns whether it has. */
static bool renew_lines(struct ui *ui, struct rect r)
{
	struct replicas *v = REPLICAS(ui);
	const int room = room_for_lines(ui, r);
	const int inputs[] = {r.w, r.h, ui->lasting.forecasts_hidden, shows_matrix(ui),
	                      (is_all_healthy(ui) && !awaits_doubts(ui)) || ui->report.is_complete};
	const uint64_t lines_for = hash_bytes(inputs, sizeof(inputs));

	if (!v->is_filled || (v->lines_room == room && v->lines_for == lines_for))
		return false;
	v->lines_for = lines_for;
	choose_lines(ui, room);
	if (!do_lines_fit(ui, r))
		put_harm_first(ui);
	return true;
}

static void arrange_grid(struct ui *ui, struct rect r)
{
	struct replicas *v = REPLICAS(ui);
	const bool are_lines_new = renew_lines(ui, r);

	v->list.n = count_listed_lines(v); /* the position outlasts a table that is being filled */
	settle_cursor(ui, are_lines_new);
	selected_step_set(ui, ui->step.typed);
	lay_out_grid(ui, r);
}

static void prepare_grid(struct ui *ui, struct rect r)
{
	state_report_update(ui);
	follow_steps(ui);
	do {
		replicas_update(ui);
		if (!REPLICAS(ui)->columns.all.len)
			return;
		arrange_grid(ui, r);
	} while (show_news_of_steps(ui));
	REPLICAS(ui)->is_outdated = false;
}

void replicas_prepare_unseen(struct ui *ui)
{
	prepare_grid(ui, rect_after_marker(ui->layout.body));
}

void replicas_write_pane(struct ui *ui)
{
	const struct rect r = ui->domains == VIEW_MAP ? MAP(ui)->pane : REPLICAS(ui)->layout.pane;

	if (REPLICAS(ui)->layout.columns.len)
		write_grid_pane(ui, r.w, r.h - 1);
}

/* Asks about the selected step, and about the failure of each place on the screen. */
static bool compute_grid_forecasts(struct ui *ui, uint32_t *budget)
{
	struct replicas *v = REPLICAS(ui);
	CLEANUP(vec_release) forecast_requests requests = {0};
	CLEANUP(vec_release) place_list places = {0};
	const size_t nknown = ui->forecasts.known.len;

	if (ui->lasting.forecasts_hidden)
		return false;
	if (ui->domains == VIEW_REPLICAS) {
		list_grid_columns(ui, &places);
		list_shown_shared(ui, &places);
	} else if (ui_shows_domains(ui)) {
		if (!MAP(ui)->is_pinned) /* these decide the first selection */
			list_grid_columns(ui, &places);
		list_map_forecasts(ui, &places);
	}
	vec_push(&places, first_breaking_place(ui));
	if (has_selected_step(ui))
		vec_push(&requests, request_for_selection(ui));
	VEC_EACH(p, &places)
		if (*p != NO_PLACE && can_fail(ui, *p))
			vec_push(&requests, request_for_place(ui, *p));
	const bool more = forecasts_work(ui, requests.at, requests.len, budget);

	v->is_outdated |= ui->forecasts.known.len > nknown;
	return more;
}

/* The rows come first, then the problems, then the forecasts. A result can move the cursor. */
static bool compute_grid(struct ui *ui, uint32_t *budget)
{
	struct replicas *v = REPLICAS(ui);

	if (!(ui_shows_domains(ui) || ui_explains_domains(ui)) || !v->layout.columns.len)
		return false;
	if (fill_grid_table(ui, budget))
		return true;
	if (!must_wait(ui, ui->m->nshards, *budget))
		requirements_begin(ui);
	if (v->is_outdated) {
		prepare_grid(ui, v->layout.r);
		return true;
	}
	return state_report_work(ui, *budget) || compute_grid_forecasts(ui, budget);
}

static void init_replicas(struct ui *ui)
{
	REPLICAS(ui)->cursor.place = NO_PLACE;
}

static void release_replicas(struct ui *ui)
{
	release_grid_state(REPLICAS(ui));
}

const struct view replicas_view = {
	.size = sizeof(struct replicas),
	.start = init_replicas,
	.release = release_replicas,
	.inherit = inherit_grid,
	.prepare = prepare_grid,
	.untitled = true,
	.draw = draw_grid,
	.work = compute_grid,
	.place = selected_place,
	.go = go_to_place,
	.shard = shard_to_accept,
	.names = &grid_names,
	.move = move_grid_cursor,
	.scroll = scroll_grid,
	.aside = move_grid_cursor_aside,
	.enter = enter_selection,
	.unfold = change_level,
	.back = go_back,
	.aim = show_next_effects,
	.click = click_grid,
	.word = add_grid_key_word,
	.hold = pin_cursor,
	.moved = pin_after_step,
};
