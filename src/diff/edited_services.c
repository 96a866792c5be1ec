/*
 * edited_services - finds the services whose replicas, or their behavior, differ between the files
 */
#include <string.h>

#include "diff/diff_p.h"
#include "model/behavior.h"
#include "model/delays.h"

/* Marks the domains that are members of a shared domain in only one of the files. */
static void mark_other_members(const struct diff *d, bool *is_rearranged)
{
	const uint32_t n = diff_model(d, DIFF_NEW)->ndomains;
	CLEANUP(free_pointer) uint64_t *differences = xcalloc(n, sizeof(*differences));

	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		const struct model *m = diff_model(d, side);

		ARRAY_EACH(shared, m->shared, m->nshared)
			ARRAY_EACH(member, shared->members, shared->nmembers) {
				const domain_id now = side == DIFF_NEW ? *member : d->places[DIFF_OLD][*member];

				if (now != NO_MATCH)
					differences[now] ^= hash_text(shared->apart, diff_name_in(m, shared->name));
			}
	}
	for (domain_id i = 0; i < n; i++)
		is_rearranged[i] = differences[i] != 0;
}

static bool *find_rearranged_domains(struct diff *d)
{
	const struct model *old = diff_model(d, DIFF_OLD), *new = diff_model(d, DIFF_NEW);
	bool *is_rearranged = arena_alloc(&d->arena, new->ndomains * sizeof(*is_rearranged));

	mark_other_members(d, is_rearranged);
	for (domain_id i = 1; i < new->ndomains; i++) {
		const domain_id was = d->places[DIFF_NEW][i], parent = new->domains[i].parent;

		is_rearranged[i] |= was == NO_MATCH || is_rearranged[parent] ||
		                    d->places[DIFF_NEW][parent] != old->domains[was].parent;
	}
	return is_rearranged;
}

/* Returns whether a domain is where it was, and so is all inside it. */
static bool has_same_contents(const struct diff *d, domain_id at)
{
	const domain_id end = diff_model(d, DIFF_NEW)->domains[at].end, was = d->places[DIFF_NEW][at];

	return end - at == diff_model(d, DIFF_OLD)->domains[was].end - was &&
	       !memchr(d->is_rearranged + at, true, end - at);
}

/* The order of replicas counts, because it can decide who leads. */
static bool has_same_replicas(const struct diff *d, uint32_t shard)
{
	const struct model *old = diff_model(d, DIFF_OLD), *new = diff_model(d, DIFF_NEW);
	const uint32_t was = d->shards[DIFF_NEW][shard], n = shard_size(new, shard);

	if (was == NO_MATCH || shard_size(old, was) != n)
		return false;
	for (uint32_t i = 0; i < n; i++) {
		const domain_id at = shard_places(new, shard)[i];

		if (d->places[DIFF_NEW][at] != shard_places(old, was)[i] || !has_same_contents(d, at))
			return false;
	}
	return !memcmp(shard_roles(old, was), shard_roles(new, shard), n) &&
	       own_delays_equal(shard_own_delays(old, was), shard_own_delays(new, shard));
}

/* Marks the shards whose replicas differ. Returns whether there is none, and none is gone. */
static bool compare_shards(struct diff *d, uint32_t service)
{
	const struct service *sv = &diff_model(d, DIFF_NEW)->services[service];
	bool *is_edited = d->is_shard_edited + sv->first_shard;

	for (uint32_t i = 0; i < sv->nshards; i++)
		is_edited[i] |= !has_same_replicas(d, sv->first_shard + i);
	return !memchr(is_edited, true, sv->nshards) &&
	       !d->shards_only[DIFF_OLD][d->services[DIFF_NEW][service]];
}

/* `anti_affinity` is a requirement, but it also says where a system puts its copies. */
static bool has_same_copy_limits(const struct diff *d, uint32_t service)
{
	const struct copies *old = &diff_service_on(d, DIFF_OLD, service)->sem.copies;
	const struct copies *new = &diff_service_on(d, DIFF_NEW, service)->sem.copies;

	for (uint8_t i = 0; i < MIN(old->nlimits, new->nlimits); i++)
		if (d->new_level[old->limits[i].level] != new->limits[i].level ||
		    old->limits[i].most != new->limits[i].most)
			return false;
	return old->nlimits == new->nlimits && old->fill_limits == new->fill_limits;
}

/* `parameters` lacks some keys, the quorums of further shards, and the details of `needs`. */
static bool has_same_behavior(const struct diff *d, uint32_t service)
{
	const struct service *old = diff_service_on(d, DIFF_OLD, service);
	const struct service *new = diff_service_on(d, DIFF_NEW, service);

	for (uint32_t i = 0; i < MIN(old->nneeds, new->nneeds); i++)
		if (d->services[DIFF_OLD][old->needs[i].service] != new->needs[i].service ||
		    old->needs[i].accepts_stale != new->needs[i].accepts_stale ||
		    old->needs[i].holds_replica != new->needs[i].holds_replica)
			return false;
	return new->nby_roles <= 1 && old->nneeds == new->nneeds &&
	       old->vital_shards == new->vital_shards &&behavior_equals(&old->sem, &new->sem) &&
	       has_same_copy_limits(d, service);
}

static void mark_edited(struct diff *d, uint32_t service)
{
	if (service != NO_SERVICE)
		d->is_edited[service_owner(diff_model(d, DIFF_NEW), service)] = true;
}

static void mark_all_shards(struct diff *d, const bool *has_other_behavior)
{
	const struct model *m = diff_model(d, DIFF_NEW);

	for (uint32_t v = 0; v < m->nservices; v++)
		if (has_other_behavior[v])
			memset(d->is_shard_edited + m->services[v].first_shard, true, m->services[v].nshards);
}

/* A dependency that isn't compared may be another one, as after a move to another file. */
static void mark_affected(struct diff *d)
{
	const struct model *m = diff_model(d, DIFF_NEW);

	d->is_affected = arena_alloc(&d->arena, m->nservices + 1ul);
	for (uint32_t v = 0; v < m->nservices; v++)
		d->is_affected[v] = d->is_edited[service_owner(m, v)] || !d->is_compared[v];
	services_mark_dependents(m, d->is_affected);
	for (uint32_t v = 0; v < m->nservices; v++)
		d->is_affected[v] &= d->is_compared[v];
}

void diff_find_edited_services(struct diff *d)
{
	const struct model *m = diff_model(d, DIFF_NEW);

	d->is_rearranged = find_rearranged_domains(d);
	d->is_edited = arena_alloc(&d->arena, m->nservices + 1ul);
	d->is_shard_edited = arena_alloc(&d->arena, m->nshards + 1ul);
	VEC_EACH(c, &d->parameters)
		mark_edited(d, diff_service_named(d, c->service));
	for (uint32_t v = 0; v < m->nservices; v++)
		if (d->is_compared[v] && !has_same_behavior(d, v))
			mark_edited(d, v);
	mark_all_shards(d, d->is_edited);
	for (uint32_t v = 0; v < m->nservices; v++)
		if (d->is_compared[v] && !compare_shards(d, v))
			mark_edited(d, v);
	mark_affected(d);
}
