/* side_writes - the sides of a partition on which shards accept writes */
#ifndef ANALYSIS_WHATIF_SIDE_WRITES_H
#define ANALYSIS_WHATIF_SIDE_WRITES_H

#include "engine/state.h"

enum { MAX_LISTED_SIDES = 64 };

/* The clients of each side. `n` is 0 if there are no separate sides, or too many to list. */
struct side_clients {
	const uint16_t *sides;                /* see engine/network/partition_sides.h */
	domain_id machines[MAX_LISTED_SIDES]; /* one on each side, from side 1 on */
	unsigned n;
};

/* Borrows `sides`, which may be NULL. */
struct side_clients side_clients_of(const struct model *m, const uint16_t *sides);

/* Bit 0 is side 1. A side with both bits accepts only a part of its clients' writes. */
struct side_writes {
	uint64_t accepting, refusing;
	unsigned nsides;
};

/* Adds a shard to `sum`, which starts as all zeros. */
void side_writes_add_shard(struct side_writes *sum, const struct state *s,
                           const struct side_clients *clients, uint32_t shard);

static inline void side_writes_merge(struct side_writes *sum, struct side_writes more)
{
	sum->accepting |= more.accepting;
	sum->refusing |= more.refusing;
	sum->nsides = MAX(sum->nsides, more.nsides);
}

#endif
