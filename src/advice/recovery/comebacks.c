/* comebacks - tries what can come back, to find what ends the problems of each service */
#include "advice/recovery/recovery_p.h"

#include "advice/recovery/recovery.h"
#include "analysis/unknowns/answer_basis.h"
#include "engine/sweep.h"
#include "model/service.h"

#define FAILING_FLAGS \
	(STOP_FLAGS | SHARD_SOME_CLIENTS | SHARD_SPLIT | SHARD_DATA_OFFLINE)
enum {
	MAX_SINGLE_PLACES = 8,      /* that are offered */
	MAX_TRIMMING_WORK = 200000, /* shards that the search for needless places may touch */
	MAX_HAZARD_WORK = 1000000,  /* shards that the other places may touch in their trials */
};

struct comeback_search {
	const struct state *start;
	const struct model *m;
	struct sweep sweep;
	shard_flags *unwanted; /* [nservices] what has to end; 0 if there is no problem */
	bool *needs_repair;    /* [nservices] its members or those of a dependency return incomplete */
	bool *is_held;         /* [nservices] a shard only waits for its dependencies */
	size_t trimming_work;
	struct ways_out *ways;
	/* what the current trial costs: */
	struct recovery_loss *losses;      /* [nservices] */
	struct service_cost *side_effects; /* [nservices] as in struct comeback */
	struct service_cost erased;        /* the worst that it erases on survivors */
};

static struct summary summary_of(const struct state *s, uint32_t service)
{
	struct summary sum;

	state_service_summary(s, service, &sum);
	return sum;
}

static shard_flags unwanted_flags(shard_flags now)
{
	if (now & FAILING_FLAGS)
		return FAILING_FLAGS;
	return now & SHARD_WRITES_AT_RISK ? LOSS_FLAGS : 0;
}

static bool is_unsolved(const struct comeback_search *x, uint32_t service)
{
	return x->unwanted[service] && !x->ways->comebacks[service].len;
}

static bool is_solved_by_trial(const struct comeback_search *x, uint32_t service)
{
	return x->unwanted[service] &&
	       !(summary_of(x->sweep.state, service).flags & x->unwanted[service]);
}

/* ---- costs ---- */

/* Like the steps of a plan, leaves out what was lost before the outage. */
static struct recovery_loss new_loss(const struct comeback_search *x, uint32_t service)
{
	const struct service *sv = &x->m->services[service];
	struct recovery_loss worst = {0};

	if (!is_solved_by_trial(x, service) ||
	    !(summary_of(x->sweep.state, service).flags & LOSS_FLAGS))
		return worst;
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct outcome before = *state_outcome(x->start, shard);
		const struct outcome *after = state_outcome(x->sweep.state, shard);

		if (after->side_discarded ||
		    loss_of_recovery_action(RECOVERY_NONE, &sv->sem, &before, after).extent)
			worst = greater_loss(worst, loss_after_return(&before, x->sweep.state, shard));
	}
	return worst;
}

/* Each service passes its loss on to the dependencies that it has waited for. */
static void find_costs_of_trial(struct comeback_search *x)
{
	const uint32_t *order = engine_service_order(state_engine(x->start));

	for (uint32_t v = 0; v < x->m->nservices; v++) {
		x->losses[v] = new_loss(x, v);
		x->side_effects[v] = v == x->erased.service ? (struct service_cost){0} : x->erased;
	}
	for (uint32_t i = x->m->nservices; i-- > 0;) {
		const uint32_t v = order[i];
		const struct service *sv = &x->m->services[v];
		struct service_cost worst = {v, x->losses[v]};

		keep_worse_loss(&worst, x->side_effects[v]);
		ARRAY_EACH(need, sv->needs, sv->nneeds)
			if (x->is_held[v] && need->service != worst.service)
				keep_worse_loss(&x->side_effects[need->service], worst);
	}
}

static struct recovery_loss cost_of(const struct comeback *way)
{
	return greater_loss(way->loss, way->side_effect.loss);
}

static int by_cost(const void *a, const void *b)
{
	return loss_compare(cost_of(a), cost_of(b));
}

static bool is_cheapest(const struct comeback *way, const comeback_list *others)
{
	VEC_EACH(other, others)
		if (by_cost(other, way) <= 0)
			return false;
	return true;
}

static int by_service(const void *a, const void *b)
{
	const struct return_hazard *one = a, *other = b;

	return ORDER(one->service, other->service);
}

static void rank_ways(struct ways_out *ways)
{
	CLEANUP(free_pointer)
	struct recovery_loss *planned = xcalloc(ways->nservices + 1ul, sizeof(*planned));

	VEC_EACH(step, &ways->plan.steps)
		planned[step->service] = greater_loss(planned[step->service],
		                                      greater_loss(step->loss, step->side_effect.loss));
	for (uint32_t v = 0; v < ways->nservices; v++) {
		vec_sort(&ways->comebacks[v], by_cost);
		VEC_EACH(way, &ways->comebacks[v])
			way->loses_more_than_plan = ways->plan.services[v].fate == FATE_RECOVERS &&
			                            loss_compare(cost_of(way), planned[v]) > 0;
	}
	vec_sort(&ways->hazards, by_service);
}

/* ---- trials ---- */

/* Lists the services with problems, among this one and all it needs, that a person completes. */
static void list_completions(const struct comeback_search *x, uint32_t service,
                             struct comeback *way)
{
	if (!x->needs_repair[service])
		return;
	CLEANUP(free_pointer) bool *is_seen = xcalloc(x->m->nservices, sizeof(*is_seen));
	CLEANUP(vec_release) VEC(uint32_t) found = {0};

	vec_push(&found, service);
	is_seen[service] = true;
	for (size_t i = 0; i < found.len; i++) {
		const struct service *sv = &x->m->services[found.at[i]];

		ARRAY_EACH(need, sv->needs, sv->nneeds) {
			if (!is_seen[need->service] && x->needs_repair[need->service])
				vec_push(&found, need->service);
			is_seen[need->service] = true;
		}
	}
	VEC_KEEP(v, &found, x->unwanted[*v] && x->m->services[*v].sem.returns_without);
	way->to_complete = ARENA_COPY(&x->ways->plan.arena, &found);
	way->nto_complete = (uint32_t)found.len;
}

/*
 * Keeps the steps of the trial for a service if they have ended its problems. With `must_save`,
 * they must also lose less than the ways that it has.
 */
static void keep_if_solved(struct comeback_search *x, uint32_t service, const struct step *steps,
                           size_t nsteps, bool must_save)
{
	struct arena *arena = &x->ways->plan.arena;
	struct comeback way = {.loss = x->losses[service], .side_effect = x->side_effects[service]};
	CLEANUP(vec_release) note_list notes = {0};

	if (!is_solved_by_trial(x, service) ||
	    (must_save && !is_cheapest(&way, &x->ways->comebacks[service])))
		return;
	list_completions(x, service, &way);
	add_cost_notes(arena, x->m, way.loss, way.side_effect, &notes);
	way.advice = (struct advice){.model = x->m,
	                             .steps = arena_copy(arena, steps, nsteps * sizeof(*steps)),
	                             .nsteps = nsteps,
	                             .notes = ARENA_COPY(arena, &notes),
	                             .nnotes = notes.len};
	vec_push(&x->ways->comebacks[service], way);
}

/* Takes the actions instead of the last trial. Members that return get what they lack. */
static struct step try_actions(struct comeback_search *x, const struct action *actions, size_t n)
{
	struct action *own = arena_alloc(&x->ways->plan.arena, (n + 1) * sizeof(*own));

	if (!x->sweep.state)
		x->sweep = sweep_begin(state_clone(x->start));
	memcpy(own, actions, n * sizeof(*own));
	own[n] = action_completing_returns();
	sweep_try(&x->sweep, &(struct step){own, (uint32_t)n + 1});
	own[n] = action_on(VERB_REPAIR, NO_PLACE, NO_PLACE);
	const struct step step = {own, (uint32_t)n};

	x->erased = note_return_hazards(x->start, x->sweep.state, &step, &x->ways->hazards);
	return step;
}

/* Extends a step of try_actions() by its `repair`, if the service needs that. */
static struct step step_for(const struct comeback_search *x, uint32_t service, struct step step)
{
	step.nactions += x->needs_repair[service];
	return step;
}

static struct step try_alternative(struct comeback_search *x, const struct action *actions,
                                   size_t n, bool must_save)
{
	const struct step step = try_actions(x, actions, n);

	find_costs_of_trial(x);
	for (uint32_t v = 0; v < x->m->nservices; v++) {
		const struct step own = step_for(x, v, step);

		keep_if_solved(x, v, &own, 1, must_save);
	}
	return step;
}

/* Returns whether the first shard that has stopped waits for an operator, and for nothing else. */
static bool waits_for_start(const struct state *s, const struct service *sv)
{
	const recovery_action_set starts = 1u << RECOVERY_START | 1u << RECOVERY_PROMOTE |
	                                   1u << RECOVERY_EMPTY;

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		if (!outcome_is_running(state_outcome(s, shard)))
			return prescribe(s, shard, ~starts).recovery_action;
	return false;
}

/* Starts the services by hand that stay down although everything is back. */
static void try_starts(struct comeback_search *x, struct step everything)
{
	CLEANUP(vec_release) action_list accepts = {0};

	for (uint32_t v = 0; v < x->m->nservices; v++) {
		struct action accept = action_on(VERB_ACCEPT, NO_PLACE, NO_PLACE);

		accept.service = v;
		if (is_unsolved(x, v) && waits_for_start(x->sweep.state, &x->m->services[v]))
			vec_push(&accepts, accept);
	}
	if (!accepts.len)
		return;
	struct step steps[] = {everything,
	                       {ARENA_COPY(&x->ways->plan.arena, &accepts), (uint32_t)accepts.len}};
	state_step(x->sweep.state, &steps[1], NULL);
	find_costs_of_trial(x);
	VEC_EACH(accept, &accepts) {
		steps[0] = step_for(x, accept->service, everything);
		keep_if_solved(x, accept->service, steps, COUNT_OF(steps), false);
	}
}

static bool is_any_unsolved(const struct comeback_search *x)
{
	for (uint32_t v = 0; v < x->m->nservices; v++)
		if (is_unsolved(x, v))
			return true;
	return false;
}

/* The places that aren't offered can still come back by themselves, and do harm. */
static void try_further_places(struct comeback_search *x, const struct action *heals, size_t n)
{
	size_t next = MAX_SINGLE_PLACES;

	for (size_t work = 0; next < n && work < MAX_HAZARD_WORK; next++) {
		size_t ntouched;

		try_actions(x, &heals[next], 1);
		state_touched(x->sweep.state, &ntouched);
		work += ntouched + x->m->nservices;
	}
	x->ways->has_untried_returns = next < n;
}

/* ---- leaving out what isn't needed ---- */

/* Takes other actions instead of the first step of a way. Returns whether they do as well. */
static bool does_as_well(struct comeback_search *x, uint32_t service, const struct comeback *way,
                         const action_list *actions)
{
	const size_t nhazards = x->ways->hazards.len;
	size_t ntouched;

	try_actions(x, actions->at, actions->len);
	x->ways->hazards.len = nhazards;
	state_touched(x->sweep.state, &ntouched);
	x->trimming_work += ntouched + actions->len + x->m->nservices;
	if (way->advice.nsteps > 1)
		state_step(x->sweep.state, &way->advice.steps[1], NULL);
	find_costs_of_trial(x);
	const struct comeback trial = {.loss = x->losses[service],
	                               .side_effect = x->side_effects[service]};

	return is_solved_by_trial(x, service) && !loss_compare(trial.loss, way->loss) &&
	       !loss_compare(trial.side_effect.loss, way->side_effect.loss) &&
	       !(summary_of(x->sweep.state, service).flags & PENDING_LOSS_FLAGS);
}

/* Removes the actions that a service doesn't need from a way, the last ones first. */
static void trim_comeback(struct comeback_search *x, uint32_t service, struct comeback *way)
{
	struct arena *arena = &x->ways->plan.arena;
	struct step *steps = arena_copy(arena, way->advice.steps, way->advice.nsteps * sizeof(*steps));
	const uint32_t nrepairs = x->needs_repair[service];

	for (uint32_t i = steps->nactions - nrepairs;
	     i-- > 0 && steps->nactions - nrepairs > 1 && x->trimming_work < MAX_TRIMMING_WORK;) {
		CLEANUP(vec_release) action_list fewer = {0};

		if (steps->actions[i].verb != VERB_HEAL)
			continue;
		ARRAY_EACH(action, steps->actions, steps->nactions - nrepairs)
			if (action != &steps->actions[i])
				vec_push(&fewer, *action);
		if (!does_as_well(x, service, way, &fewer))
			continue;
		if (nrepairs)
			vec_push(&fewer, steps->actions[steps->nactions - 1]);
		*steps = (struct step){ARENA_COPY(arena, &fewer), (uint32_t)fewer.len};
	}
	way->advice.steps = steps;
}

static void try_comebacks(struct comeback_search *x)
{
	CLEANUP(vec_release) place_list marked = {0};
	CLEANUP(vec_release) action_list all = {0};
	size_t ncuts;
	const struct cut *cuts = state_cuts(x->start, &ncuts);
	struct step last = {NULL, 0};

	state_marked_places(x->start, &marked);
	VEC_EACH(place, &marked)
		vec_push(&all, action_on(VERB_HEAL, *place, NO_PLACE));
	ARRAY_EACH(cut, cuts, ncuts)
		vec_push(&all, action_on(VERB_JOIN, cut->place, cut->other));
	for (size_t i = 0; i < marked.len && i < MAX_SINGLE_PLACES; i++)
		last = try_alternative(x, &all.at[i], 1, false);
	try_further_places(x, all.at, marked.len);
	if (ncuts)
		last = try_alternative(x, &all.at[marked.len], ncuts, false);
	if (!all.len)
		return;
	if (last.nactions < all.len)
		last = try_alternative(x, all.at, all.len, true);
	try_starts(x, last);
	for (uint32_t v = 0; v < x->m->nservices; v++)
		VEC_EACH(way, &x->ways->comebacks[v])
			trim_comeback(x, v, way);
}

/* Returns `needs_repair`, for the caller to free. Only cycles take more than two passes. */
static bool *find_needs_of_repair(const struct state *s)
{
	const struct model *m = model_of_state(s);
	bool *needs = xcalloc(m->nservices + 1ul, sizeof(*needs));

	for (bool has_grown = true; has_grown;) {
		has_grown = false;
		ARRAY_EACH(v, engine_service_order(state_engine(s)), m->nservices) {
			const struct service *sv = &m->services[*v];
			bool does = sv->sem.returns_without != WITHOUT_NOTHING;

			ARRAY_EACH(need, sv->needs, sv->nneeds)
				does |= needs[need->service];
			has_grown |= does != needs[*v];
			needs[*v] = does;
		}
	}
	return needs;
}

static bool has_held_shard(const struct state *s, const struct service *sv)
{
	for (uint32_t i = 0; sv->nneeds && i < sv->nshards; i++)
		if (state_outcome(s, sv->first_shard + i)->held)
			return true;
	return false;
}

static struct ways_out *find_ways(const struct state *s, bool may_sample)
{
	const struct model *m = model_of_state(s);
	struct ways_out *ways = xcalloc(1, sizeof(*ways));
	CLEANUP(free_pointer) shard_flags *unwanted = xcalloc(m->nservices + 1ul, sizeof(*unwanted));
	CLEANUP(free_pointer) bool *needs_repair = find_needs_of_repair(s);
	struct comeback_search x = {
		.start = s, .needs_repair = needs_repair, .m = m, .unwanted = unwanted, .ways = ways};

	make_plan(s, may_sample, &ways->plan);
	if (ways->plan.steps.len)
		list_doubts_about_down(s, &ways->unconfirmed);
	ways->nservices = m->nservices;
	ways->comebacks = xcalloc(m->nservices + 1ul, sizeof(*ways->comebacks));
	x.is_held = xcalloc(m->nservices + 1ul, sizeof(*x.is_held));
	x.losses = xcalloc(m->nservices + 1ul, sizeof(*x.losses));
	x.side_effects = xcalloc(m->nservices + 1ul, sizeof(*x.side_effects));
	for (uint32_t v = 0; v < m->nservices; v++) {
		if (!service_is_part(&m->services[v]))
			unwanted[v] = unwanted_flags(summary_of(s, v).flags);
		x.is_held[v] = unwanted[v] && has_held_shard(s, &m->services[v]);
	}
	if (is_any_unsolved(&x))
		try_comebacks(&x);
	if (x.sweep.state)
		state_free(x.sweep.state);
	free_all(x.is_held, x.losses, x.side_effects);
	rank_ways(ways);
	return ways;
}

struct ways_out *ways_out_find(const struct state *s)
{
	return find_ways(s, true);
}

struct ways_out *ways_out_find_unsampled(const struct state *s)
{
	return find_ways(s, false);
}

void ways_out_release(struct ways_out **ways)
{
	if (!*ways)
		return;
	ARRAY_EACH(own, (*ways)->comebacks, (*ways)->nservices)
		vec_free(own);
	recovery_plan_release(&(*ways)->plan);
	free_all((*ways)->comebacks, (*ways)->hazards.at, (*ways)->unconfirmed.at, *ways);
	*ways = NULL;
}
