/* unlocated_failures - plays the required failures together with machines of unknown location */
#ifndef ANALYSIS_SURVIVE_UNLOCATED_FAILURES_H
#define ANALYSIS_SURVIVE_UNLOCATED_FAILURES_H

#include "analysis/unknowns/uncertain_requirements.h"

/*
 * Appends the requirements for which a failure is only fatal, or only exceeds `rpo` or `rto`, if it
 * also takes these machines, or replicas in a domain that is only a name.
 */
void list_missed_with_unlocated(struct analysis *a, uncertain_requirements *ret);

#endif
