/* stopped_needs - finds the dependencies that cause a missed target */
#include "analysis/survive/needs.h"
#include "analysis/survive/survive_p.h"

bool is_stopped_by_need(struct failure_sequence *q, uint32_t shard, enum target target,
                        const struct need *need)
{
	const struct service *needed = &q->a->model->services[need->service];
	struct shard_why why = {.frozen_stop = false};
	uint32_t working = 0;

	if (need->mode == NEED_FREEZE)
		state_why(q->state, shard, &why);
	if (target == TARGET_DATA ||
	    !(need->mode == NEED_PASS || need->mode == NEED_DOWN || why.frozen_stop ||
	      (need->mode == NEED_READ_ONLY && target == TARGET_WRITES)))
		return false;
	q->evaluated += needed->nshards;
	for (uint32_t other = needed->first_shard; other < needed->first_shard + needed->nshards;
	     other++)
		working += target_holds(analysis_target_needed(need, target),
		                        outcome_without_times(q->state, need->service, other));
	return need->all ? working < needed->nshards : !working;
}

struct stopped_query {
	enum target target;
	bool *stopped;
};

/* Marks the dependencies that stop the first broken shard. Returns whether all are marked. */
static bool mark_stopped_needs(struct failure_sequence *q)
{
	const struct stopped_query *f = q->context;
	const struct service *sv = &q->a->model->services[q->service];
	uint32_t shard = sv->first_shard, end = shard + sv->nshards;

	while (shard < end && !judge_visited_shard(q, shard))
		shard++;
	for (uint32_t i = 0; shard < end && i < sv->nneeds; i++)
		f->stopped[i] = f->stopped[i] || is_stopped_by_need(q, shard, f->target, &sv->needs[i]);
	for (uint32_t i = 0; i < sv->nneeds; i++)
		if (!f->stopped[i])
			return false;
	return true;
}

void analysis_find_stopped_needs(struct analysis *a, uint32_t service, enum target target,
                                 const struct survive_requirement *requirement, bool *ret)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct stopped_query query = {target, ret};
	struct failure_sequence q = {
		.a = a,
		.service = service,
		.requirement = requirement_with_target(requirement, target, &arena),
		.asked = miss_of_target(target),
		.visit = mark_stopped_needs,
		.context = &query};

	simulate_sequence(&q);
}
