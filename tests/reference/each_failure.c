/* each_failure - judges requirements by taking every failure as a step: see each_failure.h */
#include "reference/each_failure.h"

#include "model/service.h"
#include "model/topology.h"

/* ---- all failures ---- */

struct enumeration {
	struct state *s;
	const struct survive_requirement *requirement;
	each_failure_fn *visit;
	void *context;
	place_list chosen; /* in all steps so far */
};

/* Where the enumeration is. `first` is the index in `chosen` at which the step begins. */
struct enumeration_position { uint32_t step, term; size_t first; };

static bool can_fail_at(const struct state *s, place_id p, uint8_t level)
{
	const struct model *m = engine_model(state_engine(s));

	if (p < m->ndomains)
		return m->domains[p].level == level;
	return level == LEVEL_SHARED && !place_is_external(m, p);
}

static place_id end_of_places(const struct state *s)
{
	const struct model *m = engine_model(state_engine(s));

	return m->ndomains + m->nshared;
}

static void choose_term(struct enumeration *x, struct enumeration_position at);

static void choose_places(struct enumeration *x, struct enumeration_position at, place_id from,
                          uint32_t left)
{
	const uint8_t level = x->requirement->steps[at.step].terms[at.term].level;

	if (!left) {
		at.term++;
		choose_term(x, at);
		return;
	}
	for (place_id p = from; p < end_of_places(x->s); p++) {
		if (!can_fail_at(x->s, p, level))
			continue;
		vec_push(&x->chosen, p);
		choose_places(x, at, p + 1, left - 1);
		x->chosen.len--;
	}
}

static void take_step(struct enumeration *x, struct enumeration_position at)
{
	const uint32_t n = (uint32_t)(x->chosen.len - at.first);

	if (survive_step_is_repair(&x->requirement->steps[at.step]))
		state_step_on(x->s, VERB_REPAIR, &(place_id){NO_PLACE}, 1);
	else
		state_step_on(x->s, VERB_KILL, n ? &x->chosen.at[at.first] : NULL, n);
	if (at.step + 1 < x->requirement->nsteps)
		choose_term(x, (struct enumeration_position){at.step + 1, 0, x->chosen.len});
	else
		x->visit(x->s, x->context);
	state_undo(x->s);
}

static void choose_term(struct enumeration *x, struct enumeration_position at)
{
	const struct survive_step *step = &x->requirement->steps[at.step];
	uint32_t available = 0;

	if (at.term == step->nterms) {
		take_step(x, at);
		return;
	}
	for (place_id p = 1; p < end_of_places(x->s); p++)
		available += can_fail_at(x->s, p, step->terms[at.term].level);
	choose_places(x, at, 1, MIN(step->terms[at.term].count, available));
}

void each_failure_try(struct state *s, const struct survive_requirement *requirement,
                      each_failure_fn *visit, void *context)
{
	struct enumeration x = {s, requirement, visit, context};

	choose_term(&x, (struct enumeration_position){0});
	vec_free(&x.chosen);
}

void each_failure_try_level(struct state *s, uint8_t level, uint32_t count, each_failure_fn *visit,
                            void *context)
{
	struct survive_step step = {&(struct survive_term){count, level}, 1};

	each_failure_try(s, &(struct survive_requirement){.steps = &step, .nsteps = 1}, visit, context);
}

/* ---- what an outcome means ---- */

bool is_longer_than(duration time, duration limit)
{
	return limit != DURATION_NONE && (time == DURATION_NONE || time > limit);
}

bool misses_target(const struct outcome *o, enum target t, duration may_lose)
{
	if (t != TARGET_DATA)
		return (t == TARGET_WRITES ? o->writes : o->reads) > AVAILABLE_PARTIAL;
	if (o->loss.verdict_if_moved == DATA_SAFE || may_lose == DURATION_NONE)
		return false;
	return !may_lose || o->split || is_longer_than(o->loss.rpo_if_moved, may_lose);
}

uint8_t level_of_local_clients(const struct semantics *sem, enum target t)
{
	const uint8_t usual = semantics_local_quorum_level(sem, t);

	return usual ? usual : semantics_local_fallback_level(sem, t);
}

/* The failure of a datacenter, or of anything as wide, takes its clients along. */
static bool spares_clients(const struct service *sv, const struct survive_requirement *requirement,
                           enum target t)
{
	const uint8_t local = level_of_local_clients(&sv->sem, t);

	ARRAY_EACH(step, requirement->steps, requirement->nsteps)
		ARRAY_EACH(term, step->terms, step->nterms)
			if (term->level == LEVEL_SHARED || term->level <= local)
				return false;
	return local != 0;
}

static duration allowed_loss(const struct service *sv,
                             const struct survive_requirement *requirement)
{
	if (requirement->rpo_allows_loss)
		return requirement->rpo.limit;
	return requirement->accepts_loss ? sv->may_lose : 0;
}

duration time_until_running(const struct survive_requirement *requirement, const struct outcome *o)
{
	const bool lacks_reads = o->reads == AVAILABLE_NO || o->reads == AVAILABLE_STALE;

	return requirement->rto.set && o->writes != AVAILABLE_NO && lacks_reads ? DURATION_NONE : o->rto;
}

bool is_ended_by_hand(const struct survive_requirement *requirement, const struct outcome *o)
{
	return requirement->by_hand_within && outcome_is_back_by_hand(o) &&
	       !is_longer_than(o->rto, requirement->by_hand_within);
}

miss_set misses_of_outcome(const struct model *m, uint32_t shard,
                           const struct survive_requirement *requirement, const struct outcome *was,
                           const struct outcome *is)
{
	const struct service *sv = &m->services[model_service_of(m, shard)];
	const duration may_lose = allowed_loss(sv, requirement);
	const uint64_t unserved[] = {is->unserved_writes & ~was->unserved_writes,
	                             is->unserved_reads & ~was->unserved_reads};
	const bool gets_second_leader = sv->sem.has_leader && is->split && !was->split &&
	                                may_lose != DURATION_NONE;
	const bool moves_replicas = requirement->repairs && sv->repair.happens;
	miss_set missed = 0;

	for (enum target t = TARGET_WRITES; t <= TARGET_READS; t++) {
		if (!requirement->targets[t] || is_ended_by_hand(requirement, is))
			continue;
		if (misses_target(is, t, 0))
			missed |= t == TARGET_WRITES ? MISSES_WRITES : MISSES_READS;
		else if (unserved[t] && !misses_target(was, t, 0) && !moves_replicas &&
		         spares_clients(sv, requirement, t))
			missed |= t == TARGET_WRITES ? MISSES_LOCAL_WRITES : MISSES_LOCAL_READS;
	}
	if (requirement->targets[TARGET_DATA] &&
	    (misses_target(is, TARGET_DATA, may_lose) || gets_second_leader))
		missed |= MISSES_DATA;
	if (requirement->rpo.set && is_longer_than(is->loss.rpo_if_moved, requirement->rpo.limit))
		missed |= MISSES_RPO;
	if (requirement->rto.set && is_longer_than(time_until_running(requirement, is), requirement->rto.limit))
		missed |= MISSES_RTO;
	return shard_size(m, shard) < requirement->min_replicas ? 0 : missed;
}

/* ---- all that a requirement misses ---- */

struct miss_collection {
	const struct service *sv;
	const struct survive_requirement *requirement;
	const struct state *start;
	miss_set missed;
};

static void collect_misses(const struct state *s, void *context)
{
	struct miss_collection *x = context;
	const struct model *m = engine_model(state_engine(x->start));

	for (uint32_t shard = x->sv->first_shard; shard < x->sv->first_shard + x->sv->nshards;
	     shard++) {
		const struct outcome was = *state_outcome(x->start, shard);
		miss_set missed = misses_of_outcome(m, shard, x->requirement, &was,
		                                    state_outcome(s, shard));

		if (misses_target(&was, TARGET_WRITES, 0))
			missed &= ~(miss_set)(MISSES_WRITES | MISSES_RTO);
		if (misses_target(&was, TARGET_READS, 0))
			missed &= ~(miss_set)MISSES_READS;
		if (misses_target(&was, TARGET_DATA, allowed_loss(x->sv, x->requirement)))
			missed &= ~(miss_set)(MISSES_DATA | MISSES_RPO);
		x->missed |= missed;
	}
}

miss_set misses_of_failures(struct state *s, uint32_t service,
                            const struct survive_requirement *requirement)
{
	struct state *start = state_clone(s);
	struct miss_collection x = {&engine_model(state_engine(s))->services[service], requirement,
	                            start};

	each_failure_try(s, requirement, collect_misses, &x);
	state_free(start);
	return x.missed;
}

/* ---- the worst case of a requirement ---- */

struct worst_case_search {
	const struct service *sv;
	const struct survive_requirement *requirement;
	const struct state *start;
	struct worst_case worst;
};

/* A `survive` with `writes` or `reads` is strict, and so are failures that the file does not list. */
static bool is_strict(const struct service *sv, const struct survive_requirement *tried)
{
	ARRAY_EACH(requirement, sv->survive, sv->nsurvive)
		if (!requirement->targets[TARGET_DATA])
			return true;
	return !tried->pos.line;
}

static void keep_worst_of_shard(struct worst_case_search *x, struct outcome was, struct outcome is)
{
	const uint64_t unserved[TARGETS] = {is.unserved_writes & ~was.unserved_writes,
	                                    is.unserved_reads & ~was.unserved_reads};
	const bool uses_rpo = !is_strict(x->sv, x->requirement) && x->sv->rpo.set &&
	                      !x->sv->may_lose_pos.line;
	const duration may_lose = uses_rpo ? x->sv->rpo.limit : x->sv->may_lose;
	const bool gets_second_leader = x->sv->sem.has_leader && is.split && !was.split &&
	                                may_lose != DURATION_NONE;
	/* the time of the person is judged with the `rto` */
	const bool is_by_hand = !is_strict(x->sv, x->requirement) && x->sv->rto.set &&
	                        x->sv->rto.limit && outcome_is_back_by_hand(&is);

	for (enum target t = 0; t < TARGETS; t++) {
		const bool is_excused = is_by_hand && t != TARGET_DATA;
		const bool misses = (misses_target(&is, t, may_lose) && !is_excused) ||
		                    (t == TARGET_DATA && gets_second_leader);

		x->worst.misses[t] |= misses || misses_target(&was, t, may_lose);
		x->worst.misses_with_person[t] |= misses &&
		                                  (t == TARGET_DATA || !outcome_is_back_by_hand(&is));
		x->worst.strands[t] |= !misses && !is_excused && unserved[t] &&
		                       spares_clients(x->sv, x->requirement, t);
	}
	if (!misses_target(&was, TARGET_DATA, may_lose) &&
	    is_longer_than(is.loss.rpo_if_moved, x->worst.rpo))
		x->worst.rpo = is.loss.rpo_if_moved;
	if (!misses_target(&was, TARGET_WRITES, 0) &&
	    is_longer_than(time_until_running(x->requirement, &is), x->worst.rto))
		x->worst.rto = time_until_running(x->requirement, &is);
}

static void keep_worst(const struct state *s, void *context)
{
	struct worst_case_search *x = context;
	const struct model *m = engine_model(state_engine(x->start));

	for (uint32_t shard = x->sv->first_shard; shard < x->sv->first_shard + x->sv->nshards; shard++) {
		const struct outcome was = *state_outcome(x->start, shard);

		if (shard_size(m, shard) >= x->requirement->min_replicas)
			keep_worst_of_shard(x, was, *state_outcome(s, shard));
	}
}

struct worst_case worst_case_of(struct state *s, uint32_t service,
                                const struct survive_requirement *requirement)
{
	struct state *start = state_clone(s);
	struct worst_case_search x = {&engine_model(state_engine(s))->services[service], requirement,
	                              start};

	each_failure_try(s, requirement, keep_worst, &x);
	state_free(start);
	return x.worst;
}
