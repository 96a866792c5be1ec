/*
 * durability - what the files share that decide which acknowledged writes are missing
 *
 * A configuration stands for the writes that were acknowledged under it. Its recent writes are on
 * any set of members that may acknowledge one, and older writes are on all members that were in
 * sync or following. Its writes stay *pending* until the members that hold them have passed them
 * on to a later configuration, or until the shard goes on without them for good.
 *
 * tests/unit/engine/test_single_writes.c checks these rules against single writes.
 */
#ifndef ENGINE_VERDICT_DURABILITY_P_H
#define ENGINE_VERDICT_DURABILITY_P_H

#include "engine/verdict/step_p.h"

/* What is missing of a configuration's writes, and how much time they span at most. */
struct data_loss {
	enum data_verdict verdict;
	duration rpo;
};

/* Raises a verdict and its RPO so that they include another loss. */
static inline void include_loss(enum data_verdict *verdict, duration *rpo, struct data_loss loss)
{
	if (loss.verdict == DATA_SAFE)
		return;
	if (loss.verdict > *verdict)
		*verdict = loss.verdict;
	*rpo = duration_max(*rpo, loss.rpo);
}

/* ---- surviving_data.c ---- */

/*
 * Returns what is missing of a configuration's writes after the step. `writes_discarded` marks the
 * members that the shard leaves behind, or is NULL. If the leadership may have `moved`, it isn't
 * known which member has every write.
 */
struct data_loss config_loss(const struct eval *ev, const struct config *config,
                             const bool *writes_discarded, bool moved);
/* Returns whether the members marked in `holders` have all of its writes, whoever led. */
bool config_is_held_by(const struct eval *ev, const struct config *config, const bool *holders);
/* Returns the loss if only backups are left. It has no bound if all of them were interrupted. */
struct data_loss loss_since_backup(const struct eval *ev);

/* ---- pending_writes.c ---- */

/* Returns what a side loses in this step, and makes its writes pending. */
struct data_loss pending_add_side(struct eval *ev, const struct config *side,
                                  const bool *writes_discarded);
struct pending_loss {
	struct data_loss open; /* the worst verdict of all periods, and the RPO of the latest one */
	duration ended_rpo;    /* the sum over the periods before it */
};
/* Returns what is missing of the writes that were pending before the step, and keeps them. */
struct pending_loss pending_add_earlier(struct eval *ev);
/*
 * Forgets the pending writes after the shard has gone on with or without them. Safe ones stay if
 * they have a gap, or if a new leader hasn't replicated them yet.
 */
void pending_forget_overwritten(struct eval *ev);

#endif
