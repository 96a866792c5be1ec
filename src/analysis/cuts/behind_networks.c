/* behind_networks - the failures that matter after a switch or a pair: see behind_networks_p.h */
#include "analysis/cuts/behind_networks_p.h"

/* Returns whether votes alone say which side of a partition goes on, or every side does. */
static bool ignores_size_of_sides(const struct service *sv)
{
	if (sv->unlisted_quorum || sv->sem.coordinator_detects || sv->sem.stretched_over)
		return false;
	return semantics_serve_on_each_side(&sv->sem) ||
	       (semantics_need_majority(&sv->sem) && !sv->formulas && !sv->sem.has_fallback);
}

static bool has_start_need(const struct service *sv)
{
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (need->mode == NEED_START)
			return true;
	return false;
}

void network_reach_begin(struct network_reach *r, struct analysis *a,
                         const struct level_set *levels, uint32_t service)
{
	CLEANUP(vec_release) service_list services = {0};
	bool may_wait = false;

	*r = (struct network_reach){.applies = a->simulates_shared && !must_simulate(a, service) &&
	                                       !(a->start && state_partitioned(a->start))};
	if (!r->applies)
		return;
	list_needed(a, service, &services);
	VEC_EACH(v, &services) {
		r->sizes_decide |= !ignores_size_of_sides(&a->model->services[*v]);
		may_wait |= a->start && has_start_need(&a->model->services[*v]);
	}
	r->applies = !may_wait;
	places_around_services(a, levels, &services, &r->around);
}

void network_reach_release(struct network_reach *r)
{
	vec_free(&r->around);
}

/* ---- the sizes of the sides ---- */

/* Returns the most domains that the failure of a place takes from a side, with emptied parents. */
static uint64_t count_domains_taken(const struct model *m, place_id p)
{
	uint32_t n;
	const domain_id *members = place_listed_domains(m, &p, &n);
	uint64_t sum = 0;

	ARRAY_EACH(d, members, n)
		sum += m->domains[*d].end - *d + m->domains[*d].level - 1;
	return sum;
}

/* Returns a lower limit for how many more domains are outside the failed networks than inside. */
static int64_t lead_of_main_side(const struct failure_trial *t)
{
	const struct model *m = t->a->model;
	int64_t lead = 0;

	for (domain_id d = 0; d < m->ndomains; d++)
		lead += !t->a->start || !state_gone(t->a->start, d);
	VEC_EACH(p, &t->failed)
		lead -= (int64_t)count_domains_taken(m, *p) * (is_network(m, *p) ? 2 : 1);
	return lead;
}

/* Adds what can shrink a side behind a failed network, or make the main side as small as those. */
static void add_places_that_reorder_sides(const struct failure_trial *t, uint32_t more,
                                          place_list *ret)
{
	const struct model *m = t->a->model;
	bool has_sides = false;

	VEC_EACH(p, &t->failed) {
		uint32_t n;
		const domain_id *members = place_listed_domains(m, p, &n);

		has_sides |= is_network(m, *p);
		ARRAY_EACH(d, members, is_network(m, *p) ? n : 0)
			places_around(t->a, t->levels, *d, ret);
	}
	if (!has_sides)
		return;
	const int64_t lead = lead_of_main_side(t);

	for (place_id p = 1; p < m->ndomains + m->nshared; p++)
		if ((int64_t)(count_domains_taken(m, p) * more) >= lead && level_set_has(t->levels, m, p) &&
		    place_can_fail(t->a, p))
			vec_push(ret, p);
}

void relevant_behind_networks(const struct network_reach *r, const struct failure_trial *t,
                              uint32_t more, place_list *ret)
{
	VEC_EACH(p, &r->around)
		vec_push(ret, *p);
	if (r->sizes_decide)
		add_places_that_reorder_sides(t, more, ret);
}
