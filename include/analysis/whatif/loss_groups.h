/* loss_groups - groups shards by the data that they miss, so that each loss is named once. */
#ifndef ANALYSIS_WHATIF_LOSS_GROUPS_H
#define ANALYSIS_WHATIF_LOSS_GROUPS_H

#include "engine/state.h"

struct loss_group {
	struct missing_data missing;
	uint32_t nshards;
	VEC(uint32_t) services; /* of these shards; after loss_groups_sort(), each once */
};
typedef VEC(struct loss_group) loss_groups;

/* Counts shards of a service in the group with the same missing data, which it may add. */
void loss_groups_add(loss_groups *groups, struct missing_data missing, uint32_t service,
                     uint32_t nshards);
/* Call it after the last addition. The worst group comes first, and services in file order. */
void loss_groups_sort(loss_groups *groups);
/* Adds the shards of the file's services that miss data in a state, and sorts the groups. */
void loss_groups_of_state(const struct state *s, loss_groups *ret);
/* Returns the flags of all groups together. */
shard_flags loss_groups_flags(const loss_groups *groups);
void loss_groups_release(loss_groups *groups);

#endif
