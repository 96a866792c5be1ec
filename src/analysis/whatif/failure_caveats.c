/*
 * failure_caveats - kills each place, and records doubts, overloads and services that are cut off
 */
#include "analysis/whatif/failure_caveats.h"

#include <string.h>

#include "analysis/analysis_p.h"
#include "analysis/load/load.h"
#include "analysis/unknowns/next_step_trials.h"
#include "analysis/whatif/cut_off_pairs.h"
#include "analysis/whatif/outcome_table.h"
#include "base/bisect.h"
#include "engine/sweep.h"

/* The unit is a replica. A single service is searched between two keys of the explorer. */
enum {
	MAX_CAVEAT_WORK = 1000000,
	MAX_CAVEAT_WORK_OF_ONE = 100000,
	MAX_CAVEAT_REPLICAS = 100000,
	WORK_OF_KILL = 10
};

struct caveat_search {
	const struct state *now; /* before the failure, or NULL */
	const struct model *m;
	uint32_t only;
	struct next_step_trials *doubts;
	struct machine_load *loads;       /* [ndomains] before the failure */
	place_id (*latest)[CAVEAT_KINDS]; /* [nservices] the place of its last caveat of each kind */
	struct failure_caveats *found;
};

static void add_caveat(struct caveat_search *x, struct failure_caveat caveat)
{
	if (caveat.service != NO_SERVICE) {
		caveat.service = service_owner(x->m, caveat.service);
		if (x->latest[caveat.service][caveat.kind] == caveat.place)
			return;
		x->latest[caveat.service][caveat.kind] = caveat.place;
	}
	if (x->only == NO_SERVICE || caveat.service == x->only)
		vec_push(&x->found->all, caveat);
}

/* ---- overloads ---- */

static void add_overloads_of_failure(void *context, const struct failure_load *f)
{
	struct caveat_search *x = context;

	ARRAY_EACH(d, f->touched, f->ntouched) {
		uint32_t at = 0, service;

		if (!load_is_too_high(&f->machines[*d], 1) || f->machines[*d].now <= x->loads[*d].now)
			continue;
		while ((service = load_next_service_on(x->m, *d, &at)) != NO_SERVICE)
			add_caveat(x, (struct failure_caveat){service, f->failed, .kind = CAVEAT_OVERLOAD});
	}
}

static void find_overload_caveats(struct caveat_search *x)
{
	struct loads *loads = loads_new(state_first_engine(x->now));
	struct level_set levels;

	memset(&levels, true, sizeof(levels));
	x->loads = xcalloc(x->m->ndomains, sizeof(*x->loads));
	loads_in(loads, x->now, x->loads);
	load_for_each_failure(loads, state_position(x->now) ? x->now : NULL, &levels, NULL,
	                      add_overloads_of_failure, x);
	loads_free(loads);
	free(x->loads);
}

/* ---- dead networks ---- */

/* Returns whether a place is a network whose failure would cut off any member. */
static bool can_cut_off(const struct state *s, place_id p)
{
	const struct model *m = engine_model(state_engine(s));
	const place_id partner = place_partner(m, p);

	if (!place_is_network(m, p))
		return false;
	return m->shared[p - m->ndomains].nmembers || (partner && state_mark(s, partner) != MARK_NONE);
}

static bool can_any_cut_off(const struct state *s)
{
	const struct model *m = engine_model(state_engine(s));

	for (uint32_t i = 0; i < m->nshared; i++)
		if (can_cut_off(s, m->ndomains + i))
			return true;
	return false;
}

static void add_cut_off_caveats(struct caveat_search *x, const struct state *then, place_id network)
{
	const struct shards_on *on = model_shards_on(x->m);
	uint32_t n;
	const domain_id *members = place_listed_domains(x->m, &network, &n);

	ARRAY_EACH(d, members, n)
		for (uint32_t i = on->first[*d]; i < on->first[x->m->domains[*d].end]; i++) {
			const uint32_t shard = on->shards[i], service = model_service_of(x->m, shard);

			if (x->m->services[service].implied || (x->only != NO_SERVICE && service != x->only))
				continue;
			if (shard_is_cut_off_by(then, shard, network) &&
			    !(x->now && shard_is_cut_off(x->now, shard)) &&
			    !service_may_be_cut_off(x->m, service))
				add_caveat(x, (struct failure_caveat){service, network, .kind = CAVEAT_CUT_OFF});
		}
}

void list_cut_off_services(const struct state *s, caveat_list *ret)
{
	struct failure_caveats found = {.all = *ret};
	struct caveat_search x = {
		.m = engine_model(state_engine(s)), .only = NO_SERVICE, .found = &found};

	x.latest = xcalloc(x.m->nservices + 1ul, sizeof(*x.latest));
	for (place_id p = x.m->ndomains; p < x.m->ndomains + x.m->nshared; p++)
		if (place_is_network(x.m, p) && state_mark(s, p) != MARK_NONE)
			add_cut_off_caveats(&x, s, p);
	free(x.latest);
	*ret = found.all;
}

/* ---- kills ---- */

static bool is_worth_killing(const struct caveat_search *x, place_id p)
{
	if (p < x->m->ndomains)
		return x->doubts && !(state_gone(x->now, p) & GONE_LOST);
	return state_mark(x->now, p) != MARK_KILLED && !place_is_external(x->m, p) &&
	       (x->doubts || can_cut_off(x->now, p));
}

static void kill_for_caveats(struct caveat_search *x, struct sweep *sweep, place_id p)
{
	CLEANUP(vec_release) uncertain_services doubts = {0};
	const struct state *then = sweep_fail(sweep, &p, 1);
	size_t ntouched;

	state_touched(then, &ntouched);
	sweep_spend(sweep, WORK_OF_KILL + ntouched + next_step_trials_find(x->doubts, then, &doubts));
	sweep_spend(sweep, sweep_evaluated(sweep) + next_step_trials_find_causes(x->doubts, &doubts));
	VEC_EACH(doubt, &doubts)
		add_caveat(
			x, (struct failure_caveat){doubt->service, p, CAVEAT_DOUBT, .unknown = doubt->unknown});
	if (place_is_network(x->m, p))
		add_cut_off_caveats(x, then, p);
}

/* Begins with the widest places, which matter most if the work limit ends the search. */
static void kill_each_place(struct caveat_search *x)
{
	struct sweep sweep = sweep_begin(state_clone(x->now));

	sweep_limit(&sweep, NULL, x->only == NO_SERVICE ? MAX_CAVEAT_WORK : MAX_CAVEAT_WORK_OF_ONE);
	if (x->only != NO_SERVICE)
		sweep_follow(&sweep, x->only);
	for (unsigned level = 0; level <= x->m->nlevels; level++)
		for (place_id p = 1; p < x->m->ndomains + x->m->nshared && !x->found->is_incomplete; p++) {
			if (level_index(place_level(x->m, p)) != level || !is_worth_killing(x, p))
				continue;
			x->found->is_incomplete = sweep_must_stop(&sweep);
			if (!x->found->is_incomplete)
				kill_for_caveats(x, &sweep, p);
		}
	state_free(sweep.state);
}

void failure_caveats_find(const struct state *now, uint32_t only, struct failure_caveats *ret)
{
	const struct model *m = engine_model(state_engine(now));
	struct caveat_search x = {now, m, only, next_step_trials_new(now, only), .found = ret};
	const bool must_kill = x.doubts || can_any_cut_off(now);
	const bool is_too_large = m->nreplicas > MAX_CAVEAT_REPLICAS;

	*ret = (struct failure_caveats){.is_incomplete = is_too_large && (must_kill || m->knows_load)};
	x.latest = xcalloc(m->nservices + 1ul, sizeof(*x.latest));
	if (must_kill && !is_too_large)
		kill_each_place(&x);
	if (m->knows_load && !is_too_large)
		find_overload_caveats(&x);
	vec_sort(&ret->all, bisect_compare);
	next_step_trials_free(x.doubts);
	free(x.latest);
}

/* ---- results ---- */

/* Returns the kinds of caveats that the file has a reason for, as bits. */
static unsigned possible_caveats(const struct analysis *a)
{
	const struct model *m = a->model;
	unsigned kinds = m->knows_load ? 1u << CAVEAT_OVERLOAD : 0;

	ARRAY_EACH(u, m->unknowns, m->nunknowns)
		if (unknown_is_open_in(a->start, u))
			kinds |= 1u << CAVEAT_DOUBT;
	if (model_has_networks(m))
		kinds |= 1u << CAVEAT_CUT_OFF;
	return kinds;
}

const struct failure_caveats *analysis_caveats(struct analysis *a)
{
	if (a->caveats)
		return a->caveats;
	a->caveats = arena_alloc(&a->arena, sizeof(*a->caveats));
	if (!possible_caveats(a))
		return a->caveats;
	struct state *healthy = a->start ? NULL : state_new(a->engine);
	CLEANUP(vec_release) struct failure_caveats found;

	failure_caveats_find(a->start ? a->start : healthy, NO_SERVICE, &found);
	state_free(healthy);
	*a->caveats = found;
	a->caveats->all.at = ARENA_COPY(&a->arena, &found.all);
	return a->caveats;
}

static const struct failure_caveats *analysis_caveats_of_pairs(struct analysis *a)
{
	const struct failure_caveats *singles = analysis_caveats(a);

	if (singles->of_pairs)
		return singles->of_pairs;
	struct failure_caveats *pairs = arena_alloc(&a->arena, sizeof(*pairs));
	struct state *s = state_at_start(a);
	CLEANUP(vec_release) caveat_list found = {0};

	pairs->is_incomplete = !list_cut_off_by_pairs(s, &singles->all, &found);
	pairs->all.at = ARENA_COPY(&a->arena, &found);
	pairs->all.len = found.len;
	state_free(s);
	a->caveats->of_pairs = pairs;
	return pairs;
}

/* Returns false if there may be more. */
static bool add_matching(const struct model *m, const struct failure_caveats *found,
                         struct caveat_filter only, caveat_list *ret)
{
	VEC_EACH(caveat, &found->all) {
		if (only.service != NO_SERVICE && only.service != caveat->service)
			continue;
		if (only.kinds >> caveat->kind & 1 &&
		    (!only.levels || level_set_has(only.levels, m, caveat->place)))
			vec_push(ret, *caveat);
	}
	return !found->is_incomplete;
}

bool list_caveats(struct analysis *a, struct caveat_filter only, caveat_list *ret)
{
	const unsigned kinds = only.kinds & possible_caveats(a);

	if (!kinds)
		return true;
	const bool has_all_singles = add_matching(a->model, analysis_caveats(a), only, ret);

	if (!only.has_pairs || !(kinds >> CAVEAT_CUT_OFF & 1))
		return has_all_singles;
	return add_matching(a->model, analysis_caveats_of_pairs(a), only, ret) && has_all_singles;
}

const struct failure_caveat *caveat_at_level(struct analysis *a, uint32_t service, uint8_t level,
                                             enum caveat_kind kind)
{
	const struct failure_caveats *found = analysis_caveats(a);
	const struct failure_caveat *all = found->all.at;

	for (size_t i = bisect_first_from(all, found->all.len, sizeof(*all), service);
	     i < found->all.len && all[i].service == service; i++)
		if (all[i].kind == kind && place_level(a->model, all[i].place) == level)
			return &all[i];
	return NULL;
}
