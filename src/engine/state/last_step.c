/* last_step - finds the shards that the last step affected, and counts their changes */
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "engine/harm.h"
#include "engine/scales/harm_p.h"
#include "engine/state/state_p.h"
#include "model/service.h"

/* ---- shards that the last step visited, and those that only pause with a dependency ---- */

/* Returns a bitmap of the shards that the last step visited. The caller frees it. */
static uint64_t *visited_shards(const struct state *s)
{
	uint64_t *visited = xcalloc(s->model->nshards / 64 + 1, sizeof(*visited));
	size_t n;
	const uint32_t *shards = state_touched(s, &n);

	for (size_t i = 0; i < n; i++)
		visited[shards[i] / 64] |= (uint64_t)1 << shards[i] % 64;
	return visited;
}

static void list_affected(struct state *s)
{
	const struct passed_pauses *passed = state_passed_pauses(s);
	uint64_t *visited = visited_shards(s);
	size_t n;
	const uint32_t *shards = state_touched(s, &n);

	vec_clear(&s->affected);
	for (size_t i = 0; i < n; i++)
		vec_push(&s->affected, shards[i]);
	for (uint32_t v = 0; v < s->model->nservices; v++) {
		if (!is_followed(s, v))
			continue;
		const struct service *sv = &s->model->services[v];
		const bool stops = find_stopping_shard(s, v).shard != NO_SHARD;
		const bool pauses = (passed && passed[v].shared.length) || stalls_all_pools(s, v);
		const struct shard_loss *storage = s->availability_counts ? state_storage_loss(s, v) : NULL;
		const bool loses = storage && storage->verdict_if_moved != DATA_SAFE;

		if (!stops && !pauses && !loses)
			continue;
		for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
			if (visited[shard / 64] >> shard % 64 & 1)
				continue;
			if (loses || accepts_writes(s, shard))
				vec_push(&s->affected, shard);
		}
	}
	s->has_affected = true;
	free(visited);
}

const uint32_t *state_affected(const struct state *s, size_t *ret_n)
{
	if (!s->has_affected)
		list_affected((struct state *)s); /* only the cache changes */
	*ret_n = s->affected.len;
	return s->affected.at;
}

typedef VEC(struct shard_change) change_list;

/* ---- shards that pause with a dependency ---- */

static void count_visited(struct unvisited *u)
{
	size_t n;
	const uint32_t *shards = state_touched(u->then, &n);

	u->visited = visited_shards(u->then);
	u->writers = xcalloc(u->then->model->nservices, sizeof(*u->writers));
	for (size_t i = 0; i < n; i++)
		u->writers[state_service_of(u->then, shards[i])] += accepts_writes(u->then, shards[i]);
}

struct pause count_unvisited(struct unvisited *u, uint32_t service, struct forecast_total *ret)
{
	const struct service *sv = &u->then->model->services[service];
	struct passed_pause all = passed_to(u, service);
	struct pause passed = all.now.shared;
	uint32_t n;

	if (!is_harmful_pause(passed.length, all.idle.shared.length, service_accepted_pause(sv)))
		return (struct pause){0, service, service};
	if (!u->visited)
		count_visited(u);
	n = u->then->availability_counts[service].writes[AVAILABLE_YES] +
	    u->then->availability_counts[service].writes[AVAILABLE_PARTIAL] - u->writers[service];
	if (!n)
		return (struct pause){0, service, service};
	forecast_total_add(ret, impacts_of(SHARD_PAUSE, SHARD_PAUSE), n);
	ret->pause = duration_max(ret->pause, passed.length);
	return passed;
}

/* ---- the last step ---- */

/* Returns whether shards with the same transitions can wait for different dependencies. */
static bool waits_alone(const struct state *s, uint32_t service)
{
	return s->model->services[service].nneeds &&
	       (s->segments.n > 1 || has_local_needs(&s->engine->needs, service));
}

/*
 * Lists the changes of the last step. Millions of shards have a few of them. The last change with
 * each hash is remembered, because a search for each shard would take longer than the step.
 */
static void list_changes(const struct state *s, const struct step_record *r, change_list *ret)
{
	uint32_t recent[64] = {0};
	struct table index = {0};

	for (size_t i = 0; i < r->visited.len; i++) {
		uint32_t shard = r->visited.at[i].shard;
		transition_id was = r->visited.at[i].was, is = s->at[shard];
		uint32_t *at = &recent[(was ^ is * 7) % COUNT_OF(recent)];

		if (waits_alone(s, transition_class(s->engine, is)->service)) {
			vec_push(ret, (struct shard_change){was, is, shard, 1});
			continue;
		}
		if (!ret->len || ret->at[*at].was != was || ret->at[*at].is != is) {
			*at = table_find_or_add(&index, hash_pair(was, is), (uint32_t)ret->len);
			if (*at == ret->len)
				vec_push(ret, (struct shard_change){was, is, shard, 0});
		}
		ret->at[*at].n++;
		if (shard < ret->at[*at].shard)
			ret->at[*at].shard = shard;
	}
	table_release(&index);
}

static void count_change(const struct unvisited *u, const struct shard_change *c,
                         struct step_delta *ret)
{
	const struct state *s = u->then;
	const struct outcome *was = transition_outcome(s->engine, c->was);
	const struct outcome *is = transition_outcome(s->engine, c->is);
	uint32_t service = state_service_of(s, c->shard);
	struct passed_pause passed = passed_to(u, service);
	bool writes = !availability_serves(was->writes) && availability_serves(is->writes);
	bool reads = !availability_serves(was->reads) && availability_serves(is->reads);

	if (was == is && !passed.now.shared.length) /* the visits changed nothing */
		return;
	if (writes && !service_is_part(&s->model->services[service]))
		ret->resumed += c->n;
	ret->back += writes || reads ? c->n : 0;
	ret->found += was->loss.verdict == DATA_LOST && is->loss.verdict != DATA_LOST ? c->n : 0;
	ret->leaders +=
		transition_class(s->engine, c->is)->sem->has_leader && was->leader != is->leader ? c->n : 0;
	ret->rejoined += was->split && !is->split ? c->n : 0;
	if (!may_harm(was, is, &passed))
		return;
	if (count_harm(s->engine, c, &passed, &ret->harm) & (SHARD_NO_WRITES | SHARD_PAUSE))
		ret->pause = longer_pause(ret->pause, pause_of(service, state_outcome(s, c->shard)));
}

/* Returns the pauses from dependencies if nothing had happened instead of the last step. */
static struct passed_pauses *idle_pauses_before(const struct state *s, const struct step_record *r)
{
	struct passed_pauses *idle = xcalloc(s->model->nservices, sizeof(*idle));
	CLEANUP(population_release) struct population before;

	population_copy(&before, &s->population);
	VEC_EACH(visited, &r->visited) {
		before.shards.at[s->at[visited->shard]]--;
		population_add(&before, visited->was);
	}
	find_passed_pauses(s, &before, true, idle);
	return idle;
}

/* Returns the transition of each shard before the last step. The caller frees the array. */
static transition_id *transitions_before(const struct state *s, const struct step_record *r)
{
	transition_id *before = xcalloc(s->model->nshards, sizeof(*before));

	memcpy(before, s->at, s->model->nshards * sizeof(*before));
	for (size_t i = r->visited.len; i-- > 0;)
		before[r->visited.at[i].shard] = r->visited.at[i].was;
	return before;
}

static void add_shard_outages(const struct state *s, const struct step_record *r, bool by_service,
                              struct step_delta *ret)
{
	CLEANUP(free_pointer) transition_id *before = NULL;

	for (uint32_t v = 0; v < s->model->nservices; v++) {
		if (find_stopping_shard(s, v).shard == NO_SHARD)
			continue;
		if (!before)
			before = transitions_before(s, r);
		count_shard_outage(s, v, before, &ret[by_service ? v : 0].harm);
	}
}

/* Adds up what the last step changed: all in ret[0], or by service. */
static void add_changes(const struct state *s, bool by_service, struct step_delta *ret)
{
	if (!s->position)
		return;
	const struct step_record *r = &s->history.at[s->position - 1];
	struct unvisited u = {.then = s, .now = state_passed_pauses(s)};
	struct passed_pauses *idle = u.now ? idle_pauses_before(s, r) : NULL;
	change_list changes = {0};

	u.idle = idle;
	list_changes(s, r, &changes);
	for (size_t i = 0; i < changes.len; i++)
		count_change(&u, &changes.at[i],
		             &ret[by_service ? state_service_of(s, changes.at[i].shard) : 0]);
	for (uint32_t v = 0; u.now && v < s->model->nservices; v++) {
		struct step_delta *d = &ret[by_service ? v : 0];

		d->pause = longer_pause(d->pause, count_unvisited(&u, v, &d->harm));
	}
	add_shard_outages(s, r, by_service, ret);
	free_all(u.visited, u.writers, changes.at, idle);
}

void state_last_delta(const struct state *s, struct step_delta *ret)
{
	*ret = (struct step_delta){.resumed = 0};
	add_changes(s, false, ret);
}

void state_last_service_deltas(const struct state *s, struct step_delta *ret)
{
	for (uint32_t v = 0; v < s->model->nservices; v++)
		ret[v] = (struct step_delta){.resumed = 0};
	add_changes(s, true, ret);
}
