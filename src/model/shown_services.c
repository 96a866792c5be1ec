/* shown_services - counts and lists the services that people see */
#include "model/shown_services.h"

#include "base/mem.h"
#include "model/topology.h"

uint32_t model_count_shown_services(const struct model *m)
{
	uint32_t n = m->nservices;

	for (uint32_t v = model_count_own_services(m); v < m->nservices; v++)
		n -= service_is_part(&m->services[v]);
	return n;
}

uint32_t model_count_shown_shards(const struct model *m)
{
	uint32_t n = m->nshards;

	for (uint32_t v = model_count_own_services(m); v < m->nservices; v++)
		if (service_is_part(&m->services[v]))
			n -= m->services[v].nshards;
	return n;
}

uint32_t *model_list_shown_services(const struct model *m)
{
	CLEANUP(free_pointer) uint32_t *next = xcalloc(m->nservices + 1ul, sizeof(*next));
	uint32_t *all = xcalloc(m->nservices + 1ul, sizeof(*all));

	for (uint32_t v = 0; v < m->nservices; v++)
		next[service_owner(m, v) + 1] += !service_is_part(&m->services[v]);
	for (uint32_t v = 0; v < m->nservices; v++)
		next[v + 1] += next[v];
	for (uint32_t v = 0; v < m->nservices; v++)
		if (!service_is_part(&m->services[v]))
			all[next[service_owner(m, v)]++] = v;
	return all;
}

bool shard_is_on_one_machine(const struct model *m, uint32_t shard)
{
	return shard_size(m, shard) == 1 && !domain_has_children(m, shard_places(m, shard)[0]) &&
	       !m->services[model_service_of(m, shard)].regional;
}

bool service_has_one_replica(const struct model *m, uint32_t service)
{
	const struct service *sv = &m->services[service];

	return sv->nshards == 1 && shard_is_on_one_machine(m, sv->first_shard);
}
