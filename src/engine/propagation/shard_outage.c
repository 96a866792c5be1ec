/*
 * shard_outage - stops the shards of a service whose system can't run without another one
 *
 * Transitions only know a shard's own replicas, so this is applied to their outcomes on demand,
 * like the losses in storage_loss.c. The shards go on with their failovers, as real ones do.
 */
#include "engine/state/state_p.h"
#include "model/service.h"

static struct stopping_shard first_shard_out(const struct engine *e, const struct service *sv,
                                             const transition_id *at)
{
	for (uint32_t i = 0; i < sv->nshards; i++)
		if (outcome_serves_nothing(transition_outcome(e, at[sv->first_shard + i])))
			return (struct stopping_shard){sv->first_shard + i, i < sv->vital_shards};
	return (struct stopping_shard){NO_SHARD, false};
}

struct stopping_shard find_stopping_shard(const struct state *s, uint32_t service)
{
	const struct service *sv = &s->model->services[service];

	if (!sv->vital_shards || !s->availability_counts[service].writes[AVAILABLE_NO])
		return (struct stopping_shard){NO_SHARD, false};
	return first_shard_out(s->engine, sv, s->at);
}

void stop_with_shard(struct outcome *o, struct stopping_shard by)
{
	if (by.shard == NO_SHARD || outcome_serves_nothing(o) ||
	    (o->writes == AVAILABLE_NO && !by.stops_reads))
		return;
	o->stopped_by_shard = true;
	o->writes = AVAILABLE_NO;
	if (by.stops_reads)
		o->reads = AVAILABLE_NO;
	if (o->split)
		return;
	if (availability_serves(o->reads))
		o->status = STATUS_READ_ONLY;
	else
		o->status = o->reads == AVAILABLE_STALE ? STATUS_STALE : STATUS_DOWN;
}

void stop_availability(struct service_availability *availability, uint32_t n,
                       struct stopping_shard by)
{
	for (uint32_t i = 0; by.shard != NO_SHARD && i < n; i++) {
		availability[i].writes = availability[i].all_writes = AVAILABLE_NO;
		if (by.stops_reads)
			availability[i].reads = availability[i].all_reads = AVAILABLE_NO;
	}
}

/* ---- pools, which each request asks ---- */

/* Returns whether a replica that writes waited for, or would have, went silent in the step. */
static bool went_silent(const struct engine *e, transition_id t)
{
	const struct outcome *o = transition_outcome(e, t);
	const struct shard_state *before = &e->shard_states.at[e->transitions.at[t]->before];
	const struct shard_state *after = state_after(e, t);
	const uint8_t *events = e->transitions.at[t]->events;

	if (o->writes != AVAILABLE_NO)
		return o->rto_parts >> RTO_DETECT & 1;
	for (uint16_t i = 0; i < before->class->n; i++)
		if ((is_present(before->faults, i) && !is_present(after->faults, i)) ||
		    (events && (events[i] & REPLICA_RESTARTED) && !is_marked(after->faults[i])) ||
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
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		if (transition_stalls_pools(s->engine, s->at[shard]))
			return true;
	return false;
}

/* ---- counts for forecasts and for the last step ---- */

static impact_mask stops_between(const struct outcome *was, const struct outcome *is)
{
	return impacts_of(shard_flags_between(was, was, is, 0) & STOP_FLAGS, shard_flags_of(is));
}

/* What the shard would suffer `alone` has been counted already. */
static void add_stopped_shard(const struct outcome *was, const struct outcome *alone,
                              const struct outcome *is, struct forecast_total *ret)
{
	const impact_mask counted = stops_between(was, alone);
	impact_mask further = stops_between(was, is) & ~counted;

	if (counted & 1u << IMPACT_STALE_READS)
		further &= ~(1u << IMPACT_NO_READS);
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
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct outcome *alone = transition_outcome(s->engine, s->at[shard]);
		struct outcome was = *transition_outcome(s->engine, before[shard]), is = *alone;

		stop_with_shard(&was, earlier);
		stop_with_shard(&is, by);
		if (is.stopped_by_shard)
			add_stopped_shard(&was, alone, &is, ret);
	}
}
