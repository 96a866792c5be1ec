/* result_findings - finds the finding that states the result of a requirement */
#include "check/result_findings.h"

#include <string.h>

#include "base/text.h"
#include "check/missed_requirements.h"
#include "model/service.h"

enum requirement_status status_of_finding(const struct diag *d)
{
	if (finding_is_missed_requirement(d) && !d->is_undecided)
		return REQUIREMENT_MISSED;
	if (d->severity > SEVERITY_NOTE || d->is_undecided)
		return REQUIREMENT_UNCERTAIN;
	return strcmp(d->code, "FL106") ? REQUIREMENT_MET : REQUIREMENT_TRUSTED;
}

const struct survive_requirement *failure_of_result(const struct service *sv,
                                                    const struct requirement_result *r)
{
	const uint32_t nth = r->item - service_count_anti_affinity(sv);

	return nth < sv->nsurvive ? &sv->survive[nth] : NULL;
}

static bool is_failure_of(const struct service *sv, const char *requirement)
{
	ARRAY_EACH(failure, sv->survive, sv->nsurvive)
		if (!strcmp(failure->text, requirement))
			return true;
	return false;
}

/* A finding names "rpo", "rto", or such a limit "for" one failure. */
static bool is_time_limit(const char *requirement)
{
	return !strncmp(requirement, "rpo", strlen("rpo")) ||
	       !strncmp(requirement, "rto", strlen("rto"));
}

bool finding_states_result(const struct service *sv, const struct diag *d,
                           const struct requirement_result *r, enum requirement_status status)
{
	const struct survive_requirement *failure = failure_of_result(sv, r);

	if (status_of_finding(d) != status)
		return false;
	if (!failure)
		return !is_failure_of(sv, d->requirement) &&
		       !(sv->nsurvive && is_time_limit(d->requirement));
	return !strcmp(d->requirement, failure->text) ||
	       (r->of_limits == status && is_time_limit(d->requirement));
}

/* ---- the findings of a file ---- */

/* Returns whether results with this status can rest on a finding. */
static bool can_state(const struct diag *d, enum requirement_status status)
{
	if (text_is_any_of(d->code, "FL203", "FL205", "FL404")) /* they also leave others unchecked */
		return true;
	if (text_is_any_of(d->code, "FL206", "FL314")) /* warnings, but certain */
		return status == REQUIREMENT_MISSED;
	return status_of_finding(d) == status;
}

void result_findings_add(struct result_findings *f, const struct diag *d)
{
	for (int status = REQUIREMENT_UNCERTAIN; status <= REQUIREMENT_MISSED; status++) {
		if (!can_state(d, status))
			continue;
		table_add(&f->by_service, hash_text(status, d->service), (uint32_t)f->all.len);
		vec_push(&f->all, d);
	}
}

void result_findings_release(struct result_findings *f)
{
	vec_free(&f->all);
	table_release(&f->by_service);
}

/*
 * Returns whether a finding about a service and with the status of a result covers that. Each miss
 * has a finding of its own, but one doubt stands for all that have its cause.
 */
static bool covers_result(const struct model *m, const struct diag *d,
                          const struct requirement_result *r)
{
	const struct service *sv = &m->services[r->service];
	const struct survive_requirement *failure = failure_of_result(sv, r);

	if (r->status != REQUIREMENT_MISSED || !d->requirement)
		return true;
	if (failure)
		return !strcmp(d->requirement, failure->text);
	return (d->code[2] == '1') == (r->item < service_count_anti_affinity(sv));
}

const struct diag *result_findings_find(const struct result_findings *f, const struct model *m,
                                        const struct requirement_result *r)
{
	const char *const subjects[] = {str_text(m->strings, m->services[r->service].name),
	                                str_text(m->strings, m->services[r->reported_for].name), NULL};
	const struct diag *gravest = NULL;

	ARRAY_EACH(subject, subjects, COUNT_OF(subjects))
		TABLE_EACH(at, &f->by_service, hash_text(r->status, *subject)) {
			const struct diag *d = f->all.at[table_value(&f->by_service, at)];

			if (covers_result(m, d, r) && (!gravest || d->severity > gravest->severity))
				gravest = d;
		}
	return gravest;
}
