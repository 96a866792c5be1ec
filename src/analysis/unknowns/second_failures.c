/*
 * second_failures - finds the steps that go beyond one failure of a healthy service
 *
 * The lab can't run some products, so we only claim what their manuals state: the result of one
 * failure or drain, from the healthy state. Only what happens to a shard's own members counts.
 *
 * 1. A whole domain is one failure, however its machines are named.
 * 2. A member that is back from a drain is healthy. One that is back from a failure may not be.
 * 3. A shard that a failure has stopped may stay down when its members return.
 * 4. A storage policy (`site_tolerates`) also covers members that are down together or in turn.
 */
#include "analysis/analysis_p.h"
#include "analysis/survive/survive.h"
#include "analysis/unknowns/trials_p.h"
#include "model/shard.h"

/* The members of a shard in a state. */
struct watched_shard {
	const struct state *state;
	const struct model *m;
	uint32_t shard;
	const domain_id *members;
	uint32_t n;
};

static bool is_return(const struct action *a)
{
	return a->verb == VERB_HEAL || a->verb == VERB_JOIN;
}

/* Returns whether an action is about a member. A return without a place is about all of them. */
static bool affects_member(const struct watched_shard *w, const struct action *a, domain_id member)
{
	if (a->verb == VERB_STOP && a->service != model_service_of(w->m, w->shard))
		return false;
	if (a->place == NO_PLACE)
		return is_return(a) || a->verb == VERB_STOP;
	return place_supplies(w->m, a->place, member);
}

static bool has_member_in(const struct watched_shard *w, place_id p)
{
	ARRAY_EACH(member, w->members, w->n)
		if (place_supplies(w->m, p, *member))
			return true;
	return false;
}

/* Returns whether an action takes, slows, cuts apart or changes the members. */
static bool disturbs(const struct watched_shard *w, const struct action *a)
{
	if (a->verb == VERB_ADD || a->verb == VERB_REMOVE)
		return a->service == model_service_of(w->m, w->shard);
	if (a->verb == VERB_CUT)
		return has_member_in(w, a->place) && has_member_in(w, a->other);
	if (!action_takes_down(a) && a->verb != VERB_STOP && a->verb != VERB_REPLACE &&
	    !(a->verb == VERB_SLOW && a->late_ms))
		return false;
	ARRAY_EACH(member, w->members, w->n)
		if (affects_member(w, a, *member))
			return true;
	return false;
}

/* Rule 2. Draining a network is a partition. */
static bool is_failure(const struct watched_shard *w, const struct action *a)
{
	return disturbs(w, a) && (a->verb != VERB_DRAIN || place_is_network(w->m, a->place));
}

static bool brings_back_member(const struct watched_shard *w, const struct action *a)
{
	return is_return(a) && (a->place == NO_PLACE || has_member_in(w, a->place));
}

/* ---- the steps so far ---- */

struct member_history {
	bool has_failure;
	bool exceeds_policy; /* a member has come back after a failure, or more than gone down */
};

static bool is_covered_by_policy(const struct action *a)
{
	return action_takes_down(a) || a->verb == VERB_STOP;
}

static struct member_history history_of(const struct watched_shard *w)
{
	struct member_history past = {0};

	for (size_t i = 0; i < state_position(w->state); i++)
		ARRAY_EACH(a, state_step_at(w->state, i)->actions, state_step_at(w->state, i)->nactions) {
			past.exceeds_policy |= (past.has_failure && brings_back_member(w, a)) ||
			                       (disturbs(w, a) && !is_covered_by_policy(a));
			past.has_failure |= is_failure(w, a);
		}
	return past;
}

static bool lacks_member(const struct watched_shard *w)
{
	ARRAY_EACH(member, w->members, w->n)
		if (state_gone(w->state, *member))
			return true;
	return false;
}

/* ---- one step ---- */

/* Returns whether the step disturbs a member that is up. */
static bool step_takes_member(const struct watched_shard *w, const struct step *step,
                              domain_id member)
{
	ARRAY_EACH(a, step->actions, state_gone(w->state, member) ? 0 : step->nactions)
		if (affects_member(w, a, member) && disturbs(w, a))
			return true;
	return false;
}

/* Returns whether the members in a place are exactly those that a step takes. */
static bool step_takes_whole(const struct watched_shard *w, const struct step *step, place_id p)
{
	ARRAY_EACH(member, w->members, w->n)
		if (place_supplies(w->m, p, *member) != step_takes_member(w, step, *member))
			return false;
	return true;
}

/* Rule 1, for a healthy shard. `kill a1 a2` is one failure if these are all its members in a. */
static bool is_one_failure(const struct watched_shard *w, const struct step *step,
                           const struct action *first)
{
	bool has_others = false;

	ARRAY_EACH(a, first + 1, (size_t)(step->actions + step->nactions - first - 1)) {
		if (disturbs(w, a) && (a->verb != first->verb || !is_covered_by_policy(a)))
			return false;
		has_others |= disturbs(w, a);
	}
	if (!has_others)
		return true;
	ARRAY_EACH(a, step->actions, step->nactions)
		if (disturbs(w, a) && a->place != NO_PLACE && step_takes_whole(w, step, a->place))
			return true;
	for (domain_id d = first->place; d < w->m->ndomains && d != ROOT; d = w->m->domains[d].parent)
		if (step_takes_whole(w, step, d))
			return true;
	return false;
}

static bool is_beyond_one_failure(const struct watched_shard *w, const struct step *step,
                                  bool has_sequel)
{
	const struct action *first = NULL;
	bool has_return = false, fits_policy = shard_semantics(w->m, w->shard)->site_tolerates;

	ARRAY_EACH(a, step->actions, step->nactions) {
		has_return |= brings_back_member(w, a);
		if (!disturbs(w, a))
			continue;
		first = first ? first : a;
		fits_policy &= is_covered_by_policy(a);
	}
	if (!first && !has_return)
		return false;
	const struct member_history past = history_of(w);

	if (!first) /* rule 3 */
		return past.has_failure && !outcome_is_running(state_outcome(w->state, w->shard));
	if (fits_policy && !past.exceeds_policy && !(has_return && past.has_failure))
		return false;
	return has_sequel || past.has_failure || lacks_member(w) || !is_one_failure(w, step, first);
}

bool step_exceeds_one_failure(const struct state *before, const struct step *whole,
                              uint32_t service, bool has_sequel)
{
	const struct model *m = engine_model(state_engine(before));
	const struct service *sv = &m->services[service];

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct watched_shard w = {before, m, shard, shard_places(m, shard),
		                                shard_size(m, shard)};

		if (is_beyond_one_failure(&w, whole, has_sequel))
			return true;
	}
	return false;
}

bool requirement_exceeds_one_failure(struct analysis *a, const struct survive_requirement *r,
                                     uint32_t service)
{
	const struct state *start = analysis_start(a);
	const struct model *m = engine_model(start ? state_engine(start) : analysis_engine(a));
	const struct service *sv = &m->services[service];
	bool has_policy = sv->sem.site_tolerates, is_healthy = true;
	uint64_t failures = 0;

	SURVIVE_TERMS_EACH(term, r)
		failures += failure_reaches(a, service, *term) ? term->count : 0;
	for (uint32_t shard = sv->first_shard; start && shard < sv->first_shard + sv->nshards;
	     shard++) {
		const struct watched_shard w = {start, m, shard, shard_places(m, shard),
		                                shard_size(m, shard)};
		const struct member_history past = history_of(&w);

		is_healthy &= !past.has_failure && !lacks_member(&w);
		has_policy &= !past.exceeds_policy;
	}
	return !has_policy && (r->targets[TARGET_WRITES] || r->targets[TARGET_READS]) &&
	       failures > is_healthy;
}
