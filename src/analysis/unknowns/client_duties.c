/* client_duties - decides whether a result assumes that clients reconnect, or are rerouted */
#include "analysis/unknowns/answer_basis.h"

#include "analysis/survive/survive.h"
#include "base/table.h"

/* Nobody knows the leader of a managed service on a region, so any missing member counts. */
static bool has_failed_over(const struct state *s, const struct service *sv)
{
	const struct model *m = engine_model(state_engine(s));

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct outcome *o = state_outcome(s, shard);
		const bool knows_leader = sv->sem.has_leader && o->leader != NO_PEER;

		if (outcome_is_running(o) &&
		    (knows_leader ? o->leader != 0 : o->live < shard_size(m, shard)))
			return true;
	}
	return false;
}

/* Returns whether a shard runs on without any of the members in some domain of a level. */
static bool has_left_domain(const struct state *s, uint32_t shard, uint8_t level)
{
	const struct model *m = engine_model(state_engine(s));
	CLEANUP(table_release) struct table with_survivor = {0};

	if (!outcome_is_running(state_outcome(s, shard)))
		return false;
	ARRAY_EACH(place, shard_places(m, shard), shard_size(m, shard))
		if (!state_gone(s, *place))
			table_find_or_add(&with_survivor, domain_at_level(m, *place, level), 0);
	ARRAY_EACH(place, shard_places(m, shard), shard_size(m, shard))
		if (shard_roles(m, shard)[place - shard_places(m, shard)] == ROLE_VOTER &&
		    table_first(&with_survivor, domain_at_level(m, *place, level)) == TABLE_END)
			return true;
	return false;
}

static bool has_rerouted_clients(const struct state *s, const struct service *sv, uint8_t level)
{
	for (uint32_t i = 0; i < sv->nshards; i++)
		if (has_left_domain(s, sv->first_shard + i, level))
			return has_failed_over(s, sv);
	return false;
}

/* Returns whether a failure can take all members that a shard has in one domain of a level. */
static bool can_empty_domain(const struct model *m, uint32_t shard, uint8_t level,
                             const struct survive_term *failure)
{
	CLEANUP(table_release) struct table parts = {0};
	CLEANUP(free_pointer) uint32_t *nparts = xcalloc(m->ndomains, sizeof(*nparts));
	const domain_id *places = shard_places(m, shard);

	if (failure->level <= level || failure->level == LEVEL_SHARED)
		return true;
	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		const domain_id part = domain_at_level(m, places[i], failure->level);

		if (part != NO_DOMAIN && shard_roles(m, shard)[i] == ROLE_VOTER &&
		    table_find_or_add(&parts, part, i) == i)
			nparts[domain_at_level(m, part, level)]++;
	}
	ARRAY_EACH(n, nparts, m->ndomains)
		if (*n && *n <= failure->count)
			return true;
	return false;
}

static bool must_reroute_clients(const struct model *m, const struct service *sv, uint8_t level)
{
	ARRAY_EACH(requirement, sv->survive, sv->nsurvive)
		SURVIVE_TERMS_EACH(term, requirement)
			if ((requirement->targets[TARGET_WRITES] || sv->rto.set) &&
			    (sv->nshards > 1 || can_empty_domain(m, sv->first_shard, level, term)))
				return true;
	return false;
}

bool unknown_concerns_clients(const struct model *m, const struct state *s, const struct unknown *u)
{
	if (unknown_row(u)->mention != MENTION_AFTER_FAILOVER || u->is_assumed)
		return false;
	const struct service *sv = &m->services[u->service];

	if (u->routing_level)
		return s ? has_rerouted_clients(s, sv, u->routing_level) :
		           must_reroute_clients(m, sv, u->routing_level);
	return s ? has_failed_over(s, sv) : shard_copies(m, sv->first_shard) > 1;
}
