/*
 * judge - decides what an outcome misses of a requirement
 *
 * Searches find outcomes, by simulation or by a shortcut, and ask here what they mean. No other
 * file has a rule for that, which `make layers` checks.
 */
#ifndef ANALYSIS_SURVIVE_JUDGE_H
#define ANALYSIS_SURVIVE_JUDGE_H

#include "analysis/analysis.h"

enum miss {
	MISSES_WRITES = 1 << TARGET_WRITES,
	MISSES_READS = 1 << TARGET_READS,
	MISSES_DATA = 1 << TARGET_DATA, /* it loses more than it may, or gets a second leader */
	/* it runs, but some clients lose their local quorum although their own domain is up */
	MISSES_LOCAL_WRITES = MISSES_WRITES << TARGETS,
	MISSES_LOCAL_READS = MISSES_READS << TARGETS,
	MISSES_RPO = MISSES_LOCAL_READS << 1,
	MISSES_RTO = MISSES_RPO << 1,
};
typedef unsigned miss_set;

#define MISSES_REQUESTS ((miss_set)(MISSES_WRITES | MISSES_READS))
#define MISSES_TARGETS ((miss_set)(MISSES_REQUESTS | MISSES_DATA))
#define MISSES_CLIENTS ((miss_set)(MISSES_LOCAL_WRITES | MISSES_LOCAL_READS))
#define MISSES_TIMES ((miss_set)(MISSES_RPO | MISSES_RTO))
#define MISSES_ANYTHING (MISSES_TARGETS | MISSES_CLIENTS | MISSES_TIMES)

static inline miss_set miss_of_target(enum target t)
{
	return 1u << t;
}

/* Data has no clients, so that is 0 for TARGET_DATA. */
static inline miss_set miss_of_clients(enum target t)
{
	return miss_of_target(t) << TARGETS & MISSES_CLIENTS;
}

static inline miss_set miss_of_limit(bool is_rpo)
{
	return is_rpo ? MISSES_RPO : MISSES_RTO;
}

/* Returns the first target that is missed outright, else the first for some clients, or TARGETS. */
enum target first_missed_target(miss_set missed);

/*
 * Returns everything that the outcome of a shard misses of a requirement, with its `rpo` and `rto`.
 * Of the class, it only reads `service`, `n` and `start`.
 */
miss_set judge_outcome(const struct analysis *a, const struct placement_class *f,
                       const struct survive_requirement *requirement, const struct outcome *o);
/* Returns the targets of a requirement that a class misses before anything fails. */
miss_set judge_start(const struct analysis *a, const struct placement_class *f,
                     const struct survive_requirement *requirement);
/*
 * Returns the MISSES_CLIENTS of a class whose clients lack a local quorum with everything up. After
 * steps, it is 0, because these may have taken the clients along.
 */
miss_set judge_healthy_clients(const struct analysis *a, const struct placement_class *f);
/*
 * Returns the misses that never count: all if the class is exempt, or else each target that it
 * misses at the start, with its clients and its time. It can end the life of an evaluate_outcome().
 */
miss_set judge_exemptions(const struct analysis *a, const struct placement_class *f,
                          const struct survive_requirement *requirement);

/* Returns judge_outcome() without what judge_exemptions() returns. */
static inline miss_set judge_failure(const struct analysis *a, const struct placement_class *f,
                                     const struct survive_requirement *requirement,
                                     const struct outcome *o)
{
	const miss_set missed = judge_outcome(a, f, requirement, o);

	return missed ? missed & ~judge_exemptions(a, f, requirement) : 0;
}

/* ---- what a requirement asks for ---- */

/* Returns whether a requirement doesn't apply to a shard because it has too few replicas. */
static inline bool placement_class_is_exempt(const struct placement_class *f,
                                             const struct survive_requirement *requirement)
{
	return f->n < requirement->min_replicas;
}
/* The same as placement_class_holds(), but also true if all that is lost is within `may_lose`. */
bool placement_class_meets(const struct analysis *a, const struct placement_class *f, enum target t,
                           duration may_lose);

/* Returns the span of recent writes that a service may lose without missing a requirement. */
duration survive_accepts_loss(const struct model *m, uint32_t service,
                              const struct survive_requirement *requirement);
/* Returns the same for the first requirement in a service's own `survive`. */
duration survive_loss_of_service(const struct model *m, uint32_t service);

/*
 * Returns the level in which clients need a local quorum for a target, or 0. If the usual quorums
 * aren't local, it is the level of the fallback mode.
 */
uint8_t survive_level_of_clients(const struct semantics *sem, enum target t);
/*
 * Returns whether a requirement asks that each local quorum for a target lasts. It doesn't if the
 * failures may take the clients along, or a repair moves replicas.
 */
bool requirement_protects_clients(const struct service *sv,
                                  const struct survive_requirement *requirement, enum target t);

/* Returns whether some of these misses depend on how long the shard is without writes. */
static inline bool misses_depend_on_time(const struct survive_requirement *requirement,
                                         miss_set asked)
{
	return asked & MISSES_RTO || (asked & MISSES_REQUESTS && requirement->by_hand_within);
}

/* Returns a copy of a requirement with another time for a person, if it has one. */
static inline struct survive_requirement survive_by_hand_within(
	const struct survive_requirement *requirement, duration time)
{
	struct survive_requirement other = *requirement;

	other.by_hand_within = other.by_hand_within ? time : 0;
	return other;
}

/* Returns MISSES_RPO for too long a loss, MISSES_RTO for too long a downtime, or 0. */
miss_set judge_time(const struct survive_requirement *requirement, bool is_rpo, duration time);

/*
 * Returns the time that an `rto` limits: until a shard runs again. Reads that stop while writes go
 * on don't return by themselves, so that is DURATION_NONE. Without an `rto`, only writes are timed.
 */
static inline duration judge_downtime(const struct survive_requirement *requirement,
                                      const struct outcome *o)
{
	const bool lacks_only_reads = availability_serves(o->writes) && !availability_serves(o->reads);

	return requirement->rto.set && lacks_only_reads ? DURATION_NONE : o->rto;
}

#endif
