/* stated_members - compares the members of a service with the file: see stated_members_p.h */
#include "loader/system/stated_members_p.h"

#include "model/level_names.h"

/* Returns the index of the first voter, or 0. A tiebreaker can be listed before it. */
static uint32_t first_voter(struct listed_members listed)
{
	return leading_position(listed.roles, listed.n);
}

/* Returns the widest level that separates the members which acknowledge writes, or 0. */
static uint8_t separating_level(const struct model *m, struct listed_members listed)
{
	const uint32_t first = first_voter(listed);

	for (uint8_t level = 1; level <= m->nlevels; level++)
		for (uint32_t i = 0; i < listed.n; i++)
			if (role_info[listed.roles[i]].acknowledges &&
			    domain_at_level(m, listed.places[i], level) !=
			        domain_at_level(m, listed.places[first], level))
				return level;
	return 0;
}

/* ---- roles ---- */

/* Returns the role that the file gives to member i of the first shard, or ROLE_UNSET. */
static uint8_t written_role(const struct loader *l, const struct service_draft *draft, uint32_t i)
{
	const struct roleset *written = &l->builder.rolesets.at[draft->written_roles];
	const uint32_t n = listed_members_of(&l->builder, draft->service.first_shard).n;

	return written->len == n ? written->roles[i] : ROLE_UNSET;
}

/* Returns whether a written role, such as "secondary", leaves the choice to the system. */
static bool leaves_role_open(const struct loader *l, uint8_t written)
{
	return written == ROLE_UNSET || order_of_role(l, written) == ROLE_FOLLOWS;
}

static bool follows_without_vote(uint8_t role)
{
	return role == ROLE_STANDBY || role == ROLE_LEARNER;
}

static void add_members_of_shard(struct listed_members listed, struct stated_members *ret)
{
	uint32_t count[ROLES] = {0};

	ARRAY_EACH(role, listed.roles, listed.n)
		count[*role]++;
	if (listed.n - count[ROLE_BACKUP] < 2)
		return;
	ret->is_replicated = true;
	ret->has_standbys &= count[ROLE_STANDBY] || count[ROLE_LEARNER];
	ret->voters = MAX(ret->voters, count[ROLE_VOTER]);
}

struct stated_members describe_stated_members(const struct loader *l,
                                              const struct service_draft *draft)
{
	const struct service *s = &draft->service;
	const struct listed_members first = listed_members_of(&l->builder, s->first_shard);
	struct stated_members ret = {.has_standbys = true,
	                             .site_level = separating_level(l->builder.model, first)};

	for (uint32_t i = 0; i < s->nshards; i++)
		add_members_of_shard(listed_members_of(&l->builder, s->first_shard + i), &ret);
	for (uint32_t i = 0; i < first.n; i++) {
		const uint8_t written = written_role(l, draft, i);

		if (follows_without_vote(first.roles[i]))
			ret.lists_standby |= s->default_roles.outside || !leaves_role_open(l, written);
		else
			ret.has_voting_standby |= written == ROLE_STANDBY;
	}
	return ret;
}

const char *find_full_witness(struct loader *l, const struct service_draft *draft,
                              uint32_t *ret_roles)
{
	if (!can_try_roles(&l->builder, draft))
		return NULL;
	const struct listed_members listed = listed_members_of(&l->builder, draft->service.first_shard);
	uint8_t roles[MAX_REPLICAS];
	const char *word = NULL;

	memcpy(roles, listed.roles, listed.n);
	for (uint32_t i = 0; i < listed.n; i++) {
		const uint8_t written = written_role(l, draft, i);

		if (roles[i] != ROLE_VOTER || written >= ROLES || role_info[written].holds_data)
			continue;
		roles[i] = ROLE_WITNESS;
		word = role_info[written].name;
	}
	if (!word || !memchr(roles, ROLE_VOTER, listed.n))
		return NULL;
	*ret_roles = builder_roles(&l->builder, roles, listed.n);
	return word;
}

/* ---- sites ---- */

/* The members of a shard that acknowledge writes. */
struct site_counts {
	uint8_t level;
	uint32_t sites, members;
	uint32_t in_smallest; /* of the sites after the first; 1 if there is only one site */
};

static struct site_counts count_by_site(const struct model *m, struct listed_members listed)
{
	struct site_counts ret = {.level = separating_level(m, listed), .in_smallest = 1};
	CLEANUP(table_release) struct table numbers = {0};
	CLEANUP(vec_release) VEC(uint32_t) sizes = {0};

	for (uint32_t i = 0; i < listed.n; i++) {
		if (!role_info[listed.roles[i]].acknowledges)
			continue;
		const domain_id site = domain_at_level(m, listed.places[i], ret.level);
		const uint32_t number = table_find_or_add(&numbers, site, (uint32_t)sizes.len);

		if (number == sizes.len)
			vec_push(&sizes, 0);
		sizes.at[number]++;
		ret.members++;
	}
	ret.sites = (uint32_t)sizes.len;
	for (uint32_t i = 1; i < ret.sites; i++)
		if (i == 1 || sizes.at[i] < ret.in_smallest)
			ret.in_smallest = sizes.at[i];
	return ret;
}

/* A term for domains that contain all sites counts the whole shard. */
static bool term_spares_a_site(const struct term *t, struct site_counts counts)
{
	if (t->scope != SCOPE_WHOLE && t->level >= counts.level)
		return term_domains(t, counts.sites) < counts.sites;
	return term_votes(t, counts.members) + counts.in_smallest <= counts.members;
}

bool quorum_spares_a_site(const struct system_use *u, const struct expr *quorum)
{
	const struct builder *b = &u->l->builder;
	const struct copies *copies = &u->s->sem.copies;

	for (uint32_t i = 0; i < u->s->nshards; i++) {
		struct site_counts counts = count_by_site(b->model,
		                                          listed_members_of(b, u->s->first_shard + i));

		if (copies->n) {
			counts.members = copies->all;
			counts.in_smallest = MAX(copies->all / MAX(counts.sites, 1u), 1u);
		}
		ARRAY_EACH(term, quorum->terms, quorum->nterms)
			if (counts.members > 1 && !term_spares_a_site(term, counts))
				return false;
	}
	return true;
}

/* A provider switches between its zones, whatever its customers do. */
static bool can_have_passive_sites(const struct system_use *u, uint8_t level)
{
	const bool is_up_to_provider = is_managed(u->l, u->s) &&
	                               level > level_of_system(u->l->builder.model, "region");

	return level && !is_up_to_provider && u->s->nshards == 1 && !u->s->sem.copies.n &&
	       !u->layer.fields[SYSTEM_WRITE].pos.line;
}

void make_other_sites_passive(const struct system_use *u, const struct service_draft *draft)
{
	struct builder *b = &u->l->builder;
	const struct listed_members listed = listed_members_of(b, u->s->first_shard);
	const uint8_t level = separating_level(b->model, listed);
	const domain_id active = domain_at_level(b->model, listed.places[first_voter(listed)], level);
	uint8_t roles[MAX_REPLICAS];

	if (!can_have_passive_sites(u, level))
		return;
	memcpy(roles, listed.roles, listed.n);
	for (uint32_t i = 1; i < listed.n; i++) {
		const uint8_t written = written_role(u->l, draft, i);

		if (roles[i] != ROLE_VOTER || domain_at_level(b->model, listed.places[i], level) == active)
			continue;
		if (written != ROLE_STANDBY && !leaves_role_open(u->l, written))
			return;
		roles[i] = ROLE_STANDBY;
	}
	b->shards.at[u->s->first_shard].roles = builder_roles(b, roles, listed.n);
	u->s->default_roles.outside = level;
	u->s->default_roles.remote = ROLE_STANDBY;
}
