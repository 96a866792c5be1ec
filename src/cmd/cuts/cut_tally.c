/* cut_tally - counts how many shards each cut set breaks: see cut_tally_p.h */
#include <stdlib.h>
#include <string.h>

#include "base/table.h"
#include "cmd/cuts/cut_tally_p.h"

#define FIRST_SLOTS 256u
#define ADDED_AT_ONCE 64u

static uint32_t *words_of(const struct cut_tally *t, uint32_t number)
{
	return t->words.at + (size_t)number * (t->max + 1);
}

/* `domains` has `max` elements. */
static uint32_t first_slot(const struct cut_tally *t, const place_id *domains)
{
	uint64_t hash = 0;

	for (uint32_t i = 0; i < t->max; i++)
		hash = hash * 0x9e3779b97f4a7c15u + domains[i];
	return (uint32_t)hash_mix(hash) & (t->nslots - 1);
}

/* Returns the slot of the set, or the free one for it. */
static uint32_t *find_slot(const struct cut_tally *t, const place_id *domains, uint32_t at)
{
	while (t->slots[at] &&
	       memcmp(words_of(t, t->slots[at] - 1) + 1, domains, t->max * sizeof(*domains)) != 0)
		at = (at + 1) & (t->nslots - 1);
	return &t->slots[at];
}

static void double_slots(struct cut_tally *t)
{
	free(t->slots);
	t->nslots = t->nslots ? 2 * t->nslots : FIRST_SLOTS;
	t->slots = xcalloc(t->nslots, sizeof(*t->slots));
	for (uint32_t number = 0; number < t->nsets; number++) {
		uint32_t at = first_slot(t, words_of(t, number) + 1);

		while (t->slots[at])
			at = (at + 1) & (t->nslots - 1);
		t->slots[at] = number + 1;
	}
}

static void add_set(struct cut_tally *t, const place_id *domains, uint32_t first)
{
	uint32_t *slot = find_slot(t, domains, first);

	if (*slot) {
		words_of(t, *slot - 1)[0]++;
	} else if (t->nsets == MAX_TALLIED) {
		t->too_many = true;
	} else {
		vec_push(&t->words, 1);
		for (uint32_t i = 0; i < t->max; i++)
			vec_push(&t->words, domains[i]);
		*slot = ++t->nsets;
	}
}

/*
 * Millions of sets don't fit into the processor's cache. So several are looked up first, in loops
 * whose reads from memory can overlap.
 */
static void add_some(struct cut_tally *t, const struct cut_set *sets, uint32_t n)
{
	place_id domains[ADDED_AT_ONCE][CUTS_MAX_SIZE];
	uint32_t first[ADDED_AT_ONCE];

	if (t->nsets + n > t->nslots / 3 * 2)
		double_slots(t);
	for (uint32_t i = 0; i < n; i++) {
		for (uint32_t k = 0; k < t->max; k++)
			domains[i][k] = k < sets[i].size ? sets[i].domains[k] : ROOT;
		first[i] = first_slot(t, domains[i]);
		__builtin_prefetch(&t->slots[first[i]]);
	}
	for (uint32_t i = 0; i < n; i++)
		if (t->slots[first[i]])
			__builtin_prefetch(words_of(t, t->slots[first[i]] - 1));
	for (uint32_t i = 0; i < n; i++)
		add_set(t, domains[i], first[i]);
}

void cut_tally_add(struct cut_tally *t, const struct cut_set *sets, size_t n)
{
	for (size_t done = 0; done < n; done += ADDED_AT_ONCE)
		add_some(t, sets + done, n - done < ADDED_AT_ONCE ? (uint32_t)(n - done) : ADDED_AT_ONCE);
}

struct tallied_set cut_tally_at(const struct cut_tally *t, uint32_t number)
{
	const uint32_t *words = words_of(t, number);
	struct tallied_set found = {.shards = words[0]};

	for (uint32_t i = 0; i < t->max && words[i + 1] != ROOT; i++)
		found.set.domains[found.set.size++] = words[i + 1];
	return found;
}

static bool ranks_before(const struct tallied_set *a, const struct tallied_set *b)
{
	return a->set.size != b->set.size ? a->set.size < b->set.size : a->shards > b->shards;
}

uint32_t cut_tally_top(const struct cut_tally *t, uint32_t most, struct tallied_set *ret)
{
	uint32_t n = 0;

	for (uint32_t number = 0; number < t->nsets; number++) {
		const struct tallied_set next = cut_tally_at(t, number);
		uint32_t at = n;

		while (at && ranks_before(&next, &ret[at - 1]))
			at--;
		if (at == most)
			continue;
		n += n < most;
		memmove(ret + at + 1, ret + at, (n - at - 1) * sizeof(*ret));
		ret[at] = next;
	}
	return n;
}

void cut_tally_release(struct cut_tally *t)
{
	free_all(t->words.at, t->slots);
}
