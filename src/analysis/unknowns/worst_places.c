/* worst_places - puts replicas whose place the file leaves open where a failure hurts most */
#include "analysis/unknowns/trials_p.h"

#include "model/id_lists.h"
#include "model/level_names.h"
#include "model/roles.h"
#include "model/service.h"
#include "model/shard.h"
#include "model/topology.h"

enum { SAFE, DOWN_ALREADY, TAKEN };

static void mark_taken_place(const struct model *m, place_id place, uint8_t mark, uint8_t *danger)
{
	uint32_t n;
	const domain_id *tops = place_domains(m, &place, &n);

	ARRAY_EACH(top, tops, n)
		for (domain_id d = *top; d < m->domains[*top].end; d++)
			danger[d] = mark;
}

static void mark_taken(const struct model *m, const struct step *step, uint8_t mark,
                       uint8_t *danger)
{
	ARRAY_EACH(a, step->actions, step->nactions) {
		if (a->verb == VERB_CUT)
			mark_taken_place(m, a->other, mark, danger);
		else if (!action_takes_down(a))
			continue;
		mark_taken_place(m, a->place, mark, danger);
	}
}

uint8_t *find_danger(const struct aim *aim)
{
	const struct model *m = engine_model(state_engine(aim->state));
	uint8_t *danger = xcalloc(m->ndomains, sizeof(*danger));

	for (domain_id d = 1; d < m->ndomains; d++)
		danger[d] = state_gone(aim->state, d) ? DOWN_ALREADY : SAFE;
	if (!aim->step)
		return danger;
	CLEANUP(vec_release) read_actions actions = {0};
	const struct step whole = step_with_lost_supplies(aim->state, aim->step, &actions);

	mark_taken(m, &whole, TAKEN, danger);
	return danger;
}

static uint8_t danger_of(const uint8_t *danger, domain_id d)
{
	return danger ? danger[d] : SAFE;
}

/* ---- replicas that can be on any machine in their domain ---- */

/* Returns [ndomains]: the first of the leaves in each domain that are in most danger. */
static domain_id *find_worst_leaves(const struct model *m, const uint8_t *danger)
{
	domain_id *worst = xcalloc(m->ndomains, sizeof(*worst));

	for (domain_id d = m->ndomains; d-- > 1;) {
		domain_id *of_parent = &worst[m->domains[d].parent];

		if (!domain_has_children(m, d))
			worst[d] = d;
		if (*of_parent == ROOT || danger_of(danger, worst[d]) >= danger_of(danger, *of_parent))
			*of_parent = worst[d];
	}
	return worst;
}

/* Returns a domain inside `outer` that has another replica, or else `outer`. */
static domain_id find_neighbor(const struct model *m, uint32_t shard, domain_id outer)
{
	ARRAY_EACH(other, shard_places(m, shard), shard_size(m, shard))
		if (*other != outer && domain_contains(m, outer, *other))
			return *other;
	return outer;
}

/* Without a danger nearby, a replica joins another one, so that one failure takes both. */
static void place_on_machines(struct model *m, const struct service *sv, const uint8_t *danger)
{
	CLEANUP(free_pointer) domain_id *worst = find_worst_leaves(m, danger);

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++)
		ARRAY_EACH(place, m->replicas + m->first_replica[shard], shard_size(m, shard)) {
			if (!domain_has_children(m, *place) || domain_is_machine_or_part(m, *place))
				continue;
			if (danger_of(danger, worst[*place]) == SAFE)
				*place = find_neighbor(m, shard, *place);
			*place = worst[*place];
		}
}

/* ---- replicas that can be in any zone of their region ---- */

/* Returns the zone of a region that is in most danger, of those that aren't `used`. */
static domain_id find_worst_zone(const struct model *m, domain_id region, const domain_id *used,
                                 uint32_t nused, const uint8_t *danger)
{
	domain_id worst = NO_DOMAIN;

	for (domain_id d = region + 1; d < m->domains[region].end; d = m->domains[d].end)
		if (!ids_have(used, nused, d) &&
		    (worst == NO_DOMAIN || danger_of(danger, d) > danger_of(danger, worst)))
			worst = d;
	return worst;
}

/*
 * The members that the provider places come first in each shard. Those that are on the region,
 * because it has too few zones, join the first one if they `may_share` a zone.
 */
static void place_in_zones(struct model *m, const struct service *sv, uint8_t level,
                           const uint8_t *danger, bool may_share)
{
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		domain_id *places = m->replicas + m->first_replica[shard];
		const domain_id region = m->domains[places[0]].parent;

		for (uint32_t i = 0; i < shard_size(m, shard); i++) {
			if (m->domains[places[0]].level != level || !domain_contains(m, region, places[i]) ||
			    m->domains[places[i]].level > level || shard_roles(m, shard)[i] != ROLE_VOTER)
				break;
			const domain_id zone = find_worst_zone(m, region, places, i, danger);

			if (zone != NO_DOMAIN || may_share)
				places[i] = zone == NO_DOMAIN ? places[0] : zone;
		}
	}
}

static void place_in_one_zone(struct model *m, const struct service *sv, uint8_t level,
                              const uint8_t *danger)
{
	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		domain_id *places = m->replicas + m->first_replica[shard];
		const domain_id region = domain_at_level(m, places[0], level - 1u);

		if (region == NO_DOMAIN || !domain_has_children(m, region))
			continue;
		const domain_id zone = find_worst_zone(m, region, places, 0, danger);

		for (uint32_t i = 0; i < shard_size(m, shard); i++)
			if (domain_contains(m, region, places[i]) && shard_roles(m, shard)[i] == ROLE_VOTER)
				places[i] = zone;
	}
}

void place_at_worst(struct model *m, const struct unknown *u, const uint8_t *danger)
{
	if (u->place.is_zonal)
		place_in_one_zone(m, &m->services[u->service], u->place.zone_level, danger);
	else if (u->place.zone_level)
		place_in_zones(m, &m->services[u->service], u->place.zone_level, danger, true);
	else
		place_on_machines(m, &m->services[u->service], danger);
}

/* ---- zones that the loader has guessed ---- */

/* The zones that steps take first are in most danger. */
static uint8_t *find_danger_of_steps(const struct model *m, const struct step *steps, size_t n)
{
	uint8_t *danger = xcalloc(m->ndomains, sizeof(*danger));

	for (size_t i = n; i-- > 0;)
		mark_taken(m, &steps[i], (uint8_t)(UINT8_MAX - MIN(i, UINT8_MAX - TAKEN)), danger);
	return danger;
}

bool guess_zones_for_steps(struct model *m, const struct step *steps, size_t n)
{
	CLEANUP(free_pointer) uint8_t *danger = NULL;

	ARRAY_EACH(u, m->unknowns, m->nunknowns) {
		if (!unknown_guesses_zones(u))
			continue;
		if (!danger)
			danger = find_danger_of_steps(m, steps, n);
		place_in_zones(m, &m->services[u->service], u->place.zone_level, danger, false);
	}
	return danger;
}
