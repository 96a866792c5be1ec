/* idle_instances - finds out whether removed instances could have served in any failure */
#include "analysis/analysis_p.h"
#include "diff/diff_p.h"
#include "engine/health.h"
#include "engine/sweep.h"

/* Lists the old domains around the instances that are left. Returns false if one has none. */
static bool list_domains_in_use(const struct diff *d, uint32_t shard, uint8_t level,
                                place_list *ret)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	CLEANUP(table_release) struct table seen = {0};

	ARRAY_EACH(place, shard_places(m, shard), shard_size(m, shard)) {
		const domain_id around = domain_at_level(m, *place, level);

		if (around == NO_DOMAIN || d->places[DIFF_NEW][around] == NO_MATCH)
			return false;
		if (table_find_or_add(&seen, around, (uint32_t)ret->len) == ret->len)
			vec_push(ret, d->places[DIFF_NEW][around]);
	}
	return true;
}

static bool has_replica_left(const struct state *s, const struct service *sv)
{
	const struct model *m = engine_model(state_engine(s));

	for (uint32_t i = m->first_replica[sv->first_shard];
	     i < m->first_replica[sv->first_shard + sv->nshards]; i++)
		if (!state_gone(s, m->replicas[i]))
			return true;
	return false;
}

/* Returns whether nothing is left of a dependency, so that no forced quorum brings it back. */
static bool has_lost_dependency(struct analysis *a, const struct state *s, uint32_t service)
{
	CLEANUP(vec_release) service_list needed = {0};

	list_needed(a, service, &needed);
	VEC_EACH(v, &needed)
		if (*v != service && !has_replica_left(s, &a->model->services[*v]))
			return true;
	return false;
}

bool diff_were_instances_idle(const struct diff *d, uint32_t shard,
                              const struct tolerance_change *c)
{
	struct analysis *old = d->files[DIFF_OLD].analysis;
	const uint32_t former = d->shards[DIFF_NEW][shard];
	const struct service *was = &old->model->services[model_service_of(old->model, former)];
	CLEANUP(vec_release) place_list in_use = {0};

	if (was->sem.min_fragments || !was->nneeds || !list_domains_in_use(d, shard, c->level, &in_use))
		return false;
	if (MIN(c->at[DIFF_NEW][TARGET_WRITES], c->at[DIFF_NEW][TARGET_READS]) <
	    (int32_t)in_use.len - 1)
		return false; /* smaller failures stop it, too */
	if (!old->scratch)
		old->scratch = state_at_start(old);
	CLEANUP(sweep_end) struct sweep sweep = sweep_begin(old->scratch);
	const struct outcome *o = state_outcome(sweep_fail(&sweep, in_use.at, (uint32_t)in_use.len),
	                                        former);

	return health_of_requests(shard_flags_of(o)) == HEALTH_DOWN && !outcome_is_back_by_hand(o) &&
	       has_lost_dependency(old, sweep.state, model_service_of(old->model, former));
}
