/* harm - decides whether a change harms a shard, and counts the harm */
#include "engine/harm.h"
#include "engine/impact_p.h"
#include "engine/state_p.h"

#define NOTICED ((duration)10 * 1000 * 1000) /* us: shorter pauses are part of normal operation */

duration accepted_pause(const struct service *sv)
{
	return sv->rto.set ? sv->rto.limit : duration_max(NOTICED - 1, sv->sem.switchover);
}

/*
 * All harms as bits 1 << enum shard_harm. `idle`: the outcome if nothing happened. What it loses,
 * too, is not a consequence of the change, and neither is its pause.
 */
static unsigned find_harms(const struct outcome *was, const struct outcome *idle,
                           const struct outcome *is, duration pause)
{
	bool writes = is_yes_or_partial(was->writes), split = is->split && !was->split;
	unsigned harms = 0;

	if (was->data != DATA_LOST && is->data == DATA_LOST)
		harms |= 1u << HARM_DATA;
	if (is->data > was->data || is->step_data > idle->step_data || split)
		harms |= 1u << HARM_RECENT_WRITES;
	if (writes && !is_yes_or_partial(is->writes))
		harms |= 1u << HARM_WRITES;
	if (are_reads_worse(was, is))
		harms |= 1u << HARM_READS;
	if (writes && is_yes_or_partial(is->writes) && is_harmful_pause(is->rto, idle->rto, pause))
		harms |= 1u << HARM_PAUSE;
	return harms;
}

/*
 * What the second transition does to a shard that made the first one: bits 1 << enum shard_harm.
 * Pauses of up to `accepted` are no harm.
 */
static unsigned transition_harms(struct engine *e, transition_id was, transition_id is,
                                 struct passed_pause passed, duration accepted)
{
	transition_id idle = transition_steady(e, was);
	struct outcome if_idle = evaluate_with_pauses(transition_outcome(e, idle), passed.idle);
	struct outcome now = evaluate_with_pauses(transition_outcome(e, is), passed.now);
	/* the writes of one side of a split are lost permanently, which they were not while both ran */
	bool ends_a_side = transition_outcome(e, was)->split &&
	                   state_after(e, is)->final_data > state_after(e, idle)->final_data;

	return find_harms(transition_outcome(e, was), &if_idle, &now, accepted) |
	       (unsigned)ends_a_side << HARM_RECENT_WRITES;
}

static enum shard_harm worst_of(unsigned harms)
{
	enum shard_harm worst = HARM_NONE;

	while (harms >>= 1)
		worst++;
	return worst;
}

enum shard_harm shard_harm_now(const struct outcome *o, duration pause)
{
	static const struct outcome healthy = {.writes = ANSWER_YES, .reads = ANSWER_YES};

	return worst_of(find_harms(&healthy, &healthy, o, pause));
}

enum shard_harm shard_harm_between(const struct state *was, const struct state *is, uint32_t shard,
                                   duration pause)
{
	const struct outcome *o = state_outcome(was, shard);

	if (o->data == DATA_LOST && !is_yes_or_partial(o->writes) && !is_yes_or_partial(o->reads))
		return HARM_NONE;
	return worst_of(transition_harms(was->engine, was->at[shard], is->at[shard],
	                                 passed_pause_between(was, is, state_service_of(was, shard)),
	                                 pause));
}

void impact_add_pause(struct impact *ret, uint32_t shard, uint32_t n, duration pause)
{
	bool is_longest = !ret->pauses || duration_max(ret->pause, pause) != ret->pause;

	if (is_longest || (pause == ret->pause && shard < ret->longest_pause_of))
		ret->longest_pause_of = shard;
	if (is_longest)
		ret->pause = pause;
	ret->pauses += n;
}

unsigned count_harm(struct engine *e, const struct shard_change *c,
                    const struct passed_pause *passed, bool by_needs, struct impact *ret)
{
	const struct service *sv = &e->model->services[transition_class(e, c->is)->service];
	unsigned harms = transition_harms(e, c->was, c->is, *passed, accepted_pause(sv));
	const struct outcome was = *transition_outcome(e, c->was), is = *transition_outcome(e, c->is);
	uint32_t writes = harms >> HARM_WRITES & 1 ? c->n : 0;
	uint32_t reads = harms >> HARM_READS & 1 ? c->n : 0;

	ret->writes += writes;
	ret->reads += reads;
	ret->stops += writes | reads;
	if (harms & (1u << HARM_WRITES | 1u << HARM_READS) && !(harms >> HARM_DATA & 1))
		*(is_yes_or_partial(is.reads) ? &ret->read_only : &ret->down) += c->n;
	ret->data += was.data == DATA_SAFE && is.data != DATA_SAFE ? c->n : 0;
	ret->lost += harms >> HARM_DATA & 1 ? c->n : 0;
	if (is.data != DATA_LOST && harms >> HARM_RECENT_WRITES & 1) {
		ret->newest += c->n;
		ret->rpo = duration_max(ret->rpo, is.rpo);
	}
	ret->split += is.split && !was.split ? c->n : 0;
	ret->writes_by_needs += by_needs ? writes : 0;
	ret->reads_by_needs += by_needs ? reads : 0;
	if (harms >> HARM_PAUSE & 1)
		impact_add_pause(ret, c->shard, c->n, evaluate_with_pauses(&is, passed->now).rto);
	return harms;
}
