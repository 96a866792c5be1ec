/*
 * batches - plans maintenance: finds few batches of domains that can be drained one after another
 *
 * Each batch is drained as a whole and comes back before the next one. It passes the same test as
 * a drain in analysis/can/maintenance.h, at its turn and after its handovers, and its return stops
 * nothing. Batches with leaders come last.
 *
 * analysis_batches() takes a struct batches_question and fills a struct batches. The search is a
 * heuristic, so the result has a lower bound for the number of batches. Every batch in it has been
 * simulated.
 */
#ifndef ANALYSIS_BATCHES_BATCHES_H
#define ANALYSIS_BATCHES_BATCHES_H

#include "analysis/analysis.h"
#include "analysis/can/maintenance.h"

#define BATCH_TIGHTEST 3 /* shards listed for each batch */

struct batches_question {
	uint8_t level;              /* the level whose domains are drained, or LEVEL_SHARED */
	struct protection protects; /* which harm counts */
	duration pause;             /* longest accepted pause; DURATION_NONE: each service's own */
	uint32_t headroom;          /* further failures to allow for, up to MAINTENANCE_MAX_HEADROOM */
};

/* Returns a question for all domains of a level, with the defaults of `can`. */
static inline struct batches_question batches_default_question(uint8_t level)
{
	return (struct batches_question){level, {TARGETS, .service = NO_SERVICE}, DURATION_NONE, 0};
}

/* A shard with its scarcest resource while the batch is drained. */
struct low_headroom_shard {
	uint32_t shard;
	transition_id transition;
	uint32_t left, needed; /* votes, domains with enough votes, or replicas with the data */
};

/* Domains that can be drained together. The arrays are in batches.arena. */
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
	/* services with a shard that has no spare meanwhile, and services that stop and may do so */
	struct batch_services { const uint32_t *at; uint32_t n; } no_spare, stopped;
	const struct leader_handover *handovers; /* what an operator does first */
	uint32_t nhandovers;
};

/* When or why draining a batch does harm. */
enum drain_failure {
	LOST_NOTHING,
	LOST_AT_ONCE,     /* a shard is harmed while the batch is drained */
	LOST_TO_FAILURES, /* after further failures, which it would survive without the batch */
	LOST_ON_RETURN,   /* when the batch comes back */
	LOST_BEFORE,      /* a shard is broken already, and would lose another replica */
	LOST_TO_LOAD,     /* a machine would be overloaded */
	LOST_TO_BUDGET,   /* a disruption budget permits no eviction */
	LOST_UNCERTAIN,   /* only if an unknown turns out badly */
};

/* Why domains can't be drained. */
struct drain_loss {
	enum drain_failure when;
	/* the harmed shard that is the root cause; NO_SHARD if the loss isn't about a shard */
	uint32_t shard;
	enum shard_harm harm;
	transition_id transition; /* the shard's transition then, before any further failures */
	duration pause;           /* for HARM_PAUSE */
	domain_id machine;        /* for LOST_TO_LOAD */
	const struct unknown *unknown; /* for LOST_TO_BUDGET and LOST_UNCERTAIN */
	shard_flags missing; /* the step's LOSS_FLAGS, with those of its storage, unlike `transition` */
	bool loses_data;     /* the shard then lacks more data than its service accepts */
};

/* A domain that can't be drained, not even alone. */
struct undrainable {
	place_id place;
	struct drain_loss loss;
	/* it could be drained at the start, but not after the batches, which left something changed */
	bool after_others;
};

struct batches {
	struct arena arena;
	const struct batch *batches; /* in the order in which to drain them */
	uint32_t nbatches;
	const struct undrainable *undrainable; /* in file order */
	uint32_t nundrainable;
	const place_id *untried; /* if `undecided`: domains without a result */
	uint32_t nuntried;
	/* domains with a replica that are wider than the level, so that no batch has them */
	const place_id *too_wide;
	uint32_t ntoo_wide;
	uint32_t domains;         /* number of domains of the level */
	const place_id *down;     /* [down_at_start] domains that were down or drained at the start */
	uint32_t down_at_start;
	uint32_t networks;       /* shared domains that are networks; these can't be drained */
	uint32_t broken_already; /* shards that are broken at the start */
	uint32_t at_least;       /* lower bound for the number of batches */
	/*
	 * The shard that proves `at_least`. It has replicas on `domains` drainable domains, of which
	 * only `at_once` can be drained at the same time. NO_SHARD: no shard needs several batches.
	 */
	struct shard_bound { uint32_t shard, domains, at_once; } bound_shard;
	/* search limit reached: there may be fewer batches, or more drainable domains */
	bool undecided;
	unknown_list unknowns; /* one for each ID that made a batch smaller, or a domain undrainable */
	bool headroom_undecided; /* search limit reached: some further failures weren't tried */
	/* from advise_batches(): options with which more can be drained, or NULL */
	const struct advice *options;
	bool advice_ran_out; /* advise_batches() reached its work limit */
	uint64_t work;       /* what the plan took, by the work meter */
};

/* Finds batches that can be drained in the returned order, from the start state of the analysis. */
void analysis_batches(struct analysis *a, const struct batches_question *q, struct batches *ret);
void batches_release(struct batches *b);
/* Returns whether draining one of the undrainable domains may lose data, or we can't tell. */
bool batches_may_lose_data(const struct batches *b);

#endif
