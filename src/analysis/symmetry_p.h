/*
 * symmetry - recognizes failures that a service and its dependencies can't tell apart
 *
 * Two failures are alike if a permutation of the topology turns one into the other, and maps each
 * replica to an interchangeable one. The key is the hash of a tree whose children have no order, as
 * in the isomorphism test of Aho, Hopcroft and Ullman.
 */
#ifndef ANALYSIS_SYMMETRY_P_H
#define ANALYSIS_SYMMETRY_P_H

#include "analysis/analysis_p.h"

struct symmetry {
	const struct model *m;
	uint32_t service;
	uint8_t widest; /* the widest level that matters; domains above it are left out */
	/* [domain] equal for subtrees that can be swapped; NULL before symmetry_begin() */
	uint64_t *shape;
};

/*
 * Prepares keys for one step from the start of the analysis. `service` can be NO_SERVICE for all.
 * `level` is the only one whose domains fail, or ANY_LEVEL.
 */
#define ANY_LEVEL 1u
void symmetry_begin(struct symmetry *y, struct analysis *a, uint32_t service, uint8_t level);
void symmetry_release(struct symmetry *y);
/* Returns a key for `n` failed places. Failures that are alike have the same key. */
uint64_t symmetry_key(const struct symmetry *y, const place_id *failed, size_t n);

#endif
