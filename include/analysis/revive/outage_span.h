/* outage_span - the time that a service loses before a failure, and after it. */
#ifndef ANALYSIS_REVIVE_OUTAGE_SPAN_H
#define ANALYSIS_REVIVE_OUTAGE_SPAN_H

#include "analysis/revive/recovery_plan.h"

struct outage_span {
	uint32_t service;
	duration lost;             /* since the last copy; DURATION_NONE if that has no bound */
	duration down;             /* DURATION_NONE if the outage has no known end */
	duration parts[RTO_PARTS]; /* they add up to `down`, if that is known */
	bool loses_all;
	bool loses_only_recent;           /* `lost` has no bound, but the survivors were following */
	bool has_ended;                   /* a person has brought the service back */
	struct time_requirement rpo, rto; /* the service's objectives for this failure */
};

/*
 * Returns the span of the service's slowest shard after the last step, or of what that has ended.
 */
struct outage_span outage_span_in_state(const struct state *s, uint32_t service);
/* Returns the span of a service that runs again after this step of a plan. */
struct outage_span outage_span_in_plan(const struct model *m, const struct recovery_plan *plan,
                                       const struct recovery_step *step);

#endif
