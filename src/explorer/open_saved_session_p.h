/* open_saved_session - opens a session of the journal in the explorer */
#ifndef EXPLORER_OPEN_SAVED_SESSION_P_H
#define EXPLORER_OPEN_SAVED_SESSION_P_H

#include "explorer/explorer_model_p.h"

/* `replay` begins a session again, and the explorer resumes it where it was left. */
enum session_position { AT_FIRST_STEP, AT_LAST_STEP };

/*
 * Loads session `id` into the empty `*model`, and watches its files. If the session has edits,
 * `*model` is replaced. Returns false with the reason in `why`.
 */
bool open_saved_session(struct explorer_session *s, struct explorer_model **model, int64_t id,
                        enum session_position position, struct strbuf *why);

/*
 * Shows a notice if the last session of the current file has edits that the file lacks. Also
 * preselects that session in the list of sessions.
 */
void offer_unsaved_edits(const struct explorer_session *s);

#endif
