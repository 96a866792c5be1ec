/*
 * cut_tally - counts how many shards each cut set breaks
 *
 * A million shards have millions of sets, so a set takes only as much room as the largest one
 * needs.
 */
#ifndef CMD_CUTS_CUT_TALLY_P_H
#define CMD_CUTS_CUT_TALLY_P_H

#include "analysis/survive/survive.h"
#include "base/mem.h"

#define MAX_TALLIED ((uint32_t)4 << 20) /* distinct sets */

/* Set `max`, and zero the rest. */
struct cut_tally {
	uint32_t max;   /* the most domains in a set */
	uint32_t nsets; /* distinct ones, numbered in the order of their first addition */
	bool too_many;  /* some sets were left out */
	/* for each set: its number of shards, and `max` domains, of which the unused ones are ROOT */
	VEC(uint32_t) words;
	uint32_t *slots; /* [nslots] a hash table with the number of each set plus 1 */
	uint32_t nslots; /* a power of two, or 0 */
};

struct tallied_set { struct cut_set set; uint32_t shards; };

/*
 * Counts one more shard for each of the sets. Leaves out new sets beyond MAX_TALLIED, and sets
 * `too_many`.
 */
void cut_tally_add(struct cut_tally *t, const struct cut_set *sets, size_t n);
/* Returns a set and its number of shards. `number` must be less than `nsets`. */
struct tallied_set cut_tally_at(const struct cut_tally *t, uint32_t number);
/*
 * Writes up to `most` sets, and returns their number. The smallest come first, then those with the
 * most shards, and then earlier ones.
 */
uint32_t cut_tally_top(const struct cut_tally *t, uint32_t most, struct tallied_set *ret);
void cut_tally_release(struct cut_tally *t);

#endif
