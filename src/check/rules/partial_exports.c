/* partial_exports - decides whether what an export lacks could change a verdict, for FL099 */
#include <string.h>

#include "analysis/analysis.h"
#include "analysis/traffic/traffic.h"
#include "check/check_p.h"
#include "model/unknowns.h"

/* Returns for each service whether some requirement depends on its shards. The caller frees it. */
static bool *find_judged_services(const struct model *m)
{
	bool *is_judged = xcalloc(m->nservices + 1ul, sizeof(*is_judged));

	for (uint32_t v = 0; v < m->nservices; v++)
		is_judged[v] = service_has_requirement(&m->services[v]);
	services_mark_dependencies(m, is_judged);
	ARRAY_EACH(sv, m->services, m->nservices)
		ARRAY_EACH(rule, sv->apart, sv->napart)
			is_judged[rule->other] = true;
	return is_judged;
}

bool unseen_shards_may_miss(const struct model *m, const struct unknown *u)
{
	if (m->nrules || m->knows_load || model_sets_traffic(m)) /* these are about all services */
		return true;
	CLEANUP(free_pointer) bool *is_judged = find_judged_services(m);

	for (uint32_t v = 0; v < m->nservices; v++)
		if (is_judged[v] && (m->services[v].may_lack_shards || !unknown_pods(u)->is_of_from))
			return true;
	return false;
}

/*
 * Returns whether the check judges the present state of a cluster. It then fails for any shard that
 * has stopped, with or without a requirement.
 */
static bool judges_present_state(const struct check *c)
{
	return c->m->is_imported || analysis_start(c->a) ||
	       (c->results && c->results->is_of_present_state);
}

static bool could_change_verdict(const struct check *c, const struct unknown *u)
{
	if (u->is_assumed)
		return false;
	if (judges_present_state(c))
		return true;
	return unknown_row(u)->changes == CHANGES_SHARDS && unseen_shards_may_miss(c->m, u);
}

/* Returns the severity for an unknown of the exports. A model lacks those that aren't about it. */
static enum severity severity_of_gap(const struct check *c, const char *id)
{
	ARRAY_EACH(u, c->m->unknowns, c->m->nunknowns)
		if (!strcmp(u->id, id) && could_change_verdict(c, u))
			return SEVERITY_WARNING;
	return SEVERITY_NOTE;
}

void evaluate_partial_exports(const struct check *c)
{
	VEC_EACH(finding, &c->diags->all) {
		struct diag *d = *finding;

		if (!d->unknown || strcmp(d->code, "FL099") != 0)
			continue;
		diag_discount(c->diags, d->severity);
		d->severity = severity_of_gap(c, d->unknown);
		diag_count(c->diags, d->severity);
	}
}
