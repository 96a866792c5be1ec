/* failure_limits - the `rpo` and `rto` that apply to what has failed in a state */
#ifndef ANALYSIS_SURVIVE_FAILURE_LIMITS_H
#define ANALYSIS_SURVIVE_FAILURE_LIMITS_H

#include "engine/state.h"
#include "model/requirements.h"

struct failure_limits {
	struct time_requirement rpo, rto;
	const char *failure; /* the entry of `survive` that they are for; NULL without a mapping */
};

/*
 * Returns the limits of the narrowest failure in a service's `survive` that includes all that is
 * down or isolated around it and its dependencies. With `rto: {zone: 5m, region: 8h}`, a host or a
 * zone gets 5 min, and two zones of one region 8 h. Anything wider gets the largest value as a cap.
 */
struct failure_limits failure_limits_in(const struct state *s, uint32_t service);

#endif
