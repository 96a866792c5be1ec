/* replica_delays - `every` on a backup, and `lag` on a standby */
#ifndef LOADER_SYSTEM_REPLICA_DELAYS_P_H
#define LOADER_SYSTEM_REPLICA_DELAYS_P_H

#include "loader/system/system_p.h"

struct stated_delay {
	uint32_t first_shard, end_shard; /* the shards that have its list of replicas */
	domain_id place;
	bool is_of_backup;
	bool is_used;
	struct scalar written;
	duration time;
};

/* One mapping in a list of replicas. The text of a key that it lacks is NULL. */
struct replica_times {
	size_t first_place; /* its domains are those in l->places from here on */
	uint8_t role;
	struct scalar every, lag;
	struct src_pos pos;
};

/* Call this before each list of replicas: the times so far are not about its shards. */
void end_stated_delays(struct loader *l);
void note_replica_times(struct loader *l, const struct replica_times *replica);
/* Without `every` of the service, sets it to the longest of its backups, for any that is added. */
void infer_usual_interval(struct loader *l, struct service_draft *draft);
/* Gives the replicas their times. Call it when their roles are final. */
void assign_stated_delays(struct loader *l, struct service *s);

#endif
