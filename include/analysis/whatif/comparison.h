/* comparison - finds the shards that differ between two states, grouped by how they differ. */
#ifndef ANALYSIS_WHATIF_COMPARISON_H
#define ANALYSIS_WHATIF_COMPARISON_H

#include "base/table.h"
#include "engine/outcome.h"

#define DIFF_EXAMPLES 3

/* Shards of one service with the same outcome in state a, and the same one in state b. */
struct shard_diff {
	uint32_t service;
	struct outcome a, b;              /* with the leader of the first of these shards */
	bool is_cut_off[2];               /* in a and in b */
	bool moved;                       /* each of these shards has a different leader in b */
	uint32_t n, first[DIFF_EXAMPLES]; /* their number, and the first ones in file order */
};

struct comparison {
	const struct state *a, *b;
	uint32_t next;              /* next shard to compare */
	uint32_t n;                 /* shards found so far that differ */
	VEC(struct shard_diff) all; /* sorted at the end: worst outcome in b first, then worst in a */
	struct table index;         /* finds the entries of `all` */
};

/* Borrows the states. They must not change until the comparison is done. */
void comparison_begin(struct comparison *d, const struct state *a, const struct state *b);
/* Compares up to *budget shards and subtracts their number. Returns whether there are more. */
bool comparison_continue(struct comparison *d, uint32_t *budget);
void comparison_release(struct comparison *d);

/* Returns whether a shard has the same leader and outcome in both states. Ignores the reasons. */
bool comparison_shards_equal(const struct state *a, const struct state *b, uint32_t shard);

#endif
