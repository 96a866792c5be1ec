/* shard_verdicts - caches which shards of a service a failure breaks: see shard_verdicts_p.h */
#include "analysis/cuts/shard_verdicts_p.h"

#include "engine/shard_flags.h"

#define NOT_KEPT UINT32_MAX
#define MAX_TRIED_FAILURES (1u << 20)
#define MAX_KEPT_WORDS (1u << 23) /* 64 MB */
#define SHARDS_IN_EMPTY_STEP 64u  /* a step without shards takes as long as evaluating so many */

bool verdicts_is_broken_outcome(const struct shard_verdicts *v, const struct outcome *o)
{
	return v->finds_outages ? outcome_serves_nothing(o) : !target_holds(v->target, o);
}

static void forget_failures(struct shard_verdicts *v)
{
	table_release(&v->index);
	vec_free(&v->tried);
	vec_free(&v->broken);
}

void verdicts_release(struct shard_verdicts *v)
{
	forget_failures(v);
	state_free(v->sweep.state);
}

/* Returns how many steps for one shard cost as much as one for all shards of the service. */
static uint32_t count_affordable_steps(const struct shard_verdicts *v)
{
	const struct service *all = v->a->model->services, *sv = &all[v->service];
	uint64_t single = SHARDS_IN_EMPTY_STEP;
	size_t n;
	const uint32_t *followed = state_followed(v->sweep.state, &n);

	if (sv->vital_shards) /* a shard can stop with any other */
		return 0;
	ARRAY_EACH(service, followed, n)
		single += *service == v->service ? 0 : all[*service].nshards;
	if (sv->unlisted_quorum) /* each partition counts the members of all shards */
		single += sv->nshards / 4;
	return (uint32_t)(sv->nshards / single);
}

static void select_service_of(struct shard_verdicts *v, uint32_t shard)
{
	const uint32_t service = placement_class_of(v->a, shard)->service;

	if (v->sweep.state && v->service == service)
		return;
	if (!v->sweep.state)
		v->sweep = sweep_begin(state_at_start(v->a));
	forget_failures(v);
	sweep_undo(&v->sweep);
	sweep_follow(&v->sweep, service);
	v->service = service;
	v->followed = NO_SHARD;
	v->max_single_steps = count_affordable_steps(v);
}

/* Takes the step for one shard, or with NO_SHARD for all of the service. Returns its cost. */
static uint64_t take_step_for(struct shard_verdicts *v, uint32_t shard, const place_id *failed,
                              uint32_t n)
{
	const struct model *m = v->a->model;
	const struct service *sv = &m->services[v->service];
	const uint32_t replicas = m->first_replica[sv->first_shard + sv->nshards] -
	                          m->first_replica[sv->first_shard];

	sweep_undo(&v->sweep);
	if (shard != v->followed && shard == NO_SHARD)
		sweep_follow(&v->sweep, v->service);
	else if (shard != v->followed)
		state_follow_shards(v->sweep.state, &shard, 1);
	v->followed = shard;
	sweep_fail(&v->sweep, failed, n);
	if (shard == NO_SHARD)
		return v->a->step_cost;
	return v->a->step_cost - (cost_of_step(replicas, 0) - cost_of_step(0, 0));
}

static bool is_broken_by_step(const struct shard_verdicts *v, uint32_t shard)
{
	return verdicts_is_broken_outcome(v, outcome_without_times(v->sweep.state, v->service, shard));
}

/* Appends the verdicts on all shards after the last step. Returns the index of the first word. */
static uint32_t keep_verdicts(struct shard_verdicts *v)
{
	const struct service *sv = &v->a->model->services[v->service];
	const size_t first = v->broken.len;

	for (uint32_t i = 0; i < sv->nshards; i++) {
		if (i % 64 == 0)
			vec_push(&v->broken, 0);
		v->broken.at[first + i / 64] |= (uint64_t)is_broken_by_step(v, sv->first_shard + i)
		                                << i % 64;
	}
	return (uint32_t)first;
}

static struct tried_failure *find_tried_failure(struct shard_verdicts *v, const place_id *failed,
                                                uint32_t n)
{
	if (v->tried.len >= MAX_TRIED_FAILURES || v->broken.len >= MAX_KEPT_WORDS)
		forget_failures(v);
	const uint32_t i = table_find_or_add(&v->index, hash_bytes(failed, n * sizeof(*failed)),
	                                     (uint32_t)v->tried.len);

	if (i == v->tried.len)
		vec_push(&v->tried, (struct tried_failure){.first_word = NOT_KEPT});
	return &v->tried.at[i];
}

bool verdicts_simulate(struct shard_verdicts *v, uint32_t shard, const place_id *failed, uint32_t n,
                       uint64_t *evaluated)
{
	select_service_of(v, shard);
	const struct service *sv = &v->a->model->services[v->service];
	const uint32_t i = shard - sv->first_shard;

	*evaluated += shard_size(v->a->model, shard);
	if (sv->nshards == 1) {
		*evaluated += take_step_for(v, NO_SHARD, failed, n);
		return is_broken_by_step(v, shard);
	}
	struct tried_failure *tried = find_tried_failure(v, failed, n);

	if (tried->single_steps < v->max_single_steps) {
		tried->single_steps++;
		*evaluated += take_step_for(v, shard, failed, n);
		return is_broken_by_step(v, shard);
	}
	if (tried->first_word == NOT_KEPT) {
		*evaluated += take_step_for(v, NO_SHARD, failed, n);
		tried->first_word = keep_verdicts(v);
	}
	return v->broken.at[tried->first_word + i / 64] >> i % 64 & 1;
}
