/* whole_return - what to bring back to end a whole outage, and what that leaves undone. */
#ifndef ANALYSIS_REVIVE_WHOLE_RETURN_H
#define ANALYSIS_REVIVE_WHOLE_RETURN_H

#include "analysis/revive/recovery_plan.h"
#include "analysis/whatif/damage.h"

struct whole_return {
	place_list healed;
	bool are_alternatives; /* any one of these places is enough */
	bool ends_partition;
	damaged_services to_start; /* a person has to start them afterward */
	damaged_services left;     /* they still have a stopped shard */
	damaged_services losers;   /* they have then lost data that isn't lost yet */
};
void whole_return_release(struct whole_return *r);

/*
 * Joins the comebacks that lose the least for each service, and tries them together on a copy of
 * the state. It leaves out those that lose more than the recovery plan. If nothing can come back,
 * the result heals nothing and ends no partition.
 */
struct whole_return whole_return_find(const struct state *s, const struct damage *now,
                                      const struct ways_out *ways);

#endif
