/*
 * wide_replicas - decides what a replica that is listed on a zone or a region fails with
 *
 * Such a replica counts as up until its whole domain is down. A managed one is on none of the
 * machines there, so its zone outlives them. Any other replica is on one machine, and the file
 * doesn't say which: that is an unknown.
 */
#include "loader/inference/inference_p.h"
#include "loader/system/service_facts_p.h"
#include "loader/system/system_p.h"
#include "model/level_names.h"
#include "model/names.h"

/* ---- managed replicas ---- */

static bool is_above_zones(const struct model *m, domain_id d)
{
	return m->domains[d].level < level_of_system(m, "region") || is_region_with_zones(m, d);
}

/* A region still fails with all of its zones. */
static void mark_zones_in(struct model *m, domain_id d)
{
	if (!domain_has_children(m, d) || domain_is_machine_or_part(m, d))
		return;
	if (!is_above_zones(m, d)) {
		m->domains[d].has_managed = true;
		return;
	}
	for (domain_id child = d + 1; child < m->domains[d].end; child = m->domains[child].end)
		mark_zones_in(m, child);
}

static void mark_managed_zones(struct builder *b, const struct service *s)
{
	CLEANUP(table_release) struct table seen = {0};
	const size_t end = end_of_replicas_read(b, s);

	for (size_t i = b->first_replica.at[s->first_shard]; i < end; i++)
		if (table_find_or_add(&seen, b->replicas.at[i], (uint32_t)i) == i)
			mark_zones_in(b->model, b->replicas.at[i]);
}

/* ---- other replicas ---- */

static domain_id first_leaf(const struct model *m, domain_id d)
{
	while (domain_has_children(m, d))
		d++;
	return d;
}

/* Returns whether a domain can stay up while one of its machines is down. */
static bool outlives_machine(const struct model *m, domain_id d)
{
	const domain_id leaf = first_leaf(m, d);

	if (leaf + 1 < m->domains[d].end || domain_is_bare(m, leaf))
		return true;
	for (; d < leaf; d++)
		if (!domain_goes_down_with_children(m, d))
			return true;
	return false;
}

/* Returns the first domain with a replica and with several places for it, or NO_DOMAIN. */
static domain_id find_wide_replica(const struct builder *b, const struct service *s)
{
	const struct model *m = b->model;

	for (uint32_t shard = s->first_shard; shard < s->first_shard + s->nshards; shard++) {
		const struct listed_members listed = listed_members_of(b, shard);

		for (uint32_t i = 0; i < listed.n; i++) {
			const domain_id d = listed.places[i];

			if (outlives_machine(m, d) && listed.roles[i] != ROLE_BACKUP &&
			    !domain_is_machine_or_part(m, d))
				return d;
		}
	}
	return NO_DOMAIN;
}

static const char *word_way_to_settle(struct model *m, domain_id wide)
{
	if (!domain_has_children(m, wide))
		return arena_printf(&m->arena, "list the machines of %s, and put its replicas on them",
		                    place_name(m, wide));
	return arena_printf(&m->arena, "list where it runs, such as %s instead of %s",
	                    place_name(m, first_leaf(m, wide)), place_name(m, wide));
}

static void add_unknown_place(struct loader *l, const struct service *s, domain_id wide)
{
	struct model *m = l->builder.model;

	vec_push(&l->unknowns,
	         (struct unknown){
				 .id = PLACEMENT_UNKNOWN,
				 .interpretation = INTERPRET_PLACE,
				 .is_plausible = true,
				 .text = arena_printf(&m->arena, "the file doesn't say where %s runs in its %s",
	                                  str_text(m->strings, s->name), place_level_name(m, wide)),
				 .fix = word_way_to_settle(m, wide),
				 .service = (uint32_t)(s - l->services.at),
				 .pos = s->pos,
			 });
}

/* A guess can move to any zone of its region. */
static void mark_possible_zones(const struct builder *b, const struct service *s)
{
	ARRAY_EACH(first, b->first_replica.at + s->first_shard, s->regional ? s->nshards : 0)
		mark_zones_in(b->model, b->model->domains[b->replicas.at[*first]].parent);
}

void settle_wide_replicas(struct loader *l)
{
	if (l->errors.count || is_at(l, EVENT_STOP))
		return;
	VEC_EACH(s, &l->services)
		if (s->regional && s->nshards && is_managed(l, s->implied ? &l->services.at[s->owner] : s))
			mark_managed_zones(&l->builder, s);
	VEC_EACH(s, &l->services) {
		const bool is_ours = !s->regional && !s->outside && !s->implied;

		if (!is_ours || has_imported_shards(l, s))
			continue;
		const domain_id wide = find_wide_replica(&l->builder, s);

		if (wide != NO_DOMAIN)
			add_unknown_place(l, s, wide);
	}
	VEC_EACH(u, &l->unknowns)
		if (unknown_guesses_zones(u))
			mark_possible_zones(&l->builder, &l->services.at[u->service]);
}
