/*
 * second_cluster - notices a second cluster that is written as members of the first
 *
 * Such a cluster follows asynchronously, and a person promotes it. Read as members, it would keep
 * every write, take over by itself, or never take over.
 */
#include <string.h>

#include "base/messages.h"
#include "loader/system/system_p.h"
#include "model/level_names.h"
#include "model/names.h"

static unsigned level_of_sites(const struct model *m)
{
	const unsigned region = level_of_system(m, "region");

	return region && m->level_count[region] > 1 ? region : level_of_system(m, "dc");
}

static bool has_only_role(const struct model *m, struct listed_members listed, domain_id site,
                          int role)
{
	for (uint32_t i = 0; i < listed.n; i++)
		if (domain_contains(m, site, listed.places[i]) && listed.roles[i] != role &&
		    listed.roles[i] != ROLE_BACKUP)
			return false;
	return true;
}

/* Returns a site without the first member in which all members have the role, or NO_DOMAIN. */
static domain_id find_second_site(const struct model *m, struct listed_members listed, int role)
{
	for (uint32_t i = 1; i < listed.n; i++) {
		if (listed.roles[i] != role)
			continue;
		const domain_id site = domain_at_level(m, listed.places[i], level_of_sites(m));

		if (site != NO_DOMAIN && !domain_contains(m, site, listed.places[0]) &&
		    has_only_role(m, listed, site, role))
			return site;
	}
	return NO_DOMAIN;
}

static uint32_t roles_with_standby_site(struct builder *b, uint32_t shard, domain_id site)
{
	const struct listed_members listed = listed_members_of(b, shard);
	uint8_t roles[MAX_REPLICAS];

	memcpy(roles, listed.roles, listed.n);
	for (uint32_t i = 0; i < listed.n; i++)
		if (roles[i] != ROLE_BACKUP && domain_contains(b->model, site, listed.places[i]))
			roles[i] = ROLE_STANDBY;
	return builder_roles(b, roles, listed.n);
}

/* Returns whether a site of standbys is promoted without a person once all voters have failed. */
static bool takes_over_by_itself(const struct semantics *sem)
{
	return sem->failover == FAILOVER_AUTO && !semantics_elect_leader(sem);
}

/* Adds a doubt, and also a note: a design that fails as it is written has no use for doubts. */
static void suspect_manual_failover(struct loader *l, const struct service_draft *draft,
                                    struct system *system, struct unknown d)
{
	if (takes_over_by_itself(&draft->service.sem) || d.value.has_other_roles)
		add_plausible(l, draft, system, d, &(struct other_value){"failover", "manual"}, 1);
	add_hint(l,
	         diag_add(l->errors.diags, "FL423", SEVERITY_NOTE, d.pos, MSG_SECOND_CLUSTER,
	                  shown(l, draft->entry.name)),
	         "%s", d.fix);
}

/* Doubts that the voters in a site belong to the first cluster. */
static void suspect_voting_site(struct loader *l, const struct service_draft *draft,
                                struct system *system, domain_id site)
{
	struct builder *b = &l->builder;
	struct model *m = b->model;
	const uint32_t shard = draft->service.first_shard, stated = b->shards.at[shard].roles;
	const struct unknown d = {
		.id = "second-cluster",
		.text = arena_printf(&m->arena, "the members of %s in %s may be a second cluster",
	                         draft->entry.name, place_name(m, site)),
		.worse = "they only follow the first one",
		.fix = arena_printf(
			&m->arena,
			"if so, add 'remote: {outside: %s, role: standby}, failover: manual' and "
			"its 'lag'; if they vote, add 'remote: none'",
			place_level_name(m, site)),
		.pos = draft->service.pos,
		.value = {.has_other_roles = true, .roles = roles_with_standby_site(b, shard, site)},
	};

	b->shards.at[shard].roles = d.value.roles;
	suspect_manual_failover(l, draft, system, d);
	b->shards.at[shard].roles = stated;
}

/* Asks who promotes a site of standbys, which the system itself doesn't have. */
static void suspect_standby_site(struct loader *l, const struct service_draft *draft,
                                 struct system *system, domain_id site)
{
	struct model *m = l->builder.model;
	const struct service *s = &draft->service;
	const char *time = s->sem.min_fragments ? "lag" : "promote";
	const struct unknown d = {
		.id = "second-cluster",
		.text = arena_printf(&m->arena,
	                         "the file doesn't say who promotes the standbys of %s in %s",
	                         draft->entry.name, place_name(m, site)),
		.fix = arena_printf(&m->arena,
	                        "if a person promotes them, set 'failover: manual' and '%s'; "
	                        "otherwise, set 'failover: %s'",
	                        time, takes_over_by_itself(&s->sem) ? "auto" : "none"),
		.pos = s->pos,
	};

	if (s->sem.failover == FAILOVER_AUTO || s->sem.failover == FAILOVER_NONE)
		suspect_manual_failover(l, draft, system, d);
}

static bool has_own_standbys(const struct system *system)
{
	return system->layer.fields[SYSTEM_ROLES].text || system->layer.fields[SYSTEM_REMOTE].text ||
	       system->layer.fields[SYSTEM_PROMOTE].text;
}

void suspect_second_cluster(struct loader *l, const struct service_draft *draft,
                            struct system *system)
{
	const struct builder *b = &l->builder;
	const struct service *s = &draft->service;
	const struct listed_members listed = listed_members_of(b, s->first_shard);
	struct listed_members written = listed;

	if (system->pos.line || !draft->system.text)
		return;
	const domain_id standbys = find_second_site(b->model, listed, ROLE_STANDBY);

	if (standbys != NO_DOMAIN && !draft->layer.fields[SYSTEM_FAILOVER].text &&
	    !has_own_standbys(system))
		suspect_standby_site(l, draft, system, standbys);
	if (standbys != NO_DOMAIN || draft->layer.fields[SYSTEM_REMOTE].text || s->sem.copies.n ||
	    b->rolesets.at[draft->written_roles].len != listed.n)
		return;
	written.roles = b->rolesets.at[draft->written_roles].roles;
	const domain_id voters = find_second_site(b->model, written, role_with_two_meanings(system));

	if (voters != NO_DOMAIN)
		suspect_voting_site(l, draft, system, voters);
}
