/* maintenance - answers whether domains can be taken down, for `faultline can` */
#include <stdlib.h>

#include "analysis/analysis_p.h"
#include "analysis/can/maintenance.h"
#include "analysis/can/maintenance_p.h"
#include "analysis/can/network_steps.h"
#include "base/bisect.h"
#include "base/mem.h"
#include "engine/repair/repair.h"
#include "engine/sweep.h"
#include "model/names.h"

/* ---- domains that can be taken down instead ---- */

#define MAX_CHOICES_INSTEAD 10u
/* With headroom, or if an unknown rules it out, a domain takes time for all shards of the file. */
#define MAX_SHARDS_INSTEAD 20000000u

/* ---- other domains that can be taken down ---- */

/* Returns whether a domain can be taken down alone. It must be up, and apart from the step. */
static bool is_domain_allowed(struct maintenance *x, struct state *s, domain_id d)
{
	struct action a = action_on(x->q->step->actions[0].verb, d, NO_PLACE);
	const struct step step = {&a, 1};

	x->shards_instead += x->q->headroom ? x->m->nshards : 0;
	if (x->shards_instead > MAX_SHARDS_INSTEAD)
		return false;
	ARRAY_EACH(of_step, x->q->step->actions, x->q->step->nactions)
		if (of_step->place < x->m->ndomains && (domain_contains(x->m, of_step->place, d) ||
		                                        domain_contains(x->m, d, of_step->place)))
			return false;
	if (state_gone(x->settled, d) || domain_is_unknown(x->m, d) || !harms_nothing(x, s, &step) ||
	    overloads_machine(x, d) || is_held_up(x, &step))
		return false;
	bool is_certain = unknown_check_allows(x->unknowns, &step);
	x->shards_instead += is_certain ? 0 : x->m->nshards;
	return is_certain;
}

/* Adds the domains of a level inside `outer` that can be taken down alone. */
static void add_choices(struct maintenance *x, struct state *s, domain_id outer, uint8_t level,
                        struct maintenance_result *ret)
{
	for (domain_id d = outer + 1;
	     d < x->m->domains[outer].end && ret->instead.len < MAX_CHOICES_INSTEAD; d++)
		if (x->m->domains[d].level == level && is_domain_allowed(x, s, d))
			vec_push(&ret->instead, (struct maintenance_choice){d, false});
}

/*
 * Tries the neighbors of the domain first. Then it tries other parents as a whole, or else the
 * domains in them.
 */
static void find_other_domains(struct maintenance *x, struct maintenance_result *ret)
{
	place_id first = x->q->step->actions[0].place;
	domain_id parent = first < x->m->ndomains ? domain_written_parent(x->m, first) : ROOT;

	if (first >= x->m->ndomains || first == ROOT)
		return;
	struct state *s = state_clone(x->settled);
	add_choices(x, s, parent, x->level, ret);
	for (domain_id d = 1; parent != ROOT && d < x->m->ndomains; d++) {
		if (x->m->domains[d].level != x->m->domains[parent].level || d == parent ||
		    ret->instead.len >= MAX_CHOICES_INSTEAD || work_ended(x->q->work_limit))
			continue;
		if (is_domain_allowed(x, s, d))
			vec_push(&ret->instead, (struct maintenance_choice){d, true});
		else
			add_choices(x, s, d, x->level, ret);
	}
	state_free(s);
}

/* Finds as many domains of the step as can be taken down together, in their order. */
static void find_largest_part(struct maintenance *x, struct maintenance_result *ret)
{
	const struct step *requested = x->q->step;
	struct step part = {xcalloc(requested->nactions + 1ul, sizeof(*part.actions)), 0};
	struct state *s = state_clone(x->settled);

	for (uint32_t i = 0; i < requested->nactions && requested->nactions > 1; i++) {
		part.actions[part.nactions++] = requested->actions[i];
		bool allowed = harms_nothing(x, s, &part) && !is_held_up(x, &part);
		if (allowed && x->m->knows_load) {
			CLEANUP(sweep_end) struct sweep sweep = sweep_begin(s);

			allowed = first_overloaded_machine(x, &part, sweep_try(&sweep, &part)) == NO_DOMAIN;
		}
		if (allowed && unknown_check_allows(x->unknowns, &part))
			vec_push(&ret->part, requested->actions[i].place);
		else
			part.nactions--;
	}
	state_free(s);
	free(part.actions);
}

/* Alternatives are lists of domains for one verb, which can't describe links or mixed work. */
static bool has_alternatives(const struct step *step)
{
	const bool stops = step_has_verb(step, VERB_DRAIN) || step_has_verb(step, VERB_KILL);

	return !step_has_verb(step, VERB_CUT) && !(stops && step_has_verb(step, VERB_ISOLATE));
}

/* ---- the question ---- */

/* Returns whether one more failure can stop the shard, but couldn't before the step. */
static bool lacks_spare(const struct maintenance *x, const struct state *after, uint32_t shard)
{
	return state_outcome(after, shard)->status == STATUS_AT_RISK &&
	       state_outcome(x->settled, shard)->status < STATUS_AT_RISK;
}

static void list_without_spare(const struct maintenance *x, struct maintenance_result *ret)
{
	size_t n;
	const uint32_t *touched = state_touched(ret->after, &n);

	ARRAY_EACH(shard, touched, n)
		if (lacks_spare(x, ret->after, *shard))
			vec_push(&ret->no_spare, *shard);
	VEC_EACH(shard, &ret->risk.shards)
		if (!lacks_spare(x, ret->after, *shard))
			vec_push(&ret->no_spare, *shard);
	vec_sort(&ret->no_spare, bisect_compare);
}

/* Finds out which of the shards without a spare get new replicas if the domains stay down. */
static void find_repaired(const struct maintenance *x, struct maintenance_result *ret)
{
	const struct model *m = engine_model(state_engine(ret->after));
	struct state *later = state_clone(ret->after);
	uint32_t last = NO_SHARD;

	state_step_on(later, VERB_REPAIR, &(place_id){NO_PLACE}, 1);
	const struct repair_result *r = state_repair_result(later);
	for (uint32_t i = 0; r && i < r->nreplicas; i++) {
		uint32_t shard = r->replicas[i].shard, service = model_service_of(m, shard);

		if (r->replicas[i].wait || shard == last || !lacks_spare(x, ret->after, shard) ||
		    state_outcome(later, shard)->status >= STATUS_AT_RISK)
			continue;
		last = shard;
		duration took = state_repair_time(later, service);
		took = took == DURATION_NONE ? m->services[service].repair.after : took;
		ret->repaired++;
		ret->repaired_after = duration_max(ret->repaired_after, took);
	}
	state_free(later);
}

static void find_worst_next_failure(const struct maintenance *x, struct maintenance_result *ret)
{
	struct analysis *a = analysis_after(ret->after);

	analysis_set_work_limit(a, x->q->work_limit);
	next_failure_find(a, x->level, &ret->next);
	analysis_free(a);
	if (ret->next.worst != NO_PLACE && !ret->next.of[TARGET_DATA].shards)
		return;
	/*
	 * The ranking counts the loss of recent writes like that of all data, and doesn't count pauses.
	 */
	for (domain_id d = 1; d < x->m->ndomains && !work_spend(x->q->work_limit, 1); d++)
		if (x->m->domains[d].level == x->level && !state_gone(ret->after, d) &&
		    !domain_is_unknown(x->m, d))
			keep_worse_failure(ret->after, d, &ret->next);
}

/* Finds where leaders move, and whether a machine gets more than it may carry. */
static void find_loads(struct maintenance *x, struct maintenance_result *ret)
{
	prepare_loads(x);
	ret->machines = xcalloc(x->m->ndomains, sizeof(*ret->machines));
	loads_in(x->loads, ret->after, ret->machines);
	leader_moves_find(x->loads, x->settled, ret->after, x->q->step, &ret->leader_moves);
	ret->limits = xcalloc(x->m->ndomains, sizeof(*ret->limits));
	ret->overloaded = NO_DOMAIN;
	for (domain_id d = 1; d < x->m->ndomains; d++) {
		ret->limits[d] = limit_of_machine(x, d, x->q->step);
		if (!is_machine_overloaded(x, x->q->step, ret->machines, d))
			continue;
		ret->is_limited |= ret->limits[d] != 1;
		ret->other_overloads += ret->overloaded != NO_DOMAIN;
		if (ret->overloaded == NO_DOMAIN ||
		    ret->machines[d].now > ret->machines[ret->overloaded].now)
			ret->overloaded = d;
	}
}

/*
 * Returns whether an open unknown is about where the replicas of the file are, or if they are up.
 */
static bool has_unknowns_about_replicas(const struct model *m)
{
	ARRAY_EACH(u, m->unknowns, m->nunknowns) {
		const enum interpretation_change changes = unknown_row(u)->changes;

		if (unknown_is_open(u) && (changes == CHANGES_COPIES || changes == CHANGES_STATES ||
		                           changes == CHANGES_LOCATIONS || changes == CHANGES_PLACES))
			return true;
	}
	return false;
}

static bool shows_uncertain_spare(const struct state *after,
                                  const struct deciding_unknown *deciding)
{
	const struct unknown *u = deciding->unknown;
	struct summary sum;

	if (!deciding->alone || deciding->harm.shard == NO_SHARD || unknown_is_missing_need(u))
		return false;
	if (u->service == NO_SERVICE)
		return outcome_has_spare(state_outcome(after, deciding->harm.shard));
	state_service_summary(after, u->service, &sum);
	if (unknown_row(u)->changes == CHANGES_PLACES)
		return !(sum.flags & SHARD_NO_SPARE);
	return (sum.flags & RESERVE_FLAGS) == SHARD_REPLICA_SHORT;
}

static bool is_among_harmed(const harmed_list *harmed, uint32_t shard)
{
	VEC_EACH(h, harmed)
		if (h->shard == shard)
			return true;
	return false;
}

static bool has_joining_domains(const deciding_list *unknowns)
{
	VEC_EACH(deciding, unknowns)
		if (unknown_only_joins(deciding->unknown))
			return true;
	return false;
}

/* Removes the domains that may be one if their shard has no headroom even while they differ. */
static void drop_irrelevant_doubts(const struct maintenance *x, struct maintenance_result *ret)
{
	struct maintenance_question with_headroom = *x->q;
	CLEANUP(vec_release) harmed_list as_stated = {0};
	struct maintenance stricter;

	with_headroom.headroom = 1;
	maintenance_begin(&stricter, &with_headroom, x->q->start);
	list_harmed_shards(&stricter, x->q->step, ret->after, false, &as_stated);
	maintenance_end(&stricter);
	VEC_KEEP(deciding, &ret->spare_unknowns,
	         !unknown_only_joins(deciding->unknown) ||
	             !is_among_harmed(&as_stated, deciding->harm.shard));
}

/* A spare is what --headroom 1 asks for, so this asks the same. */
static void find_uncertain_spares(const struct maintenance *x, struct maintenance_result *ret)
{
	const struct maintenance_question with_headroom = {.pause = x->q->pause, .headroom = 1};

	if (x->q->headroom || !has_unknowns_about_replicas(x->m))
		return;
	struct unknown_check *check = unknown_check_new(x->q->start, &with_headroom);

	unknown_check_explain(check, x->q->step, &ret->spare_unknowns);
	unknown_check_free(check);
	VEC_KEEP(deciding, &ret->spare_unknowns, shows_uncertain_spare(ret->after, deciding));
	if (has_joining_domains(&ret->spare_unknowns))
		drop_irrelevant_doubts(x, ret);
}

static void list_restarted(const struct maintenance *x, struct maintenance_result *ret)
{
	size_t n;
	const uint32_t *touched = state_touched(ret->after, &n);

	ARRAY_EACH(shard, touched, n)
		if (!outcome_is_running(state_outcome(ret->after, *shard)) &&
		    only_restarts(x, x->q->step, *shard))
			vec_push(&ret->restarted, *shard);
	vec_sort(&ret->restarted, bisect_compare);
}

static void describe_risk(const struct maintenance *x, struct maintenance_result *ret)
{
	find_worst_next_failure(x, ret);
	data_risk_find(&(struct risk_question){x->settled, ret->after, x->level, ret->next.worst,
	                                       x->q->work_limit},
	               &ret->risk);
	list_without_spare(x, ret);
	find_repaired(x, ret);
	find_uncertain_spares(x, ret);
}

static void find_what_to_do_first(struct maintenance *x, struct maintenance_result *ret)
{
	if (find_incomplete_services(x, ret))
		return;
	find_handovers(x, ret);
	if (x->nsolved == ret->harmed.len || x->q->only_verdict)
		return;
	find_catching_up(x, ret);
	if (!ret->catching_up.len)
		find_first_repair(x, ret);
}

static void find_deciding_unknowns(const struct maintenance *x, struct maintenance_result *ret)
{
	const struct possible_harm none = {.shard = NO_SHARD, .overloaded = NO_DOMAIN};

	unknown_check_explain(x->unknowns, x->q->step, &ret->unknowns);
	VEC_EACH(budget, &ret->may_block)
		vec_push(&ret->unknowns, (struct deciding_unknown){
									 .unknown = budget->unknown, .harm = none, .alone = true});
}

void maintenance_check(const struct maintenance_question *q, struct maintenance_result *ret)
{
	struct maintenance x;

	maintenance_begin(&x, q, q->start);
	x.level = further_failure_level(x.m, q->step->actions[0].place);
	x.unknowns = unknown_check_new(q->start, q);
	x.refuses_undecided = true;
	*ret = (struct maintenance_result){.after = state_clone(x.settled), .next.worst = NO_PLACE,
	                                   .risk.domain = NO_PLACE};
	state_step(ret->after, q->step, NULL);
	list_harmed_shards(&x, q->step, ret->after, false, &ret->harmed);
	list_restarted(&x, ret);
	find_absent_members(&x, &ret->absent);
	find_loads(&x, ret);
	const bool harms = ret->harmed.len || ret->overloaded != NO_DOMAIN;
	find_budgets(&x, ret);
	if (harms)
		find_what_to_do_first(&x, ret);
	else if (!ret->blocking.len)
		find_deciding_unknowns(&x, ret);
	const bool has_objection = harms || ret->blocking.len || ret->unknowns.len;

	ret->is_undecided = !has_objection &&
	                    (x.is_undecided || unknown_check_was_undecided(x.unknowns));
	const bool is_safe = !has_objection && !ret->is_undecided;
	const bool has_absent = maintenance_has_absent_members(&ret->absent);
	const bool must_wait = q->needs_settled && (has_absent || q->has_unasked_members);

	ret->is_unsettled = is_safe && must_wait && has_absent;
	ret->is_unconfirmed = is_safe && must_wait && !has_absent;
	ret->allowed = is_safe && !must_wait;
	if (ret->allowed && !q->only_verdict) {
		describe_risk(&x, ret);
	} else if (!must_wait && !ret->is_undecided && !q->only_verdict && has_alternatives(q->step)) {
		find_largest_part(&x, ret);
		find_other_domains(&x, ret);
	}
	unknown_check_free(x.unknowns);
	maintenance_end(&x);
}

void maintenance_release(struct maintenance_result *a)
{
	leader_moves_release(&a->leader_moves);
	arena_release(&a->arena);
	state_free(a->after);
	data_risk_release(&a->risk);
	free_all(a->machines, a->harmed.at, a->handovers.at, a->returns.at, a->instead.at, a->part.at,
	         a->limits, a->unknowns.at, a->no_spare.at, a->restarted.at, a->incomplete.at,
	         a->blocking.at, a->may_block.at, a->slowing.at, a->spare_unknowns.at,
	         a->catching_up.at, a->absent.down.at, a->absent.behind.at, a->absent.unknown.at);
}
