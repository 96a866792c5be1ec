/* uncovered - the harm in a simulated state, and the `survive` that would forbid it */
#ifndef ANALYSIS_SURVIVE_UNCOVERED_H
#define ANALYSIS_SURVIVE_UNCOVERED_H

#include "engine/state.h"

struct uncovered_harm {
	uint32_t service;
	enum target target; /* the first one that it misses */
	bool is_covered;    /* its `survive` has these failures, or larger ones */
	/* the requirement to add: "az", "2 rack". NULL if failing the same domains does no such harm */
	const char *survive;
};
typedef VEC(struct uncovered_harm) uncovered_harms;

/*
 * Lists the services that are harmed in `now` but not in `before`, an earlier state of it, or are
 * in doubt. Domains that are shut down or cut off count as failed. Failures are tried on `before`.
 * The texts belong to the arena.
 */
void find_uncovered_harms(struct state *before, const struct state *now, struct arena *arena,
                          uncovered_harms *ret);

#endif
