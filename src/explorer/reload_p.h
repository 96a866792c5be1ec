/* reload - loads the explored file again after a change, and keeps the user's steps */
#ifndef EXPLORER_RELOAD_P_H
#define EXPLORER_RELOAD_P_H

#include "explorer/explorer_model_p.h"
#include "input/read_files.h"

#define FILE_HAS_CHANGED "file has changed" /* a label for ui_set_file_problem */

/*
 * Reloads the files because the user asks for it. `with` is the struct explorer_session. Returns
 * the new ui, or NULL after a notice if that fails.
 */
struct ui *explorer_reload(void *with, struct ui *ui);
/*
 * Advances the poller, and reloads files that have changed. Returns the ui to draw, or NULL if
 * nothing has changed. A placement file with unsaved edits isn't reloaded; the user is told that it
 * has changed. `with` is the explorer_session.
 */
struct ui *explorer_reload_if_changed(void *with, struct ui *ui);

/* Returns a hash of the modification times of all loaded files, or 0 if there are none. */
uint64_t hash_modification_times(const struct explorer_model *w);

/*
 * Loads the source of `w`. Returns false with its first error in `why`. `load` is the value of
 * --load, or NULL.
 */
bool explorer_model_load(struct explorer_model *w, const double *load, struct strbuf *why);

/* Reads and loads the files into `w`. Returns false with the reason in `why`. */
bool explorer_reload_from(const struct explorer_session *s, struct explorer_model *w,
                          const struct files *files, const double *load, struct strbuf *why);

/*
 * Creates the state and the ui of the loaded model `w`, with the steps of `old`. Returns false with
 * the reason in `why` if the steps don't apply to `w`.
 */
bool explorer_begin_like(struct explorer_session *s, struct explorer_model *w,
                         const struct explorer_model *old, struct strbuf *why);
/*
 * Makes `w`, another version of the file, the session's current model, with the same steps and
 * selection. `edits` are the ones that `w` has. Returns false with the reason in `why`. After
 * success, the caller frees the old model.
 */
bool explorer_continue_with(struct explorer_session *s, struct explorer_model *w,
                            const struct edit_log *edits, struct strbuf *why);

#endif
