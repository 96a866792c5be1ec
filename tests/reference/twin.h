/*
 * twin - a second implementation of the engine, slow and simple, to compare results with
 *
 * It implements each definition literally. Each step looks at all replicas of a shard and at all
 * subsets of the in-sync replicas, and nothing is cached. It shares no code with the engine and
 * supports shards of up to TWIN_MAX_REPLICAS replicas.
 *
 *	struct twin *t = twin_new(model);
 *	twin_step(t, &steps.at[0]);
 *	struct outcome o = twin_outcome(t, 0);
 *	twin_undo(t);
 *	twin_free(t);
 */
#ifndef TESTS_TWIN_H
#define TESTS_TWIN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/outcome.h"
#include "engine/repair/repair.h"
#include "model/scenario.h"
#include "model/service.h"
#include "model/topology.h"
#include "reference/shard_memory.h"

#define TWIN_MAX_REPLICAS 20u

struct twin;

struct twin *twin_new(const struct model *m); /* starts in the healthy state; borrows the model */
void twin_free(struct twin *t);

/* Discards undone steps. */
void twin_step(struct twin *t, const struct step *step);
bool twin_undo(struct twin *t); /* false at the start */
bool twin_redo(struct twin *t); /* false at the end */
const struct model *twin_model(const struct twin *t); /* with the current members */
struct outcome twin_outcome(const struct twin *t, uint32_t shard);
struct shard_memory twin_memory(const struct twin *t, uint32_t shard);
/*
 * Returns the side of a split brain that a replica writes with. Side 1 is the reported one, and 0
 * means none.
 */
uint32_t twin_side(const struct twin *t, uint32_t shard, uint32_t replica);

/* Returns what a `repair` in the last step replaced and what not, as in struct repair_result. */
const struct lost_replica *twin_lost_replicas(const struct twin *t, uint32_t *ret_n);
uint64_t twin_used(const struct twin *t, domain_id d); /* the bytes on a machine */

/*
 * Returns whether the target is broken. Writes are if they are `no`, reads if they are `no` or
 * `stale`, and data if it isn't `safe`.
 */
bool twin_broken(const struct outcome *o, enum target target);
/* Returns the same as analysis/survive/survive.h, but tries every set of domains of the level. */
int32_t twin_tolerance(const struct model *m, uint32_t service, enum target target, unsigned level);

#endif
