/* kubernetes_masks - hides all words of a container that don't show its system */
#ifndef IMPORT_READERS_KUBERNETES_MASKS_P_H
#define IMPORT_READERS_KUBERNETES_MASKS_P_H

#include "kubernetes/pods/pod_system.h"

#define MASK "***"

/* What the containers of a pod have shown so far. Not every reader knows its claims. */
struct masked_pod {
	struct pod_system with_claims, without_claims;
};

static inline struct masked_pod masked_pod_of(struct text_array claims)
{
	return (struct masked_pod){.with_claims.claims = claims};
}

/*
 * Replaces the words and variables of the pod's next container by ones that show the same, in which
 * MASK stands for all that isn't needed. Removes variables with nothing else in them, and the words
 * if none is needed. The new texts are in the arena.
 */
void mask_container(struct masked_pod *pod, struct container *c, struct arena *arena);

#endif
