/* new_failover - finds out whether a draft automates a failover, and who could decide on it */
#include "advice/adviser_p.h"

#include "model/unknowns.h"

bool is_promoted_by_hand(const struct model *m, const struct service *sv)
{
	uint32_t voters = 0;

	if (!sv->sem.has_leader || !sv->nshards)
		return false;
	ARRAY_EACH(role, shard_roles(m, sv->first_shard), shard_size(m, sv->first_shard))
		voters += *role == ROLE_VOTER;
	return service_only_adds_backups(sv) || semantics_replace_leader_by_hand(&sv->sem) ||
	       (sv->sem.failover == FAILOVER_MANUAL && voters == 1);
}

static bool has_coordinator(const struct model *m, uint32_t service)
{
	UNKNOWNS_EACH(u, m, service)
		if (unknown_is_missing_need(u))
			return true;
	ARRAY_EACH(need, m->services[service].needs, m->services[service].nneeds)
		if (need->mode == NEED_FREEZE || need->mode == NEED_READ_ONLY)
			return true;
	return false;
}

/* Returns whether each domain of a level has less than half of the members other than backups. */
static bool keeps_majority(const struct model *m, uint32_t shard, uint8_t level)
{
	CLEANUP(free_pointer) uint32_t *inside = xcalloc(m->ndomains, sizeof(*inside));
	uint32_t all = 0, most = 0;

	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		const domain_id place = shard_places(m, shard)[i];
		const domain_id around = domain_at_level(m, place, level);
		const domain_id d = around == NO_DOMAIN ? place : around;

		if (shard_roles(m, shard)[i] == ROLE_BACKUP)
			continue;
		all++;
		inside[d]++;
		most = MAX(most, inside[d]);
	}
	return 2 * most < all;
}

static bool takes_arbiter(const struct service *sv)
{
	return offers_of(sv)->has_tiebreaker && offers_of(sv)->tiebreaker == ROLE_ARBITER;
}

/*
 * Returns whether new settings, or a second server beside a lone one, bring an automatic failover.
 */
static bool gets_failover(const struct model *before, const struct model *after, uint32_t service,
                          const struct advice_draft *draft)
{
	const struct service *old = &before->services[service], *sv = &after->services[service];

	/* a provider has a witness of its own */
	if (!sv->sem.has_leader || !sv->nshards || sv->regional || is_promoted_by_hand(after, sv))
		return false;
	if (draft->settings.len && is_promoted_by_hand(before, old))
		return true;
	return takes_arbiter(sv) && shard_has_one_server(before, old->first_shard) &&
	       !shard_has_one_server(after, sv->first_shard);
}

struct new_failover describe_new_failover(const struct model *before, const struct model *after,
                                          uint32_t service, const struct advice_draft *draft)
{
	const struct service *sv = &after->services[service];

	if (!gets_failover(before, after, service, draft))
		return (struct new_failover){0};
	struct new_failover failover = {
		.exists = true,
		.has_coordinator = has_coordinator(after, service) && !takes_arbiter(sv),
		.takes_arbiter = takes_arbiter(sv),
	};

	for (uint8_t level = 1; level <= after->nlevels; level++)
		failover.keeps_majority[level] = keeps_majority(after, sv->first_shard, level);
	return failover;
}

struct new_coordinator describe_new_coordinator(const struct model *after, uint32_t service,
                                                const struct advice_draft *draft)
{
	const struct service *sv = &after->services[service];
	const struct model_change change = change_of_draft(draft);
	const struct need *last = NULL; /* draft_further_need() appends it */

	if (!draft_sets_key(draft, service, "needs"))
		return (struct new_coordinator){0};
	for (uint32_t i = 0; i < service_count_listed_needs(sv); i++)
		if (!after->services[service_listed_need(sv, i)->service].implied)
			last = service_listed_need(sv, i);
	if (!last)
		return (struct new_coordinator){0};
	const bool is_added = model_change_count_new_services(&change);
	const int lead = count_lead_of_region(after, last->service, service);

	return (struct new_coordinator){true, last->service, last->mode, is_added || lead <= 0,
	                                is_added && lead < DOMAINS_FOR_MAJORITY};
}
