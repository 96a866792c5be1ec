/* uncertain_failures - tries the failures of a level under each open unknown, as `whatif` does */
#include "analysis/worst/uncertain_failures.h"

#include <string.h>

#include "analysis/analysis_p.h"
#include "analysis/survive/survive.h"
#include "analysis/unknowns/uncertain_requirements.h"
#include "analysis/unknowns/unknowns.h"
#include "analysis/vague_places.h"
#include "engine/sweep.h"
#include "model/names.h"

/* Each trial copies the model for each unknown. The unit is a replica. */
#define MAX_UNCERTAIN_WORK 2000000u
#define WORK_OF_SERVICE 100u

/* Advances `size` ascending numbers below `n` in lexicographic order. Returns false at the end. */
static bool next_subset(uint32_t *chosen, uint32_t size, uint32_t n)
{
	uint32_t i = size;

	while (i && chosen[i - 1] == n - size + i - 1)
		i--;
	if (!i)
		return false;
	for (chosen[i - 1]++; i < size; i++)
		chosen[i] = chosen[i - 1] + 1;
	return true;
}

static bool has_found(const struct uncertain_failures *found, const struct unknown *u)
{
	VEC_EACH(failure, &found->all)
		if (!strcmp(failure->unknown->id, u->id))
			return true;
	return false;
}

static void drop_found_unknowns(const struct uncertain_failures *found, unknown_list *open)
{
	VEC_KEEP(u, open, !has_found(found, *u));
}

static uint64_t work_of_trial(const struct model *m, const unknown_list *open)
{
	CLEANUP(vec_release) unknown_list ids = {0};

	unknowns_list_first_of_each_id(open, &ids);
	return ids.len * ((uint64_t)m->nservices * WORK_OF_SERVICE + m->nreplicas + m->ndomains);
}

static void try_under_unknowns(struct sweep *sweep, struct uncertain_failure failure, uint32_t size,
                               unknown_list *open, struct uncertain_failures *found)
{
	CLEANUP(named_unknown_release) struct named_unknown named = {0};

	named_unknown_find_among(sweep_fail(sweep, failure.domains, size), open, found->only, &named);
	VEC_EACH(u, &named.about) {
		failure.unknown = *u;
		if (!has_found(found, *u))
			vec_push(&found->all, failure);
	}
	drop_found_unknowns(found, open);
}

/* The places from which sets of failures are drawn. */
struct failure_pool {
	place_list places;
	uint8_t level;   /* of those that aren't shared, if there are any */
	size_t nleading; /* each set has one of these first places */
};

static void failure_pool_release(struct failure_pool *pool)
{
	vec_free(&pool->places);
}

static void add_places_of_level(struct analysis *a, uint8_t level, place_list *ret)
{
	CLEANUP(domain_numbers_release) struct domain_numbers domains;

	domain_numbers_init(&domains, a, level, false);
	ARRAY_EACH(place, domains.places, domains.n)
		vec_push(ret, *place);
}

static void try_subsets(struct analysis *a, const struct failure_pool *pool, uint32_t size,
                        unknown_list *open, struct uncertain_failures *found)
{
	if (!pool->nleading || pool->places.len < size)
		return;
	const struct state *start = analysis_start(a);
	struct state *s = start ? state_clone(start) : state_new(analysis_engine(a));
	struct sweep sweep = sweep_begin(s);
	uint32_t chosen[WORST_MAX_SIZE];

	sweep_limit(&sweep, analysis_work_limit(a), MAX_UNCERTAIN_WORK);
	for (uint32_t i = 0; i < size; i++)
		chosen[i] = i;
	do {
		struct uncertain_failure failure = {.size = size, .level = pool->level};

		sweep_spend(&sweep, work_of_trial(a->model, open));
		if (sweep_must_stop(&sweep)) {
			found->is_incomplete = true;
			break;
		}
		for (uint32_t i = 0; i < size; i++)
			failure.domains[i] = pool->places.at[chosen[i]];
		try_under_unknowns(&sweep, failure, size, open, found);
	} while (open->len && next_subset(chosen, size, (uint32_t)pool->places.len) &&
	         chosen[0] < pool->nleading);
	state_free(s);
}

/* ---- vague places, which no single step can stand for ---- */

/* Returns the domain for a row of a vague class: one of its level, or else the one around it. */
static place_id place_of_row(const struct model *m, const struct vague_class *v, uint16_t row)
{
	const struct placement_class *f = &v->worst;
	place_id around = NO_PLACE;

	for (uint16_t i = 0; i < f->n; i++) {
		const domain_id at = shard_places(m, v->shard)[i];
		const domain_id own = domain_at_level(m, at, f->vague_level);

		if (!f->coverage[(size_t)row * f->n + i])
			continue;
		if (own != NO_DOMAIN && !domain_is_unknown(m, own))
			return own;
		around = at;
	}
	return around;
}

static void try_vague_class(struct analysis *a, const struct vague_class *v, uint32_t size,
                            struct uncertain_failures *found)
{
	struct uncertain_failure failure = {.level = v->worst.vague_level, .unknown = v->unknown};
	struct level_requirement any;
	struct survival worst;

	survive_require_any(&any, size, failure.level);
	for (enum target t = 0; t < TARGETS && found->only.targets; t++)
		any.requirement.targets[t] = found->only.targets >> t & 1;
	const enum target missed = vague_class_missed_target(a, v, &any.requirement);

	if (missed == TARGETS)
		return;
	placement_class_survive(a, &v->worst, survive_require_any(&any, size, LEVEL_SHARED), &worst);
	ARRAY_EACH(unit, worst.broken_by[missed].units, worst.broken_by[missed].nunits)
		failure.domains[failure.size++] = place_of_row(a->model, v, unit->at);
	if (failure.size)
		vec_push(&found->all, failure);
	else
		found->is_incomplete = true;
}

static void try_vague_classes(struct analysis *a, uint8_t level, uint32_t size,
                              struct uncertain_failures *found)
{
	CLEANUP(vec_release) vague_class_list classes = {0};

	for (uint32_t service = 0; service < a->model->nservices; service++) {
		if (found->only.service != NO_SERVICE && service != found->only.service)
			continue;
		list_vague_classes(a, service, level, &classes);
		VEC_EACH(v, &classes)
			if (!has_found(found, (*v)->unknown))
				try_vague_class(a, *v, size, found);
	}
}

/* ---- all failures ---- */

/* Adds the sets of domains from two levels, or from one, that have at least one of `leading`. */
static void add_failures(struct analysis *a, uint8_t leading, uint8_t level, uint32_t size,
                         struct uncertain_failures *found)
{
	const struct state *start = analysis_start(a);
	CLEANUP(vec_release) unknown_list open = {0};
	CLEANUP(failure_pool_release) struct failure_pool pool = {.level = level};

	unknowns_list_open_in(start ? engine_model(state_first_engine(start)) : a->model, start, &open);
	VEC_KEEP(u, &open, !unknown_is_role_choice(a, *u));
	drop_found_unknowns(found, &open);
	if (!open.len)
		return;
	add_places_of_level(a, leading, &pool.places);
	pool.nleading = pool.places.len;
	if (level != leading)
		add_places_of_level(a, level, &pool.places);
	try_subsets(a, &pool, size, &open, found);
	if (leading != LEVEL_SHARED)
		try_vague_classes(a, level, size, found);
}

void worst_add_uncertain_failures(struct analysis *a, uint8_t level, uint32_t size,
                                  struct uncertain_failures *found)
{
	add_failures(a, level, level, size, found);
}

void find_uncertain_failures(struct analysis *a, const struct level_set *levels, uint32_t most,
                             struct uncertain_failures *found)
{
	for (uint32_t size = 1; size <= MIN(most, WORST_MAX_SIZE) && !found->is_incomplete; size++) {
		for (uint8_t level = 1; level <= a->model->nlevels; level++)
			if (levels->has[level])
				worst_add_uncertain_failures(a, level, size, found);
		if (!levels->has[level_index(LEVEL_SHARED)])
			continue;
		worst_add_uncertain_failures(a, LEVEL_SHARED, size, found);
		for (uint8_t level = 1; size > 1 && level <= a->model->nlevels; level++)
			if (levels->has[level])
				add_failures(a, LEVEL_SHARED, level, size, found);
	}
}
