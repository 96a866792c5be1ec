/*
 * unclean_election - a stale replica becomes the leader without an operator
 *
 *	kill b, then kill a, then heal b    b leads, and the writes that only a got are lost
 */
#include "engine/verdict/protocols/protocols_p.h"
#include "engine/verdict/serving/stages_p.h"

/* Returns whether the replica is up and has the recent writes. */
static bool is_current(const struct serving *sv, uint16_t i)
{
	return is_live(sv->view.faults, i) &&
	       (!sv->class->sem->min_fragments || (sv->members[i] & MEMBER_IN_SYNC));
}

/* Whether the shard has a leader, or a current replica that can become one. */
static bool can_lead_cleanly(const struct serving *sv)
{
	bool can = is_live(sv->view.faults, sv->leader);

	for (uint16_t i = 0; i < sv->class->n; i++)
		can |= is_current(sv, i) && member_role(sv->members[i]) == ROLE_VOTER;
	return can;
}

/*
 * Whether arbiters elect a replica that lags. They have no data to compare, so they vote for any
 * candidate. Other members refuse their vote if they have newer writes. With `ack: insync` and in
 * fallback mode the voters have agreed on the replicas in sync, and elect no other.
 */
static bool arbiters_elect(const struct serving *sv)
{
	if (!semantics_elect_leader(sv->class->sem) || quorums_in_force(sv)->ack_rule == ACK_INSYNC ||
	    sv->mode || !count_live_in_role(sv->class, sv->members, sv->view.faults, ROLE_ARBITER))
		return false;
	for (uint16_t i = 0; i < sv->class->n; i++)
		if (is_current(sv, i))
			return false;
	return true;
}

/* With `unclean: auto` a standby may take the seat of the leader, and no other. */
static void find_candidates_for_leaders_seat(const struct serving *sv,
                                             struct promotion_candidates *ret)
{
	ret->nstandbys = ret->nseats = 0;
	if (!sv->class->sem->unclean || sv->class->sem->unclean == UNCLEAN_VOTERS ||
	    member_role(sv->members[sv->leader]) != ROLE_VOTER)
		return;
	promotion_add_role(ret, sv->class, sv->members, sv->view.faults, ROLE_STANDBY);
	ret->seat[ret->nseats++] = sv->leader;
}

/*
 * Returns whether a stale leader leads although too few replicas are up to accept writes: without
 * votes, nobody else decides about it.
 */
static bool leads_below_quorum(const struct serving *sv)
{
	const struct semantics *sem = sv->class->sem;

	return sem->unclean && sem->min_fragments && !semantics_elect_leader(sem) &&
	       !(sv->view.limits & LIMIT_NO_WRITES) &&
	       has_enough_voters(sv->class, sv->members, sv->view.faults, false);
}

/* Returns whether a stale replica is elected. It refuses on a side that has a current one. */
static bool elect_unclean_leader(struct serving *sv)
{
	struct vote_scope scope = scope_of(sv);
	struct criteria criteria = criteria_of(sv);
	struct promotion_candidates q;

	if (!sv->class->sem->has_leader || semantics_replace_leader_by_hand(sv->class->sem) ||
	    is_frozen(sv->class, sv->view.limits) || can_lead_cleanly(sv) ||
	    lacks_eligible_member(sv) || lacks_votes_to_elect(&scope, &criteria) ||
	    manager_cant_promote(sv->class, sv->members, sv->view.faults, sv->leader) ||
	    ((sv->class->sem->unclean == UNCLEAN_FAILURE ||
	      sv->class->sem->handover == HANDOVER_OPERATOR) &&
	     is_drained(sv->replicas.faults, sv->leader)) ||
	    !(sv->class->sem->unclean || arbiters_elect(sv)))
		return false;
	find_candidates_for_leaders_seat(sv, &q);
	if (promote_fewest(&scope, &criteria, sv->members, &q, 0) < 0) {
		if (promotion_length(&q) &&
		    !has_enough_voters(sv->class, sv->members, sv->view.faults, false))
			promote_candidate(sv->members, &q, 0);
		if (!leads_below_quorum(sv))
			return false;
	}
	continue_with_live(sv, false);
	sv->how.unclean = true;
	return true;
}

/*
 * Makes a stale replica the leader, as seen from `viewpoint`. Returns whether it leads. Without
 * votes, it does so on the reported side even if too few replicas are up to accept writes.
 */
static bool try_unclean_leader(struct serving *sv, uint16_t viewpoint)
{
	struct serving draft;

	serving_copy(&draft, sv);
	viewpoint_set(&draft, viewpoint);
	draft.blocked_by_freeze &= is_frozen(sv->class, draft.view.limits);
	if (!elect_unclean_leader(&draft))
		return false;
	evaluate_with_fallback(&draft);
	if (draft.writes == AVAILABLE_NO &&
	    (viewpoint != sv->view.viewpoint || !leads_below_quorum(&draft)))
		return false;
	draft.how.others_blocked = sv->blocked_by_freeze;
	serving_copy(sv, &draft);
	return true;
}

/* As in MongoDB, arbiters also elect one on a side of a partition without the old leader. */
void try_unclean_election(struct serving *sv)
{
	const bool arbiters = count_live_in_role(sv->class, sv->members, sv->replicas.faults,
	                                         ROLE_ARBITER) > 0;

	if ((sv->class->sem->unclean || arbiters) && try_unclean_leader(sv, sv->view.viewpoint))
		return;
	for (uint16_t i = 0; sv->replicas.partition && arbiters && i < sv->class->n; i++)
		if (is_live_copy(sv, sv->members, i) && try_unclean_leader(sv, i))
			return;
}
