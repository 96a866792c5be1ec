/*
 * relevant_failures - lists further failures that can change the outcome of a shard: see
 * analysis_p.h
 *
 * A search over sets of failures adds one relevant place after the other, and then excludes each
 * one. That way it finds every set that matters, and none twice.
 */
#include "analysis/analysis_p.h"

static void add_place(const struct analysis *a, const struct level_set *levels, place_id p,
                      place_list *ret)
{
	if ((!levels || level_set_has(levels, a->model, p)) && place_can_fail(a, p))
		vec_push(ret, p);
}

/* Adds a domain and the shared domains that it is a member of. */
static void add_domain(const struct analysis *a, const struct level_set *levels, domain_id d,
                       place_list *ret)
{
	add_place(a, levels, d, ret);
	CSR_EACH(i, &a->shared_of, d)
		add_place(a, levels, a->model->ndomains + a->shared_of.at[i], ret);
	if (a->simulates_shared)
		CSR_EACH(i, &a->simulated_of, d)
			add_place(a, levels, a->simulated_of.at[i], ret);
}

static void add_with_ancestors(const struct analysis *a, const struct level_set *levels,
                               domain_id at, place_list *ret)
{
	for (domain_id d = at; d != ROOT; d = a->model->domains[d].parent)
		add_domain(a, levels, d, ret);
}

void places_around(const struct analysis *a, const struct level_set *levels, domain_id at,
                   place_list *ret)
{
	add_with_ancestors(a, levels, at, ret);
	for (domain_id d = at + 1; d < a->model->domains[at].end; d++)
		add_domain(a, levels, d, ret);
}

/* Returns whether the failures of a trial are too few to take all children of a domain. */
static bool has_too_many_children(const struct failure_trial *t, domain_id at)
{
	const struct model *m = t->a->model;
	uint32_t n = 0;

	if (!t->most || m->nshared)
		return false;
	for (domain_id d = at + 1; d < m->domains[at].end && n <= t->most; d = m->domains[d].end)
		n += !t->a->start || !state_gone(t->a->start, d);
	return n > t->most;
}

/* Adds the places that can take a replica: three failures don't empty a zone of 100 machines. */
static void relevant_to_replica(const struct failure_trial *t, domain_id at, place_list *ret)
{
	if (trial_has_failed(t, at))
		return;
	if (has_too_many_children(t, at))
		add_with_ancestors(t->a, t->levels, at, ret);
	else
		places_around(t->a, t->levels, at, ret);
}

/* Removes duplicates if there may be many. Returns whether it did. */
static bool remove_duplicates(place_list *list, size_t *distinct)
{
	if (list->len < 2 * *distinct + 64)
		return false;
	place_list_unique(list);
	*distinct = list->len;
	return true;
}

void places_around_services(const struct analysis *a, const struct level_set *levels,
                            const service_list *services, place_list *ret)
{
	const struct model *m = a->model;
	CLEANUP(table_release) struct table visited = {0};
	uint32_t nvisited = 0;
	size_t distinct = 0;

	for (size_t s = 0; s < services->len; s++) {
		const struct service *sv = &m->services[services->at[s]];

		for (uint32_t i = m->first_replica[sv->first_shard];
		     i < m->first_replica[sv->first_shard + sv->nshards]; i++) {
			if (table_find_or_add(&visited, hash_mix(m->replicas[i]), nvisited) != nvisited)
				continue;
			nvisited++;
			places_around(a, levels, m->replicas[i], ret);
			remove_duplicates(ret, &distinct);
		}
	}
	place_list_unique(ret);
}

void relevant_to_shard(struct failure_trial *t, uint32_t shard, place_list *ret)
{
	const struct model *m = t->a->model;

	if (trial_must_simulate(t, placement_class_of(t->a, shard)->service)) {
		for (place_id p = 1; p < m->ndomains + m->nshared; p++)
			add_place(t->a, t->levels, p, ret);
		return;
	}
	for (uint32_t i = 0; i < shard_size(m, shard); i++)
		relevant_to_replica(t, shard_places(m, shard)[i], ret);
}

static void relevant_to_all_shards(struct failure_trial *t, uint32_t service, place_list *ret)
{
	const struct service *sv = &t->a->model->services[service];
	const place_list *domains = domains_of_whole_service(t, service);

	if (!domains) {
		for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
			relevant_to_shard(t, shard, ret);
		return;
	}
	VEC_EACH(d, domains)
		relevant_to_replica(t, *d, ret);
}

/*
 * A service that works stops only if its first working shard does. If all of its shards are needed,
 * or more failures may bring one back, all of them matter.
 */
static void relevant_to_needed(struct failure_trial *t, uint32_t service, place_list *ret)
{
	struct needed_view v = evaluate_needed(t->a, &t->failed, service, &t->evaluated);
	bool stopped = v.writer == NO_SHARD || v.reader == NO_SHARD;

	if (is_needed_whole(t->a, service) || (stopped && service_may_recover(t->a, service))) {
		relevant_to_all_shards(t, service, ret);
		return;
	}
	if (v.writer != NO_SHARD)
		relevant_to_shard(t, v.writer, ret);
	if (v.reader != NO_SHARD && v.reader != v.writer)
		relevant_to_shard(t, v.reader, ret);
}

/* Returns whether the list has all places that can still fail, so that none can be added. */
static bool is_complete(const struct failure_trial *t, size_t listed)
{
	const struct model *m = t->a->model;
	size_t all = 0;

	for (place_id p = 1; p < m->ndomains + m->nshared && all <= listed; p++)
		all += level_set_has(t->levels, m, p) && place_can_fail(t->a, p) &&
		       (p >= m->ndomains || !trial_has_failed(t, p));
	return all <= listed;
}

void relevant_to_needs(struct failure_trial *t, uint32_t service, place_list *ret)
{
	CLEANUP(vec_release) service_list needed = {0};
	size_t distinct = 0;

	if (!t->a->model->services[service].nneeds || trial_must_simulate(t, service))
		return;
	list_needed(t->a, service, &needed);
	for (size_t i = 0; i + 1 < needed.len; i++) { /* the last one is the service itself */
		relevant_to_needed(t, needed.at[i], ret);
		if (remove_duplicates(ret, &distinct) && is_complete(t, distinct))
			break;
	}
}

/* ---- reach ---- */

/* Finds out whether a failure can affect a service. */

static bool level_reaches(const struct placement_class *f, struct survive_term term)
{
	for (uint16_t i = 0; i < f->n; i++) {
		uint32_t closing = placement_class_closing(f, term.level, i);

		if (placement_class_first_in_domain(f, term.level, i) != IN_NO_DOMAIN ||
		    (closing && closing <= term.count))
			return true;
	}
	return false;
}

static bool shared_reaches(const struct analysis *a, uint32_t service)
{
	const struct model *m = a->model;
	const struct service *sv = &m->services[service];

	CLASSES_EACH(i, a, service)
		if (a->classes.at[i].nshared || a->classes.at[i].closing)
			return m->nshared > 0;
	for (uint32_t i = m->first_replica[sv->first_shard];
	     a->simulates_shared && i < m->first_replica[sv->first_shard + sv->nshards]; i++)
		for (domain_id d = m->replicas[i]; d != ROOT; d = m->domains[d].parent)
			if (a->simulated_of.first[d] < a->simulated_of.first[d + 1])
				return true;
	return false;
}

static bool reaches(struct analysis *a, uint32_t service, struct survive_term term)
{
	if (term.level == LEVEL_SHARED)
		return shared_reaches(a, service);
	CLASSES_EACH(i, a, service)
		if (level_reaches(&a->classes.at[i], term))
			return true;
	return false;
}

bool failure_reaches(struct analysis *a, uint32_t service, struct survive_term term)
{
	CLEANUP(vec_release) service_list needed = {0};
	bool found = reaches(a, service, term);

	if (!found && a->model->services[service].nneeds)
		list_needed(a, service, &needed);
	for (size_t i = 0; i < needed.len && !found; i++)
		found = reaches(a, needed.at[i], term);
	return found;
}
