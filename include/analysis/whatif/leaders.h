/* leaders - who leads a shard, as replica_state_of() sees it. */
#ifndef ANALYSIS_WHATIF_LEADERS_H
#define ANALYSIS_WHATIF_LEADERS_H

#include "engine/state.h"

struct leaders {
	uint16_t known[MAX_SIDES]; /* replicas; in a split brain, each side has one */
	uint8_t nknown;
	bool is_elected; /* one more was elected, and nobody can foresee which */
};

/* Returns the leaders of the shard that `why`, a result of state_explain_shard(), is about. */
struct leaders leaders_of(const struct state *s, const struct shard_why *why);
/* Like leaders_of(), by the number of the shard. */
struct leaders leaders_find(const struct state *s, uint32_t shard);
/* Returns whether a replica is one of l->known. */
bool leader_is_known(const struct leaders *l, uint32_t replica);

#endif
