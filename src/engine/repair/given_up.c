/* given_up - the machines that a system no longer waits for */
#include "engine/repair/repair_p.h"
#include "model/service.h"

domain_id awaited_domain(const struct repair_work *w, domain_id machine)
{
	unsigned level = w->m->services[w->service].repair.except;
	domain_id awaited = NO_DOMAIN;

	for (domain_id d = machine; d != ROOT; d = w->m->domains[d].parent)
		if (w->m->domains[d].level <= level && !is_up(w->s, d))
			awaited = d;
	return awaited;
}

void give_up_machines(struct repair_work *w)
{
	const struct service *sv = &w->m->services[w->service];
	uint32_t first = w->m->first_replica[sv->first_shard];
	uint32_t end = w->m->first_replica[sv->first_shard + sv->nshards];
	bool used[MAX_LEVELS + 1] = {false};

	for (uint32_t i = first; i < end; i++)
		used[w->m->domains[w->m->replicas[i]].level] = true;
	for (unsigned level = 1; level <= w->m->nlevels; level++) {
		if (!used[level])
			continue;
		list_repair_machines(w, level);
		const struct repair *rule = &w->m->services[w->service].repair;
		uint64_t out = 0, all = w->nmachines;
		for (size_t i = 0; i < w->is->pairs.len; i++)
			out += w->is->pairs.at[i] >> 32 == w->service &&
			       w->m->domains[(domain_id)w->is->pairs.at[i]].level == w->level;
		for (domain_id d = 1; d < w->m->ndomains && (all - out) * 100 >= rule->least * all; d++) {
			if (w->m->domains[d].level != w->level || w->uses[d] == MACHINE_OF_OTHERS ||
			    is_up(w->s, d) || is_given_up(w->is, w->service, d) ||
			    awaited_domain(w, d) != NO_DOMAIN)
				continue;
			table_add(&w->is->given_up, given_up_key(w->service, d), 0);
			vec_push(&w->is->pairs, given_up_key(w->service, d));
			out++;
		}
	}
}
