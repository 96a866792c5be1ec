/* leader_changes - suggests leaders with cheaper traffic, and orders of followers */
#include <string.h>

#include "advice/moves/suggest_p.h"
#include "analysis/traffic/traffic.h"
#include "base/bisect.h"
#include "model/supplies.h"

struct shard_moves shard_moves_to(const struct model *m, uint32_t shard, const domain_id *to,
                                  struct arena *arena)
{
	const domain_id *from = shard_places(m, shard);
	uint32_t n = shard_size(m, shard);
	struct replica_move *moves = arena_alloc(arena, n * sizeof(*moves) + 1);
	struct shard_moves g = {.shard = shard, .moves = moves, .fewest = true};

	for (uint32_t i = 0; i < n; i++)
		if (from[i] != to[i])
			moves[g.nmoves++] = (struct replica_move){shard, i, from[i], to[i]};
	return g;
}

/* Suggests that the leader and the replica at the cheapest location for a leader swap places. */
static void suggest_swap(const struct model *m, uint32_t shard, const struct cheapest_leader *l,
                         struct suggestions *ret)
{
	const domain_id *places = shard_places(m, shard);
	domain_id to[MAX_REPLICAS];

	memcpy(to, places, shard_size(m, shard) * sizeof(*to));
	to[l->leader] = places[l->replica];
	to[l->replica] = places[l->leader];
	struct shard_moves g = shard_moves_to(m, shard, to, &ret->arena);
	g.led_from = places[l->replica];
	g.cost_before = l->cost_before;
	g.cost_after = l->cost_after;
	vec_push(&ret->shards, g);
}

/* Suggests a new list of replicas with the same leader. */
static void suggest_order(const struct model *m, const struct follower_order *o,
                          struct suggestions *ret)
{
	uint32_t n = shard_size(m, o->shard);
	domain_id *order = arena_alloc(&ret->arena, n * sizeof(*order));

	for (uint32_t i = 0; i < n; i++)
		order[i] = shard_places(m, o->shard)[o->order[i]];
	struct shard_moves g = shard_moves_to(m, o->shard, order, &ret->arena);
	g.order = order;
	vec_push(&ret->shards, g);
}

/* Adds another order of followers for shards that keep their leader. */
static void suggest_followers(struct analysis *a, uint32_t service, struct suggestions *ret)
{
	CLEANUP(free_pointer) bool *fixed = xcalloc(a->model->nshards + 1ul, sizeof(*fixed));
	struct follower_orders found;

	VEC_EACH(shard, &ret->shards)
		fixed[shard->shard] = true;
	load_order_followers(a->engine, service, fixed, a->work_limit, &ret->arena, &found);
	VEC_EACH(order, &found.shards)
		suggest_order(a->model, order, ret);
	vec_sort(&ret->shards, bisect_compare);
	ret->overloaded = found.overloaded;
	ret->load = found.load;
	ret->tried_failures = found.tried;
	vec_free(&found.shards);
}

void suggest_leaders(struct analysis *a, uint32_t service, struct suggestions *ret)
{
	struct leader_prices *prices = leader_prices_new(a);

	*ret = (struct suggestions){.of_leaders = true, .unpriced = true, .overloaded = NO_DOMAIN,
	                            .knows_load = a->model->knows_load, .with_fragments = NO_SERVICE};
	for (uint32_t s = 0; s < a->model->nservices; s++) {
		const struct service *sv = &a->model->services[s];
		uint32_t end = service == NO_SERVICE || service == s ? sv->first_shard + sv->nshards : 0;
		bool priced = end && prices && sv->traffic > 0;

		ret->unpriced &= !priced;
		ret->survive_has_shared |= priced && requires_shared_domains(sv);
		for (uint32_t shard = sv->first_shard; shard < end && !work_spend(a->work_limit, 1);
		     shard++) {
			struct cheapest_leader found;

			if (shard_semantics(a->model, shard)->min_fragments > 1)
				ret->with_fragments = s < ret->with_fragments ? s : ret->with_fragments;
			else if (priced && leader_prices_of(prices, shard, &found) &&
			         traffic_has_cheaper_leader(&found))
				suggest_swap(a->model, shard, &found, ret);
		}
	}
	leader_prices_free(prices);
	if (ret->knows_load)
		suggest_followers(a, service, ret);
}
