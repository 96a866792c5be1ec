/* weakened_shards - the shards for which a maintenance can make the next failure worse */
#ifndef ANALYSIS_CAN_WEAKENED_SHARDS_H
#define ANALYSIS_CAN_WEAKENED_SHARDS_H

#include "analysis/whatif/next_failures.h"

/*
 * Lists the shards that the last step of `after` has changed, or has left with one supply of a
 * pair, and their dependents. Without `all_dependents`, it leaves out those that can only be harmed
 * together with a dependency.
 */
void list_weakened_shards(const struct state *before, const struct state *after,
                          bool all_dependents, watched_shards *ret);

#endif
