/* fix_rank - the one order among fixes that were tried */
#include "advice/adviser_p.h"

/* A note about a missing need becomes a doubt once the error is gone, whichever fix ends that. */
static bool was_noted(const struct trial *t, const struct open_problem *p)
{
	VEC_EACH(old, &t->base->problems)
		if (old->severity == SEVERITY_NOTE && old->service == p->service && old->settling &&
		    p->settling && strstr(p->settling, old->settling))
			return true;
	return false;
}

/* A warning about lag doesn't count, because the plan goes on with the setting that ends it. */
static bool is_new_doubt(const struct trial *t, const struct open_problem *p)
{
	return p->severity == SEVERITY_WARNING && !problem_is_lag(p) &&
	       !find_problem(t->base, p->key) && !was_noted(t, p);
}

/* Returns whether a failure stops the service or loses data, as none of its level did before. */
static bool is_new_harm(const struct regression *r)
{
	return !r->is_partition && r->kind <= REGRESSION_RISKS_WRITES && r->novelty == NOVELTY_WORST;
}

/* A service that waits for a new coordinator isn't fixed, although the error isn't its own. */
static bool is_left_by_fix(const struct trial *t, const struct open_problem *p,
                           const struct fix_question *q)
{
	if (is_own_error(p, q) || is_new_doubt(t, p))
		return true;
	return p->service == q->service && p->severity == SEVERITY_ERROR &&
	       !find_problem(t->base, p->key) && draft_sets_key(&t->draft, q->service, "needs");
}

struct fix_rank fix_rank_at_best(const struct trial *t, const struct fix_question *q, size_t effort)
{
	struct fix_rank rank = {.effort = effort};

	VEC_EACH(p, &t->problems)
		rank.left += is_left_by_fix(t, p, q);
	return rank;
}

void fix_rank_add_costs(struct fix_rank *rank, const struct trial_costs *costs)
{
	rank->is_refused = costs->is_refused;
	VEC_EACH(r, &costs->all)
		rank->harms += is_new_harm(r);
}

int fix_rank_compare(struct fix_rank a, struct fix_rank b)
{
	const int by_result = order_by(ORDER(a.is_refused, b.is_refused), ORDER(a.left, b.left));

	return order_by(by_result, order_by(ORDER(a.harms, b.harms), ORDER(a.effort, b.effort)));
}
