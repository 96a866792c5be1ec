/*
 * next_failures - kills each place that can matter to some shards, one after the other.
 *
 * The kills are real steps, with dependencies, pairs and networks. Only the watched shards and the
 * services that they need are evaluated. The details of a shard, and "must stay up" and --headroom of
 * `can`, all come from here.
 *
 *	CLEANUP(next_failures_end) struct next_failures f;
 *
 *	next_failures_begin(&f, state, &watched, NULL);
 *	while (next_failures_advance(&f))
 *		look_at(f.place, f.then);
 */
#ifndef ANALYSIS_WHATIF_NEXT_FAILURES_H
#define ANALYSIS_WHATIF_NEXT_FAILURES_H

#include "analysis/analysis.h"
#include "engine/sweep.h"

typedef VEC(uint32_t) watched_shards; /* ascending */

struct next_failures {
	const struct state *now;  /* borrowed */
	place_id place;           /* the one that has been killed */
	const struct state *then; /* after that */
	watched_shards changed;   /* the watched shards that the kill can have changed, in any order */
	/* the caller can set these before the first kill */
	bool loses_drained;  /* each kill also takes all that is drained */
	bool uses_stand_ins; /* only outcomes are exact: see engine/stand_ins.h */
	/* private */
	struct kill_sweep {
		struct sweep sweep;
		place_list places; /* the one to kill, followed by those that are drained */
	} own, other;
	watched_shards followed;  /* in some kill */
	watched_shards dependent; /* those of them that a kill can harm from afar */
	watched_shards near;      /* those that the current kill can change; empty for all */
	bool *is_watched;         /* [nshards] */
	place_list places;
	size_t ntried;
};

/* Prepares to kill the places of some levels, or for NULL of all, in the order of the file. */
void next_failures_begin(struct next_failures *f, const struct state *now,
                         const watched_shards *watched, const struct level_set *levels);
/* Leaves all zeros, which it accepts, too. */
void next_failures_end(struct next_failures *f);
/* Undoes the last kill, and kills the next place. Returns false if there is none. */
bool next_failures_advance(struct next_failures *f);
/* Returns what the last kill has cost, in units of a work limit. */
uint64_t next_failures_work(const struct next_failures *f);
/*
 * Returns the result of the same kill in another state with the same members, such as the one
 * before a maintenance. Every call must have the same one.
 */
const struct state *next_failures_repeat_in(struct next_failures *f, const struct state *other);
/*
 * Returns the flags that the kill adds to a watched shard. If it adds one of STOP_FLAGS, the result
 * has all of them that then apply.
 */
shard_flags next_failures_harm(const struct next_failures *f, uint32_t shard);
/*
 * Appends the shards with a replica in a place, or on a wider domain around it, in any order and
 * with repeats. `only` is [nshards], or NULL for all.
 */
void list_shards_near(const struct model *m, place_id p, const bool *only, watched_shards *ret);

#endif
