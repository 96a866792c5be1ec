/*
 * shard_outage - stops the shards of a service whose system can't run without another one
 *
 * Transitions only know a shard's own replicas, so this is applied to their outcomes on demand,
 * like the losses in storage_loss.c. The shards go on with their failovers, as real ones do.
 */
#include "engine/state_p.h"
#include "model/service.h"

static struct stopping_shard first_shard_out(const struct engine *e, const struct service *sv,
                                             const transition_id *at)
{
	for (uint32_t i = 0; i < sv->nshards; i++)
		if (is_shard_out(transition_outcome(e, at[sv->first_shard + i])))
			return (struct stopping_shard){sv->first_shard + i, i < sv->vital_shards};
	return (struct stopping_shard){NO_SHARD, false};
}

struct stopping_shard find_stopping_shard(const struct state *s, uint32_t service)
{
	const struct service *sv = &s->model->services[service];

	if (!sv->vital_shards || !s->answer_counts[service].writes[ANSWER_NO])
		return (struct stopping_shard){NO_SHARD, false};
	return first_shard_out(s->engine, sv, s->at);
}

void stop_with_shard(struct outcome *o, struct stopping_shard by)
{
	if (by.shard == NO_SHARD || is_shard_out(o) || (o->writes == ANSWER_NO && !by.stops_reads))
		return;
	o->stopped_by_shard = true;
	o->writes = ANSWER_NO;
	if (by.stops_reads)
		o->reads = ANSWER_NO;
	if (o->split)
		return;
	if (is_yes_or_partial(o->reads))
		o->status = STATUS_READ_ONLY;
	else
		o->status = o->reads == ANSWER_STALE ? STATUS_STALE : STATUS_DOWN;
}

void stop_answers(struct service_answers *answers, uint32_t n, struct stopping_shard by)
{
	for (uint32_t i = 0; by.shard != NO_SHARD && i < n; i++) {
		answers[i].writes = answers[i].all_writes = ANSWER_NO;
		if (by.stops_reads)
			answers[i].reads = answers[i].all_reads = ANSWER_NO;
	}
}

/* ---- pools, which each request asks ---- */

/* Returns whether a replica that writes waited for, or would have, went silent in the step. */
static bool went_silent(const struct engine *e, transition_id t)
{
	const struct outcome *o = transition_outcome(e, t);
	const struct shard_state *before = &e->shard_states.at[e->transitions.at[t].before];
	const struct shard_state *after = state_after(e, t);

	if (o->writes != ANSWER_NO)
		return o->rto_parts >> RTO_DETECT & 1;
	for (uint16_t i = 0; i < before->class->n; i++)
		if ((is_present(before->faults, i) && !is_present(after->faults, i)) ||
		    (partition_connects(before->partition, 0, i) &&
		     !partition_connects(after->partition, 0, i)))
			return true;
	return false;
}

bool transition_stalls_pools(const struct engine *e, transition_id t)
{
	return transition_class(e, t)->sem->shard_outage == OUTAGE_STOPS_POOLS && went_silent(e, t);
}

bool stalls_all_pools(const struct state *s, uint32_t service)
{
	const struct service *sv = &s->model->services[service];

	if (!sv->vital_shards || sv->sem.shard_outage != OUTAGE_STOPS_POOLS)
		return false;
	for (uint32_t g = sv->first_shard; g < sv->first_shard + sv->nshards; g++)
		if (transition_stalls_pools(s->engine, s->at[g]))
			return true;
	return false;
}

/* ---- counts for forecasts and for the last step ---- */

static damage_set stops_between(const struct outcome *was, const struct outcome *is)
{
	return damages_of(troubles_between(was, was, is, 0) & STOP_TROUBLES, troubles_of(is));
}

/* What the shard would suffer `alone` has been counted already. */
static void add_stopped_shard(const struct outcome *was, const struct outcome *alone,
                              const struct outcome *is, struct forecast_total *ret)
{
	const damage_set counted = stops_between(was, alone);
	damage_set further = stops_between(was, is) & ~counted;

	if (counted & 1u << DAMAGE_STALE_READS)
		further &= ~(1u << DAMAGE_NO_READS);
	forecast_total_add(ret, further, 1);
}

void count_shard_outage(const struct state *s, uint32_t service, const transition_id *before,
                        struct forecast_total *ret)
{
	const struct service *sv = &s->model->services[service];
	const struct stopping_shard by = find_stopping_shard(s, service);

	if (by.shard == NO_SHARD)
		return;
	const struct stopping_shard earlier = first_shard_out(s->engine, sv, before);
	for (uint32_t g = sv->first_shard; g < sv->first_shard + sv->nshards; g++) {
		const struct outcome *alone = transition_outcome(s->engine, s->at[g]);
		struct outcome was = *transition_outcome(s->engine, before[g]), is = *alone;

		stop_with_shard(&was, earlier);
		stop_with_shard(&is, by);
		if (is.stopped_by_shard)
			add_stopped_shard(&was, alone, &is, ret);
	}
}
