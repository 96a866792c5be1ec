/* key_bar - the last row: keys that are useful now in the current view, and what they do. */
#include <string.h>

#include "base/ascii.h"
#include "base/text.h"
#include "model/labels.h"
#include "ui/core/ui_actions_p.h"
#include "ui/ui_p.h"
#include "ui/view/edit/edit_p.h"
#include "ui/view/view_p.h"
#include "words/name_words.h"

/* ---- which keys ---- */

/* Commands of each view, the most useful first. Commands that can't do anything now are skipped. */
static const char *const bars[VIEWS][20] = {
	[VIEW_REPLICAS] = {"toggle-kill", "save", "present", "revive", "rank-by", "back", "redo",
                       "undo", "accept-group", "suggest", "move", "add-replica", "enter",
                       "make-leader", "toggle-cut", "next-panel", "toggle-drain", "hurts",
                       "toggle-slow"},
	[VIEW_MAP] = {"toggle-kill", "toggle-cut", "save", "present", "revive", "back", "redo", "undo",
                  "accept-group", "unfold", "fold", "suggest", "search", "enter", "show-replicas",
                  "next-panel", "toggle-drain", "hurts", "toggle-slow"},
	[VIEW_SHARDS] = {"restore", "accept-group", "map", "filter", "undo", "order", "revive"},
	[VIEW_DETAILS] = {"back", "enter", "revive", "undo", "suggest", "hurts"},
	[VIEW_TIMELINE] = {"enter", "undo", "redo"},
	[VIEW_SERVICES] = {"enter", "suggest", "undo"},
	[VIEW_WORST] = {"toggle-kill", "suggest", "pairs", "rank-by", "undo", "enter"},
	[VIEW_TOGETHER] = {"enter", "rank-by"},
	[VIEW_SUGGEST] = {"enter"},
	[VIEW_REVIVE] = {"enter", "undo"},
	[VIEW_SESSIONS] = {"enter"},
	[VIEW_SAVE] = {"reload"},
	[VIEW_HELP] = {"page-down", "search"},
	[VIEW_LESSON] = {"next-slide", "slide-before", "answer", "try", "hands", "hint", "notes"},
	[VIEW_STAGE] = {"next-slide", "slide-before", "toggle-kill", "black", "notes", "unfold"},
};

static const char *const *keys_in_bar(const struct ui *ui)
{
	static const char *const of_scenario[] = {"redo", "undo", "present", "about", NULL};

	return presentation_has_explorer_keys(ui) ? of_scenario : bars[ui_front_id(ui)];
}

static bool is_selection_down_by_others(const struct ui *ui, enum mark mark)
{
	struct targets targets;

	ui_targets(ui, &targets);
	return are_down_by_others(ui, &targets, mark);
}

static bool can_enter(const struct ui *ui)
{
	if (ui->open == VIEW_SUGGEST)
		return plan_can_be_applied(ui);
	if (open_table(ui))
		return ((const struct list *)ui->own[ui->open])->n > 0; /* each state starts with it */
	if (ui->open == VIEW_NONE && ui->focus == VIEW_DETAILS)
		return ui_place_in(ui, VIEW_DETAILS) != NO_PLACE || count_skipped_shards(ui) > 1;
	return true;
}

static bool is_selection_cut(const struct ui *ui)
{
	struct domain_status status = {.cut = NULL};

	if (ui_place(ui) != NO_PLACE)
		status = domain_status_of(ui, ui_place(ui));
	return status.origin == ORIGIN_OWN && status.cut;
}

/* Returns the command that ends a drain or a cut of the selection, or NULL. */
static const char *find_way_back(const struct ui *ui)
{
	if (!(ui_command_named(ui, "toggle-drain")->modes & ui_mode(ui)) || ui_place(ui) == NO_PLACE ||
	    ui->open == VIEW_STAGE)
		return NULL;
	if (state_mark(ui->state, ui_place(ui)) == MARK_DRAINED)
		return "toggle-drain";
	return is_selection_cut(ui) ? "toggle-cut" : NULL;
}

static bool is_zoomed(const struct ui *ui)
{
	if (ui->domains == VIEW_MAP)
		return MAP(ui)->view.top != ROOT;
	return grid_is_zoomed(ui) || ui->lasting.grid_mode != GRID_REPLICAS;
}

/* Returns whether the command would do something now. */
static bool can_do_something(const struct ui *ui, const char *command)
{
	uint32_t shard = ui_shard_in(ui, VIEW_SHARDS);
	bool has_target = ui->marked.len || ui_place(ui) != NO_PLACE;
	place_id missing;

	if (!ui_offers(ui, command))
		return false;
	if (!strcmp(command, "enter"))
		return can_enter(ui);
	if (ui->open == VIEW_STAGE && (!strcmp(command, "toggle-kill") || !strcmp(command, "unfold")))
		return has_target && !ui->touch;
	if (!strcmp(command, "toggle-kill"))
		return has_target && !(ui->touch && is_selection_down_by_others(ui, MARK_KILLED));
	if (!strcmp(command, "toggle-cut")) /* later, it is only offered to end a cut */
		return has_target && all_is_up(ui) && !ui->touch;
	if (!strcmp(command, "toggle-drain")) {
		enum effect e = actions_would_toggle(ui, VERB_DRAIN);

		return has_target && e == EFFECT_DONE &&
		       !is_selection_down_by_others(ui, MARK_DRAINED);
	}
	if (!strcmp(command, "unfold") || !strcmp(command, "fold"))
		return !ui->touch && MAP(ui)->is_on_services == !strcmp(command, "fold");
	if (!strcmp(command, "search") &&
	    ui_front_id(ui) == VIEW_MAP) /* not all domains are in sight */
		return !ui->touch && ui->m->ndomains > (uint32_t)ui->h;
	if (!strcmp(command, "add-replica"))
		return grid_is_row_selected(ui);
	if (!strcmp(command, "make-leader"))
		return can_make_leader(ui);
	if (!strcmp(command, "toggle-slow")) /* before the first slow domain, it is only in the help */
		return has_target && ui->current.slower;
	if (!strcmp(command, "back")) /* a touch screen has a button for it in all views */
		return !ui->touch && (ui->focus == VIEW_DETAILS || is_zoomed(ui));
	if (!strcmp(command, "present"))
		return ui->lasting.has_scenario && !ui->touch;
	if (!strcmp(command, "revive"))
		return !ui->lasting.forecasts_hidden &&
		       (health_is_failing(ui->report.worst) || ui->report.losses.len);
	if (!strcmp(command, "rank-by"))
		return ui_command_named(ui, command)->modes & ui_mode(ui);
	if (!strcmp(command, "next-panel"))
		return !ui->touch;
	if (!strcmp(command, "undo"))
		return state_position(ui->state) > 0 || ui->edits.made.made;
	if (!strcmp(command, "save"))
		return ui->edits.unsaved > 0;
	if (!strcmp(command, "move"))
		return move_can_pick_up(ui);
	if (!strcmp(command, "redo"))
		return state_position(ui->state) < state_length(ui->state);
	if (!strcmp(command, "restore"))
		return shard != NO_SHARD && find_places_to_restore(ui, shard, 1, &missing) > 0;
	if (!strcmp(command, "accept-group")) {
		struct outcome then;

		shard = ui_shard_to_accept(ui);
		return shard != NO_SHARD && (find_ready_step(ui, shard) || accept_helps(ui, shard, &then));
	}
	if (!strcmp(command, "show-replicas"))
		return map_has_subject(ui) || map_selected_service(ui);
	if (!strcmp(command, "hurts"))
		return !ui->lasting.forecasts_hidden && !(ui->focus == VIEW_DOMAINS && map_has_subject(ui));
	if (!strcmp(command, "map")) /* otherwise, it is only a tab */
		return ((const struct list *)ui->own[VIEW_SHARDS])->chosen;
	if (!strcmp(command, "suggest"))
		return ui->requirements.missed && !ui->lasting.forecasts_hidden;
	if (!strcmp(command, "answer") || !strcmp(command, "hands") || !strcmp(command, "hint"))
		return lesson_is_asking(ui);
	return true;
}

/* ---- their labels ---- */

/* Adds a label that doesn't depend on the selection. The default is the name of the command. */
static void add_constant_label(struct strbuf *sb, const char *command, bool brief)
{
	static const struct { const char *command, *label, *brief;
	} labels[] = {
		{"toggle-drain", "shut it down", "shut down"},
		{"add-replica", "add", NULL},
		{"make-leader", "make it the leader", "lead"},
		{"redo", "next step", "next"},
		{"page-down", "more", NULL},
		{"toggle-slow", "slow it down", "slow"},
		{"hurts", "worst failures", "worst"},
		{"map", "on the map", "map"},
		{"suggest", "fix", NULL},
		{"order", "sort", NULL},
		{"copy", "copy the command", "copy"},
		{"show-replicas", "replicas of its service", "replicas"},
		{"next-slide", "next", NULL},
		{"slide-before", "back", NULL},
		{"answer", "choose an answer", NULL},
		{"hands", "audience votes", "votes"},
		{"revive", "recover", NULL},
		{"try", "try it", NULL},
		{"next-panel", "next view", "view"},
	};

	for (size_t i = 0; i < COUNT_OF(labels); i++)
		if (!strcmp(command, labels[i].command)) {
			sb_add(sb, brief && labels[i].brief ? labels[i].brief : labels[i].label);
			return;
		}
	sb_add(sb, command);
}

static bool was_next_step_taken(const struct ui *ui)
{
	const size_t next = state_position(ui->state);

	return next < ui->history.line.len && step_history_step(ui, ui->history.line.at[next])->taken;
}

/* Labels of Enter; by default "open". */
static const char *const enter_labels[VIEWS] = {
	[VIEW_TIMELINE] = "go there",
	[VIEW_SERVICES] = "details",
	[VIEW_TOGETHER] = "mark them",
	[VIEW_REVIVE] = "bring it back",
};

/* Adds a name that no other domain has. If room is short, it is shortened, but never left out. */
static void add_target(struct strbuf *sb, const struct ui *ui, place_id p, bool brief)
{
	enum { BRIEF_NAME_W = 18 };

	sb_addc(sb, ' ');
	sb_add_fitted_place(sb, ui->m, p, brief ? BRIEF_NAME_W : UI_MAX_W, ui->ascii);
}

/* Killing a domain that is dead through another one keeps it dead when that one is healed. */
static void add_kill_label(struct strbuf *sb, const struct ui *ui, bool brief)
{
	const bool heals = actions_would_toggle(ui, VERB_KILL) == EFFECT_ALREADY;
	const bool keeps = !heals && is_selection_down_by_others(ui, MARK_KILLED);
	place_id at = ui_place(ui), pair[2];

	sb_add(sb, heals ? "heal" : keeps ? "keep" : "kill");
	if (ui_places(ui, pair) == 2)
		sb_add(sb, " both");
	else if (brief && ui->touch)
		return;
	else if (ui->marked.len)
		sb_addf(sb, " the %zu marked", ui->marked.len);
	else if (at != NO_PLACE)
		add_target(sb, ui, at, brief);
	if (keeps)
		sb_add(sb, " dead");
}

/* Names the place to heal if the selected shard needs only one. */
static void add_restore_label(struct strbuf *sb, const struct ui *ui)
{
	place_id missing[2];

	if (find_places_to_restore(ui, ui_shard_in(ui, VIEW_SHARDS), 2, missing) == 1)
		sb_addf(sb, "heal %s", place_label(ui->m, missing[0]));
	else
		sb_add(sb, "heal what it lacks");
}

static void add_enter_label(struct strbuf *sb, const struct ui *ui)
{
	enum view_id shown = ui->open != VIEW_NONE ? ui->open : ui->focus;

	if (shown == VIEW_WORST || shown == VIEW_DETAILS)
		sb_add(sb, ui->domains == VIEW_MAP ? "on the map" : "in the grid");
	else
		sb_add(sb, enter_labels[shown] ? enter_labels[shown] : "open");
}

/* Adds a label that names the target. `brief` is for narrow screens. */
static void add_label(struct strbuf *sb, const struct ui *ui, const char *command, bool brief)
{
	if (ui_front(ui)->word)
		ui_front(ui)->word(ui, command, sb);
	if (sb->len)
		return;
	if (!strcmp(command, "toggle-kill"))
		add_kill_label(sb, ui, brief);
	else if (!strcmp(command, "toggle-drain") &&
	         actions_would_toggle(ui, VERB_DRAIN) == EFFECT_ALREADY)
		sb_add(sb, brief ? "heal" : "heal it");
	else if (!strcmp(command, "toggle-cut"))
		sb_add(sb, is_selection_cut(ui) ? "reconnect" : "isolate");
	else if (!strcmp(command, "show-replicas") && MAP(ui)->service != NO_SERVICE)
		sb_add(sb, "unpin");
	else if (!strcmp(command, "redo") && was_next_step_taken(ui))
		sb_add(sb, "redo");
	else if (!strcmp(command, "restore"))
		add_restore_label(sb, ui);
	else if (!strcmp(command, "accept-group"))
		sb_add_accept_verb(sb, ui, ui_shard_to_accept(ui));
	else if (!strcmp(command, "enter"))
		add_enter_label(sb, ui);
	else
		add_constant_label(sb, command, brief);
}

/* ---- drawing ---- */

#define ROOMY_BAR_W 100 /* in less, the arrows give way once the user has found them */

static const char *sideways_arrow(int32_t key, bool ascii)
{
	if (key == K_RIGHT)
		return ascii ? "->" : "→";
	return ascii ? "<-" : "←";
}

static bool put_key_and_label(const struct ui *ui, struct pen *p, const char *command,
                              int reserved, bool brief)
{
	int32_t first_key = ui_command_named(ui, command)->keys[0];
	CLEANUP(sb_release) struct strbuf key = {0}, label = {0};

	if (ui_front_id(ui) == VIEW_MAP && (first_key == K_RIGHT || first_key == K_LEFT))
		sb_add(&key, sideways_arrow(first_key, p->g->ascii));
	else if (first_key == K_RIGHT) /* "Right answer" could be read as the correct one */
		sb_add(&key, p->g->ascii ? "arrows" : "←→");
	else
		sb_add_key(&key, first_key);
	add_label(&label, ui, command, brief);
	if (text_cells(sb_text(&key)) + 1 + text_cells(sb_text(&label)) > pen_room(p) - reserved)
		return false;
	return pen_put_entry(p, STYLE_KEY, sb_text(&key), sb_text(&label), KEY_GAP,
	                     link_to_command(ui, command));
}

static bool put_key(const struct ui *ui, struct pen *p, const char *command, int reserved)
{
	return put_key_and_label(ui, p, command, reserved, false) ||
	       put_key_and_label(ui, p, command, reserved, true);
}

/* ---- buttons of touch screens ---- */

#define MAX_BUTTONS 4
#define LONG_NAME_ON_BUTTON 14
#define BETWEEN_BUTTONS 3

/*
 * Draws a label such as "Kill us-east-1", or "Kill it" if the name is long. Returns false if it
 * doesn't fit into the columns that aren't reserved for other buttons.
 */
static bool put_button(const struct ui *ui, struct pen *p, const char *command, int reserved)
{
	place_id at = ui_place(ui);
	bool names_it = !strcmp(command, "toggle-kill") && !ui->marked.len && at != NO_PLACE;
	bool is_long = names_it && text_cells(place_label(ui->m, at)) > LONG_NAME_ON_BUTTON;
	CLEANUP(sb_release) struct strbuf label = {0};
	int x = p->x;

	if (!strcmp(command, "help"))
		sb_add(&label, "more");
	else
		add_label(&label, ui, command, is_long);
	if (is_long)
		sb_add(&label, " it");
	if (text_cells(sb_text(&label)) > pen_room(p) - reserved) {
		sb_clear(&label);
		add_label(&label, ui, command, true);
	}
	if (text_cells(sb_text(&label)) > pen_room(p) - reserved)
		return false;
	label.text[0] = ascii_upper(label.text[0]);
	pen_put(p, STYLE_STRONG, sb_text(&label));
	ui_link_command(ui, p->g, x, p->y, p->x - x, command);
	pen_skip(p, BETWEEN_BUTTONS);
	return true;
}

/* Draws "Back   Kill us-east-1   Undo   More". */
static void put_buttons(const struct ui *ui, struct grid *g)
{
	struct pen p = pen_at(g, 1, ui->layout.keys_y, g->w - 1);
	bool undo = can_do_something(ui, "undo"), in_help = ui->open == VIEW_HELP;
	int n = undo + !in_help, reserved = n * (BETWEEN_BUTTONS + 4); /* cells of "Undo" and "More" */

	if (ui_can_leave(ui))
		n += put_button(ui, &p, "back", reserved);
	if (find_way_back(ui))
		n += put_button(ui, &p, find_way_back(ui), reserved);
	if (can_do_something(ui, "redo") && ui->open == VIEW_NONE)
		n += put_button(ui, &p, "redo", reserved);
	for (const char *const *c = bars[ui_front_id(ui)]; *c && n < MAX_BUTTONS && !in_help; c++) {
		bool is_tap = !strcmp(*c, "enter") && ui->open != VIEW_SERVICES && ui->open != VIEW_SUGGEST;

		if (!is_tap && strcmp(*c, "undo") != 0 && strcmp(*c, "redo") != 0 &&
		    can_do_something(ui, *c))
			n += put_button(ui, &p, *c, reserved);
	}
	if (undo)
		put_button(ui, &p, "undo", 0);
	if (!in_help)
		put_button(ui, &p, "help", 0);
}

static void put_answers(const struct ui *ui, struct pen *p)
{
	const struct list *l = ui->open == VIEW_SAVE ? ui->own[VIEW_SAVE] : NULL;

	pen_put_entry(p, STYLE_KEY, "y", "yes", KEY_GAP, LINK_YES);
	pen_put_entry(p, STYLE_KEY, "n", "no", KEY_GAP, LINK_NO);
	if (l && l->n > l->rows)
		pen_put_entry(p, STYLE_KEY, p->g->ascii ? "arrows" : "↑↓", "scroll", KEY_GAP, 0);
}

/* Shows only entries that fit completely. Help and quit always fit. */
void key_bar_draw(const struct ui *ui, struct grid *g)
{
	struct pen p = pen_at(g, 1, ui->layout.keys_y, g->w - 1);
	const bool ends_with_help = ui_is_narrow(ui) || ui->open == VIEW_LESSON;
	int reserved = ends_with_help ? 9 : ui->open == VIEW_NONE ? 18 : 20;
	const bool is_used = grid_was_used(ui) || state_position(ui->state) > 0;
	const bool hides_arrows = ui_shows_domains(ui) && is_used && ui->w < ROOMY_BAR_W;

	if (ui->edits.confirmed != UI_GO_ON) {
		put_answers(ui, &p);
		return;
	}
	if (move_is_pending(ui) && ui->open == VIEW_NONE) {
		put_move_keys(ui, &p);
		return;
	}
	if (ui->touch) {
		put_buttons(ui, g);
		return;
	}
	if (!ui_is_narrow(ui) && !hides_arrows &&
	    !ui->views[ui->open != VIEW_NONE ? ui->open : VIEW_DOMAINS]->whole) {
		pen_put(&p, STYLE_KEY,
		        g->ascii                                           ? "arrows" :
		        ui_front(ui)->aside && ui_front_id(ui) != VIEW_MAP ? "←↑↓→" :
		                                                             "↑↓");
		pen_put(&p, STYLE_FAINT,
		        details_only_scroll(ui) || ui->open == VIEW_SUGGEST ? " scroll   " : " choose   ");
	}
	if (find_way_back(ui))
		put_key(ui, &p, find_way_back(ui), reserved);
	for (const char *const *c = keys_in_bar(ui); *c; c++)
		if (can_do_something(ui, *c))
			put_key(ui, &p, *c, reserved);
	put_key(ui, &p, "help", 0);
	if (ui->open == VIEW_LESSON) /* "back" is the previous slide there */
		return;
	if (ui->open != VIEW_NONE)
		put_key(ui, &p, "back", 0);
	else if (ui_offers(ui, "quit"))
		put_key(ui, &p, "quit", 0);
}
