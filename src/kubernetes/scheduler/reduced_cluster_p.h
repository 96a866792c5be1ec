/* reduced_cluster - a cluster without the nodes that make no difference */
#ifndef KUBERNETES_SCHEDULER_REDUCED_CLUSTER_P_H
#define KUBERNETES_SCHEDULER_REDUCED_CLUSTER_P_H

#include "kubernetes/scheduler/pod_filter_p.h"

struct reduced_zone {
	uint32_t first, n; /* the range of its nodes */
	uint32_t type;     /* equal for interchangeable zones, which are next to each other */
};

struct reduced_cluster {
	struct arena arena; /* has all arrays */
	struct pod_filter filter;
	uint32_t *original;   /* [node]: its number in the whole cluster */
	uint32_t *node_class; /* [node]: equal for interchangeable nodes of a zone, side by side */
	struct reduced_zone *zones;
	uint32_t nzones;
};

/*
 * Keeps as many of the interchangeable nodes in `whole` as `pods` pods can use, the most that exist
 * at once. The caller releases r->arena.
 */
void reduced_cluster_init(struct reduced_cluster *r, const struct pod_filter *whole,
                          uint32_t pods);

#endif
