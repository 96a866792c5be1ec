/*
 * plan_search - finds the steps of a plan: the moves of `suggest`, and then a fix for one remaining
 * problem after another
 *
 * The order only depends on the problems, so all commands arrive at the same plan.
 */
#include "advice/plan_p.h"

enum { MAX_ATTEMPTS = 3 }; /* for one problem, whose service has changed in between */

/* ---- goals ---- */

struct goal *planning_goal(const struct planning *p, uint64_t key)
{
	const uint32_t at = table_first(&p->index, key);

	return at == TABLE_END ? NULL : p->goals.at[table_value(&p->index, at)];
}

static struct goal *add_goal(struct planning *p, uint64_t key)
{
	struct goal *goal = arena_alloc(&p->adviser->arena, sizeof(*goal));

	goal->key = key;
	table_add(&p->index, key, (uint32_t)p->goals.len);
	vec_push(&p->goals, goal);
	return goal;
}

struct planning planning_begin(struct adviser *adviser, struct fix_plan *plan)
{
	struct planning p = {.adviser = adviser, .plan = plan, .after = adviser->unchanged};

	VEC_EACH(problem, &adviser->unchanged->problems)
		if (problem->fault && !planning_goal(&p, problem->key))
			add_goal(&p, problem->key)->problem = problem;
	return p;
}

void planning_end(struct planning *p)
{
	VEC_EACH(goal, &p->goals)
		vec_free(&(*goal)->changed);
	vec_free(&p->goals);
	table_release(&p->index);
}

/* After a step: an outage that it has ended may have hidden a loss or a pause. */
static void update_goals(struct planning *p)
{
	VEC_EACH(goal, &p->goals) {
		if (!(*goal)->is_cured)
			(*goal)->nsteps = p->plan->steps.len;
		(*goal)->is_cured = true;
	}
	VEC_EACH(problem, &p->adviser->unchanged->problems) {
		struct goal *goal = planning_goal(p, problem->key);

		if (goal)
			goal->is_cured = false;
		else if (problem->fault && problem->severity > SEVERITY_NOTE)
			add_goal(p, problem->key)->is_wanted = true;
	}
}

/* ---- the first moves ---- */

/* Returns [nservices], to be freed: those that miss a requirement, and all that they need. */
static bool *find_services_at_stake(const struct planning *p)
{
	const struct model *m = p->adviser->m;
	bool *at_stake = xcalloc(m->nservices + 1ul, sizeof(*at_stake));

	VEC_EACH(goal, &p->goals)
		if ((*goal)->is_wanted && (*goal)->problem->severity > SEVERITY_NOTE)
			at_stake[(*goal)->problem->fault->service] = true;
	services_mark_dependencies(m, at_stake);
	return at_stake;
}

static void find_first_moves(struct planning *p, edit_list *ret)
{
	struct adviser *adviser = p->adviser;
	CLEANUP(free_pointer) bool *at_stake = find_services_at_stake(p);
	CLEANUP(free_pointer) bool *movable = find_movable_services(adviser->m, at_stake);
	const struct suggest_question q = {
		.service = NO_SERVICE, .among = movable, .skips_reasons = true};
	CLEANUP(suggestions_release) struct suggestions found = {0};

	if (!memchr(movable, true, adviser->m->nservices))
		return;
	search_moves(adviser, &q, &found);
	vet_moves(adviser, &found);
	suggest_list_edits(adviser->m, &found, NO_SERVICE, ret);
}

static void adopt_first_moves(struct planning *p, const edit_list *moves)
{
	CLEANUP(vec_release) edit_list found = {0};

	if (!moves) {
		find_first_moves(p, &found);
		moves = &found;
	}
	if (!moves->len)
		return;
	const struct trial *t = try_draft(p->adviser, &(struct advice_draft){.edits = *moves}, NULL);
	if (t && plan_adopt(p->plan, p->adviser, t, NO_PROBLEM))
		update_goals(p);
}

/* ---- one problem ---- */

struct plan_search {
	struct planning *p;
	struct adviser *adviser;
	unsigned *nchanges; /* [service] */
	/* by key_of_demand(): those that nothing meets, and indexes into `lacking` */
	struct table hopeless, lacking_index;
	VEC(struct lacking_domains) lacking;
};

/* Returns whether the plan has got a step. */
static bool change_service(struct plan_search *s, struct goal *goal, const struct fix_question *q)
{
	const struct trial *t = find_fix(s->adviser, q);

	if (!t)
		return false;
	const struct model_change change = change_of_draft(&t->draft);

	if (goal->only_places && !change_keeps_replication(&change))
		return false;
	/* `suggest` has no notes, and must have the same fixes for all else */
	if (q->problem->severity == SEVERITY_NOTE && plan_is_revised_by(s->p->plan, &t->draft))
		return false;
	if (!plan_adopt(s->p->plan, s->adviser, t, goal->key))
		return false;
	s->nchanges[q->service]++;
	vec_push(&goal->changed, q->service);
	update_goals(s->p);
	return true;
}

static uint64_t key_of_demand(const struct demand *demand)
{
	const uint32_t targets = 2 * demand->target + demand->includes_reads;

	return hash_text(hash_pair(demand->service, targets), demand->requirement->text);
}

static void fix_cause(struct plan_search *s, struct goal *goal, const struct open_problem *problem,
                      const struct fault_cause *cause)
{
	struct demand demand;
	const struct fix_question q = question_for_cause(s->adviser, problem, cause, &demand);

	if (q.demand && table_first(&s->hopeless, key_of_demand(q.demand)) != TABLE_END)
		return;
	if (!change_service(s, goal, &q) && q.demand && !adviser_ran_out(s->adviser))
		table_add(&s->hopeless, key_of_demand(q.demand), 0);
}

static const struct fault_cause *next_cause(const struct table *handled, const struct fault *fault)
{
	ARRAY_EACH(cause, fault->causes, fault->ncauses)
		if (table_first(handled, cause->service) == TABLE_END)
			return cause;
	return NULL;
}

/* Where a service runs only matters to a dependency that it has to be near. */
static bool may_fix_itself(const struct model *m, const struct fault *fault)
{
	const struct service *sv = &m->services[fault->service];

	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (need->level)
			return true;
	return !fault->ncauses || fault->level == LEVEL_SHARED || fault->limit == LIMIT_RTO;
}

static void fix_problem(struct plan_search *s, struct goal *goal,
                        const struct open_problem *problem)
{
	CLEANUP(table_release) struct table handled = {0};
	const struct fault_cause *cause;

	/* fixing one cause can show the next */
	while (problem && (cause = next_cause(&handled, problem->fault))) {
		table_add(&handled, cause->service, 0);
		fix_cause(s, goal, problem, cause);
		problem = find_problem(s->adviser->unchanged, goal->key);
	}
	if (!problem || !may_fix_itself(s->adviser->m, problem->fault))
		return;
	struct fix_question q = {.service = problem->service, .problem = problem};
	if (change_service(s, goal, &q) || !fault_is_apart(problem->fault))
		return;
	q.service = problem->fault->apart.other; /* either can make way for the other */
	change_service(s, goal, &q);
}

/* ---- all problems ---- */

/* Causes come before their effects. A fix for a wide outage often ends the other problems, too. */
static int by_urgency(const struct open_problem *a, const struct open_problem *b)
{
	int order = ORDER(a->fault->ncauses > 0, b->fault->ncauses > 0);

	order = order_by(order, ORDER(a->service, b->service));
	order = order_by(
		order, ORDER(a->fault->ailment != AILMENT_OUTAGE, b->fault->ailment != AILMENT_OUTAGE));
	order = order_by(order, ORDER(a->fault->limit, b->fault->limit));
	/* the other service can make way, and would take the room that this one needs */
	order = order_by(order, ORDER(fault_is_apart(a->fault), fault_is_apart(b->fault)));
	order = order_by(order, ORDER(a->fault->level, b->fault->level));
	return order_by(order, ORDER(a->key, b->key));
}

/* Returns NULL unless the problem is wanted in this round. */
static struct goal *wanted_goal(const struct planning *p, const struct open_problem *problem,
                                bool for_notes)
{
	struct goal *goal = problem->fault ? planning_goal(p, problem->key) : NULL;

	if (!goal || !goal->is_wanted || (problem->severity == SEVERITY_NOTE) != for_notes)
		return NULL;
	return goal;
}

static const struct open_problem *next_problem(const struct plan_search *s, bool for_notes)
{
	const struct open_problem *next = NULL;

	work_count(WORK_ITEM, s->adviser->unchanged->problems.len);
	VEC_EACH(problem, &s->adviser->unchanged->problems) {
		const struct goal *goal = wanted_goal(s->p, problem, for_notes);

		if (!goal || goal->attempts == MAX_ATTEMPTS)
			continue;
		if (goal->attempts && goal->changes_seen == s->nchanges[problem->service])
			continue;
		if (!next || by_urgency(problem, next) < 0)
			next = problem;
	}
	return next;
}

static void fix_problems(struct plan_search *s, bool for_notes)
{
	struct adviser *adviser = s->adviser;
	const struct open_problem *problem;

	while (!adviser_must_stop(adviser) && (problem = next_problem(s, for_notes))) {
		struct goal *goal = planning_goal(s->p, problem->key);

		goal->attempts++;
		goal->changes_seen = s->nchanges[problem->service];
		fix_problem(s, goal, problem);
		goal->ran_out = adviser_ran_out(adviser);
	}
}

/* ---- what is lacking for the rest ---- */

static struct lacking_domains lacking_for_demand(struct plan_search *s,
                                                 const struct fix_question *q)
{
	const uint32_t i = table_find_or_add(&s->lacking_index, key_of_demand(q->demand),
	                                     (uint32_t)s->lacking.len);

	if (i == s->lacking.len)
		vec_push(&s->lacking, find_lacking_domains(s->adviser, q));
	return s->lacking.at[i];
}

static void find_lack(struct plan_search *s, struct goal *goal, const struct open_problem *problem)
{
	struct fix_question q = {.service = problem->service, .problem = problem};
	struct demand demand;

	if (!problem->fault->ncauses)
		goal->lacking = find_lacking_domains(s->adviser, &q);
	ARRAY_EACH(cause, problem->fault->causes, problem->fault->ncauses) {
		if (is_added_by_advice(s->adviser, cause->service))
			continue;
		q = question_for_cause(s->adviser, problem, cause, &demand);
		if (q.demand && !goal->lacking.count)
			goal->lacking = lacking_for_demand(s, &q);
	}
	if (goal->lacking.count || problem->severity == SEVERITY_NOTE || adviser_ran_out(s->adviser))
		return;
	goal->lacking.service = q.service;
	goal->lacks = describe_lack(s->adviser, q.service, problem->fault);
}

static void find_lacks(struct plan_search *s, bool for_notes)
{
	VEC_EACH(problem, &s->adviser->unchanged->problems) {
		struct goal *goal = wanted_goal(s->p, problem, for_notes);

		if (!goal || !goal->problem || goal->lacks || goal->lacking.count)
			continue;
		if (goal->attempts && !adviser_must_stop(s->adviser))
			find_lack(s, goal, problem);
		goal->ran_out |= !goal->attempts || adviser_ran_out(s->adviser);
	}
}

/* ---- the search ---- */

/* If the steps so far do harm in the adviser's state, they are left out. */
static void adopt_earlier_steps(struct planning *p)
{
	const struct trial *t = plan_try(p->plan, p->adviser, NULL);

	if (t && adviser_advance(p->adviser, t))
		update_goals(p);
	else
		plan_release(p->plan);
	p->first_step = p->plan->steps.len;
}

/* The goals of such a step then depend on later ones. */
static void drop_needless_steps(struct planning *p)
{
	CLEANUP(free_pointer)
	bool *is_needed = plan_find_needed_steps(p->plan, p->adviser, p->first_step, p->nrequired);

	for (size_t i = p->first_step; i < p->nrequired; i++) {
		if (is_needed[i])
			continue;
		advice_draft_release(&p->plan->steps.at[i].draft);
		p->plan->steps.at[i].draft = (struct advice_draft){0};
		VEC_EACH(goal, &p->goals)
			if ((*goal)->nsteps > i)
				(*goal)->nsteps = MAX((*goal)->nsteps, p->nrequired);
	}
}

void planning_search(struct planning *p, const edit_list *moves)
{
	struct adviser *adviser = p->adviser;
	struct plan_search s = {.p = p, .adviser = adviser};

	s.nchanges = xcalloc(2ul * adviser->m->nservices + 1,
	                     sizeof(*s.nchanges)); /* with coordinators */
	adopt_earlier_steps(p);
	adopt_first_moves(p, moves);
	adviser_begin_stage(adviser);
	fix_problems(&s, false);
	find_lacks(&s, false);
	p->nrequired = p->plan->steps.len;
	p->after = adviser->unchanged;
	fix_problems(&s, true);
	find_lacks(&s, true);
	adviser_rewind(adviser);
	drop_needless_steps(p);
	table_release(&s.hopeless);
	table_release(&s.lacking_index);
	free_all(s.nchanges, s.lacking.at);
}
