/*
 * single_shard_model - a model with one shard in the domains of another model
 *
 * Searches use it to try a shard at other locations. The shard has the semantics and requirements
 * of its service, but no dependencies.
 */
#ifndef MODEL_SINGLE_SHARD_MODEL_H
#define MODEL_SINGLE_SHARD_MODEL_H

#include <stdint.h>

#include "model/delays.h"
#include "model/ids.h"
#include "model/model.h"
#include "model/service.h"
#include "model/shard.h"

struct single_shard_model {
	struct model model; /* has only service 0 and shard 0 */
	struct service service;
	struct shard shard;
	uint32_t first_replica[2];
	struct own_delays delays;
	struct roleset roles;
	struct arena arena;  /* for expressions that depend on the roles */
	domain_id *places; /* [roles.len] locations of the replicas */
};

/*
 * Creates a model whose shard has `n` replicas. Copies `roles` and `places`, and borrows the
 * domains and the service from `m`. The caller may change `places` of the result later. Then
 * model_shards_on() and engines created before are no longer valid for this model.
 */
struct single_shard_model *single_shard_model_new(const struct model *m,
                                                  const struct service *service,
                                                  const uint8_t *roles, uint32_t n,
                                                  const domain_id *places,
                                                  const struct own_delays *delays);
void single_shard_model_free(struct single_shard_model *s);

#endif
