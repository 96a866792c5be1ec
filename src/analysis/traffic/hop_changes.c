/* hop_changes - computes how the loss of replicas changes what a shard sends */
#include <string.h>

#include "analysis/traffic/traffic_p.h"

/* ---- how the loss of replicas changes what a shard sends ---- */

#define NO_LOSS UINT32_MAX

/* ---- lists of changes ---- */

/* `sign` is 1, or -1 to subtract the change. */
static void push_change(struct traffic_work *w, struct hop_change c, int32_t sign)
{
	c.by = (struct hop_count){sign * c.by.writes, sign * c.by.backups, sign * c.by.away};
	vec_push(&w->scratch, c);
}

static int compare_ends(const void *x, const void *y)
{
	const struct hop_change *a = x, *b = y;

	return a->to != b->to ? a->to - b->to : a->from - b->from;
}

/*
 * Stores the collected changes in the arena. Changes between the same two replicas are added up,
 * and zero sums are removed.
 */
static struct changes store_changes(struct traffic_work *w)
{
	struct hop_change *all = w->scratch.at;
	struct changes c = {0};

	vec_sort(&w->scratch, compare_ends);
	for (size_t i = 0, end; i < w->scratch.len; i = end) {
		struct hop_change sum = all[i];

		for (end = i + 1; end < w->scratch.len && !compare_ends(&all[i], &all[end]); end++)
			hop_count_add(&sum.by, &all[end].by);
		if (!hop_count_is_zero(&sum.by))
			all[c.n++] = sum;
	}
	c.all = arena_copy(&w->arena, all, c.n * sizeof(*c.all));
	vec_clear(&w->scratch);
	return c;
}

/* Replicas that were down already don't count as new losses. */
static void compare_hops(struct traffic_work *w, uint32_t n, const struct hop *was,
                         const struct hop *is)
{
	for (uint16_t i = 0; i < n; i++) {
		struct hop_change before = {was[i].from, i, was[i].parted_level, count_hop(&was[i])};
		struct hop_change after = {is[i].from, i, is[i].parted_level, count_hop(&is[i])};

		if (was[i].parted_level && was[i].kind != HOP_AWAY)
			push_change(w, before, -1);
		if (is[i].parted_level && (was[i].kind != HOP_AWAY || is[i].kind != HOP_AWAY))
			push_change(w, after, 1);
	}
}

struct changes hop_changes_between(struct traffic_work *w, uint32_t class, transition_id from,
                                   transition_id then)
{
	uint64_t key = hash_mix(hash_pair(class, then) + from);
	struct known_changes new = {.class = class, .from = from, .then = then};
	struct hop was[MAX_REPLICAS], is[MAX_REPLICAS];

	TABLE_EACH(at, &w->known_index, key) {
		const struct known_changes *k = &w->known.at[table_value(&w->known_index, at)];

		if (k->class == class && k->from == from && k->then == then)
			return k->c;
	}
	list_class_hops(w, class, from, was);
	list_class_hops(w, class, then, is);
	compare_hops(w, analysis_placement_class(w->a, class)->n, was, is);
	new.c = store_changes(w);
	table_add(&w->known_index, key, (uint32_t)w->known.len);
	vec_push(&w->known, new);
	return new.c;
}

/* ---- the losses of a placement class ---- */

/* Losses of one placement class, listed from the deepest level upwards. */
struct loss_search {
	uint32_t class;
	const struct placement_class *f;
	VEC(struct found_loss {
		struct loss loss;
		struct changes whole;              /* all of its changes */
		uint32_t size;                     /* number of replicas */
	}) all;
	uint32_t *largest_loss;                /* [replica] the largest loss so far that includes it */
};

static struct changes changes_by(struct traffic_work *w, uint32_t class, const uint8_t *fails)
{
	transition_id start = analysis_placement_class(w->a, class)->start;

	return hop_changes_between(w, class, w->losses[class]->idle,
	                           evaluate_step(w->a->engine, start, fails));
}

/* Adds the loss of one domain of the level. `at` is the first replica in the domain. */
static void list_loss(struct traffic_work *w, struct loss_search *k, uint8_t level, uint16_t at)
{
	uint32_t size = 0, new = (uint32_t)k->all.len;
	uint8_t fails[k->f->n];

	for (uint16_t i = 0; i < k->f->n; i++) {
		fails[i] = placement_class_first_in_domain(k->f, level, i) == at ? GONE_DOWN | GONE_LOST :
		                                                                   0;
		size += fails[i] != 0;
	}
	if (k->largest_loss[at] != NO_LOSS && k->all.at[k->largest_loss[at]].size == size)
		return; /* an inner domain has the same replicas */
	struct changes whole = changes_by(w, k->class, fails);
	ARRAY_EACH(change, whole.all, whole.n)
		push_change(w, *change, 1);
	for (uint16_t i = at; i < k->f->n; i++) {
		uint32_t inner = k->largest_loss[i];

		if (!fails[i])
			continue;
		k->largest_loss[i] = new;
		if (inner == NO_LOSS || k->all.at[inner].loss.at != i)
			continue;
		ARRAY_EACH(change, k->all.at[inner].whole.all, k->all.at[inner].whole.n)
			push_change(w, *change, -1);
	}
	vec_push(&k->all, (struct found_loss){{level, at, store_changes(w)}, whole, size});
}

static void list_losses(struct traffic_work *w, uint32_t class, struct losses *ret)
{
	const struct placement_class *f = analysis_placement_class(w->a, class);
	uint32_t largest_loss[f->n];
	struct loss_search k = {.class = class, .f = f, .largest_loss = largest_loss};

	memset(largest_loss, 0xff, sizeof(largest_loss)); /* NO_LOSS */
	for (uint8_t level = (uint8_t)w->m->nlevels; level; level--)
		for (uint16_t i = 0; w->levels.has[level] && i < k.f->n; i++)
			if (placement_class_first_in_domain(k.f, level, i) == i &&
			    !work_spend(w->a->work_limit, k.f->n))
				list_loss(w, &k, level, i);
	ret->all = arena_alloc(&w->arena, (k.all.len + 1) * sizeof(*ret->all));
	VEC_EACH(found, &k.all)
		if (found->loss.beyond.n)
			ret->all[ret->n++] = found->loss;
	vec_free(&k.all);
}

static void list_shared_losses(struct traffic_work *w, uint32_t class, struct losses *ret)
{
	const struct placement_class *f = analysis_placement_class(w->a, class);
	uint8_t fails[f->n];

	ret->shared = arena_alloc(&w->arena, (f->nshared + 1u) * sizeof(*ret->shared));
	for (uint32_t c = 0; c < f->nshared && !work_spend(w->a->work_limit, f->n); c++) {
		for (uint16_t i = 0; i < f->n; i++)
			fails[i] = f->coverage[(size_t)c * f->n + i] ? GONE_DOWN | GONE_LOST : 0;
		ret->shared[c] = changes_by(w, class, fails);
	}
}

const struct losses *find_class_losses(struct traffic_work *w, uint32_t class)
{
	static const uint8_t nothing[MAX_REPLICAS];
	const struct placement_class *f = analysis_placement_class(w->a, class);
	struct hop idle[f->n];

	if (w->losses[class])
		return w->losses[class];
	struct losses *new = w->losses[class] = arena_alloc(&w->arena, sizeof(*new));
	new->idle = evaluate_step(w->a->engine, f->start, nothing);
	list_class_hops(w, class, new->idle, idle);
	compare_hops(w, f->n, hops_now(w, class), idle);
	VEC_EACH(change, &w->scratch)
		change->by.away = 0; /* no failure causes it */
	new->idle_changes = store_changes(w);
	list_losses(w, class, new);
	if (w->levels.has[0])
		list_shared_losses(w, class, new);
	return new;
}
