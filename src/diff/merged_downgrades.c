/* merged_downgrades - drops the downgrades that came from the other side of a merge */
#include <string.h>

#include "diff/diff_p.h"

#define EITHER_SENSE ((unsigned)(DIFF_WORSE | DIFF_BETTER))

struct merge_filter {
	struct diff *d;
	const struct merged_side *by;
};

/* Returns how an aspect has changed in a comparison, with the numbers of its new file. */
typedef unsigned find_senses_fn(const struct diff *d, const struct aspect *a, const void *context);

/* If it wasn't compared, that can be either way. */
static unsigned senses_of_aspect(const struct diff *d, const struct aspect *a, find_senses_fn *find,
                                 const void *context)
{
	if (a->service != NO_SERVICE && !d->is_compared[a->service])
		return EITHER_SENSE;
	return a->level == LEVEL_SHARED || d->old_level[a->level] ? find(d, a, context) : EITHER_SENSE;
}

static bool came_with_merge(const struct merge_filter *x, struct aspect a, find_senses_fn *find,
                            const void *context)
{
	ARRAY_EACH(since, x->by->accepted, COUNT_OF(x->by->accepted))
		if (senses_of_aspect(*since, &a, find, context) & DIFF_WORSE)
			return false;
	if (a.service != NO_SERVICE)
		a.service = x->d->services[DIFF_NEW][a.service];
	if (a.level != LEVEL_SHARED)
		a.level = x->d->old_level[a.level];
	return !(senses_of_aspect(x->by->own_work, &a, find, context) & DIFF_BETTER);
}

/* ---- results, tolerances and shards ---- */

static unsigned senses_of_result(const struct diff *d, const struct aspect *a, const void *unused)
{
	CLEANUP(vec_release) aspects all = {0};
	unsigned senses = 0;

	(void)unused;
	if (a->kind ==
	    OF_BREAKAGE) /* a count that was 0 isn't listed: then the service differs otherwise */
		return d->service_senses[a->service];
	diff_list_aspects(d, &all);
	VEC_EACH(other, &all)
		if (other->service == a->service && other->level == a->level && other->kind == a->kind &&
		    other->part == a->part)
			senses |= *other->sense;
	return senses;
}

static bool shard_may_be(const struct diff *d, uint32_t shard, unsigned sense)
{
	return d->shards[DIFF_NEW][shard] == NO_MATCH || d->shard_senses[shard] & sense;
}

static bool shard_came_with_merge(const struct merge_filter *x, uint32_t shard)
{
	ARRAY_EACH(since, x->by->accepted, COUNT_OF(x->by->accepted))
		if (shard_may_be(*since, shard, DIFF_WORSE))
			return false;
	return !shard_may_be(x->by->own_work, x->d->shards[DIFF_NEW][shard], DIFF_BETTER);
}

static void drop_merged_results(const struct merge_filter *x)
{
	CLEANUP(vec_release) aspects all = {0};

	diff_list_aspects(x->d, &all);
	VEC_EACH(a, &all)
		if (*a->sense == DIFF_WORSE && came_with_merge(x, *a, senses_of_result, NULL))
			*a->sense = 0;
	for (uint32_t shard = 0; shard < diff_model(x->d, DIFF_NEW)->nshards; shard++)
		if (x->d->shard_senses[shard] & DIFF_WORSE && shard_came_with_merge(x, shard))
			x->d->shard_senses[shard] &= (uint8_t)~DIFF_WORSE;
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
static void mark_returned_findings(const struct merge_filter *x, struct table *ret)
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

static void drop_merged_findings(const struct merge_filter *x)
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
static unsigned senses_of_requirement(const struct diff *d, const struct aspect *a,
                                      const void *change)
{
	const struct setting_change *requirement = change;
	unsigned senses = 0;

	VEC_EACH(c, &d->requirements)
		if (!strcmp(c->what, requirement->what) &&
		    diff_service_named(d, c->service) == a->service &&
		    (c->sense == DIFF_WORSE || is_same_item(c, requirement)))
			senses |= c->sense;
	return senses;
}

static bool requirement_came_with_merge(const struct merge_filter *x,
                                        const struct setting_change *c)
{
	const uint32_t service = diff_service_named(x->d, c->service);

	return came_with_merge(x, (struct aspect){.service = service, .level = LEVEL_SHARED},
	                       senses_of_requirement, c);
}

void diff_drop_merged_downgrades(struct diff *d, const struct merged_side *side)
{
	const struct merge_filter x = {d, side};

	if (work_ended(analysis_work_limit(d->files[DIFF_NEW].analysis)))
		return;
	drop_merged_results(&x);
	drop_merged_findings(&x);
	VEC_KEEP(c, &d->requirements, c->sense != DIFF_WORSE || !requirement_came_with_merge(&x, c));
	diff_judge(d);
}
