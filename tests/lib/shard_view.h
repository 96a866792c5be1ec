/* shard_view - asks the engine who serves and who copies from whom, but nothing about data */
#ifndef TESTS_SHARD_VIEW_H
#define TESTS_SHARD_VIEW_H

#include "engine/state.h"
#include "reference/writes.h"

/* Describes the first shard after the last step. It has at most WRITES_MAX_REPLICAS replicas. */
void shard_view_read(const struct state *s, struct shard_view *ret);
/* Returns a number that states share if the engine remembers the same about the first shard. */
uint32_t shard_view_state_number(const struct state *s);

#endif
