/*
 * batches - plans maintenance: finds few batches of domains that can be drained one after another
 *
 * Each batch is drained as a whole and comes back before the next one. During all of this, every
 * shard keeps the requested target as fully as before. For example, a shard that accepted all
 * writes may not accept only a part of them, or accept them in fallback mode.
 *
 * With headroom, a batch may not make further failures worse. Failures of up to that many domains
 * must do no more harm than without the batch. Drained domains may fail, too.
 *
 * Shards that are broken at the start, or after a step without actions, don't count. The batches
 * are finally simulated on a state, and all shards are checked, also under the readings of doubts.
 */
#ifndef ANALYSIS_BATCHES_H
#define ANALYSIS_BATCHES_H

#include "analysis/analysis.h"
#include "analysis/doubts.h"

#define BATCHES_MAX_HEADROOM 8
#define BATCH_TIGHTEST 3 /* shards listed for each batch */

struct batches_question {
	uint8_t level;
	enum target keep;
	uint32_t headroom; /* further failures to survive, up to BATCHES_MAX_HEADROOM */
	bool partial;      /* accept that the target holds only for a part, or in fallback mode */
	uint32_t service;  /* only this service, or NO_SERVICE for all */
	/* don't drain domains with replicas of shards that are broken already */
	bool spares_broken;
};

/* A shard with its scarcest resource while the batch is drained. */
struct low_headroom_shard {
	uint32_t shard;
	transition_id transition;
	uint32_t left, needed; /* votes, domains with enough votes, or replicas with the data */
};

struct batch {
	const place_id *domains; /* in file order */
	uint32_t n;
	uint32_t shards;   /* shards with a replica in the batch */
	uint32_t as_tight; /* how many of these have as little headroom as tightest[0] */
	/* shards with the least headroom first, then in file order */
	struct low_headroom_shard tightest[BATCH_TIGHTEST];
	uint32_t ntightest;
	uint32_t unreadable; /* shards that accept writes meanwhile, but serve no reads */
	uint32_t paused; /* shards that pause writes, for example until a standby is promoted */
	duration pause;  /* longest of these pauses; DURATION_NONE: unknown */
};

/* When a shard loses the target. */
enum drain_failure {
	LOST_NOTHING,
	LOST_AT_ONCE,     /* while the batch is drained */
	LOST_TO_FAILURES, /* after further failures, which it would survive without the batch */
	LOST_ON_RETURN,   /* when the batch comes back */
	LOST_BEFORE,      /* before anything is drained: see spares_broken */
	LOST_IN_DOUBT,    /* not as stated, but under the reading of a doubt */
};

/* A domain that can't be drained, not even alone. */
struct undrainable {
	place_id place;
	uint32_t shard; /* first shard that loses the target */
	enum drain_failure when;
	transition_id transition; /* of the shard at that time, before any further failures */
	/* it could be drained at the start, but not after the batches, which left something changed */
	bool after_others;
	const struct doubt *doubt; /* for LOST_IN_DOUBT, which has no shard and no transition */
};

struct batches {
	struct arena arena;
	const struct batch *batches; /* in the order of the simulation: mostly by their first domains */
	uint32_t nbatches;
	const struct undrainable *undrainable; /* in file order */
	uint32_t nundrainable;
	const place_id *untried; /* if `undecided`: domains without a result */
	uint32_t nuntried;
	uint32_t domains;        /* all domains of the level */
	const place_id *down;     /* [down_at_start] domains that were down or drained at the start */
	uint32_t down_at_start;
	uint32_t networks;       /* shared domains that are networks; these can't be drained */
	uint32_t broken_already; /* shards that are ignored because they are broken at the start */
	uint32_t at_least;       /* lower bound for the number of batches */
	/*
	 * The shard that proves `at_least`. It has replicas on `domains` drainable domains, of which
	 * only `at_once` can be drained at the same time. NO_SHARD: no shard needs several batches.
	 */
	struct shard_bound { uint32_t shard, domains, at_once; } bound_shard;
	/* search limit reached: there may be fewer batches, or more drainable domains */
	bool undecided;
	doubt_list doubts; /* one for each ID that made a batch smaller, or a domain undrainable */
	uint32_t tried; /* headroom that was simulated with dependencies, for all combinations */
};

/* Finds batches that can be drained in the returned order, from the start state of the analysis. */
void analysis_batches(struct analysis *a, const struct batches_question *q, struct batches *ret);
void batches_release(struct batches *b);

#endif
