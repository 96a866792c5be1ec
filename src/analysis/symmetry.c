/* symmetry - recognizes failures that are alike: see symmetry_p.h */
#include "analysis/symmetry_p.h"

/* What a hash stands for. Shards have the numbers below these. */
#define OF_DOMAIN UINT32_MAX
#define OF_SHARED (UINT32_MAX - 1)
#define OF_STATE (UINT32_MAX - 2)
#define OF_FAILURE (UINT32_MAX - 3)

static uint64_t summand(uint32_t what, uint32_t which)
{
	return hash_summand(hash_pair(what, which));
}

/* Keeps a domain in its place. */
static void pin(struct symmetry *y, domain_id d)
{
	y->shape[d] += summand(OF_DOMAIN, d);
}

static void note_level(struct symmetry *y, uint8_t level)
{
	if (level && level < y->widest)
		y->widest = level;
}

static void add_shard_shapes(struct symmetry *y, struct analysis *a, uint32_t shard,
                             const bool *is_named)
{
	const struct placement_class *f = placement_class_of(a, shard);
	const domain_id *places = shard_places(y->m, shard);
	uint16_t kinds[f->n];

	shortcuts_replica_kinds(a->engine, shard, f->start, kinds);
	for (uint16_t i = 0; i < f->n; i++) {
		y->shape[places[i]] += summand(shard, kinds[i] + 1u);
		note_level(y, y->m->domains[places[i]].level);
		/* quorums may tell the domains of the levels that they name apart */
		for (domain_id d = places[i]; d != ROOT; d = y->m->domains[d].parent)
			if (is_named[y->m->domains[d].level])
				pin(y, d);
	}
}

/* A replica can also wait for services that it only needs to start. */
static void list_deciding(struct analysis *a, uint32_t service, service_list *ret)
{
	bool may_wait = false;

	list_needed(a, service, ret);
	VEC_EACH(s, ret)
		ARRAY_EACH(need, a->model->services[*s].needs, a->model->services[*s].nneeds)
			may_wait |= need->mode == NEED_START;
	if (!may_wait)
		return;
	vec_clear(ret);
	list_needed(a, NO_SERVICE, ret);
}

static void add_replica_shapes(struct symmetry *y, struct analysis *a)
{
	CLEANUP(vec_release) service_list services = {0};

	list_deciding(a, y->service, &services);
	VEC_EACH(service, &services) {
		const struct service *sv = &y->m->services[*service];
		bool is_named[MAX_LEVELS + 1];

		service_levels(sv, is_named);
		for (uint8_t level = 1; level <= y->m->nlevels; level++)
			if (is_named[level])
				note_level(y, level);
		ARRAY_EACH(need, sv->needs, sv->nneeds)
			note_level(y, need->level);
		for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
			add_shard_shapes(y, a, shard, is_named);
	}
}

static void add_domain_shapes(struct symmetry *y, const struct analysis *a)
{
	const struct model *m = y->m;
	/* in a partition, the order of replicas decides between equal sides */
	const bool has_sides = a->simulates_shared || (a->start && state_partitioned(a->start));

	for (uint32_t s = 0; s < m->nshared; s++)
		ARRAY_EACH(member, m->shared[s].members, m->shared[s].nmembers)
			y->shape[*member] += summand(OF_SHARED, s);
	for (domain_id d = m->ndomains - 1; d > ROOT; d--) {
		uint32_t traits = (uint32_t)m->domains[d].level << 1 | domain_goes_down_with_children(m, d);

		if (a->start)
			traits = traits << 16 | (uint32_t)state_mark(a->start, d) << 8 |
			         state_gone(a->start, d);
		if (has_sides)
			pin(y, d);
		y->shape[d] = hash_mix(y->shape[d] + summand(OF_STATE, traits));
		y->shape[m->domains[d].parent] += y->shape[d];
	}
}

void symmetry_begin(struct symmetry *y, struct analysis *a, uint32_t service, uint8_t level)
{
	*y = (struct symmetry){
		.m = a->model, .service = service, .widest = level == LEVEL_SHARED ? ANY_LEVEL : level};
	y->shape = xcalloc(a->model->ndomains, sizeof(*y->shape));
	add_replica_shapes(y, a);
	add_domain_shapes(y, a);
}

void symmetry_release(struct symmetry *y)
{
	free_all(y->shape);
}

/* Takes the places that are in `around` from the front of a list that ends at `end`. */
static uint64_t key_within(const struct symmetry *y, domain_id around, const place_id **next,
                           const place_id *end)
{
	const struct domain *all = y->m->domains;
	uint64_t key = y->shape[around];

	if (*next < end && **next == around) {
		key += summand(OF_FAILURE, 0);
		++*next;
	}
	while (*next < end && **next < all[around].end) {
		domain_id child = **next;

		while (all[child].parent != around)
			child = all[child].parent;
		key += key_within(y, child, next, end);
	}
	return hash_mix(key);
}

uint64_t symmetry_key(const struct symmetry *y, const place_id *failed, size_t n)
{
	const struct domain *all = y->m->domains;
	place_id sorted[n + 1];
	uint64_t key = 0;

	for (uint32_t i = 0; i < n; i++)
		set_insert(sorted, i, failed[i]);
	for (const place_id *next = sorted; next < sorted + n;) {
		place_id top = *next;

		if (top >= y->m->ndomains) {
			key += summand(OF_SHARED, *next++);
			continue;
		}
		while (top != ROOT && all[all[top].parent].level >= y->widest)
			top = all[top].parent;
		key += key_within(y, top, &next, sorted + n);
	}
	return key;
}
