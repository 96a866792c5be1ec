/*
 * changed_failures - lists the single failures whose results an edit can change
 *
 * A failure has the same results in both files unless it takes a replica of an edited shard, or of
 * something that an edited service needs. An external provider only counts behind another
 * service, so a service may get a provider of its own.
 *
 * Domains that are merged or split count as one failure, so that merging two is no gain.
 */
#include "analysis/analysis_p.h"
#include "analysis/diff/diff_p.h"
#include "model/names.h"

/* ---- the places in one file ---- */

/* Returns the services of a side that an edited one needs, directly or not. The caller frees it. */
static bool *find_needed_by_edited(struct diff *d, enum diff_side side)
{
	const struct model *m = diff_model(d, side);
	const bool *is_edited = diff_marks_on_side(d, side, d->is_edited);
	bool *is_needed = xcalloc(m->nservices + 1ul, sizeof(*is_needed));

	for (uint32_t v = 0; v < m->nservices; v++)
		ARRAY_EACH(need, m->services[v].needs, is_edited[v] ? m->services[v].nneeds : 0)
			is_needed[need->service] = true;
	services_mark_dependencies(m, is_needed);
	return is_needed;
}

static bool is_shard_edited(const struct diff *d, enum diff_side side, uint32_t shard)
{
	const uint32_t now = side == DIFF_NEW ? shard : d->shards[DIFF_OLD][shard];

	return now == NO_MATCH || d->is_shard_edited[now];
}

/* Appends the external providers that a service needs. */
static void list_providers(const struct model *m, const struct service *sv, place_list *ret)
{
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (m->services[need->service].outside)
			vec_push(ret, m->services[need->service].outside);
}

static void list_places_on_side(struct diff *d, enum diff_side side, place_list *ret)
{
	const struct model *m = diff_model(d, side);
	const bool *is_edited = diff_marks_on_side(d, side, d->is_edited);
	CLEANUP(free_pointer) bool *is_needed = find_needed_by_edited(d, side);
	CLEANUP(free_pointer) bool *has_replica = xcalloc(m->ndomains, sizeof(*has_replica));

	for (uint32_t v = 0; v < m->nservices; v++) {
		const struct service *sv = &m->services[v];

		if (is_needed[v] && !is_edited[v])
			list_providers(m, sv, ret);
		for (uint32_t i = 0; i < sv->nshards && (is_needed[v] || is_edited[v]); i++) {
			const uint32_t shard = sv->first_shard + i;

			if (is_needed[v] || is_shard_edited(d, side, shard))
				ARRAY_EACH(at, shard_places(m, shard), shard_size(m, shard))
					has_replica[*at] = true;
		}
	}
	for (domain_id at = 1; at < m->ndomains; at++)
		if (has_replica[at])
			places_around(d->files[side].analysis, NULL, at, ret);
	place_list_unique(ret);
}

/* ---- the same failure in both ---- */

/* Returns whether both files have the level of a place. */
static bool has_common_level(const struct diff *d, enum diff_side side, place_id p)
{
	const struct file_level level = {side, place_level(diff_model(d, side), p)};

	return level.level == LEVEL_SHARED || diff_level_in(d, !side, level);
}

/* Returns the same place in the other file, or NO_MATCH if its failure isn't compared. */
static place_id same_place(const struct diff *d, enum diff_side side, place_id p)
{
	const place_id other = d->places[side][p];

	return other != NO_MATCH && has_common_level(d, !side, other) ? other : NO_MATCH;
}

/* Returns the domain of the other file that has taken in what was inside `p`, or NO_MATCH. */
static place_id find_heir(const struct diff *d, enum diff_side side, place_id p)
{
	const struct model *m = diff_model(d, side);

	if (p >= m->ndomains)
		return NO_MATCH;
	const uint8_t level = diff_level_in(d, !side, (struct file_level){side, m->domains[p].level});

	for (domain_id inner = p + 1; inner < m->domains[p].end; inner++) {
		if (d->places[side][inner] == NO_MATCH)
			continue;
		const domain_id heir = domain_at_level(diff_model(d, !side), d->places[side][inner], level);

		return heir == NO_DOMAIN ? NO_MATCH : heir;
	}
	return NO_MATCH;
}

/* Returns the place of the new file that stands for a failure, or NO_MATCH if it is gone. */
static place_id find_main_place(const struct diff *d, enum diff_side side, place_id p)
{
	if (same_place(d, side, p) != NO_MATCH)
		return side == DIFF_NEW ? p : same_place(d, side, p);
	const place_id heir = find_heir(d, side, p);

	if (side == DIFF_OLD)
		return heir;
	const place_id main = heir == NO_MATCH ? NO_MATCH : find_main_place(d, DIFF_OLD, heir);

	return main == NO_MATCH ? p : main;
}

static bool is_comparable(const struct diff *d, enum diff_side side, place_id p)
{
	const struct model *m = diff_model(d, side);

	return has_common_level(d, side, p) && !place_is_hidden(m, p) &&
	       (p >= m->ndomains || !domain_is_unknown(m, p));
}

static void add_failure_parts(const struct diff *d, enum diff_side side, place_id p,
                              failure_parts *ret)
{
	const struct model *new = diff_model(d, DIFF_NEW);
	const place_id main = find_main_place(d, side, p);

	if (main == NO_MATCH) {
		vec_push(ret, (struct failure_part){new->ndomains + new->nshared + p, side, p});
		return;
	}
	vec_push(ret, (struct failure_part){main, side, p});
	vec_push(ret, (struct failure_part){main, DIFF_NEW, main});
	if (same_place(d, DIFF_NEW, main) != NO_MATCH)
		vec_push(ret, (struct failure_part){main, DIFF_OLD, same_place(d, DIFF_NEW, main)});
}

static int by_failure(const void *a, const void *b)
{
	const struct failure_part *x = a, *y = b;

	return order_by(ORDER(x->failure, y->failure),
	                order_by(ORDER(x->side, y->side), ORDER(x->place, y->place)));
}

void diff_list_changed_failures(struct diff *d, failure_parts *ret)
{
	size_t n = 0;

	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		CLEANUP(vec_release) place_list places = {0};

		list_places_on_side(d, side, &places);
		VEC_EACH(p, &places)
			if (is_comparable(d, side, *p))
				add_failure_parts(d, side, *p, ret);
	}
	vec_sort(ret, by_failure);
	VEC_EACH(part, ret)
		if (!n || by_failure(&ret->at[n - 1], part))
			ret->at[n++] = *part;
	ret->len = n;
}
