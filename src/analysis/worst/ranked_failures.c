/* ranked_failures - joins the worst failures of several levels, and those with lesser harm */
#include "analysis/worst/ranked_failures.h"

#include "analysis/analysis_p.h"
#include "analysis/whatif/failure_caveats.h"
#include "analysis/worst/uncertain_failures.h"

struct failure_ranker {
	struct analysis *a;
	const struct ranking_question *q;
	struct table listed;
	uint64_t nsets, nharmful; /* in the searches; of the latter, only those not described */
	worst_pauses pauses;
	struct uncertain_failures uncertain;
	struct ranked_failures *ret;
};

/* A hidden parent stands for the same failure as the domain inside it. */
static void add_failure(struct failure_ranker *r, const place_id *places, uint32_t n,
                        struct ranked_failure one)
{
	const uint32_t number = (uint32_t)r->ret->all.len;

	if (n != r->q->size)
		return;
	one.places[0] = place_written(r->a->model, places[0]);
	one.places[1] = n > 1 ? place_written(r->a->model, places[1]) : NO_PLACE;
	const uint64_t key = hash_pair(MIN(one.places[0], one.places[1]),
	                               MAX(one.places[0], one.places[1]));

	if (table_find_or_add(&r->listed, key, number) == number)
		vec_push(&r->ret->all, one);
}

/* ---- failures that break shards ---- */

static void search_level(struct failure_ranker *r, uint8_t level, affected_services_list *ret)
{
	CLEANUP(worst_release) struct worst w;
	const size_t before = ret->len;

	analysis_worst(r->a, level, r->q->size, WORST_MAX_RANKED, &w);
	worst_list_affected_services(r->a, level, &w, r->q->most, ret);
	r->nsets += r->q->size == 1 ? w.domains : (uint64_t)w.domains * (w.domains - 1) / 2;
	r->nharmful += w.nharmful - MIN(w.nharmful, ret->len - before);
	ARRAY_EACH(target, w.of, TARGETS)
		r->ret->is_incomplete |= !target->proven;
	VEC_EACH(pause, &w.pauses)
		vec_push(&r->pauses, *pause);
	if (r->q->size > 1)
		worst_add_uncertain_failures(r->a, level, r->q->size, &r->uncertain);
}

static void add_breaking_failures(struct failure_ranker *r)
{
	const struct model *m = r->a->model;
	const bool counts_data = r->q->effects == ALL_EFFECTS || r->q->effects == TARGET_DATA;
	CLEANUP(affected_services_release) affected_services_list all = {0};

	for (uint8_t level = 1; level <= m->nlevels; level++)
		if (r->q->levels.has[level] && m->level_count[level] >= r->q->size)
			search_level(r, level, &all);
	if (r->q->levels.has[level_index(LEVEL_SHARED)] && m->nshared >= r->q->size)
		search_level(r, LEVEL_SHARED, &all);
	VEC_EACH(set, &all)
		set->total = forecast_effects_on(&set->total, r->q->effects);
	vec_sort(&all, worst_impact_first);
	VEC_EACH(set, &all) {
		const bool needs_moved_leader = counts_data && set->nunsafe &&
		                                !loss_groups_flags(&set->losses);

		if (set->total.count[IMPACT_ANY] || needs_moved_leader)
			add_failure(r, set->domains, r->q->size,
			            (struct ranked_failure){.total = set->total,
			                                    .needs_moved_leader = needs_moved_leader});
	}
}

/* ---- the others ---- */

static void add_lesser_failure(struct failure_ranker *r, const place_id *places, uint32_t n)
{
	add_failure(r, places, n, (struct ranked_failure){.needs_moved_leader = false});
}

static void add_caveats(struct failure_ranker *r)
{
	const unsigned kinds = r->q->effects == TARGET_DATA ? 1u << CAVEAT_DOUBT : ALL_CAVEATS;
	const struct caveat_filter only = {kinds, &r->q->levels, NO_SERVICE, r->q->size > 1};
	CLEANUP(vec_release) caveat_list caveats = {0};

	r->ret->lacks_caveats = !list_caveats(r->a, only, &caveats) || r->uncertain.is_incomplete;
	VEC_EACH(caveat, &caveats)
		add_lesser_failure(r, (place_id[]){caveat->place, caveat->second}, caveat->second ? 2 : 1);
	VEC_EACH(failure, &r->uncertain.all)
		add_lesser_failure(r, failure->domains, failure->size);
}

static void add_long_pauses(struct failure_ranker *r)
{
	if (r->q->effects != ALL_EFFECTS && r->q->effects != TARGET_WRITES)
		return;
	worst_confirm_pauses(r->a, &r->pauses, r->q->most, 0);
	VEC_EACH(pause, &r->pauses)
		if (!pause->is_accepted)
			add_lesser_failure(r, pause->domains, pause->ndomains);
}

void rank_failures(struct analysis *a, const struct ranking_question *q,
                   struct ranked_failures *ret)
{
	struct failure_ranker r = {.a = a, .q = q, .uncertain.only = ANY_HARM, .ret = ret};

	*ret = (struct ranked_failures){.nlesser = 0};
	add_breaking_failures(&r);
	add_caveats(&r);
	add_long_pauses(&r);
	const uint64_t nharmful = r.nharmful + ret->all.len;

	ret->all.len = MIN(ret->all.len, q->most);
	ret->nlesser = nharmful - ret->all.len;
	ret->nharmless = r.nsets - MIN(nharmful, r.nsets);
	table_release(&r.listed);
	free_all(r.pauses.at, r.uncertain.all.at);
}
