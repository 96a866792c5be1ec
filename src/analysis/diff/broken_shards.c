/* broken_shards - compares how many shards single failures break, in all and in each service */
#include <string.h>

#include "analysis/analysis_p.h"
#include "analysis/diff/diff_p.h"
#include "analysis/worst/worst.h"
#include "model/implied.h"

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
	target_counts *counts[DIFF_SIDES];

	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		counts[side] = count_all_levels(d, side);
	for (place_id p = 0; p < new->ndomains + new->nshared; p++)
		if (!place_is_hidden(new, p))
			add_failure(d, counts, d->places[DIFF_NEW][p], p);
	for (place_id p = 0; p < old->ndomains + old->nshared; p++)
		if (d->places[DIFF_OLD][p] == NO_MATCH && !place_is_hidden(old, p))
			add_failure(d, counts, p, NO_MATCH);
	vec_sort(&d->failures, compare_increases);
}

/* ---- the shards of one service that both files have ---- */

/* The domains of a level whose failure breaks the shards of a placement class. */
struct weak_spots {
	struct weak_spot {
		uint16_t at;     /* as in struct domain_member_ref */
		uint8_t targets; /* as bits */
	} * at;
	size_t len;
};

static struct weak_spots find_weak_spots(struct analysis *a, uint32_t class, uint8_t level,
                                         struct arena *arena)
{
	struct impact_table t;
	uint8_t targets = 0;

	impact_table_init(&t, a, class, level, 0, arena);
	struct weak_spots spots = {arena_alloc(arena, (t.domains.n + 1ul) * sizeof(*spots.at)), 0};

	for (uint16_t i = 0; i < t.domains.n; i++) {
		const bool is_like_last = i && t.domains.all[i - 1].alike > 1;

		if (!is_like_last && !work_spend(a->work_limit, t.f->n)) {
			const struct outcome then = outcome_of_set(&t, &i, 1);

			targets = broken_targets(&then);
		}
		if (targets)
			spots.at[spots.len++] = (struct weak_spot){t.domains.all[i].at, targets};
	}
	return spots;
}

/* The shards that the failures of one level break in one file. */
struct breakage {
	target_counts sum, most;
	target_counts *of_place; /* borrowed zeros, which count_breakage() restores */
	place_list counted;
};

static void count_broken_shard(struct breakage *b, place_id p, uint8_t targets)
{
	for (enum target t = 0; t < TARGETS; t++) {
		if (!(targets >> t & 1))
			continue;
		if (!b->of_place[p][t]++)
			vec_push(&b->counted, p);
		b->sum[t]++;
		b->most[t] = MAX(b->most[t], b->of_place[p][t]);
	}
}

static place_id place_of_weak_spot(const struct analysis *a, uint32_t shard, uint8_t level,
                                   uint16_t at)
{
	if (level == LEVEL_SHARED)
		return placement_class_shared_place(a, shard, at);
	return domain_at_level(a->model, shard_places(a->model, shard)[at], level);
}

/* Counts what a service loses by its own replicas. `service` and `level` are those of the side. */
static void count_breakage(const struct diff *d, enum diff_side side, uint32_t service,
                           uint8_t level, struct breakage *b)
{
	struct analysis *a = d->files[side].analysis;
	const struct service *sv = &a->model->services[service];
	const uint32_t first_class = analysis_class_of(a, sv->first_shard);
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) VEC(struct weak_spots) of_class = {0};

	CLASSES_EACH(i, a, service)
		vec_push(&of_class, find_weak_spots(a, i, level, &arena));
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct weak_spots spots = of_class.at[a->of_shard[shard] - first_class];

		if (d->shards[side][shard] != NO_MATCH)
			VEC_EACH(spot, &spots)
				count_broken_shard(b, place_of_weak_spot(a, shard, level, spot->at), spot->targets);
	}
	VEC_EACH(p, &b->counted)
		memset(b->of_place[*p], 0, sizeof(target_counts));
	vec_free(&b->counted);
}

static bool add_breakage(struct diff *d, struct breakage_change c, uint64_t before, uint64_t now)
{
	c.shards[DIFF_OLD] = before;
	c.shards[DIFF_NEW] = now;
	c.sense = diff_sense_of_more((int64_t)before, (int64_t)now, DIFF_WORSE);
	if (c.sense)
		vec_push(&d->breakages, c);
	return c.sense;
}

/*
 * Compares the worst domain of a level. Spreading replicas lets more domains matter, each of them
 * less, so the sum over all domains only breaks a tie.
 */
static void compare_breakages(struct diff *d, uint32_t service, uint8_t level,
                              target_counts *const zeros[DIFF_SIDES])
{
	struct breakage before = {.of_place = zeros[DIFF_OLD]}, now = {.of_place = zeros[DIFF_NEW]};
	const uint8_t old_level = level == LEVEL_SHARED ? level : d->old_level[level];
	const bool is_tie = !(d->service_senses[service] & (DIFF_WORSE | DIFF_BETTER));

	count_breakage(d, DIFF_OLD, d->services[DIFF_NEW][service], old_level, &before);
	count_breakage(d, DIFF_NEW, service, level, &now);
	for (enum target t = 0; t < TARGETS; t++) {
		struct breakage_change c = {service, level, t, .is_sum = false};

		if (!before.most[t] || !now.most[t]) /* the failure tolerance says that */
			continue;
		c.is_sum = !add_breakage(d, c, before.most[t], now.most[t]);
		if (c.is_sum && is_tie)
			add_breakage(d, c, before.sum[t], now.sum[t]);
	}
}

void diff_find_breakages(struct diff *d)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	target_counts *const zeros[] = {new_place_counts(d, DIFF_OLD), new_place_counts(d, DIFF_NEW)};

	for (uint32_t v = 0, n = model_count_own_services(m); v < n; v++) {
		if (!d->is_compared[v] || !d->is_edited[v])
			continue;
		for (uint8_t level = 1; level <= m->nlevels; level++)
			if (d->old_level[level])
				compare_breakages(d, v, level, zeros);
		if (m->nshared && diff_model(d, DIFF_OLD)->nshared && !d->has_harmless_shared[v])
			compare_breakages(d, v, LEVEL_SHARED, zeros);
	}
	if (work_ended(analysis_work_limit(d->files[DIFF_NEW].analysis)))
		vec_clear(&d->breakages);
}
