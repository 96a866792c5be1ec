/*
 * members - changes the members of shards: the result of `add` and `remove`.
 *
 * Domains, services and shards keep their numbers. Only the replicas of the changed shards differ.
 */
#ifndef MODEL_MEMBERS_H
#define MODEL_MEMBERS_H

#include "model/actions.h"
#include "model/ids.h"
#include "model/roles.h"

/*
 * A replica of a changed shard. `was` is its previous index, or NEW_MEMBER if it was added.
 *
 * A *filled* member is a replica that its system has moved to another machine in a repair. It
 * already has the data, and acts in a role that can differ from the listed one. Its `was` comes
 * from member_as_filled(), and `home` is its machine before the first such move.
 */
struct listed_member { domain_id place; uint8_t role; uint16_t was; domain_id home; };
typedef VEC(struct listed_member) member_list;
#define NEW_MEMBER UINT16_MAX
#define RESTORED_MEMBER (NEW_MEMBER - 1) /* new, by `restore ... on` */
#define LAST_FILLED_MEMBER (NEW_MEMBER - 2)
/* Returns `was` for a filled member that acts in `role`, which is ROLES if it was removed. */
static inline uint16_t member_as_filled(unsigned role)
{
	return (uint16_t)(LAST_FILLED_MEMBER - role);
}
/* Returns whether a member has no previous index: it was added or filled. */
static inline bool member_is_new(const struct listed_member *m)
{
	return m->was >= LAST_FILLED_MEMBER - ROLES;
}
static inline bool member_is_filled(const struct listed_member *m)
{
	return member_is_new(m) && m->was <= LAST_FILLED_MEMBER;
}
/* Returns the role that a filled member acts in. */
static inline uint8_t member_filled_role(const struct listed_member *m)
{
	return (uint8_t)(LAST_FILLED_MEMBER - m->was);
}

/* Replaces the contents of `ret` with the current members of a shard. */
void members_of_shard(const struct model *m, uint32_t shard, member_list *ret);

enum member_change {
	MEMBERS_CHANGED,
	MEMBERS_SAME,     /* already a member with that role */
	MEMBERS_NONE,     /* there is no such member */
	MEMBERS_FULL,     /* more than MAX_REPLICAS members */
	MEMBERS_LEADERLESS, /* no remaining member could lead */
};
/*
 * Applies an `add` or `remove` action. New members are appended. If the domain has a member
 * already, that one gets the new role. `remove` removes all members inside the domain. A `restore`
 * keeps only backups and new members. The list only changes if the result is MEMBERS_CHANGED.
 */
enum member_change members_change(const struct model *m, const struct action *a,
                                  member_list *members);

/* Returns whether a `restore ... on` has replaced the members. */
bool members_are_restored(const member_list *members);

/* The new members of a shard. */
struct new_members { uint32_t shard; member_list members; };

/*
 * Returns a copy of `m` with these members. `changed` is sorted by shard. The copy shares all other
 * data with `m`, so free it first, with model_free_members().
 */
struct model *model_with_members(const struct model *m, const struct new_members *changed,
                                 size_t n);
/*
 * Returns such a copy with the same members, but its own array of services. The caller may change
 * the services, and replace the other arrays.
 */
struct model *model_with_own_services(const struct model *m);
/* Frees such a copy, but not what it shares with the original. `m` can be NULL. */
void model_free_members(struct model *m);

#endif
