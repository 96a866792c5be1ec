/*
 * each_failure - judges requirements by taking every failure as a step, without any analysis
 *
 * It reads the raw outcomes, and has its own rules for what they mean.
 */
#ifndef TESTS_EACH_FAILURE_H
#define TESTS_EACH_FAILURE_H

#include "analysis/survive/judge.h"
#include "engine/state.h"

/*
 * Calls `visit` after each sequence of failures that a requirement stands for. A term takes all
 * domains of its level if there are too few. Leaves the state as it was.
 */
typedef void each_failure_fn(const struct state *s, void *context);
void each_failure_try(struct state *s, const struct survive_requirement *requirement,
                      each_failure_fn *visit, void *context);
/* The same for any `count` domains of a level, which can be LEVEL_SHARED. */
void each_failure_try_level(struct state *s, uint8_t level, uint32_t count, each_failure_fn *visit,
                            void *context);

/* Returns whether a time is longer than a limit. DURATION_NONE is the longest of all. */
bool is_longer_than(duration time, duration limit);
/* Returns whether a shard misses a target. `may_lose` is as in struct service. */
bool misses_target(const struct outcome *o, enum target t, duration may_lose);

/* Returns whether a person ends an outage within the time that a requirement allows. */
bool is_ended_by_hand(const struct survive_requirement *requirement, const struct outcome *o);
/*
 * Returns what the outcome `is` of a shard misses of a requirement, like judge_outcome(). `was` is
 * its outcome at the start.
 */
miss_set misses_of_outcome(const struct model *m, uint32_t shard,
                           const struct survive_requirement *requirement, const struct outcome *was,
                           const struct outcome *is);
/* Returns all that the failures of a requirement add to what a service misses at the start. */
miss_set misses_of_failures(struct state *s, uint32_t service,
                            const struct survive_requirement *requirement);

/* The worst that the failures of a requirement do to a service. */
struct worst_case {
	bool misses[TARGETS];
	bool misses_with_person[TARGETS]; /* even after a recovery by hand, however long it takes */
	/* clients lose their local quorum, although their own domain is up */
	bool strands[TARGETS];
	duration rpo, rto; /* of the shards that have their data, or accept writes, at the start */
};
/* Ignores the targets of the requirement, and leaves out the shards that it exempts. */
struct worst_case worst_case_of(struct state *s, uint32_t service,
                                const struct survive_requirement *requirement);

/* Returns the level whose domains have their own clients, in the usual mode or else the fallback. */
uint8_t level_of_local_clients(const struct semantics *sem, enum target t);

/* The time that an `rto` limits. Nothing brings back the reads of a shard that accepts writes. */
duration time_until_running(const struct survive_requirement *requirement, const struct outcome *o);

#endif
