/* engine_memory - translates the engine's state of a shard, to compare it with the twin's */
#ifndef TESTS_ENGINE_MEMORY_H
#define TESTS_ENGINE_MEMORY_H

#include "engine/verdict/shard/shard_state_p.h"
#include "reference/shard_memory.h"

struct shard_memory memory_of_engine(const struct shard_state *c);

#endif
