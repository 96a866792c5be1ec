/*
 * ui - the explorer without a terminal: it takes events and draws a grid of cells.
 *
 * A struct ui shows one state of one placement. ui_update() handles a struct event, and returns an
 * enum ui_effect for whatever the caller must do outside. ui_view() draws into a struct grid. The
 * terminal, the web page, `render` and the tests all use it this way.
 *
 * It reads no clock and does no I/O, so the same events always give the same grid. Slow results,
 * such as the impact of a failure on a million shards, are computed by ui_work in small steps
 * between events. Until they are known, the screen shows them as pending.
 *
 *	struct ui *ui = ui_new(state, &(struct ui_options){.name = "cluster.yaml"});
 *	ui_run_text(ui, "drain eu-1");
 *	ui_render(ui, 80, 24, &grid);
 *
 * src/ui has the frame, with the table of keys in commands.c. It calls the views in ui/view, which
 * share ui/core, and draw with ui/widget.
 */
#ifndef UI_UI_H
#define UI_UI_H

#include <stdbool.h>
#include <stdint.h>

#include "base/diag.h"
#include "engine/state.h"
#include "loader/preferences.h"
#include "model/changed_model.h"
#include "ui/editing.h"
#include "ui/widget/grid.h"
#include "ui/widget/theme.h"

struct ui;
struct ui_command;

/* A key is a Unicode character, a control character (K_CTRL('r')), or one of these. */
#define K_CTRL(letter) ((letter) & 0x1f)
enum key {
	K_TAB = '\t', K_ENTER = '\r', K_ESC = 27, K_SPACE = ' ', K_BACKSPACE = 127, K_UP = 0x110000,
	K_DOWN, K_LEFT, K_RIGHT, K_PAGE_UP, K_PAGE_DOWN, K_HOME, K_END, K_BACK_TAB, K_DELETE,
	K_WORD_LEFT, K_WORD_RIGHT, K_WORD_DELETE, K_WORD_BACKSPACE, /* with Ctrl or Alt */
	K_DIGIT, /* in the table of commands: any digit */
};

enum event_kind {
	EVENT_KEY, EVENT_PASTE, EVENT_RESIZE, EVENT_CLICK, EVENT_WHEEL,
	EVENT_DRAG, EVENT_RELEASE, /* after a click: the mouse moves, and its button goes up */
};
struct event {
	enum event_kind kind;
	int32_t key;      /* EVENT_KEY */
	const char *text; /* EVENT_PASTE */
	int x, y;         /* EVENT_RESIZE: the new size; for the mouse: its position */
	int delta;        /* EVENT_WHEEL: rows to scroll, positive is down */
	bool twice;       /* EVENT_CLICK: second click of a double click */
	bool tap;         /* EVENT_CLICK: with a finger, which also opens the selected item */
	bool held;        /* EVENT_KEY: auto-repeat of a key that is held down */
};

/*
 * What the caller must do after an event.
 *
 *    UI_OPEN     open the file ui_wanted_file, or the saved session ui_chosen_session
 *    UI_COPY     copy the output of sb_add_state_command to the clipboard
 *    UI_RELOAD   read the file again
 *    UI_PICTURE  write the screen to files
 *    UI_EDIT     apply the edits ui_wanted_edits: see ui/editing.h
 *    UI_SAVE     write what the ui_editor has offered
 */
enum ui_effect { UI_GO_ON, UI_REPAINT, UI_SUSPEND, UI_QUIT, UI_OPEN, UI_COPY, UI_RELOAD,
                 UI_PICTURE, UI_EDIT, UI_SAVE };

/* How the state has moved through the history. */
enum ui_moved {
	UI_STEPPED, /* took a new step */
	UI_PLAYED,  /* took a step of a scenario or of another branch */
	UI_UNDID, UI_REDID,
};
/*
 * Callbacks that save the session. Each gets `with` first. They can return a message for the user,
 * such as why the session couldn't be saved and what to do, or NULL.
 */
struct ui_journal {
	void *with;
	/* Called after each step, undo and redo. */
	const char *(*moved)(void *with, const struct state *s, enum ui_moved moved);
	/* Gives the session a name. */
	const char *(*name)(void *with, const struct state *s, const char *name);
	/* Passes all saved sessions to ui_add_saved_session, newest first. */
	const char *(*list)(void *with, struct ui *ui);
	/* Adds the first steps of a saved session. */
	void (*actions)(void *with, int64_t id, struct strbuf *ret);
	bool knows_file; /* it has an earlier session of this file */
};

/*
 * Finds the requirements that the healthy placement misses, as `check` does. ui_work calls it in a
 * child process, so it may be slow and modify any memory.
 */
struct ui_checker {
	void *with; /* the first argument of each callback */
	void (*find)(void *with, struct engine *e, struct diag_list *ret);
	/* for advice: removes the findings that the user ignores, or is NULL */
	void (*suppress)(void *with, struct diag_list *findings);
	struct model_text text; /* the placement's text, so that advice can try changes to it */
	/* `find` grades the answer to an exercise, so nothing may suggest a fix */
	bool is_grader;
};

struct ui_options {
	const char *name; /* name of the file, for the top line; copied */
	/* Imported exports as command-line arguments, or NULL if `name` is a placement file. Copied. */
	const char *exports;
	bool manifests;    /* `exports` are Kubernetes manifests */
	const char *nodes; /* --nodes for `exports`, or NULL. Copied. */
	const char *assumptions; /* " --assume ID" for each one, quoted for a shell; or NULL. Copied. */
	int64_t session;   /* the saved session that has the placement if no file does, else 0 */
	bool ascii;        /* draws only ASCII characters */
	/* starts with the grid of replicas instead of the map, unless the screen is narrow */
	bool replicas;
	bool live;        /* the state of a running cluster, which is read again and again */
	bool typed;       /* messages show names of commands instead of keys */
	bool page;        /* a web page, which can't quit, suspend or write files */
	bool touch;       /* commands are buttons in the last row, without their keys */
	int w, h;         /* initial size; 0 means 80 x 24 */
	const struct ui_command *commands; /* preferences.commands, or NULL for the default keys */
	const struct ui_journal *journal; /* NULL if sessions aren't saved */
	struct ui_checker checker;        /* if `find` is NULL, requirements aren't checked */
	struct ui_editor editor;
	/* lesson to offer at the end of this one (for ui_wanted_file), and its title; may be NULL */
	const char *next_lesson, *next_title;
};

#define UI_MIN_W 40
#define UI_MIN_H 12
/*
 * Maximum size that is used of a larger window. More can't be read, and each cell needs memory
 * three times.
 */
#define UI_MAX_W 1000
#define UI_MAX_H 1000

/* The state must outlive the ui and must not be changed by others. */
struct ui *ui_new(struct state *s, const struct ui_options *options);
void ui_free(struct ui *ui);

/* Handles an event, and returns what the caller must do next. */
enum ui_effect ui_update(struct ui *ui, const struct event *ev);
/* Shows a message until the next key. */
void ui_notice(struct ui *ui, const char *text);
/*
 * Shows the steps that can be redone as slides. They must be the steps of the scenario `name`. In
 * plain text mode, or with a very large model, only says which keys step through them.
 */
void ui_play_scenario(struct ui *ui, const char *name);
/* Makes the grid of replicas open at the level where the steps of the timeline happen. */
void ui_show_level_of_steps(struct ui *ui);
/* Adds a row to the list of saved sessions. Texts must be safe to display, and are copied. */
void ui_add_saved_session(struct ui *ui, int64_t id, const char *when, const char *name,
                          const char *steps);
/* Makes the list of saved sessions open with the cursor on this session. */
void ui_preselect_session(struct ui *ui, int64_t id);

/* The target of UI_OPEN: a file, or if it is NULL, the saved session ui_chosen_session. */
const char *ui_wanted_file(const struct ui *ui);
int64_t ui_chosen_session(const struct ui *ui);
/*
 * Returns whether to forget members of a live cluster that are missing now. Call it once for each
 * UI_RELOAD.
 */
bool ui_take_forget(struct ui *ui);
/*
 * Adds the command that reproduces the current state: "faultline whatif cluster.yaml kill eu-1".
 * Built-in files get the command that opens the explorer, with --after.
 */
void sb_add_state_command(struct strbuf *sb, const struct ui *ui);
/* Returns whether that command gives the answer on the screen. If not, shows why. */
bool ui_check_state_command(struct ui *ui);
/* Adds the command that checks the files: "faultline check cluster.yaml". */
void sb_add_check_command(struct strbuf *sb, const struct ui *ui);
/* Starts presentation mode in a new explorer, whichever key its command has. */
void ui_begin_presentation(struct ui *ui);
/*
 * Opens the lesson of the file, as a presentation if the lesson of `before` was one. `before` may
 * be NULL.
 */
void ui_open_lesson(struct ui *ui, const struct ui *before);
/*
 * Continues where `before` is, a ui of another version of the same file: with its lesson, modes,
 * selection and branches. Returns how many steps were dropped, because their names no longer exist.
 * Free `before` afterward.
 */
uint32_t ui_hand_over(struct ui *ui, struct ui *before);
/* Gives a ui the screen size of another one. */
void ui_take_size(struct ui *ui, const struct ui *before);
/* Returns UI_EDIT if the open view needs the edits set aside or brought back, or else UI_GO_ON. */
enum ui_effect ui_request_placement(struct ui *ui);
/* Calls `visit` with all steps from the start for each branch that the user has taken and left. */
typedef void branch_visitor(void *context, const struct step *steps, size_t n);
void ui_visit_left_branches(const struct ui *ui, branch_visitor *visit, void *context);
/* Returns the text at the prompt, or NULL if none is open. */
const char *ui_prompt_text(const struct ui *ui);
/* Returns whether the next key answers a question: 'y', or anything else for no. */
bool ui_is_asking(const struct ui *ui);
/* Returns whether the command `back` would do anything, such as close a view. */
bool ui_can_go_back(const struct ui *ui);
/*
 * Returns the screen row where the bottom part begins: the forecast for the selection, the steps,
 * and the row of commands.
 */
int ui_commands_y(const struct ui *ui);
/*
 * Adds the current message, the badge, and the sentences at the top, for screen readers. Also
 * describes a pending move.
 */
void sb_add_ui_headline(struct strbuf *sb, const struct ui *ui);
/* Works until about `budget` shards have been visited. Returns whether there is more to do. */
bool ui_work(struct ui *ui, uint32_t budget);
/* Like ui_work(), but postpones large indivisible work until the next frame is on the screen. */
bool ui_work_urgently(struct ui *ui, uint32_t budget);
/* Draws the current frame and sets the grid to the size of the ui. */
void ui_view(struct ui *ui, struct grid *g);

/* Draws the current slide for the audience's own screen, in `w` x `h` cells. */
void ui_draw_presentation(struct ui *ui, int w, int h, struct grid *g);

/* Works until nothing on the screen is pending. */
void ui_finish_work(struct ui *ui);
/* Sets the size, finishes all work, and draws. */
void ui_render(struct ui *ui, int w, int h, struct grid *g);
/*
 * Presses the first key of the text and finishes all work. Special keys are written as "<Down>",
 * "<C-r>", "<Enter>", "<lt>". Returns the rest of the text, "" after a key that quits, or NULL for
 * an unknown key name. Sets *ret_effect to the result of ui_update(), or to UI_GO_ON for an unknown
 * name.
 */
const char *ui_press(struct ui *ui, const char *keys, enum ui_effect *ret_effect);
/* Takes a step, whatever view is open, and shows its result. */
void ui_take_step(struct ui *ui, const struct step *step);
/* Adds steps from the start to the timeline as a branch, without taking them. */
void ui_add_branch(struct ui *ui, const struct step *steps, size_t n);

/*
 * For plain text mode: runs a typed command or answers the current question, and finishes all work.
 */
enum ui_effect ui_run_text(struct ui *ui, const char *text);
/* The screen as text. said: the message. totals: the sentences at the top. view: the open view. */
struct plain_screen { struct strbuf said, totals, view; unsigned view_id; };
/*
 * Describes the screen for plain text mode, with up to `rows` rows of the open view. Finishes all
 * pending work first. The caller releases the three texts in `ret`.
 */
void ui_read_out(struct ui *ui, int rows, struct plain_screen *ret);
/*
 * Adds the help for plain text mode: all actions in one line, and then a line for each of the main
 * commands, not for every one in ui_commands.
 */
void ui_typed_help(struct strbuf *sb);

/*
 * Returns the name of a command's key, such as "K" or "Esc", or ":matrix" if it has none. The
 * string belongs to the ui. Messages must use this function, because users can change the keys.
 */
const char *ui_key(const struct ui *ui, const char *command);
/*
 * Returns the verb to put before ui_key(): `press`, which is "press" or "Press", or else "type" or
 * "Type" if commands are typed.
 */
const char *ui_press_word(const struct ui *ui, const char *press);
/* Adds the table of keys, one line for each command. NULL: the default commands. */
void ui_keys_text(struct strbuf *sb, const struct ui_command *commands);

/* ---- ui preferences ---- */

/*
 * The user's colors and key bindings for the explorer.
 *
 * 	struct preferences p;
 * 	preferences_make(&said, &diags, &p);
 * 	ui = ui_new(state, &(struct ui_options){.commands = p.commands});
 */

struct ui_command;

/* In the order of theme_choices. CHOICE_AUTO depends on the terminal's background. */
enum theme_choice { CHOICE_AUTO, CHOICE_DARK, CHOICE_LIGHT, CHOICE_CONTRAST, CHOICE_MONO };
extern const char *const theme_choices[]; /* ends with NULL */

struct preferences {
	int theme;                   /* enum theme_choice, or -1 if not set */
	struct own_paints paints;
	struct ui_command *commands; /* with custom keys, or NULL for the defaults */
};

/*
 * Resolves the settings that were read from the user's file. Reports errors and conflicting keys to
 * `diags`, with their positions. Valid settings still apply.
 */
void preferences_make(const struct raw_preferences *said, struct diag_list *diags,
                      struct preferences *ret);
void preferences_release(struct preferences *p);

/* Checks the requirements again, because the settings of `check` may have changed. */
void ui_check_again(struct ui *ui);

/* Return what a session keeps of the screen: the grid's level or 0, and a place or NO_PLACE. */
uint8_t ui_chosen_level(const struct ui *ui);
place_id ui_chosen_place(const struct ui *ui);
/* Shows these again. It ignores a level that the model can't have as columns. */
void ui_restore_choice(struct ui *ui, uint8_t level, place_id p);

#endif
