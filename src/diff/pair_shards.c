/* pair_shards - pairs the services and shards of both files, also renamed ones */
#include <stdlib.h>
#include <string.h>

#include "diff/diff_p.h"
#include "model/names.h"

/* ---- shards with the same name ---- */

static bool same_name(const struct diff *d, uint32_t old, uint32_t new)
{
	const struct model *before = diff_model(d, DIFF_OLD), *now = diff_model(d, DIFF_NEW);

	return !strcmp(diff_name_in(before, before->shards[old].name),
	               diff_name_in(now, now->shards[new].name));
}

static uint64_t hash_shard_name(const struct model *m, uint32_t shard)
{
	str_id name = m->shards[shard].name;

	return hash_bytes(diff_name_in(m, name), str_len(m->strings, name));
}

/*
 * Pairs shards by name. Most have the same index in both files, so the table of names is built only
 * if one doesn't.
 */
static void pair_shards_by_name(struct diff *d, const struct service *old,
                                const struct service *new)
{
	const struct model *m[DIFF_SIDES] = {diff_model(d, DIFF_OLD), diff_model(d, DIFF_NEW)};
	CLEANUP(table_release) struct table by_name = {0};

	for (uint32_t i = 0; i < old->nshards; i++) {
		uint32_t shard = old->first_shard + i, match = new->first_shard + i;

		if (i >= new->nshards || !same_name(d, shard, match)) {
			for (uint32_t k = by_name.len ? new->nshards : 0; k < new->nshards; k++)
				table_add(&by_name, hash_shard_name(m[DIFF_NEW], new->first_shard + k),
				          new->first_shard + k);
			uint64_t key = hash_shard_name(m[DIFF_OLD], shard);
			uint32_t at = table_first(&by_name, key);

			while (at != TABLE_END && !same_name(d, shard, table_value(&by_name, at)))
				at = table_next(&by_name, key, at);
			if (at == TABLE_END)
				continue;
			match = table_value(&by_name, at);
		}
		d->shards[DIFF_OLD][shard] = match;
		d->shards[DIFF_NEW][match] = shard;
	}
}

/* ---- renamed services and shards ---- */

/* Returns a hash of a shard's roles and replicas, by domains of the new file. */
static uint64_t hash_replicas(const struct diff *d, enum diff_side side, uint32_t shard)
{
	const struct model *m = diff_model(d, side);
	uint64_t sum = shard_size(m, shard);

	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		domain_id at = shard_places(m, shard)[i];
		uint32_t place = side == DIFF_NEW ? at : d->places[DIFF_OLD][at];

		sum += hash_mix(hash_pair(place == NO_MATCH ? at : place, (uint32_t)(place == NO_MATCH)) +
		                ((uint64_t)shard_roles(m, shard)[i] + 1) * 0x9e3779b97f4a7c15u);
	}
	return hash_mix(sum);
}

struct by_contents { uint64_t contents; uint32_t number; };
typedef VEC(struct by_contents) contents_list;

static int compare_contents(const void *a, const void *b)
{
	const struct by_contents *x = a, *y = b;

	return order_by(ORDER(x->contents, y->contents), ORDER(x->number, y->number));
}

/*
 * Pairs items with equal contents, in order, and returns the number of pairs. With `once`, only
 * items whose contents are unique on both sides. Frees the lists. `pair` may be NULL.
 */
static size_t pair_by_contents(contents_list lists[DIFF_SIDES], bool once,
                             void (*pair)(struct diff *d, uint32_t old, uint32_t new),
                             struct diff *d)
{
	contents_list *old = &lists[DIFF_OLD], *new = &lists[DIFF_NEW];
	size_t npairs = 0;

	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		vec_sort(&lists[side], compare_contents);
	for (size_t i = 0, k = 0; i < old->len && k < new->len;) {
		uint64_t contents = old->at[i].contents;
		size_t first[DIFF_SIDES] = {i, k};

		if (contents != new->at[k].contents) {
			i += contents < new->at[k].contents;
			k += contents > new->at[k].contents;
			continue;
		}
		while (i < old->len && old->at[i].contents == contents)
			i++;
		while (k < new->len && new->at[k].contents == contents)
			k++;
		size_t n = i - first[DIFF_OLD] < k - first[DIFF_NEW] ? i - first[DIFF_OLD] :
		                                                       k - first[DIFF_NEW];
		if (once && (i - first[DIFF_OLD] != 1 || k - first[DIFF_NEW] != 1))
			continue;
		npairs += n;
		for (size_t p = 0; p < n && pair; p++)
			pair(d, old->at[first[DIFF_OLD] + p].number, new->at[first[DIFF_NEW] + p].number);
	}
	free_all(old->at, new->at);
	return npairs;
}

static void pair_renamed_shard(struct diff *d, uint32_t old, uint32_t new)
{
	d->shards[DIFF_OLD][old] = new;
	d->shards[DIFF_NEW][new] = old;
	vec_push(&d->shard_renames, (struct rename_pair){{old, new}});
}

static void list_unpaired_shards(const struct diff *d, enum diff_side side, uint32_t service,
                                 contents_list *ret)
{
	const struct service *s = &diff_model(d, side)->services[service];

	for (uint32_t shard = s->first_shard; shard < s->first_shard + s->nshards; shard++)
		if (d->shards[side][shard] == NO_MATCH)
			vec_push(ret, (struct by_contents){hash_replicas(d, side, shard), shard});
}

/*
 * Pairs shards with the same index in their service. With `moved`, even if their replicas are on
 * other domains.
 */
static void pair_by_number(struct diff *d, const struct service *old, const struct service *new,
                           bool moved)
{
	for (uint32_t i = 0; i < new->nshards && i < old->nshards; i++) {
		uint32_t before = old->first_shard + i, now = new->first_shard + i;

		if (d->shards[DIFF_OLD][before] == NO_MATCH && d->shards[DIFF_NEW][now] == NO_MATCH &&
		    (moved || hash_replicas(d, DIFF_OLD, before) == hash_replicas(d, DIFF_NEW, now)))
			pair_renamed_shard(d, before, now);
	}
}

static int compare_new_numbers(const void *a, const void *b)
{
	const struct rename_pair *x = a, *y = b;

	return (x->at[DIFF_NEW] > y->at[DIFF_NEW]) - (x->at[DIFF_NEW] < y->at[DIFF_NEW]);
}

/*
 * Pairs the remaining shards of a service if their replicas are on the same domains, preferably
 * those with the same index. If most shards were renamed, the rest is paired by index even if
 * replicas moved.
 */
static void pair_renamed_shards_of_service(struct diff *d, uint32_t old, uint32_t new)
{
	const struct service *before = &diff_model(d, DIFF_OLD)->services[old],
	                     *now = &diff_model(d, DIFF_NEW)->services[new];
	contents_list lists[DIFF_SIDES] = {0};
	size_t renamed_before = d->shard_renames.len;

	pair_by_number(d, before, now, false);
	list_unpaired_shards(d, DIFF_OLD, old, &lists[DIFF_OLD]);
	list_unpaired_shards(d, DIFF_NEW, new, &lists[DIFF_NEW]);
	pair_by_contents(lists, false, pair_renamed_shard, d);
	if (before->nshards == now->nshards && d->shard_renames.len - renamed_before > now->nshards / 2)
		pair_by_number(d, before, now, true);
}

static void pair_services(struct diff *d, uint32_t old, uint32_t new)
{
	d->services[DIFF_OLD][old] = new;
	d->services[DIFF_NEW][new] = old;
	pair_shards_by_name(d, &diff_model(d, DIFF_OLD)->services[old],
	                    &diff_model(d, DIFF_NEW)->services[new]);
}

static void pair_renamed_service(struct diff *d, uint32_t old, uint32_t new)
{
	vec_push(&d->service_renames, (struct rename_pair){{old, new}});
	pair_services(d, old, new);
}

/* Returns the only unpaired service, or NO_SERVICE if there are several or none. */
static uint32_t find_last_unpaired(const struct diff *d, enum diff_side side)
{
	uint32_t found = NO_SERVICE;

	for (uint32_t i = 0; i < diff_model(d, side)->nservices; i++) {
		if (d->services[side][i] != NO_MATCH)
			continue;
		if (found != NO_SERVICE)
			return NO_SERVICE;
		found = i;
	}
	return found;
}

static void list_replicas(const struct diff *d, enum diff_side side, uint32_t service,
                          contents_list *ret)
{
	const struct model *m = diff_model(d, side);
	const struct service *s = &m->services[service];

	for (uint32_t i = 0; i < s->nshards; i++)
		ARRAY_EACH(at, shard_places(m, s->first_shard + i), shard_size(m, s->first_shard + i)) {
			uint32_t place = side == DIFF_NEW ? *at : d->places[DIFF_OLD][*at];

			vec_push(ret, (struct by_contents){hash_pair(place, i), i});
		}
}

static bool most_are_paired(struct diff *d, contents_list lists[DIFF_SIDES])
{
	size_t most = lists[lists[DIFF_OLD].len < lists[DIFF_NEW].len].len;

	return pair_by_contents(lists, false, NULL, d) > most / 2;
}

/* Pairs the last unpaired service of each file if most of their shards are on the same domains. */
static void pair_last_services(struct diff *d)
{
	uint32_t old = find_last_unpaired(d, DIFF_OLD), new = find_last_unpaired(d, DIFF_NEW);
	contents_list shards[DIFF_SIDES] = {0};

	if (old == NO_SERVICE || new == NO_SERVICE)
		return;
	list_unpaired_shards(d, DIFF_OLD, old, &shards[DIFF_OLD]);
	list_unpaired_shards(d, DIFF_NEW, new, &shards[DIFF_NEW]);
	if (most_are_paired(d, shards))
		pair_renamed_service(d, old, new);
}

/* Pairs a renamed service and its shards, wherever their replicas are now. */
static void pair_edited_service(struct diff *d, uint32_t old, uint32_t new)
{
	pair_renamed_service(d, old, new);
	pair_renamed_shards_of_service(d, old, new);
	pair_by_number(d, &diff_model(d, DIFF_OLD)->services[old],
	               &diff_model(d, DIFF_NEW)->services[new], true);
}

static uint32_t find_unpaired_named(const struct diff *d, enum diff_side side, const char *name)
{
	const uint32_t v = service_named(diff_model(d, side), name, strlen(name));

	return v != NO_SERVICE && d->services[side][v] == NO_MATCH ? v : NO_SERVICE;
}

/* Pairs the services in the `former_names` of one file. */
static void pair_former_names(struct diff *d, enum diff_side side)
{
	const struct model *m = diff_model(d, side);
	uint32_t pair[DIFF_SIDES];

	ARRAY_EACH(name, m->former_names, m->nformer_names) {
		pair[side] = find_unpaired_named(d, side, name->current);
		pair[!side] = find_unpaired_named(d, !side, name->former);
		if (pair[DIFF_OLD] != NO_SERVICE && pair[DIFF_NEW] != NO_SERVICE)
			pair_edited_service(d, pair[DIFF_OLD], pair[DIFF_NEW]);
	}
}

/* A setting can choose a variant of a system, as postgres-patroni-sync is of postgres-patroni. */
bool diff_have_same_product(const struct service *a, const struct service *b)
{
	const size_t shorter = MIN(strlen(a->sem.system), strlen(b->sem.system));
	const char next = (a->sem.system[shorter] ? a : b)->sem.system[shorter];

	return !strncmp(a->sem.system, b->sem.system, shorter) && (!next || next == '-');
}

/*
 * Returns the Dice coefficient of two services' replicas. It is 0 unless they have the same
 * product, and most replicas of the smaller one are in both.
 */
static double measure_likeness(struct diff *d, uint32_t old, uint32_t new)
{
	contents_list replicas[DIFF_SIDES] = {0};

	if (!diff_have_same_product(&diff_model(d, DIFF_OLD)->services[old],
	                            &diff_model(d, DIFF_NEW)->services[new]))
		return 0;
	list_replicas(d, DIFF_OLD, old, &replicas[DIFF_OLD]);
	list_replicas(d, DIFF_NEW, new, &replicas[DIFF_NEW]);
	const size_t before = replicas[DIFF_OLD].len, now = replicas[DIFF_NEW].len;
	const size_t common = pair_by_contents(replicas, false, NULL, d);

	return common > MIN(before, now) / 2 ? 2 * (double)common / (double)(before + now) : 0;
}

/* A service without a match, and the one that is most like it. */
struct rename_candidate {
	uint32_t service;
	const struct rename_candidate *closest; /* NULL for none, and for a tie */
	double likeness;
};
typedef VEC(struct rename_candidate) rename_candidates;

static void offer_rename(struct rename_candidate *c, const struct rename_candidate *other,
                         double likeness)
{
	if (likeness < c->likeness)
		return;
	c->closest = likeness > c->likeness ? other : NULL;
	c->likeness = likeness;
}

#define MAX_SIMILAR_SERVICES 200u /* of each file, because every pair is measured */

static void list_unpaired_services(const struct diff *d, enum diff_side side,
                                   rename_candidates *ret)
{
	for (uint32_t v = 0, n = model_count_own_services(diff_model(d, side)); v < n; v++)
		if (d->services[side][v] == NO_MATCH && ret->len < MAX_SIMILAR_SERVICES)
			vec_push(ret, (struct rename_candidate){.service = v});
}

/* Pairs the services that were renamed and edited at once, if each is closest to the other. */
static void pair_similar_services(struct diff *d)
{
	CLEANUP(vec_release) rename_candidates removed = {0}, added = {0};

	list_unpaired_services(d, DIFF_OLD, &removed);
	list_unpaired_services(d, DIFF_NEW, &added);
	VEC_EACH(old, &removed)
		VEC_EACH(new, &added) {
			const double likeness = measure_likeness(d, old->service, new->service);

			offer_rename(old, new, likeness);
			offer_rename(new, old, likeness);
		}
	VEC_EACH(old, &removed)
		if (old->closest && old->closest->closest == old)
			pair_edited_service(d, old->service, old->closest->service);
}

/* Pairs services with the same replicas, if no other one has them. `by_system`: and system. */
static void pair_equal_services(struct diff *d, bool by_system)
{
	contents_list lists[DIFF_SIDES] = {0};

	for (enum diff_side side = 0; side < DIFF_SIDES; side++)
		for (uint32_t i = 0; i < diff_model(d, side)->nservices; i++) {
			const struct service *s = &diff_model(d, side)->services[i];
			uint64_t sum = s->nshards;

			if (d->services[side][i] != NO_MATCH)
				continue;
			if (by_system)
				sum += hash_bytes(s->sem.system, strlen(s->sem.system));
			for (uint32_t shard = s->first_shard; shard < s->first_shard + s->nshards; shard++)
				sum += hash_replicas(d, side, shard);
			vec_push(&lists[side], (struct by_contents){sum, i});
		}
	pair_by_contents(lists, true, pair_renamed_service, d);
}

/* Adds a shard to the index that finds renamed ones by the names in old findings. */
static void index_renamed(struct diff *d, uint32_t old)
{
	const struct model *m = diff_model(d, DIFF_OLD);
	str_id service = m->services[model_service_of(m, old)].name;

	table_add(&d->renamed,
	          diff_name_key(diff_name_in(m, service), diff_name_in(m, m->shards[old].name)), old);
}

static void count_unpaired(struct diff *d, enum diff_side side)
{
	const struct model *m = diff_model(d, side);

	d->shards_only[side] = arena_alloc(&d->arena, (m->nservices + 1) * sizeof(uint64_t));
	for (uint32_t s = 0; s < m->nservices; s++)
		for (uint32_t i = 0; i < m->services[s].nshards; i++)
			if (d->shards[side][m->services[s].first_shard + i] == NO_MATCH) {
				d->shards_only[side][s]++;
				d->same_shards = false;
			}
}

void diff_pair_shards(struct diff *d)
{
	const struct model *old = diff_model(d, DIFF_OLD), *new = diff_model(d, DIFF_NEW);

	for (uint32_t s = 0; s < old->nservices; s++) {
		str_id name = old->services[s].name;
		uint32_t match = service_named(new, diff_name_in(old, name), str_len(old->strings, name));

		if (match != NO_SERVICE)
			pair_services(d, s, match);
	}
	pair_former_names(d, DIFF_NEW);
	pair_former_names(d, DIFF_OLD);
	pair_equal_services(d, false);
	pair_equal_services(d, true);
	pair_last_services(d);
	pair_similar_services(d);
	for (uint32_t s = 0; s < new->nservices; s++)
		if (d->services[DIFF_NEW][s] != NO_MATCH)
			pair_renamed_shards_of_service(d, d->services[DIFF_NEW][s], s);
	vec_sort(&d->shard_renames, compare_new_numbers);
	VEC_EACH(shard, &d->shard_renames)
		index_renamed(d, shard->at[DIFF_OLD]);
	VEC_EACH(service, &d->service_renames) {
		const struct service *s = &old->services[service->at[DIFF_OLD]];

		for (uint32_t shard_id = s->first_shard; shard_id < s->first_shard + s->nshards; shard_id++)
			index_renamed(d, shard_id);
	}
	d->same_shards = true;
	count_unpaired(d, DIFF_OLD);
	count_unpaired(d, DIFF_NEW);
}
