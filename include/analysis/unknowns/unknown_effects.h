/* unknown_effects - whether an unknown changes a service, and how much worse that makes a shard */
#ifndef ANALYSIS_UNKNOWNS_UNKNOWN_EFFECTS_H
#define ANALYSIS_UNKNOWNS_UNKNOWN_EFFECTS_H

#include "engine/state.h"
#include "model/unknowns.h"

/* Returns whether the interpretation of an unknown is about its service, and not about steps. */
bool unknown_changes_service(const struct unknown *u);
/*
 * Returns how much worse a shard of a service is under an unknown (`then`) than as stated, or 0.
 * `pause` is the longest accepted one.
 */
int unknown_worsens(const struct unknown *u, const struct model *m, uint32_t service,
                    const struct outcome *is, const struct outcome *then, duration pause);

#endif
