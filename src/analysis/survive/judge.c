/*
 * judge - decides what an outcome misses of a requirement: see analysis/survive/judge.h
 *
 * docs/reference/requirements.md states these rules, and tests/reference/each_failure.c has a
 * second version of them. Searches call this for each outcome, so each rule asks first what is
 * cheap.
 */
#include "analysis/survive/judge.h"

#include "analysis/analysis_p.h"
#include "engine/harm.h"
#include "model/recovery_limits.h"

enum target first_missed_target(miss_set missed)
{
	const miss_set targets = missed & MISSES_TARGETS ? missed :
	                                                   (missed & MISSES_CLIENTS) >> TARGETS;
	enum target t = 0;

	while (t < TARGETS && !(targets & miss_of_target(t)))
		t++;
	return t;
}

/* ---- what a requirement asks for ---- */

duration survive_accepts_loss(const struct model *m, uint32_t service,
                              const struct survive_requirement *requirement)
{
	if (requirement->rpo_allows_loss && requirement->rpo.is_by_failure)
		return requirement->rpo.limit;
	if (requirement->rpo_allows_loss)
		return service_recovery_limits(m, service).loss;
	return requirement->accepts_loss ? service_accepted_loss(m, service) : 0;
}

duration survive_loss_of_service(const struct model *m, uint32_t service)
{
	const struct service *sv = &m->services[service];

	return sv->nsurvive ? survive_accepts_loss(m, service, sv->survive) : sv->may_lose;
}

uint8_t survive_level_of_clients(const struct semantics *sem, enum target t)
{
	const uint8_t usual = semantics_local_quorum_level(sem, t);

	return usual ? usual : semantics_local_fallback_level(sem, t);
}

bool requirement_protects_clients(const struct service *sv,
                                  const struct survive_requirement *requirement, enum target t)
{
	const uint8_t local = t == TARGET_DATA ? 0 : survive_level_of_clients(&sv->sem, t);

	if (!local || (requirement->repairs && sv->repair.happens))
		return false;
	SURVIVE_TERMS_EACH(term, requirement)
		if (term->level == LEVEL_SHARED || term->level <= local)
			return false;
	return true;
}

/* ---- one outcome ---- */

/* Returns whether a requirement lets a person end this outage. */
static bool allows_outage(const struct survive_requirement *requirement, const struct outcome *o)
{
	return requirement->by_hand_within && outcome_is_back_by_hand(o) &&
	       !duration_exceeds(o->rto, requirement->by_hand_within);
}

static uint64_t lacking_local_quorum(const struct outcome *o, enum target t)
{
	return t == TARGET_WRITES ? o->unserved_writes : o->unserved_reads;
}

/* Returns whether an outcome lacks a local quorum that the shard has at the start. */
static bool has_lost_local_quorum(const struct analysis *a, const struct placement_class *f,
                                  enum target t, const struct outcome *o)
{
	if (!lacking_local_quorum(o, t))
		return false;
	const struct outcome *start = evaluate_outcome(a->engine, f->start);

	return target_holds(t, start) && lacking_local_quorum(o, t) & ~lacking_local_quorum(start, t);
}

static miss_set judge_requests(const struct analysis *a, const struct placement_class *f,
                               const struct survive_requirement *requirement,
                               const struct outcome *o)
{
	miss_set missed = 0;

	if (allows_outage(requirement, o))
		return 0;
	for (enum target t = TARGET_WRITES; t <= TARGET_READS; t++) {
		if (!requirement->targets[t])
			continue;
		if (!target_holds(t, o))
			missed |= miss_of_target(t);
		else if (has_lost_local_quorum(a, f, t, o) &&
		         requirement_protects_clients(&a->model->services[f->service], requirement, t))
			missed |= miss_of_clients(t);
	}
	return missed;
}

/* Returns whether a system that must have one leader has got several since the start. */
static bool has_rival_leaders(const struct analysis *a, const struct placement_class *f,
                              const struct outcome *o)
{
	return o->split && a->model->services[f->service].sem.has_leader &&
	       !evaluate_outcome(a->engine, f->start)->split;
}

/* Rival leaders count even if they lose no writes. Only a `may_lose` of all data accepts them. */
static miss_set judge_data(const struct analysis *a, const struct placement_class *f,
                           const struct survive_requirement *requirement, const struct outcome *o)
{
	if (!requirement->targets[TARGET_DATA] || (!o->split && target_holds(TARGET_DATA, o)))
		return 0;
	const duration may_lose = survive_accepts_loss(a->model, f->service, requirement);

	if (may_lose != DURATION_NONE && has_rival_leaders(a, f, o))
		return MISSES_DATA;
	return target_is_met(TARGET_DATA, o, may_lose) ? 0 : MISSES_DATA;
}

miss_set judge_time(const struct survive_requirement *requirement, bool is_rpo, duration time)
{
	const struct time_requirement *limit = is_rpo ? &requirement->rpo : &requirement->rto;

	return time_exceeds(time, limit) ? miss_of_limit(is_rpo) : 0;
}

static miss_set judge_times(const struct survive_requirement *requirement, const struct outcome *o)
{
	return judge_time(requirement, true, o->loss.rpo_if_moved) |
	       judge_time(requirement, false, judge_downtime(requirement, o));
}

miss_set judge_outcome(const struct analysis *a, const struct placement_class *f,
                       const struct survive_requirement *requirement, const struct outcome *o)
{
	if (placement_class_is_exempt(f, requirement))
		return 0;
	return judge_requests(a, f, requirement, o) | judge_data(a, f, requirement, o) |
	       judge_times(requirement, o);
}

/* ---- before anything fails ---- */

bool placement_class_meets(const struct analysis *a, const struct placement_class *f, enum target t,
                           duration may_lose)
{
	if (placement_class_holds(f, t))
		return true;
	if (t != TARGET_DATA || !may_lose)
		return false;
	const struct outcome settled = outcome_after(a->engine, f->start, f->gone, LIMITS_AS_BEFORE);
	const struct outcome *now = a->start ? state_outcome(a->start, f->first_shard) :
	                                       evaluate_outcome(a->engine, f->start);

	return target_is_met(t, now, may_lose) && target_is_met(t, &settled, may_lose);
}

/* Returns the targets that a class misses at the start, whether or not they are required. */
static miss_set find_broken_targets(const struct analysis *a, const struct placement_class *f,
                                    const struct survive_requirement *requirement)
{
	if (f->broken & MISSES_DATA &&
	    placement_class_meets(a, f, TARGET_DATA,
	                          survive_accepts_loss(a->model, f->service, requirement)))
		return f->broken & MISSES_REQUESTS;
	return f->broken;
}

miss_set judge_start(const struct analysis *a, const struct placement_class *f,
                     const struct survive_requirement *requirement)
{
	miss_set required = 0;

	if (placement_class_is_exempt(f, requirement))
		return 0;
	for (enum target t = 0; t < TARGETS; t++)
		required |= requirement->targets[t] ? miss_of_target(t) : 0;
	return required ? required & find_broken_targets(a, f, requirement) : 0;
}

miss_set judge_healthy_clients(const struct analysis *a, const struct placement_class *f)
{
	const struct outcome *o = evaluate_outcome(a->engine, f->start);
	miss_set missed = 0;

	for (enum target t = TARGET_WRITES; t <= TARGET_READS && !a->start; t++)
		if (target_holds(t, o) && lacking_local_quorum(o, t))
			missed |= miss_of_clients(t);
	return missed;
}

miss_set judge_exemptions(const struct analysis *a, const struct placement_class *f,
                          const struct survive_requirement *requirement)
{
	if (placement_class_is_exempt(f, requirement))
		return MISSES_ANYTHING;
	const miss_set broken = find_broken_targets(a, f, requirement);

	return broken | (broken & MISSES_REQUESTS) << TARGETS |
	       (broken & MISSES_DATA ? MISSES_RPO : 0u) | (broken & MISSES_WRITES ? MISSES_RTO : 0u);
}
