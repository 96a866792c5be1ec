/* behind_networks - the failures that matter after a switch or a pair: see behind_networks_p.h */
#include "analysis/cuts/behind_networks_p.h"

/* Two sides can each have a majority in a domain of their own, but not in most domains. */
static bool fits_one_side_only(const struct expr *quorum)
{
	ARRAY_EACH(term, quorum->terms, quorum->nterms)
		if (term->count == COUNT_MAJORITY && term->scope != SCOPE_NUMBER &&
		    term->scope != SCOPE_LOCAL)
			return true;
	return false;
}

/* Returns whether votes alone say which side of a partition goes on, or every side does. */
static bool ignores_size_of_sides(const struct model *m, const struct service *sv)
{
	if (sv->unlisted_quorum || sv->sem.coordinator_detects || sv->sem.stretched_over)
		return false;
	if (semantics_serve_on_each_side(&sv->sem))
		return true;
	return fits_one_side_only(&sv->sem.quorums.write) && !sv->formulas && !sv->sem.has_fallback &&
	       !service_has_role(m, sv, ROLE_STANDBY);
}

static bool has_start_need(const struct service *sv)
{
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (need->mode == NEED_START)
			return true;
	return false;
}

static void begin_reach_of_service(struct network_reach *r, struct analysis *a,
                                   const struct level_set *levels, uint32_t service)
{
	const struct service *sv = &a->model->services[service];
	CLEANUP(vec_release) service_list services = {0};
	bool may_wait = false;

	network_reach_release(r);
	*r = (struct network_reach){sv, .is_partitioned = a->start && state_partitioned(a->start)};
	if (!a->simulates_shared || must_simulate(a, service))
		return;
	list_needed(a, service, &services);
	VEC_EACH(v, &services) {
		r->sizes_decide |= !ignores_size_of_sides(a->model, &a->model->services[*v]);
		may_wait |= a->start && has_start_need(&a->model->services[*v]);
	}
	r->applies = !may_wait && !r->is_partitioned;
	if (!sv->vital_shards && !sv->unlisted_quorum) /* or else its other shards matter, too */
		VEC_KEEP(v, &services, *v != service);
	if (r->applies)
		places_around_services(a, levels, &services, &r->common);
}

void network_reach_select(struct network_reach *r, struct analysis *a,
                          const struct level_set *levels, uint32_t shard)
{
	const uint32_t service = placement_class_of(a, shard)->service;

	if (r->of != &a->model->services[service])
		begin_reach_of_service(r, a, levels, service);
	if (!r->applies)
		return;
	vec_clear(&r->around);
	VEC_EACH(p, &r->common)
		vec_push(&r->around, *p);
	ARRAY_EACH(at, shard_places(a->model, shard), shard_size(a->model, shard))
		places_around(a, levels, *at, &r->around);
	place_list_unique(&r->around);
}

void network_reach_release(struct network_reach *r)
{
	vec_free(&r->common);
	vec_free(&r->around);
}

/* ---- the sizes of the sides, which only networks change within a step ---- */

/* Returns the most domains that the failure of a place isolates. */
static uint64_t count_isolated_by(const struct model *m, place_id p)
{
	uint32_t n;
	const domain_id *members = place_listed_domains(m, &p, &n);
	uint64_t sum = 0;

	ARRAY_EACH(d, members, place_is_network(m, p) ? n : 0)
		sum += m->domains[*d].end - *d;
	return sum;
}

static uint64_t count_domains_up(const struct analysis *a)
{
	uint64_t n = 0;

	for (domain_id d = 0; d < a->model->ndomains; d++)
		n += !a->start || !state_gone(a->start, d);
	return n;
}

static bool is_network_to_try(const struct failure_trial *t, place_id p)
{
	const struct model *m = t->a->model;

	return place_is_network(m, p) && level_set_has(t->levels, m, p) && place_can_fail(t->a, p);
}

/* Adds the networks around and inside the members of one that has failed. */
static void add_overlapping_networks(const struct failure_trial *t, place_id failed,
                                     place_list *ret)
{
	const struct model *m = t->a->model;
	CLEANUP(vec_release) place_list around = {0};
	uint32_t n;
	const domain_id *members = place_listed_domains(m, &failed, &n);

	ARRAY_EACH(d, members, n)
		places_around(t->a, t->levels, *d, &around);
	VEC_EACH(p, &around)
		if (place_is_network(m, *p))
			vec_push(ret, *p);
}

/* Adds the networks that can divide an isolated side, or make the main one as small as those. */
static void add_networks_that_reorder_sides(const struct failure_trial *t, uint32_t more,
                                            place_list *ret)
{
	const struct model *m = t->a->model;
	uint64_t isolated = 0;

	VEC_EACH(p, &t->failed) {
		if (!place_is_network(m, *p))
			continue;
		isolated += count_isolated_by(m, *p);
		add_overlapping_networks(t, *p, ret);
	}
	if (!isolated)
		return;
	const uint64_t up = count_domains_up(t->a);

	for (place_id p = m->ndomains; p < m->ndomains + m->nshared; p++) {
		const bool can_tip = 2 * isolated + more * count_isolated_by(m, p) >= up;

		if (can_tip && is_network_to_try(t, p))
			vec_push(ret, p);
	}
}

void relevant_behind_networks(const struct network_reach *r, const struct failure_trial *t,
                              uint32_t more, place_list *ret)
{
	VEC_EACH(p, &r->around)
		vec_push(ret, *p);
	if (r->sizes_decide)
		add_networks_that_reorder_sides(t, more, ret);
}

void relevant_to_partition(const struct network_reach *r, const struct failure_trial *t,
                           place_list *ret)
{
	const struct model *m = t->a->model;

	if (!r->is_partitioned || !r->sizes_decide)
		return;
	for (place_id p = m->ndomains; p < m->ndomains + m->nshared; p++)
		if (is_network_to_try(t, p))
			vec_push(ret, p);
}
