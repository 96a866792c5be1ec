/* untried_unknowns - decides whether steps have reached an unknown that no round can try */
#include "analysis/unknowns/trials_p.h"

static bool has_lost_data(const struct state *s, uint32_t service)
{
	struct summary now;

	state_service_summary(s, service, &now);
	return now.flags & SHARD_DATA_LOST;
}

/* Returns whether an operator has promoted a lagging replica of the service in the last step. */
static bool was_promoted_by_hand(const struct state *s, const struct service *sv)
{
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct outcome *o = state_outcome(s, shard);

		if (o->accepted && o->loss.step_verdict != DATA_SAFE)
			return true;
	}
	return false;
}

static bool has_forced_recovery(const struct state *s)
{
	for (size_t i = 0; i < state_position(s); i++)
		ARRAY_EACH(action, state_step_at(s, i)->actions, state_step_at(s, i)->nactions)
			if (action->verb == VERB_ACCEPT)
				return true;
	return false;
}

/* Returns whether the coordinator was down during a promotion, and nobody has forced it since. */
static bool has_missed_promotion(const struct state *stated, const struct unknown *u)
{
	const struct model *m = engine_model(state_first_engine(stated));
	const struct service *coordinator = &m->services[u->need.service];
	bool has_missed = false;

	if (!coordinator->nshards || !has_forced_recovery(stated))
		return false;
	struct state *s = state_new(state_first_engine(stated));

	for (size_t i = 0; i < state_position(stated); i++) {
		state_step(s, state_step_at(stated, i), NULL);
		const struct outcome o = *state_outcome(s, coordinator->first_shard);

		if (o.accepted)
			has_missed = false;
		else if (!outcome_is_running(&o))
			has_missed |= was_promoted_by_hand(s, &m->services[u->service]);
	}
	state_free(s);
	return has_missed;
}

/* Returns whether the user's steps take a machine of the unknown. */
static bool steps_take_uncertain(const struct state *s, const struct unknown *u)
{
	struct state *healthy = state_new(state_first_engine(s));
	bool takes = false;

	for (size_t i = state_as_found_steps(s); i < state_position(s); i++)
		takes |= step_takes_uncertain(healthy, state_step_at(s, i), u);
	state_free(healthy);
	return takes;
}

bool state_reaches_unknown(const struct state *s, const struct unknown *u)
{
	switch (unknown_row(u)->mention) {
	case MENTION_IF_TAKEN:
		return steps_take_uncertain(s, u);
	case MENTION_AFTER_DATA_LOSS:
		return has_lost_data(s, u->need.service);
	case MENTION_AFTER_MISSED_PROMOTION:
		return has_missed_promotion(s, u);
	default:
		return false;
	}
}
