/*
 * editing - what a program does so that the explorer can move, add and remove replicas
 *
 * A ui shows one constant model. When an edit is made, undone or redone, ui_update returns UI_EDIT.
 * The program then applies ui_wanted_edits() to the placement without any edits, takes the same
 * steps in the result, and creates another ui for it:
 *
 *	struct ui *next = ui_new(state, options);
 *	ui_continue_after_edit(next, ui, unedited);
 *	ui_free(ui);
 *
 * If that fails, it shows a notice in the old ui, which still has its old edits.
 *
 * The slides of a lesson speak of the placement in its file. So opening them asks for that one in
 * the same way. The unsaved edits stay in force, but are "set aside" until the slides close.
 *
 * model/edits.h has the log of edits, and ui/core/edits.c their order among the steps.
 * loader/rewrite writes them into the file's text, and explorer/save_edits.c saves it.
 */
#ifndef UI_EDITING_H
#define UI_EDITING_H

#include "model/edits.h"

struct ui;
struct ui_checker;

/* What saving would do. The texts need not be sanitized. */
struct save_offer {
	struct strbuf title;    /* "Changes to shop.yaml" */
	struct strbuf text;     /* what would be written: a patch, a plan, or a list of edits */
	bool is_patch;
	struct strbuf question; /* "Write shop.yaml?", after which yes is UI_SAVE; or empty */
	struct strbuf note;     /* what to know before the answer, or why there is no question */
};

typedef void placement_visitor(void *context, const struct model *m, const struct ui_checker *c);

/*
 * Callbacks for the text of the placement. A program without a text leaves them NULL: edits then
 * only change the model, and saving lists them.
 */
struct ui_editor {
	void *with; /* the first argument of each callback */
	/*
	 * Calls `visit` with the placement that the edits lead to. Returns false with the reason if
	 * there is none. It is called in a child process, so it may be slow.
	 */
	bool (*preview)(void *with, const struct edit_log *edits, placement_visitor *visit,
	                void *context, struct strbuf *why);
	/* Describes what saving would do. */
	void (*offer)(void *with, const struct ui *ui, struct save_offer *ret);
	bool saves_at_once; /* each edit goes into a text that the user has, so nothing is offered */
};

/* The edits in force, those that were saved last, and those that UI_EDIT asks for. */
const struct edit_log *ui_edits(const struct ui *ui);
const struct edit_log *ui_saved_edits(const struct ui *ui);
const struct edit_log *ui_wanted_edits(const struct ui *ui);
/* Counts the edits that are in force but not saved, and those that are saved but undone. */
size_t ui_count_unsaved_edits(const struct ui *ui);

/*
 * Returns whether the placement was edited or its files have changed, so that no command shows it.
 */
bool ui_differs_from_files(const struct ui *ui);

/*
 * Sets the edit logs, which are copied. `made` leads from `unedited` to the model of the ui, and
 * `saved` from `unedited` to what was last saved. The edits in which they differ count as unsaved,
 * unless both logs have the same result or the editor saves at once.
 */
void ui_set_edits(struct ui *ui, const struct model *unedited, const struct edit_log *made,
                  const struct edit_log *saved);
/*
 * After UI_EDIT, copies the wanted edits, the selection and the branches from `before` to the new
 * ui, and shows what has changed. `unedited` is the model without any edits.
 */
void ui_continue_after_edit(struct ui *ui, struct ui *before, const struct model *unedited);
void ui_mark_edits_saved(struct ui *ui);

/* Adds a line for each edit in force: "sessions: moved from a4 to c2". */
void sb_add_edit_lines(struct strbuf *sb, const struct ui *ui);

/*
 * Labels the screen until the file is loaded again: "file has an error, line 28". The text is
 * copied. NULL removes the label.
 */
void ui_set_file_problem(struct ui *ui, const char *text);

/* Returns whether a drag that begins at this cell would pick up a replica. */
bool ui_can_drag_from(const struct ui *ui, int x, int y);

#endif
