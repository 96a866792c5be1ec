/* criteria - the list of requirements by which a submission is graded. */
#include "exercises/assignment.h"

#include "words/phrases.h"
#include "words/requirement_words.h"

const struct exercise_service *assignment_service(const struct model *m, uint32_t service)
{
	ARRAY_EACH(assigned, m->exercise->services, m->exercise->nservices)
		if (assigned->service == service)
			return assigned;
	return NULL;
}

static void add_criteria(criterion_list *list, enum criterion_kind kind, uint32_t service,
                         uint32_t n)
{
	for (uint32_t i = 0; i < n; i++)
		vec_push(list, (struct criterion){.kind = kind, .service = service, .item = i});
}

void assignment_list_criteria(const struct model *m, criterion_list *ret)
{
	add_criteria(ret, CRITERION_MACHINES, NO_SERVICE, m->exercise->max_machines > 0);
	for (uint32_t s = 0, n = model_count_own_services(m); s < n; s++) {
		const struct exercise_service *assigned = assignment_service(m, s);

		add_criteria(ret, CRITERION_OF_SERVICE, s, requirements_of(m, s));
		if (!assigned)
			continue;
		add_criteria(ret, CRITERION_LATENCY, s, assigned->write_latency.set);
		add_criteria(ret, CRITERION_RUNS_AFTER, s, assigned->nruns_after);
	}
}

static void add_requirement_of_service(struct strbuf *sb, const struct model *m,
                                       const struct criterion *c)
{
	const struct service *sv = &m->services[c->service];
	struct service_requirement r = {.service = c->service, .item = c->item};
	const uint32_t first_failure = service_count_anti_affinity(sv);
	uint32_t first_time = first_failure + sv->nsurvive;

	if (c->item >= first_failure && c->item < first_time) {
		const bool *targets = sv->survive[c->item - first_failure].targets;

		sb_add_requirement(sb, m, r, REQUIREMENT_IF, NO_PLACE);
		sb_add_phrase(sb, m, "{service %u} ", c->service);
		sb_add_requirement(sb, m, r, REQUIREMENT_MUST, NO_PLACE);
		if (targets[TARGET_DATA] && (targets[TARGET_WRITES] || targets[TARGET_READS]))
			sb_add(sb, " and keep its data");
		return;
	}
	sb_add_phrase(sb, m, "{service %u} ", c->service);
	sb_add_requirement(sb, m, r, REQUIREMENT_MUST, NO_PLACE);
	if (c->item >= first_time)
		sb_add(sb, c->item == first_time && sv->rpo.set ? " (RPO)" : " (RTO)");
}

void sb_add_criterion(struct strbuf *sb, const struct model *m, const struct criterion *c)
{
	switch (c->kind) {
	case CRITERION_MACHINES:
		sb_add_phrase(sb, m, "use at most {count %u} [machine|machines]", m->exercise->max_machines);
		break;
	case CRITERION_OF_SERVICE:
		add_requirement_of_service(sb, m, c);
		break;
	case CRITERION_LATENCY:
		sb_add_phrase(sb, m, "a write to {service %u} must take at most {time %jd}", c->service,
		              assignment_service(m, c->service)->write_latency.limit);
		break;
	case CRITERION_RUNS_AFTER:
		sb_add_phrase(sb, m, "after '{text %s}', {service %u} must run without a split brain",
		              assignment_service(m, c->service)->runs_after[c->item].text, c->service);
		break;
	}
}
