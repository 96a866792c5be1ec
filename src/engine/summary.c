/* summary - adds up the outcomes of shards */
#include <string.h>

#include "engine/state_p.h"
#include "model/service.h"

static void summary_add(struct summary *sum, const struct outcome *o, uint32_t shards)
{
	sum->shards += shards;
	sum->writes[o->writes] += shards;
	sum->reads[o->reads] += shards;
	sum->data[o->data] += shards;
	sum->lost_for_good += o->lost_for_good ? shards : 0;
	sum->status[o->status] += shards;
	if (o->status > sum->worst)
		sum->worst = o->status;
	sum->conditions[condition_of_shard(o)] += shards;
	sum->stopped += is_running(o) ? 0 : shards;
	sum->troubles |= troubles_of(o);
	sum->rpo = duration_max(sum->rpo, o->rpo);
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
	const trouble_set lacking = part->troubles & RESERVE_TROUBLES;
	const enum condition least = condition_of(lacking);

	for (enum condition c = 0; c < least; c++) {
		owner->conditions[least] += owner->conditions[c];
		owner->conditions[c] = 0;
	}
	owner->troubles |= lacking;
}

/* Counts the conditions of all services again, with the parts in their owners. */
static void hide_parts(const struct model *m, struct summary *summaries)
{
	struct summary *all = &summaries[m->nservices];

	memset(all->conditions, 0, sizeof(all->conditions));
	all->stopped = all->troubles = 0;
	for (uint32_t v = m->nservices; v-- > 0;) { /* parts follow their owners */
		if (is_part_of_service(&m->services[v])) {
			add_reserves_of_part(&summaries[m->services[v].owner], &summaries[v]);
			continue;
		}
		for (enum condition c = 0; c < CONDITIONS; c++)
			all->conditions[c] += summaries[v].conditions[c];
		all->stopped += summaries[v].stopped;
		all->troubles |= summaries[v].troubles;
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
	cache->summaries = xcalloc(all + 1ul, sizeof(*cache->summaries));
	for (size_t i = 0; i < s->population.shards.len; i++) {
		if (!s->population.shards.at[i])
			continue;
		const uint32_t service = transition_class(e, (transition_id)i)->service;
		const struct outcome *storage = s->answer_counts ? state_storage_loss(s, service) : NULL;
		struct outcome o = e->transitions.at[i].outcome;

		if (storage)
			add_storage_loss(&o, storage);
		stop_with_shard(&o, state_stopping_shard(s, service));
		summary_add(&cache->summaries[service], &o, s->population.shards.at[i]);
		summary_add(&cache->summaries[all], &o, s->population.shards.at[i]);
	}
	hide_parts(s->model, cache->summaries);
	if (s->answer_counts)
		include_waiting_time(s, cache->summaries);
}

void state_service_summary(const struct state *s, uint32_t service, struct summary *ret)
{
	summarize(s);
	*ret = s->summaries[service];
}

void state_summary(const struct state *s, struct summary *ret)
{
	summarize(s);
	*ret = s->summaries[s->model->nservices];
}
