/* unknown_effects - whether an unknown changes a service, and how much worse that makes a shard */
#ifndef ANALYSIS_UNKNOWNS_UNKNOWN_EFFECTS_H
#define ANALYSIS_UNKNOWNS_UNKNOWN_EFFECTS_H

#include "engine/state.h"
#include "model/unknowns.h"

/* Returns whether the interpretation of an unknown is about its service, and not about steps. */
bool unknown_changes_service(const struct unknown *u);
static inline bool unknown_changes_model(const struct unknown *u)
{
	return unknown_changes_service(u) || u->interpretation == INTERPRET_APART;
}
/*
 * Returns how much worse a shard of a service is under an unknown (`then`) than as stated, or 0.
 * `pause` is the longest accepted one.
 */
int unknown_worsens(const struct unknown *u, const struct model *m, uint32_t service,
                    const struct outcome *is, const struct outcome *then, duration pause);
/*
 * Returns whether an assumption is about how a service is set up, in a way that no trial can rule
 * out. Every answer names it in which the service gets through the loss of a member.
 */
bool unknown_is_premise(const struct model *m, const struct unknown *u);

#endif
