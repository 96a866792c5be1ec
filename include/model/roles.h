/* roles - what a replica does in its shard: vote, acknowledge writes, hold data, or lead */
#ifndef MODEL_ROLES_H
#define MODEL_ROLES_H

#include <stdbool.h>
#include <stdint.h>

/* A follower votes and has data, but can never lead, even if it is up and in sync. */
enum role {
	ROLE_VOTER, ROLE_FOLLOWER, ROLE_WITNESS, ROLE_ARBITER, ROLE_LEARNER, ROLE_STANDBY, ROLE_BACKUP,
	ROLES
};

/* What each role can do: see the table in docs/concepts.md. */
struct role_info {
	const char *name;
	bool votes, acknowledges, holds_data;
	bool holds_live_copy; /* holds data and is not a backup */
	bool leads;
};
extern const struct role_info role_info[ROLES];

/* The roles of members for which nobody sets one. */
struct default_roles {
	uint8_t *in_order; /* the last one repeats */
	uint32_t n;        /* 0: all are voters */
	/* members in another domain of this level than the first voter have the role `remote`; or 0 */
	uint8_t outside, remote;
};

#endif
