/* state - creates, copies and frees states: see engine/state.h */
#include <stdlib.h>
#include <string.h>

#include "base/work_meter.h"
#include "engine/state/state_p.h"
#include "model/service.h"

/* ---- history ---- */

void discard_undo_data(struct state *s, struct step_record *r)
{
	s->log_bytes -= r->visited.cap * sizeof(*r->visited.at);
	vec_free(&r->visited);
	vec_free(&r->marks);
	vec_free(&r->cuts);
	vec_free(&r->slow);
	vec_free(&r->down_at_cut);
	saved_limits_release(&r->limits);
	r->forgotten = true;
}

struct step step_copy(const struct step *step)
{
	struct step copy = {.actions = xmalloc(step->nactions * sizeof(*copy.actions) + 1),
	                    .nactions = step->nactions};

	if (step->nactions)
		memcpy(copy.actions, step->actions, step->nactions * sizeof(*copy.actions));
	return copy;
}

void step_record_release(struct state *s, struct step_record *r)
{
	discard_undo_data(s, r);
	vec_free(&r->unsettled);
	free(r->step.actions);
}

/* Copies the transitions from a state without its history. NULL means the healthy state. */
static void copy_transitions(struct state *s, const struct state *from)
{
	population_release(&s->population);
	for (uint32_t shard = 0; shard < s->model->nshards; shard++) {
		s->at[shard] = from ? from->at[shard] : evaluate_healthy(s->engine, shard);
		population_add(&s->population, s->at[shard]);
	}
	if (s->engine->needs.any)
		limits_copy(s, from ? from : s->engine->start);
}

void reset_to_healthy(struct state *s)
{
	state_follow(s, NULL, 0);
	if (s->engine != s->origin)
		state_change_engine(s, s->origin, NULL);
	repairs_release(s->repairs);
	s->repairs = NULL;
	marks_start(s);
	vec_clear(&s->cuts);
	vec_clear(&s->slow);
	vec_clear(&s->down_at_cut);
	segments_rebuild(&s->segments, s->model, NULL, 0);
	limits_make_room(s);
	copy_transitions(s, NULL);
	s->position = 0;
}

/* ---- creation ---- */

static struct state *state_alloc(struct engine *e)
{
	const struct model *m = e->model;
	struct state *s = xcalloc(1, sizeof(*s));

	work_count(WORK_ITEM, (uint64_t)m->ndomains + m->nshards);
	find_outermost_domains(e);
	s->engine = s->origin = e;
	s->model = m;
	s->mark = xcalloc(marks_size(m), sizeof(*s->mark));
	s->gone_by_marks = xcalloc(m->ndomains, sizeof(*s->gone_by_marks));
	s->gone = xcalloc(m->ndomains, sizeof(*s->gone));
	s->counts = xcalloc(m->ndomains, sizeof(*s->counts));
	s->at = xcalloc(m->nshards + 1, sizeof(*s->at));
	s->shard_scratch = xmalloc(sizeof(*s->shard_scratch));
	memset(s->shard_scratch, 0, offsetof(struct shard_scratch, faults));
	s->version = 1;
	return s;
}

struct state *compute_healthy_state(struct engine *e)
{
	struct state *s = state_alloc(e);
	struct step_record r = {.step = {NULL, 0}};

	marks_start(s);
	segments_rebuild(&s->segments, s->model, NULL, 0);
	limits_make_room(s);
	start_all_shards(s, &r);
	move_affected_shards(s, NULL);
	for (size_t i = 0; i < r.unsettled.len; i++)
		vec_push(&s->unsettled_at_start, r.unsettled.at[i]);
	free_all(r.unsettled.at, r.visited.at);
	return s;
}

struct state *state_new(struct engine *e)
{
	if (e->start)
		return state_clone(e->start);
	struct state *s = state_alloc(e);
	reset_to_healthy(s);
	for (uint32_t shard = 0; shard < s->model->nshards; shard++)
		if (!transition_settled(e, s->at[shard]))
			vec_push(&s->unsettled_at_start, shard);
	return s;
}

/* Copies a state without its history. */
static struct state *copy_without_history(const struct state *from)
{
	struct state *s = state_alloc(from->engine);

	marks_copy(s, from);
	for (size_t i = 0; i < from->cuts.len; i++)
		vec_push(&s->cuts, from->cuts.at[i]);
	for (size_t i = 0; i < from->slow.len; i++)
		vec_push(&s->slow, from->slow.at[i]);
	VEC_EACH(d, &from->down_at_cut)
		vec_push(&s->down_at_cut, *d);
	segments_copy(&s->segments, &from->segments, from->model);
	limits_make_room(s);
	copy_transitions(s, from);
	s->repairs = repairs_share(from->repairs);
	s->origin = from->origin;
	return s;
}

struct state *state_clone(const struct state *from)
{
	struct state *s = copy_without_history(from);

	VEC_EACH(was, &from->history) {
		/* without its undo data: the clone undoes the step by replaying */
		struct step_record r = {.step = step_copy(&was->step), .forgotten = true};

		for (size_t k = 0; k < was->unsettled.len; k++)
			vec_push(&r.unsettled, was->unsettled.at[k]);
		vec_push(&s->history, r);
	}
	for (size_t i = 0; i < from->unsettled_at_start.len; i++)
		vec_push(&s->unsettled_at_start, from->unsettled_at_start.at[i]);
	s->position = from->position;
	return s;
}

struct engine *state_first_engine(const struct state *s)
{
	return s->origin;
}

struct state *copy_for_trial(const struct state *from)
{
	const struct step_record *last = from->position ? &from->history.at[from->position - 1] : NULL;
	const uint32_t *unsettled = last ? last->unsettled.at : from->unsettled_at_start.at;
	size_t n = last ? last->unsettled.len : from->unsettled_at_start.len;
	struct state *s = copy_without_history(from);

	for (size_t i = 0; i < n; i++)
		vec_push(&s->unsettled_at_start, unsettled[i]);
	return s;
}

/* ---- steps for some services ---- */

static void follow_service(struct state *s, uint32_t service)
{
	if (s->is_followed[service])
		return;
	s->is_followed[service] = true;
	vec_push(&s->followed, service);
}

static void forget_chosen_shards(struct state *s)
{
	VEC_EACH(shard, &s->chosen_shards) {
		s->is_chosen[*shard / 64] = 0;
		s->is_partly_followed[state_service_of(s, *shard)] = false;
	}
	vec_clear(&s->chosen_shards);
}

void state_follow(struct state *s, const uint32_t *services, size_t n)
{
	VEC_EACH(service, &s->followed)
		s->is_followed[*service] = false;
	vec_clear(&s->followed);
	forget_chosen_shards(s);
	if (n && !s->is_followed)
		s->is_followed = xcalloc(s->model->nservices, sizeof(*s->is_followed));
	ARRAY_EACH(service, services, n)
		follow_service(s, *service);
	for (size_t i = 0; i < s->followed.len; i++) {
		const struct service *sv = &s->model->services[s->followed.at[i]];

		ARRAY_EACH(need, sv->needs, sv->nneeds)
			follow_service(s, need->service);
	}
	state_changed(s);
}

void state_follow_shards(struct state *s, const uint32_t *shards, size_t n)
{
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	ARRAY_EACH(shard, shards, n)
		if (!services.len || services.at[services.len - 1] != state_service_of(s, *shard))
			vec_push(&services, state_service_of(s, *shard));
	state_follow(s, services.at, services.len);
	if (!s->is_chosen) {
		s->is_chosen = xcalloc(s->model->nshards / 64 + 1, sizeof(*s->is_chosen));
		s->is_partly_followed = xcalloc(s->model->nservices + 1ul, sizeof(*s->is_partly_followed));
	}
	ARRAY_EACH(shard, shards, n) {
		vec_push(&s->chosen_shards, *shard);
		s->is_chosen[*shard / 64] |= (uint64_t)1 << *shard % 64;
	}
	VEC_EACH(service, &services)
		s->is_partly_followed[*service] = true;
	VEC_EACH(service, &s->followed) { /* any shard of a dependency can matter */
		const struct service *sv = &s->model->services[*service];

		ARRAY_EACH(need, sv->needs, sv->nneeds)
			s->is_partly_followed[need->service] = false;
	}
}

const uint32_t *state_followed(const struct state *s, size_t *ret_n)
{
	*ret_n = s->followed.len;
	return s->followed.at;
}

/* ---- release ---- */

void forecast_job_end(struct forecast_job *job)
{
	state_free(job->shadow);
	*job = (struct forecast_job){0};
}

static void forecast_jobs_free(struct forecast_jobs *jobs)
{
	if (!jobs)
		return;
	for (size_t i = 0; i < FORECAST_JOBS; i++)
		forecast_job_end(&jobs->at[i]);
	state_free(jobs->spare);
	free(jobs);
}

void state_changed(struct state *s)
{
	s->version++;
	pause_cache_free(s->pause_cache);
	rto_cache_free(s->rto_cache);
	assumed_needs_free(s->assumed_needs);
	forecast_jobs_free(s->forecast_jobs);
	free(s->used);
	free(s->summaries);
	s->pause_cache = NULL;
	s->rto_cache = NULL;
	s->assumed_needs = NULL;
	s->forecast_jobs = NULL;
	s->used = NULL;
	s->summaries = NULL;
	s->has_touched = s->has_affected = false;
}

void state_free(struct state *s)
{
	if (!s)
		return;
	while (s->history.len)
		step_record_release(s, &s->history.at[--s->history.len]);
	propagation_release(s);
	segments_release(&s->segments);
	limits_release(s);
	repairs_release(s->repairs);
	state_changed(s); /* frees the caches */
	population_release(&s->population);
	free_all(s->followed.at, s->is_followed, s->chosen_shards.at, s->is_chosen,
	         s->is_partly_followed);
	free_all(s->history.at, s->unsettled_at_start.at, s->changed.at, s->touched.at, s->affected.at,
	         s->mark, s->gone_by_marks, s->gone, s->counts, s->events, s->eventful.at, s->at,
	         s->cuts.at, s->slow.at, s->all_cuts.at, s->availability_counts, s->local_changes.at,
	         s->shard_scratch->unreachable.at, s->down_at_cut.at, s->shard_scratch, s);
}

const struct cut *state_cuts(const struct state *s, size_t *ret_n)
{
	*ret_n = s->cuts.len;
	return s->cuts.at;
}

bool state_partitioned(const struct state *s)
{
	return s->segments.n > 1;
}

bool state_connected(const struct state *s, domain_id a, domain_id b)
{
	return !segments_separated(&s->segments, segment_of(&s->segments, a),
	                           segment_of(&s->segments, b));
}

bool state_reach_alike(const struct state *s, domain_id a, domain_id b)
{
	return segment_of(&s->segments, a) == segment_of(&s->segments, b);
}

struct engine *state_engine(const struct state *s)
{
	return s->engine;
}
