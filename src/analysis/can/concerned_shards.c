/* concerned_shards - finds the shards that the answer about a maintenance step shows */
#include "analysis/can/maintenance.h"

enum { CONTAINS_TAKEN = 1, IS_TAKEN = 2 };

static void mark_concerned_place(const struct model *m, place_id place, uint8_t *concerned)
{
	uint32_t n;
	const domain_id *domains = place_listed_domains(m, &place, &n);

	ARRAY_EACH(top, domains, n) {
		for (domain_id d = *top; d < m->domains[*top].end; d++)
			concerned[d] |= IS_TAKEN;
		for (domain_id d = *top; d != ROOT; d = m->domains[d].parent)
			concerned[d] |= CONTAINS_TAKEN;
	}
}

/* Marks the domains that the step takes, and those that contain them. Returns [ndomains]. */
static uint8_t *find_concerned_domains(const struct model *m, const struct step *step)
{
	uint8_t *concerned = xcalloc(m->ndomains, sizeof(*concerned));

	ARRAY_EACH(a, step->actions, step->nactions) {
		mark_concerned_place(m, a->place, concerned);
		if (a->verb == VERB_CUT)
			mark_concerned_place(m, a->other, concerned);
	}
	return concerned;
}

/* A managed replica is on none of the machines in its domain. */
static bool has_replica_on(const struct model *m, uint32_t shard, const uint8_t *domains)
{
	const uint32_t owner = service_owner(m, model_service_of(m, shard));
	const uint8_t wanted = m->services[owner].regional ? IS_TAKEN : IS_TAKEN | CONTAINS_TAKEN;

	ARRAY_EACH(d, shard_places(m, shard), shard_size(m, shard))
		if (domains[*d] & wanted)
			return true;
	return false;
}

/* A part isn't shown. Its owner is, with the shards that have a replica around the part's. */
static void add_owners_of_part(const struct model *m, uint32_t part, bool *concerned)
{
	const struct service *owner = &m->services[service_owner(m, model_service_of(m, part))];

	for (uint32_t shard = owner->first_shard; shard < owner->first_shard + owner->nshards; shard++)
		ARRAY_EACH(d, shard_places(m, shard), shard_size(m, shard))
			concerned[shard] |= domain_contains(m, *d, shard_places(m, part)[0]);
}

static bool has_changed(const struct state *before, const struct state *after, uint32_t shard)
{
	const shard_flags was = shard_flags_of(state_outcome(before, shard));
	const struct outcome *is = state_outcome(after, shard);

	return shard_flags_of(is) != was || shard_flags_of_pause(is, 0);
}

bool *maintenance_find_concerned_shards(const struct maintenance_question *q,
                                        const struct maintenance_result *a)
{
	const struct model *m = engine_model(state_engine(a->after));
	CLEANUP(free_pointer) uint8_t *domains = find_concerned_domains(m, q->step);
	bool *concerned = xcalloc(m->nshards + 1ul, sizeof(*concerned));
	size_t n;
	const uint32_t *affected = state_affected(a->after, &n);

	for (uint32_t shard = 0; shard < m->nshards; shard++)
		concerned[shard] = has_replica_on(m, shard, domains);
	ARRAY_EACH(shard, affected, n)
		concerned[*shard] = concerned[*shard] || has_changed(q->start, a->after, *shard);
	VEC_EACH(h, &a->harmed)
		concerned[h->shard] = true;
	for (uint32_t v = model_count_own_services(m); v < m->nservices; v++) {
		const struct service *sv = &m->services[v];

		for (uint32_t i = 0; service_is_part(sv) && i < sv->nshards; i++)
			if (concerned[sv->first_shard + i])
				add_owners_of_part(m, sv->first_shard + i, concerned);
	}
	VEC_EACH(shard, &a->restarted)
		concerned[*shard] = false;
	return concerned;
}
