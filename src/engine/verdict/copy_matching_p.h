/*
 * copy_matching - gives each copy of a placement a machine of its kind, within the system's limits
 *
 * Domains are nested, so the sets of machines that the limits permit are a matroid. Giving each
 * copy its own machine is then a maximum flow from the kinds up the tree of domains, and one
 * shortest augmenting path adds a copy, or proves that there is no room for it.
 *
 * tests/unit/engine/test_copy_matching.c compares this with backtracking.
 */
#ifndef ENGINE_COPY_MATCHING_P_H
#define ENGINE_COPY_MATCHING_P_H

#include "engine/verdict/copies_p.h"

/* Adds a machine to a set if it fits, and if the set has no room for all copies yet. */
void copy_room_add(const struct kind_split *s, struct copy_room *room, uint16_t machine);
/*
 * `placed` has a machine for each of the first copies. Adds the next copy, and moves the others
 * within their `kinds` if that makes room. Returns false, and changes nothing, if there is none.
 */
bool copy_matching_extend(const struct kind_split *s, const uint8_t *kinds,
                          struct copy_room *placed);
/*
 * Gives each copy in turn the first machine that leaves room for the later ones. If not all copies
 * fit, the result has those before the first one that doesn't.
 */
struct copy_room copy_matching_find_first(const struct kind_split *s, const uint8_t *kinds);

#endif
