/*
 * partition_sides - numbers the sides of a network partition.
 *
 * This directory works out who reaches whom after `cut`, `isolate` or the failure of a network.
 * Inside the engine, domains that no cut separates form a *segment* (struct segments in state_p.h),
 * and dependencies are evaluated for each segment. Reaching is symmetric, but not transitive: after
 * `cut a b`, c still reaches both. A *side* is a group of segments that reach each other and
 * nothing else, so not every partition has sides.
 */
#ifndef ENGINE_NETWORK_PARTITION_SIDES_H
#define ENGINE_NETWORK_PARTITION_SIDES_H

#include "engine/state.h"

/*
 * Returns the side of each domain, [ndomains], from 1. It is 0 for a domain with machines on
 * several sides. The sides of the `n` domains in `first` get the first numbers, and the others
 * follow in the order of the file. The caller frees the array.
 *
 * Returns NULL if there are no sides: nothing is cut, or some machines reach two others that can't
 * reach each other.
 */
uint16_t *partition_sides_find(const struct state *s, const domain_id *first, size_t n);

#endif
