/*
 * doubt_trials - finds the doubts that each of many possible steps would raise.
 *
 * answer_basis_find() replays all steps for one answer. Forecasts ask about hundreds of steps from
 * the same state, so this keeps that state under each interpretation. Both judge with
 * unknown_worsens().
 */
#ifndef ANALYSIS_UNKNOWNS_DOUBT_TRIALS_H
#define ANALYSIS_UNKNOWNS_DOUBT_TRIALS_H

#include "analysis/unknowns/unknown_lists.h"
#include "engine/state.h"

struct doubt_trials;

struct service_doubt {
	uint32_t service; /* NO_SERVICE: it is about something that the file doesn't list */
	const struct unknown *unknown;
};
typedef VEC(struct service_doubt) service_doubts;

/*
 * Borrows the state. `only` is the one service that matters, or NO_SERVICE. Returns NULL if no step
 * can raise a doubt.
 */
struct doubt_trials *doubt_trials_new(const struct state *now, uint32_t only);
void doubt_trials_free(struct doubt_trials *t);
/*
 * Replaces `ret` with the services that run in `then`, which is the state after further steps, but
 * that those steps harm under an open unknown. Lists each once. Returns the work, in replicas.
 */
uint64_t doubt_trials_find(struct doubt_trials *t, const struct state *then, service_doubts *ret);

#endif
