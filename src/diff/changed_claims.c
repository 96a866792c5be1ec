/*
 * changed_claims - finds the edits that improve results without changing anything that runs
 *
 * They say that requests need less of a dependency, or that a service has no data.
 */
#include "diff/diff_p.h"

/* Returns the entry of a service for a dependency, or NULL. */
static const struct need *find_listed_need(const struct service *sv, uint32_t needed)
{
	for (uint32_t i = 0; i < service_count_listed_needs(sv); i++)
		if (service_listed_need(sv, i)->service == needed)
			return service_listed_need(sv, i);
	return NULL;
}

/* The modes are ordered by how much stops without the dependency. */
static bool claims_more(const struct need *old, const struct need *now)
{
	return old && !now->is_plain && now->mode > old->mode;
}

bool diff_drops_data(const struct diff *d, uint32_t service)
{
	return semantics_have_state(&diff_service_on(d, DIFF_OLD, service)->sem) &&
	       !semantics_have_state(&diff_service_on(d, DIFF_NEW, service)->sem);
}

static void add_claims_of_service(struct diff *d, uint32_t service)
{
	const struct service *old = diff_service_on(d, DIFF_OLD, service);
	const struct service *now = diff_service_on(d, DIFF_NEW, service);

	if (!old->implied && !now->implied && diff_drops_data(d, service))
		vec_push(&d->claims, (struct changed_claim){service, .needed = NO_SERVICE});
	for (uint32_t i = 0; i < service_count_listed_needs(now); i++) {
		const struct need *need = service_listed_need(now, i);

		if (claims_more(find_listed_need(old, d->services[DIFF_NEW][need->service]), need))
			vec_push(&d->claims, (struct changed_claim){service, need->service, need->mode});
	}
}

void diff_find_changed_claims(struct diff *d)
{
	for (uint32_t v = 0; v < diff_model(d, DIFF_NEW)->nservices; v++)
		if (d->is_compared[v])
			add_claims_of_service(d, v);
}

bool *diff_find_claimants(const struct diff *d)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	bool *rests_on_claim = xcalloc(m->nservices + 1ul, sizeof(*rests_on_claim));

	VEC_EACH(claim, &d->claims)
		rests_on_claim[claim->service] = true;
	services_mark_dependents(m, rests_on_claim);
	return rests_on_claim;
}
