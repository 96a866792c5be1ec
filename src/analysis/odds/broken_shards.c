/*
 * broken_shards - counts the broken shards of all services after failures
 *
 * Most shards have no replica on a failed domain, and are skipped in one pass over all replicas.
 * Only the others are evaluated.
 */
#include <stdlib.h>
#include <string.h>

#include "analysis/odds/odds_p.h"

void fleet_failure_init(struct fleet_failure *f, const struct odds *o)
{
	*f = (struct fleet_failure){.trial = {.a = o->a}};
	f->failed = xcalloc(o->model->ndomains + 1, sizeof(*f->failed));
	f->odds = o;
	f->limits_at_start = xcalloc(o->model->nservices + 1ul, sizeof(*f->limits_at_start));
	for (uint32_t service = 0; service < o->model->nservices; service++)
		f->limits_at_start[service] = trial_dependency_limits(&f->trial, service);
}

void fleet_failure_release(struct fleet_failure *f)
{
	failure_trial_release(&f->trial);
	free_all(f->failed, f->limits_at_start);
}

/* Sets or clears `failed` for all domains in the failed places. */
static void mark_failed(struct fleet_failure *f, bool failed)
{
	for (size_t i = 0; i < f->trial.failed.len; i++)
		mark_place(f->trial.a->model, f->trial.failed.at[i], f->failed, failed);
}

static bool has_failed_replica(const struct fleet_failure *f, uint32_t shard)
{
	const struct model *m = f->trial.a->model;

	ARRAY_EACH(d, shard_places(m, shard), shard_size(m, shard))
		if (f->failed[*d])
			return true;
	return false;
}

static bool are_enough(const uint32_t counts[TARGETS], uint8_t targets, uint32_t most)
{
	for (enum target t = 0; t < TARGETS; t++)
		if (targets >> t & 1 && counts[t] < most)
			return false;
	return true;
}

static void count_in_service(struct fleet_failure *f, uint32_t service, uint8_t targets,
                             uint32_t most, uint32_t counts[TARGETS])
{
	const struct analysis *a = f->trial.a;
	const struct service *sv = &a->model->services[service];
	uint8_t limits = trial_dependency_limits(&f->trial, service);
	/*
	 * all shards can be affected: by networks, by domains that fail with all their children, or by
	 * a dependency that fails
	 */
	bool whole = trial_must_simulate(&f->trial, service) || a->has_inner ||
	             limits != f->limits_at_start[service];
	const uint8_t of_all = broken_with_others(&f->trial, service, limits);

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct placement_class *fp = placement_class_of(a, shard);
		uint8_t broken = fp->broken;
		const bool may_catch_up = broken && a->start;

		if (whole || may_catch_up || has_failed_replica(f, shard)) {
			struct outcome o = trial_outcome(&f->trial, shard, limits);

			broken = broken_targets(&o);
		}
		broken |= of_all;
		for (enum target t = 0; broken && t < TARGETS; t++)
			counts[t] += broken >> t & 1;
		if (broken && are_enough(counts, targets, most))
			return;
	}
}

void count_broken_shards(struct fleet_failure *f, uint8_t targets, uint32_t most,
                         uint32_t ret[TARGETS])
{
	memset(ret, 0, TARGETS * sizeof(*ret));
	mark_failed(f, true);
	for (uint32_t s = 0; s < f->trial.a->model->nservices; s++)
		if (is_in_fleet(f->odds, s) && !are_enough(ret, targets, most))
			count_in_service(f, s, targets, most, ret);
	mark_failed(f, false);
}
