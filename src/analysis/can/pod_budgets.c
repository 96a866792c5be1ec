/*
 * pod_budgets - finds what pods have against a step: disruption budgets, and last pods of workloads
 */
#include "analysis/can/maintenance.h"
#include "analysis/can/maintenance_p.h"
#include "analysis/unknowns/taken_machines.h"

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
	UNKNOWNS_EACH(u, m, NO_SERVICE) {
		struct exceeded_budget budget = {.unknown = u};

		if (!unknown_is_budget(u) || u->is_assumed)
			continue;
		ARRAY_EACH(machine, u->machines, u->nmachines)
			budget.pods += drains_machine(m, step, *machine);
		if (budget.pods > u->pods.spare)
			vec_push(ret, budget);
	}
}

/* Pods on machines that are down already count as lost, because nobody knows where they went. */
static void list_stopped_workloads(const struct maintenance *x, const struct step *step,
                                   budget_list *ret)
{
	UNKNOWNS_EACH(u, x->m, NO_SERVICE) {
		if (!unknown_guards_workload(u) || u->is_assumed)
			continue;
		const uint32_t taken = step_count_taken_pods(x->settled, step, u);
		uint32_t gone = 0;

		ARRAY_EACH(machine, u->machines, u->nmachines)
			gone += state_gone(x->settled, *machine) != 0;
		if (taken && taken + gone > u->pods.spare)
			vec_push(ret, (struct exceeded_budget){u, taken});
	}
}

bool is_held_up(const struct maintenance *x, const struct step *step)
{
	CLEANUP(vec_release) budget_list budgets = {0};

	list_exceeded_budgets(x->m, step, &budgets);
	list_stopped_workloads(x, step, &budgets);
	list_deciding_leaders(x, step, &budgets);
	return budgets.len > 0;
}

static bool waits_for_room(const struct exceeded_budget *budget)
{
	return budget->unknown->pods.spare && budget->unknown->pods.is_movable;
}

void find_budgets(const struct maintenance *x, struct maintenance_result *ret)
{
	CLEANUP(vec_release) budget_list budgets = {0};
	bool asks_for_room = false;

	list_exceeded_budgets(x->m, x->q->step, &budgets);
	VEC_EACH(budget, &budgets)
		asks_for_room |= waits_for_room(budget);
	const bool has_room = asks_for_room && x->q->has_room && x->q->has_room(x->q);

	VEC_EACH(budget, &budgets) {
		if (!budget->unknown->pods.spare)
			vec_push(&ret->blocking, *budget);
		else if (has_room && waits_for_room(budget))
			vec_push(&ret->slowing, *budget);
		else
			vec_push(&ret->may_block, *budget);
	}
	list_stopped_workloads(x, x->q->step, &ret->blocking);
	list_deciding_leaders(x, x->q->step, &ret->may_block);
}
