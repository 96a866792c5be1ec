/* quick_forecast - counts what a failure would do, a few shards at a time */
#include "base/bisect.h"
#include "base/mem.h"
#include "engine/scales/harm_p.h"
#include "engine/stand_ins.h"
#include "engine/state/state_p.h"
#include "model/replica_index.h"
#include "model/service.h"

/* ---- shards in a place ---- */

/* One more mark on a place. */
struct place_query {
	const struct state *s;
	struct assumed_mark assumed;
	uint64_t entries; /* of the place in model_shards_on() */
	bool counting;    /* only count the shards there; the impact comes from a trial step */
	struct transition_cache transition_cache;
};

static inline bool covers(const struct place_query *r, domain_id d)
{
	return assumed_gone(&r->assumed, r->s->model, d) != 0;
}

static inline transition_id transition_with_mark(struct place_query *r, uint32_t shard)
{
	const struct state *s = r->s;
	const domain_id *places = shard_places(s->model, shard);
	uint32_t n = shard_size(s->model, shard);
	uint64_t code = 0;

	if (n > PACKED_REPLICAS || s->segments.n > 1 || places[0] == ROOT)
		return transition_of_assumed_mark(s, shard, &r->assumed);
	for (uint32_t i = 0; i < n; i++)
		code |= (uint64_t)(s->gone[places[i]] | assumed_gone(&r->assumed, s->model, places[i]))
		        << 2 * i;
	struct cached_transition *next = cached_transition(&r->transition_cache, s->at[shard], code, 0);
	if (!next->known)
		next->to = transition_after(s->engine, s->at[shard], (struct step_input){.code = code});
	next->known = true;
	return next->to;
}

static void add_shard(struct place_query *r, uint32_t shard, struct quick_forecast *ret)
{
	const struct outcome *now = transition_outcome(r->s->engine, r->s->at[shard]), *is;
	static const struct passed_pause none;

	ret->total.shards_there++;
	ret->total.working_there += now->status <= STATUS_AT_RISK;
	if (r->counting)
		return;
	transition_id then = transition_with_mark(r, shard);
	is = transition_outcome(r->s->engine, then);
	now = transition_outcome(r->s->engine, r->s->at[shard]);
	if (may_harm(now, is, &none))
		count_harm(r->s->engine, &(struct shard_change){r->s->at[shard], then, shard, 1}, &none,
		           &ret->total);
}

/* Consecutive domains, with their range in model_shards_on(): in the place, or above it. */
struct domain_span {
	domain_id d, end;
	uint32_t first, last;
};

static struct domain_span span_of(const struct place_query *r, uint32_t i)
{
	const struct shards_on *on = model_shards_on(r->s->model);
	bool inside = i < r->assumed.tops.n;
	domain_id d = inside ? outermost_domain_at(&r->assumed.tops, i) :
	                       r->assumed.above.at[i - r->assumed.tops.n].d;
	domain_id end = inside ? r->s->model->domains[d].end : d + 1;

	return (struct domain_span){d, end, on->first[d], on->first[end]};
}

static uint32_t spans_of(const struct place_query *r)
{
	return r->assumed.tops.n + (uint32_t)r->assumed.above.len;
}

/* Returns the number of entries of all spans. */
static uint64_t count_entries(const struct place_query *r)
{
	uint64_t entries = 0;

	for (uint32_t i = 0; i < spans_of(r); i++)
		entries += span_of(r, i).last - span_of(r, i).first;
	return entries;
}

static bool is_in_spans_before(const struct place_query *r, uint32_t shard, domain_id end)
{
	for (uint32_t i = 0; i < spans_of(r); i++) {
		const struct domain_span span = span_of(r, i);

		if (replicas_between(r->s->model, shard, span.d, span.end < end ? span.end : end).len)
			return true;
	}
	return false;
}

/* Returns whether the shard has a replica in the place, on a domain with a lower number. */
static bool has_replica_before(const struct place_query *r, uint32_t shard, domain_id end)
{
	if (replica_index_is_cheaper(r->s->model, shard, spans_of(r)))
		return is_in_spans_before(r, shard, end);
	ARRAY_EACH(place, shard_places(r->s->model, shard), shard_size(r->s->model, shard))
		if (*place < end && covers(r, *place))
			return true;
	return false;
}

static bool has_replica_in_place(const struct place_query *r, uint32_t shard)
{
	return has_replica_before(r, shard, r->s->model->ndomains);
}

/* Counts a shard with several replicas in the place only at the first of their domains. */
static bool is_counted_at(const struct place_query *r, uint32_t shard, domain_id d)
{
	if (d == r->assumed.place && !r->assumed.above.len)
		return true; /* all others in the place come after it */
	return !has_replica_before(r, shard, d);
}

/*
 * Passes over all shards, for places with many replicas. Sequential access is much faster than
 * following the lists of the domains.
 */
#define SHARDS_PER_VISIT 16

static void add_by_pass(struct place_query *r, uint32_t budget, struct quick_forecast *ret,
                        uint64_t *cursor)
{
	uint64_t end = *cursor + (uint64_t)budget * SHARDS_PER_VISIT, nshards = r->s->model->nshards;

	for (; *cursor < end && *cursor < nshards; ++*cursor)
		if (has_replica_in_place(r, (uint32_t)*cursor))
			add_shard(r, (uint32_t)*cursor, ret);
	ret->is_complete = *cursor == nshards;
}

static uint32_t add_span(struct place_query *r, const struct domain_span *span, uint32_t entry,
                         uint32_t budget, struct quick_forecast *ret)
{
	const struct shards_on *shards = model_shards_on(r->s->model);

	if (entry >= span->last)
		return entry;
	/* the domain of the entry: the last one that starts up to it */
	domain_id on = span->d + (domain_id)bisect_last_upto(shards->first + span->d,
	                                                     span->end - span->d,
	                                                     sizeof(*shards->first), entry);
	for (; entry < span->last && budget; entry++, budget--) {
		while (shards->first[on + 1] <= entry)
			on++;
		if (is_counted_at(r, shards->shards[entry], on))
			add_shard(r, shards->shards[entry], ret);
	}
	return entry;
}

/* The upper half of the cursor is the span, the lower half the number of entries done in it. */
static void add_by_domains(struct place_query *r, uint32_t budget, struct quick_forecast *ret,
                           uint64_t *cursor)
{
	uint32_t i = (uint32_t)(*cursor >> 32), done = (uint32_t)*cursor;

	for (; i < spans_of(r); i++, done = 0) {
		struct domain_span span = span_of(r, i);
		uint32_t at = add_span(r, &span, span.first + done, budget, ret);

		budget -= at - span.first - done;
		*cursor = (uint64_t)i << 32 | (at - span.first);
		if (at < span.last)
			return;
	}
	*cursor = (uint64_t)i << 32;
	ret->is_complete = true;
}

static void add_shards_in_place(struct place_query *r, uint32_t budget, struct quick_forecast *ret,
                                uint64_t *cursor)
{
	if (is_pass_cheaper(r->s, r->entries))
		add_by_pass(r, budget, ret, cursor);
	else
		add_by_domains(r, budget, ret, cursor);
}

/* ---- impact on other shards: a trial step on a copy of the state ---- */

/* Returns the job with the number *cursor, or a new one if it is gone. Sets *cursor. */
static struct forecast_job *find_job(struct forecast_jobs *jobs, uint64_t *cursor)
{
	struct forecast_job *oldest = &jobs->at[0];

	ARRAY_EACH(job, jobs->at, FORECAST_JOBS) {
		if (*cursor && job->serial == *cursor)
			return job;
		if (job->used < oldest->used)
			oldest = job;
	}
	forecast_job_end(oldest);
	*cursor = oldest->serial = ++jobs->serials;
	return oldest;
}

static struct forecast_jobs *forecast_jobs_of(const struct state *s)
{
	struct state *keeper = (struct state *)s; /* only the cache changes */

	if (!keeper->forecast_jobs) {
		keeper->forecast_jobs = xcalloc(1, sizeof(*keeper->forecast_jobs));
		/* differs from all serial numbers for older versions */
		keeper->forecast_jobs->serials = s->version << 20;
	}
	return keeper->forecast_jobs;
}

static void begin_trial_step(const struct state *s, struct forecast_jobs *jobs,
                             struct forecast_job *job, place_id p, enum mark mark)
{
	static const enum verb verbs[] = {[MARK_DRAINED] = VERB_DRAIN, [MARK_KILLED] = VERB_KILL};
	struct action a = action_on(verbs[mark], p, NO_PLACE);

	job->shadow = jobs->spare ? jobs->spare : copy_for_trial(s);
	jobs->spare = NULL;
	/* transition_if_network_failed() needs the real replicas */
	state_use_stand_ins(job->shadow, !place_is_network(s->model, p));
	state_plan(job->shadow, &(struct step){&a, 1}, 1);
	find_affected_shards(job->shadow, state_apply_actions(job->shadow, NULL));
}

/* Compares the shards that the trial step visited with the current state. */
static void compare_trial_step(struct place_query *r, struct forecast_job *job, uint64_t *budget,
                               struct quick_forecast *ret)
{
	const struct state *s = r->s, *then = job->shadow;
	struct unvisited u = {
		.then = then, .now = state_passed_pauses(then), .idle = state_idle_pauses(s)};
	size_t ntouched;
	const uint32_t *touched = state_touched(then, &ntouched);

	for (; job->compared < ntouched && *budget; job->compared++, --*budget) {
		uint32_t shard = touched[job->compared];
		const struct outcome *was = transition_outcome(s->engine, s->at[shard]);
		const struct outcome *is = transition_outcome(s->engine, then->at[shard]);
		struct passed_pause passed = passed_to(&u, state_service_of(s, shard));

		if (may_harm(was, is, &passed))
			count_harm(s->engine, &(struct shard_change){s->at[shard], then->at[shard], shard, 1},
			           &passed, &ret->total);
	}
	ret->is_complete = job->compared == ntouched;
	if (!ret->is_complete)
		return;
	for (uint32_t service = 0; service < s->model->nservices; service++) {
		if (u.now)
			count_unvisited(&u, service, &ret->total);
		count_shard_outage(then, service, s->at, &ret->total);
	}
	free_all(u.visited, u.writers);
}

/*
 * Finds the impact to dependents by a trial step on a copy of the state. Each call does a part of
 * the work: first it counts the shards in the place, then it takes the step, then it compares. If
 * the job was dropped in the meantime, it starts again.
 */
static void add_by_trial_step(struct place_query *r, enum mark mark, uint32_t visits,
                              struct quick_forecast *ret, uint64_t *cursor)
{
	struct forecast_jobs *jobs = forecast_jobs_of(r->s);
	uint64_t serial = *cursor, budget = visits;
	struct forecast_job *job = find_job(jobs, cursor);

	if (serial != *cursor)
		ret->total = (struct forecast_total){.shards_there = 0};
	job->used = ++jobs->uses;
	if (!job->counted) {
		add_shards_in_place(r, visits, ret, &job->cursor);
		job->counted = ret->is_complete;
		ret->is_complete = false;
		return;
	}
	if (!job->shadow)
		begin_trial_step(r->s, jobs, job, r->assumed.place, mark);
	if (!job->taken && move_affected_shards(job->shadow, &budget)) {
		state_end(job->shadow, NULL);
		job->taken = true;
	}
	if (job->taken)
		compare_trial_step(r, job, &budget, ret);
	if (!ret->is_complete)
		return;
	state_undo(job->shadow);
	state_free(jobs->spare); /* another job may have left one already */
	jobs->spare = job->shadow;
	job->shadow = NULL;
	forecast_job_end(job);
}

bool forecast_place(const struct state *s, place_id p, enum mark mark, uint32_t budget,
                    struct quick_forecast *forecast)
{
	const bool needs_step = s->engine->needs.any || place_is_network(s->model, p) ||
	                        place_partner(s->model, p);
	struct place_query r = {.s = s, .assumed = assume_mark(s, p, mark), .counting = needs_step};

	r.entries = count_entries(&r);
	if (needs_step)
		add_by_trial_step(&r, mark, budget, forecast, &forecast->cursor);
	else
		add_shards_in_place(&r, budget, forecast, &forecast->cursor);
	assumed_mark_release(&r.assumed);
	return forecast->is_complete;
}

struct forecast_total forecast_total_if_marked(const struct state *s, place_id p, enum mark mark)
{
	struct quick_forecast forecast = {.is_complete = false};

	while (!forecast_place(s, p, mark, UINT32_MAX, &forecast))
		continue;
	return forecast.total;
}

/* ---- single shards ---- */

struct outcome state_outcome_if_accepted(const struct state *s, uint32_t shard)
{
	struct step_input input = state_input(s, state_service_of(s, shard), shard, no_assumptions);

	input.accept = true;
	return *transition_outcome(s->engine, transition_after(s->engine, s->at[shard], input));
}
