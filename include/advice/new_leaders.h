/*
 * new_leaders - who a saved plan lists first, once the old leader has left
 *
 * The first voter of a list counts as its leader. A move keeps a member's position, so the new
 * member would become the leader, although a survivor takes over on the real servers.
 */
#ifndef ADVICE_NEW_LEADERS_H
#define ADVICE_NEW_LEADERS_H

#include "engine/state.h"
#include "model/changed_model.h"
#include "model/fix_steps.h"

struct leader_question {
	const struct model *model;
	const struct model_text *text;
	struct model_change all;   /* everything that is saved */
	struct model_change steps; /* the part of it that people will carry out */
	const struct state *start; /* with the members that have failed; or NULL */
};

/*
 * Returns `all`, followed by edits that let each survivor that takes over change places with the
 * new member. If that would miss more requirements, or make `diff` refuse the change, leaders that
 * are up hand over to the new members instead. Wherever another member could lead, it appends a
 * line for the marks to `lines`.
 */
struct model_change new_leaders_list_first(struct arena *arena, const struct leader_question *q,
                                           planned_lines *lines);

#endif
