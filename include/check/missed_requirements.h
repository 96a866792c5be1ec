/* missed_requirements - the errors of `check` about requirements, which the explorer lists. */
#ifndef CHECK_MISSED_REQUIREMENTS_H
#define CHECK_MISSED_REQUIREMENTS_H

#include "analysis/analysis.h"
#include "base/diag.h"

/* Returns whether a finding is one: FL1xx, FL2xx and FL3xx, except for warnings. */
bool finding_is_missed_requirement(const struct diag *d);
/* `suppress` removes the findings that the user ignores. */
void check_missed_requirements(struct engine *e, void (*suppress)(void *with, struct diag_list *dl),
                               void *with, struct diag_list *ret);

/* Like check_model() with CHECK_MERGED, for the whole file and the services in `only`, or all. */
void check_services(struct analysis *a, const bool *only, struct diag_list *diags);

#endif
