/* propagate - moves the services that a step affects, with dependencies first */
#include <stdlib.h>

#include "engine/propagation/propagate_p.h"
#include "engine/state/state_p.h"
#include "model/service.h"

/* ---- all affected shards of a step ---- */

/* Returns the next affected service in dependency order, or NO_SERVICE. */
static uint32_t next_service(struct state *s)
{
	struct propagation *p = s->propagation;
	uint32_t words = s->model->nservices / 64 + 1;

	for (uint32_t w = p->next / 64; w < words; w++) {
		uint64_t bits = p->pending[w];

		if (!bits)
			continue;
		uint32_t at = w * 64 + (uint32_t)__builtin_ctzll(bits);
		p->pending[w] &= bits - 1;
		p->next = at;
		return s->engine->needs.order[at];
	}
	return NO_SERVICE;
}

bool move_affected_shards(struct state *s, uint64_t *budget)
{
	struct propagation *p = s->propagation;
	uint64_t unlimited = UINT64_MAX;

	if (!budget)
		budget = &unlimited;
	while (*budget) {
		uint32_t service = p->moving ? p->service : next_service(s), circle;

		if (service == NO_SERVICE)
			return true;
		circle = s->engine->needs.cycle_of[service];
		if (circle != NO_CYCLE) {
			uint64_t cost = start_need_cycle(s, &s->engine->needs.cycles.at[circle]);
			*budget -= cost < *budget ? cost : *budget;
			continue;
		}
		if (!p->moving) {
			if (s->limits && limits_refresh(s, service))
				visit_all_shards(s, service);
			p->service = service;
			p->shard = s->model->services[service].first_shard;
		}
		p->moving = !move_service_shards(s, service, budget);
		if (!p->moving)
			schedule_dependents(s, service);
	}
	return false;
}

/* ---- updates without a step ---- */

/*
 * Computes the availabilities and limits of all services from the current transitions of their
 * shards.
 */
static void limits_recompute(struct state *s)
{
	for (uint32_t v = 0; s->availability_counts && v < s->model->nservices; v++) {
		service_availability_refresh(s, v);
		local_needs_recount(s, v);
	}
	for (uint32_t v = 0; s->availability_counts && v < s->model->nservices; v++)
		limits_refresh(s, v);
	vec_clear(&s->local_changes);
}

void propagation_undo(struct state *s, struct step_record *r)
{
	const struct needs *n = &s->engine->needs;

	if (!s->availability_counts)
		return;
	if (r->segments_changed) {
		limits_restore(s, &r->limits);
		vec_clear(&s->local_changes);
		return;
	}
	s->propagation->next = 0;
	for (size_t i = 0; i < r->visited.len; i++)
		schedule_service(s, state_service_of(s, r->visited.at[i].shard));
	for (uint32_t v = next_service(s); v != NO_SERVICE; v = next_service(s)) {
		limits_refresh(s, v); /* they depend on which of its instances are up */
		if (s->segments.n > 1)
			local_needs_recount(s, v);
		if (service_availability_refresh(s, v))
			for (uint32_t i = n->first_dependent[v]; i < n->first_dependent[v + 1]; i++)
				if (is_followed(s, n->dependents[i]))
					limits_refresh(s, n->dependents[i]);
	}
	vec_clear(&s->local_changes);
}

void state_change_engine(struct state *s, struct engine *to, const transition_id *at)
{
	limits_release(s);
	free(s->availability_counts);
	s->availability_counts = NULL;
	find_outermost_domains(to);
	s->engine = to;
	s->model = to->model;
	s->on = NULL;
	population_release(&s->population);
	if (!at)
		return;
	limits_make_room(s);
	for (uint32_t shard = 0; shard < s->model->nshards; shard++) {
		s->at[shard] = at[shard];
		population_add(&s->population, at[shard]);
		count_availability(s, state_service_of(s, shard), at[shard], 1);
	}
	limits_recompute(s);
}
