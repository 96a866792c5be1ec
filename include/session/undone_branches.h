/* undone_branches - adds the undone steps of a saved session to the timeline, as branches */
#ifndef SESSION_UNDONE_BRANCHES_H
#define SESSION_UNDONE_BRANCHES_H

#include "sql/journal/journal.h"

struct engine;
struct ui;

/*
 * Adds the undone steps of a saved session to the explorer's timeline, as branches. Adds none if
 * the session has too many steps, or one of them doesn't fit the engine's model.
 */
void undone_branches_add(struct ui *ui, struct engine *engine, const struct saved_session *e);

#endif
