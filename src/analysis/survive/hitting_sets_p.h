/*
 * hitting_sets - a smallest choice of items that has one from each of some sets
 *
 * Sets that share no items, directly or through others, are separate problems. A new set only
 * changes the choice within its own, which is found again by iterative deepening. A choice that
 * has failed still does with more sets, so the search goes on from the last one.
 */
#ifndef ANALYSIS_SURVIVE_HITTING_SETS_P_H
#define ANALYSIS_SURVIVE_HITTING_SETS_P_H

#include <stdbool.h>

#include "base/mem.h"

typedef VEC(uint32_t) item_list;

/* One level of the search: it tries each item of a set that those before it have missed. */
struct item_choice {
	item_list set;
	size_t at;
};

struct hitting_set {
	uint32_t nitems;
	bool *is_chosen; /* [nitems] */
	uint32_t nchosen;
	uint64_t work; /* items that were looked at so far */
	/* private */
	VEC(item_list) sets;   /* the smallest first */
	uint32_t *problem;     /* [nitems] the same number for items that sets connect */
	uint32_t *excluded_at; /* [nitems] the length of the trail that has ruled it out, or 0 */
	VEC(struct item_choice) trail; /* the last choice, for one problem */
};

void hitting_set_begin(struct hitting_set *h, uint32_t nitems);
void hitting_set_release(struct hitting_set *h);
/*
 * Takes over a set of one or more ascending items, and chooses again. Returns false if `work`
 * exceeds `max_work` first. Then `nchosen` is only a lower bound, and no more sets can be added.
 */
bool hitting_set_add(struct hitting_set *h, item_list set, uint64_t max_work);

#endif
