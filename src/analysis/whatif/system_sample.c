/* system_sample - how a system replicates, as a small service of it shows */
#include "analysis/whatif/system_sample.h"

#include "model/model.h"
#include "model/shard.h"

/* Returns how many of the first members must be up for writes, or 0 if not even all are enough. */
static uint32_t count_needed_members(struct engine *e, const struct model *m)
{
	const uint32_t members = shard_size(m, 0);
	uint32_t needed = 0;

	for (uint32_t up = members; up; up--) {
		struct state *s = state_new(e);

		if (up < members)
			state_step_on(s, VERB_KILL, shard_places(m, 0) + up, members - up);
		const bool writes = availability_serves(state_outcome(s, 0)->writes);

		state_free(s);
		if (!writes)
			break;
		needed = up;
	}
	return needed;
}

static enum sample_recovery recovery_after(const struct outcome *o)
{
	if (availability_serves(o->writes))
		return RECOVERS_ITSELF;
	if (o->way == WAY_NONE)
		return RECOVERS_NEVER;
	return o->way == WAY_RESTORE ? RECOVERS_BY_RESTORE : RECOVERS_BY_HAND;
}

static void fail_first_member(struct engine *e, const struct model *m, struct system_sample *sample)
{
	struct state *s = state_new(e);

	state_step_on(s, VERB_KILL, shard_places(m, 0), 1);
	sample->recovery = recovery_after(state_outcome(s, 0));
	sample->pause = state_outcome(s, 0)->rto;
	sample->loss = missing_data_amount(state_missing_data(s, 0), LOSS_FLAGS);
	state_free(s);
}

bool system_sample_simulate(const struct model *m, struct system_sample *ret)
{
	struct engine *e = engine_new(m);

	ret->needed_for_writes = count_needed_members(e, m);
	fail_first_member(e, m, ret);
	engine_free(e);
	return ret->needed_for_writes && ret->loss.kind < AMOUNT_PART;
}
