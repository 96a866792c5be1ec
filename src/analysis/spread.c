/* spread - counts the replicas of a shard that share a domain */
#include "analysis/analysis_p.h"
#include "analysis/spread.h"

enum { DOMAINS_FOR_MIGRATION = 3 };

bool spread_is_in_domain(const struct placement_class *f, uint8_t level, uint16_t unit,
                         uint16_t replica)
{
	if (level == LEVEL_SHARED)
		return f->coverage[(size_t)unit * f->n + replica];
	return placement_class_first_in_domain(f, level, replica) == unit;
}

/* Writes the number of replicas in each domain, [domain_refs()]. */
static void count_replicas_by_domain(const struct placement_class *f, uint8_t level, uint16_t *ret)
{
	memset(ret, 0, domain_refs(f, level) * sizeof(*ret));
	for (uint16_t i = 0; i < f->n; i++) {
		if (!spread_counts_replica(f, i))
			continue;
		if (level == LEVEL_SHARED)
			for (uint16_t u = 0; u < f->nshared; u++)
				ret[u] = (uint16_t)(ret[u] + spread_is_in_domain(f, level, u, i));
		else if (placement_class_first_in_domain(f, level, i) != IN_NO_DOMAIN)
			ret[placement_class_first_in_domain(f, level, i)]++;
	}
}

struct domain_load spread_fullest_domain(const struct placement_class *f, uint8_t level)
{
	struct domain_load c = {0};
	uint16_t replicas[domain_refs(f, level) + 1];

	count_replicas_by_domain(f, level, replicas);
	for (uint16_t u = 0; u < domain_refs(f, level); u++) {
		c.distinct += replicas[u] > 0;
		if (replicas[u] <= c.most)
			continue;
		c.most = replicas[u];
		c.at = u;
	}
	return c;
}

uint32_t spread_excess(const struct placement_class *f, uint8_t level, uint32_t most)
{
	uint32_t surplus = 0;
	uint16_t replicas[domain_refs(f, level) + 1];

	count_replicas_by_domain(f, level, replicas);
	ARRAY_EACH(n, replicas, domain_refs(f, level))
		surplus += *n > most ? *n - most : 0;
	return surplus;
}

uint32_t spread_allowed(const struct placement_class *f, const struct service *sv,
                        const struct spread_requirement *requirement)
{
	return requirement->kind == SPREAD_EVEN ? f->even[requirement - sv->spread] :
	                                          requirement->count;
}

/*
 * Returns whether only one learner exceeds a limit, beside a voter that it may be replacing. The
 * voters must be in three domains or more, so that a majority doesn't need the learner's.
 */
static bool is_migration(const struct placement_class *f, uint8_t level, uint32_t most)
{
	const uint16_t crowded = spread_fullest_domain(f, level).at;
	bool has_voter[domain_refs(f, level) + 1], has_learner = false;
	uint32_t domains = 0;

	if (!memchr(f->roles, ROLE_LEARNER, f->n) || spread_excess(f, level, most) != 1)
		return false;
	memset(has_voter, 0, sizeof(has_voter));
	for (uint16_t i = 0; i < f->n; i++) {
		has_learner |= f->roles[i] == ROLE_LEARNER && spread_is_in_domain(f, level, crowded, i);
		for (uint16_t u = 0; role_info[f->roles[i]].votes && u < domain_refs(f, level); u++)
			has_voter[u] |= spread_is_in_domain(f, level, u, i);
	}
	ARRAY_EACH(votes, has_voter, domain_refs(f, level))
		domains += *votes;
	return has_learner && has_voter[crowded] && domains >= DOMAINS_FOR_MIGRATION;
}

uint32_t spread_count_limited(const struct placement_class *f, uint8_t level, uint32_t domains)
{
	uint32_t n = 0, voters = 0;
	bool has_learner = false;

	if (f->copies)
		return f->copies;
	for (uint16_t i = 0; i < f->n; i++) {
		if (!spread_counts_replica(f, i) ||
		    placement_class_first_in_domain(f, level, i) == IN_NO_DOMAIN)
			continue;
		n++;
		voters += role_info[f->roles[i]].votes;
		has_learner |= f->roles[i] == ROLE_LEARNER;
	}
	return n - (has_learner && MIN(voters, domains) >= DOMAINS_FOR_MIGRATION);
}

bool spread_holds(const struct placement_class *f, const struct service *sv,
                  const struct spread_requirement *requirement)
{
	const struct domain_load c = spread_fullest_domain(f, requirement->level);

	if (requirement->kind == SPREAD_AT_LEAST)
		return c.distinct >= requirement->count;
	const uint32_t most = spread_allowed(f, sv, requirement);

	return c.most <= most || (c.most == most + 1 && is_migration(f, requirement->level, most));
}

uint16_t spread_exempt_learner(const struct placement_class *f, const struct service *sv,
                               const struct spread_requirement *requirement)
{
	const struct domain_load c = spread_fullest_domain(f, requirement->level);

	if (c.most <= spread_allowed(f, sv, requirement))
		return f->n;
	for (uint16_t i = 0; i < f->n; i++)
		if (f->roles[i] == ROLE_LEARNER && spread_is_in_domain(f, requirement->level, c.at, i))
			return i;
	return f->n;
}

uint32_t spread_allowed_copies(const struct placement_class *f,
                               const struct spread_requirement *requirement)
{
	const uint32_t domains = spread_fullest_domain(f, requirement->level).distinct;

	if (requirement->kind != SPREAD_EVEN)
		return requirement->count;
	return domains ? (f->copies + domains - 1) / domains : f->copies;
}

void spread_mark_crowded(const struct placement_class *f, const struct service *sv,
                         const struct spread_requirement *requirement, bool *ret)
{
	const uint8_t level = requirement->level;
	const uint32_t most = requirement->kind == SPREAD_AT_LEAST ? 1 :
	                                                             spread_allowed(f, sv, requirement);
	uint16_t replicas[domain_refs(f, level) + 1];

	count_replicas_by_domain(f, level, replicas);
	for (uint16_t u = 0; u < domain_refs(f, level); u++)
		for (uint16_t i = 0; replicas[u] > most && i < f->n; i++)
			ret[i] |= spread_counts_replica(f, i) && spread_is_in_domain(f, level, u, i);
}
