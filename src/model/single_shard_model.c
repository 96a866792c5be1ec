/* single_shard_model - creates a model with one shard in the domains of another model */
#include "model/single_shard_model.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "model/model_p.h"
#include "model/quorums.h"

struct single_shard_model *single_shard_model_new(const struct model *m,
                                                  const struct service *service,
                                                  const uint8_t *roles, uint32_t n,
                                                  const domain_id *places,
                                                  const struct own_delays *delays)
{
	struct single_shard_model *s = xcalloc(1, sizeof(*s));

	s->service = *service;
	s->service.first_shard = 0;
	s->service.nshards = 1;
	s->service.nneeds = s->service.noptional_needs = s->service.napart = 0;
	s->service.sem = semantics_with(m, service, roles, n, &s->arena);
	s->service.by_roles = NULL;
	s->service.nby_roles = 0;
	s->roles = (struct roleset){xmalloc(n + 1ul), n};
	memcpy(s->roles.roles, roles, n);
	s->places = xcalloc(n + 1ul, sizeof(*s->places));
	memcpy(s->places, places, n * sizeof(*places));
	s->first_replica[1] = n;
	s->model = *m;
	s->service.implied = false; /* its owner is missing here */
	s->model.services = &s->service;
	s->model.shards = &s->shard;
	s->model.nservices = s->model.nshards = 1;
	s->model.first_replica = s->first_replica;
	s->model.replicas = s->places;
	s->model.nreplicas = n;
	s->model.rolesets = &s->roles;
	s->model.nrolesets = 1;
	if (delays)
		s->delays = (struct own_delays){0, delays->n, delays->of};
	s->model.delays = &s->delays;
	s->model.ndelays = delays != NULL;
	s->model.nunknowns = 0;
	model_index_new(&s->model);
	return s;
}

void single_shard_model_free(struct single_shard_model *s)
{
	if (!s)
		return;
	model_index_free(&s->model);
	free(s->roles.roles);
	free(s->places);
	arena_release(&s->arena);
	free(s);
}
