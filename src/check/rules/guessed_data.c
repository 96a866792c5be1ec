/* guessed_data - reports requirements on data that only hold if a service has none, FL430 */
#include <string.h>

#include "base/messages.h"
#include "check/check_p.h"
#include "model/service.h"
#include "words/phrases.h"

/* Returns whether a service, or one that it needs while it runs, has data. */
static bool reaches_data(const struct model *m, uint32_t service)
{
	CLEANUP(free_pointer) bool *seen = xcalloc(m->nservices, sizeof(*seen));
	CLEANUP(vec_release) VEC(uint32_t) open = {0};

	vec_push(&open, service);
	for (size_t i = 0; i < open.len; i++) {
		const struct service *sv = &m->services[open.at[i]];

		if (semantics_have_state(&sv->sem) && sv->purpose == PURPOSE_DATA)
			return true;
		ARRAY_EACH(need, sv->needs, sv->nneeds) {
			if (seen[need->service] || need->mode == NEED_START)
				continue;
			seen[need->service] = true;
			vec_push(&open, need->service);
		}
	}
	return false;
}

/* Returns whether a requirement shows that the file's author expects the service to have data. */
static bool expects_data(const struct check *c, const struct survive_requirement *requirement)
{
	if (c->sv->may_lose == DURATION_NONE && !c->sv->rpo.set)
		return false;
	if (requirement->targets[TARGET_DATA] && !requirement->targets[TARGET_WRITES])
		return true;
	return (c->sv->rpo.set || c->sv->may_lose_pos.line) &&
	       service_has_role(c->m, c->sv, ROLE_BACKUP);
}

static void report_guess(const struct check *c, const struct survive_requirement *requirement)
{
	CLEANUP(finding_text_release) struct finding_text w = {.requirement = "survive"};

	sb_add_phrase(&w.message, c->m, "can't tell whether '{name %u}' keeps its data", c->sv->name);
	sb_add(&w.why, "its system usually has no data of its own, and it needs no storage");
	sb_add(&w.hint, "if the data is on its server, write 'system: single'; otherwise, add its "
	                "storage to 'needs'");
	sb_add(&w.alternative, "if it has no data, write 'system: stateless'");
	identify(c, &w, ID_REQUIREMENT_IN_DOUBT, requirement->text, "stateless");
	report_text(c, "FL430", requirement->pos, NULL, &w);
}

bool doubt_guessed_data(const struct check *c)
{
	const struct survive_requirement *first = NULL;

	if (!c->sv->is_stateless_by_name)
		return false;
	ARRAY_EACH(requirement, c->sv->survive, c->sv->nsurvive) {
		if (!expects_data(c, requirement) || reaches_data(c->m, c->service))
			continue;
		set_result(c, survive_item(c, requirement), REQUIREMENT_UNCERTAIN, "it may have data");
		first = first ? first : requirement;
	}
	if (first)
		report_guess(c, first);
	return first;
}
