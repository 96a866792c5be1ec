/* harm - decides whether a change harms a shard, and counts the harm */
#include "engine/harm.h"
#include "engine/harm_p.h"
#include "engine/state_p.h"
#include "model/service.h"

#define NOTICED ((duration)10 * 1000 * 1000) /* us: shorter pauses are part of normal operation */

duration accepted_pause(const struct service *sv)
{
	return sv->rto.set ? sv->rto.limit : duration_max(NOTICED - 1, sv->sem.switchover);
}

duration accepted_loss(const struct model *m, uint32_t service)
{
	return m->services[owner_of_service(m, service)].may_lose;
}

bool is_disposable(const struct model *m, uint32_t service)
{
	const struct service *sv = &m->services[service];

	if (!sv->sem.min_fragments)
		return sv->purpose == PURPOSE_ROUTING;
	return accepted_loss(m, service) == DURATION_NONE;
}

static bool covers_loss(duration may_lose, duration rpo, bool is_split)
{
	if (may_lose == DURATION_NONE)
		return true;
	return may_lose && !is_split && duration_max(rpo, may_lose) == may_lose;
}

bool target_is_met(enum target t, const struct outcome *o, duration may_lose)
{
	if (target_holds(t, o))
		return true;
	return t == TARGET_DATA && covers_loss(may_lose, o->rpo_if_moved, o->split);
}

trouble_set accepted_troubles(const struct outcome *o, duration may_lose)
{
	return covers_loss(may_lose, o->rpo, o->split) ? DATA_TROUBLES | TROUBLE_SPLIT : 0;
}

enum shard_harm unaccepted_harm(const struct model *m, uint32_t service, const struct outcome *o)
{
	const trouble_set pause = troubles_of_pause(o, accepted_pause(&m->services[service]));

	return harm_of((troubles_of(o) | pause) & ~accepted_troubles(o, accepted_loss(m, service)));
}

static const struct scale_row harm_rows[] = {
	{TROUBLE_DATA_LOST, HARM_DATA},
	{TROUBLE_DATA_OFFLINE, HARM_DATA},
	{TROUBLE_WRITES_LOST, HARM_RECENT_WRITES},
	{TROUBLE_WRITES_AT_RISK, HARM_RECENT_WRITES},
	{TROUBLE_SPLIT, HARM_RECENT_WRITES},
	{TROUBLE_NO_WRITES, HARM_WRITES},
	{TROUBLE_NO_READS, HARM_READS},
	{TROUBLE_STALE_READS, HARM_READS},
	{TROUBLE_PAUSE, HARM_PAUSE},
	{TROUBLE_SOME_CLIENTS, HARM_PARTIAL},
};
const struct scale harm_scale = {
	harm_rows, COUNT_OF(harm_rows),
	.ignored = RESERVE_TROUBLES | TROUBLE_CONFLICTS | TROUBLE_WAITS | TROUBLE_SLOW |
	           TROUBLE_OVERLOAD | TROUBLE_CUT_OFF};

/* What the second transition does to a shard that made the first one. */
static trouble_set troubles_of_transition(struct engine *e, transition_id was, transition_id is,
                                          struct passed_pause passed, duration accepted)
{
	transition_id idle = transition_steady(e, was);
	struct outcome if_idle = evaluate_with_pauses(transition_outcome(e, idle), passed.idle);
	struct outcome now = evaluate_with_pauses(transition_outcome(e, is), passed.now);

	return troubles_between(transition_outcome(e, was), &if_idle, &now, accepted);
}

trouble_set shard_troubles_between(const struct state *was, const struct state *is, uint32_t shard,
                                   duration pause)
{
	const struct outcome *o = state_outcome(was, shard);

	if (o->data == DATA_LOST && o->writes == ANSWER_NO && o->reads == ANSWER_NO)
		return 0;
	struct engine *e = was->engine;
	const transition_id from = was->at[shard], to = is->at[shard];
	const transition_id idle = transition_steady(e, from);
	const trouble_set found = troubles_of_transition(
		e, from, to, passed_pause_between(was, is, state_service_of(was, shard)), pause);

	return found & ~troubles_of_time(transition_outcome(e, from), transition_outcome(e, idle),
	                                 transition_outcome(e, to));
}

enum shard_harm shard_harm_between(const struct state *was, const struct state *is, uint32_t shard,
                                   duration pause)
{
	const duration may_lose = accepted_loss(is->model, state_service_of(is, shard));
	const trouble_set added = shard_troubles_between(was, is, shard, pause);

	return harm_of(added & ~accepted_troubles(state_outcome(is, shard), may_lose));
}

trouble_set count_harm(struct engine *e, const struct shard_change *c,
                       const struct passed_pause *passed, struct forecast_total *ret)
{
	const struct service *sv = &e->model->services[transition_class(e, c->is)->service];

	if (is_part_of_service(sv))
		return 0;
	const trouble_set added = troubles_of_transition(e, c->was, c->is, *passed, accepted_pause(sv));
	const trouble_set problems = added & ~RESERVE_TROUBLES;

	if (!problems)
		return 0;
	const struct outcome then = evaluate_with_pauses(transition_outcome(e, c->is), passed->now);

	forecast_total_add_shards(ret, problems, &then, c->n);
	return problems;
}
