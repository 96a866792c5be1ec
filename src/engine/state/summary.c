/* summary - adds up the outcomes of shards */
#include <string.h>

#include "base/work_meter.h"
#include "engine/state/state_p.h"
#include "model/service.h"

/* All data is missing only if that is true of every shard. */
static void add_missing_data(struct summary *sum, struct missing_data more)
{
	const shard_flags whole = sum->shards ? sum->missing.whole & more.whole : more.whole;

	missing_data_merge(&sum->missing, more);
	sum->missing.whole = whole;
}

static struct missing_data missing_data_in_service(const struct service *sv,
                                                   const struct outcome *o)
{
	struct missing_data missing = missing_data_of(o);

	if (!sv->sem.min_fragments) /* it has no writes to merge */
		missing.flags &= ~SHARD_CONFLICTS;
	return missing;
}

static void summary_add(struct summary *sum, const struct service *sv, const struct outcome *o,
                        uint32_t shards)
{
	add_missing_data(sum, missing_data_in_service(sv, o));
	sum->shards += shards;
	sum->writes[o->writes] += shards;
	sum->reads[o->reads] += shards;
	sum->data[o->loss.verdict] += shards;
	sum->status[o->status] += shards;
	if (o->status > sum->worst)
		sum->worst = o->status;
	sum->by_health[health_of_shard(o)] += shards;
	sum->stopped += outcome_is_running(o) ? 0 : shards;
	sum->flags |= shard_flags_of(o);
	sum->rpo = duration_max(sum->rpo, o->loss.rpo);
	sum->rto = duration_max(sum->rto, o->rto);
}

/* Replaces the RTO by one that includes the time spent waiting for dependencies. */
static void include_waiting_time(const struct state *s, struct summary *summaries)
{
	struct summary *all = &summaries[s->model->nservices];

	all->rto = 0;
	for (uint32_t v = 0; v < s->model->nservices; v++) {
		summaries[v].rto = state_service_rto(s, v);
		all->rto = duration_max(all->rto, summaries[v].rto);
	}
}

/* Gives the owner of a part what that lacks in reserve. */
static void add_reserves_of_part(struct summary *owner, const struct summary *part)
{
	const shard_flags lacking = part->flags & RESERVE_FLAGS;
	const enum health least = health_of(lacking);

	for (enum health c = 0; c < least; c++) {
		owner->by_health[least] += owner->by_health[c];
		owner->by_health[c] = 0;
	}
	owner->flags |= lacking;
}

/* Counts the health levels of all services again, with the parts in their owners. */
static void hide_parts(const struct model *m, struct summary *summaries)
{
	struct summary *all = &summaries[m->nservices];

	memset(all->by_health, 0, sizeof(all->by_health));
	all->stopped = all->flags = 0;
	for (uint32_t v = m->nservices; v-- > 0;) { /* parts follow their owners */
		if (service_is_part(&m->services[v])) {
			add_reserves_of_part(&summaries[m->services[v].owner], &summaries[v]);
			continue;
		}
		for (enum health c = 0; c < HEALTH_LEVELS; c++)
			all->by_health[c] += summaries[v].by_health[c];
		all->stopped += summaries[v].stopped;
		all->flags |= summaries[v].flags;
	}
}

/* Computes the totals of all services in one pass over the distinct transitions. */
static void summarize(const struct state *s)
{
	struct state *cache = (struct state *)s; /* only the cache changes */
	const struct engine *e = s->engine;
	uint32_t all = s->model->nservices;

	if (s->summaries)
		return;
	work_count(WORK_ITEM, all + s->population.shards.len);
	cache->summaries = xcalloc(all + 1ul, sizeof(*cache->summaries));
	for (size_t i = 0; i < s->population.shards.len; i++) {
		if (!s->population.shards.at[i])
			continue;
		const uint32_t service = transition_class(e, (transition_id)i)->service;
		const struct shard_loss *storage = s->availability_counts ? state_storage_loss(s, service) :
		                                                            NULL;
		const struct service *sv = &s->model->services[service];
		struct outcome o = e->transitions.at[i]->outcome;

		if (storage)
			shard_loss_merge(&o.loss, storage);
		stop_with_shard(&o, state_stopping_shard(s, service));
		summary_add(&cache->summaries[service], sv, &o, s->population.shards.at[i]);
		summary_add(&cache->summaries[all], sv, &o, s->population.shards.at[i]);
	}
	hide_parts(s->model, cache->summaries);
	if (s->availability_counts)
		include_waiting_time(s, cache->summaries);
}

void state_service_summary(const struct state *s, uint32_t service, struct summary *ret)
{
	summarize(s);
	*ret = s->summaries[service];
}

struct missing_data state_missing_data(const struct state *s, uint32_t shard)
{
	const uint32_t service = state_service_of(s, shard);
	const struct service *sv = &s->model->services[service];
	struct missing_data missing = missing_data_in_service(sv, state_outcome(s, shard));

	if (missing.whole && sv->nshards > 1) {
		summarize(s);
		missing.whole = s->summaries[service].missing.whole;
	}
	return missing;
}

void state_summary(const struct state *s, struct summary *ret)
{
	summarize(s);
	*ret = s->summaries[s->model->nservices];
}
