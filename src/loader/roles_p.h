/* roles - reads the roles of replicas, also in the words of a product */
#ifndef LOADER_ROLES_P_H
#define LOADER_ROLES_P_H

#include "loader/loader_p.h"

/*
 * Placeholders for roles until the service's system is known. ROLE_UNSET means that the file sets
 * none, and ROLE_UNSET + 1 + i stands for loader.role_words[i]. Both count as voters meanwhile.
 */
#define ROLE_UNSET ROLES
#define MAX_ROLE_WORDS (UINT8_MAX - ROLE_UNSET - 1)

/* Where a role's name moves a member in its list: to the front (leader), nowhere, or to the end. */
enum role_order { ROLE_LEADS, ROLE_IN_PLACE, ROLE_FOLLOWS, ROLE_BACKS_UP };

/* A product's own name for a role, such as "primary". */
struct role_word { const char *text; enum role_order order; };
/* Where the file uses role_words[word], to report it if the system doesn't know that word. */
struct role_use { uint8_t word; struct src_pos pos; };

/* Returns the role with this name. If there is none, reports an error and returns ROLE_VOTER. */
enum role find_role(struct loader *l, struct scalar s);
/*
 * Returns the enum role of a replica, or a placeholder (see ROLE_UNSET) if `s` has no text or a
 * name that only the system may know.
 */
uint8_t read_role(struct loader *l, struct scalar s);
/* Returns whether a word is a role, or a word such as "primary" that every system shares. */
bool is_role_word(const char *word);
/* Returns what a word such as "primary" says about the order of members. */
enum role_order role_order(const char *word);
/* The same for the role of a replica that has been read. */
enum role_order order_of_role(const struct loader *l, uint8_t role);
/*
 * Moves members that are called a primary to the front, and secondaries to the end. `places` can be
 * NULL.
 */
void order_by_role(const struct loader *l, uint8_t *roles, domain_id *places, size_t n);
/*
 * Returns whether there is a voter. Without `lead`, a follower is enough: it votes but can't lead.
 * Placeholders (see ROLE_UNSET) count as voters.
 */
bool has_voter(const uint8_t *roles, size_t n, bool lead);

#define HINT_SYNC_STANDBY \
	"for a synchronous standby, write 'system: sync-standby' instead, or postgres-sync for PostgreSQL"

#endif
