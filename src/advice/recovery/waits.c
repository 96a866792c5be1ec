/*
 * waits - which dependencies a step of a plan waits for, and when it is done
 *
 * If the engine knows when a shard is back, the plan waits for what the engine waits for. So
 * `check`, `whatif`, `worst` and `revive` give one time. The engine has no time for an emergency
 * step, or for what comes after one. Such a step waits for each dependency that can matter.
 */
#include "advice/recovery/recovery_p.h"
#include "model/service.h"

/* ---- with a time from the engine ---- */

static const struct outcome *first_outcome(const struct planner *x,
                                           const struct stopped_group *group)
{
	return state_outcome(x->start, group->sample);
}

static bool is_timed(const struct planner *x, const struct stopped_group *group)
{
	const struct outcome *o = first_outcome(x, group);

	return o->writes == AVAILABLE_NO && o->rto != DURATION_NONE && !o->stopped_by_shard &&
	       !group->useless;
}

/* A restore would replace the service's own quorum. If the plan recovers it, that comes first. */
static void list_awaited(const struct planner *x, const struct stopped_group *group,
                         enum way_back way, awaited_services *ret)
{
	const struct service *sv = &x->m->services[group->service];

	state_list_awaited(x->start, group->sample, way, ret);
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (way == WAY_RESTORE && x->m->services[need->service].quorum_name)
			vec_push(ret, need->service);
}

void find_awaited(struct planner *x)
{
	VEC_EACH(group, &x->groups)
		if (is_timed(x, group))
			list_awaited(x, group, first_outcome(x, group)->way, &group->awaited);
}

/* Returns whether a step is how the engine gets to the RTO in `o`. */
static bool takes_way_of(const struct recovery_step *step, const struct outcome *o)
{
	if (o->way == WAY_NONE)
		return step->recovery_action == RECOVERY_NONE || is_left_to_provider(step, o);
	return o->way == WAY_ALONE ? step->recovery_action == RECOVERY_LOWER :
	                             o->way == way_of_action(step->recovery_action);
}

/* ---- without one ---- */

static bool is_only_to_start(const struct need *need)
{
	return need->mode == NEED_START || need->mode == NEED_NO_NEW_MEMBERS;
}

/* Returns whether some of its shards need members that have yet to start. */
static bool has_to_start(const struct planner *x, uint32_t service)
{
	const struct planned_service *own = &x->services[service];
	const struct semantics *sem = &x->m->services[service].sem;

	ARRAY_EACH(group, own->groups, own->ngroups) {
		const struct outcome *o = &group->before;

		if (o->starting || !o->live || o->loss.verdict >= DATA_BACKUP ||
		    way_starts_instances(sem, o->way) || (!sem->min_fragments && !o->held))
			return true;
	}
	return false;
}

/* Returns whether the service only reads from a dependency, and can do so before the plan. */
static bool can_read_already(const struct planner *x, const struct need *need)
{
	struct summary sum;

	if (need->mode != NEED_DOWN || need->level || state_partitioned(x->start))
		return false;
	state_service_summary(x->start, need->service, &sum);
	return !sum.reads[AVAILABLE_NO] && (need->accepts_stale || !sum.reads[AVAILABLE_STALE]);
}

static void list_possibly_awaited(const struct planner *x, uint32_t service, awaited_services *ret)
{
	const struct service *sv = &x->m->services[service];
	const bool starts = has_to_start(x, service);

	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (x->services[need->service].ngroups && (starts || !is_only_to_start(need)) &&
		    !can_read_already(x, need))
			vec_push(ret, need->service);
}

/* ---- the order ---- */

static bool is_needed_to_run(const struct service *sv, uint32_t needed)
{
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (need->service == needed && !is_only_to_start(need))
			return true;
	return false;
}

static bool is_any_open(const struct planner *x, uint32_t service, const awaited_services *awaited,
                        bool also_to_start)
{
	VEC_EACH(needed, awaited)
		if (is_open(&x->services[*needed]) &&
		    (also_to_start || is_needed_to_run(&x->m->services[service], *needed)))
			return true;
	return false;
}

bool has_open_dependency(const struct planner *x, uint32_t service, bool also_to_start)
{
	const struct planned_service *own = &x->services[service];
	CLEANUP(vec_release) awaited_services possibly = {0};
	bool lacks_time = false;

	ARRAY_EACH(group, own->groups, own->ngroups) {
		if (!group->is_open)
			continue;
		if (!is_timed(x, group))
			lacks_time = true;
		else if (is_any_open(x, service, &group->awaited, also_to_start))
			return true;
	}
	if (lacks_time)
		list_possibly_awaited(x, service, &possibly);
	return is_any_open(x, service, &possibly, also_to_start);
}

/* ---- the times ---- */

static duration end_of_service(const struct planner *x, uint32_t service)
{
	return service == NO_SERVICE ? 0 : x->plan->services[service].done_after;
}

/* Returns the one that is back later. Either can be NO_SERVICE. */
static uint32_t later_service(const struct planner *x, uint32_t a, uint32_t b)
{
	const duration end = end_of_service(x, b);

	return b != NO_SERVICE && duration_max(end_of_service(x, a), end) == end ? b : a;
}

/* Returns the dependency of a group's step that the plan has brought back last, or NO_SERVICE. */
static uint32_t last_dependency(const struct planner *x, const struct stopped_group *group,
                                const struct recovery_step *step)
{
	const struct outcome *o = first_outcome(x, group);
	const enum way_back way = takes_way_of(step, o) ? o->way : way_of_action(step->recovery_action);
	CLEANUP(vec_release) awaited_services awaited = {0};
	uint32_t last = NO_SERVICE;

	if (is_timed(x, group) && (way || takes_way_of(step, o)))
		list_awaited(x, group, way, &awaited);
	else
		list_possibly_awaited(x, group->service, &awaited);
	VEC_EACH(needed, &awaited)
		if (x->services[*needed].has_steps)
			last = later_service(x, last, *needed);
	return last;
}

/* Returns when a step is done for a group, if it begins at that time. */
static duration end_of_step(const struct planner *x, const struct stopped_group *group,
                            const struct recovery_step *step, duration begins)
{
	const struct outcome *o = first_outcome(x, group);
	const duration end = duration_max(duration_add(begins, step->takes),
	                                  state_shared_pause(x->start, group->service));

	/* a dependency can serve before all of its shards are back, and the engine waits for all */
	return is_timed(x, group) && takes_way_of(step, o) ? duration_max(end, o->rto) : end;
}

void set_service_times(struct planner *x, uint32_t service)
{
	struct planned_service *own = &x->services[service];
	duration *done = &x->plan->services[service].done_after;
	const duration earlier = *done;

	ARRAY_EACH(group, own->groups, own->ngroups) {
		if (group->step == NO_PLAN_STEP)
			continue;
		struct recovery_step *step = &x->plan->steps.at[group->step];
		const uint32_t after = last_dependency(x, group, step);
		const duration ready = is_timed(x, group) ? group->done_after : earlier;

		group->done_after = end_of_step(x, group, step,
		                                duration_max(ready, end_of_service(x, after)));
		step->after = later_service(x, step->after, after);
		step->done_after = duration_max(step->done_after, group->done_after);
		*done = duration_max(*done, step->done_after);
		own->has_steps = true;
	}
	/* shards that have only stopped with another one are back with it */
	ARRAY_EACH(group, own->groups, own->ngroups)
		if (group->step != NO_PLAN_STEP && !group->next.recovery_action)
			x->plan->steps.at[group->step].done_after = *done;
}

void set_alternative_time(const struct planner *x, const struct recovery_step *step)
{
	struct recovery_step *other = step->alternative;
	const struct planned_service *own = &x->services[other->service];

	ARRAY_EACH(group, own->groups, own->ngroups) {
		if (other->service == step->service && !recovery_step_is_for(step, group->snapshot))
			continue;
		uint32_t after = step->after;

		if (other->service == step->service && is_timed(x, group))
			after = last_dependency(x, group, other);
		other->done_after = duration_max(other->done_after,
		                                 end_of_step(x, group, other, end_of_service(x, after)));
	}
}
