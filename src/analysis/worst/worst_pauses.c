/* worst_pauses - confirms the longest pauses that a search has met */
#include "analysis/analysis_p.h"
#include "analysis/whatif/forecast.h"
#include "analysis/worst/worst.h"
#include "engine/harm.h"

#define MAX_REFUTED 100u /* pauses that turn out to be outages; each takes a forecast */

static void set_length(const struct model *m, struct worst_pause *pause, duration length)
{
	const duration accepted = service_accepted_pause(&m->services[pause->service]);

	pause->length = length;
	pause->is_accepted = duration_max(length, accepted) == accepted;
}

static unsigned depth_of(const struct model *m, place_id p)
{
	return p < m->ndomains ? m->domains[p].level : 0;
}

/* Of equal pauses, the one that a smaller domain causes is worse news. */
static int worst_pause_first(const void *x, const void *y, void *model)
{
	const struct worst_pause *a = x, *b = y;

	if (a->is_accepted != b->is_accepted)
		return a->is_accepted ? 1 : -1;
	if (a->length != b->length)
		return duration_max(a->length, b->length) == a->length ? -1 : 1;
	return order_by(ORDER(depth_of(model, b->domains[0]), depth_of(model, a->domains[0])),
	                ORDER(a->service, b->service));
}

/* Returns 0 if a dependency stops the service instead. */
static duration forecast_pause(struct analysis *a, const struct worst_pause *pause)
{
	CLEANUP(free_pointer) bool *only = xcalloc(a->model->nservices, sizeof(*only));
	struct action kills[WORST_MAX_SIZE];
	struct state *start = state_at_start(a);
	struct forecast f;

	for (uint32_t i = 0; i < pause->ndomains; i++)
		kills[i] = action_on(VERB_KILL, pause->domains[i], NO_PLACE);
	only[pause->service] = true;
	forecast_init(&f, start, NULL);
	f.only = only;
	forecast_steps(&f, &(struct step){kills, pause->ndomains}, 1);
	const duration length = f.services[pause->service].then.pause;

	forecast_release(&f);
	state_free(start);
	work_spend(a->work_limit, a->step_cost);
	return length;
}

uint32_t worst_confirm_pauses(struct analysis *a, worst_pauses *pauses, size_t top, duration least)
{
	const struct model *m = a->model;
	CLEANUP(free_pointer) bool *is_kept = xcalloc(m->nservices + 1ul, sizeof(*is_kept));
	size_t nkept = 0, nrefuted = 0;
	uint32_t nuntried = 0;

	VEC_EACH(pause, pauses)
		set_length(m, pause, pause->length);
	vec_sort_with(pauses, worst_pause_first, (void *)m);
	VEC_EACH(pause, pauses) {
		const struct service *sv = &m->services[pause->service];
		const bool is_short = duration_exceeds(least, pause->length);

		if (is_kept[pause->service] || (pause->is_accepted && is_short))
			continue;
		if (nkept == top || nrefuted == top + MAX_REFUTED || work_ended(a->work_limit)) {
			is_kept[pause->service] = true;
			nuntried += !is_short || sv->rto.set;
			continue;
		}
		if (sv->nneeds || must_simulate(a, pause->service) || a->has_inner)
			set_length(m, pause, forecast_pause(a, pause));
		if (!pause->length) {
			nrefuted++;
			continue;
		}
		sort_by_path(m, pause->domains, pause->ndomains);
		is_kept[pause->service] = true;
		pauses->at[nkept++] = *pause;
	}
	pauses->len = nkept;
	vec_sort_with(pauses, worst_pause_first, (void *)m);
	return nuntried;
}
