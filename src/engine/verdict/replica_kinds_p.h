/* replica_kinds - the rules behind engine/shortcuts.h, for the state of one shard */
#ifndef ENGINE_VERDICT_REPLICA_KINDS_P_H
#define ENGINE_VERDICT_REPLICA_KINDS_P_H

#include "engine/verdict/step_p.h"
#include "model/behavior.h"

/*
 * These return the ways in which more failures can leave a shard better off. `roles` has the bit 1
 * << enum role of each replica.
 */
recovery_set recoveries_with_roles(const struct semantics *sem, unsigned roles);
recovery_set recoveries_of_shard(const struct shard_state *state);

/* What must not depend on which replica of a kind fails. */
enum likeness {
	SAME_OUTCOME, /* the outcome of the step in which it fails */
	SAME_FUTURE,  /* also its status, and what the shard does afterward */
};

/* Packs all that a state says about a replica, except where it is and whether it leads. */
static inline uint64_t replica_traits(const struct shard_state *state, uint16_t replica)
{
	uint64_t traits = state->class->roles[replica];

	traits = traits << 8 | state->config.members[replica];
	traits = traits << 8 | state->faults[replica];
	traits = traits << 8 | (state->unready ? state->unready[replica] : 0);
	return traits << 16 | (state->notes ? state->notes[replica] : 0);
}

/*
 * Returns whether the order of the replicas or their history can decide more than who leads. Then
 * no two are interchangeable. The sides of a partition aren't considered.
 */
bool order_matters(const struct shard_state *state, enum likeness likeness);
/* Returns a number that interchangeable replicas share. Not valid if order_matters(). */
uint64_t replica_kind(const struct shard_state *state, uint16_t replica, enum likeness likeness);

#endif
