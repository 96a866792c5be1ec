/* split_brain - network partitions: which sides accept writes, and how they merge: see step_p.h */
#include <string.h>

#include "base/mem.h"
#include "engine/verdict/step_p.h"

/* ---- the reported side of a network partition ---- */

/* Whether and how a side can write. */
enum write_path { CANT_WRITE, WRITES_DIRECTLY, WRITES_AFTER_PROMOTION };

void view_from(struct eval *ev, uint16_t i)
{
	if (!ev->partition) {
		ev->faults = ev->faults_real;
		return;
	}
	/*
	 * An unreachable replica that was marked keeps its state. An empty one can't be re-replicated,
	 * and a new voter can't join.
	 */
	for (uint16_t j = 0; j < ev->class->n; j++) {
		uint8_t faults = ev->faults_real[j];
		bool depends = !faults || (faults & GONE_EMPTY) || (ev->notes[j] & NOTE_JOINING);

		ev->faults_seen[j] = depends && !reaches(ev, i, j) ? faults | GONE_DOWN | GONE_UNREACHABLE
		                                                   : faults;
	}
	ev->faults = ev->faults_seen;
	ev->limits = ev->partition->limits[ev->partition->part_of[i]];
}

struct criteria criteria_of_side(const struct eval *ev, const struct evaluated_side *side)
{
	bool blocked_by_freeze = is_frozen(ev->class, ev->limits) && ev->blocked_by_freeze;

	blocked_by_freeze |= is_blocked_by_freeze(ev->class, quorums_of(ev->class, side->fallback),
	                                          side->members, side->leader, ev->faults, ev->limits);
	return (struct criteria){side->quorums, ev->faults, ev->limits, blocked_by_freeze};
}

/*
 * Evaluates writes from the view of replica i. With `promoting`, also tries to promote standbys.
 * `members` gets the resulting members.
 */
static enum write_path can_write_from(struct eval *ev, uint16_t i,
                                      const struct evaluated_side *side,
                                      uint8_t *members, bool promoting)
{
	struct vote_scope scope = {ev->class, ev->quorum_levels, members};
	struct promotion_candidates q;

	memcpy(members, side->members, ev->class->n);
	view_from(ev, i);
	struct criteria criteria = criteria_of_side(ev, side);
	if (evaluate_writes(&scope, &criteria, false) != ANSWER_NO)
		return WRITES_DIRECTLY;
	return promoting && promote_standbys(&scope, &criteria, members, &q) > 0 ?
	           WRITES_AFTER_PROMOTION :
	           CANT_WRITE;
}

/* Switches to the expressions of the fallback mode. Returns false if that isn't possible. */
static bool try_fallback(const struct eval *ev, struct evaluated_side *side)
{
	if (!ev->class->sem->has_fallback || side->quorums == quorums_of(ev->class, true))
		return false;
	side->quorums = quorums_of(ev->class, true);
	return true;
}

/* Returns whether it is a voter that is up and, for services with data, in sync. */
static bool is_candidate(const struct eval *ev, const uint8_t *members, uint16_t i)
{
	return is_live(ev->faults_real, i) && member_role(members[i]) == ROLE_VOTER &&
	       (!ev->class->sem->min_fragments || (members[i] & MEMBER_IN_SYNC));
}

static bool is_live_copy(const struct eval *ev, const uint8_t *members, uint16_t i)
{
	return is_live(ev->faults_real, i) && member_info(members[i])->holds_live_copy;
}

static bool is_live_replica(const struct eval *ev, const uint8_t *members, uint16_t i)
{
	(void)members;
	return is_live(ev->faults_real, i);
}

typedef bool (*viewpoint_fn)(const struct eval *ev, const uint8_t *members, uint16_t i);

/* A kind of replica that can write for a side, and how. */
struct write_option { viewpoint_fn may; enum write_path means; };

static uint8_t side_rank(const struct eval *ev, uint16_t i)
{
	return ev->partition ? ev->partition->rank[ev->partition->part_of[i]] : 0;
}

/* Returns whether its dependencies let the replica write, and change the members. */
static bool has_dependencies(const struct eval *ev, uint16_t i)
{
	return !(ev->partition->limits[ev->partition->part_of[i]] & (LIMIT_NO_WRITES | LIMIT_FROZEN));
}

/*
 * With `coordinator: decides`, the coordinator keeps a leader that it reaches, so replica i doesn't
 * replace it. One that isn't in the file is where both meet, unless i reaches more domains.
 */
static bool coordinator_keeps(const struct eval *ev, uint16_t leader, uint16_t i)
{
	if (ev->class->sem->coordinator != COORDINATOR_DECIDES || !ev->class->sem->has_leader ||
	    !ev->partition || i == leader || !is_live(ev->faults_real, leader))
		return false;
	if (ev->class->can_freeze)
		return reaches_coordinator(ev, leader);
	return separation(ev->partition, i, leader) != SEPARATED && has_dependencies(ev, leader) &&
	       side_rank(ev, leader) <= side_rank(ev, i);
}

/*
 * Returns whether the members keep their leader, even if it can't write: it has their votes, or
 * only an operator replaces it.
 */
static bool members_keep_leader(struct eval *ev, const struct evaluated_side *side)
{
	const struct semantics *sem = ev->class->sem;
	struct vote_scope scope = {ev->class, ev->quorum_levels, side->members};

	if (!sem->has_leader || !ev->partition || !is_candidate(ev, side->members, side->leader))
		return false;
	if (sem->failover == FAILOVER_OPERATOR)
		return true;
	if (!semantics_elect_leader(sem))
		return false;
	view_from(ev, side->leader);
	struct criteria criteria = criteria_of_side(ev, side);
	return has_dependencies(ev, side->leader) && has_votes(&scope, &criteria);
}

/*
 * Returns whether a member that only the coordinator promotes meets the leader there, which is up.
 * That is a standby, or any member if neither votes nor fencing decide who leads.
 */
static bool shares_coordinator(const struct eval *ev, const struct evaluated_side *side, uint16_t i)
{
	const struct semantics *sem = ev->class->sem;
	bool is_promoted = member_role(side->members[i]) == ROLE_STANDBY ||
	                   (sem->fencing == FENCING_NONE && !semantics_elect_leader(sem));

	return sem->has_leader && ev->class->can_freeze && ev->partition && is_promoted &&
	       is_live(ev->faults_real, side->leader) && reaches_coordinator(ev, side->leader) &&
	       separation(ev->partition, i, side->leader) == MEET_ELSEWHERE;
}

static bool can_write_as(struct eval *ev, const struct evaluated_side *side, uint16_t i,
                         struct write_option option, const uint8_t *taken)
{
	uint8_t members[MAX_REPLICAS];

	return !(taken && taken[i]) && option.may(ev, side->members, i) &&
	       !coordinator_keeps(ev, side->leader, i) && !shares_coordinator(ev, side, i) &&
	       (i == side->leader || !members_keep_leader(ev, side)) &&
	       can_write_from(ev, i, side, members, option.means == WRITES_AFTER_PROMOTION) ==
	           option.means;
}

/*
 * Returns a replica that can write, or NO_VIEWPOINT. Prefers the side with the lowest rank, then
 * the leader, then the listed order.
 */
static uint16_t first_writer(struct eval *ev, const struct evaluated_side *side,
                             struct write_option option, const uint8_t *taken)
{
	uint16_t found = NO_VIEWPOINT;

	if (ev->class->sem->has_leader && can_write_as(ev, side, side->leader, option, taken))
		found = side->leader;
	for (uint16_t i = 0; i < ev->class->n; i++)
		if ((found == NO_VIEWPOINT || side_rank(ev, i) < side_rank(ev, found)) &&
		    can_write_as(ev, side, i, option, taken))
			found = i;
	return found;
}

/* In order of preference: candidates without and with a promotion, then any with data. */
static const struct write_option write_options[] = {
	{is_candidate, WRITES_DIRECTLY},
	{is_candidate, WRITES_AFTER_PROMOTION},
	{is_live_copy, WRITES_AFTER_PROMOTION},
};
enum { CANDIDATE_OPTIONS = 2, WRITE_OPTIONS };

/*
 * Returns the replica that writes for a side, or NO_VIEWPOINT. Tries the fallback mode last. Those
 * that are `taken` (nonzero, one byte for each replica) don't count. If no votes elect the leader,
 * a side with a lower rank comes first, even if it needs a promotion or the fallback mode.
 */
static uint16_t find_writer(struct eval *ev, struct evaluated_side *side, int noptions,
                            const uint8_t *taken)
{
	bool by_rank = ev->class->sem->has_leader && !semantics_elect_leader(ev->class->sem);
	struct evaluated_side tried = *side;
	uint16_t found = NO_VIEWPOINT;

	do
		for (int k = 0; k < noptions; k++) {
			uint16_t i = first_writer(ev, &tried, write_options[k], taken);

			if (i == NO_VIEWPOINT ||
			    (found != NO_VIEWPOINT && side_rank(ev, i) >= side_rank(ev, found)))
				continue;
			found = i;
			*side = tried;
			if (!by_rank || !side_rank(ev, i))
				return i;
		}
	while (try_fallback(ev, &tried));
	return found;
}

/* Returns the replica that reads best. Prefers the leader, then the listed order. */
static uint16_t best_reader(struct eval *ev, const struct evaluated_side *side, viewpoint_fn may)
{
	struct vote_scope scope = {ev->class, ev->quorum_levels, side->members};
	uint16_t best = NO_VIEWPOINT;
	enum answer best_answer = ANSWER_NO;

	for (uint16_t k = ev->class->sem->has_leader ? 0 : 1; k <= ev->class->n; k++) {
		uint16_t i = k ? (uint16_t)(k - 1) : side->leader;

		if (!may(ev, side->members, i))
			continue;
		view_from(ev, i);
		struct criteria criteria = criteria_of_side(ev, side);
		enum answer answer = evaluate_reads(&scope, &criteria, side->leader, false);
		if (best != NO_VIEWPOINT && answer >= best_answer)
			continue;
		best = i;
		best_answer = answer;
	}
	return best;
}

static uint16_t best_viewpoint(struct eval *ev, const uint8_t *members, uint16_t leader)
{
	static const viewpoint_fn readers[] = {is_candidate, is_live_copy, is_live_replica};
	const struct evaluated_side own = {members, leader, ev->fallback,
	                                   quorums_of(ev->class, ev->fallback), NO_VIEWPOINT};
	struct evaluated_side side = own;
	uint16_t i = find_writer(ev, &side, WRITE_OPTIONS, NULL);

	/* a replica that reaches the leader only replaces it if the leader can't write in any way */
	if (ev->class->sem->has_leader && i != NO_VIEWPOINT && i != leader && reaches(ev, i, leader)) {
		uint8_t others[MAX_REPLICAS];

		memset(others, true, ev->class->n);
		others[leader] = false;
		side = own;
		if (find_writer(ev, &side, WRITE_OPTIONS, others) == leader)
			return leader;
	}
	for (size_t k = 0; k < COUNT_OF(readers) && i == NO_VIEWPOINT; k++)
		i = best_reader(ev, &own, readers[k]);
	return i;
}

/* If no replica is up, uses the view of the first one. */
void viewpoint_set(struct eval *ev, uint16_t viewpoint)
{
	ev->viewpoint = viewpoint;
	view_from(ev, viewpoint == NO_VIEWPOINT ? 0 : viewpoint);
}

void viewpoint_choose(struct eval *ev, const uint8_t *members, uint16_t leader)
{
	viewpoint_set(ev, ev->partition ? best_viewpoint(ev, members, leader) : NO_VIEWPOINT);
}

/* ---- sides of a split brain ---- */

/*
 * Split brain: finds the sides of a partition that accept writes.
 *
 * The reported side comes first, then the others in the order in which they separated. Each has its
 * own configuration and can split again.
 */

static inline struct evaluated_side evaluated_side_of(const struct eval *ev, const struct config *c)
{
	return (struct evaluated_side){c->members, c->leader, c->fallback,
	                               quorums_of(ev->class, c->fallback), NO_VIEWPOINT};
}

/* ---- quorums without a common replica ---- */

/* Returns whether the replicas in `live` (nonzero) are a quorum of the side. */
static bool satisfied(const struct eval *ev, const struct evaluated_side *side, const uint8_t *live)
{
	struct vote_scope scope = {ev->class, ev->quorum_levels, side->members};
	uint8_t votes[MAX_REPLICAS], acks[MAX_REPLICAS];

	find_votes(ev->class, side->members, live, votes);
	for (uint16_t i = 0; i < ev->class->n; i++)
		acks[i] = live[i] && member_acknowledges(side->members[i]);
	return quorum_answer(&scope, &side->quorums->write, votes) != ANSWER_NO &&
	       (side->quorums->ack_rule != ACK_EXPR ||
	        quorum_answer(&scope, &side->quorums->ack, acks) != ANSWER_NO);
}

/* If both sides reach more replicas than this, only tries to give all of them to one side. */
#define MAX_SEEN_BY_BOTH 12

struct quorum_overlap {
	struct evaluated_side side[2];
	uint8_t live[2][MAX_REPLICAS]; /* whether the replica is up and reachable for the side */
	uint16_t both[MAX_REPLICAS]; /* reachable from both */
	uint32_t nboth;
};

/* Returns whether both sides have a quorum if `first_gets` divides the replicas they share. */
static bool both_satisfied(const struct eval *ev, const struct quorum_overlap *m,
                           uint32_t first_gets)
{
	uint8_t live[MAX_REPLICAS];

	for (int side = 0; side < 2; side++) {
		memcpy(live, m->live[side], ev->class->n);
		for (uint32_t i = 0; i < m->nboth; i++)
			if ((first_gets >> (i % 32) & 1) == (uint32_t)side)
				live[m->both[i]] = 0;
		if (!satisfied(ev, &m->side[side], live))
			return false;
	}
	return true;
}

/*
 * Returns whether both sides have a quorum without a common replica. Two AZs that both reach a
 * third one are no split brain if their quorums need the same replica there.
 */
static bool quorums_disjoint(const struct eval *ev, struct evaluated_side one,
                             struct evaluated_side other)
{
	struct quorum_overlap m;

	m.side[0] = one;
	m.side[1] = other;
	m.nboth = 0;
	for (int side = 0; side < 2; side++)
		for (uint16_t i = 0; i < ev->class->n; i++)
			m.live[side][i] =
				is_live(ev->faults_real, i) && reaches(ev, m.side[side].viewpoint, i);
	for (uint16_t i = 0; i < ev->class->n; i++)
		if (m.live[0][i] && m.live[1][i])
			m.both[m.nboth++] = i;
	if (m.nboth > MAX_SEEN_BY_BOTH)
		return both_satisfied(ev, &m, 0) || both_satisfied(ev, &m, UINT32_MAX);
	for (uint32_t gets = 0; gets < 1u << m.nboth; gets++)
		if (both_satisfied(ev, &m, gets))
			return true;
	return false;
}

/* ---- sides that accept writes ---- */

static bool reached_by_a_side(const struct eval *ev, uint16_t i)
{
	if (reaches(ev, ev->viewpoint, i))
		return true;
	for (uint16_t k = 0; k < ev->nother_sides; k++)
		if (ev->other_sides[k].accepts_writes && reaches(ev, ev->other_sides[k].viewpoint, i))
			return true;
	return false;
}

static bool has_disjoint_quorum(const struct eval *ev, struct evaluated_side side)
{
	struct evaluated_side reported = {
		.members = ev->members_evaluated, .quorums = ev->quorums, .viewpoint = ev->viewpoint};

	if (!quorums_disjoint(ev, reported, side))
		return false;
	ARRAY_EACH(r, ev->other_sides, ev->nother_sides) {
		struct evaluated_side other = {
			.members = r->members_evaluated, .quorums = r->quorums, .viewpoint = r->viewpoint};

		if (r->accepts_writes && !quorums_disjoint(ev, other, side))
			return false;
	}
	return true;
}

/* Returns whether the replica was in sync on another side before the step. */
static bool belongs_to_other(const struct eval *ev, const struct evaluated_side *side, uint16_t i)
{
	if (side->members != ev->members_before && (ev->members_before[i] & MEMBER_IN_SYNC))
		return true;
	for (uint16_t k = 0; k < ev->nother_sides; k++)
		if (side->members != ev->other_sides[k].members_before &&
		    (ev->other_sides[k].members_before[i] & MEMBER_IN_SYNC))
			return true;
	return false;
}

/* Returns whether a standby takes over because it can't reach the leader, which is up. */
static bool may_take_over(const struct eval *ev, const struct evaluated_side *side, uint16_t i)
{
	return ev->class->sem->has_leader && member_role(side->members[i]) == ROLE_STANDBY &&
	       is_live(ev->faults_real, side->leader) && !reaches(ev, i, side->leader) &&
	       !belongs_to_other(ev, side, i);
}

/* Returns how replica i can write independently: by its own quorum, or by taking over. */
static enum write_path can_write_independently(struct eval *ev, uint16_t i,
                                               struct evaluated_side *side, uint8_t *members)
{
	bool candidate = is_candidate(ev, side->members, i);

	if ((!candidate && !may_take_over(ev, side, i)) || coordinator_keeps(ev, side->leader, i) ||
	    shares_coordinator(ev, side, i))
		return CANT_WRITE;
	enum write_path means = can_write_from(ev, i, side, members, true);
	if (!means && try_fallback(ev, side))
		means = can_write_from(ev, i, side, members, true);
	if (candidate)
		return means && has_disjoint_quorum(ev, (struct evaluated_side){.members = members,
		                                                                .quorums = side->quorums,
		                                                                .viewpoint = i}) ?
		           means :
		           CANT_WRITE;
	return member_role(members[i]) == ROLE_VOTER ? means : CANT_WRITE;
}

/* Returns whether the fallback lasts: the settled side doesn't satisfy normal expressions. */
static bool fallback_lasts(const struct eval *ev, const struct evaluated_side *side,
                           const uint8_t *members, const uint8_t *faults_then)
{
	struct vote_scope scope = {ev->class, ev->quorum_levels, members};
	struct evaluated_side own = *side;

	own.quorums = quorums_of(ev->class, false);
	struct criteria criteria = criteria_of_side(ev, &own);
	criteria.faults = faults_then;
	return side->quorums != own.quorums && evaluate_writes(&scope, &criteria, false) == ANSWER_NO;
}

/* Stores the configuration that a side settles in. */
static void settle_other_side(struct eval *ev, struct split_side *r,
                              const struct evaluated_side *side, uint16_t viewpoint,
                              const uint8_t *members, enum write_path means)
{
	bool any_copy = means == WRITES_AFTER_PROMOTION || writes_alone(ev->class->sem);
	uint8_t faults_then[MAX_REPLICAS];

	view_from(ev, viewpoint);
	memcpy(faults_then, ev->faults, ev->class->n);
	memcpy(r->members_evaluated, members, ev->class->n);
	memcpy(r->members, members, ev->class->n);
	r->settled.leader = next_leader(ev->class, members, members, ev->faults, viewpoint);
	if (has_enough_voters(ev->class, members, ev->faults, !any_copy))
		resync_replicas(ev, r->members, faults_then);
	else
		remove_leaving_members(ev->class, r->members);
	r->settled.fallback = fallback_lasts(ev, side, r->members, faults_then);
	r->quorums = side->quorums;
	r->promoted = means == WRITES_AFTER_PROMOTION;
	r->viewpoint = viewpoint;
	r->accepts_writes = ev->split = true;
}

/* Initializes a new side with the configuration of the side that it separated from. */
static void init_other_side(struct split_side *r, const struct shard_class *k,
                            const struct config *from)
{
	memset(r->members_before, 0, k->n);
	r->config = *from;
	r->config.members = r->members_before;
	r->settled = (struct config){.viewpoint = NO_VIEWPOINT, .members = r->members};
}

/* Finds replicas that separate from a side in this step and accept writes. */
static void find_other_sides(struct eval *ev, struct config of)
{
	uint8_t members[MAX_REPLICAS];

	for (uint16_t i = 0; i < ev->class->n; i++) {
		struct evaluated_side side = evaluated_side_of(ev, &of);

		if (!is_live(ev->faults_real, i) || reached_by_a_side(ev, i))
			continue;
		enum write_path means = can_write_independently(ev, i, &side, members);
		if (!means)
			continue;
		if (ev->nother_sides == MAX_OTHER_SIDES) {
			ev->more_sides = true;
			return;
		}
		init_other_side(&ev->other_sides[ev->nother_sides], ev->class, &of);
		settle_other_side(ev, &ev->other_sides[ev->nother_sides++], &side, i, members, means);
	}
}

/*
 * An operator promotes a replica that no side reaches which accepts writes, although the old leader
 * is only cut off. Returns whether another side accepts writes then.
 */
static bool promote_elsewhere(struct eval *ev)
{
	struct evaluated_side side = evaluated_side_of(ev, &ev->config);
	uint8_t members[MAX_REPLICAS];

	for (uint16_t i = 0; i < ev->class->n && ev->nother_sides < MAX_OTHER_SIDES; i++) {
		struct split_side *new = &ev->other_sides[ev->nother_sides];

		if (!is_live_copy(ev, ev->config.members, i) || reached_by_a_side(ev, i))
			continue;
		memcpy(members, ev->config.members, ev->class->n);
		view_from(ev, i);
		/* standbys and learners that still follow a leader aren't promoted */
		uint8_t faults[MAX_REPLICAS];
		for (uint16_t k = 0; k < ev->class->n; k++)
			faults[k] = !member_info(members[k])->votes && reached_by_a_side(ev, k) ? GONE_DOWN :
			                                                                         ev->faults[k];
		struct vote_scope scope = {ev->class, ev->quorum_levels, members};
		struct criteria criteria = {side.quorums, faults, ev->limits, false};
		struct evaluated_side then = {
			.members = members, .quorums = side.quorums, .viewpoint = i};
		if (!recover_members(&scope, &criteria, members) || !has_disjoint_quorum(ev, then))
			continue;
		init_other_side(new, ev->class, &ev->config);
		ev->nother_sides++;
		settle_other_side(ev, new, &side, i, members, WRITES_AFTER_PROMOTION);
		return true;
	}
	return false;
}

/* Evaluates an existing other side by its own configuration. */
static void evaluate_other_side(struct eval *ev, struct split_side *r)
{
	struct evaluated_side side = evaluated_side_of(ev, &r->config);
	uint8_t members[MAX_REPLICAS], taken[MAX_REPLICAS];
	uint16_t i;

	for (i = 0; i < ev->class->n; i++)
		taken[i] = reached_by_a_side(ev, i);
	i = find_writer(ev, &side, CANDIDATE_OPTIONS, taken);
	if (i == NO_VIEWPOINT)
		return;
	enum write_path means = can_write_from(ev, i, &side, members, true);
	settle_other_side(ev, r, &side, i, members, means);
}

void sides_find_split(struct eval *ev)
{
	uint16_t nother_sides = ev->nother_sides;
	bool blocked_by_freeze = ev->blocked_by_freeze;

	ARRAY_EACH(r, ev->other_sides, nother_sides) {
		memcpy(r->members, r->members_before, ev->class->n);
		remove_leaving_members(ev->class, r->members);
		r->settled = r->config;
		r->settled.members = r->members;
		r->accepts_writes = false;
	}
	if (!ev->partition || ev->class->sem->fencing == FENCING_QUORUM || ev->writes == ANSWER_NO ||
	    ev->viewpoint == NO_VIEWPOINT) {
		ev->promotes_elsewhere = false;
		return;
	}
	/* an election on one side doesn't help those that still lack the dependency */
	ev->blocked_by_freeze |= ev->others_blocked;
	for (uint16_t k = 0; k < nother_sides; k++)
		evaluate_other_side(ev, &ev->other_sides[k]);
	if (ev->class->sem->fencing == FENCING_NONE)
		find_other_sides(ev, ev->config);
	for (uint16_t k = 0; k < nother_sides; k++)
		if (ev->other_sides[k].accepts_writes && ev->class->sem->fencing == FENCING_NONE)
			find_other_sides(ev, ev->other_sides[k].config);
	ev->promotes_elsewhere = ev->promotes_elsewhere && ev->class->sem->discards_side &&
	                         promote_elsewhere(ev);
	ev->blocked_by_freeze = blocked_by_freeze;
	view_from(ev, ev->viewpoint);
}

/* ---- order of elections ---- */

/* Returns `now` for a leader that was elected in this step, as it is later than all others. */
static uint8_t election_order(const struct config *then, uint16_t leader, uint8_t now)
{
	return then->leader == leader ? then->election_order : now;
}

void sides_rank(struct eval *ev)
{
	uint8_t now = ev->config.election_order;

	ev->election_order = 0;
	if (!ev->nother_sides || !ev->class->sem->discards_side)
		return;
	for (uint16_t k = 0; k < ev->nother_sides; k++)
		if (ev->other_sides[k].config.election_order > now)
			now = ev->other_sides[k].config.election_order;
	now++;
	ev->election_order = election_order(&ev->config, ev->leader, now);
	ARRAY_EACH(r, ev->other_sides, ev->nother_sides)
		r->settled.election_order = election_order(&r->config, r->settled.leader, now);
	/* without gaps, so that states that only differ in these numbers are equal */
	uint8_t rank[UINT8_MAX + 1] = {0}, next = 0;
	rank[ev->election_order] = 1;
	for (uint16_t k = 0; k < ev->nother_sides; k++)
		rank[ev->other_sides[k].settled.election_order] = 1;
	for (int i = 0; i <= UINT8_MAX; i++)
		rank[i] = rank[i] ? next++ : 0;
	ev->election_order = rank[ev->election_order];
	for (uint16_t k = 0; k < ev->nother_sides; k++)
		ev->other_sides[k].settled.election_order = rank[ev->other_sides[k].settled.election_order];
}

/* ---- the end of a split brain ---- */

static struct config *config_at(struct eval *ev, uint16_t side)
{
	return side ? &ev->other_sides[side - 1].config : &ev->config;
}

static uint8_t *members_at(struct eval *ev, uint16_t side)
{
	return side ? ev->other_sides[side - 1].members_before : ev->members_before;
}

/* Overwrites the configuration of a side. */
static void copy_side(struct eval *ev, uint16_t side, const struct config *from)
{
	memcpy(members_at(ev, side), from->members, ev->class->n);
	*config_at(ev, side) = *from;
	config_at(ev, side)->members = members_at(ev, side);
}

static void exchange_sides(struct eval *ev, uint16_t a, uint16_t b)
{
	uint8_t members[MAX_REPLICAS];
	struct config was = *config_at(ev, a);

	was.members = memcpy(members, members_at(ev, a), ev->class->n);
	copy_side(ev, a, config_at(ev, b));
	copy_side(ev, b, &was);
}

static void remove_side(struct eval *ev, uint16_t side)
{
	for (ev->nother_sides--; side <= ev->nother_sides; side++)
		copy_side(ev, side, config_at(ev, (uint16_t)(side + 1)));
}

/* ---- sides that reach each other ---- */

/* Returns the leader of a side if it is up, otherwise its first in-sync replica that is up. */
static uint16_t representative(const struct eval *ev, const struct config *c)
{
	if (ev->class->sem->has_leader && is_live(ev->faults_real, c->leader))
		return c->leader;
	for (uint16_t i = 0; i < ev->class->n; i++)
		if (is_live(ev->faults_real, i) && (c->members[i] & MEMBER_IN_SYNC))
			return i;
	return NO_VIEWPOINT;
}

static uint32_t count_in_sync(const uint8_t *members, uint16_t n)
{
	uint32_t size = 0;

	for (uint16_t i = 0; i < n; i++)
		size += (members[i] & MEMBER_IN_SYNC) != 0;
	return size;
}

/* The most recently elected leader wins, otherwise the side with more in-sync replicas. */
static bool outranks(const struct config *a, const struct config *b, uint16_t n)
{
	if (a->election_order != b->election_order)
		return a->election_order > b->election_order;
	return count_in_sync(a->members, n) > count_in_sync(b->members, n);
}

/* With `after_split: merge`, the writes and the members of both sides stay. */
static void merge_members(uint8_t *stays, const uint8_t *goes, uint16_t n)
{
	for (uint16_t i = 0; i < n; i++) {
		uint8_t out = (stays[i] | goes[i]) & MEMBER_LEAVING ? MEMBER_LEAVING : MEMBER_NONVOTING;

		/* in the electorate, the less restrictive side counts */
		if (member_in_electorate(stays[i]) || member_in_electorate(goes[i]))
			out = 0;
		stays[i] |= goes[i] & (MEMBER_IN_SYNC | MEMBER_ASYNC | MEMBER_LOST_UNFLUSHED);
		stays[i] = (uint8_t)((stays[i] & ~(MEMBER_NONVOTING | MEMBER_LEAVING)) | out);
	}
}

/*
 * Merges the first two sides that reach each other. The writes of one side may be lost. Returns
 * false if there are none.
 */
static bool merge_next_pair(struct eval *ev)
{
	bool discards = ev->class->sem->discards_side;

	for (uint16_t a = 0; a < ev->nother_sides; a++)
		for (uint16_t b = (uint16_t)(a + 1); b <= ev->nother_sides; b++) {
			uint16_t one = representative(ev, config_at(ev, a));
			uint16_t other = representative(ev, config_at(ev, b));

			if (one == NO_VIEWPOINT || other == NO_VIEWPOINT || !reaches(ev, one, other))
				continue;
			if (!discards)
				merge_members(members_at(ev, a), members_at(ev, b), ev->class->n);
			else if (outranks(config_at(ev, b), config_at(ev, a), ev->class->n))
				exchange_sides(ev, a, b);
			ev->sides_met |= discards;
			remove_side(ev, b);
			return true;
		}
	return false;
}

/* ---- sides that can't write any more ---- */

/* Returns whether an in-sync replica can write without a promotion. Tries the fallback last. */
static bool can_write_without_promotion(struct eval *ev, uint16_t side)
{
	struct evaluated_side s = evaluated_side_of(ev, config_at(ev, side));
	uint8_t members[MAX_REPLICAS];

	do
		for (uint16_t i = 0; i < ev->class->n; i++)
			if ((s.members[i] & MEMBER_IN_SYNC) && is_candidate(ev, s.members, i) &&
			    can_write_from(ev, i, &s, members, false))
				return true;
	while (try_fallback(ev, &s));
	return false;
}

/* With leaders, a side that can't write any more ends if another one accepts writes. */
static void end_stopped_sides(struct eval *ev)
{
	if (!ev->class->sem->has_leader || !can_write_without_promotion(ev, 0))
		return;
	for (uint16_t side = ev->nother_sides; side > 0; side--) {
		if (can_write_without_promotion(ev, side))
			continue;
		remove_side(ev, side);
		ev->side_stopped_writing = true;
	}
}

void sides_end_split(struct eval *ev)
{
	if (!ev->nother_sides)
		return;
	while (merge_next_pair(ev))
		;
	/*
	 * The first side that continues to write becomes the reported one. If there is none, it is the
	 * first that can write at all, or the current one.
	 */
	uint16_t side = 0;
	while (side <= ev->nother_sides && !can_write_without_promotion(ev, side))
		side++;
	for (uint16_t able = 0; side > ev->nother_sides && able <= ev->nother_sides; able++) {
		struct evaluated_side s = evaluated_side_of(ev, config_at(ev, able));

		if (find_writer(ev, &s, WRITE_OPTIONS, NULL) != NO_VIEWPOINT)
			side = able;
	}
	if (side && side <= ev->nother_sides)
		exchange_sides(ev, 0, side);
	end_stopped_sides(ev);
	ev->fallback = ev->config.fallback;
	ev->quorums = ev->quorums_after = quorums_of(ev->class, ev->fallback);
}
