/* budgets - finds the disruption budgets that hold up a drain */
#include "analysis/maintenance.h"
#include "analysis/maintenance/maintenance_p.h"

static bool drains_machine(const struct model *m, const struct step *step, domain_id machine)
{
	ARRAY_EACH(a, step->actions, step->nactions) {
		uint32_t n;
		const domain_id *domains = place_domains(m, &a->place, &n);

		ARRAY_EACH(drained, domains, n)
			if (a->verb == VERB_DRAIN && domain_contains(m, *drained, machine))
				return true;
	}
	return false;
}

static void list_exceeded_budgets(const struct model *m, const struct step *step, budget_list *ret)
{
	DOUBTS_EACH(d, m, NO_SERVICE) {
		struct exceeded_budget budget = {.doubt = d};

		if (d->reading != READING_BUDGET || d->is_assumed)
			continue;
		ARRAY_EACH(machine, d->machines, d->nmachines)
			budget.pods += drains_machine(m, step, *machine);
		if (budget.pods > d->spare)
			vec_push(ret, budget);
	}
}

bool exceeds_budget(const struct model *m, const struct step *step)
{
	CLEANUP(vec_release) budget_list budgets = {0};

	list_exceeded_budgets(m, step, &budgets);
	return budgets.len > 0;
}

static bool waits_for_room(const struct exceeded_budget *budget)
{
	return budget->doubt->spare && budget->doubt->is_movable;
}

void find_budgets(const struct maintenance *x, struct maintenance_answer *ret)
{
	CLEANUP(vec_release) budget_list budgets = {0};
	bool asks_for_room = false;

	list_exceeded_budgets(x->m, x->q->step, &budgets);
	VEC_EACH(budget, &budgets)
		asks_for_room |= waits_for_room(budget);
	const bool has_room = asks_for_room && x->q->has_room && x->q->has_room(x->q);

	VEC_EACH(budget, &budgets) {
		if (!budget->doubt->spare)
			vec_push(&ret->blocking, *budget);
		else if (has_room && waits_for_room(budget))
			vec_push(&ret->slowing, *budget);
		else
			vec_push(&ret->may_block, *budget);
	}
}
