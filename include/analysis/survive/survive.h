/*
 * survive - finds out whether a shard survives a failure, and a counterexample if not
 *
 * A `survive` requirement stands for many sets of failures, such as any two racks.
 * analysis_survive() tries them for one placement class, and fills a struct survival. This header
 * also has the failure tolerance of a service, and the minimal cut sets of a shard.
 *
 * Failures happen in the start state of the analysis. Results are exact unless they say that a
 * search limit was reached. analysis_survive() assumes that dependencies stay as they are, so a
 * verdict on a service also needs needs.h.
 */
#ifndef ANALYSIS_SURVIVE_SURVIVE_H
#define ANALYSIS_SURVIVE_SURVIVE_H

#include "analysis/analysis.h"
#include "analysis/survive/judge.h"
#include "analysis/vague_places.h"
#include "engine/harm.h"
#include "model/recovery_limits.h"

/*
 * Failed domains that disprove a requirement. Other domains without replicas of the shard may have
 * to fail with them.
 */
struct counterexample {
	struct domain_member_ref *units; /* in the memory of the analysis */
	uint16_t nunits;
	bool found; /* false: there is no counterexample */
};

struct survival {
	miss_set missed; /* by any failure of the requirement; also what is missed at the start */
	/* whether each target survives all failures of the requirement; true if it wasn't requested */
	bool holds[TARGETS];
	struct counterexample broken_by[TARGETS];
	/* outcome_unserved_clients() of each requested target, for all of these failures together */
	uint64_t unserved[TARGETS];
	/* failures after which the target still holds, but miss_of_clients() is missed */
	struct counterexample partial_by[TARGETS];
	duration rpo, rto; /* worst times after any of the failures */
	struct counterexample rpo_by, rto_by;
	duration pause; /* the longest RTO after failures that don't stop writes */
	struct counterexample pause_by;
	uint8_t ways;     /* 1 << enum way_back for each way that a person has to take */
	duration by_hand; /* the longest of these */
	struct counterexample by_hand_after;
	bool undecided; /* search limit reached: `holds` may be wrongly true */
};

/* Adds the levels that the `survive` requirements of a service name. */
void survive_levels(const struct service *sv, struct level_set *ret);

/* Storage for the result of survive_any(). */
struct level_requirement {
	struct survive_term term;
	struct survive_step step;
	struct survive_requirement requirement;
};
/*
 * Returns a requirement for all targets, stored in `g`: any `count` domains of a level fail at
 * once.
 */
const struct survive_requirement *survive_any(struct level_requirement *g, uint32_t count,
                                              uint8_t level);
/* Like survive_any(), but `may_lose` applies, as it does to requirements in the file. */
const struct survive_requirement *survive_require_any(struct level_requirement *g, uint32_t count,
                                                      uint8_t level);

/*
 * Evaluates one requirement for one placement class. The result is exact unless `undecided` is set.
 * `f` can be a copy of a class with another `start` and `gone`. If the class is exempt from the
 * requirement, all targets hold.
 */
void placement_class_survive(struct analysis *a, const struct placement_class *f,
                             const struct survive_requirement *requirement, struct survival *ret);
static inline void analysis_survive(struct analysis *a, uint32_t class,
                                    const struct survive_requirement *requirement,
                                    struct survival *ret)
{
	placement_class_survive(a, analysis_placement_class(a, class), requirement, ret);
}

/*
 * Appends the domains that fail in one step of a counterexample, for one shard of the placement
 * class.
 */
void counterexample_add_places(const struct analysis *a, uint32_t shard,
                               const struct counterexample *w, uint8_t step, place_list *ret);
/* Returns the transition of a shard after all steps of a counterexample. */
transition_id counterexample_transition(struct analysis *a, uint32_t shard,
                                        const struct counterexample *w);

/* ---- tolerance ---- */

/*
 * Computes the failure tolerance: how many domains of a level can fail at the same time without
 * breaking a service, whichever they are.
 *
 * All failures happen in one step from the start state of the analysis. The result is the minimum
 * over the shards of the service. It is exact: sets of domains with replicas are tried by size, and
 * equivalent sets only once.
 */

#define TOLERANCE_NOT_EVEN_HEALTHY (-1) /* broken before anything fails */
/* still holds if all domains of the level fail; null in JSON */
#define TOLERANCE_UNBREAKABLE INT32_MAX

struct tolerance {
	int32_t at[TARGETS][MAX_LEVELS + 1]; /* [target][level], with levels from 1 */
	bool undecided; /* search limit reached: the tolerance may be higher */
	/* [level] whether failures there can affect the service; only set by analysis_tolerance() */
	bool reached[MAX_LEVELS + 1];
	/* [level] the unknown about a vague place whose worst reading counts there, or NULL */
	const struct unknown *lowered_by[MAX_LEVELS + 1];
};

/* Lowers the stated tolerance of some shards to that of their worst reading at one level. */
void lower_by_vague_class(struct analysis *a, const struct vague_class *v, struct tolerance *ret);
/*
 * Returns a target that only the worst reading of a class misses, or TARGETS. The requirement must
 * have a single term, at the level of the class.
 */
enum target vague_class_missed_target(struct analysis *a, const struct vague_class *v,
                                      const struct survive_requirement *requirement);

/* Computes the tolerance of a service at every level, including its dependencies. */
void analysis_tolerance(struct analysis *a, uint32_t service, struct tolerance *ret);
/*
 * Like analysis_tolerance(), but local quorums count, as in the tolerance that users see. Failures
 * inside a datacenter must not end its quorum, because its clients are still there. If the whole
 * datacenter fails, so do its clients.
 */
void analysis_tolerance_for_clients(struct analysis *a, uint32_t service, struct tolerance *ret);
/* The same, but faster: only the results for `only_level` are valid, or all for 0. */
void analysis_tolerance_at_level(struct analysis *a, uint32_t service, uint8_t only_level,
                                 struct tolerance *ret);
/* Computes the tolerance of one placement class if dependencies stay as they are at the start. */
void placement_class_tolerance(struct analysis *a, uint32_t class, struct tolerance *ret);
/*
 * Returns whether the failure of `term.count` domains of a level, or of shared domains, can take a
 * replica of the service or of a service that it depends on. A replica that is placed above the
 * level fails only with all that is in its domain.
 */
bool failure_reaches(struct analysis *a, uint32_t service, struct survive_term term);

/* ---- cutsets ---- */

/*
 * Finds the minimal cut sets of a shard: minimal sets of domains whose failure breaks it.
 *
 * A set can contain domains of several levels, and shared domains. No proper subset breaks the
 * shard, so no domain of a set is inside another one. Shards of one placement class share the work,
 * unless their service has dependencies. Failures happen in the start state of the analysis.
 *
 * 	struct cut_finder *f = cut_finder_new(a, TARGET_WRITES, &levels, 3);
 * 	cut_finder_shard(f, shard, &cuts);	// invalidates the previous result
 * 	cut_finder_free(f);
 */

#define CUTS_MAX_SIZE 8 /* domains in a set */

struct cut_set {
	/* by level from the top, with shared domains last; then in byte order of their paths */
	place_id domains[CUTS_MAX_SIZE];
	uint8_t size;
};

/* Number of sets whose domains have these levels. */
struct cut_count {
	uint8_t levels[CUTS_MAX_SIZE]; /* LEVEL_SHARED is last */
	uint8_t size;
	uint64_t cuts;
};

struct cut_sets {
	/* by size, then by levels, then in byte order of their paths */
	const struct cut_set *sets;
	size_t nsets;
	const struct cut_count *counts; /* in the same order */
	size_t ncounts;
	uint32_t complete; /* all sets up to this size were found; there are no larger ones in `sets` */
	bool broken_at_start;      /* the shard is broken at the start, so there are no sets */
};

struct cut_finder;

/*
 * Finds sets of up to `max` domains, from 1 to CUTS_MAX_SIZE. Borrows the analysis, and copies
 * `levels`. Free it with cut_finder_free().
 */
struct cut_finder *cut_finder_new(struct analysis *a, enum target target,
                                  const struct level_set *levels, uint32_t max);
void cut_finder_free(struct cut_finder *f);
/*
 * Finds the minimal cut sets of a shard. The arrays in `ret` are valid until the next call. After
 * the work limit has ended, there are no sets, and `complete` is 0.
 */
void cut_finder_shard(struct cut_finder *f, uint32_t shard, struct cut_sets *ret);
/* Like cut_finder_shard() without `sets`, which is faster if the placement class decides them. */
void cut_finder_count(struct cut_finder *f, uint32_t shard, struct cut_sets *ret);

#endif
