/* degraded_cluster - findings of a cluster that was exported with something down */
#ifndef PIPELINE_DEGRADED_CLUSTER_H
#define PIPELINE_DEGRADED_CLUSTER_H

#include "check/requirement_results.h"
#include "check/rule_list.h"
#include "output/export_status.h"

/*
 * Checks a cluster that was exported with something down. Adds the findings for its healthy state,
 * errors for shards that lost writes, reads or data, and warnings for requirements that are missed
 * only at the moment. `degraded` starts from the exported state, which `now` describes. `results`
 * must come from requirement_results_begin(), and gets the worse status of the two states.
 */
void check_degraded(struct analysis *healthy, struct analysis *degraded,
                    const struct export_status *now, enum check_detail detail,
                    struct diag_list *diags, struct requirement_results *results);

#endif
