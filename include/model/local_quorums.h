/*
 * local_quorums - ties the instances of a service to the local quorum of its dependency
 *
 * With LOCAL_QUORUM, a client only uses its own datacenter, whether or not its need has `in`.
 */
#ifndef MODEL_LOCAL_QUORUMS_H
#define MODEL_LOCAL_QUORUMS_H

#include <stdbool.h>
#include <stdint.h>

#include "model/ids.h"

struct model;

/* A search for members in several domains of a level. `first` begins as NO_DOMAIN. */
struct level_span {
	unsigned level;
	domain_id first;
};

/* Adds `n` members to the search. Returns whether it has succeeded. Backups don't count. */
bool level_span_add(struct level_span *span, const struct model *m, const domain_id *places,
                    const uint8_t *roles, uint32_t n);
/*
 * Gives each service the needs with NEED_FOR_LOCAL_QUORUM that its dependencies' quorums imply now,
 * instead of those that it has. The model must be sealed, and own its array of services.
 */
void model_tie_to_local_quorums(struct model *m);

#endif
