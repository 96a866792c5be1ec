/* implied - keeps the services that the loader adds, such as "uploads (azs)", out of answers. */
#ifndef MODEL_IMPLIED_H
#define MODEL_IMPLIED_H

#include "model/service.h"

/* Returns the number of shards in the file's own services. Implied shards come after them. */
uint32_t model_count_own_shards(const struct model *m);
/* Returns whether some service in the file has several shards. */
static inline bool model_is_sharded(const struct model *m)
{
	return model_count_own_shards(m) > model_count_own_services(m);
}

#endif
