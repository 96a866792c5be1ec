/* members - changes the members of shards */
#include "model/members.h"

#include <stdlib.h>
#include <string.h>

#include "base/bisect.h"
#include "base/mem.h"
#include "base/sort.h"
#include "base/table.h"
#include "model/build.h"
#include "model/delays.h"
#include "model/model_p.h"
#include "model/quorums.h"
#include "model/service.h"

void members_of_shard(const struct model *m, uint32_t shard, member_list *ret)
{
	vec_clear(ret);
	for (uint32_t i = 0; i < shard_size(m, shard); i++)
		vec_push(ret, (struct listed_member){shard_places(m, shard)[i], shard_roles(m, shard)[i],
		                                     (uint16_t)i, member_home(m, shard, i)});
}

/* ---- one change ---- */

bool has_possible_leader(const struct semantics *sem, const member_list *members)
{
	for (size_t i = 0; i < members->len; i++)
		if (members->at[i].role == ROLE_VOTER ||
		    (members->at[i].role == ROLE_FOLLOWER && !sem->has_leader))
			return true;
	return false;
}

uint8_t usual_role(const struct default_roles *usual, const member_list *members)
{
	uint32_t n[ROLES] = {0};

	for (size_t i = 0; i < members->len; i++)
		n[members->at[i].role]++;
	for (uint32_t i = 0; i < usual->n; i++)
		if (!n[usual->in_order[i]]--)
			return usual->in_order[i];
	return usual->n ? usual->in_order[usual->n - 1] : ROLE_VOTER;
}

static enum member_change add_member(const struct default_roles *usual, const struct action *a,
                                     member_list *members)
{
	uint8_t role = a->role == USUAL_ROLE ? ROLE_VOTER : a->role;

	for (size_t i = 0; i < members->len; i++) {
		if (members->at[i].place != a->place)
			continue;
		if (members->at[i].role == role)
			return MEMBERS_SAME;
		members->at[i].role = role;
		return MEMBERS_CHANGED;
	}
	if (members->len == MAX_REPLICAS)
		return MEMBERS_FULL;
	if (a->role == USUAL_ROLE)
		role = usual_role(usual, members);
	vec_push(members, (struct listed_member){a->place, role, NEW_MEMBER, a->place});
	return MEMBERS_CHANGED;
}

static enum member_change remove_members(const struct model *m, const struct action *a,
                                         member_list *members)
{
	size_t before = members->len;

	VEC_KEEP(member, members, !domain_contains(m, a->place, member->place));
	return members->len == before ? MEMBERS_NONE : MEMBERS_CHANGED;
}

static bool outlasts_restore(const struct listed_member *member)
{
	return member->role == ROLE_BACKUP || member_is_new(member);
}

bool members_are_restored(const member_list *members)
{
	VEC_EACH(member, members)
		if (member->was == RESTORED_MEMBER)
			return true;
	return false;
}

/* The new member can be beside a backup. */
static enum member_change add_restored_member(const struct action *a, member_list *members)
{
	VEC_EACH(member, members)
		if (member->was == RESTORED_MEMBER && member->place == a->place)
			return MEMBERS_SAME;
	if (members->len == MAX_REPLICAS)
		return MEMBERS_FULL;
	VEC_KEEP(member, members, outlasts_restore(member));
	vec_push(members, (struct listed_member){a->place, ROLE_VOTER, RESTORED_MEMBER, a->place});
	return MEMBERS_CHANGED;
}

enum member_change members_change(const struct model *m, const struct action *a,
                                  member_list *members)
{
	member_list then = {0};
	enum member_change change;

	if (action_restores_elsewhere(a))
		return add_restored_member(a, members);
	for (size_t i = 0; i < members->len; i++)
		vec_push(&then, members->at[i]);
	change = a->verb == VERB_ADD ? add_member(&m->services[a->service].default_roles, a, &then)
	                             : remove_members(m, a, &then);
	if (change == MEMBERS_CHANGED && !has_possible_leader(&m->services[a->service].sem, &then))
		change = MEMBERS_LEADERLESS;
	if (change == MEMBERS_CHANGED) {
		vec_free(members);
		memcpy(members, &then, sizeof(then));
	} else {
		vec_free(&then);
	}
	return change;
}

/* ---- the model ---- */

static void copy_rolesets(const struct model *m, const struct new_members *changed, size_t n,
                          struct model *ret)
{
	struct builder b = {.model = ret}; /* only for its lists of roles */
	uint8_t roles[MAX_REPLICAS];

	for (uint32_t i = 0; i < m->nrolesets; i++) {
		vec_push(&b.rolesets, m->rolesets[i]);
		table_add(&b.roleset_index, hash_bytes(m->rolesets[i].roles, m->rolesets[i].len), i);
	}
	for (size_t k = 0; k < n; k++) {
		const member_list *members = &changed[k].members;

		for (size_t i = 0; i < members->len; i++)
			roles[i] = members->at[i].role;
		ret->shards[changed[k].shard].roles = builder_roles(&b, roles, (uint32_t)members->len);
	}
	ret->rolesets = arena_copy(&ret->arena, b.rolesets.at, b.rolesets.len * sizeof(*b.rolesets.at));
	ret->nrolesets = (uint32_t)b.rolesets.len;
	vec_free(&b.rolesets);
	table_release(&b.roleset_index);
}

/*
 * Adds the semantics of changed shards with new combinations of roles, for quorums that depend on
 * them.
 */
static void add_semantics(struct model *m, const struct service *was, struct service *sv,
                          const struct new_members *changed, size_t n)
{
	CLEANUP(vec_release) VEC(struct roleset_semantics) all = {0};

	for (uint32_t i = 0; i < was->nby_roles; i++)
		vec_push(&all, was->by_roles[i]);
	for (size_t k = 0; k < n; k++) {
		uint32_t shard = changed[k].shard, roles = m->shards[shard].roles;
		bool known = shard - sv->first_shard >= sv->nshards;

		for (size_t i = 0; i < all.len && !known; i++)
			known = all.at[i].roles == roles;
		if (!known)
			vec_push(&all, (struct roleset_semantics){
				roles, semantics_with(m, was, m->rolesets[roles].roles,
				                      m->rolesets[roles].len, &m->arena)});
	}
	sort_stable(all.at, all.len, sizeof(*all.at), bisect_compare);
	sv->by_roles = arena_copy(&m->arena, all.at, all.len * sizeof(*all.at));
	sv->nby_roles = (uint32_t)all.len;
	sv->sem = *semantics_of_roles(sv, m->shards[sv->first_shard].roles);
}

static void copy_replicas(const struct model *m, const struct new_members *changed, size_t n,
                          struct model *ret)
{
	CLEANUP(vec_release) VEC(domain_id) replicas = {0};
	size_t k = 0;

	vec_reserve(&replicas, m->nreplicas + 1ul);
	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		bool other = k < n && changed[k].shard == shard;
		uint32_t len = other ? (uint32_t)changed[k].members.len : shard_size(m, shard);

		ret->first_replica[shard] = (uint32_t)replicas.len;
		for (uint32_t i = 0; i < len; i++)
			vec_push(&replicas, other ? changed[k].members.at[i].place : shard_places(m, shard)[i]);
		k += other;
	}
	ret->first_replica[m->nshards] = ret->nreplicas = (uint32_t)replicas.len;
	ret->replicas = arena_copy(&ret->arena, replicas.at, replicas.len * sizeof(*replicas.at));
}

static bool has_moved_replica(const struct new_members *changed, size_t n)
{
	for (size_t k = 0; k < n; k++)
		for (size_t i = 0; i < changed[k].members.len; i++)
			if (changed[k].members.at[i].home != changed[k].members.at[i].place)
				return true;
	return false;
}

/* Remembers where replicas were before their system moved them. */
static void copy_homes(const struct model *m, const struct new_members *changed, size_t n,
                       struct model *ret)
{
	ret->homes = NULL;
	if (!m->homes && !has_moved_replica(changed, n))
		return;
	ret->homes = arena_copy(&ret->arena, ret->replicas, ret->nreplicas * sizeof(*ret->homes));
	for (uint32_t shard = 0; shard < m->nshards && m->homes; shard++)
		for (uint32_t i = 0; i < shard_size(m, shard) && i < shard_size(ret, shard); i++)
			ret->homes[ret->first_replica[shard] + i] = member_home(m, shard, i);
	for (size_t k = 0; k < n; k++)
		for (size_t i = 0; i < changed[k].members.len; i++)
			ret->homes[ret->first_replica[changed[k].shard] + i] = changed[k].members.at[i].home;
}

/* Returns the time that a member keeps. An interval is no lag, and a lag is no interval. */
static duration kept_delay(const struct model *m, const struct own_delays *own,
                           const struct listed_member *member)
{
	if (own_delay(own, member->was) == USUAL_DELAY)
		return USUAL_DELAY;
	const bool was_backup = shard_roles(m, own->shard)[member->was] == ROLE_BACKUP;

	return was_backup == (member->role == ROLE_BACKUP) ? own->of[member->was] : USUAL_DELAY;
}

static void copy_delays(const struct model *m, const struct new_members *changed, size_t n,
                        struct model *ret)
{
	if (!m->ndelays)
		return;
	ret->delays = arena_copy(&ret->arena, m->delays, m->ndelays * sizeof(*m->delays));
	ARRAY_EACH(change, changed, n) {
		const struct own_delays *was = shard_own_delays(m, change->shard);

		if (!was)
			continue;
		struct own_delays *is = &ret->delays[was - m->delays];

		is->n = (uint32_t)change->members.len;
		is->of = arena_alloc(&ret->arena, is->n * sizeof(*is->of));
		for (uint32_t i = 0; i < is->n; i++)
			is->of[i] = kept_delay(m, was, &change->members.at[i]);
	}
}

struct model *model_with_own_services(const struct model *m)
{
	struct model *ret = xcalloc(1, sizeof(*ret));

	*ret = *m;
	ret->arena = (struct arena){0};
	ret->services = arena_copy(&ret->arena, m->services, m->nservices * sizeof(*m->services));
	model_index_new(ret);
	return ret;
}

struct model *model_with_members(const struct model *m, const struct new_members *changed, size_t n)
{
	struct model *ret = model_with_own_services(m);

	ret->shards = arena_copy(&ret->arena, m->shards, m->nshards * sizeof(*m->shards));
	ret->first_replica = arena_alloc(&ret->arena, (m->nshards + 1ul) * sizeof(*ret->first_replica));
	copy_rolesets(m, changed, n, ret);
	for (uint32_t i = 0; i < m->nservices; i++)
		if (m->services[i].nby_roles)
			add_semantics(ret, &m->services[i], &ret->services[i], changed, n);
	copy_replicas(m, changed, n, ret);
	copy_homes(m, changed, n, ret);
	copy_delays(m, changed, n, ret);
	CHECKED(model_check(ret));
	return ret;
}

void model_free_members(struct model *m)
{
	if (!m)
		return;
	model_index_free(m);
	arena_release(&m->arena);
	free(m);
}
