/*
 * failure_harms - compares which single failures harm a service, and not only the worst of them
 *
 * An edit is worse for a service if some failure does seriously more harm, and none does less. One
 * that only moves harm from one domain to another is a trade, for which the other measures decide.
 * An edit is also worse if it takes away a recovery, whatever it gains.
 *
 * Each failure that the edit can change is taken once in each file, for all services together.
 */
#include "analysis/analysis_p.h"
#include "analysis/diff/diff_p.h"
#include "engine/sweep.h"

/* ---- the harm in one file ---- */

enum { IS_COUNTED = 1, IS_STOPPED = 2, IS_AT_RISK = 4 };

/* All arrays by service have the numbers of the new file. */
struct harm_sweep {
	struct sweep sweep;
	uint8_t *shard_at_start;       /* [shard of this file] IS_* bits */
	uint32_t *service_of_shard;    /* [shard of this file], if it is counted */
	struct failure_harm *at_start; /* [service] */
	struct failure_harm *of_part;  /* [service] valid if it is in `in_part` */
	struct failure_harm *whole;    /* [service] valid if it is in `in_failure` */
};

/* Some services, which are quick to list and to clear. */
struct service_set {
	service_list all;
	bool *has;
};

struct harm_comparison {
	struct diff *d;
	struct harm_sweep on[DIFF_SIDES];
	struct harm_judge judge;
	struct service_set in_part, in_failure; /* those that the current trials have affected */
	duration *accepted_pause;               /* [service] */
	struct arena arena;
};

/* Returns whether it is new in the set. */
static bool add_to_set(struct service_set *set, uint32_t service)
{
	if (set->has[service])
		return false;
	vec_push(&set->all, service);
	return set->has[service] = true;
}

static void clear_set(struct service_set *set)
{
	VEC_EACH(service, &set->all)
		set->has[*service] = false;
	vec_clear(&set->all);
}

/* Adds a shard that had the IS_* bits `before`, and returns those that it has now. */
static uint8_t add_shard_harm(struct failure_harm *harm, const struct state *s, uint32_t shard,
                              uint8_t before, duration accepted_pause)
{
	struct level_harm own = {0};

	level_harm_add_shard(&own, s, shard);
	const duration rto = state_outcome(s, shard)->rto;
	const bool is_stopped = own.requests != HEALTH_RUNNING;
	const bool is_at_risk = harm_loss(&own).kind != AMOUNT_NOTHING;

	level_harm_merge(&harm->worst, &own);
	if (is_stopped || duration_exceeds(rto, accepted_pause))
		harm->wait = duration_max(harm->wait, rto);
	harm->nstopped += is_stopped && !(before & IS_STOPPED);
	harm->nat_risk += is_at_risk && !(before & IS_AT_RISK);
	return IS_COUNTED | (is_stopped ? IS_STOPPED : 0) | (is_at_risk ? IS_AT_RISK : 0);
}

/* Only the shards that both files have are counted. */
static void count_at_start(struct harm_comparison *x, enum diff_side side, uint32_t service)
{
	const struct service *sv = diff_service_on(x->d, side, service);
	struct harm_sweep *own = &x->on[side];

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		if (x->d->shards[side][shard] == NO_MATCH)
			continue;
		own->service_of_shard[shard] = service;
		own->shard_at_start[shard] = add_shard_harm(&own->at_start[service], own->sweep.state,
		                                            shard, 0, x->accepted_pause[service]);
	}
}

static void begin_harm_sweep(struct harm_comparison *x, enum diff_side side,
                             const service_list *services)
{
	struct analysis *a = x->d->files[side].analysis;
	const size_t size = diff_model(x->d, DIFF_NEW)->nservices * sizeof(struct failure_harm);
	struct harm_sweep *own = &x->on[side];
	CLEANUP(vec_release) service_list followed = {0};
	struct state *s = state_at_start(a);

	VEC_EACH(service, services)
		vec_push(&followed, diff_service_number(x->d, side, *service));
	state_follow(s, followed.at, followed.len);
	*own = (struct harm_sweep){
		.sweep = sweep_begin(s),
		.shard_at_start = arena_alloc(&x->arena, a->model->nshards + 1ul),
		.service_of_shard = arena_alloc(&x->arena, (a->model->nshards + 1ul) * sizeof(uint32_t)),
		.at_start = arena_alloc(&x->arena, size),
		.of_part = arena_alloc(&x->arena, size),
		.whole = arena_alloc(&x->arena, size),
	};
	sweep_use_stand_ins(&own->sweep, true);
	sweep_limit(&own->sweep, a->work_limit, SWEEP_UNLIMITED);
	sweep_fail(&own->sweep, NULL, 0);
	VEC_EACH(service, services)
		count_at_start(x, side, *service);
}

static void raise_failure_harm(struct failure_harm *harm, const struct failure_harm *other)
{
	level_harm_merge(&harm->worst, &other->worst);
	harm->wait = duration_max(harm->wait, other->wait);
	harm->nstopped = MAX(harm->nstopped, other->nstopped);
	harm->nat_risk = MAX(harm->nat_risk, other->nat_risk);
}

/* Fails one place, and raises `whole` of the services that it affects. */
static void try_failure_part(struct harm_comparison *x, const struct failure_part *part)
{
	struct harm_sweep *own = &x->on[part->side];
	const struct state *s = sweep_fail(&own->sweep, &part->place, 1);
	size_t n;
	const uint32_t *affected = state_affected(s, &n);

	ARRAY_EACH(shard, affected, n) {
		const uint32_t service = own->service_of_shard[*shard];

		if (!own->shard_at_start[*shard])
			continue;
		if (add_to_set(&x->in_part, service))
			own->of_part[service] = own->at_start[service];
		add_shard_harm(&own->of_part[service], s, *shard, own->shard_at_start[*shard],
		               x->accepted_pause[service]);
	}
	VEC_EACH(service, &x->in_part.all) {
		if (add_to_set(&x->in_failure, *service))
			ARRAY_EACH(side, x->on, DIFF_SIDES)
				side->whole[*service] = side->at_start[*service];
		raise_failure_harm(&own->whole[*service], &own->of_part[*service]);
	}
	clear_set(&x->in_part);
	sweep_spend(&own->sweep, cost_of_step(sweep_evaluated(&own->sweep), n));
}

/* ---- one failure in both files ---- */

/* `c` has all but its `kind`. Of equally grave changes, the first and widest one stays. */
static void note_growth(struct harm_comparison *x, struct harm_change c)
{
	struct harm_summary *known = &x->d->harms[c.side][c.service];

	if (c.level == LEVEL_SHARED && x->d->has_harmless_shared[c.service])
		return;
	if (!failure_harm_exceeds(&c.at[c.side], &c.at[!c.side]))
		return;
	known->has_more = true;
	harm_judge_growth(&x->judge, &c, known->gravest ? known->gravest->kind : GROWTH_NONE);
	if (c.kind != GROWTH_NONE)
		known->gravest = arena_copy(&x->d->arena, &c, sizeof(c));
}

/* What is wrong at the start is also wrong in all the failures that aren't tried. */
static void compare_starts(const struct harm_comparison *x, const service_list *services)
{
	VEC_EACH(service, services)
		for (enum diff_side side = 0; side < DIFF_SIDES; side++)
			x->d->harms[side][*service].has_more = failure_harm_exceeds(
				&x->on[side].at_start[*service], &x->on[!side].at_start[*service]);
}

static void compare_failure(struct harm_comparison *x, const struct failure_part *parts, size_t n)
{
	const struct file_level level = {parts->side,
	                                 place_level(diff_model(x->d, parts->side), parts->place)};
	place_id places[DIFF_SIDES] = {NO_MATCH, NO_MATCH};
	struct harm_change c = {
		.level = level.level == LEVEL_SHARED ? LEVEL_SHARED : diff_level_in(x->d, DIFF_NEW, level)};

	ARRAY_EACH(part, parts, n) {
		places[part->side] = MIN(places[part->side], part->place);
		try_failure_part(x, part);
	}
	VEC_EACH(service, &x->in_failure.all) {
		c.service = *service;
		for (enum diff_side side = 0; side < DIFF_SIDES; side++)
			c.at[side] = x->on[side].whole[*service];
		for (c.side = 0; c.side < DIFF_SIDES; c.side++) {
			c.place = places[c.side];
			c.sense = c.side == DIFF_NEW ? DIFF_WORSE : DIFF_BETTER;
			if (c.place != NO_MATCH)
				note_growth(x, c);
		}
	}
	clear_set(&x->in_failure);
}

/* ---- all failures ---- */

static void list_affected_services(const struct diff *d, service_list *ret)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	CLEANUP(free_pointer) bool *is_affected = xcalloc(m->nservices + 1ul, sizeof(*is_affected));

	memcpy(is_affected, d->is_edited, m->nservices);
	services_mark_dependents(m, is_affected);
	for (uint32_t v = 0, n = model_count_own_services(m); v < n; v++)
		if (is_affected[v] && d->is_compared[v] && !diff_service_on(d, DIFF_OLD, v)->implied)
			vec_push(ret, v);
}

static void compare_failures_of(struct diff *d, const service_list *services,
                                const failure_parts *parts)
{
	const uint32_t n = diff_model(d, DIFF_NEW)->nservices;
	struct harm_comparison x = {.d = d, .judge = {.d = d}};

	x.in_part.has = arena_alloc(&x.arena, n);
	x.in_failure.has = arena_alloc(&x.arena, n);
	x.accepted_pause = arena_alloc(&x.arena, n * sizeof(*x.accepted_pause));
	VEC_EACH(service, services)
		x.accepted_pause[*service] = diff_accepted_pause(d, *service);
	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		begin_harm_sweep(&x, side, services);
	compare_starts(&x, services);
	for (size_t first = 0, end = 0; first < parts->len && !sweep_must_stop(&x.on->sweep);
	     first = end) {
		while (end < parts->len && parts->at[end].failure == parts->at[first].failure)
			end++;
		compare_failure(&x, &parts->at[first], end - first);
	}
	ARRAY_EACH(side, x.on, DIFF_SIDES)
		state_free(side->sweep.state);
	harm_judge_release(&x.judge);
	free_all(x.in_part.all.at, x.in_failure.all.at);
	arena_release(&x.arena);
}

void diff_compare_failure_harms(struct diff *d)
{
	const size_t size = (diff_model(d, DIFF_NEW)->nservices + 1ul) * sizeof(**d->harms);
	struct work_limit *limit = analysis_work_limit(d->files[DIFF_NEW].analysis);
	CLEANUP(vec_release) service_list services = {0};
	CLEANUP(vec_release) failure_parts parts = {0};

	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		d->harms[side] = arena_alloc(&d->arena, size);
	list_affected_services(d, &services);
	if (!services.len || work_ended(limit))
		return;
	diff_list_changed_failures(d, &parts);
	compare_failures_of(d, &services, &parts);
	if (!work_ended(limit))
		return;
	d->undecided = true;
	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		memset(d->harms[side], 0, size);
}

void diff_find_harm_changes(struct diff *d)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	CLEANUP(free_pointer) bool *rests_on_claim = diff_find_claimants(d);

	for (uint32_t v = 0; v < m->nservices; v++)
		for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
			const struct harm_change *c = d->harms[side][v].gravest;
			const bool is_trade = d->harms[!side][v].has_more && !rests_on_claim[v];

			if (!c || (side == DIFF_OLD && d->is_more_doubtful[v]))
				continue;
			if (!is_trade || c->kind == GROWTH_NO_RECOVERY)
				vec_push(&d->harm_changes, *c);
		}
}
