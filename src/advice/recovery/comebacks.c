/* comebacks - tries what can come back, to find what ends the problems of each service */
#include "advice/recovery/recovery_p.h"

#include "advice/recovery/recovery.h"
#include "engine/sweep.h"
#include "model/service.h"
#include "output/words/recovery_words.h"

#define FAILING_FLAGS \
	(STOP_FLAGS | SHARD_SOME_CLIENTS | SHARD_SPLIT | SHARD_DATA_OFFLINE)
enum { MAX_SINGLE_PLACES = 8 };

struct comeback_search {
	const struct state *start;
	const struct model *m;
	struct sweep sweep;
	shard_flags *unwanted; /* [nservices] what has to end; 0 if there is no problem */
	bool *needs_repair;    /* [nservices] its members or those of a dependency return incomplete */
	struct ways_out *ways;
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

/* Returns what the trial has lost, unless the service had lost that for good before. */
static struct recovery_loss new_loss(const struct comeback_search *x, uint32_t service)
{
	const struct summary now = summary_of(x->start, service);
	const struct summary then = summary_of(x->sweep.state, service);
	const struct recovery_loss loss = loss_of_summary(&then);
	const shard_flags permanent = SHARD_WRITES_LOST | SHARD_DATA_LOST;

	if (now.flags & permanent && loss.extent <= loss_of_summary(&now).extent)
		return (struct recovery_loss){LOSES_NOTHING, 0};
	return loss;
}

/* Keeps the steps of the trial for a service if they have ended its problems. */
static void keep_if_solved(struct comeback_search *x, uint32_t service, const struct step *steps,
                           size_t nsteps)
{
	struct arena *arena = &x->ways->plan.arena;

	if (!x->unwanted[service] || summary_of(x->sweep.state, service).flags & x->unwanted[service])
		return;
	struct comeback way = {.advice = {.model = x->m,
	                                  .steps = arena_copy(arena, steps, nsteps * sizeof(*steps)),
	                                  .nsteps = nsteps},
	                       .loss = new_loss(x, service)};
	if (way.loss.extent) {
		const struct advice_note cost = {NOTE_COST, TEXT(arena, sb_add_cost, way.loss)};

		way.advice.notes = arena_copy(arena, &cost, sizeof(cost));
		way.advice.nnotes = 1;
	}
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
	return (struct step){own, (uint32_t)n};
}

/* Extends a step of try_actions() by its `repair`, if the service needs that. */
static struct step step_for(const struct comeback_search *x, uint32_t service, struct step step)
{
	step.nactions += x->needs_repair[service];
	return step;
}

static struct step try_alternative(struct comeback_search *x, const struct action *actions,
                                   size_t n, bool only_unsolved)
{
	const struct step step = try_actions(x, actions, n);

	for (uint32_t v = 0; v < x->m->nservices; v++) {
		const struct step own = step_for(x, v, step);

		if (!only_unsolved || is_unsolved(x, v))
			keep_if_solved(x, v, &own, 1);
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
	VEC_EACH(accept, &accepts) {
		steps[0] = step_for(x, accept->service, everything);
		keep_if_solved(x, accept->service, steps, COUNT_OF(steps));
	}
}

static bool is_any_unsolved(const struct comeback_search *x)
{
	for (uint32_t v = 0; v < x->m->nservices; v++)
		if (is_unsolved(x, v))
			return true;
	return false;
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
	if (ncuts)
		last = try_alternative(x, &all.at[marked.len], ncuts, false);
	if (!all.len || !is_any_unsolved(x))
		return;
	if (last.nactions < all.len)
		last = try_alternative(x, all.at, all.len, true);
	try_starts(x, last);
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

struct ways_out *ways_out_find(const struct state *s)
{
	const struct model *m = model_of_state(s);
	struct ways_out *ways = xcalloc(1, sizeof(*ways));
	CLEANUP(free_pointer) shard_flags *unwanted = xcalloc(m->nservices + 1ul, sizeof(*unwanted));
	CLEANUP(free_pointer) bool *needs_repair = find_needs_of_repair(s);
	struct comeback_search x = {
		.start = s, .needs_repair = needs_repair, .m = m, .unwanted = unwanted, .ways = ways};

	make_plan(s, true, &ways->plan);
	ways->nservices = m->nservices;
	ways->comebacks = xcalloc(m->nservices + 1ul, sizeof(*ways->comebacks));
	for (uint32_t v = 0; v < m->nservices; v++)
		if (!service_is_part(&m->services[v]))
			unwanted[v] = unwanted_flags(summary_of(s, v).flags);
	if (is_any_unsolved(&x))
		try_comebacks(&x);
	if (x.sweep.state)
		state_free(x.sweep.state);
	return ways;
}

void ways_out_release(struct ways_out **ways)
{
	if (!*ways)
		return;
	ARRAY_EACH(own, (*ways)->comebacks, (*ways)->nservices)
		vec_free(own);
	recovery_plan_release(&(*ways)->plan);
	free_all((*ways)->comebacks, *ways);
	*ways = NULL;
}
