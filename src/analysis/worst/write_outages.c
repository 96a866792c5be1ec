/*
 * write_outages - finds the worst failure for each service that can't write because of a dependency
 *
 * First finds a failure for each service, without a simulation if possible. Many services have the
 * same dependency, so these are few. Each is then applied to a state.
 */
#include "analysis/analysis_p.h"
#include "analysis/needs.h"
#include "analysis/worst.h"
#include "analysis/worst/worst_p.h"
#include "engine/stand_ins.h"
#include "model/names.h"

/* Limit of affected shards, which allows about a second for each level. */
#define MAX_SHARDS_AFFECTED ((uint64_t)1 << 22)

/* Adds a failure that stops or pauses the service, or all that may do so. */
static void add_candidates(struct analysis *a, uint32_t service, uint8_t level, place_list *ret)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct level_goal any;
	struct level_set levels = {{false}};
	struct need_failure f = {.found = false};
	CLEANUP(vec_release) service_list services = {0};

	if (analysis_find_write_outage(a, service, survive_any(&any, 1, level), &arena, &f)) {
		for (uint32_t i = 0; f.found && i < f.nfailed; i++)
			vec_push(ret, f.failed[i]);
		return;
	}
	levels.has[level_index(level)] = true;
	list_needed(a, service, &services);
	services.len--; /* the service itself */
	places_around_services(a, &levels, &services, ret);
}

/* ---- all services ---- */

static void simulate_candidates(struct write_outages *w, struct analysis *a,
                                const place_list *places)
{
	CLEANUP(free_pointer) struct step_delta *deltas = xcalloc(a->model->nservices, sizeof(*deltas));
	struct state *s = state_at_start(a);
	uint64_t work = 0;

	state_use_stand_ins(s, true);
	for (size_t i = 0; i < places->len; i++) {
		bool stopped = work > MAX_SHARDS_AFFECTED || work_ended(a->work_limit);
		size_t affected;

		w->incomplete |= stopped;
		if (stopped)
			break;
		if (places->at[i] < a->model->ndomains && is_unknown_domain(a->model, places->at[i]))
			continue; /* a placeholder, which can't fail */
		const uint64_t before = replicas_evaluated;
		state_step_on(s, VERB_KILL, &places->at[i], 1);
		state_last_service_deltas(s, deltas);
		for (uint32_t v = 0; v < a->model->nservices; v++) {
			const struct step_delta *d = &deltas[v], *worst = &w->of[v].delta;

			if ((d->harm.count[DAMAGE_NO_WRITES] || d->harm.count[DAMAGE_PAUSE]) && d->pause.cause != v &&
			    duration_max(worst->pause.length, d->pause.length) != worst->pause.length)
				w->of[v] = (struct write_outage){places->at[i], *d};
		}
		state_touched(s, &affected);
		state_undo(s);
		work += affected + STEP_WORK;
		work_spend(a->work_limit, replicas_evaluated - before + a->model->nservices);
	}
	state_free(s);
}

void add_write_outages(struct analysis *a, uint8_t level, struct write_outages *w)
{
	CLEANUP(vec_release) place_list places = {0};

	if (!w->of) {
		w->of = xcalloc(a->model->nservices + 1ul, sizeof(*w->of));
		for (uint32_t v = 0; v < a->model->nservices; v++)
			w->of[v].place = NO_PLACE;
	}
	for (uint32_t v = 0; v < a->model->nservices && !work_ended(a->work_limit); v++)
		if (a->model->services[v].nneeds)
			add_candidates(a, v, level, &places);
	place_list_unique(&places);
	if (places.len)
		simulate_candidates(w, a, &places);
}
