/* summary - names of outcomes, and totals over shards: see engine/outcome.h, engine/state.h */

#include "engine/state_p.h"

const char *const answer_names[ANSWERS] = {"yes", "partial", "stale", "no"};
const char *const data_names[DATA_VERDICTS] = {"safe", "tail", "stale", "backup", "lost"};
const char *const status_names[STATUSES] = {
	"ok", "degraded", "at-risk", "write-only", "read-only", "stale", "down", "split",
};

const char *const rto_part_names[RTO_PARTS] = {
	"wait for", "detect", "detect the slow replica", "fallback delay", "operator", "elect",
	"elect after the partition", "promote", "restore", "reroute",
};

const char *effect_why(enum effect e)
{
	static const char *const why[EFFECTS] = {
		[EFFECT_ALREADY] = "it is in that state already",
		[EFFECT_KILLED] = "it is already killed, so shutting it down has no effect",
		[EFFECT_NO_MARK] = "it was not killed, drained or slowed down itself",
		[EFFECT_NOT_NEEDED] = "writes already work",
		[EFFECT_NOT_ENOUGH] = "too few replicas are up to recover from, or none of them may lead",
		[EFFECT_NO_CUT] = "there is no such partition to undo",
		[EFFECT_TOO_MANY] = "too many network partitions",
		[EFFECT_NO_DRAIN] = "nothing runs on it; it only connects other domains",
		[EFFECT_NEED_HOLDS] = "one of its dependencies is blocking writes",
		[EFFECT_NO_BACKUP] = "no backup is available",
		[EFFECT_NO_ROOM] = "too few replicas to restore to are up, or they are stopped",
		[EFFECT_NO_QUORUM] = "it accepts no writes, so it can't commit the change",
		[EFFECT_NEEDS] = "changes of members need its dependencies, and one of them is down",
		[EFFECT_MINORITY] = "the system refuses a change that leaves no majority of the members up",
		[EFFECT_UNHEALTHY] = "the system refuses new members while a voting member is down",
		[EFFECT_ABSENT] = "the system refuses a list of members in which one is down",
		[EFFECT_SPLIT] = "the split brain has to end first",
		[EFFECT_MEMBER] = "it is already a member with that role",
		[EFFECT_NO_MEMBER] = "there is no member",
		[EFFECT_FULL] = "it already has the maximum number of members",
		[EFFECT_NOTHING_DOWN] = "nothing is down",
		[EFFECT_ONLY_STOPPED] = "repair replaces no replicas that are stopped or cut off",
		[EFFECT_DOWN] = "it is down",
		[EFFECT_NOT_SLOW] = "it is not slow itself",
		[EFFECT_LAST] = "no other member can lead, or none has the data",
	};

	return e == EFFECT_DONE ? NULL : why[e];
}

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

/* Computes the totals of all services in one pass over the distinct transitions. */
static void summarize(const struct state *s)
{
	struct state *cache = (struct state *)s; /* only the cache changes */
	const struct engine *e = s->engine;
	uint32_t all = s->model->nservices;

	if (s->summaries)
		return;
	cache->summaries = xcalloc(all + 1ul, sizeof(*cache->summaries));
	for (size_t i = 0; i < s->population.len; i++) {
		if (!s->population.at[i])
			continue;
		summary_add(&cache->summaries[transition_class(e, (transition_id)i)->service],
		            &e->transitions.at[i].outcome, s->population.at[i]);
		summary_add(&cache->summaries[all], &e->transitions.at[i].outcome, s->population.at[i]);
	}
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
