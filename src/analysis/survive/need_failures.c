/* need_failures - searches for failures that stop a shard through a dependency */
#include "analysis/analysis_p.h"
#include "analysis/survive/needs.h"
#include "analysis/survive/survive_p.h"
#include "base/work_meter.h"

#define MAX_FAILED 2048u /* failures; each is a recursion */

struct failure_search {
	struct failure_trial trial;
	uint32_t service;
	enum target target;
	struct survive_requirement requirement; /* no person helps, as these outcomes have no waits */
	/* [level] further failures that are allowed; [0]: shared domains */
	uint32_t allowed[MAX_LEVELS + 1];
	place_list own;                 /* places whose failure can affect the service's own replicas */
	place_list excluded;            /* places that were tried with the current failures */
	uint64_t max_evaluated;
	bool gave_up;
};

bool failures_only_harm(struct analysis *a, uint32_t service)
{
	return !a->partitioned && !a->must_simulate[service] && !service_may_recover(a, service) &&
	       !some_need_may_recover(a, service) && !needs_are_limited(a, service);
}

/* Returns whether any shard stops if dependencies limit the service by `dependency_limits`. */
static bool stops_shard(struct failure_search *h, uint8_t dependency_limits)
{
	const struct service *sv = &h->trial.a->model->services[h->service];

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct placement_class *f = placement_class_of(h->trial.a, shard);

		if (judge_exemptions(h->trial.a, f, &h->requirement) & miss_of_target(h->target))
			continue;
		const struct outcome o = trial_outcome(&h->trial, shard, dependency_limits);

		if (judge_outcome(h->trial.a, f, &h->requirement, &o) & miss_of_target(h->target))
			return true;
	}
	return false;
}

static void list_next_failures(struct failure_search *h, uint8_t dependency_limits, place_list *ret)
{
	const service_list service = {.at = &h->service, .len = 1};
	uint32_t allowed = 0;

	for (uint32_t level = 0; level <= MAX_LEVELS; level++)
		allowed |= h->allowed[level];
	if (!allowed)
		return;
	relevant_to_needs(&h->trial, h->service, ret);
	if (dependency_limits && !h->own.len)
		places_around_services(h->trial.a, h->trial.levels, &service, &h->own);
	for (size_t i = 0; dependency_limits && i < h->own.len; i++)
		vec_push(ret, h->own.at[i]);
	place_list_unique(ret);
}

/* Tries the current failures, then each further one that is relevant. */
static bool extend_failures(struct failure_search *h)
{
	struct analysis *a = h->trial.a;
	uint8_t dependency_limits = trial_dependency_limits(&h->trial, h->service);
	bool found = dependency_limits && stops_shard(h, dependency_limits);
	size_t excluded = h->excluded.len;
	CLEANUP(vec_release) place_list next = {0};

	work_count(WORK_STEP, 1);
	if (!found)
		list_next_failures(h, dependency_limits, &next);
	for (size_t i = 0; i < next.len && !found; i++) {
		uint32_t *allowed = &h->allowed[level_index(place_level(a->model, next.at[i]))];

		h->gave_up |= h->trial.evaluated > h->max_evaluated || h->trial.failed.len > MAX_FAILED ||
		              work_spend(a->work_limit, 16);
		if (h->gave_up)
			break;
		if (!*allowed || place_list_has(&h->excluded, next.at[i]))
			continue;
		--*allowed;
		vec_push(&h->excluded, next.at[i]);
		vec_push(&h->trial.failed, next.at[i]);
		found = extend_failures(h);
		h->trial.failed.len -= !found;
		++*allowed;
	}
	h->excluded.len = excluded;
	return found;
}

/* Returns the first dependency that fails to provide everything the service needs. */
static uint32_t first_unmet(struct failure_search *h)
{
	const struct service *sv = &h->trial.a->model->services[h->service];

	ARRAY_EACH(need, sv->needs, sv->nneeds) {
		struct needed_view v =
			evaluate_needed(h->trial.a, &h->trial.failed, need->service, NULL);

		if (need->mode != NEED_START && evaluate_dependency_limits(need, &v.answers))
			return need->service;
	}
	return NO_SERVICE;
}

void find_need_failure(struct analysis *a, uint32_t service, enum target target,
                       const struct survive_requirement *requirement, struct arena *arena,
                       struct need_failure *ret)
{
	struct level_set levels = {{false}};
	struct failure_search h = {.trial = {.a = a, .levels = &levels},
	                           .service = service,
	                           .target = target,
	                           .requirement = survive_by_hand_within(requirement, 0),
	                           .max_evaluated = search_allowance(a) / TRIAL_COST};

	for (uint32_t i = 0; i < requirement->steps[0].nterms; i++) {
		struct survive_term term = requirement->steps[0].terms[i];
		uint8_t level = level_index(term.level);

		levels.has[level] |= term.count > 0;
		h.allowed[level] += term.count < MAX_DOMAINS ? term.count : MAX_DOMAINS;
	}
	*ret = (struct need_failure){.needed = NO_SERVICE};
	if (extend_failures(&h)) {
		ret->found = true;
		ret->needed = first_unmet(&h);
		ret->nfailed = (uint32_t)h.trial.failed.len;
		ret->failed = arena_copy(arena, h.trial.failed.at, ret->nfailed * sizeof(*ret->failed));
	}
	ret->undecided = !ret->found && h.gave_up;
	a->work += h.trial.evaluated * TRIAL_COST;
	failure_trial_release(&h.trial);
	free_all(h.own.at, h.excluded.at);
}

bool must_follow_needs(struct analysis *a, uint32_t service, enum target target)
{
	return a->partitioned || a->must_simulate[service] ||
	       (target != TARGET_WRITES && service_may_recover(a, service)) ||
	       (needs_are_limited(a, service) && some_need_may_recover(a, service));
}
