/* manual_recovery - the required failures after which a person has to bring a service back */
#include "analysis/survive/manual_recovery.h"

#include "analysis/analysis_p.h"
#include "analysis/survive/needs.h"
#include "analysis/survive/survive_p.h"

struct manual_search {
	uint32_t service;
	struct manual_recovery *longest;
	uint8_t *ways;
	service_list needed; /* with the service itself */
};

static void keep_longer_recovery(struct manual_search *x, uint32_t shard, const struct outcome *o)
{
	if (!x->longest->is_needed || o->rto > x->longest->outcome.rto)
		*x->longest = (struct manual_recovery){true, x->service, shard, *o};
}

static void add_ways_of_service(struct failure_sequence *q, uint32_t service, uint8_t *ways)
{
	const struct service *sv = &q->a->model->services[service];

	q->evaluated += sv->nshards;
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		ways[service] |= (uint8_t)(1u << state_outcome(q->state, shard)->way);
}

/* Returns false, so that all combinations are visited. */
static bool record_manual_recovery(struct failure_sequence *q)
{
	struct manual_search *x = q->context;
	const struct service *sv = &q->a->model->services[x->service];
	bool is_by_hand = false;

	q->evaluated += sv->nshards;
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct outcome *o = state_outcome(q->state, shard);

		if (!outcome_is_back_by_hand(o) ||
		    judge_exemptions(q->a, placement_class_of(q->a, shard), q->requirement) & MISSES_RTO)
			continue;
		keep_longer_recovery(x, shard, o);
		is_by_hand = true;
	}
	if (is_by_hand && x->ways)
		VEC_EACH(needed, &x->needed)
			add_ways_of_service(q, *needed, x->ways);
	return false;
}

/* Records the failures of the service's own members that need a person. */
static void search_own_recoveries(struct analysis *a, const struct survive_requirement *requirement,
                                  struct manual_search *x)
{
	CLASSES_EACH(i, a, x->service) {
		const uint32_t shard = a->classes.at[i].first_shard;
		struct survival s;

		analysis_survive(a, i, requirement, &s);
		if (!s.ways)
			continue;
		const transition_id then = counterexample_transition(a, shard, &s.by_hand_after);

		keep_longer_recovery(x, shard, evaluate_outcome(a->engine, then));
		if (x->ways)
			x->ways[x->service] |= s.ways;
	}
}

void analysis_find_manual_recovery(struct analysis *a, uint32_t service,
                                   const struct survive_requirement *requirement,
                                   struct manual_recovery *longest, uint8_t *ways)
{
	struct manual_search x = {service, longest, .ways = ways};
	struct failure_sequence q = {.a = a,
	                             .service = service,
	                             .requirement = requirement,
	                             .asked = MISSES_RTO,
	                             .visit = record_manual_recovery,
	                             .context = &x,
	                             .wants_whole_sets = true};

	if (!analysis_needs_simulation(a, service, requirement) &&
	    !may_wait_for_needs(a, service, requirement)) {
		search_own_recoveries(a, requirement, &x);
		return;
	}
	list_needed(a, service, &x.needed);
	simulate_sequence(&q);
	vec_free(&x.needed);
}
