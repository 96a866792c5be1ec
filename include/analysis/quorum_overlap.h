/* quorum_overlap - whether two quorums of a shard always have a replica in common */
#ifndef ANALYSIS_QUORUM_OVERLAP_H
#define ANALYSIS_QUORUM_OVERLAP_H

#include "analysis/analysis.h"
#include "engine/evaluate.h"

/* Returns how many replicas of each shard in the class have a vote. */
uint32_t count_voters(const struct placement_class *f);
/* Returns the expression for EXPR_WRITE, EXPR_READ or EXPR_ACK. */
const struct expr *placement_class_quorum(struct analysis *a, const struct placement_class *f,
                                          enum evaluated_expr e);
/* Returns whether two separate sets of voters can satisfy the two expressions. */
bool quorums_can_be_disjoint(struct analysis *a, const struct placement_class *f,
                             enum evaluated_expr one, enum evaluated_expr other);
/*
 * For quorums of reads and writes that can be disjoint: returns whether they still can if one
 * client makes both requests, so that its local quorums are in the same domain.
 */
bool reads_can_miss_own_writes(struct analysis *a, const struct placement_class *f);
/*
 * Returns whether a system is only consistent if its quorums overlap. A leader has every write and
 * orders them, and erasure coding reads several replicas anyway.
 */
bool semantics_rely_on_overlap(const struct semantics *sem);

#endif
