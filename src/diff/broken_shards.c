/* broken_shards - compares how many shards single failures break, in all and in each service */
#include <string.h>

#include "analysis/analysis_p.h"
#include "analysis/worst/worst.h"
#include "diff/diff_p.h"

typedef uint64_t target_counts[TARGETS];

/* Returns zeros for each place of a file. */
static target_counts *new_place_counts(struct diff *d, enum diff_side side)
{
	const struct model *m = diff_model(d, side);

	return arena_alloc(&d->arena, ((size_t)m->ndomains + m->nshared) * sizeof(target_counts));
}

/* ---- the shards of all services ---- */

static void count_level(struct diff *d, enum diff_side side, uint8_t level, target_counts *ret)
{
	CLEANUP(worst_release) struct worst w;

	analysis_worst(d->files[side].analysis, level, 1, SIZE_MAX, &w);
	d->undecided |= w.undecided;
	for (enum target t = 0; t < TARGETS; t++)
		ARRAY_EACH(set, w.of[t].sets, w.of[t].nsets)
			ret[set->domains[0]][t] = set->shards;
}

static target_counts *count_all_levels(struct diff *d, enum diff_side side)
{
	const struct model *m = diff_model(d, side);
	target_counts *counts = new_place_counts(d, side);

	for (uint8_t level = 1; level <= m->nlevels; level++)
		if (m->level_count[level])
			count_level(d, side, level, counts);
	if (m->nshared)
		count_level(d, side, LEVEL_SHARED, counts);
	return counts;
}

static void add_failure(struct diff *d, target_counts *const counts[DIFF_SIDES], place_id old,
                        place_id new)
{
	struct failure_change c = {.place = {old, new}};

	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		if (c.place[side] != NO_MATCH)
			memcpy(c.shards[side], counts[side][c.place[side]], sizeof(c.shards[side]));
	if (memcmp(c.shards[DIFF_OLD], c.shards[DIFF_NEW], sizeof(c.shards[DIFF_OLD])) != 0)
		vec_push(&d->failures, c);
}

static int64_t largest_increase(const struct failure_change *c)
{
	int64_t most = INT64_MIN;

	for (enum target t = 0; t < TARGETS; t++) {
		int64_t more = (int64_t)c->shards[DIFF_NEW][t] - (int64_t)c->shards[DIFF_OLD][t];

		if (more > most)
			most = more;
	}
	return most;
}

static int compare_increases(const void *a, const void *b)
{
	const struct failure_change *x = a, *y = b;

	return order_by(ORDER(largest_increase(y), largest_increase(x)),
	                order_by(ORDER(x->place[DIFF_NEW], y->place[DIFF_NEW]),
	                         ORDER(x->place[DIFF_OLD], y->place[DIFF_OLD])));
}

void diff_find_failures(struct diff *d)
{
	const struct model *old = diff_model(d, DIFF_OLD), *new = diff_model(d, DIFF_NEW);
	target_counts *const counts[] = {count_all_levels(d, DIFF_OLD), count_all_levels(d, DIFF_NEW)};

	for (place_id p = 0; p < new->ndomains + new->nshared; p++)
		if (!place_is_hidden(new, p))
			add_failure(d, counts, d->places[DIFF_NEW][p], p);
	for (place_id p = 0; p < old->ndomains + old->nshared; p++)
		if (d->places[DIFF_OLD][p] == NO_MATCH && !place_is_hidden(old, p))
			add_failure(d, counts, p, NO_MATCH);
	vec_sort(&d->failures, compare_increases);
}

/* ---- the shards of one service that both files have ---- */

/* Compares the most shards that one failure breaks, among the rows of one service and level. */
static void compare_breakages(struct diff *d, const struct harm_row *rows, size_t n)
{
	for (enum target t = 0; t < TARGETS; t++) {
		struct breakage_change c = {rows->subject, rows->level, .target = t};

		ARRAY_EACH(row, rows, n)
			c.shards[row->side] = MAX(c.shards[row->side], row->harm->nbroken[t]);
		c.sense = diff_sense_of_more((int64_t)c.shards[DIFF_OLD], (int64_t)c.shards[DIFF_NEW],
		                             DIFF_WORSE);
		if (c.sense && c.shards[DIFF_OLD] &&
		    c.shards[DIFF_NEW]) /* else, the worst result says it */
			vec_push(&d->breakages, c);
	}
}

void diff_find_breakages(struct diff *d)
{
	const struct harm_row *all = d->harms.services.at;

	for (size_t first = 0, end = 0; first < d->harms.services.len; first = end) {
		while (end < d->harms.services.len && all[end].subject == all[first].subject &&
		       all[end].level == all[first].level)
			end++;
		if (all[first].level != LEVEL_START && all[first].level != LEVEL_PROVIDER)
			compare_breakages(d, &all[first], end - first);
	}
}
