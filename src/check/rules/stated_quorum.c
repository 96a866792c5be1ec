/* stated_quorum - reports quorums that don't mean what people expect, FL442 and FL443 */
#include <string.h>

#include "base/messages.h"
#include "analysis/quorum_overlap.h"
#include "check/check_p.h"
#include "words/phrases.h"

/* ---- quorums that needn't overlap ---- */

/* As in Flexible Paxos, it is enough if each election meets each set that has confirmed a write. */
static bool has_disjoint_quorums(const struct check *c, uint32_t class)
{
	const struct placement_class *f = analysis_placement_class(c->a, class);

	return c->sv->overrides_majority && !has_impossible_expression(c, class) &&
	       quorums_can_be_disjoint(c->a, f, EXPR_WRITE, EXPR_ACK);
}

static void describe_disjoint_quorums(const struct check *c, uint32_t shard,
                                      struct finding_text *ret)
{
	const struct placement_class *f = class_of(c, shard);

	sb_add_phrase(&ret->message, c->m, "two quorums of '{shard %u}' needn't overlap", shard);
	sb_add_phrase(&ret->why, NULL, "'{text %s}' isn't a majority of its %u voters",
	              placement_class_semantics(c->m, f)->quorums.write.text, count_voters(f));
	sb_add(&ret->further_why, "in a partition, both sides can elect a leader: a split brain");
	sb_addf(&ret->hint, "write '%s: majority'",
	        is_set_by_quorum_key(c->sv, QUORUM_WRITE) ? "quorum" : "write");
	identify(c, ret, ID_DISJOINT_QUORUMS, shard);
}

/* ---- a quorum of one primary ---- */

/* `quorum: 1` means just that, and FL404 reports a higher number. */
static bool counts_only_primary(const struct check *c, uint32_t class)
{
	return c->sv->states_share_as_quorum &&
	       has_only_primary_as_voter(analysis_placement_class(c->a, class));
}

static void describe_quorum_of_primary(const struct check *c, uint32_t shard,
                                       struct finding_text *ret)
{
	sb_add_phrase(&ret->message, c->m, "the 'quorum' of '{shard %u}' counts only its primary",
	              shard);
	explain_quorum_of_primary(ret);
	suspect_survival(c, "only the primary votes");
	identify(c, ret, ID_QUORUM_OF_PRIMARY, shard);
}

static bool waits_only_for_primary(const struct check *c, uint32_t class)
{
	return c->sv->ack_share_pos.line &&
	       has_only_primary_as_voter(analysis_placement_class(c->a, class));
}

static void describe_ack_of_primary(const struct check *c, uint32_t shard, struct finding_text *ret)
{
	sb_add_phrase(&ret->message, c->m, "the 'ack' of '{shard %u}' counts only its primary", shard);
	sb_add(&ret->why, "the other replicas are standbys, and a write never waits for those");
	sb_add(&ret->hint, c->sv->sem.promoted_by ?
	                       "for a synchronous standby, write 'system: sync-standby' instead" :
	                       "write 'role: voter' for each replica that is synchronous");
	sb_add(&ret->alternative, "remove 'ack' if replication is asynchronous");
	identify(c, ret, ID_ACK_OF_PRIMARY, shard);
}

void evaluate_stated_quorum(const struct check *c)
{
	report_finding(c,
	               &(struct finding){CODE_DISJOINT_QUORUMS, c->sv->quorum_pos, has_disjoint_quorums,
	                                 .describe = describe_disjoint_quorums});
	report_finding(c, &(struct finding){"FL443", c->sv->quorum_pos, counts_only_primary,
	                                    .describe = describe_quorum_of_primary});
	report_finding(c, &(struct finding){"FL443", c->sv->ack_share_pos, waits_only_for_primary,
	                                    .describe = describe_ack_of_primary});
}
