/* step_harm - whether steps cause an outage or a loss, for `whatif --fail-on` */
#ifndef ANALYSIS_WHATIF_STEP_HARM_H
#define ANALYSIS_WHATIF_STEP_HARM_H

#include "engine/state.h"

/*
 * Takes the steps from the healthy state. Returns whether a shard may lose data after any of them
 * or, without `only_loss`, stops or pauses for too long. Without steps, checks the healthy state.
 * The first `nfound` steps kill what was down already, so their pauses don't count.
 */
bool step_harm_any(struct engine *e, const step_list *steps, size_t nfound, bool only_loss);

#endif
