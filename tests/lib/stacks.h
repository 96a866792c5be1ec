/*
 * stacks - small random placements of services that depend on each other, for comparing an analysis
 * with taking every failure as a step
 *
 *	r1: {a: [a1, a2], b: [b1, b2]}, r2: {c: [c1, c2]}
 *
 * Unlike the models of randoms.h, most of them work at the start and survive some failures. Each
 * service has one failure in `survive`, and nothing is unknown.
 */
#ifndef TESTS_STACKS_H
#define TESTS_STACKS_H

#include "analysis/survive/needs.h"
#include "lib/analysed.h"

enum stack_level { STACK_REGION = 1, STACK_ZONE, STACK_NODE };

#define STACK_NEEDS (1u << 0)   /* there can be several services, with dependencies */
#define STACK_REPAIRS (1u << 1) /* some failures in `survive` have a repair between them */
#define STACK_DAMAGE (1u << 2)  /* some analyses start after a drain or a partition */
#define STACK_LARGE (1u << 3)   /* shards have over 64 replicas, which searches treat apart */

/* One service of a placement. */
struct stack {
	uint64_t seed;
	struct rng rng;
	struct analysed f;
	struct analysis *a;
	struct state *state; /* as at the start; whoever takes a step undoes it */
	uint32_t service;
	const struct service *sv;
	const struct survive_requirement *requirement;
};

/* Calls `check` for each service of random_cases(`usual`) placements with these STACK_* bits. */
void for_random_stacks(uint32_t usual, uint32_t features, void (*check)(struct stack *t));
/* Unless `is_true`, ends the running test, and prints the case and how to repeat it. */
void stack_expect(const struct stack *t, bool is_true, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

/*
 * Returns another analysis of the same start, with a work limit that ends at a random point. It
 * keeps the limit in `limit`. Free it with analysis_free().
 */
struct analysis *stack_hurried_analysis(struct stack *t, struct work_limit *limit);

#define STACK_SHARDS_EACH(shard, t) \
	for (uint32_t shard = (t)->sv->first_shard; shard < (t)->sv->first_shard + (t)->sv->nshards; \
	     shard++)

/* Returns whether the requirement applies to a shard. */
bool stack_requires(const struct stack *t, uint32_t shard);
/*
 * Takes the steps of the requirement with these failures, which must be among those that it stands
 * for. stack_undo_failures() returns to the state before.
 */
void stack_take_failures(const struct stack *t, const struct need_failure *by);
void stack_undo_failures(const struct stack *t);
/* Returns the outcome of a shard after these failures. */
struct outcome stack_outcome_after(const struct stack *t, uint32_t shard,
                                   const struct need_failure *by);

#endif
