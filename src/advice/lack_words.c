/* lack_words - names what a service lacks if neither edits nor new domains help it */
#include "advice/adviser_p.h"

#include "model/level_names.h"
#include "model/shard.h"
#include "model/supplies.h"
#include "output/words/phrases.h"

/* Returns what a service calls a quorum in its own cluster that can't lose a member, or NULL. */
static const char *find_small_quorum(const struct model *m, const struct service *sv)
{
	ARRAY_EACH(need, sv->needs, sv->nneeds) {
		const struct service *quorum = &m->services[need->service];
		const uint32_t size = quorum->quorum_name ? shard_size(m, quorum->first_shard) : 0;

		if (size && size < 3 && size < shard_size(m, sv->first_shard))
			return quorum->quorum_name;
	}
	return NULL;
}

/* Returns whether one domain of a level has half of a service's own votes, or more. */
static bool has_crowded_votes(const struct model *m, const struct service *sv, uint8_t level)
{
	const uint32_t votes = service_own_votes(m, sv);

	if (votes == NO_SERVICE || !level || level == LEVEL_SHARED)
		return false;
	const uint32_t shard = m->services[votes].first_shard;
	const domain_id *places = shard_places(m, shard);

	ARRAY_EACH(one, places, shard_size(m, shard)) {
		int lead = 0;

		for (uint32_t i = 0; i < shard_size(m, shard); i++)
			if (role_info[shard_roles(m, shard)[i]].votes)
				lead += domain_at_level(m, places[i], level) == domain_at_level(m, *one, level) ?
				            1 :
				            -1;
		if (lead >= 0)
			return true;
	}
	return false;
}

bool is_bound_to_region(const struct model *m, const struct service *sv, uint8_t level)
{
	if (!level || level > level_of_regions(m))
		return false;
	return sv->regional || sv->default_roles.outside || offers_of(sv)->is_in_one_region;
}

static void add_lack_of_room(struct strbuf *sb, const struct model *m, uint32_t service,
                             const struct fault *fault)
{
	if (fault_is_apart(fault))
		sb_add_phrase(sb, m, "{kinds %u} for {service %u} that {service %u} doesn't use",
		              fault->apart.level, service, fault->apart.other);
	else if (fault->level == LEVEL_SHARED &&
	         site_has_power_plan(m, *shard_places(m, m->services[service].first_shard)))
		sb_add_phrase(
			sb, m,
			"one more power feed for {service %u} in 'shared', or two feeds for each machine ('paired_with')",
			service);
	else if (fault->level == LEVEL_SHARED)
		sb_add_phrase(sb, m, "machines for {service %u} that have no shared domain in common",
		              service);
	else if (!fault->level || offers_of(&m->services[service])->never_moves)
		sb_add_phrase(sb, m, "a system for {service %u} that allows another layout", service);
	else
		sb_add_phrase(sb, m, "more {kinds %u} that {service %u} can use", fault->level, service);
}

static void add_lack_of_system(struct strbuf *sb, const struct model *m, uint32_t service,
                               const struct fault *fault)
{
	const struct service *sv = &m->services[service];
	const bool waits_for_person = sv->sem.failover == FAILOVER_MANUAL ||
	                              sv->sem.failover == FAILOVER_OPERATOR;
	const bool is_bound = is_bound_to_region(m, sv, fault->level);

	if (fault->ailment == AILMENT_RESTART)
		sb_add_phrase(sb, m, "a setting with which {service %u} writes to its disk sooner",
		              service);
	else if (is_bound && service_is_deployed_by_region(sv))
		sb_add_phrase(sb, m, "a second {service %u} in another {kind %u}, with failover by DNS",
		              service, fault->level);
	else if (service_only_adds_backups(sv) && !sv->regional)
		sb_add_phrase(sb, m, "a replicated system for {service %u}, such as sync-standby or raft",
		              service);
	else if (sv->sem.copies.all == 1 && fault->ailment != AILMENT_PAUSE)
		sb_add_phrase(sb, m, "more than one copy of the data of {service %u}", service);
	else if (fault->ailment == AILMENT_LOSS && is_bound)
		sb_add_phrase(sb, m,
		              "a system for {service %u} that writes to several {kinds %u} synchronously",
		              service, fault->level);
	else if (fault->ailment == AILMENT_LOSS && sv->sem.quorums.ack_rule == ACK_LEADER)
		sb_add_phrase(sb, m, "synchronous replication for {service %u}", service);
	else if (fault->ailment == AILMENT_PAUSE)
		sb_add_phrase(sb, m, "a faster failover for {service %u}", service);
	else if (is_bound)
		sb_add_phrase(sb, m,
		              "a system for {service %u} that fails over between {kinds %u} automatically",
		              service, fault->level);
	else if (fault->ailment == AILMENT_OUTAGE && has_crowded_votes(m, sv, fault->level))
		sb_add_phrase(
			sb, m,
			"votes for {service %u} of which no {kind %u} has half; 'NodeWeight: 0' takes "
			"a node's vote, and the witness only votes beside an even number",
			service, fault->level);
	else if (fault->ailment == AILMENT_OUTAGE && waits_for_person)
		sb_add_phrase(sb, m, "automatic failover for {service %u}", service);
	else if (fault->ailment == AILMENT_OUTAGE && find_small_quorum(m, sv))
		sb_add_phrase(sb, m, "three %s for {service %u}, in different places",
		              find_small_quorum(m, sv), service);
	else if (fault->level == LEVEL_SHARED || !fault->level)
		add_lack_of_room(sb, m, service, fault);
	else
		sb_add_phrase(
			sb, m,
			"more {kinds %u} for {service %u}, or a system that can lose more of its replicas",
			fault->level, service);
}

static void add_lack(struct strbuf *sb, const struct model *m, uint32_t service,
                     const struct fault *fault)
{
	if (m->services[service].outside)
		sb_add_phrase(sb, m, "a second provider for {service %u}, or a way to work without it",
		              service);
	else if (offers_of(&m->services[service])->places_by_tokens &&
	         fault->ailment != AILMENT_PAUSE && fault->ailment != AILMENT_RESTART)
		sb_add_phrase(
			sb, m,
			"other racks or nodes for {service %u}, whose tokens place its shards, so that "
			"none can move alone",
			service);
	else if (fault->ailment == AILMENT_LAYOUT)
		add_lack_of_room(sb, m, service, fault);
	else if (service != fault->service && service_has_local_need(&m->services[fault->service]) &&
	         !service_only_adds_backups(&m->services[service]))
		sb_add_phrase(sb, m, "a working replica of {service %u} beside each one of {service %u}",
		              service, fault->service);
	else
		add_lack_of_system(sb, m, service, fault);
}

const char *describe_lack(struct adviser *adviser, uint32_t service, const struct fault *fault)
{
	return TEXT(adviser->results, add_lack, adviser->m, service, fault);
}
