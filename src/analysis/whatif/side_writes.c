/* side_writes - asks what the clients on each side of a partition get from a shard */
#include "analysis/whatif/side_writes.h"

#include "model/shard.h"
#include "model/topology.h"
#include "model/model.h"

struct side_clients side_clients_of(const struct model *m, const uint16_t *sides)
{
	struct side_clients clients = {.sides = sides};

	for (domain_id d = sides ? m->ndomains : 0; d-- > 0;) {
		if (domain_has_children(m, d))
			continue;
		if (sides[d] > MAX_LISTED_SIDES)
			return (struct side_clients){.n = 0};
		clients.machines[sides[d] - 1] = d;
		clients.n = MAX(clients.n, (unsigned)sides[d]);
	}
	return clients;
}

/* Returns the sides that a shard has replicas on. One in a divided domain may be on any. */
static uint64_t find_sides_with_replicas(const struct model *m, const uint16_t *sides,
                                         uint32_t shard)
{
	uint64_t found = 0;

	ARRAY_EACH(d, shard_places(m, shard), shard_size(m, shard))
		found |= sides[*d] ? (uint64_t)1 << (sides[*d] - 1) : UINT64_MAX;
	return found;
}

void side_writes_add_shard(struct side_writes *sum, const struct state *s,
                           const struct side_clients *clients, uint32_t shard)
{
	if (!clients->n)
		return;
	const uint64_t reached = find_sides_with_replicas(engine_model(state_engine(s)), clients->sides,
	                                                  shard);

	sum->nsides = clients->n;
	for (unsigned i = 0; i < clients->n; i++) {
		const enum availability writes = reached >> i & 1 ?
		                                     state_client_writes(s, shard, clients->machines[i]) :
		                                     AVAILABLE_NO;

		sum->accepting |= (uint64_t)availability_serves(writes) << i;
		sum->refusing |= (uint64_t)(writes != AVAILABLE_YES) << i;
	}
}
