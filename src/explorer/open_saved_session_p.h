/* open_saved_session - opens a session of the journal in the explorer */
#ifndef EXPLORER_OPEN_SAVED_SESSION_P_H
#define EXPLORER_OPEN_SAVED_SESSION_P_H

#include "explorer/explorer_model_p.h"

/*
 * Opens a saved session at its first step, in a new model, which it can replace. Returns false with
 * the reason.
 */
bool open_saved_session(struct explorer_session *s, struct explorer_model **model, int64_t id,
                        struct strbuf *why);

/* Shows a notice if the last session of the current file has edits that the file lacks. */
void offer_unsaved_edits(const struct explorer_session *s);

#endif
