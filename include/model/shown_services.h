/* shown_services - the services that people see: all but the parts that the loader adds. */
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
/* Lists them for the caller to free: each service of the file, followed by its quorums. */
uint32_t *model_list_shown_services(const struct model *m);

/* A replica that is a whole zone or region is more than one machine. */
bool shard_is_on_one_machine(const struct model *m, uint32_t shard);
/* Returns whether a service is such a shard. The grid can show all of these in one line. */
bool service_has_one_replica(const struct model *m, uint32_t service);

#endif
