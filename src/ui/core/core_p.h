/*
 * core - what all views of the explorer share: the selection, the status of domains, and messages.
 * Each part of struct ui has a header of its own, beside its file.
 *
 * A view is a constant table of functions (views_p.h) with its own state, which only the view's
 * file can access. Views never call the frame around them (src/ui). They call each other through
 * view_p.h, or through ui->views if any view will do.
 *
 * Nothing tells a cache about a step. Each stores the state_version() that it was computed for, and
 * starts over when that differs. Slow results come from functions with a `budget`, which counts
 * shard visits: they subtract their work, and return whether there is more to do.
 *
 * A "place" is a topology domain or a shared one. Widths are in cells, and a "clean" text has no
 * control characters.
 */
#ifndef UI_CORE_P_H
#define UI_CORE_P_H

#include "ui/core/current_state_p.h"
#include "ui/core/edits_p.h"
#include "ui/core/forecasts_p.h"
#include "ui/core/lasting_p.h"
#include "ui/core/layout_p.h"
#include "ui/core/pending_move_p.h"
#include "ui/core/requirements_p.h"
#include "ui/core/state_report_p.h"
#include "ui/core/step_history_p.h"

/* A question to confirm: steps that lose data, or a branch to delete. */
struct question {
	/*
	 * text: the whole question; empty if there is none. summary and cost: the action and what it
	 * loses, for the message after a yes.
	 */
	struct strbuf text, summary, cost;
	step_list steps;
	struct arena arena;   /* memory of `steps` */
	uint32_t delete_from; /* first step of the branch to delete, or START */
};

/* A search that isn't complete: see search.c. */
struct name_search {
	const struct view_names *names; /* NULL if there is none */
	struct list *rows;
	uint64_t from;                  /* the name that was selected before */
	place_id exact;                 /* the place that an action would take the word for, or ROOT */
	int by;                         /* direction: 1 or -1 */
	uint64_t at, left, end;         /* the next name, how many remain, and the number of all */
	uint64_t nmatches;
	uint64_t match, position; /* the first match, and its number from 1 in the whole list */
	bool is_other_panel;      /* the search has continued in the other panel */
};

/* What the details panel explains. */
enum details_topic {
	ABOUT_SELECTION, /* the selection in the panel ui->subject */
	ABOUT_PROBLEMS,  /* all problems, and the selection */
	ABOUT_STEP,      /* the step that is selected in the timeline */
	ABOUT_FILE,
};

struct ui {
	struct state *state;
	const struct model *m;
	char *name;
	char *exports, *nodes; /* see ui_options; may be NULL */
	char *assumptions;     /* see ui_options */
	bool manifests;        /* see ui_options */
	int64_t session;     /* see ui_options */
	bool live;           /* see ui_options */
	bool typed;          /* the user types commands, so messages show their names instead of keys */
	bool ascii;
	bool page, touch; /* see ui_options */
	struct lasting lasting;
	int w, h;
	const struct view *const *views;      /* [VIEWS] */
	void *own[VIEWS];                     /* the state of each view */
	struct background_query queries[VIEWS]; /* see view_query */
	const struct ui_command *commands;    /* ends with a row whose name is NULL */
	char **keys;                          /* name of the first key of each command, for ui_key */
	const struct prompt_key *prompt_keys; /* ends with a row whose help is NULL */
	/*
	 * The panel with the focus. subject: the panel (domains or shards) whose selection is
	 * explained.
	 */
	enum view_id focus, subject;
	enum view_id domains;       /* VIEW_MAP or VIEW_REPLICAS */
	bool domain_view_chosen;    /* `domains` was chosen by the user, not by the screen size */
	/* until the user chooses, `domains` is the grid, unless the screen is narrow */
	bool prefers_replicas;
	uint32_t mapped;            /* shard whose replicas are shown on the map, or NO_SHARD */
	enum view_id open;          /* view over the panels, or VIEW_NONE */
	enum view_id previous_view; /* view to return to when help is closed */
	uint64_t subject_changes;   /* incremented when `subject` is set */
	bool is_urgent, postponed;  /* see must_wait() */
	struct name_search search;
	struct layout layout;
	struct {
		unsigned page;
		uint64_t subject;
	} table_pane; /* a new subject starts at page 0 */
	struct current_state current;
	struct selected_step step;
	struct forecast_cache forecasts;
	struct state_report report;
	struct lines sentences; /* the headline, which may wrap */
	struct requirements requirements;
	VEC(place_id) marked; /* targets of the next action, in the order in which they were marked */
	place_id acted_on;    /* by a typed or planned step: the grid or map has yet to select it */
	char *wanted_file;    /* file to open next, or NULL */
	char *next_lesson, *next_title; /* or NULL */
	enum ui_effect effect;          /* what ui_update() returns for the current event */
	bool forgets;                   /* see ui_take_forget */
	const struct ui_journal *journal;
	/* Both are shown until the next key. notice: a problem with the journal. */
	struct strbuf message, notice;
	struct question question;
	struct step_history history;
	struct edits edits;
	struct pending_move pending_move;
	enum details_topic topic;
	enum view_id details_from; /* the panel that had the focus before the details */
};

/*
 * Returns whether the screen has the layout for phones and small terminals: views below each other,
 * and lists with two rows for each item.
 */
static inline bool ui_is_narrow(const struct ui *ui)
{
	return ui->w < FULL_W;
}

/* Returns the open view, or the one that closing the help returns to. */
static inline enum view_id ui_view_behind_help(const struct ui *ui)
{
	return ui->open == VIEW_HELP ? ui->previous_view : ui->open;
}

/* Returns whether the screen has the grid or the map, and nothing over it. */
static inline bool ui_shows_domains(const struct ui *ui)
{
	return ui->open == VIEW_NONE && ui->focus == VIEW_DOMAINS;
}

static inline bool ui_shows_grid(const struct ui *ui)
{
	return ui_shows_domains(ui) && ui->domains == VIEW_REPLICAS;
}

/* Returns whether the details continue the pane, so that the grid must stay current. */
static inline bool ui_explains_domains(const struct ui *ui)
{
	return ui->open == VIEW_NONE && ui->topic == ABOUT_PROBLEMS && ui->subject == VIEW_DOMAINS;
}

/*
 * Returns whether work that can't be divided has to wait until the picture for the last key is on
 * the screen. `cost` is the number of shards that it visits.
 */
static inline bool must_wait(struct ui *ui, uint64_t cost, uint32_t budget)
{
	bool waits = ui->is_urgent && cost > budget;

	ui->postponed |= waits;
	return waits;
}

static inline const char *service_name(const struct ui *ui, uint32_t service)
{
	return str_text(ui->m->strings, ui->m->services[service].name);
}

/* ---- status of a place, and its cause (ui_status.c) ---- */

/* Why a place is down: it has a mark itself, or a shared domain or an ancestor has one. */
enum origin { ORIGIN_NONE, ORIGIN_OWN, ORIGIN_SHARED, ORIGIN_ABOVE,
              ORIGIN_WITHIN /* everything inside it is down */ };
struct domain_status {
	enum mark mark;
	enum origin origin;
	uint32_t shared; /* for ORIGIN_SHARED: the index of the shared domain */
	/* if MARK_NONE: the closest partition that cuts off the place, or NULL */
	const struct cut *cut;
};
struct domain_status domain_status_of(const struct ui *ui, place_id p);
/*
 * Returns the killed or drained place that takes the domain down, or NO_PLACE. *ret_inside is set
 * to the failed domain that contains `d`: the place itself, or the member of a shared domain.
 */
place_id find_failed_place(const struct ui *ui, domain_id d, domain_id *ret_inside);
/*
 * Finds up to `most` places that must be restored to bring back all replicas of the shard. Returns
 * how many.
 */
uint32_t find_places_to_restore(const struct ui *ui, uint32_t shard, uint32_t most, place_id *ret);
bool shard_has_replica_in(const struct model *m, uint32_t shard, place_id p);
/* Returns what else takes the place down: a shared domain, "its parent", or "everything in it". */
const char *name_cause(const struct ui *ui, const struct domain_status *status);
struct status_look { enum text_style style; const char *word; };
/* Returns whether nothing is killed, drained or cut off. */
bool all_is_up(const struct ui *ui);
/* Returns whether, besides that, every service is running with all of its data. */
bool is_all_healthy(const struct ui *ui);
/* Returns whether forecasts count their stops in addition to some that there are already. */
bool has_stopped_service(const struct ui *ui);
/* Returns whether any domain or shard is down, so that messages say "next failure". */
bool anything_is_down(const struct ui *ui);
static inline const char *partition_line(const struct ui *ui)
{
	return ui->ascii ? ":" : "┊";
}
/* Returns the word and style for a place that is down or cut off. */
const struct status_look *domain_status_look(const struct domain_status *status);

/*
 * Returns the label after the name of a place that is up: "120%" for a machine over capacity, or
 * else "SLOW", or else "". A place that is down shows domain_status_look() instead. A place that is
 * cut off gets "".
 */
const char *mark_after_name(const struct ui *ui, place_id p);

/* Health levels that need action are drawn as a badge. */
extern const enum text_style health_styles[HEALTH_LEVELS];
/* Data is purple, and what is lost for good is a badge. */
enum text_style style_of_missing_data(struct missing_data missing);

/* ---- focus and selection (focus.c) ---- */

/* Return the view that gets the keys: the open view, else the panel with the focus. */
enum view_id ui_front_id(const struct ui *ui);
const struct view *ui_front(const struct ui *ui);
/* Returns the view inside a panel. Only the panel of the domains has a choice. */
enum view_id ui_in_panel(const struct ui *ui, enum view_id panel);
/* Returns the MODE_ bits (commands_p.h) that decide which commands work now. */
unsigned ui_mode(const struct ui *ui);
/* Returns the cursor and scroll position of a view. */
struct list *ui_list(struct ui *ui, enum view_id view);
struct list *ui_front_list(struct ui *ui);
/* Moves the focus to a panel. Unless that is the details, they follow its selection. */
void ui_focus(struct ui *ui, enum view_id panel);
/* Closes open views, and gives the details the whole screen. */
void ui_open_details(struct ui *ui, enum details_topic topic);
/* Closes the open view, focuses the domains, and selects the place. Does nothing for NO_PLACE. */
void ui_go(struct ui *ui, place_id p);
/* Frees the state of a view. */
void ui_release_view(struct ui *ui, enum view_id view);
/*
 * Opens a view over the panels, or closes it if it is open. `view` is an enum view_id. The view's
 * `open` callback can refuse to open it.
 */
void ui_toggle(struct ui *ui, int view);
/* Closes the view over the panels. Returns false if none was open. */
bool ui_close(struct ui *ui);
/* Stores the selected places, which are the targets of actions. Returns their number, 0 to 2. */
size_t ui_places(const struct ui *ui, place_id ret[2]);
/* Finds the targets of an action: the selected pair, or the marked domains, or the selected one. */
struct targets { const place_id *at; size_t len; place_id selected[2]; };
void ui_targets(const struct ui *ui, struct targets *ret);
/*
 * Returns whether all targets are dead, or for MARK_DRAINED dead or shut down, only because of
 * other places: their ancestors, their descendants, or shared domains.
 */
bool are_down_by_others(const struct ui *ui, const struct targets *targets, enum mark mark);
/* Returns the first selected place, or NO_PLACE. */
place_id ui_place(const struct ui *ui);
/* Return the selection of a panel. NO_PLACE and NO_SHARD mean that there is none of this kind. */
place_id ui_place_in(const struct ui *ui, enum view_id panel);
uint32_t ui_shard_in(const struct ui *ui, enum view_id panel);
/* Returns the shard that a forced recovery would be for, or NO_SHARD. */
uint32_t ui_shard_to_accept(const struct ui *ui);
/* Returns whether the user has marked the place as a target of the next action. */
bool ui_is_marked(const struct ui *ui, place_id p);

/*
 * Returns whether the shard accepts writes or is readable again after a forced recovery. Sets
 * `*ret_then` to the outcome (recover_key.c).
 */
bool accept_helps(const struct ui *ui, uint32_t shard, struct outcome *ret_then);
/* Returns the recovery plan's step for the shard if it waits for no other step, or else NULL. */
const struct recovery_step *find_ready_step(const struct ui *ui, uint32_t shard);
/* Adds what an operator would do for the shard: "promote d3", "restore", "start it". */
void sb_add_accept_verb(struct strbuf *sb, const struct ui *ui, uint32_t shard);

/* ---- links: targets of clicks, except for list rows ---- */

enum {
	LINK_COMMAND = 1,   /* plus the index of the command */
	LINK_LEAVE = 0x400, /* plus the index of the command: closes the help first */
	LINK_NO = 0x7fe, LINK_YES, /* answers to a question */
	LINK_ORDER = 0x800, /* plus an enum shard_order */
	LINK_ANSWER = 0x900, /* an answer to a question of a lesson, see lesson_link_to_answer */
	LINK_STEP = 0x1000, /* plus the number of the step in the timeline */
};
/* Returns the value for cell.link that runs the command with this name. */
uint16_t link_to_command(const struct ui *ui, const char *command);
/* Makes a click on these cells run the command. */
void ui_link_command(const struct ui *ui, struct grid *g, int x, int y, int cells,
                     const char *command);

/* ---- messages and shared phrases (messages.c) ---- */

void key_names_init(struct ui *ui);
void key_names_release(struct ui *ui);
/*
 * Returns whether the command can work here. A web page can't quit, suspend, write files or use the
 * clipboard, and has no saved sessions. On a touch screen, taps choose the answers of a lesson,
 * `back` shows the previous slide, and nothing would end a black screen.
 */
bool ui_offers(const struct ui *ui, const char *command);

/* Replaces the message that is shown until the next key. */
__attribute__((format(printf, 2, 3)))
void ui_say(struct ui *ui, const char *fmt, ...);
/* Returns a copy of a name from the file without control characters. The caller frees it. */
char *ui_clean(const char *name);
/*
 * Return the place or the shard that has the same name as one of `other`, a ui of the file before
 * it was reloaded. NO_PLACE or NO_SHARD if there is none.
 */
place_id same_place(const struct ui *ui, const struct ui *other, place_id p);
uint32_t same_shard(const struct ui *ui, const struct ui *other, uint32_t shard);
/* Capitalizes the first letter of `sb`, unless it begins with the name of a service. */
void capitalize_sentence(struct strbuf *sb, const struct ui *ui);
/* Returns the width of the longest service name. */
int longest_service_name(const struct ui *ui);
/* Appends the service and the name of the shard: "orders/7". */
void sb_add_shard(struct strbuf *sb, const struct ui *ui, uint32_t shard);
/* Returns whether the text of sb_add_shard() contains the word, in any letter case. */
bool shard_name_contains(const struct ui *ui, uint32_t shard, const char *word);
/* Returns the first shard with that whole name, which can begin with "SERVICE/"; or NO_SHARD. */
uint32_t find_shard_called(const struct ui *ui, const char *word);
/* Like sb_add_shard(), but omits the service if the shard's name starts with it: "orders-7". */
void sb_add_shard_brief(struct strbuf *sb, const struct ui *ui, uint32_t shard);
/*
 * Returns the width of the longest of `n` names. `cells` returns the width of one. With very many
 * names, only a sample is measured.
 */
int longest_name(const struct ui *ui, uint32_t n, int (*cells)(const struct ui *ui, uint32_t i));

#endif
