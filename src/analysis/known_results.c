/* known_results - keeps results by the versions of services: see analysis/known_results.h */
#include "analysis/known_results.h"

#include "analysis/analysis_p.h"
#include "model/delays.h"

void known_results_release(struct known_results *known)
{
	table_release(&known->index);
	vec_free(&known->values);
	arena_release(&known->arena);
}

/* ---- versions ---- */

static uint64_t hash_members_of_shard(const struct model *m, uint32_t shard)
{
	const struct own_delays *delays = shard_own_delays(m, shard);
	uint64_t hash = 0;

	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		hash = hash_mix(hash + 1 + hash_pair(shard_roles(m, shard)[i], shard_places(m, shard)[i]));
		if (own_delay(delays, i) != USUAL_DELAY)
			hash = hash_mix(hash + (uint64_t)own_delay(delays, i));
	}
	return hash;
}

static uint64_t hash_members_of_service(const struct model *m, uint32_t service, uint64_t family)
{
	const struct service *sv = &m->services[service];
	uint64_t hash = hash_mix(hash_mix(family + 1) + service);

	for (uint32_t i = 0; i < sv->nshards; i++)
		hash = hash_mix(hash + hash_members_of_shard(m, sv->first_shard + i));
	return hash;
}

/*
 * Returns whether services can affect one that don't come before it in list_needed(). Needs at the
 * start can form a circle, and the members of a quorum can follow the shards that need it.
 */
static bool depends_on_later_services(const struct service *sv)
{
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (need->mode == NEED_START)
			return true;
	return sv->sem.failover == FAILOVER_SHARD;
}

void analysis_share_results(struct analysis *a, struct known_results *known, uint64_t family)
{
	const struct model *m = a->model;
	uint64_t *versions = arena_alloc(&a->arena, (m->nservices + 1ul) * sizeof(*versions));
	CLEANUP(vec_release) service_list in_order = {0};
	uint64_t of_all = 0;

	work_count(WORK_VISITED_REPLICA, m->nreplicas);
	for (uint32_t v = 0; v < m->nservices; v++) {
		versions[v] = hash_members_of_service(m, v, family);
		of_all += versions[v];
	}
	list_needed(a, NO_SERVICE, &in_order);
	VEC_EACH(v, &in_order) {
		const struct service *sv = &m->services[*v];

		ARRAY_EACH(need, sv->needs, sv->nneeds)
			versions[*v] = hash_mix(versions[*v]) + versions[need->service];
		if (depends_on_later_services(sv))
			versions[*v] = hash_mix(versions[*v]) + of_all;
	}
	a->known = known;
	a->versions = versions;
}

/* ---- results ---- */

static uint64_t hash_result_key(const struct analysis *a, struct result_key key)
{
	return hash_mix(hash_mix(hash_mix(a->versions[key.service]) + key.kind) + key.detail);
}

const void *analysis_recall(const struct analysis *a, struct result_key key)
{
	if (!a->known)
		return NULL;
	const uint32_t at = table_first(&a->known->index, hash_result_key(a, key));

	work_count(WORK_ITEM, 1);
	return at == TABLE_END ? NULL : a->known->values.at[table_value(&a->known->index, at)];
}

struct arena *analysis_arena_for_results(const struct analysis *a)
{
	return a->known && !work_ended(a->work_limit) ? &a->known->arena : NULL;
}

void analysis_remember(const struct analysis *a, struct result_key key, const void *value,
                       size_t size)
{
	struct arena *arena = analysis_arena_for_results(a);

	if (!arena)
		return;
	table_add(&a->known->index, hash_result_key(a, key), (uint32_t)a->known->values.len);
	vec_push(&a->known->values, arena_copy(arena, value, size));
}
