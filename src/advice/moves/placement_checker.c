/*
 * placement_checker - evaluates placements of one shard: see suggest_p.h
 *
 * The shard is alone in a copy of the topology, and the functions that `check` uses evaluate it.
 * Each placement class is evaluated once. If quorum expressions name levels, the engine needs to
 * know which replicas share these domains. Each such pattern is a class.
 */
#include <stdlib.h>
#include <string.h>

#include "advice/moves/suggest_p.h"
#include "analysis/spread.h"
#include "analysis/survive/needs.h"
#include "model/single_shard_model.h"
#include "model/supplies.h"

#define NOT_EVALUATED UINT16_MAX

struct checker_engine {
	struct single_shard_model *solo;
	struct engine *engine;
	struct analysis *a;
	VEC(struct placement_result) results; /* [class] */
};

static struct checker_engine *checker_engine_new(const struct placement_checker *c,
                                                 const domain_id *places)
{
	struct checker_engine *e = xcalloc(1, sizeof(*e));

	e->solo = single_shard_model_new(&c->topology->model, c->service, c->roles, c->n, places,
	                                 c->delays);
	e->engine = engine_new_without_risk(&e->solo->model);
	e->a = borrow_analysis(c->topology->analysis, e->engine);
	return e;
}

static void checker_engine_free(struct checker_engine *e)
{
	vec_free(&e->results);
	analysis_free(e->a);
	engine_free(e->engine);
	single_shard_model_free(e->solo);
	free(e);
}

bool requires_shared_domains(const struct service *sv)
{
	struct level_set levels = {{false}};

	survive_levels(sv, &levels);
	ARRAY_EACH(requirement, sv->spread, sv->nspread)
		levels.has[0] |= requirement->level == LEVEL_SHARED;
	return levels.has[0];
}

/* ---- finding the engine ---- */

/* Returns a hash of how replicas share the domains that quorum expressions name. */
static uint64_t class_hash(const struct placement_checker *c, const domain_id *places)
{
	const struct model *m = &c->topology->model;
	bool named[MAX_LEVELS + 1], all = semantics_have_nearest_standbys(&c->service->sem);
	domain_id domains[c->n]; /* of the current level */
	uint64_t hash = 0;

	if (!c->uses_levels)
		return 0;
	service_levels(c->service, named);
	for (uint32_t level = 1; level <= m->nlevels; level++)
		for (uint16_t i = 0; (all || named[level]) && i < c->n; i++) {
			domain_id d = domains[i] = domain_at_level(m, places[i], level);
			uint16_t first = 0;

			while (domains[first] != d)
				first++;
			hash = hash_mix((hash ^ (d == NO_DOMAIN ? IN_NO_DOMAIN : first)) *
			                    0x9e3779b97f4a7c15u + level);
		}
	return hash;
}

/*
 * Returns an engine for a placement. Its replicas are at these locations, and their class is
 * selected.
 */
static struct checker_engine *select_engine(struct placement_checker *c, const domain_id *places)
{
	uint64_t hash = class_hash(c, places);
	uint32_t at = table_first(&c->class_index, hash), last = (uint32_t)c->engines.len - 1;
	struct checker_class known = {last, 0};

	if (at != TABLE_END)
		known = c->classes.at[table_value(&c->class_index, at)];
	if (c->engines.len) {
		struct checker_engine *e = c->engines.at[known.engine];

		memcpy(e->solo->places, places, c->n * sizeof(*places));
		if (at == TABLE_END)
			known.class = evaluate_moved_replicas(e->engine, 0);
		else if (c->uses_levels)
			evaluate_previous_locations(e->engine, 0, known.class);
	}
	if (at != TABLE_END)
		return c->engines.at[known.engine];
	if (!c->engines.len || known.class == EVALUATE_NEEDS_NEW_ENGINE) {
		vec_push(&c->engines, checker_engine_new(c, places));
		known = (struct checker_class){last + 1, 0};
	}
	table_add(&c->class_index, hash, (uint32_t)c->classes.len);
	vec_push(&c->classes, known);
	return c->engines.at[known.engine];
}

/* ---- replicas that must move ---- */

/*
 * Returns the replicas in the fullest domain. For `at least`, returns those that share a domain or
 * are in none. NULL means any replica.
 */
static const uint8_t *mark_crowded(struct placement_checker *c, const struct placement_class *f,
                                   const struct spread_requirement *requirement)
{
	struct domain_load crowd = spread_fullest_domain(f, requirement->level);
	uint8_t marked[c->n];

	memset(marked, 0, sizeof(marked));
	if (requirement->kind == SPREAD_EVEN ||
	    (requirement->kind == SPREAD_AT_LEAST && requirement->level == LEVEL_SHARED))
		return NULL;
	for (uint16_t i = 0; i < f->n; i++) {
		if (!spread_counts_replica(f, i))
			continue;
		if (requirement->kind == SPREAD_AT_MOST) {
			marked[i] = spread_is_in_domain(f, requirement->level, crowd.at, i);
			continue;
		}
		uint16_t domain = placement_class_first_in_domain(f, requirement->level, i);
		marked[i] = domain == IN_NO_DOMAIN;
		for (uint16_t k = 0; k < f->n; k++)
			marked[i] |= k != i && spread_counts_replica(f, k) &&
			             placement_class_first_in_domain(f, requirement->level, k) == domain;
	}
	return arena_copy(&c->arena, marked, c->n);
}

/* A move takes a replica out of one domain of a level, but out of any number of shared domains. */
static uint16_t least_moves_for_spread(const struct placement_class *f,
                                       const struct spread_requirement *requirement)
{
	uint32_t n = 1;

	if (requirement->level != LEVEL_SHARED && requirement->kind == SPREAD_AT_MOST)
		n = spread_excess(f, requirement->level, requirement->count);
	else if (requirement->level != LEVEL_SHARED && requirement->kind == SPREAD_AT_LEAST)
		n = requirement->count - spread_fullest_domain(f, requirement->level).distinct;
	return n < f->n ? (uint16_t)n : f->n;
}

/* One of the failing replicas has to move, unless more failures could improve the outcome. */
static const uint8_t *mark_failed(struct placement_checker *c, const struct placement_class *f,
                                  const struct counterexample *w)
{
	uint8_t marked[c->n];

	memset(marked, 0, sizeof(marked));
	if (!c->monotone)
		return NULL;
	for (uint16_t i = 0; i < w->nunits; i++)
		mark_unit_lost(f, w->units[i], marked);
	return arena_copy(&c->arena, marked, c->n);
}

/* ---- evaluating ---- */

/* Uses an engine of its own, because states index shards by their first placement. */
static bool survives_simulation(struct placement_checker *c, const domain_id *places,
                                const struct survive_requirement *requirement, bool *ret_undecided)
{
	struct checker_engine *e = checker_engine_new(c, places);
	CLEANUP(arena_release) struct arena arena = {0};
	bool survives = true;

	placement_class_of_single_shard(e->a);
	for (enum target t = 0; t < TARGETS && survives; t++) {
		struct need_failure f;

		if (!requirement->targets[t])
			continue;
		analysis_find_need_failure(e->a, 0, t, requirement, &arena, &f);
		survives = !f.found;
		*ret_undecided |= f.undecided;
	}
	checker_engine_free(e);
	return survives;
}

static struct placement_result check_survive(struct placement_checker *c, struct checker_engine *e,
                                             uint32_t class, const domain_id *places,
                                             const struct survive_requirement *requirement)
{
	const struct placement_class *f = analysis_placement_class(e->a, class);
	struct placement_result r = {0};
	struct survival s;

	for (enum target t = 0; t < TARGETS; t++)
		if (requirement->targets[t] && !placement_class_meets(e->a, f, t, c->service->may_lose))
			return (struct placement_result){.least_moves = 1};
	if (requirement_needs_simulation(e->a, requirement, f->closing)) {
		r.least_moves = !survives_simulation(c, places, requirement, &r.undecided);
		return r;
	}
	e->a->work = 0;
	analysis_survive(e->a, class, requirement, &s);
	r.undecided = s.undecided;
	for (enum target t = 0; t < TARGETS && !r.least_moves; t++)
		if (!s.holds[t]) {
			r.least_moves = 1;
			r.at_fault = mark_failed(c, analysis_placement_class(e->a, class), &s.broken_by[t]);
		}
	return r;
}

/* After a repair, the shard is as good as new, if other machines have room for its replicas. */
static struct placement_result check_between_repairs(struct placement_checker *c,
                                                     struct checker_engine *e, uint32_t class,
                                                     const domain_id *places,
                                                     const struct survive_requirement *requirement)
{
	struct placement_result r = {0};
	struct survive_requirement part = *requirement;

	part.repairs = false;
	for (uint32_t i = 0, n; i < requirement->nsteps && !r.least_moves; i += n + 1) {
		for (n = 0;
		     i + n < requirement->nsteps && !survive_step_is_repair(&requirement->steps[i + n]);
		     n++)
			;
		if (!n)
			continue;
		bool undecided = r.undecided;
		part.steps = &requirement->steps[i];
		part.nsteps = n;
		r = check_survive(c, e, class, places, &part);
		r.undecided |= undecided;
	}
	return r;
}

/* Stops at the first requirement that isn't met. `spread` comes first, as it is faster. */
static struct placement_result check_requirements(struct placement_checker *c,
                                                  struct checker_engine *e, uint32_t class,
                                                  const domain_id *places)
{
	const struct placement_class *f = analysis_placement_class(e->a, class);
	const struct service *sv = &e->solo->service;
	struct placement_result r = {0};

	for (uint32_t i = 0; i < sv->nspread; i++)
		if (!spread_holds(f, sv, &sv->spread[i]))
			return (struct placement_result){least_moves_for_spread(f, &sv->spread[i]), false,
			                                 mark_crowded(c, f, &sv->spread[i])};
	for (uint32_t i = 0; i < sv->nsurvive && !r.least_moves; i++) {
		bool undecided = r.undecided;

		r = check_between_repairs(c, e, class, places, &sv->survive[i]);
		r.undecided |= undecided;
	}
	return r;
}

struct placement_result check_placement(struct placement_checker *c, const domain_id *places)
{
	struct checker_engine *e = select_engine(c, places);
	uint32_t class = placement_class_of_single_shard(e->a);

	while (e->results.len <= class)
		vec_push(&e->results, (struct placement_result){.least_moves = NOT_EVALUATED});
	if (e->results.at[class].least_moves == NOT_EVALUATED || c->uses_networks) {
		e->results.at[class] = check_requirements(c, e, class, places);
		c->nevaluated++;
	}
	return e->results.at[class];
}

struct outcome outcome_without(struct placement_checker *c, const uint8_t *failures)
{
	struct engine *e = c->engines.at[0]->engine;

	return outcome_after(e, evaluate_healthy(e, 0), failures, LIMITS_AS_BEFORE);
}

miss_set judge_without(struct placement_checker *c, const uint8_t *failures,
                       const struct survive_requirement *requirement)
{
	const struct checker_engine *e = c->engines.at[0];
	const struct placement_class f = {.n = c->n, .start = evaluate_healthy(e->engine, 0)};
	const struct outcome o = outcome_without(c, failures);

	return judge_outcome(e->a, &f, requirement, &o);
}

/* ---- properties of all placements ---- */

struct placement_checker *placement_checker_new(const struct bare_topology *t,
                                                const struct service *service, const uint8_t *roles,
                                                uint16_t n, const domain_id *places,
                                                const struct own_delays *delays)
{
	struct placement_checker *c = xcalloc(1, sizeof(*c));
	const struct semantics *sem = &service->sem;
	domain_id initial_places[MAX_REPLICAS];
	bool named[MAX_LEVELS + 1];

	c->topology = t;
	c->service = service;
	c->roles = roles;
	c->delays = delays;
	c->n = n;
	c->uses_levels = semantics_have_nearest_standbys(sem);
	service_levels(service, named);
	for (uint32_t level = 1; level <= MAX_LEVELS; level++)
		c->uses_levels |= named[level];
	for (uint16_t i = 0; i < n; i++)
		initial_places[i] = places[i] == NO_DOMAIN ? places[0] : places[i];
	c->uses_networks = t->analysis->simulates_shared && requires_shared_domains(service);
	struct checker_engine *e = select_engine(c, initial_places);
	uint32_t class = placement_class_of_single_shard(e->a);
	const struct placement_class *f = analysis_placement_class(e->a, class);
	struct engine *engine = analysis_engine(e->a);
	const uint8_t *first_voter = memchr(roles, ROLE_VOTER, n);
	/* a placement that depends on the election of a lagging replica is not worth finding */
	const recovery_set ways = (RECOVERY_AT_ONCE & ~RECOVERY_ELECTION) | RECOVERY_MEMBERSHIP;

	c->monotone = !c->uses_levels && !shortcuts_shard_may_recover(engine, f->start, ways);
	c->replica_kinds = arena_alloc(&c->arena, c->n * sizeof(*c->replica_kinds) + 1);
	shortcuts_replica_kinds(engine, f->first_shard, f->start, c->replica_kinds);
	c->leader = NO_PEER;
	if (sem->has_leader && first_voter)
		c->leader = (uint16_t)(first_voter - roles);
	return c;
}

static void placement_checker_free(struct placement_checker *c)
{
	if (!c)
		return;
	for (size_t i = 0; i < c->engines.len; i++)
		checker_engine_free(c->engines.at[i]);
	table_release(&c->class_index);
	arena_release(&c->arena);
	arena_release(&c->own);
	free_all(c->engines.at, c->classes.at, c);
}

/* ---- checkers with spare domains ---- */

/* Returns whether the model has as many domains of each level as the requirement lets fail. */
static bool has_enough_domains(const struct model *m, const struct survive_requirement *requirement)
{
	uint64_t failures[MAX_LEVELS + 1] = {0};

	for (uint32_t s = 0; s < requirement->nsteps; s++) {
		if (survive_step_is_repair(&requirement->steps[s]))
			memset(failures, 0, sizeof(failures));
		for (uint32_t t = 0; t < requirement->steps[s].nterms; t++) {
			const struct survive_term *term = &requirement->steps[s].terms[t];

			if (term->level == LEVEL_SHARED)
				continue;
			failures[term->level] += term->count;
			if (failures[term->level] > m->level_count[term->level])
				return false;
		}
	}
	return true;
}

/*
 * Returns a service with only those requirements that are never harder to meet with a replica on a
 * spare domain. With `heuristic`, it also has those for which that is likely.
 */
static const struct service *relaxed_service(const struct placement_checker *c, bool heuristic,
                                             struct arena *arena)
{
	const struct service *all = c->service;
	struct service *sv = arena_alloc(arena, sizeof(*sv));

	*sv = *all;
	sv->spread = arena_alloc(arena, all->nspread * sizeof(*sv->spread) + 1);
	sv->survive = arena_alloc(arena, all->nsurvive * sizeof(*sv->survive) + 1);
	sv->nspread = sv->nsurvive = 0;
	for (uint32_t i = 0; i < all->nspread; i++)
		if (all->spread[i].kind != SPREAD_EVEN)
			sv->spread[sv->nspread++] = all->spread[i];
	for (uint32_t i = 0; i < all->nsurvive && (c->monotone || heuristic); i++)
		if (has_enough_domains(&c->topology->model, &all->survive[i]) &&
		    !(c->uses_networks && survive_has_shared(&all->survive[i])))
			sv->survive[sv->nsurvive++] = all->survive[i];
	return sv;
}

static struct placement_checker *relaxed_checker_new(struct bare_topology *t,
                                                     const struct placement_checker *c,
                                                     bool heuristic, const domain_id *places,
                                                     uint8_t level)
{
	struct arena arena = {0};
	const struct service *sv = relaxed_service(c, heuristic, &arena);
	struct placement_checker *r;

	if (!level || (!sv->nspread && !sv->nsurvive)) {
		arena_release(&arena);
		return NULL;
	}
	r = placement_checker_new(bare_topology_with_spares(t, level), sv, c->roles, c->n, places,
	                          c->delays);
	r->own = arena;
	r->monotone |= heuristic;
	r->first_spare = t->model.ndomains + level - 1;
	r->spare_level = level;
	return r;
}

void checker_set_add_pruning(struct checker_set *s, struct bare_topology *t,
                             const domain_id *places, uint8_t level)
{
	if (s->has_pruning)
		return;
	s->has_pruning = true;
	s->lower_bound_checker = relaxed_checker_new(t, s->full, false, places, level);
	if (!s->full->monotone && s->full->service->nsurvive)
		s->heuristic = relaxed_checker_new(t, s->full, true, places, level);
}

void checker_set_end(struct checker_set *s)
{
	placement_checker_free(s->full);
	placement_checker_free(s->lower_bound_checker);
	placement_checker_free(s->heuristic);
}
