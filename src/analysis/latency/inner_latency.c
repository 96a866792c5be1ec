/* inner_latency - gives services the round trips of their parts */
#include "analysis/latency/inner_latency.h"

/* A part has a shard for each replica or region. Returns the one where a request starts. */
static uint32_t find_inner_shard(const struct model *m, const struct service *part, domain_id from)
{
	for (domain_id d = from; d != ROOT; d = m->domains[d].parent)
		for (uint32_t shard = part->first_shard; shard < part->first_shard + part->nshards; shard++)
			if (domain_contains(m, d, shard_places(m, shard)[0]))
				return shard;
	return NO_SHARD;
}

static void include_part(const struct model *m, const struct service *sv,
                         const struct service *part, enum request_kind kind,
                         struct shard_latency *all)
{
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		struct latency *own = &all[shard].of[kind];

		if (own->time == DURATION_NONE)
			continue;
		const uint32_t inner = find_inner_shard(m, part, shard_places(m, shard)[own->from]);

		if (inner == NO_SHARD || all[inner].of[kind].time <= own->time)
			continue;
		own->time = all[inner].of[kind].time;
		own->farthest = duration_max(own->farthest, own->time);
		own->by = NO_PEER;
	}
}

void latency_include_inner(const struct model *m, struct shard_latency *all)
{
	ARRAY_EACH(sv, m->services, m->nservices)
		ARRAY_EACH(need, sv->needs, sv->nneeds) {
			const struct service *part = &m->services[need->service];

			if (!service_is_part(part))
				continue;
			include_part(m, sv, part, REQUEST_WRITE, all);
			if (need->level) /* the part is the replica itself, and not a volume below it */
				include_part(m, sv, part, REQUEST_READ, all);
		}
}
