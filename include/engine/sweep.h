/*
 * sweep - tries failures on a state, one after the other, and leaves the state as it was.
 *
 * A trial is a step that is only taken to see what would happen. The sweep undoes each trial before
 * the next one, turns off the shortcuts that it has turned on, and counts the work:
 *
 *	CLEANUP(sweep_end) struct sweep sweep = sweep_begin(state);
 *
 *	sweep_limit(&sweep, work_limit, MAX_WORK);
 *	for (size_t i = 0; i < n && !sweep_must_stop(&sweep); i++) {
 *		look_at(sweep_fail(&sweep, &places[i], 1));
 *		sweep_spend(&sweep, sweep_evaluated(&sweep));
 *	}
 *
 * Further steps on the state belong to the current trial, and are undone with it. Another sweep can
 * begin inside a trial. Like any step, a trial discards the steps that state_redo() would take.
 *
 * Views and reports don't sweep: they ask analysis/whatif/lookahead.h or another analysis.
 * tests/tools/check-trials enforces that.
 */
#ifndef ENGINE_SWEEP_H
#define ENGINE_SWEEP_H

#include "base/work_limit.h"
#include "engine/state.h"

struct sweep {
	struct state *state; /* borrowed; shows the result of the current trial */
	/* private */
	size_t start;
	struct work_limit *work_limit;
	uint64_t work, max_work, evaluated_before;
	bool follows_service, uses_stand_ins;
};

/* Every trial starts from the steps that are in force now. */
struct sweep sweep_begin(struct state *s);
/* Undoes the last trial and turns off the shortcuts. Not needed if the state is freed instead. */
void sweep_end(struct sweep *sweep);

/* ---- shortcuts, which can only be set between trials ---- */

/* Evaluates only this service and its dependencies. state_follow() has the conditions. */
void sweep_follow(struct sweep *sweep, uint32_t service);
/* Keeps outcomes exact, but not the facts about single replicas: see engine/stand_ins.h. */
void sweep_use_stand_ins(struct sweep *sweep, bool use);

/* ---- trials ---- */

/* Undoes the last trial, kills the `n` places in one step, and returns the state. */
const struct state *sweep_fail(struct sweep *sweep, const place_id *places, uint32_t n);
/* Undoes the last trial, takes the step, and returns the state. */
const struct state *sweep_try(struct sweep *sweep, const struct step *step);
/* Undoes the last trial, if there is one. */
void sweep_undo(struct sweep *sweep);

/* ---- the work limit ---- */

#define SWEEP_UNLIMITED UINT64_MAX
/*
 * Makes the sweep stop when `work_limit` ends, which may be NULL, or when the sweep itself has
 * spent more than `max_work` units.
 */
void sweep_limit(struct sweep *sweep, struct work_limit *work_limit, uint64_t max_work);
/* Counts the cost of a trial toward both limits. */
void sweep_spend(struct sweep *sweep, uint64_t units);
/* Returns whether a limit is reached. A caller that skips trials must report an unknown result. */
bool sweep_must_stop(const struct sweep *sweep);
/* Returns how many replicas were evaluated since the last trial began, as a measure of its cost. */
uint64_t sweep_evaluated(const struct sweep *sweep);

#endif
