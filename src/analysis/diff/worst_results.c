/*
 * worst_results - the worst that one failure of each level does to each service
 *
 * Placement classes answer for most services without dependencies. All others share one sweep, in
 * which each domain fails once.
 */
#include "analysis/diff/worst_results.h"

#include "analysis/analysis_p.h"
#include "analysis/known_results.h"
#include "analysis/survive/level_harm.h"
#include "analysis/survive/role_choices.h"

/* ---- the scale ---- */

bool result_exceeds(const struct level_harm *a, const struct level_harm *b, enum result_part part)
{
	switch (part) {
	case RESULT_REQUESTS:
		return a->requests > b->requests;
	case RESULT_LOSS:
		return data_amount_compare(harm_loss(a), harm_loss(b)) < 0;
	case RESULT_LOST:
		return duration_exceeds(harm_lost_writes(a), harm_lost_writes(b));
	default:
		return !health_is_outage(b->requests) && duration_exceeds(a->pause, b->pause);
	}
}

/* ---- by placement class ---- */

/* Returns false if the service has to be simulated. */
static bool find_by_classes(struct harm_search *search, uint32_t service,
                            struct service_results *ret)
{
	const struct model *m = search->a->model;
	const struct service *sv = &m->services[service];
	uint8_t levels[MAX_LEVELS + 1] = {LEVEL_SHARED};
	struct level_harm harms[MAX_LEVELS + 1];

	if (sv->nneeds)
		return false;
	for (uint8_t level = 1; level <= m->nlevels; level++)
		levels[level] = level;
	level_harms_find(search, service, levels, m->nlevels + 1u, harms);
	ARRAY_EACH(harm, harms, m->nlevels + 1u)
		if (harm->is_incomplete)
			return false;
	for (uint32_t i = 0; i <= m->nlevels; i++)
		level_harm_merge(&ret->at[i], &harms[i]);
	return true;
}

/* ---- by simulation ---- */

struct result_sweep {
	struct analysis *a;
	struct sweep sweep;
	service_list services;
	bool *is_simulated; /* [nservices] */
	bool harm_spreads;  /* a failure can affect shards without changing their replicas */
	const uint8_t *slots; /* as in struct result_query */
	struct service_results *ret;
};

/* What is wrong at the start stays wrong with any failure. */
static void try_no_failure(struct result_sweep *r)
{
	sweep_fail(&r->sweep, NULL, 0);
	VEC_EACH(service, &r->services) {
		const struct service *sv = &r->a->model->services[*service];
		struct level_harm idle = {0};

		for (uint32_t i = 0; i < sv->nshards; i++)
			level_harm_add_shard(&idle, r->sweep.state, sv->first_shard + i);
		ARRAY_EACH(worst, r->ret[*service].at, r->a->model->nlevels + 1u)
			level_harm_merge(worst, &idle);
	}
}

static void try_failure_of(struct result_sweep *r, place_id p)
{
	const struct model *m = r->a->model;
	const uint8_t level = r->slots ? r->slots[p - m->ndomains] : level_index(place_level(m, p));
	const struct state *s = sweep_fail(&r->sweep, &p, 1);
	size_t n;
	const uint32_t *shards = r->harm_spreads ? state_affected(s, &n) : state_touched(s, &n);

	ARRAY_EACH(shard, shards, n) {
		const uint32_t service = placement_class_of(r->a, *shard)->service;

		if (r->is_simulated[service])
			level_harm_add_shard(&r->ret[service].at[level], s, *shard);
	}
	sweep_spend(&r->sweep, cost_of_step(sweep_evaluated(&r->sweep), n));
}

static void list_followed_places(const struct result_sweep *r, place_list *ret)
{
	CLEANUP(vec_release) service_list services = {0};
	size_t n;
	const uint32_t *followed = state_followed(r->sweep.state, &n);

	ARRAY_EACH(service, followed, n)
		vec_push(&services, *service);
	places_around_services(r->a, NULL, &services, ret);
	VEC_KEEP(p, ret, !r->slots || *p >= r->a->model->ndomains);
}

static void simulate_results(struct result_sweep *r)
{
	CLEANUP(vec_release) place_list places = {0};
	struct state *s = state_at_start(r->a);

	state_follow(s, r->services.at, r->services.len);
	r->sweep = sweep_begin(s);
	sweep_use_stand_ins(&r->sweep, true);
	sweep_limit(&r->sweep, r->a->work_limit, SWEEP_UNLIMITED);
	list_followed_places(r, &places);
	try_no_failure(r);
	for (size_t i = 0; i < places.len && !sweep_must_stop(&r->sweep); i++)
		try_failure_of(r, places.at[i]);
	state_free(s);
}

/* ---- all together ---- */

/* Merges the results of one choice of roles into `ret`. */
static void add_worst_results(struct analysis *a, const bool *only, const uint8_t *slots,
                              struct service_results *ret)
{
	struct harm_search search = {.a = a};
	struct result_sweep r = {
		.a = a,
		.is_simulated = xcalloc(a->model->nservices + 1ul, sizeof(*r.is_simulated)),
		.slots = slots,
		.ret = ret,
	};

	for (uint32_t v = 0, n = model_count_own_services(a->model); v < n; v++) {
		if (!only[v] || work_ended(a->work_limit) ||
		    (!slots && find_by_classes(&search, v, &ret[v])))
			continue;
		vec_push(&r.services, v);
		r.is_simulated[v] = true;
		r.harm_spreads |= a->model->services[v].nneeds || a->model->services[v].vital_shards;
	}
	if (r.services.len && !work_ended(a->work_limit))
		simulate_results(&r);
	free_all(r.services.at, r.is_simulated);
}

/* Sets the results for the listed roles, of which only those are computed that aren't known. */
static void find_listed_results(struct analysis *a, const bool *only, struct service_results *ret)
{
	const uint32_t nown = model_count_own_services(a->model);
	const size_t size = (a->model->nlevels + 1ul) * sizeof(*ret->at);
	CLEANUP(free_pointer) bool *is_new = xcalloc(a->model->nservices + 1ul, sizeof(*is_new));

	for (uint32_t v = 0; v < nown; v++) {
		const struct result_key key = {v, KNOWN_WORST_FAILURES, 0};
		const struct level_harm *known = only[v] ? analysis_recall(a, key) : NULL;

		if (known)
			memcpy(ret[v].at, known, size);
		is_new[v] = only[v] && !known;
	}
	add_worst_results(a, is_new, NULL, ret);
	for (uint32_t v = 0; v < nown; v++)
		if (is_new[v])
			analysis_remember(a, (struct result_key){v, KNOWN_WORST_FAILURES, 0}, ret[v].at, size);
}

struct results_of_choices {
	const uint8_t *slots;
	struct service_results *ret;
};

static void add_results_of_choice(const struct role_choice *choice, void *context)
{
	const struct results_of_choices *r = context;

	add_worst_results(choice->analysis, choice->is_affected, r->slots, r->ret);
}

struct service_results *worst_results_find(struct analysis *a, struct result_query q,
                                           struct arena *arena)
{
	const uint32_t nown = model_count_own_services(a->model);
	struct service_results *ret = arena_alloc(arena, (nown + 1ul) * sizeof(*ret));

	ARRAY_EACH(service, ret, nown)
		service->at = arena_alloc(arena, (a->model->nlevels + 1ul) * sizeof(*service->at));
	if (q.event == ON_OTHER_ROLES)
		role_choices_analyze(a, q.only, add_results_of_choice,
		                     &(struct results_of_choices){q.slots, ret}, q.ret_has_untried);
	else if (q.slots)
		add_worst_results(a, q.only, q.slots, ret);
	else
		find_listed_results(a, q.only, ret);
	return ret;
}
