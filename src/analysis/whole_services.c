/*
 * whole_services - summarizes the services of which others need all shards: see analysis_p.h
 *
 * Any of their shards can matter to a dependent, but a few failed machines only have a few of them.
 * All others answer as they do without failures.
 */
#include "analysis/analysis_p.h"

#include "base/work_scale.h"

#define MANY_SHARDS 64u

struct whole_service {
	bool is_known;
	bool is_uniform;     /* without failures, all shards have the availability of `calm` */
	struct outcome calm; /* of the first shard */
	place_list domains;  /* of its replicas, each once, in the order of the shards */
};

void whole_services_free(struct analysis *a)
{
	ARRAY_EACH(whole, a->whole, a->whole ? a->model->nservices : 0)
		vec_free(&whole->domains);
	free(a->whole);
}

static void summarize_service(struct analysis *a, const struct service *sv,
                              struct whole_service *ret)
{
	CLEANUP(failure_trial_release) struct failure_trial nothing = {.a = a};
	CLEANUP(table_release) struct table listed = {0};

	*ret = (struct whole_service){true, true, .calm = trial_outcome(&nothing, sv->first_shard, 0)};
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct outcome o = trial_outcome(&nothing, shard, 0);

		ret->is_uniform &= o.writes == ret->calm.writes && o.reads == ret->calm.reads;
		ARRAY_EACH(at, shard_places(a->model, shard), shard_size(a->model, shard))
			if (table_find_or_add(&listed, hash_mix(*at), (uint32_t)listed.len) == ret->domains.len)
				vec_push(&ret->domains, *at);
	}
}

/* Returns NULL if a pass over its shards is quick, or if failures can reach those elsewhere. */
static const struct whole_service *find_whole_service(const struct failure_trial *t,
                                                      uint32_t service)
{
	struct analysis *a = t->a;
	const struct service *sv = &a->model->services[service];

	/* the replicas of a borrowed analysis can move */
	if (sv->nshards < scaled_limit(MANY_SHARDS) || a->lender || a->has_inner ||
	    trial_must_simulate(t, service))
		return NULL;
	if (!a->whole)
		a->whole = xcalloc(a->model->nservices, sizeof(*a->whole));
	if (!a->whole[service].is_known)
		summarize_service(a, sv, &a->whole[service]);
	return &a->whole[service];
}

const place_list *domains_of_whole_service(const struct failure_trial *t, uint32_t service)
{
	const struct whole_service *whole = find_whole_service(t, service);

	return whole ? &whole->domains : NULL;
}

/* Counts the entries in the failed places, and appends the service's if `ret` isn't NULL. */
static uint64_t visit_failed_places(const struct failure_trial *t, const struct service *sv,
                                    shard_numbers *ret)
{
	const struct model *m = t->a->model;
	const struct shards_on *on = model_shards_on(m);
	uint64_t entries = 0;

	VEC_EACH(failed, &t->failed) {
		uint32_t n;
		const domain_id *tops = place_domains(m, failed, &n);

		ARRAY_EACH(top, tops, n) {
			const uint32_t first = on->first[*top], end = on->first[m->domains[*top].end];

			entries += end - first;
			ARRAY_EACH(shard, on->shards + first, ret ? end - first : 0)
				if (*shard - sv->first_shard < sv->nshards)
					vec_push(ret, *shard);
		}
	}
	return entries;
}

const struct outcome *list_shards_in_failures(const struct failure_trial *t, uint32_t service,
                                              shard_numbers *ret)
{
	const struct service *sv = &t->a->model->services[service];
	const struct whole_service *whole = find_whole_service(t, service);

	if (!whole || !whole->is_uniform || visit_failed_places(t, sv, NULL) >= sv->nshards)
		return NULL;
	visit_failed_places(t, sv, ret);
	return &whole->calm;
}
