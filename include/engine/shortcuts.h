/*
 * shortcuts - what a search may skip. A mistake here is a wrong yes, so no analysis decides it.
 *
 * There are two shortcuts. If replicas are interchangeable, a search tries only one of them. And if
 * more failures can't bring a shard back, every superset of a failure that breaks it also breaks
 * it.
 */
#ifndef ENGINE_SHORTCUTS_H
#define ENGINE_SHORTCUTS_H

#include "engine/evaluate.h"
#include "model/behavior.h"

/* ---- more failures that bring a shard back ---- */

/* The ways that work in the step of the failures, without an operator. */
#define RECOVERY_AT_ONCE (RECOVERY_PROMOTION | RECOVERY_ELECTION | RECOVERY_FALLBACK)

/* Returns whether a shard may recover in one of these ways after a transition. */
bool shortcuts_shard_may_recover(const struct engine *e, transition_id start, recovery_set ways);
/* The same for any shard of a service: in the healthy state, or after any steps. */
bool shortcuts_any_shard_may_recover(const struct model *m, uint32_t service, bool is_after_steps,
                                     recovery_set ways);

/* ---- interchangeable replicas ---- */

/*
 * Sets ret[replica] to the first replica of its kind: the outcome of the next step is the same
 * whichever of them fails. If quorums name levels, the caller must also compare their domains.
 * Returns whether any two are of one kind.
 */
bool shortcuts_replica_kinds(struct engine *e, uint32_t shard, transition_id start, uint16_t *ret);

#endif
