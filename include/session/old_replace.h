/*
 * old_replace - keeps the results of sessions that were saved before version 8 of the journal.
 *
 * In these, `replace` had no effect on a place that wasn't killed or drained itself. If the place
 * had stopped replicas, it was wiped, but nothing there was killed. Such steps are translated into
 * actions that do the same today, so they can be shown, exported and saved like any others.
 */
#ifndef SESSION_OLD_REPLACE_H
#define SESSION_OLD_REPLACE_H

#include "engine/state.h"
#include "sql/journal/journal.h"

/* Returns a step, allocated in `arena`, that does to the state what `old` used to do. */
struct step old_replace_translate(const struct state *s, const struct step *old,
                                  struct arena *arena);

/* Returns whether a session may need a translation. This takes no model. */
bool old_replace_occurs_in(const struct saved_session *e);
/*
 * Sets `translated` of the steps that need it and aren't undone, to texts in `arena`. `m` is the
 * session's model. Stops at a step that is invalid there.
 */
void old_replace_translate_session(struct saved_session *e, const struct model *m,
                                   struct arena *arena);

#endif
