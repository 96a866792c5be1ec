/*
 * spread - counts the replicas of a shard that share a domain, and compares the numbers with
 * `spread` requirements
 *
 * Replicas of all roles except backup count. Replicas above a level are in none of its domains.
 */
#ifndef ANALYSIS_SPREAD_H
#define ANALYSIS_SPREAD_H

#include "analysis/analysis.h"

/* Returns whether a replica counts for `spread` requirements. */
static inline bool spread_counts_replica(const struct placement_class *f, uint16_t replica)
{
	return f->roles[replica] != ROLE_BACKUP;
}

/*
 * Returns whether a replica is in a domain of a level. `unit` is the domain, as in
 * domain_member_ref.at: its first replica, or a row of `coverage`.
 */
bool spread_is_in_domain(const struct placement_class *f, uint8_t level, uint16_t unit,
                         uint16_t replica);

/* Replicas in the domains of a level. */
struct domain_load {
	uint32_t most;     /* replicas in the domain with the most */
	uint32_t distinct; /* domains with replicas */
	uint16_t at;       /* the domain with the most replicas, as in domain_member_ref.at */
};
/* Counts the replicas in each domain of a level or LEVEL_SHARED. All is 0 if no domain has any. */
struct domain_load spread_fullest_domain(const struct placement_class *f, uint8_t level);
/* Returns how many replicas exceed the limit of `most` in each domain of the level. */
uint32_t spread_excess(const struct placement_class *f, uint8_t level, uint32_t most);

/* Returns how many replicas may share a domain. Not for `at least` requirements. */
uint32_t spread_allowed(const struct placement_class *f, const struct service *sv,
                        const struct spread_requirement *requirement);
/* Returns whether the shards of a class meet a `spread` requirement of their service `sv`. */
bool spread_holds(const struct placement_class *f, const struct service *sv,
                  const struct spread_requirement *requirement);
/* For a limit that holds: returns the learner without whose exemption it wouldn't, or f->n. */
uint16_t spread_exempt_learner(const struct placement_class *f, const struct service *sv,
                               const struct spread_requirement *requirement);
/*
 * Returns how many members or copies a limit has to fit into the `domains` of a level, wherever
 * they are put. That leaves out a learner that can be exempt.
 */
uint32_t spread_count_limited(const struct placement_class *f, uint8_t level, uint32_t domains);
/* Like spread_allowed(), for the copies of a class that has fewer of them than machines. */
uint32_t spread_allowed_copies(const struct placement_class *f,
                               const struct spread_requirement *requirement);
/*
 * For a class that misses a requirement: sets ret[replica] for the replicas in domains with too
 * many. For `at least`, these are all domains with several.
 */
void spread_mark_crowded(const struct placement_class *f, const struct service *sv,
                         const struct spread_requirement *requirement, bool *ret);

#endif
