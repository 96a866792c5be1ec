/*
 * choice - decides between the survivors of a shard and its backup
 *
 * A survivor with a full copy comes first, whatever the objectives are: it usually lacks seconds,
 * and a backup lacks hours. The restore stays in the plan as an alternative if `check` counts on
 * it, or if it may be the better way.
 */
#include "advice/recovery/recovery_p.h"

#include "analysis/reasons/reasons.h"

#define ONLY_RESTORE (1u << RECOVERY_RESTORE)
/* A survivor that lags by more than this has to be compared with the backup. */
#define MAX_TRUSTED_LAG ((duration)60 * 1000 * 1000)

/* Returns whether the survivors have all writes that aren't lost yet, whichever of them led. */
static bool keeps_every_write(const struct outcome *now, const struct prescription *p)
{
	const struct shard_loss *then = &p->accepted.loss;

	return then->verdict_if_moved <= now->loss.final_verdict &&
	       !duration_exceeds(then->rpo_if_moved, now->loss.final_rpo);
}

static bool may_backup_be_newer(const struct outcome *now, const struct prescription *p)
{
	return duration_exceeds(p->accepted.loss.rpo_if_moved, now->backup_age) &&
	       !keeps_every_write(now, p);
}

/* Returns whether a member with data is up that followed closely until the failure. */
static bool has_fresh_survivor(const struct state *s, uint32_t shard, const struct prescription *p)
{
	CLEANUP(shard_why_release) struct shard_why why = state_explain_shard(s, shard);
	const struct semantics *sem = shard_semantics(why.model, shard);
	const duration loss = p->accepted.loss.rpo_if_moved;

	if (loss != DURATION_NONE)
		return loss <= MAX_TRUSTED_LAG;
	ARRAY_EACH(r, why.replicas, why.nreplicas) {
		if (r->role == ROLES || !role_info[r->role].holds_live_copy || !r->live || r->empty)
			continue;
		if (r->in_write_set || (r->follower && !duration_exceeds(sem->lag, MAX_TRUSTED_LAG)))
			return true;
	}
	return false;
}

/* Chooses for a shard none of whose members that are up has data of its own. */
static struct recovery_choice choose_without_copy(const struct state *s, uint32_t shard,
                                                  const struct prescription *mildest,
                                                  const struct prescription *restore)
{
	const struct outcome *now = state_outcome(s, shard);
	const bool uses_storage = shard_semantics(model_of_state(s), shard)->data_in == DATA_IN_NEEDS;

	if (now->way != WAY_RESTORE || (uses_storage && keeps_every_write(now, mildest)))
		return (struct recovery_choice){.first = *mildest};
	return (struct recovery_choice){.first = *restore};
}

struct recovery_choice choose_recovery(const struct state *s, uint32_t shard,
                                       recovery_action_set excluded)
{
	const struct outcome now = *state_outcome(s, shard);
	struct prescription mildest = prescribe(s, shard, excluded);

	if (mildest.backup == NO_DOMAIN || !mildest.recovery_action ||
	    mildest.recovery_action >= RECOVERY_RESTORE)
		return (struct recovery_choice){.first = mildest};
	const struct prescription restore = prescribe(s, shard, excluded | ~ONLY_RESTORE);

	if (!restore.recovery_action)
		return (struct recovery_choice){.first = mildest};
	if (!mildest.has_surviving_copy)
		return choose_without_copy(s, shard, &mildest, &restore);
	if (now.loss.verdict == DATA_BACKUP && !keeps_every_write(&now, &mildest) &&
	    shard_has_chosen_machines(model_of_state(s), shard))
		return (struct recovery_choice){.first = restore,
		                                .other = mildest}; /* only a part is left */
	mildest.may_be_stale = !keeps_every_write(&now, &mildest) &&
	                       !has_fresh_survivor(s, shard, &mildest);
	if (now.way == WAY_RESTORE || mildest.may_be_stale || may_backup_be_newer(&now, &mildest))
		return (struct recovery_choice){.first = mildest, .other = restore};
	return (struct recovery_choice){.first = mildest};
}
