/* fix_questions - which service has to change for a problem, and what it must then meet */
#include "advice/adviser_p.h"

bool has_own_quorum(const struct model *m, const struct service *sv)
{
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (m->services[need->service].quorum_name && need->mode != NEED_START &&
		    !need_is_storage(sv, need))
			return true;
	return false;
}

bool is_own_error(const struct open_problem *p, const struct fix_question *q)
{
	return p->service == q->service && p->is_objection == q->problem->is_objection &&
	       p->severity == SEVERITY_ERROR && p->fault && !p->fault->ncauses;
}

static bool misses_requirement(const struct adviser *adviser, const struct fix_question *q,
                               uint32_t requirement, enum ailment ailment)
{
	VEC_EACH(p, &adviser->unchanged->problems)
		if (is_own_error(p, q) && p->fault->requirement == requirement &&
		    p->fault->ailment == ailment)
			return q->demand || q->problem->fault->requirement != requirement ||
			       q->problem->fault->ailment != ailment;
	return false;
}

struct apart_requirement apart_rule_at_stake(const struct fix_question *q)
{
	const struct fault *fault = q->problem->fault;

	return q->service == fault->service ? fault->apart :
	                                      apart_reversed(&fault->apart, fault->service);
}

struct service with_requirements_at_stake(struct adviser *adviser, const struct fix_question *q,
                                          bool is_modest)
{
	const struct service *own = &adviser->m->services[q->service];
	const struct apart_requirement apart = apart_rule_at_stake(q);
	struct service sv = *own;

	if (is_modest || (apart.level && q->service != q->problem->service)) {
		sv.apart = arena_copy(&adviser->arena, &apart, sizeof(apart));
		sv.napart = apart.level != 0;
	}
	sv.survive = arena_alloc(&adviser->arena, (own->nsurvive + 1ul) * sizeof(*sv.survive));
	for (uint32_t i = 0; i < own->nsurvive; i++) {
		bool *targets = sv.survive[i].targets;

		sv.survive[i] = own->survive[i];
		if (is_modest && misses_requirement(adviser, q, i, AILMENT_OUTAGE))
			targets[TARGET_WRITES] = targets[TARGET_READS] = false;
		if (is_modest && misses_requirement(adviser, q, i, AILMENT_LOSS))
			targets[TARGET_DATA] = false;
	}
	if (q->demand) {
		struct survive_requirement *requirement = &sv.survive[sv.nsurvive++];

		*requirement = *q->demand->requirement;
		requirement->min_replicas = 0;
		for (enum target t = 0; t < TARGETS; t++)
			requirement->targets[t] = t == q->demand->target;
		requirement->targets[TARGET_READS] |= q->demand->includes_reads;
	}
	return sv;
}

bool has_other_misses(const struct adviser *adviser, const struct fix_question *q)
{
	const struct service *own = &adviser->m->services[q->service];

	for (uint32_t i = 0; i < own->nsurvive; i++)
		if (misses_requirement(adviser, q, i, AILMENT_OUTAGE) ||
		    misses_requirement(adviser, q, i, AILMENT_LOSS))
			return true;
	return own->napart > 0;
}

/* A finding only names the writes of a cause, although the service may need its reads as well. */
static bool passes_reads_to(const struct model *m, const struct fault *fault,
                            const struct fault_cause *cause)
{
	const struct service *sv = &m->services[fault->service];

	if (cause->target != TARGET_WRITES || !sv->survive[fault->requirement].targets[TARGET_READS])
		return false;
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (need->service == cause->service && need->mode == NEED_PASS)
			return true;
	return false;
}

struct fix_question question_for_cause(struct adviser *adviser, const struct open_problem *problem,
                                       const struct fault_cause *cause, struct demand *ret_demand)
{
	const struct fault *fault = problem->fault;
	struct fix_question q = {.service = service_owner(adviser->m, cause->service),
	                         .problem = problem};

	if (fault->requirement == NO_REQUIREMENT)
		return q;
	*ret_demand = (struct demand){q.service,
	                              &adviser->m->services[fault->service].survive[fault->requirement],
	                              cause->target, passes_reads_to(adviser->m, fault, cause)};
	if (!ret_demand->requirement->repairs && !meets_demand(adviser->analysis, ret_demand))
		q.demand = ret_demand;
	return q;
}

bool has_error_at_level(const struct adviser *adviser, const struct open_problem *like,
                        enum ailment ailment)
{
	VEC_EACH(p, &adviser->unchanged->problems)
		if (p->service == like->service && p->severity == SEVERITY_ERROR && p->fault &&
		    p->fault->ailment == ailment && p->fault->level == like->fault->level)
			return true;
	return false;
}
