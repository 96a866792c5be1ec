/* spreading - shards that break with others: by `shard_outage`, or with their storage */
#include "analysis/odds/odds_p.h"

/* Lists the storage of a service, the storage of that, and so on. */
static void list_storage(const struct model *m, uint32_t service, service_list *ret)
{
	CLEANUP(table_release) struct table listed = {0};

	for (size_t done = 0;; service = ret->at[done++]) {
		const struct service *sv = &m->services[service];

		ARRAY_EACH(need, sv->needs, sv->nneeds)
			if (need_is_storage(sv, need) &&
			    table_find_or_add(&listed, need->service, (uint32_t)ret->len) == ret->len)
				vec_push(ret, need->service);
		if (done == ret->len)
			return;
	}
}

static uint8_t broken_by_siblings(struct failure_trial *t, const struct service *sv, uint8_t limits)
{
	for (uint32_t i = 0; i < sv->nshards; i++) {
		const struct outcome o = trial_outcome(t, sv->first_shard + i, limits);

		if (outcome_serves_nothing(&o))
			return i < sv->vital_shards ? 1u << TARGET_WRITES | 1u << TARGET_READS :
			                              1u << TARGET_WRITES;
	}
	return 0;
}

static uint8_t broken_by_storage(struct failure_trial *t, uint32_t service)
{
	CLEANUP(vec_release) service_list storage = {0};

	list_storage(t->a->model, service, &storage);
	VEC_EACH(s, &storage) {
		const struct service *sv = &t->a->model->services[*s];
		const uint8_t limits = trial_dependency_limits(t, *s);

		for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
			const struct outcome o = trial_outcome(t, shard, limits);

			if (!target_holds(TARGET_DATA, &o))
				return 1u << TARGET_DATA;
		}
	}
	return 0;
}

uint8_t broken_with_others(struct failure_trial *t, uint32_t service, uint8_t limits)
{
	const struct service *sv = &t->a->model->services[service];

	if (trial_must_simulate(t, service)) /* the outcomes of a state have it already */
		return 0;
	return (stops_as_a_whole(sv) ? broken_by_siblings(t, sv, limits) : 0) |
	       broken_by_storage(t, service);
}

uint8_t broken_in_trial(struct failure_trial *t, uint32_t service, uint32_t shard)
{
	const uint8_t limits = trial_dependency_limits(t, service);
	const struct outcome o = trial_outcome(t, shard, limits);

	return broken_targets(&o) | broken_with_others(t, service, limits);
}

void list_deciding_services(struct analysis *a, uint32_t service, service_list *ret)
{
	list_needed(a, service, ret);
	if (!stops_as_a_whole(&a->model->services[service]))
		ret->len--; /* the last one is the service itself */
}
