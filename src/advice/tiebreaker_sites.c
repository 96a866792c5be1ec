/*
 * tiebreaker_sites - finds the sites that only break ties between others
 *
 * Such a site is usually an office or one small cloud machine. Sites with only witnesses never get
 * data. These have a full member of a coordinator, such as ZooKeeper, so they are a last resort.
 */
#include "advice/adviser_p.h"

/* Returns [nservices], to be freed: the quorums that only coordinate others. */
static bool *find_coordinators(const struct model *m)
{
	bool *is_coordinator = xcalloc(m->nservices + 1ul, sizeof(*is_coordinator));

	ARRAY_EACH(sv, m->services, m->nservices) {
		is_coordinator[sv - m->services] |= sv->purpose == PURPOSE_CONTROL || sv->quorum_name;
		ARRAY_EACH(need, sv->needs, sv->sem.min_fragments ? sv->nneeds : 0)
			is_coordinator[need->service] |= m->services[need->service].nshards == 1 &&
			                                 semantics_need_majority(
												 &m->services[need->service].sem);
	}
	return is_coordinator;
}

enum { HAS_VOTE = 1, HAS_MORE = 2 };

/* Sets has[domain] for the domains of a level. A second member of a coordinator is more. */
static void survey_sites(const struct model *m, const bool *is_coordinator, uint8_t level,
                         uint8_t *has)
{
	CLEANUP(free_pointer) uint32_t *last_voter = xcalloc(m->ndomains, sizeof(*last_voter));

	work_count(WORK_ITEM, m->nreplicas);
	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		const bool coordinates = is_coordinator[model_service_of(m, shard)];

		for (uint32_t i = 0; i < shard_size(m, shard); i++) {
			const domain_id site = domain_at_level(m, shard_places(m, shard)[i], level);
			const bool only_votes = coordinates || !role_info[shard_roles(m, shard)[i]].holds_data;

			if (site == NO_DOMAIN)
				continue;
			has[site] |= only_votes && last_voter[site] != shard + 1 ? HAS_VOTE : HAS_MORE;
			last_voter[site] = shard + 1;
		}
	}
}

/* A site with a machine that is named like the service's own was meant to get its data. */
static bool has_machine_for_service(const struct machine_survey *survey, domain_id site)
{
	const struct service *sv = &survey->m->services[survey->service];

	for (domain_id d = site; d < survey->m->domains[site].end; d++)
		if (!survey->load[d] && survey->fit[d] == FIT_GOOD && survey->kinship[d] == KIN_ALIKE &&
		    survey->machines.is_machine[d] && (sv->has_may_use || survey->families.of[d]))
			return true;
	return false;
}

bool *find_tiebreaker_sites(struct adviser *adviser, uint32_t service, uint8_t level)
{
	const struct model *m = adviser->m;

	if (!level || level >= m->nlevels || !m->services[service].sem.min_fragments)
		return NULL;
	CLEANUP(free_pointer) bool *is_coordinator = find_coordinators(m);
	CLEANUP(free_pointer) uint8_t *has = xcalloc(m->ndomains, sizeof(*has));
	bool *is_inside = NULL;

	if (is_coordinator[service])
		return NULL;
	survey_sites(m, is_coordinator, level, has);
	for (domain_id d = 1; d < m->ndomains; d++) {
		if (has[d] != HAS_VOTE || has_machine_for_service(&room_for(adviser, service)->survey, d))
			continue;
		if (!is_inside)
			is_inside = xcalloc(m->ndomains, sizeof(*is_inside));
		memset(is_inside + d, true, m->domains[d].end - d);
	}
	return is_inside;
}

bool edits_put_data_in(const edit_list *edits, const bool *is_inside)
{
	VEC_EACH(edit, edits)
		if (is_inside && edit->to != NO_DOMAIN && is_inside[edit->to] &&
		    (edit->role == ROLES || role_info[edit->role].holds_data))
			return true;
	return false;
}
