/* reload - loads the explored file again after a change, and keeps the user's steps */
#ifndef EXPLORER_RELOAD_P_H
#define EXPLORER_RELOAD_P_H

#include "explorer/explorer_model_p.h"
#include "input/read_files.h"

/* Reloads the files because the user asks for it, or shows why that fails. */
void explorer_reload(struct explorer_session *s);
/*
 * Advances the poller, and reloads files that have changed. Returns whether there is anything new
 * to draw. A placement file with unsaved edits isn't reloaded; the user is told that it has
 * changed.
 */
bool explorer_reload_if_changed(struct explorer_session *s);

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
 * the reason in `why` if a step in force doesn't apply to `w`.
 */
bool explorer_begin_like(struct explorer_session *s, struct explorer_model *w,
                         const struct explorer_model *old, struct strbuf *why);
/*
 * Makes `w`, another version of the file, the session's current model, with the same steps and
 * selection. `edits` are the ones that `w` has. Returns false with the reason in `why`. After
 * success, `dropped` also has the steps that no longer fit, and the caller frees the old model.
 */
bool explorer_continue_with(struct explorer_session *s, struct explorer_model *w,
                            const struct edit_log *edits, struct strbuf *dropped,
                            struct strbuf *why);

#endif
