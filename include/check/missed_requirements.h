/* missed_requirements - the errors of `check` about requirements, which the explorer lists. */
#ifndef CHECK_MISSED_REQUIREMENTS_H
#define CHECK_MISSED_REQUIREMENTS_H

#include "analysis/analysis.h"
#include "base/diag.h"

/* Returns whether a finding is a missed requirement: FL1xx to FL3xx, except for warnings. */
bool finding_is_missed_requirement(const struct diag *d);
/* Returns whether a finding leaves a requirement open, and only its own hint settles that. */
bool finding_is_doubt(const struct diag *d);
/* Returns whether it is such a doubt about a setting or a power feed that the file has. */
bool finding_is_known_danger(const struct diag *d);
/* Returns a key that is equal for the findings about one requirement of a service. */
uint64_t requirement_of_finding(const struct diag *d);
/* Returns a key that is equal for the same problem in an edited placement. */
uint64_t key_of_finding(const struct diag *d);
/*
 * Checks the healthy state, and lists the missed requirements in `ret`, sorted. Calls
 * suppress(with, ret) to remove the findings that the user ignores. `suppress` can't be NULL.
 */
void check_missed_requirements(struct engine *e, void (*suppress)(void *with, struct diag_list *dl),
                               void *with, struct diag_list *ret);

/*
 * Like check_model() with CHECK_MERGED, but runs the rules for services only on those that are set
 * in `only`, [nservices]. NULL selects all. Rules for the whole file always run.
 */
void check_services(struct analysis *a, const bool *only, struct diag_list *diags);
/* The same with CHECK_MEASURED. */
void check_measure_services(struct analysis *a, const bool *only, struct diag_list *diags);

#endif
