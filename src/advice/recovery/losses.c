/* losses - what a way out loses */
#include "advice/recovery/recovery_p.h"

static struct recovery_loss loss_of_data(enum data_verdict data, duration rpo)
{
	static const enum loss_extent extents[DATA_VERDICTS] = {
		[DATA_SAFE] = LOSES_NOTHING,    [DATA_RECENT_LOST] = LOSES_RECENT,
		[DATA_STALE] = LOSES_RECENT,    [DATA_BACKUP] = LOSES_SINCE_BACKUP,
		[DATA_LOST] = LOSES_EVERYTHING,
	};

	return (struct recovery_loss){extents[data], rpo};
}

struct recovery_loss loss_of_summary(const struct summary *sum)
{
	enum data_verdict worst = DATA_LOST;

	while (worst > DATA_SAFE && !sum->data[worst])
		worst--;
	return loss_of_data(worst, sum->rpo);
}

struct recovery_loss loss_of_recovery_action(enum recovery_action recovery_action,
                                             const struct semantics *sem,
                                             const struct outcome *before,
                                             const struct outcome *after)
{
	const bool has_own_data = sem->min_fragments && sem->data_in != DATA_IN_NEEDS;
	const bool is_old = after->data == before->final_data && after->rpo == before->rpo &&
	                    after->step_data == DATA_SAFE && before->step_data != DATA_LOST &&
	                    !after->restored;

	if (!is_old && after->data != DATA_SAFE)
		return loss_of_data(after->data,
		                    recovery_action == RECOVERY_FORCE ? DURATION_NONE : after->rpo);
	if (recovery_action == RECOVERY_FORCE && has_own_data)
		return (struct recovery_loss){LOSES_MAYBE, DURATION_NONE};
	if (after->data == DATA_SAFE && after->data_if_moved != DATA_SAFE)
		return (struct recovery_loss){LOSES_MAYBE, after->rpo_if_moved};
	return (struct recovery_loss){LOSES_NOTHING, 0};
}

struct recovery_loss greater_loss(struct recovery_loss a, struct recovery_loss b)
{
	return (struct recovery_loss){MAX(a.extent, b.extent), duration_max(a.bound, b.bound)};
}
