/*
 * result_findings - which finding states the result of a requirement.
 *
 * A requirement stays missed if the user accepts its finding. This tells such a result from one
 * whose finding is still there.
 */
#ifndef CHECK_RESULT_FINDINGS_H
#define CHECK_RESULT_FINDINGS_H

#include "base/table.h"
#include "check/requirement_results.h"

/* Returns what a finding says about its requirement. Most notes say nothing. */
enum requirement_status status_of_finding(const struct diag *d);
/* Returns the failure in `survive` that a result of the service is about, or NULL. */
const struct survive_requirement *failure_of_result(const struct service *sv,
                                                    const struct requirement_result *r);
/* Returns whether a finding about a requirement of the service gives a result this status. */
bool finding_states_result(const struct service *sv, const struct diag *d,
                           const struct requirement_result *r, enum requirement_status status);

/* Findings that say that a requirement is missed or in doubt. They are borrowed. */
struct result_findings {
	VEC(const struct diag *) all;
	struct table by_service;
};

/* Adds a finding if it says that. */
void result_findings_add(struct result_findings *f, const struct diag *d);
void result_findings_release(struct result_findings *f);
/* Returns the gravest finding that states a result, or NULL. */
const struct diag *result_findings_find(const struct result_findings *f, const struct model *m,
                                        const struct requirement_result *r);

#endif
