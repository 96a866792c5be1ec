/* stranded_clients - failures that end a local quorum while the domain of its clients is up */
#include "analysis/survive/stranded_clients.h"

#include "analysis/analysis_p.h"
#include "analysis/survive/survive_p.h"

/* ---- by a shard's own replicas ---- */

void analysis_find_stranded_clients(struct analysis *a, uint32_t class,
                                    const struct survive_requirement *requirement,
                                    struct survival *ret)
{
	const struct service *sv = &a->model->services[analysis_placement_class(a, class)->service];

	for (enum target t = TARGET_WRITES; t <= TARGET_READS; t++) {
		struct survival own;

		if (!requirement_protects_clients(sv, requirement, t))
			continue;
		analysis_survive(a, class, requirement, &own);
		if (own.holds[TARGET_WRITES] && own.holds[TARGET_READS])
			ret->partial_by[t] = own.partial_by[t];
	}
}

/* ---- with dependencies ---- */

struct stranding_query {
	struct arena *arena;
	struct stranding found;
};

static bool find_stranding_shard(struct failure_sequence *q)
{
	struct stranding_query *query = q->context;
	const struct service *sv = &q->a->model->services[q->service];

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		if (!judge_visited_shard(q, shard))
			continue;
		struct shard_why why = {.unmet = {.service = NO_SERVICE}};

		state_why(q->state, shard, &why);
		query->found.shard = shard;
		query->found.failure.found = true;
		query->found.failure.needed = why.unmet.met ? NO_SERVICE : why.unmet.service;
		copy_failed_places(q, query->arena, &query->found.failure);
		return true;
	}
	return false;
}

struct stranding simulate_stranding(struct analysis *a, uint32_t service, enum target target,
                                    const struct survive_requirement *requirement,
                                    struct arena *arena)
{
	struct stranding_query query = {arena, {.failure.needed = NO_SERVICE}};
	struct failure_sequence q = {.a = a,
	                             .service = service,
	                             .requirement = requirement,
	                             .asked = miss_of_clients(target),
	                             .visit = find_stranding_shard,
	                             .context = &query};

	if (!simulate_sequence(&q))
		query.found.failure.undecided = q.gave_up;
	return query.found;
}

struct stranding analysis_find_stranding_need(struct analysis *a, uint32_t service,
                                              enum target target,
                                              const struct survive_requirement *requirement,
                                              struct arena *arena)
{
	const struct service *sv = &a->model->services[service];

	if (!service_has_local_need(sv) || !requirement_protects_clients(sv, requirement, target))
		return (struct stranding){.failure.needed = NO_SERVICE};
	return simulate_stranding(a, service, target, requirement, arena);
}
