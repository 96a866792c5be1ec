/* partial_solution - finds the requirements of a shard that moves can still meet */
#include <string.h>

#include "advice/moves/suggest_p.h"

/* ---- the requirements that can still be met ---- */

/*
 * Adds one requirement after the other, and keeps it if some placement meets all of them so far.
 * First come the targets of `survive`: data, then writes, then reads. Then comes `spread`, which is
 * weakened as far as necessary, and then `apart_from`.
 */

struct partial {
	const struct shard_problem *p;
	struct service *service; /* with the requirements that can be met so far */
	uint32_t *kept; /* [survive] index in service->survive, or UINT32_MAX if it can't be met */
};

/* Adds one target of a requirement if it can be met. */
static void add_target(struct partial *p, uint32_t requirement, enum target target)
{
	const struct survive_requirement *required = &p->p->service->survive[requirement];
	struct service *sv = p->service;
	bool is_new = p->kept[requirement] == UINT32_MAX;
	struct survive_requirement *added = &sv->survive[is_new ? sv->nsurvive : p->kept[requirement]];

	if (!required->targets[target])
		return;
	if (is_new) {
		*added = *required;
		memset(added->targets, 0, sizeof(added->targets));
		sv->nsurvive++;
	}
	added->targets[target] = true;
	if (can_meet_requirements(p->p, p->service, NULL)) {
		p->kept[requirement] = (uint32_t)(added - sv->survive);
		return;
	}
	added->targets[target] = false;
	sv->nsurvive -= is_new;
}

/* ---- spread ---- */

static bool try_spread(struct partial *p, struct spread_requirement requirement)
{
	p->service->spread[p->service->nspread++] = requirement;
	if (can_meet_requirements(p->p, p->service, NULL))
		return true;
	p->service->nspread--;
	return false;
}

/*
 * Limits the replicas in a domain to `count`, or to the lowest possible number. Returns whether
 * `count` is possible.
 */
static bool spread_at_most(struct partial *p, uint8_t level, uint32_t count)
{
	struct spread_requirement requirement = {
		.level = level, .kind = SPREAD_AT_MOST, .count = count};

	while (requirement.count < p->p->n && !try_spread(p, requirement))
		requirement.count++;
	return requirement.count == count;
}

static bool add_spread(struct partial *p, const struct spread_requirement *required)
{
	struct spread_requirement requirement = *required;

	if (requirement.kind == SPREAD_AT_MOST)
		return spread_at_most(p, requirement.level, requirement.count);
	while (!try_spread(p, requirement)) {
		if (requirement.kind == SPREAD_EVEN)
			spread_at_most(p, requirement.level, 1);
		if (requirement.kind == SPREAD_EVEN || --requirement.count < 2)
			return false;
	}
	return requirement.count == required->count;
}

static bool add_apart(struct partial *p)
{
	p->service->napart = p->p->service->napart;
	if (!can_meet_requirements(p->p, p->service, NULL))
		p->service->napart = 0;
	return p->service->napart > 0;
}

static const enum target target_priority[TARGETS] = {TARGET_DATA, TARGET_WRITES, TARGET_READS};

/*
 * Returns a copy of a service without its requirements. It has room for all of them, and for a
 * `spread` in the place of each term of `survive`.
 */
static struct service *without_requirements(const struct service *all, struct arena *arena)
{
	struct service *sv = arena_alloc(arena, sizeof(*sv));
	uint32_t nterms = 0;

	ARRAY_EACH(requirement, all->survive, all->nsurvive)
		SURVIVE_TERMS_EACH(term, requirement)
			nterms++;
	*sv = *all;
	sv->nspread = sv->nsurvive = sv->napart = 0;
	sv->survive = arena_alloc(arena, (all->nsurvive + 1) * sizeof(*sv->survive));
	sv->spread = arena_alloc(arena, (all->nspread + nterms + 1) * sizeof(*sv->spread));
	return sv;
}

static void miss_all_requirements(const struct service *all, struct requirement_list *missed)
{
	ARRAY_EACH(requirement, all->spread, all->nspread)
		missed->spread[missed->nspread++] = requirement;
	ARRAY_EACH(requirement, all->survive, all->nsurvive)
		missed->survive[missed->nsurvive++] = requirement;
}

/* Returns whether the reduced service has all targets of the `survive` requirement `i`. */
static bool is_kept_whole(const struct partial *p, const struct service *reduced,
                          const struct service *all, uint32_t i)
{
	return p->kept[i] != UINT32_MAX && !memcmp(reduced->survive[p->kept[i]].targets,
	                                           all->survive[i].targets, sizeof(bool[TARGETS]));
}

void find_partial_solution(const struct shard_problem *q, struct arena *arena,
                           struct infeasibility *ret)
{
	const struct service *all = q->service;
	struct service *sv = without_requirements(all, arena);
	struct partial p = {q, sv, arena_alloc(arena, all->nsurvive * sizeof(*p.kept) + 1)};
	struct requirement_list *missed = &ret->missed;

	missed->spread = arena_alloc(arena, (all->nspread + 1) * sizeof(struct spread_requirement *));
	missed->survive = arena_alloc(arena,
	                              (all->nsurvive + 1) * sizeof(struct survive_requirement *));
	missed->apart = q->broken.apart;
	missed->napart = q->broken.napart;
	memset(p.kept, 0xff, all->nsurvive * sizeof(*p.kept));
	if (!can_meet_requirements(q, sv, NULL)) {
		ret->too_few_destinations = !work_ended(q->topology->analysis->work_limit);
		ret->reduced_service = ret->too_few_destinations ? sv : NULL;
		miss_all_requirements(all, missed);
		return;
	}
	ret->reduced_service = sv;
	for (unsigned t = 0; t < TARGETS; t++)
		for (uint32_t i = 0; i < all->nsurvive; i++)
			add_target(&p, i, target_priority[t]);
	ARRAY_EACH(requirement, all->spread, all->nspread)
		if (!add_spread(&p, requirement))
			missed->spread[missed->nspread++] = requirement;
	if (missed->napart && add_apart(&p))
		missed->napart = 0;
	for (uint32_t i = 0; i < all->nsurvive; i++) {
		if (is_kept_whole(&p, sv, all, i))
			continue;
		missed->survive[missed->nsurvive++] = &all->survive[i];
		/* the failure should at least affect as few replicas as possible */
		SURVIVE_TERMS_EACH(term, &all->survive[i])
			spread_at_most(&p, term->level, 1);
	}
}

/* ---- fewer free machines than failed replicas ---- */

/* Voters with data are most important, then other replicas with data, then other voters. */
static int role_importance(uint8_t role)
{
	return 4 * (role_info[role].votes && role_info[role].holds_live_copy) +
	       2 * role_info[role].holds_live_copy + role_info[role].votes;
}

/* Returns how many destinations of a level without a replica each domain contains, to be freed. */
static uint32_t *count_free_destinations(const struct shard_problem *p, uint8_t level)
{
	const struct model *m = &p->topology->model;
	uint32_t *nfree = xcalloc(m->ndomains, sizeof(*nfree));

	for (domain_id d = 1; d < m->ndomains; d++)
		nfree[d] = is_destination(p->destinations, d, level);
	ARRAY_EACH(place, p->places, p->n)
		nfree[*place] = 0;
	for (domain_id d = m->ndomains; d-- > 1;)
		nfree[m->domains[d].parent] += nfree[d];
	return nfree;
}

/* Returns whether a destination of the level can take several replicas. */
static bool has_wide_destination(const struct shard_problem *p, uint8_t level)
{
	for (domain_id d = 1; d < p->topology->model.ndomains; d++)
		if (is_destination(p->destinations, d, level) &&
		    domain_has_children(&p->topology->model, d))
			return true;
	return false;
}

/* Less important replicas stay first, and then those that are farther from a free destination. */
static int compare_stays(const void *a, const void *b)
{
	const struct failed_replica *x = a, *y = b;

	if (x->importance != y->importance)
		return ORDER(x->importance, y->importance);
	return order_by(ORDER(x->closeness, y->closeness), ORDER(y->replica, x->replica));
}

static bool has_failed(const struct shard_problem *p, uint16_t replica)
{
	return p->topology->gone[p->places[replica]] & GONE_LOST;
}

/* Appends the failed replicas that move to a level. Returns how many of them have room there. */
static uint32_t list_failed_of_level(const struct shard_problem *p, uint8_t level,
                                     failed_replicas *ret)
{
	const struct domain *all = p->topology->model.domains;
	CLEANUP(free_pointer) uint32_t *nfree = count_free_destinations(p, level);

	for (uint16_t i = 0; i < p->n; i++) {
		domain_id around = p->places[i];

		if (p->levels[i] != level || !has_failed(p, i))
			continue;
		while (around != ROOT && !nfree[around])
			around = all[around].parent;
		vec_push(ret, (struct failed_replica){i, role_importance(p->roles[i]), all[around].level});
	}
	return has_wide_destination(p, level) ? p->n : nfree[ROOT];
}

uint32_t list_failed_replicas(const struct shard_problem *p, failed_replicas *ret)
{
	bool is_listed[MAX_LEVELS + 1] = {false};
	uint32_t room = 0;

	for (uint16_t i = 0; i < p->n; i++) {
		if (is_listed[p->levels[i]] || !has_failed(p, i))
			continue;
		is_listed[p->levels[i]] = true;
		room += list_failed_of_level(p, p->levels[i], ret);
	}
	vec_sort(ret, compare_stays);
	return room;
}
