/* partition_sides - numbers the sides of a network partition. */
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
