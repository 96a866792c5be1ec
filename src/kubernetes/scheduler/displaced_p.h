/*
 * displaced - pods without a node after a failure, and the rules of their own workload that keep
 * them out of the nodes that are left.
 *
 * Failed nodes stay listed, with a taint. A spread constraint ignores taints by default, so that a
 * failed domain counts, with no pods. The constraint then permits as many pods in each other domain
 * as maxSkew says, whatever the room.
 */
#ifndef KUBERNETES_SCHEDULER_DISPLACED_P_H
#define KUBERNETES_SCHEDULER_DISPLACED_P_H

#include "kubernetes/scheduler/pod_filter_p.h"

struct displaced {
	const struct pod_filter *filter; /* with the rules of the workload */
	const bool *down;       /* [node]: it failed */
	uint32_t pods;          /* that need a node; all of the workload if `on` is NULL */
	const uint32_t *on;     /* the nodes of its pods before the failure; NULL if they are unknown */
	uint32_t placed;        /* pods in `on` */
	uint32_t zone;          /* the only one that they can run in, or NO_DOMAIN */
	/* they are replaced once their nodes are no longer listed, as those of a StatefulSet are */
	bool waits_for_nodes;
};

/*
 * How many pods a spread constraint keeps out, because it counts a failed domain. If the nodes of
 * the pods are unknown: in the best and in the worst placement that it permits. Both are 0 if the
 * best one keeps out none.
 */
struct held_pods { uint32_t least, most; };
struct held_pods count_held_by_spread(const struct displaced *d, const struct filter_rule *rule);

/* What a spread constraint counts after the failure. */
struct spread_after {
	uint32_t domains; /* that count */
	bool fails;       /* a failed one is among them, or they are fewer than minDomains */
};

/* Pods by domain of a rule that stay on their nodes. To be freed. */
uint32_t *count_staying(const struct displaced *d, const struct filter_rule *rule);
/* How many pods at least a required anti-affinity keeps out. */
uint32_t count_held_apart(const struct displaced *d, const struct filter_rule *rule);
struct spread_after spread_after_failure(const struct displaced *d,
                                         const struct filter_rule *rule);

#endif
