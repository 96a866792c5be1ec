/* unknown_locations - raises the unknowns about `unknown` domains, and about skipped levels */
#include "loader/unknowns_p.h"
#include "base/prose.h"
#include "loader/loader_p.h"
#include "model/level_names.h"
#include "model/names.h"
#include "model/short_branches.h"
#include "model/unknowns.h"

struct unknown location_of_domains(struct model *m, const domain_id *domains, size_t n)
{
	return (struct unknown){
		.interpretation = INTERPRET_LOCATION,
		.is_plausible = true,
		.service = NO_SERVICE,
		.machines = arena_copy(&m->arena, domains, n * sizeof(*domains)),
		.nmachines = (uint32_t)n,
		.location.level = m->domains[*domains].level,
		.pos = m->domains[*domains].pos,
	};
}

/*
 * Returns "n1 and n2": the machines with replicas in some sorted siblings. A replica on such a
 * domain itself has no name.
 */
static const char *name_used_machines(struct loader *l, const domain_id *domains, size_t n)
{
	enum { MACHINES_NAMED = 4 };
	const struct model *m = l->builder.model;
	const uint8_t level = m->domains[*domains].level;
	CLEANUP(table_release) struct table seen = {0};
	CLEANUP(vec_release) VEC(const char *) names = {0};

	VEC_EACH(place, &l->builder.replicas) {
		if (*place < *domains || *place >= m->domains[domains[n - 1]].end ||
		    !domain_is_unknown(m, domain_at_level(m, *place, level)))
			continue;
		if (m->domains[*place].level == level)
			return "some replicas";
		if (table_find_or_add(&seen, hash_mix(*place), (uint32_t)names.len) == names.len)
			vec_push(&names, place_name(m, *place));
	}
	if (!names.len)
		return "some replicas";
	return TEXT(&l->arena, sb_add_names, names.at, MACHINES_NAMED, names.len);
}

/* Adds that some siblings can be any other domain of their level, inside their known parent. */
static void add_unknown_location(struct loader *l, const domain_id *domains, size_t n)
{
	struct model *m = l->builder.model;
	struct unknown u = location_of_domains(m, domains, n);
	const char *level = level_label(m, u.location.level);

	u.id = arena_printf(&m->arena, "unknown-%s", level);
	u.text = arena_printf(&m->arena, "the %s of %s is unknown", level,
	                      name_used_machines(l, domains, n));
	u.fix = l->imported_levels.n ?
	            "fill in their locations in a table that the topology's 'from' lists" :
	            "add their locations to the topology, or import them with --topology";
	vec_push(&l->unknowns, u);
}

/* Adds that the hidden parents of some siblings can be one domain. */
static void add_skipped_level(struct loader *l, const domain_list *hidden)
{
	struct model *m = l->builder.model;
	struct unknown u = location_of_domains(m, hidden->at, hidden->len);
	const char *level = level_label(m, u.location.level);
	const char *apart = TEXT(&l->arena, sb_add_level_written_out, m, hidden);
	const char *as_places = TEXT(&l->arena, sb_add_spelling_as_places, m, hidden);

	u.location.is_skipped_level = true;
	u.id = arena_printf(&m->arena, "skipped-%s", level);
	u.text = TEXT(&m->arena, sb_add_skipped_level, m, hidden);
	u.worse = arena_printf(&m->arena, "they share one %s", level_noun(level));
	u.fix = arena_printf(&m->arena, "confirm that they share no %s, then write '%s'%s%s",
	                     level_noun(level), apart, *as_places ? "; " : "", as_places);
	vec_push(&l->unknowns, u);
}

static void add_levels_skipped_in(struct loader *l, domain_id parent)
{
	const struct model *m = l->builder.model;
	CLEANUP(vec_release) domain_list hidden = {0};

	for (uint8_t level = m->domains[parent].level + 1; level < m->nlevels; level++) {
		list_hidden_parents(m, parent, level, &hidden);
		if (!hidden.len)
			return;
		if (domain_is_unknown(m, parent))
			add_unknown_location(l, hidden.at, hidden.len);
		else if (hidden.len > 1)
			add_skipped_level(l, &hidden);
	}
}

void add_unknown_locations(struct loader *l)
{
	const struct model *m = l->builder.model;

	for (domain_id d = ROOT; d < m->ndomains && !l->errors.count; d++) {
		if (m->domains[d].is_hidden)
			continue;
		if (domain_is_unknown(m, d))
			add_unknown_location(l, &d, 1);
		add_levels_skipped_in(l, d);
	}
}
