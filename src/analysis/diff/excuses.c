/* excuses - drops the downgrades that the other side of a merge answers for */
#include <string.h>

#include "analysis/diff/diff_p.h"

#define EITHER_SENSE ((unsigned)(DIFF_WORSE | DIFF_BETTER))

struct excusing {
	struct diff *d;
	const struct diff_excuse *by;
};

/* One way in which a service can be worse, with the numbers of a comparison's new file. */
struct aspect {
	unsigned (*find_senses)(const struct diff *d, const struct aspect *aspect);
	uint32_t service; /* or NO_SERVICE for the whole file */
	uint8_t level;    /* or LEVEL_SHARED, also if it has none */
	enum design_event event;
	enum result_part part;
	enum harm_scale scale;
	enum target target;
	const struct setting_change *requirement;
};

/* Returns how an aspect has changed. That can be either way, if it wasn't compared. */
static unsigned senses_of_aspect(const struct diff *d, const struct aspect *a)
{
	if (a->service != NO_SERVICE && !d->is_compared[a->service])
		return EITHER_SENSE;
	return a->level == LEVEL_SHARED || d->old_level[a->level] ? a->find_senses(d, a) : EITHER_SENSE;
}

static bool is_excused(const struct excusing *x, struct aspect a)
{
	ARRAY_EACH(since, x->by->accepted, COUNT_OF(x->by->accepted))
		if (senses_of_aspect(*since, &a) & DIFF_WORSE)
			return false;
	if (a.service != NO_SERVICE)
		a.service = x->d->services[DIFF_NEW][a.service];
	if (a.level != LEVEL_SHARED)
		a.level = x->d->old_level[a.level];
	return !(senses_of_aspect(x->by->own_work, &a) & DIFF_BETTER);
}

/* ---- results and tolerances ---- */

static unsigned senses_of_result(const struct diff *d, const struct aspect *a)
{
	unsigned senses = 0;

	VEC_EACH(c, &d->results[a->event])
		if (c->service == a->service && c->level == a->level)
			senses |= a->part == RESULT_LOSS ? c->loss_sense : c->requests_sense;
	return senses;
}

static void excuse_results(const struct excusing *x, enum design_event event)
{
	VEC_EACH(c, &x->d->results[event]) {
		struct aspect a = {senses_of_result, c->service, c->level, event, .part = RESULT_REQUESTS};

		if (c->requests_sense == DIFF_WORSE && is_excused(x, a))
			c->requests_sense = 0;
		a.part = RESULT_LOSS;
		if (c->loss_sense == DIFF_WORSE && is_excused(x, a))
			c->loss_sense = 0;
	}
	VEC_KEEP(c, &x->d->results[event], c->requests_sense || c->loss_sense);
}

static unsigned senses_of_tolerance(const struct diff *d, const struct aspect *a)
{
	const struct tolerance_changes changes = diff_tolerances_of(d, a->service);

	VEC_EACH(c, &changes)
		if (c->level == a->level)
			return diff_sense_of_tolerance(c, a->target);
	return 0;
}

static void excuse_tolerances(const struct excusing *x)
{
	VEC_EACH(c, &x->d->tolerances)
		for (enum target t = 0; t < TARGETS; t++) {
			const struct aspect a = {senses_of_tolerance, c->service, c->level, .target = t};

			if (diff_sense_of_tolerance(c, t) == DIFF_WORSE && is_excused(x, a))
				c->at[DIFF_OLD][t] = c->at[DIFF_NEW][t];
		}
}

/* A count that was 0 isn't listed: then the service differs otherwise. */
static unsigned senses_of_breakage(const struct diff *d, const struct aspect *a)
{
	return d->is_affected[a->service] ? d->service_senses[a->service] : 0;
}

static bool is_excused_breakage(const struct excusing *x, const struct breakage_change *c)
{
	return is_excused(x, (struct aspect){senses_of_breakage, c->service, .level = c->level});
}

static unsigned senses_of_harm(const struct diff *d, const struct aspect *a)
{
	unsigned senses = 0;

	VEC_EACH(c, &d->harm_changes)
		senses |= c->service == a->service && c->level == a->level && c->scale == a->scale ?
		              c->sense :
		              0;
	return senses;
}

static bool is_excused_harm(const struct excusing *x, const struct harm_change *c)
{
	return is_excused(x, (struct aspect){senses_of_harm, c->service, c->level, .scale = c->scale});
}

/* ---- shards ---- */

enum shard_aspect { OF_TOLERANCE, OF_SHARED_DOMAINS, OF_COPIES, SHARD_ASPECTS };

static uint8_t *senses_of_shard(const struct diff *d, uint32_t shard, enum shard_aspect a)
{
	if (a == OF_COPIES)
		return &d->copies[shard].sense;
	return a == OF_TOLERANCE ? &d->shard_senses[shard] : &d->shared_senses[shard];
}

static bool shard_may_be(const struct diff *d, uint32_t shard, enum shard_aspect a, unsigned sense)
{
	return d->shards[DIFF_NEW][shard] == NO_MATCH || *senses_of_shard(d, shard, a) & sense;
}

static bool is_excused_shard(const struct excusing *x, uint32_t shard, enum shard_aspect a)
{
	ARRAY_EACH(since, x->by->accepted, COUNT_OF(x->by->accepted))
		if (shard_may_be(*since, shard, a, DIFF_WORSE))
			return false;
	return !shard_may_be(x->by->own_work, x->d->shards[DIFF_NEW][shard], a, DIFF_BETTER);
}

static void excuse_shards(const struct excusing *x)
{
	for (uint32_t shard = 0; shard < diff_model(x->d, DIFF_NEW)->nshards; shard++)
		for (enum shard_aspect a = 0; a < SHARD_ASPECTS; a++) {
			uint8_t *senses = senses_of_shard(x->d, shard, a);

			if (*senses & DIFF_WORSE && is_excused_shard(x, shard, a))
				*senses &= (uint8_t)~DIFF_WORSE;
		}
}

/* ---- findings ---- */

static uint64_t key_of_finding_type(const char *code, const char *service)
{
	return hash_text(hash_text(0, code), service);
}

static void add_improved_finding(const struct diff *own_work, const struct diag *f,
                                 struct table *ret)
{
	const char *names[2];

	diff_names_of_finding(own_work, DIFF_OLD, f, names);
	table_find_or_add(ret, key_of_finding_type(f->code, names[0]), 0);
}

/* Marks the findings of the new file whose like the old file had resolved, or made smaller. */
static void mark_returned_findings(const struct excusing *x, struct table *ret)
{
	const struct diag_list *findings = x->d->files[DIFF_NEW].findings;
	CLEANUP(table_release) struct table improved = {0};

	VEC_EACH(f, &x->by->own_work->own_findings[DIFF_OLD])
		add_improved_finding(x->by->own_work, *f, &improved);
	VEC_EACH(c, &x->by->own_work->extents[DIFF_OLD])
		add_improved_finding(x->by->own_work, c->finding, &improved);
	DIAG_EACH(f, findings)
		if (table_first(&improved, key_of_finding_type(f->code, f->service)) != TABLE_END)
			diag_set_add(ret, f);
}

static void excuse_findings(const struct excusing *x)
{
	CLEANUP(table_release) struct table staying = {0};

	mark_returned_findings(x, &staying);
	ARRAY_EACH(since, x->by->accepted, COUNT_OF(x->by->accepted)) {
		VEC_EACH(f, &(*since)->own_findings[DIFF_NEW])
			diag_set_add(&staying, *f);
		VEC_EACH(c, &(*since)->extents[DIFF_NEW])
			diag_set_add(&staying, c->finding);
	}
	VEC_KEEP(f, &x->d->own_findings[DIFF_NEW], diag_set_has(&staying, *f));
	VEC_KEEP(c, &x->d->extents[DIFF_NEW], diag_set_has(&staying, c->finding));
}

/* ---- requirements ---- */

/* Returns whether two changes share a target of one item. So do those that aren't of a list. */
static bool is_same_item(const struct setting_change *added, const struct setting_change *dropped)
{
	const unsigned all_targets = (1u << TARGETS) - 1;

	return added->item == dropped->item &&
	       (added->other_targets | dropped->other_targets) != all_targets;
}

/* Any dropped item of a list counts, because it can overlap with this one. */
static unsigned senses_of_requirement(const struct diff *d, const struct aspect *a)
{
	unsigned senses = 0;

	VEC_EACH(c, &d->requirements)
		if (!strcmp(c->what, a->requirement->what) &&
		    diff_service_named(d, c->service) == a->service &&
		    (c->sense == DIFF_WORSE || is_same_item(c, a->requirement)))
			senses |= c->sense;
	return senses;
}

static bool is_excused_requirement(const struct excusing *x, const struct setting_change *c)
{
	const uint32_t service = diff_service_named(x->d, c->service);

	return is_excused(
		x, (struct aspect){senses_of_requirement, service, LEVEL_SHARED, .requirement = c});
}

void diff_excuse(struct diff *d, const struct diff_excuse *excuse)
{
	const struct excusing x = {d, excuse};

	if (work_ended(analysis_work_limit(d->files[DIFF_NEW].analysis)))
		return;
	for (enum design_event event = 0; event < DESIGN_EVENTS; event++)
		excuse_results(&x, event);
	excuse_tolerances(&x);
	excuse_shards(&x);
	excuse_findings(&x);
	VEC_KEEP(c, &d->breakages, c->sense != DIFF_WORSE || !is_excused_breakage(&x, c));
	VEC_KEEP(c, &d->harm_changes, c->sense != DIFF_WORSE || !is_excused_harm(&x, c));
	VEC_KEEP(c, &d->requirements, c->sense != DIFF_WORSE || !is_excused_requirement(&x, c));
	diff_judge(d);
}
