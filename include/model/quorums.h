/* quorums - evaluates the quorum fields of a service for the replicas of a shard. */
#ifndef MODEL_QUORUMS_H
#define MODEL_QUORUMS_H

#include <string.h>

#include "model/formula.h"
#include "model/ids.h"
#include "model/semantics.h"

#define MAX_REBUILD 1000000u /* the largest value of the key `rebuild` */

/* An error in a field, with the text after its formulas were evaluated. */
struct quorum_error { enum quorum_field field; const char *text, *why; };

/*
 * Sets the quorums and `min_fragments` of `sem`, whose other fields must be set. Allocates texts in
 * `arena`. `counts` may be NULL if no text has a formula. Returns the number of errors, which it
 * writes to `ret`.
 */
uint32_t quorums_resolve(const struct model *m, const struct quorum_texts *texts,
                         const struct role_counts *counts, struct arena *arena,
                         struct semantics *sem, struct quorum_error ret[QUORUM_FIELDS]);

/*
 * Returns the semantics of a shard of the service with these `n` roles. New expressions are in the
 * arena. Returns sv->sem if the service has no formulas, or one is invalid for these roles.
 */
struct semantics semantics_with(const struct model *m, const struct service *sv,
                                const uint8_t *roles, uint32_t n, struct arena *arena);

#endif
