/*
 * shared_domains - lets a file record a power feed or a switch that adds no harm
 *
 * A shared domain that only one file has is compared with the other file's worst failure at the
 * level around it. One that spans zones is compared with a zone: nobody expects a feed to take a
 * region down. That is for recording what was always there. A domain that takes members from
 * another one, or gains any, has been rewired, and may do no more than the service's `survive`
 * accepts.
 */
#include <string.h>

#include "diff/diff_p.h"
#include "model/level_names.h"
#include "model/names.h"

/* What a shared domain is compared with if the other side lacks it, or some of its members. */
struct shared_yardstick {
	uint8_t around; /* a level of the new file, or LEVEL_SHARED; 0 if the other side has it all */
	bool is_rewired;
};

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

/* Returns whether a shared domain of the other side has lost a member to this one. */
static bool takes_member_from(const struct diff *d, enum diff_side side, place_id p, place_id other)
{
	const struct model *own = diff_model(d, side), *m = diff_model(d, !side);
	const struct shared *shared = &m->shared[other - m->ndomains];
	const place_id successor = d->places[!side][other];

	ARRAY_EACH(member, shared->members, shared->nmembers)
		for (domain_id inner = *member; inner < m->domains[*member].end; inner++) {
			const domain_id same = d->places[!side][inner];

			if (same != NO_MATCH && place_covers(own, p, same) &&
			    (successor == NO_MATCH || !place_supplies(own, successor, same)))
				return true;
		}
	return false;
}

/* `reduced` are the other side's shared domains that this side lacks, or lacks members of. */
static bool is_rewired(const struct diff *d, enum diff_side side, place_id p,
                       const place_list *reduced)
{
	if (d->places[side][p] != NO_MATCH)
		return true;
	VEC_EACH(other, reduced)
		if (takes_member_from(d, side, p, *other))
			return true;
	return false;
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

static void list_own_shared(struct diff *d, enum diff_side side)
{
	const struct model *m = diff_model(d, side);

	for (uint32_t i = 0; i < m->nshared; i++)
		if (m->shared[i].nmembers && is_own_shared(d, side, &m->shared[i]))
			vec_push(&d->own_shared[side], m->ndomains + i);
}

/* Returns [shared domain of a side]. It needs `own_shared`. */
static const struct shared_yardstick *find_yardsticks(struct diff *d, enum diff_side side)
{
	const struct model *m = diff_model(d, side);
	struct shared_yardstick *ret = arena_alloc(&d->arena, (m->nshared + 1ul) * sizeof(*ret));
	const struct model *other = diff_model(d, !side);
	CLEANUP(vec_release) place_list reduced = {0};

	vec_append_all(&reduced, &d->own_shared[!side]);
	for (place_id p = other->ndomains; p < other->ndomains + other->nshared; p++)
		if (d->places[!side][p] == NO_MATCH) /* it may count as renamed to a larger one */
			vec_push(&reduced, p);
	VEC_EACH(p, &d->own_shared[side]) {
		const struct file_level around = {side, find_level_around(m, &m->shared[*p - m->ndomains])};

		ret[*p - m->ndomains] = (struct shared_yardstick){
			diff_level_in(d, !side, around) ? diff_level_in(d, DIFF_NEW, around) : LEVEL_SHARED,
			is_rewired(d, side, *p, &reduced)};
	}
	return ret;
}

/* Returns the widest level in the `survive` of a row's service, in the new file; or 0. */
static uint8_t find_widest_required_level(const struct diff *d, const struct harm_row *row)
{
	const struct service *sv = diff_service_on(d, row->side, row->subject);

	for (uint8_t level = 1; level <= diff_model(d, DIFF_NEW)->nlevels; level++)
		if (d->old_level[level] && diff_required_failure(d, row->side, sv, level))
			return level;
	return 0;
}

/* Returns whether a row exceeds the other side's worst failures at two levels. */
static bool exceeds_levels(const struct diff *d, const struct harm_row *row, uint8_t level,
                           uint8_t other_level, bool has_other_roles)
{
	const struct service_results *const known[] = {d->worst[!row->side],
	                                               d->worst_with_other_roles[!row->side]};
	struct level_harm own = row->harm->worst, allowed = {0};

	ARRAY_EACH(results, known, has_other_roles ? 2 : 1) {
		level_harm_merge(&allowed, &(*results)[row->subject].at[level_index(other_level)]);
		level_harm_merge(&allowed, &(*results)[row->subject].at[level_index(level)]);
	}
	diff_rank_pause(&own, diff_accepted_pause(d, row->subject));
	diff_rank_pause(&allowed, diff_accepted_pause(d, row->subject));
	return result_exceeds(&own, &allowed, RESULT_REQUESTS) ||
	       result_exceeds(&own, &allowed, RESULT_LOSS);
}

static bool adds_harm(const struct diff *d, const struct harm_row *row,
                      struct shared_yardstick yardstick, bool has_other_roles)
{
	const uint8_t required = yardstick.is_rewired ? find_widest_required_level(d, row) : 0;

	return exceeds_levels(d, row, yardstick.around, LEVEL_SHARED, has_other_roles) ||
	       (required && exceeds_levels(d, row, required, required, has_other_roles));
}

/* The failures of the shared domains that only one side has, by service and failure. */
struct own_shared {
	const struct shared_yardstick *yardsticks[DIFF_SIDES];
	struct table all, harmful;
};

static void sort_own_shared(const struct diff *d, const harm_rows *rows, struct own_shared *own)
{
	VEC_EACH(row, rows) {
		if (row->level != LEVEL_SHARED)
			continue;
		const struct shared_yardstick yardstick =
			own->yardsticks[row->side][row->place - diff_model(d, row->side)->ndomains];

		if (!yardstick.around)
			continue;
		table_find_or_add(&own->all, hash_pair(row->subject, row->failure), 0);
		if (adds_harm(d, row, yardstick, rows == &d->harms.with_other_roles))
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

/* Sets `excused_shared`, before their rows are dropped. */
static void list_excused_shared(struct diff *d, const struct own_shared *own)
{
	CLEANUP(vec_release) compared_events all = {0};

	diff_list_events(d, &d->harms.services, &all);
	VEC_EACH(e, &all) {
		const struct harm_row row = {.failure = e->place[DIFF_NEW], .level = e->level};

		if (is_harmless_shared(own, &row, e->service) &&
		    (result_exceeds(&e->at[DIFF_NEW], &e->at[DIFF_OLD], RESULT_REQUESTS) ||
		     result_exceeds(&e->at[DIFF_NEW], &e->at[DIFF_OLD], RESULT_LOSS)))
			vec_push(&d->excused_shared, *e);
	}
}

void diff_drop_harmless_shared(struct diff *d)
{
	struct harm_table *t = &d->harms;

	list_own_shared(d, DIFF_OLD);
	list_own_shared(d, DIFF_NEW);
	struct own_shared own = {
		.yardsticks = {find_yardsticks(d, DIFF_OLD), find_yardsticks(d, DIFF_NEW)}};

	sort_own_shared(d, &t->services, &own);
	sort_own_shared(d, &t->with_other_roles, &own);
	if (own.all.len) {
		list_excused_shared(d, &own);
		VEC_KEEP(row, &t->services, !is_harmless_shared(&own, row, row->subject));
		VEC_KEEP(row, &t->with_other_roles, !is_harmless_shared(&own, row, row->subject));
		VEC_KEEP(row, &t->shards,
		         !is_harmless_shared(&own, row,
		                             model_service_of(diff_model(d, DIFF_NEW), row->subject)));
		diff_find_worst_failures(d);
	}
	free_all(own.all.slots, own.harmful.slots);
}

void diff_withdraw_gains_of_shared(struct diff *d)
{
	const uint32_t n = diff_model(d, DIFF_NEW)->nservices;
	CLEANUP(free_pointer) struct level_harm *excused = xcalloc(n + 1ul, sizeof(*excused));
	CLEANUP(vec_release) aspects all = {0};

	VEC_EACH(e, &d->excused_shared)
		level_harm_merge(&excused[e->service], &e->at[DIFF_NEW]);
	diff_list_aspects(d, &all);
	VEC_EACH(a, &all) {
		struct level_harm *now = &excused[a->service];

		if (*a->sense != DIFF_BETTER || a->level != LEVEL_SHARED ||
		    !(now->requests || now->missing.flags))
			continue;
		struct level_harm old = d->worst[DIFF_OLD][a->service].at[level_index(LEVEL_SHARED)];

		diff_rank_pause(&old, diff_accepted_pause(d, a->service));
		diff_rank_pause(now, diff_accepted_pause(d, a->service));
		if (!result_exceeds(&old, now, a->costs_data ? RESULT_LOSS : RESULT_REQUESTS))
			*a->sense = 0;
	}
}
