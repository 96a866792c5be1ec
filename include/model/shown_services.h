/*
 * shown_services - the services that people see.
 *
 * These are all but the *parts*: services that the loader adds to model the inside of replicas,
 * such as the zones of a region.
 */
#ifndef MODEL_SHOWN_SERVICES_H
#define MODEL_SHOWN_SERVICES_H

#include "model/service.h"
#include "model/shard.h"

static inline bool shard_is_of_part(const struct model *m, uint32_t shard)
{
	return service_is_part(&m->services[model_service_of(m, shard)]);
}
uint32_t model_count_shown_services(const struct model *m);
uint32_t model_count_shown_shards(const struct model *m);
/*
 * Returns the numbers of the shown services: each service of the file, followed by the quorums that
 * the loader added for it. The caller frees the array, which has model_count_shown_services()
 * entries.
 */
uint32_t *model_list_shown_services(const struct model *m);

/* Returns whether a shard has one replica, which is on a machine and not a whole zone or region. */
bool shard_is_on_one_machine(const struct model *m, uint32_t shard);
/* Returns whether a service has a single shard, which is on one machine. */
bool service_has_one_replica(const struct model *m, uint32_t service);

#endif
