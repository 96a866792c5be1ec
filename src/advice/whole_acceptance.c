/* whole_acceptance - extends the acceptance of one problem, until its service passes */
#include "advice/adviser_p.h"

enum { MAX_ACCEPTED_PROBLEMS = 6 };

/*
 * Returns whether somebody who accepts a risk still has a problem, once the other fixes are made.
 */
static bool is_left_unaccepted(const struct acceptance_scope *scope, const struct open_problem *p)
{
	if (p->service != scope->service || p->severity != SEVERITY_ERROR || !p->fault)
		return false;
	if (find_problem(scope->after, p->key) || !find_problem(scope->before, p->key))
		return true;
	return scope->replaced && !find_problem(scope->replaced, p->key);
}

static const struct open_problem *find_unaccepted(const struct acceptance_scope *scope,
                                                  const struct trial *t)
{
	VEC_EACH(p, &t->problems)
		if (is_left_unaccepted(scope, p))
			return p;
	return NULL;
}

/* Accepts the next problem after a trial, which the adviser adopts. Returns NULL if nothing can. */
static const struct trial *accept_next_problem(struct adviser *adviser,
                                               const struct acceptance_scope *scope,
                                               const struct trial *t)
{
	if (!adviser_advance(adviser, t))
		return NULL;
	const struct open_problem *next = find_unaccepted(scope, adviser->unchanged);
	const struct trial *mild = next ? find_acceptance(adviser, next, adviser->unchanged, true) :
	                                  NULL;

	/* nobody gives up surviving a failure in place of a fix that exists */
	return mild || !next || scope->replaced ? mild : find_lower_requirement(adviser, next);
}

const struct trial *complete_acceptance(struct adviser *adviser,
                                        const struct acceptance_scope *scope, const struct trial *t)
{
	CLEANUP(advice_draft_release) struct advice_draft all = {0};

	if (!t || !find_unaccepted(scope, t))
		return t;
	draft_append(&all, &t->draft);
	for (int i = 0; t && find_unaccepted(scope, t) && i < MAX_ACCEPTED_PROBLEMS; i++) {
		t = accept_next_problem(adviser, scope, t);
		if (t)
			draft_merge(&all, &t->draft);
	}
	adviser_rewind(adviser);
	t = t ? try_draft(adviser, &all, NULL) : NULL;
	return t && !find_unaccepted(scope, t) ? t : NULL;
}
