/* conflict - finds requirements that no placement can meet together */
#include "advice/moves/suggest_p.h"

/* ---- whether a shard has a solution, and requirements in conflict ---- */

#define SIMPLE_WORK 5000u /* placements; alternatives that take longer are not simple */

bool solve_problem(const struct shard_problem *p, struct move_result *ret)
{
	struct checker_set checkers = {.full = placement_checker_new(p->topology, p->service, p->roles,
	                                                             p->n, p->places, p->delays)};
	struct move_question q = {&checkers, p->destinations, p->places,   p->levels,
	                          NULL,      SIMPLE_WORK,     p->too_close};

	checker_set_add_pruning(&checkers, p->topology, p->places, p->level);
	find_moves(&q, ret);
	checker_set_end(&checkers);
	return ret->found;
}

bool can_meet_requirements(const struct shard_problem *p, const struct service *service,
                           bool *ret_proven)
{
	domain_id to[p->n];
	struct move_result found = {.to = to};
	struct shard_problem q = *p;

	q.service = service;
	solve_problem(&q, &found);
	if (ret_proven)
		*ret_proven = found.proven;
	return found.found;
}

/* ---- requirements in conflict ---- */

static bool may_be_possible_without(const struct shard_problem *p, const bool *without)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const struct service *all = p->service;
	struct service sv = *all;
	bool proven;

	sv.spread = arena_alloc(&arena, all->nspread * sizeof(*sv.spread) + 1);
	sv.survive = arena_alloc(&arena, all->nsurvive * sizeof(*sv.survive) + 1);
	sv.nspread = sv.nsurvive = 0;
	for (uint32_t i = 0; i < all->nspread; i++)
		if (!without[i])
			sv.spread[sv.nspread++] = all->spread[i];
	for (uint32_t i = 0; i < all->nsurvive; i++)
		if (!without[all->nspread + i])
			sv.survive[sv.nsurvive++] = all->survive[i];
	return can_meet_requirements(p, &sv, &proven) || !proven;
}

void find_conflict(const struct shard_problem *p, struct arena *arena, struct requirement_list *ret)
{
	const struct service *sv = p->service;
	uint32_t n = sv->nspread + sv->nsurvive;
	CLEANUP(free_pointer) bool *without = xcalloc(n + 1, sizeof(*without));

	ret->spread = arena_alloc(arena, (sv->nspread + 1) * sizeof(struct spread_requirement *));
	ret->survive = arena_alloc(arena, (sv->nsurvive + 1) * sizeof(struct survive_requirement *));
	for (uint32_t i = 0; i < n; i++) {
		without[i] = true;
		without[i] = !may_be_possible_without(p, without);
	}
	for (uint32_t i = 0; i < sv->nspread; i++)
		if (!without[i])
			ret->spread[ret->nspread++] = &sv->spread[i];
	for (uint32_t i = 0; i < sv->nsurvive; i++)
		if (!without[sv->nspread + i])
			ret->survive[ret->nsurvive++] = &sv->survive[i];
}
