/*
 * shared_domains - lets a file record a power feed or a switch that adds no harm
 *
 * A shared domain that only one file has is compared with the other file's worst failure at the
 * level around it. One that spans zones is compared with a zone: nobody expects a feed to take a
 * region down.
 */
#include <string.h>

#include "analysis/diff/diff_p.h"
#include "model/level_names.h"
#include "model/names.h"

static bool has_member_named(const struct model *m, const struct shared *shared, const char *name)
{
	ARRAY_EACH(member, shared->members, shared->nmembers)
		if (!strcmp(place_name(m, *member), name))
			return true;
	return false;
}

/* Returns whether a shared domain of the other side has all members that both files have. */
static bool has_members_of(const struct diff *d, enum diff_side side, const struct shared *shared,
                           place_id other)
{
	const struct model *m = diff_model(d, !side);

	ARRAY_EACH(member, shared->members, shared->nmembers) {
		const domain_id same = d->places[side][*member];

		if (same != NO_MATCH && !place_covers(m, other, same) &&
		    !has_member_named(m, &m->shared[other - m->ndomains],
		                      place_name(diff_model(d, side), *member)))
			return false;
	}
	return m->shared[other - m->ndomains].apart == shared->apart;
}

/* Returns whether the other side lacks a shared domain or some members. It may be renamed. */
static bool is_own_shared(const struct diff *d, enum diff_side side, const struct shared *shared)
{
	const struct model *own = diff_model(d, side), *m = diff_model(d, !side);
	const place_id namesake = d->places[side][own->ndomains + (uint32_t)(shared - own->shared)];

	if (namesake != NO_MATCH)
		return !has_members_of(d, side, shared, namesake);
	for (place_id p = m->ndomains; p < m->ndomains + m->nshared; p++)
		if (d->places[!side][p] == NO_MATCH && has_members_of(d, side, shared, p))
			return false;
	return true;
}

/* Returns the level whose failures a shared domain with members is compared with. */
static uint8_t find_level_around(const struct model *m, const struct shared *shared)
{
	unsigned widest = level_of_system(m, "region") + 1;
	domain_id around = *shared->members;

	while (widest < m->nlevels && m->level_count[widest] < 2)
		widest++;
	ARRAY_EACH(member, shared->members, shared->nmembers) {
		widest = MIN(widest, MAX(m->domains[*member].level, 1u));
		while (!domain_contains(m, around, *member))
			around = m->domains[around].parent;
	}
	return (uint8_t)MAX(m->domains[around].level, widest);
}

/*
 * Returns for each shared domain that only this side has the level around it, in the new file or
 * else LEVEL_SHARED. The others get 0. Also sets `reduced_shared`.
 */
static const uint8_t *find_levels_of_own_shared(struct diff *d, enum diff_side side)
{
	const struct model *m = diff_model(d, side);
	uint8_t *levels = arena_alloc(&d->arena, m->nshared + 1ul);

	for (uint32_t i = 0; i < m->nshared; i++) {
		if (!m->shared[i].nmembers || !is_own_shared(d, side, &m->shared[i]))
			continue;
		const struct file_level around = {side, find_level_around(m, &m->shared[i])};

		levels[i] = diff_level_in(d, !side, around) ? diff_level_in(d, DIFF_NEW, around) :
		                                              LEVEL_SHARED;
		if (side == DIFF_OLD)
			vec_push(&d->reduced_shared, m->ndomains + i);
	}
	return levels;
}

/* Returns whether a row exceeds the other side's failures of shared domains, and of a level. */
static bool adds_harm(const struct diff *d, const struct harm_row *row, uint8_t level,
                      bool has_other_roles)
{
	const struct service_results *const known[] = {d->worst[!row->side],
	                                               d->worst_with_other_roles[!row->side]};
	struct level_harm own = row->harm->worst, allowed = {0};

	ARRAY_EACH(results, known, has_other_roles ? 2 : 1) {
		level_harm_merge(&allowed, &(*results)[row->subject].at[level_index(LEVEL_SHARED)]);
		level_harm_merge(&allowed, &(*results)[row->subject].at[level_index(level)]);
	}
	diff_rank_pause(&own, diff_accepted_pause(d, row->subject));
	diff_rank_pause(&allowed, diff_accepted_pause(d, row->subject));
	return result_exceeds(&own, &allowed, RESULT_REQUESTS) ||
	       result_exceeds(&own, &allowed, RESULT_LOSS);
}

/* The failures of the shared domains that only one side has, by service and failure. */
struct own_shared {
	const uint8_t *levels[DIFF_SIDES];
	struct table all, harmful;
};

static void sort_own_shared(const struct diff *d, const harm_rows *rows, struct own_shared *own)
{
	VEC_EACH(row, rows) {
		if (row->level != LEVEL_SHARED)
			continue;
		const uint8_t around =
			own->levels[row->side][row->place - diff_model(d, row->side)->ndomains];

		if (around)
			table_find_or_add(&own->all, hash_pair(row->subject, row->failure), 0);
		if (around && adds_harm(d, row, around, rows == &d->harms.with_other_roles))
			table_find_or_add(&own->harmful, hash_pair(row->subject, row->failure), 0);
	}
}

static bool is_harmless_shared(const struct own_shared *own, const struct harm_row *row,
                               uint32_t service)
{
	const uint64_t key = hash_pair(service, row->failure);

	return row->level == LEVEL_SHARED && table_first(&own->all, key) != TABLE_END &&
	       table_first(&own->harmful, key) == TABLE_END;
}

void diff_drop_harmless_shared(struct diff *d)
{
	struct harm_table *t = &d->harms;
	struct own_shared own = {
		.levels = {find_levels_of_own_shared(d, DIFF_OLD), find_levels_of_own_shared(d, DIFF_NEW)}};

	sort_own_shared(d, &t->services, &own);
	sort_own_shared(d, &t->with_other_roles, &own);
	if (own.all.len) {
		VEC_KEEP(row, &t->services, !is_harmless_shared(&own, row, row->subject));
		VEC_KEEP(row, &t->with_other_roles, !is_harmless_shared(&own, row, row->subject));
		VEC_KEEP(row, &t->shards,
		         !is_harmless_shared(&own, row,
		                             model_service_of(diff_model(d, DIFF_NEW), row->subject)));
		diff_find_worst_failures(d);
	}
	free_all(own.all.slots, own.harmful.slots);
}
