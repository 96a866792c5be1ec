/*
 * plan_shares - gives each problem its share of a plan: the steps that fix it without the others
 *
 * People apply one fix, as from SARIF, or all of them. So each share is tried alone, and all shares
 * are tried together.
 */
#include "advice/plan_p.h"

#include "model/offers.h"

static bool *new_share(const struct planning *p)
{
	return arena_alloc(&p->adviser->arena, p->plan->steps.len + 1);
}

static bool is_for_note(const struct goal *goal)
{
	return goal->problem->severity == SEVERITY_NOTE;
}

static size_t count_usable_steps(const struct planning *p, const struct goal *goal)
{
	return is_for_note(goal) ? goal->nsteps : MIN(goal->nsteps, p->nrequired);
}

/* Returns whether a loss or a pause is shorter after the plan, or has ended. */
static bool is_shortened(const struct planning *p, const struct goal *goal)
{
	const struct open_problem *left = find_problem(p->after, goal->key);

	return goal->is_cured || !left || problem_is_longer(left, goal->problem);
}

/* Returns whether the plan does anything for a goal, and not only for its services. */
static bool is_helped(const struct planning *p, const struct goal *goal)
{
	const struct open_problem *old = goal->problem, *left = find_problem(p->after, goal->key);

	if (is_shortened(p, goal) || left->nshards < old->nshards)
		return true;
	if (!left->fault)
		return false;
	ARRAY_EACH(cause, old->fault->causes, old->fault->ncauses)
		if (!fault_has_cause(left->fault, cause->service))
			return true;
	return left->fault->ailment != old->fault->ailment;
}

/* ---- one goal ---- */

/* These two return whether the share has grown. */
static bool choose_service(const struct planning *p, const struct goal *goal, uint32_t service,
                           bool *share)
{
	bool has_grown = false;

	for (size_t i = 0; i < count_usable_steps(p, goal); i++)
		if (p->plan->steps.at[i].service == service && !share[i])
			has_grown = share[i] = true;
	return has_grown;
}

static bool choose_culprits(const struct planning *p, const struct goal *goal,
                            const struct fault *fault, bool *share)
{
	bool has_grown = false;

	ARRAY_EACH(cause, fault->causes, fault->ncauses)
		has_grown |= choose_service(p, goal, cause->service, share);
	if (has_grown || !is_shortened(p, goal))
		return has_grown;
	if (choose_service(p, goal, fault->service, share))
		return true;
	return fault_is_apart(fault) && choose_service(p, goal, fault->apart.other, share);
}

/*
 * Returns a share with all steps of each of its services that changes its system or names its
 * standbys. Their instructions build on each other, so the order can't be left to the reader.
 */
static const bool *with_whole_sequences(const struct planning *p, const bool *share)
{
	const struct plan_step *steps = p->plan->steps.at;
	CLEANUP(free_pointer) bool *is_chosen = xcalloc(p->adviser->m->nservices, sizeof(bool));
	CLEANUP(free_pointer) bool *is_sequence = xcalloc(p->adviser->m->nservices, sizeof(bool));
	bool *whole = arena_copy(&p->adviser->arena, share, p->plan->steps.len);
	const size_t n = MIN(p->nrequired, p->plan->steps.len);

	for (size_t i = 0; i < n; i++) {
		is_chosen[steps[i].service] |= share[i];
		is_sequence[steps[i].service] |= draft_changes_system(&steps[i].draft, steps[i].service);
	}
	for (size_t i = 0; i < p->plan->steps.len; i++) /* those for notes, too */
		if (share[i] && offers_of(&p->adviser->m->services[steps[i].service])->standbys)
			is_chosen[steps[i].service] = is_sequence[steps[i].service] = true;
	for (size_t i = 0; i < n; i++)
		whole[i] |= is_chosen[steps[i].service] && is_sequence[steps[i].service];
	return whole;
}

/* Makes it the goal's share if it achieves what the whole plan does. */
static bool offer_share(struct planning *p, struct goal *goal, const bool *chosen)
{
	const bool *share = with_whole_sequences(p, chosen);
	const struct trial *t = plan_try(p->plan, p->adviser, share);

	if (!t || (goal->is_cured && find_problem(t, goal->key)))
		return false;
	if (is_for_note(goal) && !is_fit_for_note(p->adviser, t))
		return false;
	goal->share = arena_copy(&p->adviser->arena, share, p->plan->steps.len);
	goal->fix = t;
	return true;
}

static bool offer_last_step(struct planning *p, struct goal *goal)
{
	const size_t n = count_usable_steps(p, goal);

	if (!goal->is_cured || goal->problem->fault->ncauses ||
	    p->plan->steps.at[n - 1].service != goal->problem->service)
		return false;
	bool *share = new_share(p);
	share[n - 1] = true;
	return offer_share(p, goal, share);
}

/* Adds the steps of the services that cause it. Fixing one can show the next. */
static void choose_all_culprits(struct planning *p, const struct goal *goal, bool *share)
{
	const struct open_problem *left = goal->problem;

	while (left && left->fault && choose_culprits(p, goal, left->fault, share)) {
		const struct trial *t = plan_try(p->plan, p->adviser, share);

		left = t ? find_problem(t, goal->key) : NULL;
	}
	if (left || !goal->is_cured)
		VEC_EACH(service, &goal->changed)
			choose_service(p, goal, *service, share);
}

/* A step can need an unrelated one, which makes room for it. */
static void offer_with_other_steps(struct planning *p, struct goal *goal, const bool *needed)
{
	const size_t n = count_usable_steps(p, goal);
	bool *share = new_share(p);

	memset(share, true, n);
	if (!offer_share(p, goal, share))
		return;
	for (size_t i = 0; i < n && !adviser_ran_out(p->adviser); i++) {
		if (needed[i])
			continue;
		share[i] = false;
		share[i] = !offer_share(p, goal, share);
	}
}

static void find_share(struct planning *p, struct goal *goal)
{
	const size_t n = count_usable_steps(p, goal);

	if (!n || !is_helped(p, goal) || offer_last_step(p, goal))
		return;
	bool *share = new_share(p);
	choose_all_culprits(p, goal, share);
	if (offer_share(p, goal, share) || adviser_ran_out(p->adviser))
		return;
	if (goal->is_cured || goal->changed.len)
		offer_with_other_steps(p, goal, share);
}

static void find_shares(struct planning *p, bool for_notes)
{
	uint32_t last_fixed = NO_SERVICE;

	VEC_EACH(each, &p->goals) {
		struct goal *goal = *each;

		if (!goal->is_wanted || !goal->problem || is_for_note(goal) != for_notes)
			continue;
		/* the problems of a service often have the same share, whose trial is known by now */
		if (!adviser_must_stop(p->adviser) || (!for_notes && goal->problem->service == last_fixed))
			find_share(p, goal);
		if (goal->fix) {
			costs_of(p->adviser, goal->fix);
			last_fixed = goal->problem->service;
		}
		goal->ran_out |= adviser_ran_out(p->adviser) && is_helped(p, goal);
	}
}

/* ---- steps for problems that only other steps bring out ---- */

static bool *unite_shares(const struct planning *p)
{
	bool *all = new_share(p);

	memset(all, true, p->first_step);
	VEC_EACH(goal, &p->goals)
		for (size_t i = 0; (*goal)->share && i < p->plan->steps.len; i++)
			all[i] |= (*goal)->share[i];
	return all;
}

/* Returns whether a trial has a new problem that the service causes. */
static bool brings_problem_from(const struct trial *t, uint32_t service)
{
	VEC_EACH(problem, &t->problems)
		if (problem->fault && problem->severity > SEVERITY_NOTE &&
		    !find_problem(t->base, problem->key) && fault_has_cause(problem->fault, service))
			return true;
	return false;
}

/* The first moves are for no problem in particular, and can prevent one that a fix brings out. */
static bool leads_to_step(const struct goal *goal, const struct plan_step *step)
{
	if (!goal->is_wanted || !goal->problem || is_for_note(goal))
		return false;
	if (goal->problem->service == step->service)
		return true;
	return goal->fix && (find_problem(goal->fix, step->problem) ||
	                     brings_problem_from(goal->fix, step->service));
}

/* Goals that had the same fix keep the same one. */
static void hand_out_step(struct planning *p, size_t step)
{
	const struct trial *extended = NULL;

	VEC_EACH(each, &p->goals) {
		struct goal *goal = *each;
		const struct trial *old = goal->fix;

		if (extended ? old != extended : !leads_to_step(goal, &p->plan->steps.at[step]))
			continue;
		bool *share = new_share(p);
		if (old)
			memcpy(share, goal->share, p->plan->steps.len);
		share[step] = true;
		if (!offer_share(p, goal, share))
			continue;
		if (!old)
			return;
		extended = old;
	}
}

static void hand_out_other_steps(struct planning *p)
{
	const bool *is_shared = unite_shares(p);

	for (size_t i = 0; i < p->nrequired && !adviser_ran_out(p->adviser); i++)
		if (!is_shared[i] && !draft_is_empty(&p->plan->steps.at[i].draft))
			hand_out_step(p, i);
}

/* ---- all together ---- */

static bool keeps_promises(const struct planning *p, const struct trial *all)
{
	VEC_EACH(problem, &all->problems) {
		const struct goal *goal = planning_goal(p, problem->key);

		if (goal && goal->fix && goal->is_cured)
			return false;
	}
	return true;
}

void planning_share(struct planning *p)
{
	find_shares(p, false);
	hand_out_other_steps(p);
	find_shares(p, true);
}

const struct trial *planning_join_shares(struct planning *p)
{
	const struct trial *all = plan_try(p->plan, p->adviser, unite_shares(p));

	if (all && keeps_promises(p, all))
		return all;
	const struct trial *whole = plan_try(p->plan, p->adviser, NULL);
	VEC_EACH(goal, &p->goals) /* the shares only work with the steps that none of them has */
		if ((*goal)->fix) {
			(*goal)->fix = whole;
			(*goal)->ran_out |= !whole;
		}
	return whole;
}
