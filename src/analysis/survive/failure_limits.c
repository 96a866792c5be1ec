/* failure_limits - the `rpo` and `rto` that apply to what has failed in a state */
#include "analysis/survive/failure_limits.h"

#include "model/objectives.h"
#include "model/topology.h"

/* ---- what has failed ---- */

/* Returns whether a place has a replica of one of the marked services, [nservices]. */
static bool has_replica_of_any(const struct model *m, const bool *services, place_id p)
{
	for (uint32_t v = 0; v < m->nservices; v++) {
		const struct service *sv = &m->services[v];
		const uint32_t end = services[v] ? m->first_replica[sv->first_shard + sv->nshards] : 0;

		for (uint32_t i = m->first_replica[sv->first_shard]; i < end; i++)
			if (place_covers(m, p, m->replicas[i]) ||
			    (p < m->ndomains && domain_contains(m, m->replicas[i], p)))
				return true;
	}
	return false;
}

/* Lists the places that are down or isolated, and have a replica of a service or a dependency. */
static void list_places_down(const struct state *s, uint32_t service, place_list *ret)
{
	const struct model *m = engine_model(state_engine(s));
	CLEANUP(free_pointer) bool *matters = xcalloc(m->nservices, sizeof(*matters));
	size_t ncuts;
	const struct cut *cuts = state_cuts(s, &ncuts);

	for (place_id p = 0; p < m->ndomains + m->nshared; p++)
		if (state_mark(s, p) != MARK_NONE)
			vec_push(ret, p);
	ARRAY_EACH(cut, cuts, ncuts)
		if (cut->other == NO_PLACE)
			vec_push(ret, cut->place);
	matters[service] = true;
	services_mark_dependencies(m, matters);
	VEC_KEEP(p, ret, has_replica_of_any(m, matters, *p));
}

/* ---- the failure in `survive` that includes it ---- */

/* Returns the place that a term of this level would fail for `p`, or NO_PLACE if it can't. */
static place_id place_of_term(const struct model *m, place_id p, uint8_t level)
{
	if (p >= m->ndomains || level == LEVEL_SHARED)
		return p >= m->ndomains && level == LEVEL_SHARED ? p : NO_PLACE;
	const domain_id around = domain_at_level(m, p, level);

	return around == NO_DOMAIN ? NO_PLACE : around;
}

static bool is_inside(const struct model *m, place_id p, place_id around)
{
	return p == around ||
	       (p < m->ndomains && around < m->ndomains && domain_contains(m, around, p));
}

typedef VEC(struct survive_term) term_list;

/* Returns whether the failures that are left in `terms` can take all places, by backtracking. */
static bool terms_include(const struct model *m, term_list *terms, const place_list *places)
{
	bool does = !places->len;

	for (size_t i = 0; i < terms->len && !does; i++) {
		struct survive_term *term = &terms->at[i];
		const place_id taken = place_of_term(m, places->at[0], term->level);
		CLEANUP(vec_release) place_list rest = {0};

		if (!term->count || taken == NO_PLACE)
			continue;
		VEC_EACH(p, places)
			if (!is_inside(m, *p, taken))
				vec_push(&rest, *p);
		term->count--;
		does = terms_include(m, terms, &rest);
		term->count++;
	}
	return does;
}

/* Lists one term for each level of a failure, whatever its steps are, the widest first. */
static void list_terms(const struct survive_requirement *failure, term_list *ret)
{
	for (unsigned i = 0; i <= MAX_LEVELS; i++) {
		struct survive_term sum = {0, i ? (uint8_t)i : LEVEL_SHARED};

		SURVIVE_TERMS_EACH(term, failure)
			sum.count += term->level == sum.level ? term->count : 0;
		vec_push(ret, sum);
	}
}

/* Returns whether the first failure takes fewer domains at the widest level where they differ. */
static bool is_narrower(const term_list *a, const term_list *b)
{
	for (size_t i = 0; i < a->len; i++)
		if (a->at[i].count != b->at[i].count)
			return a->at[i].count < b->at[i].count;
	return false;
}

static const struct survive_requirement *find_narrowest_failure(const struct state *s,
                                                                uint32_t service)
{
	const struct model *m = engine_model(state_engine(s));
	const struct survive_requirement *found = NULL;
	CLEANUP(vec_release) place_list failed = {0};
	CLEANUP(vec_release) term_list narrowest = {0}, terms = {0};

	list_places_down(s, service, &failed);
	ARRAY_EACH(failure, m->services[service].survive, m->services[service].nsurvive) {
		vec_clear(&terms);
		list_terms(failure, &terms);
		if ((found && !is_narrower(&terms, &narrowest)) || !terms_include(m, &terms, &failed))
			continue;
		found = failure;
		vec_clear(&narrowest);
		list_terms(failure, &narrowest);
	}
	return found;
}

struct failure_limits failure_limits_in(const struct state *s, uint32_t service)
{
	const struct service *sv = &engine_model(state_engine(s))->services[service];
	struct failure_limits largest = {sv->rpo, sv->rto, NULL};

	if (!service_has_limits_by_failure(sv))
		return largest;
	const struct survive_requirement *failure = find_narrowest_failure(s, service);

	if (failure)
		return (struct failure_limits){failure->rpo, failure->rto, failure->text};
	largest.rpo.is_cap = largest.rpo.is_by_failure;
	largest.rto.is_cap = largest.rto.is_by_failure;
	return largest;
}
