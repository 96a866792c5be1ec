/*
 * step_history - a tree of all steps taken. The state follows one line through it, and undone steps
 * stay in the tree as branches.
 *
 * Steps are identified by their index in step_history.all. The "line" is the path from the start
 * through the current step to the last step that can be redone.
 */
#ifndef UI_STEP_HISTORY_P_H
#define UI_STEP_HISTORY_P_H

#include "analysis/unknowns/unknowns.h"
#include "analysis/whatif/service_health.h"
#include "ui/core/background_query_p.h"
#include "ui/ui.h"
#include "words/document/document.h"

/* A separate state that moves through the history. Zeroed before its first use. */
struct history_cursor { struct state *state; uint32_t at; };

/* The root of the tree: the state before any step. Also stands for "no step". */
#define START 0u
/* What the report says about the state after a step. */
struct step_result {
	char *headline; /* NULL until step_results_work() has found it */
	enum health worst;
	bool is_open;             /* see is_result_open() */
	unknown_bits *doubts;     /* as in struct state_report */
	size_t nunknowns;         /* that these doubts are about */
	struct document unknowns; /* a line for each of them */
};
struct history_step {
	struct step step; /* owned; START has no actions */
	uint32_t before;  /* previous step, or START */
	uint32_t number;  /* number of steps from the start, which is 0 */
	uint32_t branch;  /* 0 is the first branch */
	bool dropped;     /* deleted by step_history_drop() */
	bool taken;       /* it was in force at some time, not only planned */
	struct step_result result;
};
struct step_history {
	VEC(struct history_step) all; /* each step comes after its predecessor */
	VEC(uint32_t) line;      /* steps of the state, including those that can be redone */
	size_t journaled;             /* steps of the line that the journal has, and can redo */
	uint32_t branches;       /* number of branches so far */
	uint64_t version;        /* changes with the tree */
	struct history_cursor result_cursor;  /* computes results of steps on other branches */
	struct background_query result_query; /* the same for many shards */
};
void step_history_start(struct ui *ui);
void step_history_release(struct ui *ui);
struct history_step *step_history_step(const struct ui *ui, uint32_t at);
/* Returns the step that led to the current state. */
uint32_t step_history_here(const struct ui *ui);
/* Returns whether step `at` is the start, or on the branch that undo and redo follow. */
bool step_history_is_on_line(const struct ui *ui, uint32_t at);
/* Returns whether the step's result is still hidden in quiz mode. */
bool step_history_is_hidden(const struct ui *ui, uint32_t at);
/* Adds the letter of a branch: "A", "B" and so on if `first` is 'A'. */
void sb_add_branch(struct strbuf *sb, uint32_t branch, char first);
/* Adds "3", or "4b" on another branch. */
void sb_add_step_number(struct strbuf *sb, const struct ui *ui, uint32_t at);
/* Adds the actions of a step, or "start". */
void sb_add_history_step(struct strbuf *sb, const struct ui *ui, uint32_t at);
/* Returns the text for this step in a scenario of the file, or NULL. */
const char *step_history_text(const struct ui *ui, uint32_t at);

/* Adds the step that the state has just taken. */
void step_history_add(struct ui *ui);
/* Returns the next step on the same branch, or START if there is none. */
uint32_t step_history_next(const struct ui *ui, uint32_t at);
/* Returns the successor of `before` that equals `step`, or START if there is none. */
uint32_t find_equal_step(const struct ui *ui, uint32_t before, const struct step *step);
/* Adds steps from the start to the tree without taking them. Returns the last one. */
uint32_t step_history_plan(struct ui *ui, const struct step *steps, size_t n);
/* Returns how many steps the line shares with the path to `to`. */
size_t step_history_count_shared(const struct ui *ui, uint32_t to);
/*
 * Changes the line so that it leads to `to` and, if `beyond` is set, continues to the end of its
 * branch. The state must be at a step that both lines share.
 */
void step_history_set_line(struct ui *ui, uint32_t to, bool beyond);
/*
 * Returns the first step of the branch that can be deleted with `at`. Returns START after a message
 * if there is none.
 */
uint32_t step_history_droppable(struct ui *ui, uint32_t at);
/* Counts the steps from `at` on, including `at` and all branches. */
uint32_t step_history_count_from(const struct ui *ui, uint32_t at);
/*
 * Deletes the branch that starts at `from`, as returned by step_history_droppable, and all branches
 * that start on it. This can't be undone.
 */
void step_history_drop(struct ui *ui, uint32_t from);

/*
 * Copies branches from another ui of the same file. Steps are matched by name, and skipped if they
 * are no longer valid. Returns how many are skipped.
 */
uint32_t step_history_import(struct ui *ui, const struct ui *other);

/* Moves a separate state to the step `to`. The caller releases the cursor. */
void history_cursor_go(const struct ui *ui, struct history_cursor *cursor, uint32_t to);
void history_cursor_release(struct history_cursor *cursor);

/* ---- step_results.c ---- */

/* Computes the missing results of steps within *budget. Returns whether there is more to do. */
bool step_results_work(struct ui *ui, uint32_t *budget);
void step_results_release(struct ui *ui);

#endif
