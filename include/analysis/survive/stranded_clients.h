/* stranded_clients - failures that end a local quorum while the domain of its clients is up */
#ifndef ANALYSIS_SURVIVE_STRANDED_CLIENTS_H
#define ANALYSIS_SURVIVE_STRANDED_CLIENTS_H

#include "analysis/survive/needs.h"
#include "analysis/survive/survive.h"

/*
 * Sets only ret->partial_by, for a requirement that needs a simulation, which doesn't look at
 * single clients. Finds nothing if the shard stops anyway, or if a repair replaces its replicas.
 */
void analysis_find_stranded_clients(struct analysis *a, uint32_t class,
                                    const struct survive_requirement *requirement,
                                    struct survival *ret);

struct stranding {
	struct need_failure failure; /* its arrays are in the caller's arena */
	uint32_t shard;              /* the first one that loses a local quorum */
};

/* Simulates the failures of a requirement until some end a local quorum for the target. */
struct stranding simulate_stranding(struct analysis *a, uint32_t service, enum target target,
                                    const struct survive_requirement *requirement,
                                    struct arena *arena);
/*
 * The same where the service's own replicas don't show it, because a dependency in their domain can
 * stop them. Finds nothing unless requirement_protects_clients().
 */
struct stranding analysis_find_stranding_need(struct analysis *a, uint32_t service,
                                              enum target target,
                                              const struct survive_requirement *requirement,
                                              struct arena *arena);

#endif
