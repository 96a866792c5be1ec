/*
 * candidates - the one list of the places whose failure can matter to a requirement
 *
 * A dependency that is only needed to start stops nothing that runs. But a restored backup and a
 * provider's new members wait for it, so its places count wherever the time of a recovery does.
 */
#include "analysis/analysis_p.h"
#include "analysis/survive/survive_p.h"

bool may_wait_for_start_needs(struct analysis *a, uint32_t service,
                              const struct survive_requirement *requirement, miss_set asked)
{
	CLEANUP(vec_release) service_list needed = {0};

	if (!misses_depend_on_time(requirement, asked))
		return false;
	list_needed(a, service, &needed);
	VEC_EACH(s, &needed)
		ARRAY_EACH(need, a->model->services[*s].needs, a->model->services[*s].nneeds)
			if (need->mode == NEED_START)
				return true;
	return false;
}

/* Appends a service, and all that it needs in any mode, directly or not. */
static void list_needed_to_start(const struct model *m, uint32_t service, service_list *ret)
{
	CLEANUP(table_release) struct table listed = {0};

	table_add(&listed, hash_mix(service), 0);
	vec_push(ret, service);
	for (size_t i = ret->len - 1; i < ret->len; i++) {
		const struct service *sv = &m->services[ret->at[i]];

		ARRAY_EACH(need, sv->needs, sv->nneeds) {
			const uint32_t next = (uint32_t)listed.len;

			if (table_find_or_add(&listed, hash_mix(need->service), next) == next)
				vec_push(ret, need->service);
		}
	}
}

void list_services_behind(struct analysis *a, uint32_t service, bool with_start_needs,
                          service_list *ret)
{
	if (with_start_needs)
		list_needed_to_start(a->model, service, ret);
	else
		list_needed(a, service, ret);
}

void list_candidate_failures(struct analysis *a, uint32_t service,
                             const struct survive_requirement *requirement, bool with_start_needs,
                             place_list *ret)
{
	CLEANUP(vec_release) service_list services = {0};

	vec_clear(ret);
	if (requirement->repairs) { /* replicas can then be anywhere */
		for (place_id p = 1; p < a->model->ndomains + a->model->nshared; p++)
			if (place_can_fail(a, p))
				vec_push(ret, p);
		return;
	}
	list_services_behind(a, service, with_start_needs, &services);
	places_around_services(a, NULL, &services, ret);
}
