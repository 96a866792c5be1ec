/*
 * dependency_impact - evaluates the services that others depend on after failures: see analysis_p.h
 *
 * Services are evaluated in the order of their dependencies, once for each set of failures. All
 * searches of an analysis share the results. Time and memory are only needed for the services that
 * are asked for, and for their dependencies.
 */
#include "analysis/analysis_p.h"

#include <stdlib.h>
#include <string.h>

#include "base/intern.h"

/* limit for cached results in bytes; then the cache is cleared */
#define MAX_CACHED ((size_t)64 << 20)
#define BYTES_OF_SET 512u /* with its smallest table */
#define BYTES_OF_VIEW 64u

/* A service on a path of dependencies, its next one, and the limits from those before. */
struct dependency_walk { uint32_t service, next; uint8_t limits; };

/* The results for one set of failures. */
struct set_results {
	struct table index; /* into `views`, by service */
	VEC(struct needed_view) views;
};

struct needed_services {
	service_list order; /* all services, with dependencies first */
	struct service_traits {
		bool visited;                  /* in the current walk; false between walks */
		bool dependencies_may_recover; /* more failures may bring back one of them */
		bool needed, all_needed;       /* another service depends on it, or on all of its shards */
	} *of;                             /* [service] */
	struct strings *sets;            /* sets of failed places, as byte strings */
	struct table set_index;          /* into `of_set`, by str_id */
	VEC(struct set_results) of_set;
	size_t bytes;                    /* of these results, approximately */
	struct failure_trial trial;      /* has the current set of failures, sorted by number */
	struct set_results *results;     /* for that set, or NULL */
	VEC(struct dependency_walk) path; /* scratch */
};

/* ---- order of the services ---- */

/*
 * Appends a service after all that it depends on, except those that were visited before. It isn't
 * recursive, because chains of dependencies can be long. Only dependencies that matter at the start
 * can be circular, and these are skipped.
 */
static void add_with_dependencies(struct needed_services *n, const struct model *m,
                                  uint32_t service, service_list *ret)
{
	CLEANUP(vec_release) VEC(struct dependency_walk) path = {0};

	if (n->of[service].visited)
		return;
	n->of[service].visited = true;
	vec_push(&path, (struct dependency_walk){.service = service});
	while (path.len) {
		struct dependency_walk *top = &path.at[path.len - 1];
		const struct service *sv = &m->services[top->service];

		if (top->next == sv->nneeds) {
			vec_push(ret, top->service);
			path.len--;
		} else {
			const struct need *need = &sv->needs[top->next++];

			if (need->mode != NEED_START && !n->of[need->service].visited) {
				n->of[need->service].visited = true;
				vec_push(&path, (struct dependency_walk){.service = need->service});
			}
		}
	}
}

static void clear_visited(struct needed_services *n, const service_list *visited)
{
	for (size_t i = 0; i < visited->len; i++)
		n->of[visited->at[i]].visited = false;
}

/* Sets `dependencies_may_recover`. */
static void find_dependencies_that_recover(struct needed_services *n, const struct analysis *a)
{
	CLEANUP(free_pointer) bool *recovers = xcalloc(n->order.len + 1, sizeof(*recovers));

	VEC_EACH(s, &n->order) {
		const struct service *sv = &a->model->services[*s];

		recovers[*s] = service_may_recover(a, *s);
		ARRAY_EACH(need, sv->needs, sv->nneeds)
			if (need->mode != NEED_START)
				n->of[*s].dependencies_may_recover |=
					recovers[need->service] || n->of[need->service].dependencies_may_recover;
	}
}

/* ---- one service ---- */

/* Includes one more shard in the best and the worst answers. Better answers are lower. */
static void include_availability(struct service_availability *s, const struct outcome *o)
{
	s->writes = o->writes < s->writes ? o->writes : s->writes;
	s->reads = o->reads < s->reads ? o->reads : s->reads;
	s->all_writes = o->writes > s->all_writes ? o->writes : s->all_writes;
	s->all_reads = o->reads > s->all_reads ? o->reads : s->all_reads;
}

/* For `shard_outage`. */
static void stop_all_shards(struct needed_view *v, bool stops_reads)
{
	v->answers.writes = v->answers.all_writes = AVAILABLE_NO;
	v->writer = NO_SHARD;
	if (!stops_reads)
		return;
	v->answers.reads = v->answers.all_reads = AVAILABLE_NO;
	v->reader = NO_SHARD;
}

/* Includes all shards by evaluating those in the failed places. Returns false if it can't. */
static bool include_failed_shards(struct failure_trial *t, uint32_t service, struct needed_view *v)
{
	CLEANUP(vec_release) shard_numbers touched = {0};

	if (v->limits || t->a->model->services[service].vital_shards)
		return false;
	const struct outcome *others = list_shards_in_failures(t, service, &touched);

	if (!others)
		return false;
	include_availability(&v->answers, others);
	VEC_EACH(shard, &touched) {
		const struct outcome o = trial_outcome(t, *shard, 0);

		include_availability(&v->answers, &o);
	}
	return true;
}

/*
 * `limits` are those from its dependencies. If no service needs all of its shards, it stops after
 * the first one that works.
 */
static struct needed_view evaluate_service(const struct needed_services *n, struct failure_trial *t,
                                           uint32_t service, uint8_t limits)
{
	const struct service *sv = &t->a->model->services[service];
	struct needed_view v = {.limits = limits,
	                        .answers = {AVAILABLE_NO, AVAILABLE_YES, AVAILABLE_NO, AVAILABLE_YES},
	                        .writer = NO_SHARD,
	                        .reader = NO_SHARD};
	bool all = n->of[service].all_needed;
	uint32_t first_out = NO_SHARD;

	if (!n->of[service].needed)
		return v;
	const bool must_visit_all = all && !include_failed_shards(t, service, &v);

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		struct outcome o = trial_outcome(t, shard, v.limits);

		include_availability(&v.answers, &o);
		if (first_out == NO_SHARD && outcome_serves_nothing(&o))
			first_out = shard;
		if (v.writer == NO_SHARD && availability_serves(o.writes))
			v.writer = shard;
		if (v.reader == NO_SHARD && availability_serves(o.reads))
			v.reader = shard;
		if (!must_visit_all && v.writer != NO_SHARD && v.reader != NO_SHARD)
			break;
	}
	if (!all) {
		v.answers.all_writes = v.answers.writes;
		v.answers.all_reads = v.answers.reads;
	}
	if (sv->vital_shards && first_out != NO_SHARD)
		stop_all_shards(&v, first_out - sv->first_shard < sv->vital_shards);
	return v;
}

/* ---- results for sets of failures ---- */

static struct needed_services *get_needed_services(struct analysis *a)
{
	const struct model *m = a->model;
	struct needed_services *n = a->needed;

	if (n)
		return n;
	n = a->needed = xcalloc(1, sizeof(*n));
	n->trial.a = a;
	n->of = xcalloc(m->nservices + 1, sizeof(*n->of));
	for (uint32_t s = 0; s < m->nservices; s++)
		add_with_dependencies(n, m, s, &n->order);
	clear_visited(n, &n->order);
	find_dependencies_that_recover(n, a);
	ARRAY_EACH(sv, m->services, m->nservices)
		ARRAY_EACH(need, sv->needs, sv->nneeds) {
			if (need->mode == NEED_START)
				continue;
			n->of[need->service].needed = true;
			n->of[need->service].all_needed |= need->all || m->services[need->service].vital_shards;
		}
	return n;
}

static void clear_results(struct needed_services *n)
{
	strings_free(n->sets);
	n->sets = NULL;
	VEC_EACH(results, &n->of_set) {
		table_release(&results->index);
		vec_free(&results->views);
	}
	vec_clear(&n->of_set);
	table_release(&n->set_index);
	n->bytes = 0;
	n->results = NULL;
}

void needed_free(struct needed_services *n)
{
	if (!n)
		return;
	clear_results(n);
	failure_trial_release(&n->trial);
	free_all(n->order.at, n->path.at, n->of, n->of_set.at, n);
}

void list_needed(struct analysis *a, uint32_t service, service_list *ret)
{
	struct needed_services *n = get_needed_services(a);
	CLEANUP(vec_release) service_list found = {0};

	if (service != NO_SERVICE)
		add_with_dependencies(n, a->model, service, &found);
	clear_visited(n, &found);
	VEC_EACH(s, service == NO_SERVICE ? &n->order : &found)
		vec_push(ret, *s);
}

bool some_need_may_recover(struct analysis *a, uint32_t service)
{
	return get_needed_services(a)->of[service].dependencies_may_recover;
}

bool is_needed_whole(struct analysis *a, uint32_t service)
{
	return get_needed_services(a)->of[service].all_needed;
}

/* Selects the results for a set of failures. */
static void select_failures(struct needed_services *n, const place_list *failed)
{
	place_list *now = &n->trial.failed;
	size_t size = failed->len * sizeof(*failed->at);

	if (n->results && now->len == failed->len && (!size || !memcmp(now->at, failed->at, size)))
		return;
	vec_clear(now);
	for (size_t i = 0; i < failed->len; i++)
		vec_push(now, failed->at[i]);
	place_list_unique(now);
	if (n->bytes > MAX_CACHED)
		clear_results(n);
	if (!n->sets)
		n->sets = strings_new();
	str_id set = str_intern(n->sets, (const char *)now->at, now->len * sizeof(*now->at));
	uint32_t at = table_find_or_add(&n->set_index, set, (uint32_t)n->of_set.len);
	if (at == n->of_set.len) {
		vec_push(&n->of_set, (struct set_results){0});
		n->bytes += BYTES_OF_SET + size;
	}
	n->results = &n->of_set.at[at];
}

/* Returns the result for the current set of failures, or NULL. It is valid until the next one. */
static const struct needed_view *known_view(const struct needed_services *n, uint32_t service)
{
	uint32_t at = table_first(&n->results->index, service);

	return at == TABLE_END ? NULL : &n->results->views.at[table_value(&n->results->index, at)];
}

/*
 * Adds the limits of the next dependencies to a service on the path, as far as they are known.
 * Returns the first one that isn't, or NO_SERVICE.
 */
static uint32_t add_known_limits(const struct needed_services *n, struct dependency_walk *walk)
{
	const struct service *sv = &n->trial.a->model->services[walk->service];

	for (; walk->next < sv->nneeds; walk->next++) {
		const struct need *need = &sv->needs[walk->next];

		if (need->mode == NEED_START) /* failures start nothing */
			continue;
		const struct needed_view *needed = known_view(n, need->service);
		if (!needed)
			return need->service;
		walk->limits |= evaluate_dependency_limits(need, &needed->answers);
	}
	return NO_SERVICE;
}

/* Evaluates a service after the dependencies that have no result yet. */
static void evaluate_with_dependencies(struct needed_services *n, uint32_t service)
{
	vec_push(&n->path, (struct dependency_walk){.service = service});
	while (n->path.len) {
		struct dependency_walk *top = &n->path.at[n->path.len - 1];
		uint32_t unknown = add_known_limits(n, top);

		if (unknown != NO_SERVICE) {
			vec_push(&n->path, (struct dependency_walk){.service = unknown});
			continue;
		}
		table_add(&n->results->index, top->service, (uint32_t)n->results->views.len);
		vec_push(&n->results->views, evaluate_service(n, &n->trial, top->service, top->limits));
		n->bytes += BYTES_OF_VIEW;
		n->path.len--;
	}
}

struct needed_view evaluate_needed(struct analysis *a, const place_list *failed, uint32_t service,
                                   uint64_t *evaluated)
{
	struct needed_services *n = get_needed_services(a);
	uint64_t before = n->trial.evaluated;

	select_failures(n, failed);
	const struct needed_view *known = known_view(n, service);
	if (known)
		return *known;
	evaluate_with_dependencies(n, service);
	if (evaluated)
		*evaluated += n->trial.evaluated - before;
	return n->results->views.at[n->results->views.len - 1];
}

void evaluate_needed_in_order(struct failure_trial *t, const service_list *services,
                              struct needed_view *views)
{
	const struct needed_services *n = get_needed_services(t->a);

	VEC_EACH(service, services) {
		const struct service *sv = &t->a->model->services[*service];
		uint8_t limits = 0;

		ARRAY_EACH(need, sv->needs, sv->nneeds)
			if (need->mode != NEED_START)
				limits |= evaluate_dependency_limits(need, &views[need->service].answers);
		views[*service] = evaluate_service(n, t, *service, limits);
	}
}

/* ---- limits from dependencies ---- */

bool needs_are_limited(struct analysis *a, uint32_t service)
{
	struct failure_trial nothing = {.a = a};

	return trial_dependency_limits(&nothing, service);
}

uint8_t trial_dependency_limits(struct failure_trial *t, uint32_t service)
{
	if (!t->a->model->services[service].nneeds || trial_must_simulate(t, service))
		return 0;
	return evaluate_needed(t->a, &t->failed, service, &t->evaluated).limits;
}
