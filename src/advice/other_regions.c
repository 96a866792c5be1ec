/* other_regions - finds out what a fix asks of other regions, and keeps their standbys out of it */
#include "advice/adviser_p.h"

#include "model/level_names.h"

domain_id home_region_of(const struct model *m, uint32_t shard)
{
	const domain_id home = domain_at_level(m, place_of_first_voter(m, shard), level_of_regions(m));

	return home == NO_DOMAIN ? ROOT : home;
}

bool asks_for_other_region(const struct model *m, const struct fault *fault)
{
	if (!fault->level || fault->level > level_of_regions(m))
		return false;
	if (fault->requirement == NO_REQUIREMENT)
		return fault->ailment == AILMENT_LAYOUT;
	const struct survive_requirement *r = &m->services[fault->service].survive[fault->requirement];

	return r->targets[TARGET_WRITES] && !r->by_hand_within;
}

/*
 * Returns whether commits or elections can wait for a member. A product that chooses the roles can
 * give a vote to any standby.
 */
static bool may_get_vote(const struct semantics *sem, uint8_t role)
{
	if (sem->quorums.ack_rule == ACK_LEADER && !semantics_need_majority(sem))
		return false;
	return role_info[role].votes || (role == ROLE_STANDBY && semantics_choose_roles(sem));
}

static uint32_t count_votes_outside(const struct model *m, uint32_t shard, domain_id region)
{
	uint32_t n = 0;

	for (uint32_t i = 0; i < shard_size(m, shard); i++)
		n += may_get_vote(shard_semantics(m, shard), shard_roles(m, shard)[i]) &&
		     !domain_contains(m, region, shard_places(m, shard)[i]);
	return n;
}

/* Counts the members in a region that lead, or can be promoted. */
static uint32_t count_candidates_in(const struct model *m, uint32_t shard, domain_id region)
{
	uint32_t n = 0;

	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		const uint8_t role = shard_roles(m, shard)[i];

		n += (role == ROLE_VOTER || role == ROLE_STANDBY) &&
		     domain_contains(m, region, shard_places(m, shard)[i]);
	}
	return n;
}

bool stretches_service(const struct model *before, const struct model *after, uint32_t service,
                       bool gets_failover)
{
	const struct service *old = &before->services[service], *sv = &after->services[service];

	if (!level_of_regions(before) || (!sv->sem.min_fragments && !semantics_need_majority(&sv->sem)))
		return false;
	work_count(WORK_ITEM, sv->nshards);
	for (uint32_t i = 0; i < MIN(old->nshards, sv->nshards); i++) {
		const uint32_t was = old->first_shard + i, is = sv->first_shard + i;
		const domain_id home = home_region_of(before, was);

		if (count_votes_outside(after, is, home) > count_votes_outside(before, was, home) ||
		    (gets_failover && count_candidates_in(after, is, home) < 2))
			return true;
	}
	return false;
}

static bool is_asynchronous(const struct model *m, uint32_t shard, uint32_t replica)
{
	const uint8_t role = shard_roles(m, shard)[replica];

	return role == ROLE_STANDBY ||
	       (role == ROLE_VOTER && !may_get_vote(shard_semantics(m, shard), role));
}

bool draft_spare_distant_replicas(const struct model *m, uint32_t service, uint8_t role,
                                  struct advice_draft *draft)
{
	const uint32_t shard = m->services[service].first_shard;
	const domain_id home = home_region_of(m, shard);
	const size_t offered = draft->edits.len;

	if (m->services[service].nshards != 1)
		return false;
	VEC_KEEP(edit, &draft->edits, domain_contains(m, home, edit->to));
	const size_t nearby = draft->edits.len;

	for (uint32_t i = 0; i < shard_size(m, shard); i++) {
		const domain_id place = shard_places(m, shard)[i];

		if (is_asynchronous(m, shard, i) && !domain_contains(m, home, place))
			vec_push(&draft->edits, (struct replica_edit){shard, i, place, place, role});
	}
	return draft->edits.len > nearby || nearby < offered;
}

int count_lead_of_region(const struct model *m, uint32_t coordinator, uint32_t service)
{
	const uint32_t shard = m->services[coordinator].first_shard;
	const domain_id home = home_region_of(m, m->services[service].first_shard);
	int lead = 0;

	for (uint32_t i = 0; i < shard_size(m, shard); i++)
		if (role_info[shard_roles(m, shard)[i]].votes)
			lead += domain_contains(m, home, shard_places(m, shard)[i]) ? 1 : -1;
	return lead;
}
