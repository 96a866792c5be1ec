/*
 * delays - how far a replica can be behind: `every` for a backup, and `lag` for any other
 *
 * The service sets both. Few replicas have their own, so the model only lists the shards of those.
 */
#ifndef MODEL_DELAYS_H
#define MODEL_DELAYS_H

#include "model/roles.h"
#include "model/semantics.h"

#define USUAL_DELAY ((duration)-2) /* the replica has the time of its service */

struct model;

struct own_delays {
	uint32_t shard;
	uint32_t n;
	duration *of; /* [n] in listed order; any further replica has USUAL_DELAY */
};

/* Returns NULL if no replica of the shard has a time of its own. */
const struct own_delays *shard_own_delays(const struct model *m, uint32_t shard);

/* In the next three, the lists can be NULL. */
static inline duration own_delay(const struct own_delays *own, uint32_t replica)
{
	return own && replica < own->n ? own->of[replica] : USUAL_DELAY;
}

/* Returns how far a replica with this listed role can be behind, or DURATION_NONE. */
static inline duration delay_in_role(const struct semantics *sem, const struct own_delays *own,
                                     uint32_t replica, uint8_t role)
{
	if (own_delay(own, replica) != USUAL_DELAY)
		return own->of[replica];
	return role == ROLE_BACKUP ? sem->backup_interval : sem->lag;
}

bool own_delays_equal(const struct own_delays *a, const struct own_delays *b);
/* The same as delay_in_role(), for a replica of the model. */
duration replica_delay(const struct model *m, uint32_t shard, uint32_t replica);

#endif
