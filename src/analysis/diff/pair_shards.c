/* pair_shards - pairs the services and shards of both files, and finds replicas that moved */
#include <stdlib.h>
#include <string.h>

#include "analysis/diff/diff_p.h"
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

/*
 * Pairs the last unpaired service of each file if most of their shards are on the same domains. In
 * services of the same system, it is enough that most replicas have stayed.
 */
static void pair_last_services(struct diff *d)
{
	uint32_t old = find_last_unpaired(d, DIFF_OLD), new = find_last_unpaired(d, DIFF_NEW);
	contents_list shards[DIFF_SIDES] = {0}, replicas[DIFF_SIDES] = {0};

	if (old == NO_SERVICE || new == NO_SERVICE)
		return;
	list_unpaired_shards(d, DIFF_OLD, old, &shards[DIFF_OLD]);
	list_unpaired_shards(d, DIFF_NEW, new, &shards[DIFF_NEW]);
	if (most_are_paired(d, shards)) {
		pair_renamed_service(d, old, new);
		return;
	}
	const struct service *before = &diff_model(d, DIFF_OLD)->services[old],
	                     *now = &diff_model(d, DIFF_NEW)->services[new];
	if (strcmp(before->sem.system, now->sem.system) != 0)
		return;
	list_replicas(d, DIFF_OLD, old, &replicas[DIFF_OLD]);
	list_replicas(d, DIFF_NEW, new, &replicas[DIFF_NEW]);
	if (most_are_paired(d, replicas)) {
		pair_renamed_service(d, old, new);
		pair_by_number(d, before, now, true);
	}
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
	pair_equal_services(d, false);
	pair_equal_services(d, true);
	pair_last_services(d);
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

/* ---- replicas ---- */

/* What two replicas have in common to be paired, in the order in which it is tried. */
enum similarity { SAME_PLACE_AND_ROLE, SAME_PLACE, SAME_ROLE, SIMILARITIES };

static bool is_similar(const struct diff *d, const uint32_t shard[DIFF_SIDES], enum similarity how,
                       uint32_t old, uint32_t new)
{
	const struct model *before = diff_model(d, DIFF_OLD), *now = diff_model(d, DIFF_NEW);
	domain_id from = shard_places(before, shard[DIFF_OLD])[old];
	bool place = d->places[DIFF_OLD][from] == shard_places(now, shard[DIFF_NEW])[new];
	bool role = shard_roles(before, shard[DIFF_OLD])[old] == shard_roles(now, shard[DIFF_NEW])[new];

	return (how == SAME_ROLE || place) && (how == SAME_PLACE || role);
}

/* Adds a change for a pair of replicas, or for one that exists only on one side. */
static void add_move(struct diff *d, const uint32_t shard[DIFF_SIDES],
                     const uint32_t replica[DIFF_SIDES])
{
	struct replica_change c = {.shard = shard[DIFF_NEW], .place = {NO_MATCH, NO_MATCH}};

	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		enum diff_side here = replica[side] != NO_MATCH ? side : !side;

		if (here == side)
			c.place[side] = shard_places(diff_model(d, side), shard[side])[replica[side]];
		c.role[side] = shard_roles(diff_model(d, here), shard[here])[replica[here]];
	}
	vec_push(&d->moves, c);
}

/* Pairs replica `i` of the old shard with the first similar one that isn't marked in `paired`. */
static bool pair_replica(struct diff *d, const uint32_t shard[DIFF_SIDES], enum similarity how,
                         uint32_t i, bool *paired)
{
	uint32_t n = shard_size(diff_model(d, DIFF_NEW), shard[DIFF_NEW]);

	for (uint32_t k = 0; k < n; k++) {
		if (paired[k] || !is_similar(d, shard, how, i, k))
			continue;
		paired[k] = true;
		if (how != SAME_PLACE_AND_ROLE)
			add_move(d, shard, (uint32_t[]){i, k});
		return true;
	}
	return false;
}

/* Pairs the replicas of a shard, those that have the most in common first. */
static void compare_replicas(struct diff *d, const uint32_t shard[DIFF_SIDES])
{
	uint32_t n[DIFF_SIDES] = {shard_size(diff_model(d, DIFF_OLD), shard[DIFF_OLD]),
	                          shard_size(diff_model(d, DIFF_NEW), shard[DIFF_NEW])};
	uint32_t same = 0;

	while (same < n[DIFF_OLD] && same < n[DIFF_NEW] &&
	       is_similar(d, shard, SAME_PLACE_AND_ROLE, same, same))
		same++;
	if (same == n[DIFF_OLD] && same == n[DIFF_NEW])
		return;
	CLEANUP(free_pointer) bool *old = xcalloc(n[DIFF_OLD], sizeof(*old)),
	                           *new = xcalloc(n[DIFF_NEW], sizeof(*new));

	for (enum similarity how = 0; how < SIMILARITIES; how++)
		for (uint32_t i = 0; i < n[DIFF_OLD]; i++)
			if (!old[i])
				old[i] = pair_replica(d, shard, how, i, new);
	for (uint32_t i = 0; i < n[DIFF_OLD]; i++)
		if (!old[i])
			add_move(d, shard, (uint32_t[]){i, NO_MATCH});
	for (uint32_t k = 0; k < n[DIFF_NEW]; k++)
		if (!new[k])
			add_move(d, shard, (uint32_t[]){NO_MATCH, k});
}

void diff_find_moves(struct diff *d)
{
	for (uint32_t shard = 0; shard < diff_model(d, DIFF_NEW)->nshards; shard++)
		if (d->shards[DIFF_NEW][shard] != NO_MATCH)
			compare_replicas(d, (uint32_t[]){d->shards[DIFF_NEW][shard], shard});
}
