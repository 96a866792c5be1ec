/*
 * commands - all commands and their keys. One table is used for dispatch, the key bar, the help,
 * names at the prompt, and the documentation.
 */
#include "ui/ui_p.h"

#include <stdlib.h>
#include <string.h>

#include "ui/core/ui_actions_p.h"
#include "ui/view/edit/edit_p.h"
#include "ui/view/view_p.h"

/* ---- moving the selection ---- */

static void run_move(struct ui *ui, int by)
{
	if (ui_front(ui)->move)
		ui_front(ui)->move(ui, by);
	else if (ui_front(ui)->scrolls)
		list_scroll(ui_front_list(ui), by);
	else
		list_move(ui_front_list(ui), by);
}

static void run_page(struct ui *ui, int by)
{
	const int rows = larger((int)ui_front_list(ui)->rows - 1, 1);

	if (ui_front(ui)->scroll)
		ui_front(ui)->scroll(ui, by * rows);
	else
		run_move(ui, by * rows);
}

static void run_more(struct ui *ui)
{
	if (ui->open == VIEW_HELP)
		run_page(ui, 1);
	else
		ui->table_pane.page++;
}

static void run_first_or_last(struct ui *ui, int by)
{
	/* the grid and the map have more than the rows of their list */
	run_move(ui, by * (ui_shows_domains(ui) ? TO_THE_END : (int)ui_front_list(ui)->n));
}

/*
 * If the open view has no left and right, the command applies to the domains. This happens when it
 * is typed by name.
 */
static void run_sideways(struct ui *ui, int by)
{
	const struct view *v = ui_front(ui)->aside ? ui_front(ui) : ui->views[ui->domains];

	v->aside(ui, by);
}

static void run_enter(struct ui *ui)
{
	ui_front(ui)->enter(ui);
}

static void run_unfold(struct ui *ui, int all)
{
	const struct view *v = ui_front(ui)->unfold ? ui_front(ui) : ui->views[ui->domains];

	v->unfold(ui, all);
}

static void run_mark(struct ui *ui)
{
	place_id p = ui_place_in(ui, VIEW_DOMAINS);
	size_t before = ui->marked.len;

	VEC_KEEP(marked, &ui->marked, *marked != p);
	if (ui->marked.len == before && p != NO_PLACE)
		vec_push(&ui->marked, p);
}

/* ---- panels and views over them ---- */

static void run_panel(struct ui *ui, int panel)
{
	ui_close(ui);
	ui_focus(ui, (enum view_id)panel);
}

static void show_domains_as(struct ui *ui, enum view_id view)
{
	place_id at = ui_place_in(ui, VIEW_DOMAINS);

	if (view == ui->domains)
		return;
	ui->domains = view;
	if (view == VIEW_MAP) {
		map_open(ui, at);
		MAP(ui)->has_moved = grid_has_moved_since_step(ui);
		MAP(ui)->is_pinned = grid_was_used(ui) || ui->domain_view_chosen;
		return;
	}
	replicas_update(ui);
	if (at != NO_PLACE && MAP(ui)->is_pinned)
		grid_take_selection(ui, at, MAP(ui)->has_moved);
}

/* Returns the first view, which "back" leads to on a touch screen. */
static enum view_id home_view(const struct ui *ui)
{
	return ui->prefers_replicas && ui->w >= GRID_W ? VIEW_REPLICAS : VIEW_MAP;
}

void domain_view_fit(struct ui *ui)
{
	if (!ui->domain_view_chosen)
		show_domains_as(ui, home_view(ui));
}

static void show_domains(struct ui *ui, enum view_id as)
{
	ui_close(ui);
	ui->domain_view_chosen = true;
	show_domains_as(ui, as);
	ui_focus(ui, VIEW_DOMAINS);
}

/*
 * From a shard, the map shows its replicas. From other views, only if the user has selected the
 * shard: the first one is selected by itself.
 */
static void run_domain_view(struct ui *ui, int as)
{
	const struct list *shards = ui->own[VIEW_SHARDS];
	bool is_at_shard = ui->open == VIEW_NONE && ui->topic == ABOUT_SELECTION;
	bool from_shard = as == VIEW_MAP && ui->subject == VIEW_SHARDS &&
	                  (shards->chosen || is_at_shard);

	show_domains(ui, (enum view_id)as);
	ui->lasting.grid_mode = GRID_REPLICAS;
	if (from_shard)
		map_show_selected_shard(ui);
	else if (as == VIEW_MAP)
		map_show_service(ui, NO_SERVICE);
}

static void run_domains(struct ui *ui)
{
	show_domains(ui, VIEW_MAP);
	map_show_service(ui, NO_SERVICE);
}

/* The second time, the key shows the replicas again. */
static void run_matrix(struct ui *ui)
{
	const bool is_shown = ui_shows_grid(ui) && ui->lasting.grid_mode == GRID_MATRIX;

	if (is_hidden_by_quiz(ui, "the matrix"))
		return;
	show_domains(ui, VIEW_REPLICAS);
	ui->lasting.grid_mode = is_shown ? GRID_REPLICAS : GRID_MATRIX;
}

static void leave_details(struct ui *ui)
{
	const bool skips_list = ui->details_from == VIEW_SHARDS && shards_are_skipped(ui);

	ui_focus(ui, ui->details_from);
	if (skips_list)
		ui->views[VIEW_SHARDS]->back(ui);
}

static void run_problems(struct ui *ui)
{
	if (ui_explains_domains(ui))
		leave_details(ui);
	else
		ui_open_details(ui, ui->topic == ABOUT_STEP ? ABOUT_STEP : ABOUT_PROBLEMS);
}

static bool shows_file(const struct ui *ui)
{
	return ui->open == VIEW_NONE && ui->topic == ABOUT_FILE;
}

static void run_about(struct ui *ui)
{
	if (shows_file(ui))
		leave_details(ui);
	else if (has_description(ui))
		ui_open_details(ui, ABOUT_FILE);
	else
		ui_say(ui, "The file has no description: its key 'about' would be shown here.");
}

const struct tab tabs[TABS] = {
	{VIEW_MAP, "map", "Map"},
	{VIEW_REPLICAS, "replicas", "Replicas"},
	{VIEW_SHARDS, "groups", "Shards"},
	{VIEW_TIMELINE, "timeline", "Timeline"},
};

enum view_id ui_open_tab(const struct ui *ui)
{
	const enum view_id shown = ui_front_id(ui);

	if (shown != VIEW_DETAILS)
		return shown;
	if (ui->details_from == VIEW_SHARDS && shards_are_skipped(ui))
		return ui->domains;
	return ui_in_panel(ui, ui->details_from);
}

/* Services has no tab, and counts as being after the grid. */
static void run_next_tab(struct ui *ui, int by)
{
	enum view_id now = ui_open_tab(ui);
	size_t i = 0;

	ui->views[ui->domains]->hold(ui);
	if (now == VIEW_SERVICES)
		now = by > 0 ? VIEW_REPLICAS : VIEW_SHARDS;
	while (i + 1 < TABS && tabs[i].view != now)
		i++;
	enum view_id next = tabs[(i + TABS + (size_t)by) % TABS].view;
	if (next == VIEW_MAP || next == VIEW_REPLICAS)
		show_domains(ui, next);
	else
		run_panel(ui, (int)next);
}

static void run_next_effects(struct ui *ui)
{
	if (ui_front(ui)->aim)
		ui_front(ui)->aim(ui);
	else
		ui_say(ui, "This works in the lists of %s, %s and %s.",
		       ui_key(ui, "hurts"), ui_key(ui, "together"), ui_key(ui, "matrix"));
}

/* Opens the lesson in the mode that the class has left. */
static void run_lesson(struct ui *ui)
{
	ui_toggle(ui, VIEW_LESSON);
	if (ui->open == VIEW_LESSON && ui->lasting.lesson.was_presented)
		ui_toggle(ui, VIEW_STAGE);
	ui->lasting.lesson.was_presented = false;
}

/* Goes back one level: stops a query, leaves the open view, or removes marks. */
static void run_back(struct ui *ui)
{
	if (sql_view_stop(ui))
		ui_say(ui, "The query was stopped.");
	else if ((ui_front(ui)->back && ui_front(ui)->back(ui)) || ui_close(ui))
		return;
	else if (ui->focus == VIEW_DETAILS)
		leave_details(ui);
	else if (ui->marked.len)
		vec_clear(&ui->marked);
	else if (ui->focus != ui->subject)
		ui_focus(ui, ui->subject);
	else if (lesson_is_start(ui))
		run_lesson(ui);
	else if (ui->touch)
		show_domains(ui, home_view(ui));
}

static bool is_on_map(const struct ui *ui)
{
	return ui->focus == VIEW_DOMAINS && ui->domains == VIEW_MAP;
}

bool ui_can_leave(const struct ui *ui)
{
	if (lesson_is_start(ui))
		return !lesson_is_on_first_slide(ui);
	return ui_is_asking(ui) || prompt_is_open(ui) || ui->open != VIEW_NONE || ui->marked.len ||
	       move_is_pending(ui) || ui->focus != ui->subject ||
	       (ui->focus == VIEW_SHARDS && shards_are_filtered(ui)) ||
	       (ui_shows_grid(ui) && (grid_is_zoomed(ui) || ui->lasting.grid_mode != GRID_REPLICAS)) ||
	       (is_on_map(ui) && (map_has_subject(ui) || MAP(ui)->view.top != ROOT));
}

bool ui_can_go_back(const struct ui *ui)
{
	bool is_home = ui->focus == VIEW_DOMAINS && ui->domains == home_view(ui);

	return ui_can_leave(ui) || (ui->touch && !is_home && !lesson_is_start(ui));
}

static void run_quit(struct ui *ui)
{
	if (shows_file(ui))
		leave_details(ui);
	else if (!ui_close(ui))
		ui->effect = UI_QUIT;
}

static void run_effect(struct ui *ui, int effect)
{
	ui->effect = (enum ui_effect)effect;
}

/* The members that are missing in the exports are forgotten when these are read again. */
static void run_forget(struct ui *ui)
{
	ui->forgets = true;
	ui->effect = UI_RELOAD;
}

bool ui_take_forget(struct ui *ui)
{
	bool forgets = ui->forgets;

	ui->forgets = false;
	return forgets;
}

static void run_copy(struct ui *ui)
{
	CLEANUP(sb_release) struct strbuf line = {0};

	if (!ui_check_state_command(ui))
		return;
	sb_add_state_command(&line, ui);
	if (ui->live && !ui->exports)
		ui_say(ui, "Copied. Its files are temporary, so put in your own exports: %s",
		       sb_text(&line));
	else
		ui_say(ui, "%s   (sent to the terminal's clipboard)", sb_text(&line));
	ui->effect = UI_COPY;
}

/* ---- changing the simulated state ---- */

bool ui_marks_domains(const struct ui_command *c)
{
	return c->run_with == actions_toggle || c->run == actions_cut || c->run == actions_heal;
}

static void run_turn_slide(struct ui *ui, int by)
{
	if (ui->open == VIEW_STAGE)
		presentation_turn(ui, by);
	else
		lesson_turn(ui, by);
}

static void run_undo(struct ui *ui)
{
	if (ui_mode(ui) & MODE_SLIDES)
		run_turn_slide(ui, -1);
	else if (!edits_undo(ui))
		actions_undo(ui);
}

static void run_redo(struct ui *ui)
{
	if (ui_mode(ui) & MODE_SLIDES)
		run_turn_slide(ui, 1);
	else if (!edits_redo(ui) && !lesson_ask_next(ui))
		actions_redo(ui);
}

/* Leaves the presentation and its lesson. */
static void run_try(struct ui *ui)
{
	if (lesson_is_shown(ui))
		ui->lasting.lesson.was_presented = ui->open == VIEW_STAGE;
	if (ui->open == VIEW_STAGE)
		ui_close(ui);
	if (ui->open == VIEW_LESSON)
		ui_toggle(ui, VIEW_LESSON);
}

/* Votes belong to a row of answers, which the presentation doesn't show. */
static void run_votes(struct ui *ui, int digit)
{
	if (ui->open == VIEW_STAGE && lesson_is_asking(ui))
		ui_close(ui);
	if (ui->open == VIEW_LESSON)
		lesson_type_votes(ui, digit);
	else
		ui_report_unused_key(ui, '0' + digit);
}

/* ---- prompts ---- */

static void run_prompt(struct ui *ui, int kind)
{
	if (kind == PROMPT_FILTER)
		run_panel(ui, VIEW_SHARDS);
	else if (kind == PROMPT_ACTION && ui->open == VIEW_SUGGEST) /* a step would outdate them */
		ui_close(ui);
	prompt_open(ui, (enum prompt_kind)kind, "");
}

static void run_name(struct ui *ui)
{
	if (ui->journal)
		prompt_open(ui, PROMPT_NAME, "");
	else
		ui_say(ui, "This session is not saved, so it can't have a name.");
}

/* ---- the table of commands ---- */

enum {
	MODE_ACTIONS = MODE_DOMAINS | MODE_DETAILS | MODE_WORST,
	MODE_VIEWS = MODE_ALL & ~MODE_SLIDES, /* in lessons, digits enter votes */
	MODE_TABLES = MODE_SERVICES | MODE_WORST | MODE_TOGETHER | MODE_REVIVE | MODE_SUGGEST |
	              MODE_SESSIONS | MODE_SQL,
	MODE_LISTS = MODE_PANELS | MODE_HELP | MODE_TABLES, /* with names to search */
	/* views of the current state */
	MODE_STATE = MODE_PANELS | MODE_WORST | MODE_TOGETHER | MODE_SERVICES | MODE_REVIVE,
};

/* Lowercase keys only look. Uppercase keys change the simulated state. */
const struct ui_command ui_commands[] = {
	{"toggle-kill",
     MODE_ACTIONS | MODE_STAGE,
     {'K'},
     "kill the selected domain; again: heal it",
     .run_with = actions_toggle,
     VERB_KILL},
	{"toggle-drain",
     MODE_ACTIONS | MODE_STAGE,
     {'D'},
     "drain it: an orderly shutdown, no replica moves",
     .run_with = actions_toggle,
     VERB_DRAIN},
	{"toggle-cut",
     MODE_ACTIONS | MODE_STAGE,
     {'X'},
     "cut it off; 2 marked: cut them from each other",
     .run = actions_cut},
	{"toggle-slow",
     MODE_ACTIONS,
     {'Z'},
     "slow it down by 200 ms; again: as fast as before",
     .run = actions_slow},
	{"restore",
     MODE_ACTIONS | MODE_SHARDS,
     {'R'},
     "heal the selected domain; on a shard, its failed replicas",
     .run = actions_heal},
	{"pass-time",
     MODE_STATE,
     {'T'},
     "let time pass: systems replace lost replicas",
     .run = actions_repair},
	{"accept-group",
     MODE_DOMAINS | MODE_SHARDS | MODE_DETAILS,
     {'A'},
     "take the next step: promote, restore or force",
     .run = actions_accept},
	{"suggest",
     MODE_PANELS | MODE_SERVICES | MODE_SUGGEST | MODE_WORST,
     {'S'},
     "what should change, to meet requirements",
     .run_with = ui_toggle,
     VIEW_SUGGEST},
	{"move",
     MODE_REPLICAS,
     {'M'},
     "pick up the selected replica, and see where it is safe",
     .run_with = move_pick_up,
     PENDING_MOVE},
	{"add-replica",
     MODE_REPLICAS,
     {'+'},
     "add a replica to the selected shard",
     .run_with = move_pick_up,
     PENDING_ADD},
	{"remove-replica",
     MODE_REPLICAS,
     {K_DELETE},
     "remove the selected replica",
     .run_with = move_pick_up,
     PENDING_REMOVE},
	{"make-leader",
     MODE_REPLICAS,
     {'L'},
     "make the selected replica the leader",
     .run = make_leader},
	{"save",
     MODE_STATE | MODE_SUGGEST,
     {'E'},
     "save your edits; shows them and asks first",
     .run_with = ui_toggle,
     VIEW_SAVE},
	{"undo", MODE_STATE, {'u', '['}, "undo the last step or edit", .run = run_undo},
	{"redo",
     MODE_STATE,
     {']', K_CTRL('r')},
     "redo it, or take the next step of a scenario",
     .run = run_redo},
	{"branch",
     MODE_TIMELINE,
     {'b'},
     "go to the selected step; your next action starts a branch",
     .run = timeline_branch},
	{"drop-branch",
     MODE_TIMELINE,
     {'x'},
     "delete the branch of the selected step; asks first",
     .run = timeline_drop},
	{"mark", MODE_DOMAINS, {K_SPACE}, "mark several, then act on all in one step", .run = run_mark},
	{"hurts",
     MODE_VIEWS,
     {'w'},
     "worst failures: what does the most damage",
     .run_with = ui_toggle,
     VIEW_WORST},
	{"pairs",
     MODE_WORST,
     {'p'},
     "two failures at once, or single ones again",
     .run = ranking_switch_size},
	{"together",
     MODE_VIEWS,
     {'d'},
     "what can be shut down together",
     .run_with = ui_toggle,
     VIEW_TOGETHER},
	{"revive",
     MODE_VIEWS,
     {'W'},
     "what should come back first after failures",
     .run_with = ui_toggle,
     VIEW_REVIVE},
	{"matrix",
     MODE_VIEWS,
     {'m'},
     "matrix: what each failure would do to each service",
     .run = run_matrix},
	{"rank-by",
     MODE_WORST | MODE_TOGETHER | MODE_MATRIX,
     {'t'},
     "only effects on writes, on reads, on data; then all",
     .run = run_next_effects},
	{"next-slide",
     MODE_SLIDES,
     {K_SPACE, K_PAGE_DOWN},
     "the answer, or the next slide or step",
     .run_with = run_turn_slide,
     1},
	{"go-on", MODE_SLIDES, {K_ENTER}, "the same", .run_with = run_turn_slide, 1},
	{"slide-before",
     MODE_SLIDES,
     {K_PAGE_UP},
     "the previous slide or step",
     .run_with = run_turn_slide,
     -1},
	{"answer",
     MODE_LESSON,
     {K_RIGHT, 'l'},
     "next answer for the selected service",
     .run_with = run_sideways,
     1},
	{"answer-before", MODE_LESSON, {K_LEFT, 'h'}, "previous answer", .run_with = run_sideways, -1},
	{"hands",
     MODE_SLIDES,
     {K_DIGIT},
     "votes of the audience for this answer",
     .run_with = run_votes,
     0},
	{"hint",
     MODE_LESSON,
     {'i'},
     "what the selected service needs to keep running",
     .run = lesson_hint},
	{"black", MODE_STAGE, {'.', 'b'}, "black screen, and back", .run = presentation_toggle_black},
	{"class-black",
     MODE_LESSON,
     {'.', 'b'},
     "black screen for the audience, and back",
     .run = presentation_toggle_black},
	{"notes",
     MODE_STAGE,
     {'n'},
     "notes, and what an operator would be told",
     .run = presentation_toggle_notes},
	{"try",
     MODE_SLIDES,
     {'t'},
     "try it in the explorer; again: back to the lesson",
     .run = run_try},
	{"lesson", MODE_PANELS, {'t'}, "the lesson of this file", .run = run_lesson},
	{"predict",
     MODE_PANELS | MODE_SERVICES,
     {'p'},
     "quiz mode: predict first, then see",
     .run = lesson_toggle_quiz},
	{"present",
     MODE_PANELS | MODE_SERVICES | MODE_SLIDES,
     {'P'},
     "presentation mode: slides for an audience",
     .run_with = ui_toggle,
     VIEW_STAGE},
	{"search",
     MODE_LISTS,
     {'/'},
     "find a name in the current list; in help, a word",
     .run_with = run_prompt,
     PROMPT_SEARCH},
	{"search-next", MODE_LISTS, {'n'}, "next match", .run_with = search_again, 1},
	{"search-previous", MODE_LISTS, {'N'}, "previous match", .run_with = search_again, -1},
	{"filter",
     MODE_STATE | MODE_SUGGEST,
     {'f'},
     "filter shards: stopped orders in:rack-1",
     .run_with = run_prompt,
     PROMPT_FILTER},
	{"prompt",
     MODE_STATE | MODE_SUGGEST,
     {':'},
     "type a command: kill a and drain b",
     .run_with = run_prompt,
     PROMPT_ACTION},
	{"explorations",
     MODE_VIEWS,
     {'o'},
     "open a scenario or a saved session",
     .run_with = ui_toggle,
     VIEW_SESSIONS},
	{"name", MODE_STATE | MODE_SUGGEST, {'s'}, "name this session", .run = run_name},
	{"reload",
     MODE_PANELS | MODE_SUGGEST | MODE_SAVE,
     {'r'},
     "read the file again; your steps stay",
     .run_with = run_effect,
     UI_RELOAD},
	{"forget",
     MODE_PANELS,
     {'F'},
     "forget members of a live cluster that were removed on purpose",
     .run = run_forget},
	{"copy",
     MODE_PANELS,
     {'y'},
     "copy the command line for this state",
     .run = run_copy},
	{"picture",
     MODE_ALL & ~MODE_SLIDES,
     {'Y'},
     "write a picture and its text into files",
     .run_with = run_effect,
     UI_PICTURE},
	{"next-panel", MODE_PANELS | MODE_SERVICES, {K_TAB}, "next view", .run_with = run_next_tab, 1},
	{"previous-panel",
     MODE_PANELS | MODE_SERVICES,
     {K_BACK_TAB},
     "previous view",
     .run_with = run_next_tab,
     -1},
	{"domains", MODE_VIEWS, {'1'}, "Map: the topology, and what runs where", .run = run_domains},
	{"groups", MODE_VIEWS, {'2'}, "Shards: the worst first", .run_with = run_panel, VIEW_SHARDS},
	{"why", MODE_VIEWS, {'3'}, "all problems and weak spots, and why", .run = run_problems},
	{"timeline",
     MODE_VIEWS,
     {'4'},
     "Timeline: your steps, and how long recovery takes",
     .run_with = run_panel,
     VIEW_TIMELINE},
	{"map",
     MODE_VIEWS,
     {'5'},
     "Map; from a shard: its replicas",
     .run_with = run_domain_view,
     VIEW_MAP},
	{"services",
     MODE_VIEWS,
     {'6'},
     "Services: what each service survives",
     .run_with = ui_toggle,
     VIEW_SERVICES},
	{"replicas",
     MODE_VIEWS,
     {'7'},
     "Replicas: where they are, and what has its quorum",
     .run_with = run_domain_view,
     VIEW_REPLICAS},
	{"about",
     MODE_VIEWS,
     {'i'},
     "what the file says about itself and its scenario",
     .run = run_about},
	{"up", MODE_ALL, {K_UP, 'k'}, "up", .run_with = run_move, -1},
	{"down", MODE_ALL, {K_DOWN, 'j'}, "down", .run_with = run_move, 1},
	{"page-up",
     MODE_ALL & ~MODE_SLIDES,
     {K_PAGE_UP, K_CTRL('b'), K_CTRL('u')},
     "one page up",
     .run_with = run_page,
     -1},
	{"page-down",
     MODE_ALL & ~MODE_SLIDES,
     {K_PAGE_DOWN, K_CTRL('f'), K_CTRL('d')},
     "one page down",
     .run_with = run_page,
     1},
	{"more",
     MODE_TABLES | MODE_HELP,
     {K_SPACE},
     "scroll the help, or the text below a list",
     .run = run_more},
	{"first", MODE_ALL, {K_HOME, 'g'}, "to the first one", .run_with = run_first_or_last, -1},
	{"last", MODE_ALL, {K_END, 'G'}, "to the last one", .run_with = run_first_or_last, 1},
	{"fold",
     MODE_DOMAINS | MODE_WORST | MODE_SQL | MODE_TOGETHER | MODE_STAGE,
     {K_LEFT, 'h'},
     "left; fold a domain; in an answer, the level above",
     .run_with = run_sideways,
     -1},
	{"unfold",
     MODE_DOMAINS | MODE_WORST | MODE_SQL | MODE_TOGETHER | MODE_STAGE,
     {K_RIGHT, 'l'},
     "right; open a domain; in an answer, the level below",
     .run_with = run_sideways,
     1},
	{"enter",
     MODE_PANELS | MODE_WORST | MODE_SESSIONS | MODE_SERVICES | MODE_TOGETHER | MODE_SUGGEST |
         MODE_REVIVE,
     {K_ENTER},
     "zoom into a domain; details of a service",
     .run = run_enter},
	{"columns",
     MODE_SHARDS,
     {'v'},
     "more columns: latency, odds of an outage, traffic",
     .run = extra_columns_cycle},
	{"order",
     MODE_SHARDS,
     {'>'},
     "sort: worst first, longest RPO or RTO, as in the file",
     .run = shards_order_next},
	{"show-replicas",
     MODE_MAP,
     {'v'},
     "keep the replicas of a service or shard marked",
     .run = map_show_next},
	{"expand", MODE_DOMAINS, {'e'}, "show smaller domains", .run_with = run_unfold, true},
	{"collapse", MODE_DOMAINS, {'c'}, "show larger domains", .run_with = run_unfold, false},
	{"back", MODE_ALL, {K_ESC, K_BACKSPACE, '-'}, "go back", .run = run_back},
	{"redraw", MODE_ALL, {K_CTRL('l')}, "redraw the screen", .run_with = run_effect, UI_REPAINT},
	{"suspend", MODE_ALL, {K_CTRL('z')}, "suspend the program", .run_with = run_effect, UI_SUSPEND},
	{"help", MODE_ALL, {'?'}, "help", .run_with = ui_toggle, VIEW_HELP},
	{"quit", MODE_ALL, {'q'}, "close the open view; quit", .run = run_quit},
	{"interrupt", MODE_ALL, {K_CTRL('c')}, "quit", .run_with = run_effect, UI_QUIT},
	{.name = NULL},
};

static bool command_accepts_key(const struct ui_command *c, int32_t key)
{
	for (size_t i = 0; i < COUNT_OF(c->keys); i++)
		if (c->keys[i] &&
		    (c->keys[i] == key || (c->keys[i] == K_DIGIT && key >= '0' && key <= '9')))
			return true;
	return false;
}

const struct ui_command *ui_command_for(const struct ui *ui, unsigned mode, int32_t key)
{
	for (const struct ui_command *c = ui->commands; c->name; c++)
		if ((c->modes & mode) && command_accepts_key(c, key))
			return c;
	return NULL;
}

void ui_run_command(struct ui *ui, const struct ui_command *c, int with)
{
	if (move_takes_command(ui, c))
		return;
	if (ui->open == VIEW_STAGE && ui_marks_domains(c))
		presentation_act(ui, c);
	else if (c->run)
		c->run(ui);
	else
		c->run_with(ui, with);
}

const struct ui_command *ui_go_to_grid_for(struct ui *ui, int32_t key)
{
	const struct ui_command *c = ui_command_for(ui, MODE_REPLICAS, key);
	const struct service_row *row = map_selected_service(ui);
	const place_id place = ui_place(ui);
	uint32_t shard = row ? row->shard : NO_SHARD;

	if (ui->subject == VIEW_SHARDS)
		shard = ui_shard_in(ui, VIEW_SHARDS);
	if (ui->open != VIEW_NONE && place != NO_PLACE) /* the list covers the selected shard */
		shard = NO_SHARD;
	if (!c || c->run_with != move_pick_up || !(ui_mode(ui) & MODE_STATE))
		return NULL;
	if (shard == NO_SHARD && place != NO_PLACE && !place_has_replicas(ui->m, place))
		return c; /* it says so */
	run_domain_view(ui, VIEW_REPLICAS);
	if (shard != NO_SHARD && shard_size(ui->m, shard))
		grid_select_replica(ui, shard, shard_places(ui->m, shard)[0]);
	else if (place != NO_PLACE && (grid_is_row_selected(ui) || ui_place(ui) != place))
		ui_go(ui, place);
	return c;
}

/* Views in which a key may work, and the command that leads there. */
static const struct { unsigned mode; const char *where, *by;
} key_places[] = {
	{MODE_PANELS, NULL, "back"},
	{MODE_DOMAINS, "Replicas and Map", "next-panel"},
	{MODE_REPLICAS, "Replicas", "next-panel"},
	{MODE_SHARDS, "Shards", "next-panel"},
	{MODE_MAP, "Map", "next-panel"},
	{MODE_WORST, "Worst failures", "hurts"},
	{MODE_TIMELINE, "Timeline", "next-panel"},
};

void ui_report_unused_key(struct ui *ui, int32_t key)
{
	CLEANUP(sb_release) struct strbuf name = {0};

	sb_add_key(&name, key);
	for (size_t i = 0; i < COUNT_OF(key_places); i++) {
		const struct ui_command *c = ui_command_for(ui, key_places[i].mode & ~ui_mode(ui), key);
		bool leads_there = ui_command_named(ui, key_places[i].by)->modes & ui_mode(ui);

		if (!c || (key_places[i].mode & ~c->modes))
			continue;
		const char *first = ui_key(ui, leads_there ? key_places[i].by : "back");
		if (key_places[i].where)
			ui_say(ui, "%s works in %s: press %s %s.", sb_text(&name), key_places[i].where, first,
			       leads_there ? "to get there" : "first");
		else
			ui_say(ui, "%s doesn't work here: press %s first.", sb_text(&name), first);
		return;
	}
	ui_say(ui, "%s does nothing%s. Press %s for help.", sb_text(&name),
	       ui_command_for(ui, MODE_ALL, key) ? " here" : "", ui_key(ui, "help"));
}

const struct ui_command *ui_command_named(const struct ui *ui, const char *name)
{
	const struct ui_command *c = ui_find_command(ui, name, strlen(name));

	return c || !name[0] || name[1] ? c : ui_command_for(ui, MODE_ALL, name[0]);
}

/* ---- text from the prompt ---- */

static void open_file(struct ui *ui, const char *name)
{
	size_t len;

	name += strspn(name, " ");
	for (len = strlen(name); len && name[len - 1] == ' ';)
		len--;
	free(ui->wanted_file);
	ui->wanted_file = len ? xstrndup(name, len) : NULL;
	if (len)
		ui->effect = UI_OPEN;
	else
		ui_say(ui, "name a file: open cluster.yaml");
}

static void set_filter(struct ui *ui, const char *text)
{
	shards_set_filter(ui, text);
	run_panel(ui, VIEW_SHARDS);
}

/*
 * Ignores spaces at the end, which completion adds. Also accepts how editors and shells save and
 * quit.
 */
static const struct ui_command *find_typed_command(const struct ui *ui, const char *text)
{
	static const char *const quits[] = {"exit", "quit!", "q!", "qa", "wq"};
	size_t len = strlen(text);

	while (len && text[len - 1] == ' ')
		len--;
	CLEANUP(free_pointer) char *name = xstrndup(text, len);
	const struct ui_command *c = ui_command_named(ui, strcmp(name, "w") ? name : "save");
	for (size_t i = 0; !c && i < COUNT_OF(quits); i++)
		if (!strcmp(name, quits[i]))
			c = ui_command_named(ui, "quit");
	return c;
}

static void write_in_lesson(struct ui *ui)
{
	const uint32_t number = grid_write_on_detour(ui);

	if (number)
		lesson_show_write(ui, number);
}

static void run_typed_text(struct ui *ui, const char *text)
{
	const struct ui_command *c = find_typed_command(ui, text);

	if (!*text || move_takes_text(ui, text))
		return;
	if (c)
		ui_run_command(ui, c, c->with);
	else if (is_in_lesson(ui) && (!strcmp(text, "write") || !strcmp(text, "write ")))
		write_in_lesson(ui);
	else if (!strncmp(text, "open ", 5) || !strcmp(text, "open"))
		open_file(ui, text + 4);
	else if (!strncmp(text, "scenario", 8) && (!text[8] || text[8] == ' '))
		session_start_scenario(ui, text + 8 + strspn(text + 8, " "));
	else if (!strncmp(text, "filter ", 7))
		set_filter(ui, text + 7);
	else if (!strncmp(text, "search ", 7))
		search_for(ui, text + 7);
	else if (!strncmp(text, "columns ", 8))
		extra_columns_show(ui, text + 8);
	else if (!strncmp(text, "sql ", 4))
		sql_view_start(ui, text + 4);
	else
		actions_run_text(ui, text);
}

void prompt_run(struct ui *ui, enum prompt_kind kind, const char *text)
{
	if (kind == PROMPT_ACTION)
		run_typed_text(ui, text);
	else if (kind == PROMPT_SEARCH)
		search_for(ui, text);
	else if (kind == PROMPT_NAME)
		session_set_name(ui, text);
	else
		set_filter(ui, text);
}
