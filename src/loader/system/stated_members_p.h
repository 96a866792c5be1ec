/*
 * stated_members - compares the members of the current service with what the file says about them
 *
 * A *site* is a domain of the widest level that separates the members of a shard. Call these
 * functions when the roles are complete.
 */
#ifndef LOADER_SYSTEM_STATED_MEMBERS_P_H
#define LOADER_SYSTEM_STATED_MEMBERS_P_H

#include "loader/system/system_p.h"

/* Learners count as standbys here: both follow without a vote, and a person can promote them. */
struct stated_members {
	bool is_replicated;      /* some shard has several members */
	bool has_standbys;       /* each such shard has a standby */
	uint8_t site_level;      /* of the first shard; 0 if its members are in one place */
	uint32_t voters;         /* the most that a shard has */
	bool lists_standby;      /* the file has chosen a standby, by its role or with `remote` */
	bool has_voting_standby; /* the system has made a voter of a member with `role: standby` */
};

struct stated_members describe_stated_members(const struct loader *l,
                                              const struct service_draft *draft);
/* Returns whether each shard reaches a quorum without one of the sites after its first. */
bool quorum_spares_a_site(const struct system_use *u, const struct expr *quorum);
/*
 * Makes standbys of the voters outside the first one's site. Does nothing if the file says that one
 * of them is active, or counts on them in a quorum.
 */
void make_other_sites_passive(const struct system_use *u, const struct service_draft *draft);
/*
 * Returns the role that the file gives to a member without data, if the system has made it a voter.
 * Then sets *ret_roles to the list of roles in which such members are witnesses. Otherwise NULL.
 */
const char *find_full_witness(struct loader *l, const struct service_draft *draft,
                              uint32_t *ret_roles);

#endif
