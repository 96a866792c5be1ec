/*
 * edited_services - finds the services whose replicas, or their behavior, differ between the files
 */
#include <string.h>

#include "analysis/diff/diff_p.h"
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

/* Returns for each domain of the new file whether other domains are around it than before. */
static bool *find_rearranged_domains(const struct diff *d)
{
	const struct model *old = diff_model(d, DIFF_OLD), *new = diff_model(d, DIFF_NEW);
	bool *is_rearranged = xcalloc(new->ndomains, sizeof(*is_rearranged));

	mark_other_members(d, is_rearranged);
	for (domain_id i = 1; i < new->ndomains; i++) {
		const domain_id was = d->places[DIFF_NEW][i], parent = new->domains[i].parent;

		is_rearranged[i] |= was == NO_MATCH || is_rearranged[parent] ||
		                    d->places[DIFF_NEW][parent] != old->domains[was].parent;
	}
	return is_rearranged;
}

/* The order of replicas counts, because it can decide who leads. */
static bool has_same_replicas(const struct diff *d, uint32_t shard, const bool *is_rearranged)
{
	const struct model *old = diff_model(d, DIFF_OLD), *new = diff_model(d, DIFF_NEW);
	const uint32_t was = d->shards[DIFF_NEW][shard], n = shard_size(new, shard);

	if (was == NO_MATCH || shard_size(old, was) != n)
		return false;
	for (uint32_t i = 0; i < n; i++) {
		const domain_id at = shard_places(new, shard)[i];

		if (is_rearranged[at] || d->places[DIFF_NEW][at] != shard_places(old, was)[i])
			return false;
	}
	return !memcmp(shard_roles(old, was), shard_roles(new, shard), n) &&
	       own_delays_equal(shard_own_delays(old, was), shard_own_delays(new, shard));
}

static bool has_same_shards(const struct diff *d, uint32_t service, const bool *is_rearranged)
{
	const struct service *sv = &diff_model(d, DIFF_NEW)->services[service];

	for (uint32_t i = 0; i < sv->nshards; i++)
		if (!has_same_replicas(d, sv->first_shard + i, is_rearranged))
			return false;
	return !d->shards_only[DIFF_OLD][d->services[DIFF_NEW][service]];
}

static void mark_edited(struct diff *d, uint32_t service)
{
	if (service != NO_SERVICE)
		d->is_edited[service_owner(diff_model(d, DIFF_NEW), service)] = true;
}

void diff_find_edited_services(struct diff *d)
{
	const struct model *m = diff_model(d, DIFF_NEW);
	CLEANUP(free_pointer) bool *is_rearranged = find_rearranged_domains(d);

	d->is_edited = arena_alloc(&d->arena, m->nservices + 1ul);
	for (uint32_t v = 0; v < m->nservices; v++) {
		/* `parameters` only has the quorums of the first shard */
		const bool may_differ = m->services[v].nby_roles > 1;

		if (d->is_compared[v] && (may_differ || !has_same_shards(d, v, is_rearranged)))
			mark_edited(d, v);
	}
	VEC_EACH(c, &d->parameters)
		mark_edited(d, diff_service_named(d, c->service));
}
