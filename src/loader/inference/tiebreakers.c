/*
 * tiebreakers - doubts an automatic failover whose deciding vote the file doesn't name
 *
 * A standby can't tell a dead primary from a broken link. So if only one side may write, a side
 * without a majority needs a witness or a coordinator to take over, or to go on.
 */
#include <string.h>

#include "loader/inference/inference_p.h"
#include "loader/system/service_facts_p.h"
#include "loader/system/system_p.h"
#include "model/level_names.h"
#include "model/names.h"

static bool is_coordinator(const struct model *m, const struct need *need)
{
	if (need->mode == NEED_FREEZE || need->mode == NEED_READ_ONLY)
		return true;
	return (need->mode == NEED_PASS || need->mode == NEED_DOWN) &&
	       semantics_need_majority(&m->services[need->service].sem);
}

static bool has_coordinator(const struct model *m, const struct service *s)
{
	ARRAY_EACH(need, s->needs, s->nneeds)
		if (is_coordinator(m, need))
			return true;
	return false;
}

/* Lets a service count the votes of its listed members. Returns false if it needs no change. */
static bool count_listed_votes(struct semantics *sem)
{
	if (!semantics_promote_automatically(sem) || sem->fencing == FENCING_NONE || sem->has_witness)
		return false;
	sem->has_witness = true;
	sem->fencing = FENCING_QUORUM;
	return true;
}

static bool is_primary_with_standbys(const struct loader *l, const struct service *s)
{
	const struct embedded *builtin = builtin_of_service(l, s);

	if (builtin && !strcmp(builtin->name, "mysql-semisync"))
		return true;
	return semantics_have_manager(&s->sem) && !is_managed(l, s);
}

static void doubt_tiebreaker(struct loader *l, uint32_t service)
{
	struct model *m = l->builder.model;
	const struct service *s = &m->services[service];
	const char *name = str_text(m->strings, s->name);
	struct changed_semantics other = service_changeable_semantics(s);
	bool lacks_vote = count_listed_votes(&other.sem);

	other.by_roles = arena_copy(&m->arena, s->by_roles, s->nby_roles * sizeof(*s->by_roles));
	ARRAY_EACH(by_roles, other.by_roles, other.nby_roles)
		lacks_vote |= count_listed_votes(&by_roles->sem);
	if (!lacks_vote)
		return;
	vec_push(
		&l->unknowns,
		(struct unknown){
			.id = arena_printf(&m->arena, "%s" UNKNOWN_TIEBREAKER, name),
			.text = arena_printf(&m->arena,
	                             "%s fails over by itself, but the file names no tiebreaker", name),
			.worse = "only its listed members vote",
			.fix =
				"list its witness as '{at: DOMAIN, role: witness}', or its coordinator in 'needs'; "
				"for power fencing, use the system pacemaker or drbd",
			.interpretation = INTERPRET_VALUE,
			.is_plausible = true,
			.service = service,
			.value.otherwise = arena_copy(&m->arena, &other, sizeof(other)),
			.pos = s->pos,
		});
}

/* Returns the region that has all replicas of a service, or ROOT. */
static domain_id find_only_region(const struct builder *b, const struct service *s)
{
	const size_t first = b->first_replica.at[s->first_shard];
	const domain_id region = domain_at_level(b->model, b->replicas.at[first],
	                                         level_of_regions(b->model));

	for (size_t i = first; i < end_of_replicas_read(b, s); i++)
		if (region == NO_DOMAIN || !domain_contains(b->model, region, b->replicas.at[i]))
			return ROOT;
	return region;
}

void doubt_control_plane(struct loader *l, const struct service *s, struct unknown *u)
{
	struct model *m = l->builder.model;
	const domain_id around = find_only_region(&l->builder, s);
	CLEANUP(vec_release) domain_list pair = {0};

	ARRAY_EACH(need, s->needs, s->nneeds) {
		const struct service *needed = &l->services.at[need->service];

		if (need->mode == NEED_FREEZE && (needed->outside || is_managed(l, needed)))
			return;
	}
	for (uint32_t level = m->nlevels; level && pair.len != 2; level--) {
		vec_clear(&pair);
		for (domain_id d = around + 1; d < m->domains[around].end && pair.len <= 2; d++)
			if (m->domains[d].level == level)
				vec_push(&pair, d);
	}
	if (pair.len != 2)
		return;
	u->machines = ARENA_COPY(&m->arena, &pair);
	u->need.members = u->nmachines = 2; /* either domain may have the majority */
	u->is_plausible = true;
	u->worse = arena_printf(&m->arena, "they run only in %s and %s", place_name(m, pair.at[0]),
	                        place_name(m, pair.at[1]));
	u->fix = arena_printf(
		&m->arena, "%s; if a provider runs them, give that service the system external", u->fix);
}

void doubt_missing_tiebreakers(struct loader *l)
{
	const struct model *m = l->builder.model;

	if (l->errors.count || is_at(l, EVENT_STOP))
		return;
	VEC_EACH(s, &l->services)
		if (!s->implied && s->nshards && is_primary_with_standbys(l, s) && !has_coordinator(m, s))
			doubt_tiebreaker(l, (uint32_t)(s - l->services.at));
}
