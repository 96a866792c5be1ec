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

/* Counts the copies that vote in the domain whose first replica is `first`. */
static uint32_t count_voters_in_domain(const struct model *m, const struct placement_class *f,
                                       uint8_t level, uint16_t first)
{
	const struct copies *copies = &placement_class_semantics(m, f)->copies;
	const domain_id domain = domain_at_level(m, shard_places(m, f->first_shard)[first], level);
	uint32_t n = 0;

	for (uint16_t i = 0; i < f->n; i++)
		n += role_info[f->roles[i]].votes && placement_class_first_in_domain(f, level, i) == first;
	return f->copies ? MIN(n, copies_in_domain(copies, domain)) : n;
}

/* Returns whether a local quorum among `n` voters can miss another quorum of the same client. */
static bool can_miss_local_quorum(const struct term *local, const struct term *other, uint32_t n,
                                  uint32_t all)
{
	const uint32_t votes = term_votes(local, n);

	if (votes > n)
		return false;
	if (other->level == local->level && (other->scope == SCOPE_LOCAL || other->scope == SCOPE_EACH))
		return votes + term_votes(other, n) <= n;
	return other->scope != SCOPE_WHOLE || votes + term_votes(other, all) <= all;
}

static const struct term *find_local_term(const struct expr *e)
{
	ARRAY_EACH(term, e->terms, e->nterms)
		if (term->scope == SCOPE_LOCAL)
			return term;
	return NULL;
}

bool reads_can_miss_own_writes(struct analysis *a, const struct placement_class *f)
{
	const struct expr *read = placement_class_quorum(a, f, EXPR_READ);
	const struct expr *ack = placement_class_quorum(a, f, EXPR_ACK);
	const struct term *local = find_local_term(find_local_term(ack) ? ack : read);
	const struct expr *other = find_local_term(ack) ? read : ack;

	for (uint16_t first = 0; local && first < f->n; first++) {
		bool can_miss = placement_class_first_in_domain(f, local->level, first) == first;
		const uint32_t n = can_miss ? count_voters_in_domain(engine_model(analysis_engine(a)), f,
		                                                     local->level, first) :
		                              0;

		ARRAY_EACH(term, other->terms, other->nterms)
			can_miss &= can_miss_local_quorum(local, term, n, count_voters(f));
		if (can_miss)
			return true;
	}
	return !local;
}

bool semantics_rely_on_overlap(const struct semantics *sem)
{
	return !sem->has_leader && sem->quorums.ack_rule == ACK_EXPR && sem->min_fragments == 1;
}
