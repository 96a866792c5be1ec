/* quorum_overlap - whether two quorums of a shard always have a replica in common */
#include "analysis/quorum_overlap.h"

#include <string.h>

uint32_t count_voters(const struct placement_class *f)
{
	uint32_t n = 0;

	for (uint16_t i = 0; i < f->n && !f->copies; i++)
		n += role_info[f->roles[i]].votes;
	return n + f->copies;
}

/* Returns the number of votes if the expression is one count over the whole shard, else 0. */
static uint32_t single_count_votes(const struct expr *e, uint32_t n)
{
	return e->nterms == 1 && e->terms[0].scope == SCOPE_WHOLE ? term_votes(&e->terms[0], n) : 0;
}

/* limit for trying all sets of voters; larger shards compare only plain counts */
#define MAX_VOTERS_FOR_SETS 14

/*
 * Returns whether two separate sets of replicas can satisfy the expressions. It is enough to try
 * each set with its complement, because more replicas never satisfy less.
 */
static bool disjoint_sets(struct analysis *a, const struct placement_class *f,
                          enum evaluated_expr one, enum evaluated_expr other)
{
	uint8_t in[MAX_REPLICAS], out[MAX_REPLICAS];
	uint16_t voter[MAX_VOTERS_FOR_SETS];
	uint32_t n = 0;

	for (uint16_t i = 0; i < (f->copies ? f->copies : f->n); i++)
		if (role_info[f->roles[i]].votes)
			voter[n++] = i;
	for (uint32_t set = 0; set < 1u << n; set++) {
		memset(in, 0, f->n);
		memset(out, 0, f->n);
		for (uint32_t i = 0; i < n; i++)
			(set >> i & 1 ? in : out)[voter[i]] = 1;
		if (evaluate_expression(analysis_engine(a), f->first_shard, one, in) != AVAILABLE_NO &&
		    evaluate_expression(analysis_engine(a), f->first_shard, other, out) != AVAILABLE_NO)
			return true;
	}
	return false;
}

const struct expr *placement_class_quorum(struct analysis *a, const struct placement_class *f,
                                          enum evaluated_expr e)
{
	const struct quorums *q =
		&placement_class_semantics(engine_model(analysis_engine(a)), f)->quorums;

	return e == EXPR_READ                           ? &q->read :
	       e == EXPR_ACK && q->ack_rule == ACK_EXPR ? &q->ack :
	                                                  &q->write;
}

bool quorums_can_be_disjoint(struct analysis *a, const struct placement_class *f,
                             enum evaluated_expr one, enum evaluated_expr other)
{
	const uint32_t n = count_voters(f);
	const uint32_t first = single_count_votes(placement_class_quorum(a, f, one), n);
	const uint32_t second = single_count_votes(placement_class_quorum(a, f, other), n);

	if (first && second)
		return first + second <= n;
	return n <= MAX_VOTERS_FOR_SETS && disjoint_sets(a, f, one, other);
}

bool semantics_rely_on_overlap(const struct semantics *sem)
{
	return !sem->has_leader && sem->quorums.ack_rule == ACK_EXPR && sem->min_fragments == 1;
}
