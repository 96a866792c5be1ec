/* ui - creates the explorer, passes events to its views, and does slow work in small steps. */
#include "ui/ui_p.h"

#include <stdlib.h>
#include <string.h>

#include "ui/core/ui_actions_p.h"
#include "ui/view/edit/edit_p.h"
#include "ui/view/view_p.h"

static const struct view no_view = {.size = sizeof(struct list)};

/* A new view needs a file, a row here, and an id in views_p.h. */
static const struct view *const views[VIEWS] = {
	[VIEW_DOMAINS] = &no_view,        [VIEW_SHARDS] = &shards_view,
	[VIEW_DETAILS] = &details_view,   [VIEW_TIMELINE] = &timeline_view,
	[VIEW_HELP] = &help_view,         [VIEW_WORST] = &worst_view,
	[VIEW_SQL] = &sql_view,           [VIEW_SESSIONS] = &sessions_view,
	[VIEW_SERVICES] = &services_view, [VIEW_MAP] = &map_view,
	[VIEW_LESSON] = &lesson_view,     [VIEW_STAGE] = &stage_view,
	[VIEW_SUGGEST] = &suggest_view,
	[VIEW_TOGETHER] = &together_view, [VIEW_REVIVE] = &revive_view,
	[VIEW_SAVE] = &save_view,         [VIEW_REPLICAS] = &replicas_view,
};

/* ---- creating and freeing a ui ---- */

struct ui *ui_new(struct state *s, const struct ui_options *options)
{
	struct ui *ui = xcalloc(1, sizeof(*ui));

	ui->state = s;
	ui->m = engine_model(state_engine(s));
	ui->name = xstrdup(options->name ? options->name : "");
	ui->live = options->live;
	ui->exports = options->exports ? xstrdup(options->exports) : NULL;
	ui->manifests = options->manifests;
	ui->nodes = options->nodes ? xstrdup(options->nodes) : NULL;
	ui->assumptions = xstrdup(options->assumptions ? options->assumptions : "");
	ui->session = options->session;
	ui->edits.editor = options->editor;
	ui->ascii = options->ascii;
	ui->typed = options->typed;
	ui->page = options->page;
	ui->touch = options->touch;
	ui->journal = options->journal;
	ui->next_lesson = options->next_lesson ? xstrdup(options->next_lesson) : NULL;
	ui->next_title = options->next_title ? ui_clean(options->next_title) : NULL;
	ui->w = options->w ? options->w : 80;
	ui->h = options->h ? options->h : 24;
	ui->open = ui->previous_view = VIEW_NONE;
	ui->mapped = NO_SHARD;
	ui->acted_on = NO_PLACE;
	ui->views = views;
	ui->commands = options->commands ? options->commands : ui_commands;
	ui->prompt_keys = prompt_keys;
	key_names_init(ui);
	current_init(ui);
	prompt_start(ui);
	step_history_start(ui);
	ui->requirements.checker = options->checker;
	ui->requirements.progress = options->checker.find ? CHECK_WANTED : CHECK_NONE;
	for (int i = 0; i < VIEWS; i++)
		ui->own[i] = xcalloc(1, views[i]->size);
	for (int i = 0; i < VIEWS; i++)
		if (views[i]->start)
			views[i]->start(ui);
	ui->domains = VIEW_MAP;
	ui->prefers_replicas = options->replicas || options->checker.is_grader;
	domain_view_fit(ui);
	ui_prepare_frame(ui);
	return ui;
}

void ui_free(struct ui *ui)
{
	if (!ui)
		return;
	for (enum view_id i = 0; i < VIEWS; i++) {
		ui_release_view(ui, i);
		background_query_end(&ui->queries[i]);
	}
	move_release(ui);
	edits_release(ui);
	key_names_release(ui);
	current_release(ui);
	forecasts_release(ui);
	selected_step_release(ui);
	lines_release(&ui->sentences);
	requirements_release(ui);
	prompt_release(ui);
	step_results_release(ui);
	step_history_release(ui);
	actions_clear_question(ui);
	sb_release(&ui->message);
	sb_release(&ui->notice);
	state_report_release(ui);
	free_all(ui->marked.at, ui->lasting.searched, ui->wanted_file, ui->next_lesson, ui->next_title,
	         ui->name, ui->exports, ui->nodes, ui->assumptions, ui);
}

const char *ui_wanted_file(const struct ui *ui)
{
	return ui->wanted_file;
}

void ui_add_branch(struct ui *ui, const struct step *steps, size_t n)
{
	step_history_plan(ui, steps, n);
}

void ui_open_lesson(struct ui *ui, const struct ui *before)
{
	ui_toggle(ui, VIEW_LESSON);
	lesson_set_start(ui);
	if (before && before->open == VIEW_STAGE)
		ui_toggle(ui, VIEW_STAGE);
	ui_prepare_frame(ui);
}

void ui_begin_presentation(struct ui *ui)
{
	ui_toggle(ui, VIEW_STAGE);
	ui_prepare_frame(ui);
}

/* ---- events ---- */

/* Returns whether keys answer a question or go to the prompt. */
static bool is_typing(const struct ui *ui)
{
	return prompt_is_open(ui) || ui_is_asking(ui);
}

/* The list of shards is filtered while the user types. Closing the prompt removes the filter. */
static void filter_while_typing(struct ui *ui)
{
	const char *text = prompt_text(ui, PROMPT_FILTER);

	shards_set_filter(ui, text ? text : "");
}

static void clear_messages(struct ui *ui)
{
	sb_clear(&ui->message);
	sb_clear(&ui->notice);
	free(ui->wanted_file);
	ui->wanted_file = NULL;
	if (ui->views[ui->subject]->watched)
		ui->views[ui->subject]->watched(ui, true);
}

/* While the question about saving is open, the text above it can be scrolled. */
static bool scrolls_offer(const struct ui *ui, const struct ui_command *c)
{
	static const char *const names[] = {"up", "down", "page-up", "page-down", "first", "last"};

	for (size_t i = 0; c && ui->open == VIEW_SAVE && i < COUNT_OF(names); i++)
		if (!strcmp(c->name, names[i]))
			return true;
	return false;
}

static void answer_question(struct ui *ui, int32_t key)
{
	bool asks_to_leave = ui->edits.confirmed == UI_QUIT;
	/* a screen that is too small shows no other question */
	bool yes = (key == 'y' || key == 'Y') && (ui->layout.kind != LAYOUT_TINY || asks_to_leave);

	sb_clear(&ui->message);
	sb_clear(&ui->notice);
	if (ui->edits.confirmed != UI_GO_ON)
		edits_answer(ui, yes);
	else
		actions_answer(ui, yes);
	if (key != K_CTRL('c'))
		return;
	ui->effect = UI_QUIT;
	if (!asks_to_leave)
		edits_ask_before_leaving(ui);
}

static bool works_on_all_slides(const struct ui_command *c)
{
	static const char *const names[] = {"undo", "redo", "notes", "back", "redraw", "suspend"};

	ARRAY_EACH(name, names, COUNT_OF(names))
		if (c && !strcmp(c->name, *name))
			return true;
	return false;
}

/* Slides borrow those keys only if they don't use them, so that custom keys never conflict. */
static const struct ui_command *find_command_of_key(const struct ui *ui, int32_t key)
{
	const struct ui_command *c = ui_command_for(ui, ui_mode(ui), key);

	if (presentation_has_explorer_keys(ui))
		return ui_command_for(ui, MODE_DOMAINS, key);
	if (c || !(ui_mode(ui) & MODE_SLIDES))
		return c;
	c = ui_command_for(ui, MODE_DOMAINS | MODE_STAGE, key);
	return works_on_all_slides(c) ? c : NULL;
}

/* The slides of a scenario give way to any command that needs the explorer. */
static void leave_scenario_for(struct ui *ui, const struct ui_command *c)
{
	if (!presentation_has_explorer_keys(ui) || works_on_all_slides(c))
		return;
	ui_close(ui);
	ui_prepare_frame(ui);
}

static void handle_key(struct ui *ui, const struct event *ev)
{
	int32_t key = ev->key;

	if (key == ':') /* the teacher goes on with the detour */
		lesson_end_write(ui);
	leave_scenario_for(ui, find_command_of_key(ui, key));
	const struct ui_command *c = find_command_of_key(ui, key == '\n' ? K_ENTER : key);
	/* a key that is held down must not kill and heal a domain in turn */
	if (ev->held && !is_typing(ui) && c && ui_marks_domains(c))
		return;
	clear_messages(ui);
	if (prompt_is_open(ui)) {
		CLEANUP(free_pointer) char *text;
		enum prompt_kind kind = prompt_key(ui, key, &text);

		if (text)
			prompt_run(ui, kind, text);
		else if (kind == PROMPT_FILTER)
			filter_while_typing(ui);
		return;
	}
	if (!c) {
		c = ui_go_to_grid_for(ui, key);
		if (c)
			ui_prepare_frame(ui);
	}
	if (c)
		ui_run_command(ui, c, c->keys[0] == K_DIGIT ? key - '0' : c->with);
	else
		ui_report_unused_key(ui, key);
}

/* Returns the open view, or the panel at this cell, or VIEW_NONE. */
static enum view_id view_at(const struct ui *ui, int x, int y)
{
	int i = 0;

	if (ui->open != VIEW_NONE)
		return ui->open;
	while (i < PANELS && !rect_contains(ui->layout.panel[i], x, y))
		i++;
	return i < PANELS ? (enum view_id)i : VIEW_NONE;
}

static void run_command_here(struct ui *ui, const struct ui_command *c)
{
	leave_scenario_for(ui, c);
	const unsigned borrowed = works_on_all_slides(c) ? MODE_SLIDES : 0;

	if (c && ((c->modes | borrowed) & ui_mode(ui)))
		ui_run_command(ui, c, c->with);
}

/* Selects the item at the click. A double click, or a tap on the selected item, opens it. */
static void select_at(struct ui *ui, const struct event *ev, unsigned link)
{
	enum view_id panel = view_at(ui, ev->x, ev->y);
	bool was_in_front = ui->open != VIEW_NONE || ui->focus == panel, hit = false;

	if (panel == VIEW_NONE)
		return;
	if (!was_in_front)
		ui_focus(ui, panel);
	const struct view *v = ui_front(ui);
	struct list *l = ui_front_list(ui);
	size_t before = l->cur;
	place_id selected = ui_place(ui);
	const struct service_row *service = map_selected_service(ui);

	if (v->click && !ev->twice) {
		hit = v->click(ui, ev->x, ev->y);
	} else if (link >= LINK_ROW && l->top + link - LINK_ROW < l->n) {
		list_go(l, l->top + link - LINK_ROW);
		hit = true;
	}
	bool is_same = l->cur == before && ui_place(ui) == selected &&
	               map_selected_service(ui) == service;

	if (ev->twice || (ev->tap && hit && was_in_front && is_same))
		run_command_here(ui, ui_command_named(ui, "enter"));
}

static void handle_click(struct ui *ui, const struct event *ev)
{
	struct rect screen = {0, 0, ui->w, ui->h};
	CLEANUP(grid_release) struct grid g = {.w = 0};

	if (prompt_is_open(ui))
		return;
	grid_init(&g, ui->ascii);
	ui_view(ui, &g); /* links aren't stored, so the frame is drawn again */
	unsigned link = rect_contains(screen, ev->x, ev->y) ? grid_at(&g, ev->x, ev->y)->link : 0;
	if (link == LINK_YES || link == LINK_NO)
		answer_question(ui, link == LINK_YES ? 'y' : 'n');
	if (link == LINK_YES || link == LINK_NO || ui_is_asking(ui))
		return;
	clear_messages(ui);
	if (move_is_pending(ui) && ui->open == VIEW_NONE && (!link || link >= LINK_ORDER)) {
		move_click(ui, ev->x);
	} else if (!link || link >= LINK_ROW) {
		select_at(ui, ev, link);
		move_press(ui, ev->x, ev->y);
	} else if (link >= LINK_STEP) {
		size_t step = link - LINK_STEP;

		ui_focus(ui, VIEW_TIMELINE);
		timeline_select(ui, step ? ui->history.line.at[step - 1] : START);
	} else if (link >= LINK_ANSWER) {
		lesson_follow_link(ui, link);
	} else if (link >= LINK_ORDER) {
		shards_order_by(ui, (enum shard_order)(link - LINK_ORDER));
	} else if (link >= LINK_LEAVE) {
		ui_close(ui);
		run_command_here(ui, &ui->commands[link - LINK_LEAVE]);
	} else {
		run_command_here(ui, &ui->commands[link - LINK_COMMAND]);
	}
}

/* Scrolls the list, or moves the selection if the view has no rows. */
static void handle_wheel(struct ui *ui, const struct event *ev)
{
	enum view_id at = view_at(ui, ev->x, ev->y);

	if (at == VIEW_NONE)
		return;
	const struct view *v = ui->views[ui_in_panel(ui, at)];

	if (v == &map_view)
		map_turn_wheel(ui, ev->x, ev->y, ev->delta);
	else if (v->scroll)
		v->scroll(ui, ev->delta);
	else if (v->move && ui_list(ui, at)->rows < 2)
		v->move(ui, ev->delta < 0 ? -1 : 1);
	else
		list_scroll(ui_list(ui, at), ev->delta);
}

/* Opens the result of an SQL query unless the user is busy with something else. */
static void open_sql_result(struct ui *ui)
{
	if (!is_typing(ui) && (ui->open == VIEW_NONE || ui->open == VIEW_SQL) &&
	    sql_view_take_result(ui))
		ui->open = VIEW_SQL;
}

/* An event acts on the row that a search selects, even if it arrives before. */
static void finish_search(struct ui *ui)
{
	if (!ui->search.names)
		return;
	search_stop(ui);
	ui_prepare_frame(ui);
}

static void handle_resize(struct ui *ui, const struct event *ev)
{
	ui->w = least(larger(ev->x, 1), UI_MAX_W);
	ui->h = least(larger(ev->y, 1), UI_MAX_H);
	if (ev->x > UI_MAX_W || ev->y > UI_MAX_H)
		ui_say(ui, "of %dx%d cells, %dx%d are used: more than can be read", ev->x, ev->y, ui->w,
		       ui->h);
	domain_view_fit(ui);
	if (ui->domains != VIEW_REPLICAS)
		move_release(ui);
}

static void handle_key_on_tiny_screen(struct ui *ui, int32_t key)
{
	if (key == 'q' || key == K_CTRL('c'))
		ui->effect = UI_QUIT;
	else if (key == K_CTRL('z'))
		ui->effect = UI_SUSPEND;
}

static void handle_paste(struct ui *ui, const char *text)
{
	if (prompt_is_open(ui))
		prompt_paste(ui, text);
	if (prompt_text(ui, PROMPT_FILTER))
		filter_while_typing(ui);
	else if (!prompt_is_open(ui))
		ui_say(ui, "you can only paste at a prompt: %s opens one", ui_key(ui, "prompt"));
}

static void handle_event(struct ui *ui, const struct event *ev)
{
	if (ev->kind == EVENT_RESIZE)
		handle_resize(ui, ev);
	else if (ui->layout.kind == LAYOUT_TINY)
		handle_key_on_tiny_screen(ui, ev->kind == EVENT_KEY ? ev->key : 0);
	else if (ev->kind == EVENT_KEY)
		handle_key(ui, ev);
	else if (ev->kind == EVENT_PASTE)
		handle_paste(ui, ev->text);
	else if (ev->kind == EVENT_CLICK)
		handle_click(ui, ev);
	else if (ev->kind == EVENT_DRAG || ev->kind == EVENT_RELEASE)
		move_drag(ui, ev->x, ev->kind == EVENT_RELEASE);
	else if (!move_is_pending(ui) || ui->open != VIEW_NONE)
		handle_wheel(ui, ev);
}

static bool is_answer(const struct ui *ui, const struct event *ev)
{
	if (ev->kind != EVENT_KEY || !ui_is_asking(ui))
		return false;
	return !scrolls_offer(ui, ui_command_for(ui, ui_mode(ui), ev->key));
}

enum ui_effect ui_update(struct ui *ui, const struct event *ev)
{
	bool was_asking = ui_is_asking(ui);

	ui->effect = UI_GO_ON;
	if (ev->kind != EVENT_RESIZE)
		finish_search(ui);
	if (is_answer(ui, ev))
		answer_question(ui, ev->key);
	else
		handle_event(ui, ev);
	if (!was_asking)
		edits_ask_before_leaving(ui);
	open_sql_result(ui);
	ui_prepare_frame(ui);
	return ui->effect == UI_GO_ON ? ui_request_placement(ui) : ui->effect;
}

/* ---- background work ---- */

/* Priority: the open view, then panels on the screen. */
static bool work_on_views(struct ui *ui, uint32_t *budget)
{
	bool more = ui->open != VIEW_NONE && ui->views[ui->open]->work &&
	            ui->views[ui->open]->work(ui, budget);

	for (int i = 0; !more && i < PANELS; i++) {
		const struct view *v = ui->views[ui_in_panel(ui, (enum view_id)i)];

		more = (v->unseen || ui->layout.panel[i].h) && v->work && v->work(ui, budget);
	}
	return more;
}

/* The key has its picture first. A match that is found later is shown at once. */
static bool work_on_search(struct ui *ui, uint32_t *budget)
{
	const bool had_match = ui->search.nmatches > 0;

	if (!ui->search.names)
		return false;
	if (must_wait(ui, ui->search.left, *budget))
		return false;
	const bool more = search_work(ui, budget);
	if (!more || (ui->search.nmatches && !had_match))
		ui_prepare_frame(ui);
	return more;
}

/* The headline waits for them in every view. Once they are known, the views may have more to do. */
static bool work_on_doubts(struct ui *ui, uint32_t budget)
{
	if (!awaits_doubts(ui))
		return false;
	if (state_report_work(ui, budget))
		return true;
	if (ui->report.is_complete)
		ui_prepare_frame(ui);
	return ui->report.is_complete;
}

#define QUERY_WAIT_MS 4 /* ms to wait for a background query if there is nothing else to do */

static bool shows_fixes(const struct ui *ui)
{
	if (ui->lasting.forecasts_hidden || ui->open != VIEW_NONE || move_is_pending(ui))
		return false;
	if (ui_shows_grid(ui))
		return grid_is_row_selected(ui);
	if (ui_shows_domains(ui) && map_selected_service(ui))
		return true;
	return layout_has(&ui->layout, VIEW_DETAILS) && ui->topic <= ABOUT_PROBLEMS;
}

/* Collects results of background queries. Waits for them only if there is nothing else to do. */
static bool wait_for_answers(struct ui *ui, bool idle)
{
	bool more = move_work(ui, idle ? QUERY_WAIT_MS : 0);

	for (int i = 0; i < VIEWS; i++)
		more = background_query_wait(ui, &ui->queries[i], idle && !more ? QUERY_WAIT_MS : 0) ||
		       more;
	if (idle)
		requirements_begin(ui);
	more = fixes_work(ui, idle && shows_fixes(ui), idle && !more ? QUERY_WAIT_MS : 0) || more;
	return requirements_wait(ui, idle && !more ? QUERY_WAIT_MS : 0) || more;
}

bool ui_work(struct ui *ui, uint32_t budget)
{
	bool more = work_on_search(ui, &budget) || forecasts_work_on_selection(ui, &budget) ||
	            work_on_views(ui, &budget) || work_on_doubts(ui, budget);

	if (!more && !ui->is_urgent) /* no view waits for the rest of its forecasts */
		background_query_end(&ui->forecasts.query);
	if (!ui->is_urgent) /* builds the index once, so that the first step needn't wait for it */
		model_shards_on(ui->m);
	more = wait_for_answers(ui, !more) || more;
	sql_view_update(ui);
	open_sql_result(ui);
	if (more)
		return true;
	/* with the results, another row may be selected, whose effects aren't known yet */
	ui_prepare_frame(ui);
	return awaits_selection_forecast(ui);
}

bool ui_work_urgently(struct ui *ui, uint32_t budget)
{
	ui->is_urgent = true;
	ui->postponed = false;
	bool more = ui_work(ui, budget);
	ui->is_urgent = false;
	return more || ui->postponed;
}
