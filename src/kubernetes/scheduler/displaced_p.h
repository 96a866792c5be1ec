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
	const bool *down;                /* [node]: it failed */
	uint32_t pods;                   /* how many need a node; all of the workload if `on` is NULL */
	const uint32_t *on; /* the nodes of its pods before the failure; NULL if they are unknown */
	uint32_t placed;    /* length of `on` */
	uint32_t zone;      /* the only zone that the pods can run in, or NO_DOMAIN */
	/* the pods are replaced only once their nodes are no longer listed, as in a StatefulSet */
	bool waits_for_nodes;
};

/*
 * How many pods a spread constraint keeps pending, because it counts a failed domain. If the pods'
 * nodes are unknown, `least` is for the best placement that the constraint permits, and `most` for
 * the worst. Both are 0 if the best placement keeps none pending.
 */
struct held_pods { uint32_t least, most; };
struct held_pods count_held_by_spread(const struct displaced *d, const struct filter_rule *rule);

/* What a spread constraint counts after the failure. */
struct spread_after {
	uint32_t domains; /* number of domains that it counts */
	bool fails;       /* a failed domain is among them, or they are fewer than minDomains */
};

/* Returns how many pods stay on their nodes, for each domain of a rule. The caller frees it. */
uint32_t *count_staying(const struct displaced *d, const struct filter_rule *rule);
/* Returns a lower bound for the pods that a required anti-affinity keeps pending. */
uint32_t count_held_apart(const struct displaced *d, const struct filter_rule *rule);
struct spread_after spread_after_failure(const struct displaced *d,
                                         const struct filter_rule *rule);

#endif
