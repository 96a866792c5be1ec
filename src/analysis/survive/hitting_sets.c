/* hitting_sets - a smallest choice of items with one from each set: see hitting_sets_p.h */
#include "analysis/survive/hitting_sets_p.h"

#include "base/bisect.h"

void hitting_set_begin(struct hitting_set *h, uint32_t nitems)
{
	*h = (struct hitting_set){.nitems = nitems,
	                          .is_chosen = xcalloc(nitems + 1ul, sizeof(*h->is_chosen)),
	                          .problem = xcalloc(nitems + 1ul, sizeof(*h->problem)),
	                          .excluded_at = xcalloc(nitems + 1ul, sizeof(*h->excluded_at))};
	for (uint32_t i = 0; i < nitems; i++)
		h->problem[i] = i;
}

void hitting_set_release(struct hitting_set *h)
{
	VEC_EACH(set, &h->sets)
		vec_free(set);
	free_all(h->sets.at, h->is_chosen, h->problem, h->excluded_at, h->trail.at);
}

static void insert_by_size(struct hitting_set *h, item_list set)
{
	size_t at = h->sets.len;

	vec_push(&h->sets, set);
	for (; at && h->sets.at[at - 1].len > set.len; at--)
		h->sets.at[at] = h->sets.at[at - 1];
	h->sets.at[at] = set;
}

/* Returns how many items of a problem were chosen. */
static uint32_t clear_choice(struct hitting_set *h, uint32_t problem)
{
	uint32_t n = 0;

	for (uint32_t i = 0; i < h->nitems; i++) {
		if (h->problem[i] != problem)
			continue;
		n += h->is_chosen[i];
		h->is_chosen[i] = false;
	}
	return n;
}

/* Makes one problem of all that a set touches. Returns whether that has joined any with sets. */
static bool join_problems(struct hitting_set *h, const item_list *set, uint32_t joined)
{
	CLEANUP(free_pointer) bool *is_touched = xcalloc(h->nitems, sizeof(*is_touched));
	bool has_joined = false;

	VEC_EACH(item, set)
		is_touched[h->problem[*item]] = true;
	for (uint32_t i = 0; i < h->nitems; i++) {
		if (!is_touched[h->problem[i]] || h->problem[i] == joined)
			continue;
		h->problem[i] = joined;
		has_joined |= h->is_chosen[i];
	}
	return has_joined;
}

/* ---- the search within one problem ---- */

static bool is_set_hit(struct hitting_set *h, const item_list *set)
{
	VEC_EACH(choice, &h->trail) {
		const uint32_t item = choice->set.at[choice->at];
		const size_t at = bisect_first_from(set->at, set->len, sizeof(*set->at), item);

		h->work++;
		if (at < set->len && set->at[at] == item)
			return true;
	}
	return false;
}

static const item_list *find_missed_set(struct hitting_set *h, uint32_t problem)
{
	VEC_EACH(set, &h->sets)
		if (h->problem[set->at[0]] == problem && !is_set_hit(h, set))
			return set;
	return NULL;
}

static void drop_last_choice(struct hitting_set *h)
{
	const struct item_choice *last = &h->trail.at[--h->trail.len];

	ARRAY_EACH(item, last->set.at, last->at)
		if (h->excluded_at[*item] == h->trail.len + 1)
			h->excluded_at[*item] = 0;
}

/* Moves the last choice to an item that isn't excluded, or drops it. Returns whether it is left. */
static bool settle_last_choice(struct hitting_set *h)
{
	struct item_choice *last = &h->trail.at[h->trail.len - 1];

	while (last->at < last->set.len && h->excluded_at[last->set.at[last->at]])
		last->at++;
	if (last->at < last->set.len)
		return true;
	drop_last_choice(h);
	return false;
}

/* Excludes the last item, with which all choices have been tried. Returns false if none is left. */
static bool backtrack(struct hitting_set *h)
{
	while (h->trail.len) {
		const struct item_choice *last = &h->trail.at[h->trail.len - 1];

		h->excluded_at[last->set.at[last->at]] = (uint32_t)h->trail.len;
		if (settle_last_choice(h))
			return true;
	}
	return false;
}

/* Searches on from the trail. Returns whether it finds `n` items that hit all sets of a problem. */
static bool choose_items(struct hitting_set *h, uint32_t problem, uint32_t n, uint64_t max_work)
{
	while (h->work <= max_work) {
		const item_list *missed = find_missed_set(h, problem);

		if (!missed)
			return true;
		if (h->trail.len < n) {
			vec_push(&h->trail, (struct item_choice){*missed, 0});
			if (settle_last_choice(h))
				continue;
		}
		if (!backtrack(h))
			return false;
	}
	return false;
}

bool hitting_set_add(struct hitting_set *h, item_list set, uint64_t max_work)
{
	const uint32_t last = h->trail.len ? h->problem[h->trail.at->set.at[0]] : UINT32_MAX;
	uint32_t problem = h->problem[set.at[0]];

	VEC_EACH(item, &set)
		if (h->problem[*item] == last)
			problem = last;
	if (join_problems(h, &set, problem) || problem != last)
		while (h->trail.len)
			drop_last_choice(h);
	insert_by_size(h, set);
	h->work += h->nitems + h->sets.len;
	for (uint32_t n = clear_choice(h, problem); !choose_items(h, problem, n, max_work); n++) {
		if (h->work > max_work)
			return false;
		h->nchosen++;
	}
	VEC_EACH(choice, &h->trail)
		h->is_chosen[choice->set.at[choice->at]] = true;
	return true;
}
