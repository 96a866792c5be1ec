/*
 * sides - finds the replica that can write for a side of a network partition.
 *
 * A coordinator is a dependency that decides who leads, such as etcd for Patroni.
 */
#ifndef ENGINE_VERDICT_SIDES_P_H
#define ENGINE_VERDICT_SIDES_P_H

#include "engine/verdict/step_p.h"

/* Whether and how a side can write. */
enum write_path { CANT_WRITE, WRITES_DIRECTLY, WRITES_AFTER_PROMOTION };
/* `noptions` for find_writer(): only in-sync voters may write, or any replica with data. */
enum { CANDIDATE_OPTIONS = 2, WRITE_OPTIONS };

/* ---- viewpoint.c ---- */

/*
 * Evaluates writes from the view of replica i. With `promoting`, also tries to promote standbys.
 * `members` gets the resulting members.
 */
enum write_path can_write_from(struct eval *ev, uint16_t i, const struct evaluated_side *side,
                               uint8_t *members, bool promoting);
/*
 * Switches to the expressions of the fallback mode. Returns false if there is none, or if they were
 * used already.
 */
bool try_fallback(const struct eval *ev, struct evaluated_side *side);
/*
 * With `coordinator: decides`, returns whether the coordinator keeps the leader because it reaches
 * it, so that replica i can't take over. A coordinator that the file lacks counts as being in a
 * place that both reach, unless i reaches more domains.
 */
bool coordinator_keeps(const struct eval *ev, uint16_t leader, uint16_t i);
/*
 * Without fencing: returns whether a coordinator that detects failures, and that the file lacks,
 * counts as being with the leader instead of replica i, because that side is larger.
 */
bool detector_stays_with_leader(const struct eval *ev, uint16_t leader, uint16_t i);
/*
 * Returns whether replica i can only be promoted by the coordinator, which still reaches the
 * running leader. That applies to a standby, or to any member if neither votes nor fencing decide
 * who leads.
 */
bool shares_coordinator(const struct eval *ev, const struct evaluated_side *side, uint16_t i);
/*
 * Returns the replica that writes for a side, or NO_VIEWPOINT. Tries the fallback mode last.
 * Replicas that are `taken` (nonzero, one byte for each replica) don't count. If no votes elect the
 * leader, a side with a lower rank comes first, even if it needs a promotion or the fallback mode.
 */
uint16_t find_writer(struct eval *ev, struct evaluated_side *side, int noptions,
                     const uint8_t *taken);

/* ---- inline, for hot loops ---- */

/* Returns whether replica i is a voter that is up and, for services with data, in sync. */
static inline bool is_candidate(const struct eval *ev, const uint8_t *members, uint16_t i)
{
	return is_live(ev->faults_real, i) && member_role(members[i]) == ROLE_VOTER &&
	       (!ev->class->sem->min_fragments || (members[i] & MEMBER_IN_SYNC));
}

static inline bool is_live_copy(const struct eval *ev, const uint8_t *members, uint16_t i)
{
	return is_live(ev->faults_real, i) && member_info(members[i])->holds_live_copy;
}

static inline struct evaluated_side evaluated_side_of(const struct eval *ev, const struct config *c)
{
	return (struct evaluated_side){c->members, c->leader, c->fallback,
	                               quorums_of(ev->class, c->fallback), NO_VIEWPOINT};
}

#endif
