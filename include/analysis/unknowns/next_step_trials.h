/*
 * next_step_trials - finds the unknowns under which each of many possible steps does harm.
 *
 * Forecasts ask about hundreds of steps from the same state, so each round keeps that state.
 */
#ifndef ANALYSIS_UNKNOWNS_NEXT_STEP_TRIALS_H
#define ANALYSIS_UNKNOWNS_NEXT_STEP_TRIALS_H

#include "analysis/unknowns/unknown_lists.h"

struct next_step_trials;

struct uncertain_service {
	uint32_t service; /* NO_SERVICE: it is about something that the file doesn't list */
	const struct unknown *unknown;
	bool is_about_data; /* under it, the service would still run, but miss data */
	bool is_joint;      /* it takes several unknowns, and `unknown` is just one that reaches it */
};
typedef VEC(struct uncertain_service) uncertain_services;

/*
 * Borrows the state. `only` is the one service that matters, or NO_SERVICE. Returns NULL if no
 * unknown can matter to a step.
 */
struct next_step_trials *next_step_trials_new(const struct state *now, uint32_t only);
void next_step_trials_free(struct next_step_trials *t);
/*
 * Replaces `ret` with the services that run in `then`, which is the state after further steps, but
 * that those steps harm under open unknowns. Lists each once. Returns the work, in replicas.
 */
uint64_t next_step_trials_find(struct next_step_trials *t, const struct state *then,
                               uncertain_services *ret);
/*
 * Gives each result of the last search an unknown that causes it, for callers that name it. The
 * state of that search must be unchanged. Returns the work.
 */
uint64_t next_step_trials_find_causes(struct next_step_trials *t, uncertain_services *doubts);

#endif
