/*
 * fewest_failures - the fewest failures of a level that stop a service that has to be simulated
 *
 * Trying all sets by size is hopeless if it takes six of 30 machines. But if failures only harm,
 * a set that the service survives tells much more: whatever stops it must include one of the
 * survivors (a path set, in fault trees). So the search kills a smallest set that includes one of
 * each path set found so far. If that stops the service, no smaller one does. Otherwise, it kills
 * as much more as it can, and the rest is the next path set (the implicit hitting set algorithm).
 *
 * Two things save most of the steps. A site that runs alone is a path set without any search. And
 * what stops a dependency usually stops the service, so the search can end at that size.
 */
#include "analysis/analysis_p.h"
#include "analysis/survive/hitting_sets_p.h"
#include "analysis/survive/survive_p.h"

#define ITEMS_PER_REPLICA 4u /* looking at so many costs as much as evaluating a replica */

/* Its candidates are the items of the hitting set. */
struct stop_search {
	struct failure_sequence q;
	struct sweep sweep;
	struct table verdicts; /* the requests that a set of failures stops, by symmetry_key() */
	bool *is_killed;       /* [candidate] */
	place_list killed;     /* of the last question */
};

bool simulated_failures_only_harm(struct analysis *a, uint32_t service)
{
	return !a->start && !service_may_recover(a, service) && !some_need_may_recover(a, service);
}

static void spend_on_search(struct stop_search *x, uint64_t work)
{
	x->q.evaluated += work;
	x->q.gave_up |= x->q.evaluated > x->q.max_evaluated || work_spend(x->q.a->work_limit, work);
}

/* ---- one set of failures ---- */

static miss_set simulate_killed(struct stop_search *x)
{
	const struct service *sv = &x->q.a->model->services[x->q.service];
	miss_set missed = 0;

	vec_clear(&x->q.step);
	VEC_EACH(p, &x->killed)
		vec_push(&x->q.step, action_on(VERB_KILL, *p, NO_PLACE));
	const struct step kills = {x->q.step.at, (uint32_t)x->q.step.len};
	struct state *kept = find_kept_state_for(&x->q, &kills);

	spend_on_search(x, kept ? cost_of_step(0, 0) : x->q.step_cost);
	if (kept)
		x->q.state = kept;
	else
		sweep_try(&x->sweep, &kills);
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		missed |= judge_visited_shard(&x->q, shard);
	x->q.state = x->sweep.state;
	return missed;
}

static bool is_stopped_by_places(struct stop_search *x, enum target target)
{
	const uint64_t key = symmetry_key(&x->q.symmetry, x->killed.at, x->killed.len);
	const uint32_t at = table_first(&x->verdicts, key);

	spend_on_search(x, 1 + x->q.candidates.len / TRIAL_COST);
	if (at != TABLE_END)
		return table_value(&x->verdicts, at) & miss_of_target(target);
	const miss_set missed = simulate_killed(x);

	table_add(&x->verdicts, key, missed);
	return missed & miss_of_target(target);
}

static bool is_stopped_by_killed(struct stop_search *x, enum target target)
{
	vec_clear(&x->killed);
	for (size_t i = 0; i < x->q.candidates.len; i++)
		if (x->is_killed[i])
			vec_push(&x->killed, x->q.candidates.at[i]);
	return is_stopped_by_places(x, target);
}

/* ---- path sets ---- */

static void set_killed(struct stop_search *x, const uint32_t *items, size_t n, bool is_killed)
{
	ARRAY_EACH(item, items, n)
		x->is_killed[*item] = is_killed;
}

/*
 * Kills as many of `n` candidates as the service survives, by halves, and appends the others.
 * `is_too_many`: it is known not to survive all of them.
 */
static void kill_while_surviving(struct stop_search *x, enum target target, const uint32_t *items,
                                 size_t n, bool is_too_many, item_list *ret)
{
	if (!is_too_many && !x->q.gave_up) {
		set_killed(x, items, n, true);
		if (!is_stopped_by_killed(x, target))
			return;
		set_killed(x, items, n, false);
	}
	if (n == 1) {
		vec_push(ret, items[0]);
		return;
	}
	const size_t nspared = ret->len;

	kill_while_surviving(x, target, items, n / 2, false, ret);
	kill_while_surviving(x, target, items + n / 2, n - n / 2, ret->len == nspared, ret);
}

static item_list list_survivors(const struct stop_search *x)
{
	item_list alive = {0};

	for (uint32_t i = 0; i < x->q.candidates.len; i++)
		if (!x->is_killed[i])
			vec_push(&alive, i);
	return alive;
}

/* Returns a path set among the candidates that aren't killed yet. */
static item_list find_path_set(struct stop_search *x, enum target target)
{
	CLEANUP(vec_release) item_list alive = list_survivors(x);
	item_list path = {0};

	if (alive.len)
		kill_while_surviving(x, target, alive.at, alive.len, false, &path);
	return path;
}

static void add_path_set(struct stop_search *x, struct hitting_set *h, item_list path)
{
	const uint64_t before = h->work;
	const uint64_t left = x->q.max_evaluated - MIN(x->q.evaluated, x->q.max_evaluated);
	const bool is_solved = hitting_set_add(h, path, before + left * ITEMS_PER_REPLICA);

	spend_on_search(x, (h->work - before) / ITEMS_PER_REPLICA);
	x->q.gave_up |= !is_solved;
}

/* Adds the candidates from `first` to before `end` if they run alone, and without each one. */
static void add_paths_in_site(struct stop_search *x, enum target target, struct hitting_set *h,
                              uint32_t first, uint32_t end)
{
	for (uint32_t tries = 0; tries <= end - first && !x->q.gave_up; tries++) {
		for (uint32_t i = 0; i < h->nitems; i++)
			x->is_killed[i] = i < first || i >= end || h->is_chosen[i];
		if (!memchr(x->is_killed, false, h->nitems) || is_stopped_by_killed(x, target))
			return;
		add_path_set(x, h, list_survivors(x));
	}
}

/* A site is a domain of the widest level that matters to the service. */
static void add_paths_in_sites(struct stop_search *x, enum target target, struct hitting_set *h)
{
	const struct model *m = x->q.a->model;
	const place_id *places = x->q.candidates.at;

	for (uint32_t first = 0, end = 0; first < h->nitems; first = end) {
		const domain_id site = domain_at_level(m, places[first], x->q.symmetry.widest);

		while (end < h->nitems && domain_contains(m, site, places[end]))
			end++;
		if (end - first > 1 && end - first < h->nitems)
			add_paths_in_site(x, target, h, first, end);
	}
}

/* ---- the smallest stops of other services ---- */

static uint64_t key_of_stop(const struct stop_search *x, uint32_t service, enum target target)
{
	return hash_pair(service, (uint32_t)x->q.requirement->steps->terms->level * TARGETS + target);
}

/* Returns the smallest known stop of a dependency that stops the service, or an empty list. */
static place_list find_inherited_stop(struct stop_search *x, enum target target)
{
	const struct analysis *a = x->q.a;
	const struct service *sv = &a->model->services[x->q.service];
	place_list best = {0};

	ARRAY_EACH(need, sv->needs, sv->nneeds) {
		const uint32_t at = table_first(&a->smallest_stop_index,
		                                key_of_stop(x, need->service, target));

		if (at == TABLE_END)
			continue;
		const place_list *stop = &a->smallest_stops.at[table_value(&a->smallest_stop_index, at)];

		vec_clear(&x->killed);
		VEC_EACH(p, stop)
			vec_push(&x->killed, *p);
		if ((!best.len || stop->len < best.len) && is_stopped_by_places(x, target))
			best = *stop;
	}
	return best;
}

static struct failure_count keep_smallest_stop(struct stop_search *x, enum target target,
                                               const place_list *stop)
{
	struct analysis *a = x->q.a;
	const uint32_t n = (uint32_t)a->smallest_stops.len;

	if (stop->len &&
	    table_find_or_add(&a->smallest_stop_index, key_of_stop(x, x->q.service, target), n) == n)
		vec_push(&a->smallest_stops, (place_list){ARENA_COPY(&a->arena, stop), .len = stop->len});
	return (struct failure_count){MAX((int32_t)stop->len, 1), .is_exact = true};
}

/* ---- the search ---- */

static struct failure_count count_failures_to_stop(struct stop_search *x, enum target target)
{
	CLEANUP(hitting_set_release) struct hitting_set h;
	const place_list inherited = find_inherited_stop(x, target);

	hitting_set_begin(&h, (uint32_t)x->q.candidates.len);
	add_paths_in_sites(x, target, &h);
	while (!x->q.gave_up) {
		if (inherited.len && inherited.len == h.nchosen)
			return keep_smallest_stop(x, target, &inherited);
		memcpy(x->is_killed, h.is_chosen, h.nitems * sizeof(*x->is_killed));
		if (is_stopped_by_killed(x, target))
			return keep_smallest_stop(x, target, &x->killed);
		const item_list path = find_path_set(x, target);

		if (!path.len)
			return (struct failure_count){INT32_MAX, .is_exact = true};
		add_path_set(x, &h, path);
	}
	return (struct failure_count){MAX((int32_t)h.nchosen, 1), .is_exact = false};
}

void find_fewest_failures(struct analysis *a, uint32_t service, uint8_t level,
                          struct failure_count ret[TARGET_READS + 1])
{
	struct level_requirement any;
	struct stop_search x = {.q = {.a = a,
	                              .service = service,
	                              .requirement = survive_any(&any, 1, level),
	                              .asked = MISSES_REQUESTS}};

	sequence_begin(&x.q);
	sequence_select_candidates(&x.q, false);
	VEC_KEEP(p, &x.q.candidates, place_level(a->model, *p) == level);
	x.sweep = sweep_begin(x.q.state);
	x.is_killed = xcalloc(x.q.candidates.len + 1, sizeof(*x.is_killed));
	symmetry_begin(&x.q.symmetry, a, service, level);
	for (enum target t = TARGET_WRITES; t <= TARGET_READS; t++)
		ret[t] = count_failures_to_stop(&x, t);
	symmetry_release(&x.q.symmetry);
	sweep_end(&x.sweep);
	sequence_end(&x.q);
	table_release(&x.verdicts);
	free_all(x.is_killed, x.killed.at);
}
