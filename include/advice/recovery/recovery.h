/* recovery - finds the ways out of an outage, by taking them on a copy of the state. */
#ifndef ADVICE_RECOVERY_RECOVERY_H
#define ADVICE_RECOVERY_RECOVERY_H

#include "analysis/revive/recovery_plan.h"

/* Plans how to continue without what has failed. The plan borrows the model of the state. */
void recovery_plan_find(const struct state *s, struct recovery_plan *ret);
void recovery_plan_release(struct recovery_plan *plan);

/*
 * Finds what can come back, and the plan without it. For a large service that no other one needs,
 * the plan is only tried on one shard in each situation.
 */
struct ways_out *ways_out_find(const struct state *s);
/* Frees them, and sets the pointer to NULL, which it may be already. */
void ways_out_release(struct ways_out **ways);

#endif
