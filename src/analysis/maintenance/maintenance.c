/* maintenance - answers whether domains can be taken down, for `faultline can` */
#include <stdlib.h>

#include "analysis/analysis_p.h"
#include "analysis/maintenance.h"
#include "analysis/maintenance/maintenance_p.h"
#include "base/bisect.h"
#include "base/mem.h"
#include "engine/repair.h"
#include "model/names.h"

/* Returns whether one more failure can stop the shard, but couldn't before the step. */
static bool lacks_spare(const struct maintenance *x, const struct state *after, uint32_t shard)
{
	return state_outcome(after, shard)->status == STATUS_AT_RISK &&
	       state_outcome(x->settled, shard)->status < STATUS_AT_RISK;
}

static void list_without_spare(const struct maintenance *x, struct maintenance_answer *ret)
{
	size_t n;
	const uint32_t *touched = state_touched(ret->after, &n);

	ARRAY_EACH(shard, touched, n)
		if (lacks_spare(x, ret->after, *shard))
			vec_push(&ret->no_spare, *shard);
	VEC_EACH(shard, &ret->risk.shards)
		if (!lacks_spare(x, ret->after, *shard))
			vec_push(&ret->no_spare, *shard);
	vec_sort(&ret->no_spare, by_number);
}

/* Finds out which of the shards without a spare get new replicas if the domains stay down. */
static void find_repaired(const struct maintenance *x, struct maintenance_answer *ret)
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

static void find_worst_next_failure(const struct maintenance *x, struct maintenance_answer *ret)
{
	struct analysis *a = analysis_after(ret->after);

	analysis_set_work_limit(a, x->q->work_limit);
	find_next_failure(a, x->level, &ret->next);
	analysis_free(a);
	if (ret->next.worst != NO_PLACE && !ret->next.of[TARGET_DATA].shards)
		return;
	/*
	 * The ranking counts the loss of recent writes like that of all data, and doesn't count pauses.
	 */
	for (domain_id d = 1; d < x->m->ndomains && !work_spend(x->q->work_limit, 1); d++)
		if (x->m->domains[d].level == x->level && !state_gone(ret->after, d) &&
		    !is_unknown_domain(x->m, d))
			keep_worse_failure(ret->after, d, &ret->next);
}

/* Returns whether a harm is of the worst kind that a failure does. */
static bool is_worst_of(const struct impact *impact, enum shard_harm harm,
                        const struct outcome *was, const struct outcome *is)
{
	const bool stops = is->writes > was->writes || is->reads > was->reads;

	if (impact->stops || impact->lost)
		return harm == HARM_DATA || (harm >= HARM_READS && stops);
	return harm == (impact->newest ? HARM_RECENT_WRITES : HARM_PAUSE);
}

static void list_next_victims(const struct maintenance *x, struct maintenance_answer *ret)
{
	if (ret->next.worst == NO_PLACE)
		return;
	struct state *then = state_clone(ret->after);

	state_step_on(then, VERB_KILL, &ret->next.worst, 1);
	for (uint32_t shard = 0; shard < x->m->nshards; shard++) {
		const duration pause = accepted_pause(&x->m->services[model_service_of(x->m, shard)]);
		const struct outcome was = *state_outcome(ret->after, shard);
		const struct outcome is = *state_outcome(then, shard);

		if (only_restarts(x, x->q->step, shard))
			continue;
		if (is_worst_of(&ret->next.impact, shard_harm_between(ret->after, then, shard, pause), &was,
		                &is))
			vec_push(&ret->next_victims, shard);
	}
	state_free(then);
}

/* Finds where leaders move, and whether a machine gets more than it may carry. */
static void find_loads(struct maintenance *x, struct maintenance_answer *ret)
{
	prepare_loads(x);
	ret->machines = xcalloc(x->m->ndomains, sizeof(*ret->machines));
	loads_in(x->loads, ret->after, ret->machines);
	find_leader_moves(x->loads, x->settled, ret->after, x->q->step, &ret->leader_moves);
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

static void describe_risk(const struct maintenance *x, struct maintenance_answer *ret)
{
	find_worst_next_failure(x, ret);
	data_risk_find(x->settled, ret->after, x->level, ret->next.worst, &ret->risk);
	list_next_victims(x, ret);
	list_without_spare(x, ret);
	find_repaired(x, ret);
}

static void find_what_to_do_first(struct maintenance *x, struct maintenance_answer *ret)
{
	x->solved = xcalloc(ret->harmed.len + 1, sizeof(*x->solved));
	if (find_incomplete_services(x, ret))
		return;
	find_handovers(x, ret);
	if (x->nsolved < ret->harmed.len)
		find_first_repair(x, ret);
	if (x->nsolved < ret->harmed.len && !ret->returns.len)
		find_first_moves(x, ret);
}

static void find_deciding_doubts(const struct maintenance *x, struct maintenance_answer *ret)
{
	const struct doubted_harm none = {.shard = NO_SHARD, .overloaded = NO_DOMAIN};

	doubt_check_explain(x->doubts, x->q->step, &ret->doubts);
	VEC_EACH(budget, &ret->may_block)
		vec_push(&ret->doubts,
		         (struct deciding_doubt){.doubt = budget->doubt, .harm = none, .alone = true});
}

void maintenance_check(const struct maintenance_question *q, struct maintenance_answer *ret)
{
	const struct doubt_rules rules = {
		.pause = q->pause, .headroom = q->headroom, .keep = TARGETS, .service = NO_SERVICE};
	struct maintenance x;

	maintenance_begin(&x, q, q->start);
	x.level = further_failure_level(x.m, q->step->actions[0].place);
	x.doubts = doubt_check_new(q->start, &rules);
	*ret = (struct maintenance_answer){.after = state_clone(x.settled), .next.worst = NO_PLACE,
	                                   .risk.domain = NO_PLACE};
	state_step(ret->after, q->step, NULL);
	list_harmed_shards(&x, q->step, ret->after, NO_SHARD, false, &ret->harmed);
	find_loads(&x, ret);
	const bool harms = ret->harmed.len || ret->overloaded != NO_DOMAIN;
	find_budgets(&x, ret);
	if (harms)
		find_what_to_do_first(&x, ret);
	else if (!ret->blocking.len)
		find_deciding_doubts(&x, ret);
	ret->allowed = !harms && !ret->blocking.len && !ret->doubts.len;
	if (ret->allowed) {
		describe_risk(&x, ret);
	} else {
		find_largest_part(&x, ret);
		find_other_domains(&x, ret);
	}
	doubt_check_free(x.doubts);
	maintenance_end(&x);
}

void maintenance_release(struct maintenance_answer *a)
{
	leader_moves_release(&a->leader_moves);
	state_free(a->after);
	data_risk_release(&a->risk);
	free_all(a->machines, a->harmed.at, a->handovers.at, a->returns.at, a->moves.at, a->instead.at,
	         a->part.at, a->limits, a->doubts.at, a->no_spare.at, a->next_victims.at,
	         a->incomplete.at, a->blocking.at, a->may_block.at, a->slowing.at);
}
