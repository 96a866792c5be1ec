/* step_harm - whether steps cause an outage or a loss, for `whatif --fail-on` */
#ifndef ANALYSIS_WHATIF_STEP_HARM_H
#define ANALYSIS_WHATIF_STEP_HARM_H

#include "engine/state.h"

struct step_harm {
	bool is_possible;
	size_t nsteps;               /* after how many steps it is first possible */
	const struct unknown *doubt; /* the unknown that could hide it, or NULL if it is certain */
};

/*
 * Takes the steps from the healthy state. Finds whether a shard may lose data after any of them
 * or, without `only_loss`, stops or pauses for too long. Without steps, checks the healthy state.
 * The first `nfound` steps kill what was down already, so their pauses don't count. Harm as stated
 * comes before a doubt, and a doubt after the last step before an earlier one.
 */
struct step_harm step_harm_find(struct engine *e, const step_list *steps, size_t nfound,
                                bool only_loss);

#endif
