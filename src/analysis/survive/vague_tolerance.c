/* vague_tolerance - which failures a service survives under the worst reading of its places */
#include "analysis/survive/survive_p.h"
#include "analysis/vague_places.h"

enum target vague_class_missed_target(struct analysis *a, const struct vague_class *v,
                                      const struct survive_requirement *requirement)
{
	struct survive_term term = {requirement->steps->terms->count, LEVEL_SHARED};
	struct survive_step step = {&term, 1};
	struct survive_requirement of_rows = *requirement;
	struct survival is, then;

	of_rows.steps = &step;
	placement_class_survive(a, placement_class_of(a, v->worst.first_shard), requirement, &is);
	placement_class_survive(a, &v->worst, &of_rows, &then);
	for (enum target t = 0; t < TARGETS; t++)
		if (requirement->targets[t] && is.holds[t] && (!then.holds[t] || then.undecided))
			return t;
	return TARGETS;
}

/*
 * Returns a bound for a search that gave up: a failure that also takes vague replicas is no worse
 * than one more failure for each of them.
 */
static int32_t bound_by_stated(const struct vague_class *v, int32_t stated)
{
	for (uint16_t i = 0; i < v->worst.n; i++)
		if (placement_class_first_in_domain(&v->worst, v->worst.vague_level, i) == IN_NO_DOMAIN)
			return 0;
	return stated == TOLERANCE_UNBREAKABLE ? stated : stated - v->nvague;
}

void lower_by_vague_class(struct analysis *a, const struct vague_class *v, struct tolerance *ret)
{
	const uint8_t level = v->worst.vague_level;
	int32_t worst[TARGETS];
	const bool is_exact = placement_class_tolerance_at(a, &v->worst, LEVEL_SHARED, VIEW_OF_SERVICE,
	                                                   worst);

	ret->undecided |= !is_exact;
	ret->reached[level] = true;
	for (enum target t = 0; t < TARGETS; t++) {
		if (!is_exact)
			worst[t] = MAX(worst[t], bound_by_stated(v, ret->at[t][level]));
		if (worst[t] >= ret->at[t][level])
			continue;
		ret->at[t][level] = worst[t];
		ret->lowered_by[level] = v->unknown;
	}
}

/* Returns the target of a dependency that a target of its user stops with, or TARGETS. */
static enum target needed_target(const struct service *sv, const struct need *need, enum target t)
{
	if (t == TARGET_DATA)
		return need_is_storage(sv, need) ? TARGET_DATA : TARGETS;
	if (need->mode == NEED_PASS)
		return t;
	if (need->mode == NEED_DOWN)
		return TARGET_READS;
	return need->mode == NEED_READ_ONLY && t == TARGET_WRITES ? TARGET_WRITES : TARGETS;
}

static void take_lower(struct tolerance *ret, enum target t, const struct tolerance *from,
                       enum target of, uint32_t nlevels)
{
	for (uint8_t level = 1; level <= nlevels; level++) {
		if (!from->lowered_by[level] || from->at[of][level] >= ret->at[t][level])
			continue;
		ret->at[t][level] = from->at[of][level];
		ret->lowered_by[level] = from->lowered_by[level];
		ret->reached[level] = true;
	}
}

static void lower_by_own_places(struct analysis *a, uint32_t service, struct tolerance *ret)
{
	CLEANUP(vec_release) vague_class_list classes = {0};

	for (uint8_t level = 1; level <= a->model->nlevels; level++) {
		list_vague_classes(a, service, level, &classes);
		VEC_EACH(v, &classes)
			lower_by_vague_class(a, *v, ret);
	}
}

/* `known` has the tolerances of the services in `needed`, as far as they come before this one. */
static void lower_by_vague_needs(const struct model *m, const struct service *sv,
                                 const service_list *needed, const struct tolerance *known,
                                 struct tolerance *ret)
{
	ARRAY_EACH(need, sv->needs, sv->nneeds) {
		size_t i = 0;

		while (i < needed->len && needed->at[i] != need->service)
			i++;
		for (enum target t = 0; t < TARGETS && i < needed->len; t++)
			if (needed_target(sv, need, t) != TARGETS)
				take_lower(ret, t, &known[i], needed_target(sv, need, t), m->nlevels);
	}
}

static bool has_any_vague_places(struct analysis *a, const service_list *services)
{
	VEC_EACH(service, services)
		if (service_may_have_vague_places(a, *service))
			return true;
	return false;
}

void lower_by_vague_places(struct analysis *a, uint32_t service, struct tolerance *ret)
{
	CLEANUP(vec_release) service_list needed = {0};

	list_needed(a, service, &needed);
	if (!has_any_vague_places(a, &needed))
		return;
	CLEANUP(free_pointer) struct tolerance *known = xcalloc(needed.len, sizeof(*known));

	VEC_EACH(each, &needed) {
		struct tolerance *own = *each == service ? ret : &known[each - needed.at];

		if (own != ret)
			tolerance_of_own_replicas(a, *each, VIEW_OF_SERVICE, own);
		lower_by_own_places(a, *each, own);
		lower_by_vague_needs(a->model, &a->model->services[*each], &needed, known, own);
	}
}
