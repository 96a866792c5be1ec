/* closest_side - the side of a partition that lacks the least for a write, if none accepts any */
#include "engine/explanations/closest_side_p.h"

#include "engine/verdict/serving/stages_p.h"

/* What a side lacks for the quorum of writes, and for their acknowledgment. */
struct missing_votes {
	uint32_t votes, acks;
};

/* A missing domain weighs more than any number of replicas that are missing inside one. */
static uint32_t count_missing_votes(const struct serving *sv, const struct expr *e,
                                    const uint8_t *have)
{
	const struct vote_scope scope = scope_of(sv);
	uint32_t missing = 0;

	ARRAY_EACH(term, e->terms, e->nterms) {
		struct count c;

		quorum_count(&scope, term, have, &c);
		if (c.holds)
			continue;
		missing += (c.need > c.have ? c.need - c.have : 1) * MAX_REPLICAS;
		missing += c.short_domain == NO_LOCAL_DOMAIN ? 0 : c.short_need - c.short_have;
	}
	return missing;
}

void find_votes_and_acks(const struct serving *sv, const uint8_t *faults, uint8_t *ret_votes,
                         uint8_t *ret_acks)
{
	uint8_t live[MAX_REPLICAS];

	for (uint16_t i = 0; i < sv->class->n; i++) {
		live[i] = !faults[i];
		ret_acks[i] = live[i] && member_acknowledges(sv->members[i]);
	}
	find_votes(sv->class, sv->members, live, ret_votes);
}

static struct missing_votes shortfall_in(const struct serving *sv, const struct replica_view *view)
{
	const struct quorums *q = quorums_in_force(sv);
	uint8_t votes[MAX_REPLICAS], acks[MAX_REPLICAS];

	find_votes_and_acks(sv, view->faults, votes, acks);
	return (struct missing_votes){
		count_missing_votes(sv, &q->write, votes),
		q->ack_rule == ACK_EXPR ? count_missing_votes(sv, &q->ack, acks) : 0};
}

static bool lacks_nothing(struct missing_votes lacks)
{
	return !lacks.votes && !lacks.acks;
}

static unsigned count_live(const struct serving *sv, const struct replica_view *view)
{
	unsigned n = 0;

	for (uint16_t i = 0; i < sv->class->n; i++)
		n += !view->faults[i];
	return n;
}

/* Returns a replica on the largest side whose dependencies are like those of the reported one. */
static uint16_t find_largest_side(const struct serving *sv)
{
	uint16_t largest = NO_VIEWPOINT;
	unsigned most = count_live(sv, &sv->view);
	uint8_t memory[MAX_REPLICAS];
	part_set tried = 0;

	for (uint16_t i = 0; i < sv->class->n; i++) {
		if (!is_live(sv->replicas.faults, i) || !add_view(&tried, &sv->replicas, i))
			continue;
		const struct replica_view view = view_of(sv, i, memory);

		if (view.limits == sv->view.limits && count_live(sv, &view) > most) {
			most = count_live(sv, &view);
			largest = i;
		}
	}
	return largest;
}

/* The reported side lacks `least`. */
static uint16_t find_side_that_lacks_least(const struct serving *sv, struct missing_votes least)
{
	uint16_t closest = sv->view.viewpoint;
	uint8_t memory[MAX_REPLICAS];
	part_set tried = 0;

	for (uint16_t i = 0; i < sv->class->n; i++) {
		if (!is_live(sv->replicas.faults, i) || !add_view(&tried, &sv->replicas, i))
			continue;
		const struct replica_view view = view_of(sv, i, memory);
		const struct missing_votes lacks = shortfall_in(sv, &view);

		if (lacks_nothing(lacks) && !(view.limits & (LIMIT_NO_WRITES | LIMIT_FROZEN)))
			return NO_VIEWPOINT;
		if (order_by(ORDER(lacks.votes, least.votes), ORDER(lacks.acks, least.acks)) < 0) {
			least = lacks;
			closest = i;
		}
	}
	return closest;
}

uint16_t find_closest_side(const struct serving *sv)
{
	if (!sv->replicas.partition || sv->view.viewpoint == NO_VIEWPOINT)
		return NO_VIEWPOINT;
	const struct missing_votes lacks = shortfall_in(sv, &sv->view);

	if (!sv->class->sem->min_fragments && !sv->class->sem->has_leader && lacks_nothing(lacks))
		return find_largest_side(sv);
	if (sv->writes != AVAILABLE_NO || lacks_nothing(lacks))
		return NO_VIEWPOINT;
	return find_side_that_lacks_least(sv, lacks);
}
