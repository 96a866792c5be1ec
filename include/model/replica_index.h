/*
 * replica_index - finds the replicas of a large shard that are in a domain
 *
 * A pass over the replicas is faster for small shards, and for many domains at once.
 */
#ifndef MODEL_REPLICA_INDEX_H
#define MODEL_REPLICA_INDEX_H

#include "model/ids.h"
#include "model/shard.h"

/* `replica`: index in the shard */
struct located_replica { domain_id domain; uint16_t replica; };
struct replica_range { const struct located_replica *at; size_t len; };

#define LOOKUP_COST 32u /* a pass visits this many replicas in the time of one lookup */

/* Returns whether this many calls of replicas_between() are faster than a pass over the shard. */
static inline bool replica_index_is_cheaper(const struct model *m, uint32_t shard, uint64_t lookups)
{
	return (lookups + 1) * LOOKUP_COST < shard_size(m, shard);
}

/*
 * Returns the replicas of a shard on the domains from `first` to `end` - 1, in the order of the
 * domains. The first call for a shard sorts its replicas, so they must not move afterward. The
 * result belongs to the model.
 */
struct replica_range replicas_between(const struct model *m, uint32_t shard, domain_id first,
                                      domain_id end);

#endif
