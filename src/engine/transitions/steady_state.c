/* steady_state - whether an empty step would change the outcome of a shard. See engine_p.h */
#include <string.h>

#include "engine/transitions/engine_p.h"

bool same_outcomes(const struct outcome *a, const struct outcome *b)
{
	return a->writes == b->writes && a->reads == b->reads && a->status == b->status &&
	       shard_loss_equals(&a->loss, &b->loss) && a->side_discarded == b->side_discarded &&
	       a->promoted == b->promoted && a->accepted == b->accepted && a->unclean == b->unclean &&
	       a->restored == b->restored && a->started == b->started && a->fallback == b->fallback &&
	       a->is_lowered == b->is_lowered && a->split == b->split && a->sides == b->sides &&
	       a->rto == b->rto && a->rto_parts == b->rto_parts && a->live == b->live &&
	       a->empty == b->empty && a->starting == b->starting && a->paused == b->paused &&
	       a->overwritten == b->overwritten && a->leader == b->leader;
}

/* Returns the transition of an empty step. */
static transition_id after_empty_step(struct engine *e, transition_id s)
{
	const struct transition now = *e->transitions.at[s];
	const struct shard_state *after = &e->shard_states.at[now.after];

	return transition_after(e, s,
	                        (struct step_input){.code = now.code,
	                                            .faults = after->faults,
	                                            .limits = now.limits,
	                                            .partition = after->partition});
}

transition_id transition_repeated(struct engine *e, transition_id s)
{
	transition_id next = after_empty_step(e, s);

	if (transition_stalls_pools(e, s) != transition_stalls_pools(e, next))
		return s;
	return same_outcomes(transition_outcome(e, s), transition_outcome(e, next)) ? next : s;
}

transition_id transition_steady(struct engine *e, transition_id s)
{
	return transition_settled(e, s) ? s : after_empty_step(e, s);
}

static bool was_stuck(const struct engine *e, transition_id s)
{
	return e->shard_states.at[e->transitions.at[s]->before].blocked_by_freeze;
}

/*
 * For shards blocked by dependencies, also compares the outcomes with all dependencies available. A
 * shard that was stuck before the step differs from others, because only the dependency that froze
 * it can unblock it.
 */
static bool same_with_needs_met(struct engine *e, transition_id a, transition_id b)
{
	if (!e->needs.any || e->transitions.at[a]->outcome.writes != AVAILABLE_NO)
		return true;
	if (was_stuck(e, a) != was_stuck(e, b))
		return false;
	transition_id met_a = transition_with_needs_met(e, a);
	transition_id met_b = transition_with_needs_met(e, b);
	return (met_a == a && met_b == b) ||
	       same_outcomes(transition_outcome(e, met_a), transition_outcome(e, met_b));
}

/*
 * Returns whether clients get the same availabilities. With partitions, the outcome doesn't show
 * that.
 */
static bool same_client_availability(struct engine *e, transition_id a, transition_id b)
{
	return !e->needs.any || !e->transitions.at[a]->partitioned ||
	       !memcmp(transition_contacts(e, a, CALLER_DEPENDENT),
	               transition_contacts(e, b, CALLER_DEPENDENT), transition_class(e, a)->n);
}

bool transition_compute_steadiness(struct engine *e, transition_id s)
{
	transition_id next = after_empty_step(e, s);
	bool settled = e->transitions.at[next]->after == e->transitions.at[s]->after &&
	               same_outcomes(&e->transitions.at[next]->outcome,
	                             &e->transitions.at[s]->outcome) &&
	               same_with_needs_met(e, s, next) && same_client_availability(e, s, next) &&
	               transition_stalls_pools(e, s) == transition_stalls_pools(e, next);

	e->transitions.at[s]->steadiness = settled ? STEADY : UNSTEADY;
	return settled;
}
