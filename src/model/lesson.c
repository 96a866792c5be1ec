/* lesson - facts about the lesson of a file. */
#include "model/lesson.h"
#include "model/service.h"

bool step_only_repairs(const struct step *step)
{
	ARRAY_EACH(a, step->actions, step->nactions)
		if (a->verb != VERB_HEAL && a->verb != VERB_JOIN)
			return false;
	return true;
}

bool lesson_has_writes(const struct model *m)
{
	ARRAY_EACH(slide, m->lesson, m->nlesson)
		if (slide->writes)
			return true;
	return false;
}

static bool is_needed(const struct model *m, uint32_t service)
{
	ARRAY_EACH(sv, m->services, m->nservices)
		if (service_needs(sv, service))
			return true;
	return false;
}

bool lesson_asks_about(const struct model *m, uint32_t service)
{
	const struct service *sv = &m->services[service];

	if (!sv->nshards || service_is_part(sv))
		return false;
	return sv->purpose != PURPOSE_CONTROL || !is_needed(m, service);
}
