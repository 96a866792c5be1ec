/* start_circle - finds the circular dependency that keeps a shard from starting */
#include "analysis/reasons/reasons_p.h"

/* Returns whether no shard of the service provides what this dependency requires. */
static bool is_stopped(const struct state *s, uint32_t service, enum need_mode mode)
{
	struct summary all;
	const uint32_t *answers = mode == NEED_DOWN ? all.reads : all.writes;

	state_service_summary(s, service, &all);
	return !answers[AVAILABLE_YES] && !answers[AVAILABLE_PARTIAL];
}

/* Returns the first dependency that keeps the service from running, or NO_SERVICE. */
static uint32_t first_blocking_dependency(const struct state *s, uint32_t service)
{
	const struct service *sv = &engine_model(state_engine(s))->services[service];

	for (uint32_t i = 0; i < sv->nneeds; i++)
		if (sv->needs[i].mode != NEED_FREEZE && sv->needs[i].mode != NEED_NO_NEW_MEMBERS &&
		    is_stopped(s, sv->needs[i].service, sv->needs[i].mode))
			return sv->needs[i].service;
	return NO_SERVICE;
}

void reasons_for_start_circle(struct reason_list *list, const struct state *s)
{
	const struct model *m = list->why->model;
	CLEANUP(vec_release) VEC(uint32_t) circle = {0};
	uint32_t inside = model_service_of(m, list->why->shard);

	if (!list->why->outcome.starting || !is_stopped(s, inside, NEED_START))
		return;
	/* a chain that is longer than the list of services has entered a circle */
	for (uint32_t links = 0; links < m->nservices; links++) {
		inside = first_blocking_dependency(s, inside);
		if (inside == NO_SERVICE)
			return;
	}
	uint32_t first = inside, at = inside;

	do {
		at = first_blocking_dependency(s, at);
		first = MIN(first, at);
	} while (at != inside);
	at = first;
	do {
		vec_push(&circle, at);
		at = first_blocking_dependency(s, at);
	} while (at != first);
	add_reason(list, REASON_START_CIRCLE, .ids = circle.at, .nids = (uint32_t)circle.len);
	add_reason(list, REASON_START_ONE);
}
