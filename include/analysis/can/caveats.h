/* caveats - finds the voters and leaders that an answer of `faultline can` takes for granted */
#ifndef ANALYSIS_CAN_CAVEATS_H
#define ANALYSIS_CAN_CAVEATS_H

#include "analysis/can/maintenance.h"

/* A shard that keeps its quorum only because members that are down have lost their votes. */
struct removed_voters { uint32_t shard; place_list places; };

/* A replica that the step stops, and the harm to its shard if that replica is the leader. */
struct harm_as_leader {
	uint32_t shard;
	domain_id place;
	enum shard_harm harm; /* HARM_PAUSE or HARM_RECENT_WRITES */
	duration pause;
};

/* Each list has at most one shard of a service. */
struct caveats {
	VEC(struct removed_voters) voters; /* only for a yes */
	/* for a no, replicas that are taken to lead; for a yes, replicas that are taken to follow */
	VEC(struct harm_as_leader) leaders;
};

/*
 * Finds the caveats of the result `a`. `knows_leaders`: the model has the real leaders of a running
 * cluster, and no step has been taken.
 */
void caveats_find(const struct maintenance_question *q, const struct maintenance_result *a,
                   bool knows_leaders, struct caveats *ret);
void caveats_release(struct caveats *p);

#endif
