/* destinations - lists the domains that replicas can move to */
#include <stdlib.h>
#include <string.h>

#include "analysis/suggest/suggest_p.h"
#include "model/machines.h"

/* ---- possible destinations ---- */

/*
 * Assigns destinations to classes. Those in different shared domains differ if requirements name
 * these. A destination with domains inside is in a class of its own, because all of these may fail.
 */
static void classify_destinations(struct destinations *h, const struct service *sv)
{
	const struct model *m = &h->topology->model;
	CLEANUP(free_pointer) uint64_t *traits = xcalloc(m->ndomains, sizeof(*traits));
	uint32_t nclasses = 1;
	CLEANUP(table_release) struct table known = {0};

	if (requires_shared_domains(sv))
		for (uint32_t s = 0; s < m->nshared; s++)
			for (uint32_t i = 0; i < m->shared[s].nmembers; i++)
				traits[m->shared[s].members[i]] += hash_mix(s + 1);
	for (domain_id d = 1; d < m->ndomains; d++) {
		const struct domain *dom = &m->domains[d];

		if (h->at_level[dom->level] && has_children(m, d))
			traits[d] += hash_mix((uint64_t)d << 32);
		h->class[d] = h->class[dom->parent];
		if (!traits[d]) {
			traits[d] = traits[dom->parent];
			continue;
		}
		traits[d] += traits[dom->parent];
		h->class[d] = table_find_or_add(&known, hash_mix(traits[d]), nclasses);
		nclasses += h->class[d] == nclasses;
	}
	h->best_option = arena_alloc(&h->arena, nclasses * sizeof(*h->best_option));
}

/* ---- the emptiest destinations ---- */

static domain_id find_emptiest(struct destinations *h, domain_id around, uint8_t level)
{
	const struct domain *all = h->topology->model.domains;
	domain_id best = NO_DOMAIN;

	for (domain_id child = around + 1; child < all[around].end; child = all[child].end) {
		domain_id d = child;

		if (all[child].level < level)
			d = emptiest_destination(h, child, level);
		else if (!is_destination(h, child, level))
			d = NO_DOMAIN;
		if (d != NO_DOMAIN && (best == NO_DOMAIN || is_emptier(h, d, best)))
			best = d;
	}
	return best;
}

domain_id emptiest_destination(struct destinations *h, domain_id around, uint8_t level)
{
	domain_id **known = &h->emptiest[level];

	if (!*known)
		*known = arena_alloc(&h->arena, h->topology->model.ndomains * sizeof(**known));
	if (!(*known)[around])
		(*known)[around] = find_emptiest(h, around, level);
	return (*known)[around];
}

void destinations_load_changed(struct destinations *h, domain_id d)
{
	const struct model *m = &h->topology->model;

	for (uint8_t level = 1; level <= m->nlevels; level++) {
		domain_id *known = h->emptiest[level];

		for (domain_id around = d; known && around != ROOT; around = m->domains[around].parent)
			known[around] = 0;
		if (known)
			known[ROOT] = 0;
	}
}

struct destinations *destinations_new(const struct bare_topology *t, const struct service *sv,
                                      const bool *at_level, const struct service_machines *machines)
{
	struct destinations *h = xcalloc(1, sizeof(*h));
	size_t n = t->model.ndomains;

	h->topology = t;
	h->load = machines ? machines->load : arena_alloc(&h->arena, n * sizeof(*h->load));
	h->excluded = arena_alloc(&h->arena, n * sizeof(*h->excluded));
	h->last_choice = arena_alloc(&h->arena, n * sizeof(*h->last_choice));
	h->replicas_inside = arena_alloc(&h->arena, n * sizeof(*h->replicas_inside));
	h->class = arena_alloc(&h->arena, n * sizeof(*h->class));
	memcpy(h->at_level, at_level, sizeof(h->at_level));
	/* a replica in an unknown domain would have no known location */
	for (domain_id d = 0; d < n; d++)
		h->excluded[d] = t->gone[d] || t->unknown[d];
	const struct model *m = &t->model;
	if (machines) {
		/* machines that the service can't use are excluded */
		enum machine_use *uses = machine_uses(machines->machines, machines->service);

		for (domain_id d = 1; d < n; d++) {
			h->last_choice[d] = uses[d] == MACHINE_LAST_CHOICE;
			h->excluded[d] |= !machine_is_offered(uses[d]);
		}
		free(uses);
	}
	classify_destinations(h, sv);
	h->uniform = arena_alloc(&h->arena, n * sizeof(*h->uniform));
	memset(h->uniform, true, n);
	for (domain_id d = m->ndomains - 1; d > ROOT; d--)
		if (!h->uniform[d] || h->class[d] != h->class[m->domains[d].parent])
			h->uniform[m->domains[d].parent] = false;
	return h;
}

void destinations_free(struct destinations *h)
{
	if (h)
		arena_release(&h->arena);
	free(h);
}
