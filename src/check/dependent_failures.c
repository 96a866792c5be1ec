/* dependent_failures - checks a limit of a service with the failures that its dependents require */
#include "analysis/survive/needs.h"
#include "check/check_p.h"
#include "words/phrases.h"

/* Returns [nservices], to be freed: the services that need this one, directly or not. */
static bool *find_dependents_of_service(const struct check *c)
{
	bool *depends = xcalloc(c->m->nservices, sizeof(*depends));

	depends[c->service] = true;
	ARRAY_EACH(service, engine_service_order(c->engine), c->m->nservices)
		depends[*service] |= needs_any(&c->m->services[*service], depends);
	depends[c->service] = false;
	return depends;
}

static bool holds_limit(const struct check *c, struct survive_requirement failures,
                        const struct time_requirement *limit, bool is_loss)
{
	failures.min_replicas = 0; /* which is about the shards of the dependent */
	*(is_loss ? &failures.rpo : &failures.rto) = *limit;
	return analysis_meets_limit(c->a, c->service, &failures, is_loss, NULL);
}

bool is_limit_met_for_dependents(const struct check *c, const struct time_requirement *limit,
                                 bool is_loss, struct finding_text *w)
{
	CLEANUP(free_pointer) bool *depends = find_dependents_of_service(c);
	bool is_checked = false;

	for (uint32_t v = 0; v < c->m->nservices; v++) {
		const struct service *sv = &c->m->services[v];

		ARRAY_EACH(requirement, sv->survive, depends[v] ? sv->nsurvive : 0) {
			is_checked = true;
			if (holds_limit(c, *requirement, limit, is_loss))
				continue;
			sb_add_phrase(&w->further_why, c->m,
			              "{service %u} must survive '{text %s}', which can exceed this limit", v,
			              requirement->text);
			return false;
		}
	}
	return is_checked;
}
