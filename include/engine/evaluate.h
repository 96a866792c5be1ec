/*
 * evaluate - evaluates single shards without a state, for analyses.
 *
 * A transition number identifies everything that is known about a shard after a step. `failures`
 * has the GONE_* bits (engine/state.h) that a step adds to each replica, in listed order. Replicas
 * that were down before the step stay down, and network partitions remain.
 */
#ifndef ENGINE_EVALUATE_H
#define ENGINE_EVALUATE_H

#include "engine/state.h"
#include "model/need.h"
#include "model/semantics.h"

typedef uint32_t transition_id;

/* Returns the transition of a shard in the healthy state. */
transition_id evaluate_healthy(struct engine *e, uint32_t shard);
/*
 * For searches that move a shard's replicas within the model, if its quorum expressions name
 * levels. After evaluate_moved_replicas(), the engine evaluates the shard at its current locations.
 * The result identifies these locations, so that evaluate_previous_locations() can switch back to
 * them. It is EVALUATE_NEEDS_NEW_ENGINE if the engine has no room for more locations.
 */
#define EVALUATE_NEEDS_NEW_ENGINE UINT32_MAX
uint32_t evaluate_moved_replicas(struct engine *e, uint32_t shard);
void evaluate_previous_locations(struct engine *e, uint32_t shard, uint32_t before);
/* Returns the current transition of a shard. The number is valid as long as the engine. */
transition_id state_transition(const struct state *s, uint32_t shard);
/* Returns the RTO of a shard in the last step, without the time that its dependencies took. */
duration state_own_pause(const struct state *s, uint32_t shard);
/* Returns the pause that a shard which only waits for its dependencies has after them; else 0. */
duration state_pause_after_needs(const struct state *s, uint32_t shard);
/* Returns the longest pause that a service shares with dependencies that accept writes. */
duration state_shared_pause(const struct state *s, uint32_t service);
/*
 * Returns the GONE_* bits of each replica after a transition, in listed order. A replica that is up
 * but has no data yet has only GONE_EMPTY: it may vote, so its failure can matter. The result is
 * valid until the engine evaluates another step.
 */
const uint8_t *transition_gone(struct engine *e, transition_id s);
/*
 * Returns the outcome of a shard if these replicas fail now, without the status.
 * `dependency_limits` has the bits that evaluate_dependency_limits() returns for each dependency,
 * or-ed together, or is LIMITS_AS_BEFORE. The function is for searches that try many failures: the
 * engine caches a limited number of outcomes, and no state for a next step.
 */
#define LIMITS_AS_BEFORE UINT32_MAX
struct outcome outcome_after(struct engine *e, transition_id before, const uint8_t *failures,
                             uint32_t dependency_limits);
/* A replica's index, and the GONE_* bits that it gets. A list has each replica at most once. */
struct fault_change { uint16_t replica; uint8_t faults; };
typedef VEC(struct fault_change) fault_changes;
/*
 * The same as outcome_after() for a list of failures. It takes time for the other replicas only if
 * no equivalent failures were evaluated before.
 */
struct outcome outcome_after_changes(struct engine *e, transition_id before,
                                     const fault_changes *failures, uint32_t dependency_limits);
/*
 * Returns a number that two lists of failures share if exchanging replicas that the shard can't
 * tell apart turns one into the other.
 */
uint64_t evaluate_code_of_failures(struct engine *e, transition_id before,
                                   const fault_changes *failures);
/* The same as outcome_after(), but returns a transition, for a next step or evaluate_why(). */
transition_id evaluate_step(struct engine *e, transition_id before, const uint8_t *failures);
/* The same for a list. With `may_stand_in`, equivalent replicas may fail instead. */
transition_id evaluate_step_of_changes(struct engine *e, transition_id before,
                                       const fault_changes *failures, bool may_stand_in);
/* The enum availability of a service's best shard, and with `all_` of its worst shard. */
struct service_availability { uint8_t writes, all_writes, reads, all_reads; };
/*
 * Returns the limits, such as "no writes", that a dependency with this availability imposes on its
 * dependent. They are bits for outcome_after(); 0 means none.
 */
uint8_t evaluate_dependency_limits(const struct need *need,
                                   const struct service_availability *needed);
/*
 * Returns how long service `sv` pauses if a dependency pauses writes for `pause`. NEED_PASS passes
 * all of it on. NEED_READ_ONLY passes on only a pause that is longer than the service's detection
 * time, and subtracts that time if the dependency is its `detector`. Returns 0 for other modes, and
 * for a dependency with `in`.
 */
duration evaluate_passed_pause(const struct service *sv, const struct need *need, duration pause);
/* Returns whether failures of a service are detected only while a dependency has a leader. */
bool evaluate_has_detector(const struct service *sv);
/*
 * Returns the outcome of a shard whose service gets pauses from its dependencies. They count only
 * if the shard accepts writes. `passed.shared` counts only if it is longer than the shard's own
 * pause. `passed.detector` is added to the shard's own pause if that includes detecting a failure.
 */
struct outcome evaluate_with_pauses(const struct outcome *o, struct passed_pauses passed);
/* Returns the outcome of a transition, valid until the engine evaluates another step. */
const struct outcome *evaluate_outcome(const struct engine *e, transition_id s);
/* The configured quorum expressions. Without an `ack` expression, EXPR_ACK means `write`. */
enum evaluated_expr {
	EXPR_WRITE,
	EXPR_READ,
	EXPR_ACK,
	/* only if the service has a fallback */
	EXPR_FALLBACK_WRITE,
	EXPR_FALLBACK_READ,
	EXPR_FALLBACK_ACK,
	EVALUATED_EXPRS
};
/*
 * Returns whether the replicas that are nonzero in `there`, in listed order, satisfy an expression
 * of the shard. If it has fewer copies than replicas, `there` is about the copies.
 */
enum availability evaluate_expression(const struct engine *e, uint32_t shard,
                                      enum evaluated_expr which, const uint8_t *there);
/*
 * The replicas that answer clients after a transition, as seen from the reported side of a
 * partition. Valid until the engine evaluates another step. There are none if the system chooses
 * the machines of each shard (struct copies).
 */
struct responders {
	bool writes, reads;     /* the shard accepts writes, is readable */
	bool has_leader;
	uint16_t leader;        /* NO_PEER if no leader is up */
	/* The rule in force. With ACK_INSYNC a write waits for all replicas with RESPONDS_TO_WRITES. */
	enum ack_rule ack_rule;
	uint16_t n;             /* number of replicas */
	const uint8_t *may;     /* [n] RESPONDS_* bits */
	const struct eval *eval; /* private to the engine */
};
/* up and acknowledges writes; with ACK_INSYNC also in sync */
#define RESPONDS_TO_WRITES 1u
#define RESPONDS_TO_READS 2u   /* up and votes */
/* a voter that is up; without a leader it can receive requests */
#define RESPONDS_AS_COORDINATOR 4u
void responders_find(struct engine *e, transition_id s, struct responders *ret);
/*
 * Returns how many of the first replicas in this order must answer to satisfy the expression in
 * force (EXPR_READ or EXPR_ACK), or RESPONDS_NEVER if all `n` are not enough.
 */
#define RESPONDS_NEVER UINT32_MAX
uint32_t responders_needed(const struct responders *a, enum evaluated_expr which,
                           const uint16_t *order, uint32_t n);

/* Explains the outcome of a transition, like state_why(). */
void evaluate_why(struct engine *e, uint32_t shard, transition_id s, struct shard_why *ret);

/*
 * Like engine_new(), but never finds out whether a shard has a spare, so STATUS_AT_RISK becomes
 * STATUS_DEGRADED. That saves a trial of each replica's failure for each new placement.
 */
struct engine *engine_new_without_risk(const struct model *m);

#endif
