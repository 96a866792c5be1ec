/* any_suffice - whether it matters which replicas of a shard make up its quorum */
#ifndef ANALYSIS_WHATIF_ANY_SUFFICE_H
#define ANALYSIS_WHATIF_ANY_SUFFICE_H

#include "engine/state.h"

enum sufficiency {
	ANY_SUFFICE,
	SOME_FALL_SHORT,
	SUFFICIENCY_UNTRIED, /* there are too many choices */
};

/*
 * Tries each choice of `n` among the replicas of a shard whose machines are up: all others fail at
 * once, and the shard has to keep running. Its dependencies stay as they are.
 */
enum sufficiency find_sufficiency(const struct state *s, uint32_t shard, uint32_t n);

#endif
