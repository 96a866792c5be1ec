/*
 * single_failures - lists the places that can fail, and says which are the same in both files
 *
 * Domains that are merged or split count as one failure, so that merging two is no gain, and
 * splitting one is no loss.
 */
#include "analysis/analysis_p.h"
#include "diff/diff_p.h"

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
static place_id find_successor_domain(const struct diff *d, enum diff_side side, place_id p)
{
	const struct model *m = diff_model(d, side);

	if (p >= m->ndomains)
		return NO_MATCH;
	const uint8_t level = diff_level_in(d, !side, (struct file_level){side, m->domains[p].level});

	for (domain_id inner = p + 1; inner < m->domains[p].end; inner++) {
		if (d->places[side][inner] == NO_MATCH)
			continue;
		const domain_id successor = domain_at_level(diff_model(d, !side), d->places[side][inner],
		                                            level);

		return successor == NO_DOMAIN ? NO_MATCH : successor;
	}
	return NO_MATCH;
}

/* Returns the place of the new file that stands for a failure, or NO_MATCH if it is gone. */
static place_id find_main_place(const struct diff *d, enum diff_side side, place_id p)
{
	if (same_place(d, side, p) != NO_MATCH)
		return side == DIFF_NEW ? p : same_place(d, side, p);
	const place_id successor = find_successor_domain(d, side, p);

	if (side == DIFF_OLD)
		return successor;
	const place_id main = successor == NO_MATCH ? NO_MATCH :
	                                              find_main_place(d, DIFF_OLD, successor);

	return main == NO_MATCH ? p : main;
}

/* ---- the failures of one file ---- */

static bool has_dependency_on(const struct service *sv, uint32_t needed)
{
	ARRAY_EACH(need, sv->needs, sv->nneeds)
		if (need->service == needed)
			return true;
	return false;
}

/* Marks the services of a side that another one needs directly, and only there. */
static void mark_new_dependencies(const struct diff *d, enum diff_side side, bool *ret)
{
	for (uint32_t v = 0; v < diff_model(d, DIFF_NEW)->nservices; v++) {
		const struct service *sv = d->is_compared[v] ? diff_service_on(d, side, v) : NULL;

		for (uint32_t i = 0; sv && i < sv->nneeds; i++)
			ret[sv->needs[i].service] |= !has_dependency_on(
				diff_service_on(d, !side, v), d->services[side][sv->needs[i].service]);
	}
}

struct harm_row diff_row_of_place(const struct diff *d, enum diff_side side, place_id p)
{
	const struct model *new = diff_model(d, DIFF_NEW);
	const struct file_level own = {side, place_level(diff_model(d, side), p)};
	struct harm_row row = {.place = p, .side = (uint8_t)side};

	if (!has_common_level(d, side, p))
		return row;
	row.level = own.level == LEVEL_SHARED ? own.level : diff_level_in(d, DIFF_NEW, own);
	row.failure = find_main_place(d, side, p);
	if (row.failure == NO_MATCH)
		row.failure = new->ndomains + new->nshared + p;
	return row;
}

void diff_list_single_failures(const struct diff *d, enum diff_side side, const struct analysis *a,
                               const struct state *s, harm_rows *ret)
{
	CLEANUP(free_pointer) bool *is_new = xcalloc(a->model->nservices, sizeof(*is_new));
	CLEANUP(vec_release) place_list places = {0};
	CLEANUP(vec_release) service_list services = {0};
	size_t n;
	const uint32_t *followed = state_followed(s, &n);

	mark_new_dependencies(d, side, is_new);
	ARRAY_EACH(service, followed, n) {
		vec_push(&services, *service);
		/* nobody can place a provider better, so a service may get one of its own */
		if (a->model->services[*service].outside && !is_new[*service])
			vec_push(ret, diff_row_of_place(d, side, a->model->services[*service].outside));
	}
	VEC_EACH(row, ret)
		row->level = LEVEL_PROVIDER;
	places_around_services(a, NULL, &services, &places);
	VEC_EACH(p, &places)
		vec_push(ret, diff_row_of_place(d, side, *p));
	VEC_KEEP(row, ret, row->level);
}
