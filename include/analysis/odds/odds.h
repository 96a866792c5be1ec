/*
 * odds - computes the probability that a shard is broken
 *
 * Create a struct odds for an analysis. Then odds_shard() answers for one shard, and odds_fleet()
 * for the fleet, which means all shards. Probabilities are from 0 to 1.
 *
 * Broken means that writes are `no`, reads are `no` or `stale`, or data is not `safe` if failed
 * domains never come back.
 *
 * Each domain, shared domain and the root fails independently. The probability is `down`, or mttr /
 * (mtbf + mttr), or 0. A domain's attributes override its level's one by one. A replica is up if
 * nothing above it has failed. All failures are one step from the start state.
 *
 * Results are exact if the number of combinations is within limits. Otherwise they are bounds, and
 * `exact` is false. Shards of a placement class only differ in their probabilities.
 */
#ifndef ANALYSIS_ODDS_ODDS_H
#define ANALYSIS_ODDS_ODDS_H

#include "analysis/analysis.h"

/* Returns the probability that a place itself is down, or 0 without attributes. */
double place_down_probability(const struct model *m, place_id p);
/* Returns whether any place has a probability above 0. */
bool model_has_failure_rates(const struct model *m);

struct odds; /* caches results for an analysis, which is borrowed */

/* Returns whether nothing ever fails, and every shard accepts writes and reads and has its data. */
bool odds_are_zero(const struct analysis *a);
/* Default seed of the simulations. The same seed gives the same results on every machine. */
#define ODDS_SEED 1
/* Borrows the analysis. `seed` is for simulated results. Free it with odds_free(). */
struct odds *odds_new(struct analysis *a, uint64_t seed);
/* Excludes parts (see service_is_part()) from odds_fleet(). They still affect their owners. */
void odds_leave_out_parts(struct odds *o);
/* Makes odds_fleet() settle for bounds on `any_shard`, which can save most of its time. */
void odds_only_bound_any(struct odds *o);
void odds_free(struct odds *o);

struct shard_odds {
	double broken[TARGETS];   /* the probability, or its upper bound */
	double at_least[TARGETS]; /* lower bound; equal to `broken` if exact */
	bool exact;
};
/* Computes the probability that a shard loses each target. Sampling may narrow inexact bounds. */
void odds_shard(struct odds *o, uint32_t shard, struct shard_odds *ret);

/* How much a place contributes to the probability that something is broken. */
struct importance {
	place_id place;
	double down;     /* probability that the place itself is down */
	/* Birnbaum's importance: the probability with the place down, minus that with it up */
	double birnbaum;
	/* part of the total that would disappear if the place never failed: down * birnbaum / total */
	double share;
};

/*
 * Returns the places that contribute to a shard's probability: by share, then by birnbaum, then in
 * byte order of their paths. The caller frees the array.
 */
struct importance *odds_causes(struct odds *o, uint32_t shard, enum target target, size_t *ret_n);

struct service_odds {
	uint32_t shards, bounds;  /* bounds: number of shards with bounds instead of exact results */
	double expected[TARGETS]; /* expected number of broken shards, or its upper bound */
	double expected_at_least[TARGETS];
	/* most likely to lose the requested target; other targets and file order break ties */
	uint32_t worst_shard;
	struct shard_odds worst;
};

/* Probability that any shard is broken. */
struct any_shard_odds {
	double at_least, most; /* lower and upper bound */
	/* simulated: the bounds are an interval with a confidence of ODDS_CONFIDENCE */
	bool exact, simulated;
};
#define ODDS_CONFIDENCE 0.99

struct fleet_odds {
	struct service_odds *services; /* [nservices] */
	uint32_t bounds; /* number of shards with bounds instead of exact results */
	double expected[TARGETS], expected_at_least[TARGETS];
	struct any_shard_odds any_shard[TARGETS];
	enum target target;
	/* shards that `importance` doesn't cover, because they have only bounds or take too long */
	uint32_t left_out;
	double covered_expected; /* expected number of broken shards among the others, for `target` */
	/* the places that contribute to `covered_expected` */
	struct importance *importance;
	size_t nimportance;
};

/* Gets the odds of one shard, which are only valid during the call. */
typedef void shard_odds_fn(void *context, uint32_t service, uint32_t shard,
                           const struct shard_odds *odds);
/*
 * Analyzes all shards. `target` selects the target for importance and worst shards. `visit` is
 * called with `context` for each shard, or is NULL. Release `ret` with fleet_odds_release().
 */
void odds_fleet(struct odds *o, enum target target, shard_odds_fn *visit, void *context,
                struct fleet_odds *ret);
void fleet_odds_release(struct fleet_odds *f);

/* ---- loss ---- */

/*
 * Estimates how much data is at risk if random domains of a level fail at the same time.
 *
 * All sets of the given number of domains are equally likely. The expected number of shards with
 * data at risk is exact, unless `bounds` is set. The probability that any shard has data at risk is
 * exact if there are few enough sets to count. Otherwise it is bounded and estimated. The method
 * follows Cidon et al., Copysets, USENIX ATC 2013.
 */

#define LOSS_SEED 1 /* default seed of the estimate */

struct fleet_loss {
	uint32_t shards;
	uint32_t domains; /* domains of the level that can still fail */
	uint32_t killed;  /* how many of these fail */

	/* Expected number of shards with data at risk, including those at the start. */
	double expected, expected_at_least; /* equal if the result is exact */
	uint32_t bounds;                    /* shards with only bounds instead of exact results */

	uint64_t sets; /* distinct sets of domains that the replicas of a shard are on (copysets) */
	uint32_t with_shards;  /* domains with replicas */
	/* scatter width: the most other domains that a domain shares shards with */
	uint32_t scatter_most;
	double scatter_mean;   /* mean scatter width of the domains with replicas */

	/* Probability that data of any shard is at risk. */
	bool exact;
	double any_loss, any_loss_at_least; /* upper and lower bound; equal if exact */
	uint64_t seed, samples, hits; /* samples: 0 if nothing was simulated */
	double estimate, low, high; /* Wilson score interval with a confidence of 95% */
};

/* Selects all services like NO_SERVICE, but not their parts, which have no data. */
#define SHOWN_SERVICES (NO_SERVICE - 1)
/*
 * Analyzes one service, or all for NO_SERVICE. `level` is a level of the topology, and `kill` must
 * not exceed odds_loss_domains().
 */
void analysis_fleet_loss(struct analysis *a, uint32_t service, uint8_t level, uint32_t kill,
                         uint64_t seed, struct fleet_loss *ret);
/* Returns the number of domains of a level that can still fail. */
uint32_t odds_loss_domains(const struct analysis *a, uint8_t level);

#endif
