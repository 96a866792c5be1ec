/*
 * write_outages - finds the worst failure for each service that can't write because of a dependency
 *
 * If dependencies only pause a service, one failure is enough to try. Otherwise, each failure of a
 * dependency can be the longest. All of these are applied to a state.
 */
#include "analysis/analysis_p.h"
#include "analysis/survive/needs.h"
#include "analysis/whatif/shard_snapshot.h"
#include "analysis/worst/worst.h"
#include "analysis/worst/worst_p.h"
#include "engine/sweep.h"
#include "model/names.h"

/* Limit of affected shards, which allows about a second for each level. */
#define MAX_SHARDS_AFFECTED ((uint64_t)1 << 22)

/* Adds the failure that pauses a service the longest. Returns false if others may matter, too. */
static bool add_longest_pause(struct analysis *a, uint32_t service, uint8_t level, place_list *ret)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct level_requirement any;
	struct need_failure f;

	if (!analysis_find_passed_pause(a, service, survive_any(&any, 1, level), &arena, &f))
		return false;
	ARRAY_EACH(p, f.failed, f.nfailed)
		vec_push(ret, *p);
	return true;
}

static bool has_stopped_class(const struct analysis *a)
{
	VEC_EACH(f, &a->classes)
		if (f->broken & MISSES_REQUESTS)
			return true;
	return false;
}

/* Lists the failures of a level that can cause the longest outage of some service. */
static void list_candidates(struct analysis *a, uint8_t level, place_list *ret)
{
	const struct model *m = a->model;
	CLEANUP(free_pointer) bool *is_tried = xcalloc(m->nservices + 1ul, sizeof(*is_tried));
	CLEANUP(vec_release) service_list tried = {0};
	const bool starts_with_outage = has_stopped_class(a);
	struct level_set levels = {{false}};

	for (uint32_t v = 0; v < m->nservices && !work_ended(a->work_limit); v++) {
		if (!m->services[v].nneeds || (!starts_with_outage && add_longest_pause(a, v, level, ret)))
			continue;
		/* its own failure can make it wait for a dependency that is elsewhere, or down already */
		is_tried[v] |= must_simulate(a, v) || starts_with_outage;
		ARRAY_EACH(need, m->services[v].needs, m->services[v].nneeds)
			is_tried[need->service] = true;
	}
	services_mark_dependencies(m, is_tried);
	for (uint32_t v = 0; v < m->nservices; v++)
		if (is_tried[v])
			vec_push(&tried, v);
	levels.has[level_index(level)] = true;
	places_around_services(a, &levels, &tried, ret);
}

/* ---- all services ---- */

/* Returns whether the first shard without writes could run if its dependencies did. */
static bool only_waits(const struct state *s, uint32_t service)
{
	const struct service *sv = &engine_model(state_engine(s))->services[service];

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		if (!target_holds(TARGET_WRITES, state_outcome(s, shard)))
			return snapshot_of_shard(s, shard).waits_for != NO_SERVICE;
	return true;
}

static bool is_longer(const struct step_delta *delta, const struct write_outage *than)
{
	return duration_max(than->delta.pause.length, delta->pause.length) != than->delta.pause.length;
}

static void keep_longer_outage(struct write_outages *w, const struct state *s, uint32_t service,
                               place_id failed, const struct step_delta *delta)
{
	const bool stops = delta->harm.count[IMPACT_NO_WRITES] > 0;
	const bool pauses = delta->harm.count[IMPACT_PAUSE] > 0;

	if (!(stops || pauses) || delta->pause.cause == service)
		return;
	if (is_longer(delta, &w->of[service]))
		w->of[service] = (struct write_outage){failed, *delta};
	if (!is_longer(delta, &w->waiting[service]))
		return;
	if (!stops || only_waits(s, service))
		w->waiting[service] = (struct write_outage){failed, *delta};
}

static void simulate_candidates(struct write_outages *w, struct analysis *a,
                                const place_list *places)
{
	CLEANUP(free_pointer) struct step_delta *deltas = xcalloc(a->model->nservices, sizeof(*deltas));
	struct sweep sweep = sweep_begin(state_at_start(a));
	uint64_t work = 0;

	sweep_use_stand_ins(&sweep, true);
	sweep_limit(&sweep, a->work_limit, SWEEP_UNLIMITED);
	for (size_t i = 0; i < places->len; i++) {
		bool stopped = work > MAX_SHARDS_AFFECTED || sweep_must_stop(&sweep);
		size_t affected;

		w->incomplete |= stopped;
		if (stopped)
			break;
		if (places->at[i] < a->model->ndomains && domain_is_unknown(a->model, places->at[i]))
			continue; /* a placeholder, which can't fail */
		const struct state *s = sweep_fail(&sweep, &places->at[i], 1);

		state_last_service_deltas(s, deltas);
		for (uint32_t service = 0; service < a->model->nservices; service++)
			keep_longer_outage(w, s, service, places->at[i], &deltas[service]);
		state_touched(s, &affected);
		work += affected + STEP_WORK;
		sweep_spend(&sweep, sweep_evaluated(&sweep) + a->model->nservices);
	}
	state_free(sweep.state);
}

void worst_add_write_outages(struct analysis *a, uint8_t level, struct write_outages *w)
{
	CLEANUP(vec_release) place_list places = {0};

	if (!w->of) {
		w->of = xcalloc(a->model->nservices + 1ul, sizeof(*w->of));
		w->waiting = xcalloc(a->model->nservices + 1ul, sizeof(*w->waiting));
		for (uint32_t v = 0; v < a->model->nservices; v++)
			w->of[v].place = w->waiting[v].place = NO_PLACE;
	}
	list_candidates(a, level, &places);
	if (places.len)
		simulate_candidates(w, a, &places);
}
