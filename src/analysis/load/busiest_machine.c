/* busiest_machine - selects the machines and services that a report of load names */
#include "analysis/load/load.h"
#include "base/bisect.h"

domain_id load_busiest_machine(const struct model *m, const struct machine_load *machines)
{
	domain_id busiest = NO_DOMAIN;

	for (domain_id d = 1; d < m->ndomains; d++)
		if (machines[d].up && (busiest == NO_DOMAIN || machines[d].now > machines[busiest].now))
			busiest = d;
	return busiest;
}

domain_id load_most_overloaded(const struct model *m, const struct machine_load *machines,
                               uint32_t *ret_others)
{
	domain_id worst = NO_DOMAIN;
	uint32_t n = 0;

	for (domain_id d = 1; d < m->ndomains; d++) {
		if (!load_is_too_high(&machines[d], 1))
			continue;
		n++;
		if (worst == NO_DOMAIN || machines[d].now > machines[worst].now)
			worst = d;
	}
	*ret_others = n ? n - 1 : 0;
	return worst;
}

uint32_t load_next_service_on(const struct model *m, domain_id machine, uint32_t *at)
{
	const struct shards_on *on = model_shards_on(m);
	/* in ascending order */
	const uint32_t *shards = on->shards + on->first[machine];
	uint32_t n = on->first[machine + 1] - on->first[machine];

	if (*at >= n)
		return NO_SERVICE;
	uint32_t service = model_service_of(m, shards[*at]);
	const struct service *sv = &m->services[service];
	*at += (uint32_t)bisect_first_from(shards + *at, n - *at, sizeof(*shards),
	                                   sv->first_shard + sv->nshards);
	return service;
}

void load_find_overloaded_services(const struct model *m, const struct machine_load *machines,
                                   bool *ret)
{
	for (domain_id d = 1; d < m->ndomains; d++) {
		uint32_t at = 0, service;

		while (load_is_too_high(&machines[d], 1) &&
		       (service = load_next_service_on(m, d, &at)) != NO_SERVICE)
			ret[service] = true;
	}
}

domain_id load_most_promoted(const struct model *m, const struct machine_load *machines)
{
	domain_id most = NO_DOMAIN;

	for (domain_id d = 1; d < m->ndomains; d++)
		if (machines[d].leads > machines[d].leads_before &&
		    (most == NO_DOMAIN || machines[d].leads > machines[most].leads))
			most = d;
	return most;
}
