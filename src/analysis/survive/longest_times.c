/* longest_times - finds the longest RPO and RTO in the failures of a requirement */
#include "analysis/analysis_p.h"
#include "analysis/survive/needs.h"
#include "analysis/survive/survive_p.h"

struct longest_query {
	struct arena *arena;
	struct longest_time *rpo, *rto;
	bool needs_person; /* after some of the failures */
};

static void record_longest(struct failure_sequence *q, struct longest_time *l, uint32_t shard,
                           duration seen, const struct outcome *o)
{
	const struct longest_query *query = q->context;

	if (duration_max(l->time, seen) == l->time)
		return;
	*l = (struct longest_time){.time = seen, .shard = shard, .outcome = *o};
	copy_failed_places(q, query->arena, &l->by);
}

/* Records the longest times of all shards. Returns false, so that all combinations are visited. */
static bool record_all_times(struct failure_sequence *q)
{
	struct longest_query *query = q->context;
	const struct service *sv = &q->a->model->services[q->service];

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct placement_class *f = placement_class_of(q->a, shard);

		q->evaluated += f->n;
		if (placement_class_is_exempt(f, q->requirement))
			continue;
		const struct outcome *o = state_outcome(q->state, shard);
		query->needs_person |= outcome_is_back_by_hand(o);
		if (placement_class_holds(f, TARGET_DATA))
			record_longest(q, query->rpo, shard, o->loss.rpo_if_moved, o);
		if (placement_class_holds(f, TARGET_WRITES))
			record_longest(q, query->rto, shard, o->rto, o);
	}
	return false;
}

static void record_later_time(struct failure_sequence *q, const struct later_failures *later,
                              uint32_t class, enum target target, struct longest_time *l,
                              duration seen, const struct counterexample *by)
{
	uint32_t shard = seen ? first_that_held(q, later, class, target) : NO_SHARD;
	size_t failed = q->failed.len;

	if (shard == NO_SHARD || duration_max(l->time, seen) == l->time)
		return;
	add_later_failures(q, later, shard, by);
	record_longest(q, l, shard, seen,
	               evaluate_outcome(later->analysis->engine,
	                                counterexample_transition(later->analysis, shard, by)));
	q->failed.len = failed;
}

/* The same for all failures after the last repair. */
static bool record_later_times(struct failure_sequence *q)
{
	const struct longest_query *query = q->context;
	struct later_failures later;

	later_begin(q, &later);
	CLASSES_EACH(i, later.analysis, q->service) {
		struct survival s;

		analysis_survive(later.analysis, i, &later.requirement, &s);
		q->gave_up |= s.undecided;
		record_later_time(q, &later, i, TARGET_DATA, query->rpo, s.rpo, &s.rpo_by);
		record_later_time(q, &later, i, TARGET_WRITES, query->rto, s.rto, &s.rto_by);
	}
	later_end(q, &later);
	return false;
}

/* Returns whether the service, or one that it depends on, needs another one to start. */
static bool has_start_needs(struct analysis *a, uint32_t service)
{
	CLEANUP(vec_release) service_list needed = {0};

	list_needed(a, service, &needed);
	VEC_EACH(s, &needed)
		ARRAY_EACH(need, a->model->services[*s].needs, a->model->services[*s].nneeds)
			if (need->mode == NEED_START)
				return true;
	return false;
}

bool analysis_longest_times(struct analysis *a, uint32_t service,
                            const struct survive_requirement *requirement, struct arena *arena,
                            struct longest_time *ret_rpo, struct longest_time *ret_rto)
{
	struct longest_query query = {.arena = arena, .rpo = ret_rpo, .rto = ret_rto};
	/* with dependencies, pauses have to be simulated, too */
	uint32_t nsimulated =
		a->model->services[service].nneeds ? 0 : steps_until_repaired(a, service, requirement);
	const struct failure_sequence failures = {
		.a = a, .service = service, .requirement = requirement, .nsimulated = nsimulated,
		.visit = nsimulated ? record_later_times : record_all_times, .context = &query};
	struct failure_sequence q = failures;

	*ret_rpo = *ret_rto = (struct longest_time){.shard = NO_SHARD};
	simulate_sequence(&q);
	if (q.gave_up || !query.needs_person || ret_rto->time == DURATION_NONE ||
	    !has_start_needs(a, service))
		return !q.gave_up;
	/* a person waits for these, too; trying them last names them only if they add time */
	q = failures;
	q.fails_start_needs = true;
	simulate_sequence(&q);
	return !q.gave_up;
}

bool analysis_simulate_times(struct analysis *a, uint32_t service,
                             const struct survive_requirement *requirement, bool wants_loss,
                             struct arena *arena, struct simulated_times *ret)
{
	const struct service *sv = &a->model->services[service];
	const bool wants_loss_of_storage = wants_loss && service_first_storage(a->model, sv);
	bool must = analysis_needs_simulation(a, service, requirement);

	*ret = (struct simulated_times){.rpo.shard = NO_SHARD, .rto.shard = NO_SHARD};
	if (!must && !sv->nneeds)
		return false;
	if (!must && !wants_loss_of_storage && !may_wait_for_needs(a, service, requirement) &&
	    find_passed_pause(a, service, requirement, arena, &ret->rto, &ret->undecided))
		return false;
	ret->undecided = !analysis_longest_times(a, service, requirement, arena, &ret->rpo, &ret->rto);
	return must || !ret->undecided;
}

bool analysis_find_write_outage(struct analysis *a, uint32_t service,
                                const struct survive_requirement *requirement, struct arena *arena,
                                struct need_failure *ret)
{
	struct longest_time pause;
	bool undecided;

	if (analysis_needs_simulation(a, service, requirement))
		return false;
	analysis_find_need_failure(a, service, TARGET_WRITES, requirement, arena, ret);
	if (ret->found)
		return true;
	bool found = find_passed_pause(a, service, requirement, arena, &pause, &undecided);
	if (found && pause.shard != NO_SHARD)
		*ret = pause.by;
	return found;
}

bool analysis_longest_time(struct analysis *a, uint32_t service,
                           const struct survive_requirement *requirement, bool rpo, duration *ret)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct simulated_times simulated;
	enum target target = rpo ? TARGET_DATA : TARGET_WRITES;
	bool all = analysis_simulate_times(a, service, requirement, rpo, &arena, &simulated);
	bool known = !simulated.undecided;

	*ret = rpo ? simulated.rpo.time : simulated.rto.time;
	CLASSES_EACH(i, a, service) {
		struct survival s;

		if (all || !placement_class_holds(&a->classes.at[i], target))
			continue;
		analysis_survive(a, i, requirement, &s);
		known &= !s.undecided;
		*ret = duration_max(*ret, rpo ? s.rpo : s.rto);
	}
	return known;
}
