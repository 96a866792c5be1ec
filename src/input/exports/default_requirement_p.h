/* default_requirement - chooses the `survive` requirement of imported services */
#ifndef INPUT_EXPORTS_DEFAULT_REQUIREMENT_P_H
#define INPUT_EXPORTS_DEFAULT_REQUIREMENT_P_H

#include "import/inventory/inventory.h"

/* Returns NULL if the level exists, or else an error message. */
const char *check_requirement_level(struct inventory *inv, const char *level);

/*
 * Adds `survive` to each service that has a shard with at least two replicas. Uses `level`, or if
 * it is NULL, the widest level with at least three domains. `refers`: the file will refer to the
 * exports, whose shards can change. If there is no such level, only sets inv->no_requirement.
 */
void add_default_requirements(struct inventory *inv, const char *level, bool refers);

#endif
