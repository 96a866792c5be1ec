/* cut_off_services - finds required failures that leave a service running behind a dead switch */
#ifndef ANALYSIS_SURVIVE_CUT_OFF_SERVICES_H
#define ANALYSIS_SURVIVE_CUT_OFF_SERVICES_H

#include "analysis/analysis.h"

/*
 * Returns a network whose failure, as a part of the requirement's, cuts a shard off; or NO_PLACE.
 */
place_id find_network_that_cuts_off(struct analysis *a, uint32_t service,
                                    const struct survive_requirement *requirement);

#endif
