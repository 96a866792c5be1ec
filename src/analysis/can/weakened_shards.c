/* weakened_shards - lists the shards that a maintenance touches, and their dependents */
#include "analysis/can/weakened_shards.h"
#include "analysis/survive/needs.h"

#include <string.h>

static void mark_weakened_dependents(const struct model *m, bool all, bool *is_weakened)
{
	CLEANUP(free_pointer) bool *services = xcalloc(m->nservices + 1ul, sizeof(*services));

	for (uint32_t v = 0; v < m->nservices; v++)
		services[v] = memchr(is_weakened + m->services[v].first_shard, 1, m->services[v].nshards);
	services_mark_dependents(m, services);
	ARRAY_EACH(sv, m->services, m->nservices)
		if ((all || service_has_local_need(sv)) && needs_any(sv, services))
			memset(is_weakened + sv->first_shard, true, sv->nshards);
}

void list_weakened_shards(const struct state *before, const struct state *after,
                          bool all_dependents, watched_shards *ret)
{
	const struct model *m = engine_model(state_engine(after));
	const struct step *step = state_step_at(after, state_position(after) - 1);
	CLEANUP(free_pointer) bool *is_weakened = xcalloc(m->nshards + 1ul, sizeof(*is_weakened));
	CLEANUP(vec_release) watched_shards near = {0};
	bool has_networks = state_partitioned(after);
	size_t n;
	const uint32_t *touched = state_touched(after, &n);

	ARRAY_EACH(shard, touched, n)
		is_weakened[*shard] = state_transition(before, *shard) != state_transition(after, *shard);
	ARRAY_EACH(a, step->actions, step->nactions)
		if (a->place != NO_PLACE && !verb_is_command(a->verb))
			list_shards_near(m, a->place, NULL, &near);
	VEC_EACH(shard, &near)
		is_weakened[*shard] = true;
	ARRAY_EACH(shared, m->shared, m->nshared) /* a dependency can run on, but out of reach */
		has_networks |= shared->apart;
	mark_weakened_dependents(m, all_dependents || has_networks, is_weakened);
	for (uint32_t shard = 0; shard < m->nshards; shard++)
		if (is_weakened[shard])
			vec_push(ret, shard);
}
