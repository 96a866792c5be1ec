/* affected_shards - finds the services and shards that a step affects */
#include "base/bisect.h"
#include "engine/dependencies/limits_p.h"
#include "engine/propagation/propagate_p.h"
#include "engine/state/state_p.h"
#include "model/service.h"

/* ---- finds the services and shards that a step affects ---- */

/* Returns the bits of the shards from `shard` on, but before `end`, in their word of a bitmap. */
static inline uint64_t bits_of_range(uint32_t shard, uint32_t end)
{
	uint64_t bits = UINT64_MAX << shard % 64;

	return end / 64 > shard / 64 ? bits : bits & (((uint64_t)1 << end % 64) - 1);
}

static struct propagation *new_propagation(const struct model *m)
{
	struct propagation *p = xcalloc(1, sizeof(*p));

	p->affected = xcalloc(m->nshards / 64 + 1, sizeof(*p->affected));
	p->pending = xcalloc(m->nservices / 64 + 1, sizeof(*p->pending));
	return p;
}

void propagation_release(struct state *s)
{
	struct propagation *p = s->propagation;

	if (p)
		free_all(p->stops.at, p->affected, p->pending, p);
}

void schedule_service(struct state *s, uint32_t service)
{
	struct propagation *p = s->propagation;
	uint32_t at = s->engine->needs.position[service];

	if (!is_followed(s, service))
		return;
	p->pending[at / 64] |= (uint64_t)1 << at % 64;
	if (at < p->next)
		p->next = at;
}

static void visit_shard(struct state *s, uint32_t shard)
{
	uint32_t service = state_service_of(s, shard);

	if (!is_followed_shard(s, service, shard))
		return;
	s->propagation->affected[shard / 64] |= (uint64_t)1 << shard % 64;
	s->propagation->nvisits++;
	schedule_service(s, service);
}

static void visit_chosen_shards(struct state *s, const struct service *sv)
{
	const uint32_t *chosen = s->chosen_shards.at;
	const size_t n = s->chosen_shards.len;

	for (size_t i = bisect_first_from(chosen, n, sizeof(*chosen), sv->first_shard);
	     i < n && chosen[i] < sv->first_shard + sv->nshards; i++)
		visit_shard(s, chosen[i]);
}

void visit_all_shards(struct state *s, uint32_t service)
{
	const struct service *sv = &s->model->services[service];
	uint64_t *affected = s->propagation->affected;

	if (!is_followed(s, service))
		return;
	if (is_partly_followed(s, service)) {
		visit_chosen_shards(s, sv);
		return;
	}
	for (uint32_t shard = sv->first_shard, end = shard + sv->nshards; shard < end;
	     shard = (shard / 64 + 1) * 64)
		affected[shard / 64] |= bits_of_range(shard, end);
	s->propagation->nvisits += sv->nshards;
	schedule_service(s, service);
}

static void visit_all_services(struct state *s)
{
	if (s->followed.len) {
		VEC_EACH(service, &s->followed)
			visit_all_shards(s, *service);
		return;
	}
	for (uint32_t service = 0; service < s->model->nservices; service++)
		visit_all_shards(s, service);
}

void forget_visits(struct state *s, uint32_t first, uint32_t end)
{
	for (uint32_t shard = first; shard < end; shard = (shard / 64 + 1) * 64)
		s->propagation->affected[shard / 64] &= ~bits_of_range(shard, end);
}

/* ---- shards that a step must visit ---- */

struct shard_range shards_of_command(const struct model *m, const struct action *a)
{
	const struct service *sv = &m->services[a->service];

	if (a->shard != NO_SHARD)
		return (struct shard_range){a->shard, a->shard + 1};
	return (struct shard_range){sv->first_shard, sv->first_shard + sv->nshards};
}

bool is_for_shard(const struct model *m, const struct action *a, uint32_t shard)
{
	struct shard_range shards = shards_of_command(m, a);

	return shard >= shards.first && shard < shards.end;
}

bool is_for_domain(const struct model *m, const struct action *a, domain_id d)
{
	return a->place == NO_PLACE || (place_covers(m, a->place, d) &&
	                                (a->verb == VERB_STOP || !place_is_network(m, a->place)));
}

/* Thousands of shards can have their own `stop`, so each finds its own by binary search. */
static void list_stops(struct state *s, const struct step *step)
{
	struct propagation *p = s->propagation;

	vec_clear(&p->stops);
	p->last_heal = NULL;
	ARRAY_EACH(a, step->actions, step->nactions) {
		p->last_heal = a->verb == VERB_HEAL ? a : p->last_heal;
		if (a->verb != VERB_STOP)
			continue;
		struct shard_range shards = shards_of_command(s->model, a);
		for (uint32_t shard = shards.first; shard < shards.end; shard++)
			vec_push(&p->stops, (struct shard_stop){shard, a});
	}
	vec_sort(&p->stops, bisect_compare);
}

static uint64_t entries_on(const struct state *s, const domain_id *domains, size_t n)
{
	uint64_t entries = 0;

	for (size_t i = 0; i < n; i++)
		entries += s->on->first[domains[i] + 1] - s->on->first[domains[i]];
	return entries;
}

static void visit_shards_on(struct state *s, const domain_id *domains, size_t n)
{
	const struct shards_on *on = s->on;

	for (size_t i = 0; i < n; i++)
		for (uint32_t j = on->first[domains[i]]; j < on->first[domains[i] + 1]; j++)
			visit_shard(s, on->shards[j]);
}

/* Visits the shards that the previous step left unsettled. */
static void visit_unsettled(struct state *s)
{
	const struct step_record *last = s->position ? &s->history.at[s->position - 1] : NULL;
	const uint32_t *unsettled = last ? last->unsettled.at : s->unsettled_at_start.at;
	size_t n = last ? last->unsettled.len : s->unsettled_at_start.len;

	for (size_t i = 0; i < n; i++)
		visit_shard(s, unsettled[i]);
}

/* No domain changes with these. Their places come last. */
static void visit_external_services(struct state *s)
{
	const struct model *m = s->model;

	for (uint32_t i = m->nshared; i > 0 && m->shared[i - 1].is_external; i--)
		visit_all_shards(s, m->shared[i - 1].service);
}

/* Finding a shard through its domain costs some tens of times as much as a pass. */
#define VISIT_COST 64

bool is_pass_cheaper(const struct state *s, uint64_t entries)
{
	return entries > s->model->nreplicas / VISIT_COST;
}

/* Returns whether only chosen shards are followed, and fewer than the changed domains have. */
static bool follows_fewer_shards(const struct state *s, uint64_t entries)
{
	if (!s->chosen_shards.len || s->chosen_shards.len > MAX(entries, (uint64_t)1))
		return false;
	VEC_EACH(service, &s->followed)
		if (!is_partly_followed(s, *service))
			return false;
	return true;
}

void find_affected_shards(struct state *s, struct step_record *r)
{
	struct propagation *p = s->propagation;

	if (!p)
		p = s->propagation = new_propagation(s->model);
	s->on = model_shards_on(s->model);
	p->r = r;
	p->next = 0;
	p->nvisits = 0;
	p->moving = p->starting = p->members_changed = false;
	p->transition_cache = (struct transition_cache){0};
	list_stops(s, &r->step);
	const uint64_t entries = entries_on(s, s->changed.at, s->changed.len) +
	                         entries_on(s, s->eventful.at, s->eventful.len);

	if (r->segments_changed || follows_fewer_shards(s, entries) || is_pass_cheaper(s, entries)) {
		visit_all_services(s);
		return;
	}
	visit_shards_on(s, s->changed.at, s->changed.len);
	visit_shards_on(s, s->eventful.at, s->eventful.len);
	visit_unsettled(s);
	visit_external_services(s);
	for (uint32_t v = 0; r->completes && v < s->model->nservices; v++)
		if (s->model->services[v].sem.returns_without)
			visit_all_shards(s, v);
	ARRAY_EACH(a, r->step.actions, r->step.nactions) {
		if (!verb_is_command(a->verb) || action_changes_members(a))
			continue;
		struct shard_range shards = shards_of_command(s->model, a);
		for (uint32_t shard = shards.first; shard < shards.end; shard++)
			visit_shard(s, shard);
	}
}

/* Returns whether the limits of a service depend on where all of its instances are. */
static bool is_limited_by_location(const struct model *m, uint32_t service)
{
	ARRAY_EACH(need, m->services[service].needs, m->services[service].nneeds)
		if (need_depends_on_location(m, need))
			return true;
	return false;
}

/*
 * Visits all dependents too, as the previous availabilities of these shards may be wrong for them.
 */
void find_shards_affected_by_members(struct state *s, struct step_record *r, const uint32_t *shards,
                                     size_t n)
{
	const struct needs *needs = &s->engine->needs;

	find_affected_shards(s, r);
	s->propagation->members_changed = true;
	for (size_t i = 0; i < n; i++) {
		uint32_t service = state_service_of(s, shards[i]);

		visit_shard(s, shards[i]);
		if (i && service == state_service_of(s, shards[i - 1]))
			continue;
		if (is_limited_by_location(s->model, service))
			visit_all_shards(s, service);
		for (uint32_t k = needs->first_dependent[service]; k < needs->first_dependent[service + 1];
		     k++)
			visit_all_shards(s, needs->dependents[k]);
		/* with `failover: shard`, these members decide which standbys replace needed voters */
		ARRAY_EACH(need, s->model->services[service].needs, s->model->services[service].nneeds)
			if (s->model->services[need->service].sem.failover == FAILOVER_SHARD)
				visit_all_shards(s, need->service);
	}
}

void start_all_shards(struct state *s, struct step_record *r)
{
	s->propagation = new_propagation(s->model);
	s->propagation->r = r;
	s->propagation->starting = true;
	for (uint32_t shard = 0; shard < s->model->nshards; shard++)
		s->at[shard] = NO_TRANSITION;
	visit_all_services(s);
}

/* ---- effects on dependents ---- */

/* Visits the shards of a service with a replica in a domain where a local need may have changed. */
static void visit_shards_in(struct state *s, uint32_t service, domain_id top)
{
	s->on = model_shards_on(s->model);
	uint32_t first = s->on->first[top];
	uint32_t last = s->on->first[s->model->domains[top].end];
	if (is_pass_cheaper(s, last - first)) {
		visit_all_shards(s, service);
		return;
	}
	for (uint32_t i = first; i < last; i++)
		if (state_service_of(s, s->on->shards[i]) == service)
			visit_shard(s, s->on->shards[i]);
}

static bool has_local_need(const struct needs *n, uint32_t service, uint32_t local_need)
{
	for (uint32_t i = n->first_need[service]; i < n->first_need[service + 1]; i++)
		if (n->local_need_of[i] == local_need)
			return true;
	return false;
}

static int by_need_and_rank(const void *a, const void *b)
{
	const struct local_change *x = a, *y = b;

	return x->local_need != y->local_need ?
	           (x->local_need > y->local_need) - (x->local_need < y->local_need) :
	           (x->rank > y->rank) - (x->rank < y->rank);
}

void visit_local_changes(struct state *s)
{
	const struct needs *n = &s->engine->needs;

	vec_sort(&s->local_changes, by_need_and_rank);
	for (size_t i = 0; i < s->local_changes.len; i++) {
		struct local_change change = s->local_changes.at[i];
		const struct local_need *l = &n->local_needs.at[change.local_need];

		if (i && !by_need_and_rank(&change, &s->local_changes.at[i - 1]))
			continue;
		for (uint32_t k = n->first_dependent[l->service]; k < n->first_dependent[l->service + 1];
		     k++)
			if (has_local_need(n, n->dependents[k], change.local_need))
				visit_shards_in(s, n->dependents[k], n->domain_at_rank[l->level][change.rank]);
	}
	vec_clear(&s->local_changes);
}

void pass_on_new_availability(struct state *s, uint32_t service)
{
	const struct needs *n = &s->engine->needs;

	for (uint32_t i = n->first_dependent[service]; i < n->first_dependent[service + 1]; i++)
		schedule_service(s, n->dependents[i]);
	if (s->model->services[service].vital_shards) /* it may have stopped in every domain */
		local_needs_recount(s, service);
}

/* The failure of a coordinator's last member changes no limits, but its dependents must note it. */
static void visit_unwatched_dependents(struct state *s, uint32_t service)
{
	const struct needs *n = &s->engine->needs;

	for (uint32_t i = n->first_dependent[service]; i < n->first_dependent[service + 1]; i++)
		if (is_followed(s, n->dependents[i]) && service_is_unwatched(s, n->dependents[i]))
			visit_all_shards(s, n->dependents[i]);
}

void schedule_dependents(struct state *s, uint32_t service)
{
	if (!s->availability_counts || !has_dependents(&s->engine->needs, service))
		return;
	if (service_availability_refresh(s, service))
		pass_on_new_availability(s, service);
	visit_unwatched_dependents(s, service);
	if (s->segments.n > 1)
		local_needs_recount(s, service);
	visit_local_changes(s);
}
