/* stranded_clients - failures that end a local quorum while the domain of its clients is up */
#include "analysis/survive/stranded_clients.h"

#include "analysis/analysis_p.h"
#include "analysis/survive/survive_p.h"

/* Returns whether the target has a local quorum, and no failure can take its whole domain. */
static bool spares_clients(const struct semantics *sem,
                           const struct survive_requirement *requirement, enum target t)
{
	const uint8_t local = t == TARGET_DATA ? 0 : survive_level_of_clients(sem, t);

	if (!local)
		return false;
	SURVIVE_TERMS_EACH(term, requirement)
		if (term->level == LEVEL_SHARED || term->level <= local)
			return false;
	return true;
}

static bool repair_moves_replicas(const struct service *sv,
                                  const struct survive_requirement *requirement)
{
	return requirement->repairs && sv->repair.happens;
}

bool requirement_protects_clients(const struct service *sv,
                                  const struct survive_requirement *requirement, enum target t)
{
	return spares_clients(&sv->sem, requirement, t) && !repair_moves_replicas(sv, requirement);
}

/* ---- by a shard's own replicas ---- */

bool survival_strands_clients(const struct survival *s, const struct semantics *sem,
                              const struct survive_requirement *requirement, enum target t)
{
	return spares_clients(sem, requirement, t) && s->partial_by[t].found;
}

void analysis_find_stranded_clients(struct analysis *a, uint32_t class,
                                    const struct survive_requirement *requirement,
                                    struct survival *ret)
{
	const struct service *sv = &a->model->services[analysis_placement_class(a, class)->service];

	if (repair_moves_replicas(sv, requirement))
		return;
	for (enum target t = TARGET_WRITES; t <= TARGET_READS; t++) {
		struct survival own;

		if (!survive_level_of_clients(&sv->sem, t))
			continue;
		analysis_survive(a, class, requirement, &own);
		if (own.holds[TARGET_WRITES] && own.holds[TARGET_READS])
			ret->partial_by[t] = own.partial_by[t];
	}
}

/* ---- with dependencies ---- */

struct stranding_query {
	enum target target;
	struct arena *arena;
	struct stranding found;
};

static uint64_t lacking_local_quorum(const struct outcome *o, enum target target)
{
	return target == TARGET_WRITES ? o->unserved_writes : o->unserved_reads;
}

bool has_lost_local_quorum(struct analysis *a, uint32_t shard, enum target target,
                           const struct outcome *o)
{
	const uint64_t is = lacking_local_quorum(o, target);
	const struct outcome *before = evaluate_outcome(a->engine, placement_class_of(a, shard)->start);

	return target_holds(target, before) && is & ~lacking_local_quorum(before, target);
}

/* Returns whether the failures end a local quorum of a shard that the requirement is for. */
static bool ends_local_quorum(struct failure_sequence *q, uint32_t shard, enum target target)
{
	const struct placement_class *f = placement_class_of(q->a, shard);

	q->evaluated += f->n;
	if (placement_class_is_exempt(f, q->requirement))
		return false;
	return has_lost_local_quorum(q->a, shard, target,
	                             outcome_without_times(q->state, q->service, shard));
}

static bool find_stranding_shard(struct failure_sequence *q)
{
	struct stranding_query *query = q->context;
	const struct service *sv = &q->a->model->services[q->service];

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		if (!ends_local_quorum(q, shard, query->target))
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
	struct stranding_query query = {target, arena, {.failure.needed = NO_SERVICE}};
	struct failure_sequence q = {.a = a,
	                             .service = service,
	                             .requirement = requirement,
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
