/* worst - finds the domains of a level whose failure breaks the most shards */
#include <assert.h>
#include <string.h>

#include "analysis/analysis_p.h"
#include "analysis/worst/worst.h"
#include "analysis/worst/worst_p.h"

/* ---- the best sets found so far ---- */

struct best_set {
	int64_t total;
	uint32_t set[WORST_MAX_SIZE];
};

struct top_sets {
	size_t top; /* maximum number of sets */
	uint32_t size;
	VEC(struct best_set) kept;     /* the largest total first, then in the order of their domains */
	VEC(struct best_set) unsorted; /* new sets that are not sorted yet */
};

static int compare_sets(const void *x, const void *y, void *size)
{
	const struct best_set *a = x, *b = y;

	if (a->total != b->total)
		return a->total > b->total ? -1 : 1;
	for (uint32_t i = 0; i < *(const uint32_t *)size; i++)
		if (a->set[i] != b->set[i])
			return a->set[i] < b->set[i] ? -1 : 1;
	return 0;
}

/* Call it after the last offer. */
static void top_sets_sort(struct top_sets *b)
{
	size_t n = 0;

	VEC_EACH(set, &b->unsorted)
		vec_push(&b->kept, *set);
	vec_clear(&b->unsorted);
	vec_sort_with(&b->kept, compare_sets, &b->size);
	for (size_t i = 0; i < b->kept.len && n < b->top; i++)
		if (!n || compare_sets(&b->kept.at[n - 1], &b->kept.at[i], &b->size) != 0)
			b->kept.at[n++] = b->kept.at[i];
	b->kept.len = n;
}

/* Returns the lowest total that can still be among the best. */
static int64_t top_sets_threshold(const struct top_sets *b)
{
	return b->kept.len >= b->top ? b->kept.at[b->kept.len - 1].total : 1;
}

/* Adds the set if it is among the best. The same set can be offered several times. */
static void top_sets_offer(struct top_sets *b, int64_t total, const uint32_t *set)
{
	struct best_set new = {.total = total};

	memcpy(new.set, set, b->size * sizeof(*set));
	if (total < top_sets_threshold(b) ||
	    (b->kept.len >= b->top && compare_sets(&new, &b->kept.at[b->kept.len - 1], &b->size) >= 0))
		return;
	vec_push(&b->unsorted, new);
	if (b->unsorted.len >= 16 + b->kept.len / 4)
		top_sets_sort(b);
}

/* ---- worst ---- */

#define EXACT_SIZE 2u
#define MAX_EXTENDED 1024u /* sets of one size that are extended, for each ranking */
/* Limit of evaluated shards and domains for extending sets of one size. */
#define MAX_WORK_ON_EXTENDING ((uint64_t)1 << 21)
/*
 * Limits of simulated shards for sets of up to two domains, which allow some seconds, and for each
 * larger size.
 */
#define MAX_SIMULATED ((uint64_t)1 << 24)
#define MAX_SIMULATED_LARGER ((uint64_t)1 << 21)

struct worst_search {
	struct set_impact impact;
	struct top_sets best[RANKINGS]; /* of the current size */
	uint64_t nharmful;
};

/* Counts the harmful sets among those that set_impact_extend() has just evaluated. */
static uint64_t count_harmful_sets(const struct set_impact *s, uint32_t from)
{
	uint64_t n = 0;

	for (uint32_t domain = from; domain < s->numbers->n; domain++) {
		int32_t shards = 0;

		for (int r = 0; r < RANKED_BY_SHARED; r++)
			shards |= s->with[r][domain];
		n += shards > 0;
	}
	return n;
}

/* Offers the set together with each domain from `from` on. */
static void extend_set(struct worst_search *w, const uint32_t *set, uint32_t size, uint32_t from,
                       struct top_sets *best)
{
	const struct set_impact *s = &w->impact;
	uint32_t larger[WORST_MAX_SIZE];

	if (!set_impact_extend(&w->impact, set, size, from))
		return;
	if (size < EXACT_SIZE) /* larger sets are met several times */
		w->nharmful += count_harmful_sets(s, from);
	for (int r = 0; r < RANKINGS; r++) {
		int64_t least = top_sets_threshold(&best[r]);

		for (uint32_t domain = from; domain < s->numbers->n; domain++) {
			bool member = false;

			if (s->with[r][domain] < least)
				continue;
			for (uint32_t i = 0; i < size; i++) {
				larger[i] = set[i];
				member |= set[i] == domain;
			}
			if (member)
				continue;
			set_insert(larger, size, domain);
			top_sets_offer(&best[r], s->with[r][domain], larger);
			least = top_sets_threshold(&best[r]);
		}
	}
}

/*
 * Returns whether an earlier ranking has the same set at this position, so that it was extended
 * already.
 */
static bool is_in_earlier_ranking(const struct worst_search *w, int ranking, size_t i)
{
	const struct best_set *set = &w->best[ranking].kept.at[i];

	for (int r = 0; r < ranking; r++)
		if (r != RANKED_BY_CLIENTS && i < w->best[r].kept.len &&
		    !memcmp(w->best[r].kept.at[i].set, set->set, sizeof(set->set)))
			return true;
	return false;
}

static void extend_best(struct worst_search *w, uint32_t size, struct top_sets *best)
{
	uint64_t until = w->impact.work + MAX_WORK_ON_EXTENDING;
	bool more = true;

	for (size_t i = 0; more && i < MAX_EXTENDED; i++) {
		more = false;
		for (int r = 0; r < RANKINGS && w->impact.work < until; r++) {
			if (i >= w->best[r].kept.len || work_ended(w->impact.a->work_limit))
				continue;
			if (r == RANKED_BY_CLIENTS) /* the work is better spent on stops */
				continue;
			more = true;
			if (!is_in_earlier_ranking(w, r, i))
				extend_set(w, w->best[r].kept.at[i].set, size - 1, 0, best);
		}
	}
}

/* Replaces the best sets with those that have one more domain. */
static void rank_size(struct worst_search *w, uint32_t size, size_t top)
{
	struct top_sets best[RANKINGS];

	w->nharmful = 0;
	w->impact.most_simulated =
		w->impact.simulated_work + (size > EXACT_SIZE ? MAX_SIMULATED_LARGER : MAX_SIMULATED);
	for (int r = 0; r < RANKINGS; r++)
		best[r] = (struct top_sets){.top = top > MAX_EXTENDED ? top : MAX_EXTENDED, .size = size};
	if (size == 1)
		extend_set(w, NULL, 0, 0, best);
	for (uint32_t domain = 0; size == 2 && domain + 1 < w->impact.numbers->n; domain++) {
		if (work_ended(w->impact.a->work_limit))
			break;
		work_set_progress(w->impact.a->work_limit, "pairs by domain", domain, w->impact.numbers->n);
		extend_set(w, &domain, 1, domain + 1, best);
	}
	if (size > 2)
		extend_best(w, size, best);
	for (int r = 0; r < RANKINGS; r++) {
		top_sets_sort(&best[r]);
		free_all(w->best[r].kept.at, w->best[r].unsorted.at);
		w->best[r] = best[r];
	}
}

static void copy_sets(const struct worst_search *w, int ranking, size_t top, struct worst *ret)
{
	const struct top_sets *best = &w->best[ranking];
	const struct set_impact *s = &w->impact;
	struct worst_target *into = ranking == RANKED_BY_CLIENTS ? &ret->partial : &ret->of[ranking];

	into->nsets = best->kept.len < top ? best->kept.len : top;
	into->proven = ret->size <= EXACT_SIZE && !s->incomplete && !work_ended(s->a->work_limit);
	into->sets = arena_alloc(&ret->arena, (into->nsets + 1) * sizeof(*into->sets));
	for (size_t i = 0; i < into->nsets; i++) {
		place_id *domains = arena_alloc(&ret->arena, ret->size * sizeof(*domains));

		for (uint32_t j = 0; j < ret->size; j++)
			domains[j] = s->numbers->places[best->kept.at[i].set[j]];
		into->sets[i] = (struct worst_set){domains, (uint64_t)best->kept.at[i].total};
	}
}

void analysis_worst(struct analysis *a, uint8_t level, uint32_t size, size_t top, struct worst *ret)
{
	struct worst_search w = {.best = {{0}}};
	struct domain_numbers numbers;

	assert(size >= 1 && size <= WORST_MAX_SIZE);
	domain_numbers_init(&numbers, a, level, true);
	set_impact_init(&w.impact, a, &numbers, size);
	*ret = (struct worst){
		.size = size, .domains = numbers.n, .after = analysis_start(a) != NULL,
		.undecided = work_ended(a->work_limit)};
	for (uint32_t n = 1; n <= size && !ret->undecided; n++)
		rank_size(&w, n, top);
	if (!ret->undecided) {
		for (int r = 0; r < RANKED_BY_SHARED; r++)
			copy_sets(&w, r, top, ret);
		list_longest_pauses(&w.impact, &ret->pauses);
		ret->nharmful = w.nharmful;
	}
	for (int r = 0; r < RANKINGS; r++)
		free_all(w.best[r].kept.at, w.best[r].unsorted.at);
	set_impact_release(&w.impact);
	domain_numbers_release(&numbers);
}

void worst_release(struct worst *w)
{
	arena_release(&w->arena);
	vec_free(&w->pauses);
}
