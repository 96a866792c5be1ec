/*
 * passed_pauses - finds the longest pause that a service gets from its dependencies
 *
 * All pauses run at the same time. The longest one is therefore that of a single service, and
 * happens after the failures that are the worst for that service.
 */
#include "analysis/analysis_p.h"
#include "analysis/survive/needs.h"
#include "analysis/survive/survive_p.h"

static struct needed_pause find_own_pause(struct analysis *a, uint32_t service,
                                          const struct survive_requirement *requirement)
{
	struct needed_pause longest = {.shard = NO_SHARD};

	CLASSES_EACH(i, a, service) {
		struct survival s;

		if (longest.length == DURATION_NONE || work_ended(a->work_limit))
			break;
		analysis_survive(a, i, requirement, &s);
		longest.undecided |= s.undecided;
		if (duration_max(longest.length, s.pause) == longest.length)
			continue;
		longest.length = s.pause;
		longest.shard = a->classes.at[i].first_shard;
		longest.by = s.pause_by;
	}
	return longest;
}

/* Caches results for failures of one level, as many services can have the same dependency. */
static struct needed_pause own_pause(struct analysis *a, uint32_t service,
                                     const struct survive_requirement *requirement)
{
	uint64_t key;

	if (!key_of_needed(service, requirement, &key))
		return find_own_pause(a, service, requirement);
	uint32_t i = table_find_or_add(&a->needed_pause_index, key, (uint32_t)a->needed_pauses.len);
	if (i == a->needed_pauses.len)
		vec_push(&a->needed_pauses, find_own_pause(a, service, requirement));
	return a->needed_pauses.at[i];
}

/* Returns whether failures may keep a service from failing over, so that it stops instead. */
static bool may_freeze(struct analysis *a, uint32_t service,
                       const struct survive_requirement *requirement)
{
	const struct survive_requirement automatic = survive_by_hand_within(requirement, 0);

	ARRAY_EACH(need, a->model->services[service].needs, a->model->services[service].nneeds)
		if (need->mode == NEED_FREEZE)
			return !needs_survive(a, service, TARGET_WRITES, &automatic);
	return false;
}

/*
 * Finds the longest pause that reaches the service, and the dependency where it begins. Returns
 * false if the failures of the requirement have to be simulated for a dependency.
 */
static bool find_longest_pause(struct analysis *a, uint32_t service,
                               const struct survive_requirement *requirement,
                               struct needed_pause *ret)
{
	CLEANUP(free_pointer)
	struct needed_pause *pauses = xmalloc((uint64_t)a->model->nservices * sizeof(*pauses));
	struct survive_requirement any_shard = *requirement;
	CLEANUP(vec_release) service_list services = {0};
	bool possible = true;

	any_shard.min_replicas = 0; /* exempts shards of this service only */
	pauses[service] = (struct needed_pause){.shard = NO_SHARD};
	list_needed(a, service, &services);
	for (size_t i = 0; i < services.len && possible; i++) {
		uint32_t s = services.at[i];
		const struct service *sv = &a->model->services[s];

		pauses[s] = (struct needed_pause){.shard = NO_SHARD};
		/* a service that waits for its detector adds two pauses */
		possible = !evaluate_has_detector(sv);
		if (s != service && possible)
			possible = !analysis_needs_simulation(a, s, &any_shard) &&
			           !may_freeze(a, s, &any_shard);
		if (s != service && possible)
			pauses[s] = own_pause(a, s, &any_shard);
		ARRAY_EACH(need, sv->needs, sv->nneeds) {
			if (need->mode == NEED_START) /* not in the list, and passes no pause on */
				continue;
			struct needed_pause needed = pauses[need->service];
			needed.length = evaluate_passed_pause(sv, need, needed.length);
			if (!needed.length)
				continue;
			pauses[s].undecided |= needed.undecided;
			if (duration_max(pauses[s].length, needed.length) != pauses[s].length)
				pauses[s] = needed;
		}
	}
	*ret = pauses[service];
	return possible;
}

/* Copies the failed domains of all steps. */
static void copy_failures(const struct analysis *a, const struct needed_pause *pause,
                          const struct survive_requirement *requirement, struct arena *arena,
                          struct need_failure *ret)
{
	CLEANUP(vec_release) place_list failed = {0};
	CLEANUP(vec_release) VEC(uint32_t) steps = {0};

	for (uint32_t step = 0; step < requirement->nsteps; step++) {
		counterexample_add_places(a, pause->shard, &pause->by, (uint8_t)step, &failed);
		while (steps.len < failed.len)
			vec_push(&steps, step);
	}
	*ret = (struct need_failure){
		.found = true, .needed = NO_SERVICE, .nfailed = (uint32_t)failed.len};
	ret->failed = arena_copy(arena, failed.at, failed.len * sizeof(*failed.at));
	ret->failed_in_step = arena_copy(arena, steps.at, steps.len * sizeof(*steps.at));
}

/* Returns the outcome of a shard after these failures. Its dependencies stay as they are. */
static const struct outcome *outcome_after_steps(struct analysis *a, uint32_t shard,
                                                 const struct need_failure *by)
{
	struct failure_trial t = {.a = a};
	transition_id s = placement_class_of(a, shard)->start;

	for (uint32_t i = 0; i < by->nfailed; i++) {
		uint8_t lost[shard_size(a->model, shard)];

		memset(lost, 0, sizeof(lost));
		vec_push(&t.failed, by->failed[i]);
		if (i + 1 < by->nfailed && by->failed_in_step[i + 1] == by->failed_in_step[i])
			continue;
		for (uint32_t k = 0; k < shard_size(a->model, shard); k++)
			if (trial_has_failed(&t, shard_places(a->model, shard)[k]))
				lost[k] = GONE_DOWN | GONE_LOST;
		s = evaluate_step(a->engine, s, lost);
	}
	failure_trial_release(&t);
	return evaluate_outcome(a->engine, s);
}

bool find_passed_pause(struct analysis *a, uint32_t service,
                       const struct survive_requirement *requirement, struct arena *arena,
                       struct longest_time *ret, bool *ret_undecided)
{
	struct needed_pause pause;

	*ret = (struct longest_time){.shard = NO_SHARD};
	if (!find_longest_pause(a, service, requirement, &pause))
		return false;
	*ret_undecided = pause.undecided;
	if (!pause.length)
		return true;
	copy_failures(a, &pause, requirement, arena, &ret->by);
	CLASSES_EACH(i, a, service) {
		const struct placement_class *f = &a->classes.at[i];

		if (judge_exemptions(a, f, requirement) & MISSES_RTO)
			continue;
		const struct outcome *o = outcome_after_steps(a, f->first_shard, &ret->by);

		if (!availability_serves(o->writes) || judge_downtime(requirement, o) == DURATION_NONE)
			continue;
		const uint32_t cause = model_service_of(a->model, pause.shard);
		const struct pause shared = {pause.length, cause, cause};
		ret->shard = f->first_shard;
		ret->outcome = evaluate_with_pauses(o, (struct passed_pauses){.shared = shared});
		ret->time = ret->outcome.rto;
		ret->is_too_long = judge_outcome(a, f, requirement, &ret->outcome) & MISSES_RTO;
		break;
	}
	return true;
}
