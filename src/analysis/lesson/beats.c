/* beats - derives the course of a write from the quorums of the engine. */
#include "analysis/lesson/beats.h"

#include "analysis/lesson/ledger_quorums_p.h"
#include "analysis/whatif/shard_snapshot.h"
#include "model/service.h"

static replica_set find_configured_voters(const struct shard_why *why)
{
	replica_set voters = 0;

	for (uint32_t i = 0; i < why->nreplicas; i++)
		if (why->replicas[i].configured_role == ROLE_VOTER)
			voters |= (replica_set)1 << i;
	return voters;
}

/* A write that waits for only one replica is sent to no other before it is committed. */
static void add_committed_write(struct write_beats *b, const struct state *s,
                                const struct shard_ledger *sl, replica_set voters)
{
	replica_set reached = 0;
	bool asks_others = false;

	ARRAY_EACH(side, sl->sides, sl->nsides) {
		const replica_set fewest = ledger_find_acknowledgers(s, sl, side);
		const bool is_alone = __builtin_popcount(fewest) == 1;

		b->acknowledged |= fewest;
		b->proposed |= is_alone ? fewest : fewest | (side->members & voters);
		reached |= side->members;
		asks_others |= !is_alone;
	}
	b->later = reached & (sl->loggers | sl->backups) & ~b->proposed;
	b->silent = asks_others ? voters & ~reached : 0;
	b->ncommits = sl->nsides;
}

/* Returns whether enough replicas count as in sync, because nobody can remove the failed ones. */
static bool overrates_in_sync(const struct shard_ledger *sl, const struct shard_why *why)
{
	uint32_t in_sync = 0;

	for (uint32_t i = 0; i < why->nreplicas; i++)
		in_sync += why->replicas[i].in_write_set &&
		           ((sl->sides->members | sl->unnoticed) & only_replica(i));
	return sl->unnoticed && why->write.ntallies && in_sync >= why->write.tallies[0].need;
}

/* Returns whether a refused write is sent out at all, and then fails for lack of answers. */
static bool is_sent_in_vain(const struct state *s, const struct shard_ledger *sl,
                            const struct shard_why *why)
{
	const struct semantics *sem = shard_semantics(why->model, why->shard);
	const struct shard_snapshot now = snapshot_of(s, why);
	const uint16_t leader = why->outcome.leader;

	if (sem->refuses_unconfirmable && sem->quorums.ack_rule == ACK_INSYNC)
		return leader != NO_PEER && why->replicas[leader].live && overrates_in_sync(sl, why);
	if (now.waits_for != NO_SERVICE || sem->quorums.ack_rule == ACK_LEADER)
		return false;
	return !sem->has_leader || (leader != NO_PEER && why->replicas[leader].live);
}

struct write_beats write_beats_find(const struct ledger *l, const struct shard_ledger *sl)
{
	CLEANUP(shard_why_release) struct shard_why why = state_explain_shard(l->state, sl->shard);
	const replica_set voters = find_configured_voters(&why);
	struct write_beats b = {.has_two_phases = shard_semantics(why.model, sl->shard)->confirm ==
	                                          CONFIRM_TWO_PHASE};

	if (sl->accepts_writes) {
		add_committed_write(&b, l->state, sl, voters);
	} else if (is_sent_in_vain(l->state, sl, &why)) {
		b.proposed = b.acknowledged = voters & sl->sides->members;
		b.silent = voters & ~b.proposed;
	}
	return b;
}
