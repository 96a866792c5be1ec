/*
 * behind_networks - the further failures that can affect a service after that of a switch or a pair
 *
 * Only a real step shows what those do, so relevant_to_shard() lists every place. But a shard is
 * only affected where it or a dependency has replicas, or if further networks change which side of
 * the partition is larger, which decides who takes over where no votes do.
 */
#ifndef ANALYSIS_CUTS_BEHIND_NETWORKS_P_H
#define ANALYSIS_CUTS_BEHIND_NETWORKS_P_H

#include "analysis/analysis_p.h"

/* What is constant for one shard. Zeroed at first. */
struct network_reach {
	const struct service *of;
	bool applies;        /* otherwise, every place can matter */
	bool is_partitioned; /* before any failure of a trial */
	bool sizes_decide;   /* which side of a partition is larger can change a result */
	place_list common;   /* the places that can affect all shards of its service */
	place_list around;   /* these, and the places around its own replicas */
};

void network_reach_select(struct network_reach *r, struct analysis *a,
                          const struct level_set *levels, uint32_t shard);
void network_reach_release(struct network_reach *r);
/*
 * Adds the places of which one has to fail, among at most `more` further failures, to change the
 * result of a trial. The list can contain duplicates and places that have failed already.
 */
void relevant_behind_networks(const struct network_reach *r, const struct failure_trial *t,
                              uint32_t more, place_list *ret);
/* Adds the networks that can reorder the sides of a partition that the trial starts with. */
void relevant_to_partition(const struct network_reach *r, const struct failure_trial *t,
                           place_list *ret);

#endif
