/* inherited_requirements - requirements that a service misses because of a dependency */
#include <string.h>

#include "advice/moves/suggest_p.h"
#include "analysis/survive/needs.h"

/* ---- requirements that a service misses because of a dependency ---- */

/*
 * If a dependency doesn't survive what a service requires, the dependency gets the requirement, and
 * its replicas move. It can pass the requirement on to its own dependencies.
 */

typedef VEC(struct survive_requirement) requirement_vec;

/* A requirement whose dependencies are still to be checked. */
struct open_requirement { uint32_t service; struct survive_requirement requirement; };

struct inheritance {
	struct analysis *a;
	requirement_vec *of;         /* [nservices] inherited requirements */
	VEC(struct open_requirement) open;
};

static bool has_requirement(const struct survive_requirement *requirements, size_t n,
                            const struct survive_requirement *requirement, enum target target)
{
	for (size_t i = 0; i < n; i++)
		if (requirements[i].targets[target] && !strcmp(requirements[i].text, requirement->text) &&
		    (!requirements[i].min_replicas ||
		     requirements[i].min_replicas == requirement->min_replicas))
			return true;
	return false;
}

/* Requires that the dependency keeps what the service needs of it to keep `target`. */
static void pass_on(struct inheritance *h, const struct open_requirement *from, enum target target,
                    uint32_t needed)
{
	const struct service *sv = &h->a->model->services[from->service];
	const struct service *other = &h->a->model->services[needed];

	ARRAY_EACH(need, sv->needs, sv->nneeds) {
		struct open_requirement next = {needed, from->requirement};
		enum target then = analysis_target_needed(need, target);

		if (need->service != needed || need->mode == NEED_START)
			continue;
		memset(next.requirement.targets, 0, sizeof(next.requirement.targets));
		next.requirement.targets[then] = true;
		next.requirement.min_replicas = 0; /* exempts shards of the first service only */
		if (has_requirement(other->survive, other->nsurvive, &next.requirement, then) ||
		    has_requirement(h->of[needed].at, h->of[needed].len, &next.requirement, then))
			continue;
		vec_push(&h->of[needed], next.requirement);
		vec_push(&h->open, next);
	}
}

/* Finds the dependencies that break a requirement. `check` only reports the first one. */
static void check_dependencies(struct inheritance *h, struct open_requirement g)
{
	struct analysis *a = h->a;
	const struct service *sv = &a->model->services[g.service];

	for (enum target t = 0; t < TARGETS && !work_ended(a->work_limit); t++) {
		CLEANUP(arena_release) struct arena arena = {0};
		struct need_failure f;

		if (!g.requirement.targets[t])
			continue;
		analysis_find_need_failure(a, g.service, t, &g.requirement, &arena, &f);
		if (!f.found || !f.nfailed)
			continue;
		bool *stopped = arena_alloc(&arena, sv->nneeds * sizeof(*stopped));
		if (t != TARGET_DATA && (f.needed == NO_SERVICE || sv->nneeds > 1))
			analysis_find_stopped_needs(a, g.service, t, &g.requirement, stopped);
		for (uint32_t i = 0; i < sv->nneeds; i++) {
			uint32_t needed = sv->needs[i].service;

			if (!stopped[i] && needed != f.needed)
				continue;
			pass_on(h, &g, t, needed);
		}
	}
}

/* Returns the service with its own requirements, followed by the inherited ones. */
static struct service with_requirements(const struct service *sv, const requirement_vec *more,
                                        struct arena *arena)
{
	struct service all = *sv;

	if (!more->len)
		return all;
	all.survive = arena_alloc(arena, (sv->nsurvive + more->len) * sizeof(*all.survive));
	if (sv->nsurvive)
		memcpy(all.survive, sv->survive, sv->nsurvive * sizeof(*all.survive));
	memcpy(all.survive + sv->nsurvive, more->at, more->len * sizeof(*all.survive));
	all.nsurvive += (uint32_t)more->len;
	return all;
}

const struct service *inherit_requirements(struct analysis *a, struct suggestions *ret)
{
	const struct model *m = a->model;
	struct inheritance h = {.a = a, .of = xcalloc(m->nservices + 1ul, sizeof(*h.of))};
	struct service *all = arena_alloc(&ret->arena, (m->nservices + 1ul) * sizeof(*all));

	for (uint32_t v = 0; v < m->nservices; v++)
		for (uint32_t i = 0; m->services[v].nneeds && i < m->services[v].nsurvive; i++)
			vec_push(&h.open, (struct open_requirement){v, m->services[v].survive[i]});
	for (size_t i = 0; i < h.open.len; i++)
		if (m->services[h.open.at[i].service].nneeds)
			check_dependencies(&h, h.open.at[i]);
	for (uint32_t v = 0; v < m->nservices; v++) {
		all[v] = with_requirements(&m->services[v], &h.of[v], &ret->arena);
		vec_free(&h.of[v]);
	}
	free_all(h.of, h.open.at);
	return all;
}
