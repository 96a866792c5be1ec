/*
 * windows_votes - finds who votes in the Windows cluster below an availability group
 *
 * Each node votes, whatever the mode of its replica is, unless it has `NodeWeight: 0`. The votes
 * become a service of their own in inference/windows_clusters.c. A group under Pacemaker counts
 * those of its members instead, and so do shards that aren't one cluster.
 */
#include "base/text.h"
#include "loader/roles_p.h"
#include "loader/system/service_facts_p.h"
#include "loader/system/system_p.h"

#define CLUSTER_TYPE "cluster_type"
#define PACEMAKER "EXTERNAL"

static bool has_cluster_of_replicas(const struct system *system)
{
	ARRAY_EACH(p, system->assumes, system->nassumes)
		if (p->runs_in == RUNS_IN_REPLICAS)
			return true;
	return false;
}

/* ---- Pacemaker ---- */

static bool has_external_value(const struct service_draft *draft, const char *key)
{
	VEC_EACH(p, &draft->params)
		if (text_is_same_word(p->name, key) && p->value.text)
			return text_is_same_word(p->value.text, PACEMAKER);
	return false;
}

/* Only a group under Pacemaker has these values, or a configuration-only replica. */
static bool shows_pacemaker(const struct loader *l, const struct service_draft *draft)
{
	bool is_shown = has_external_value(draft, CLUSTER_TYPE) ||
	                has_external_value(draft, "failover_mode");

	VEC_EACH(s, &l->stray_settings)
		is_shown |= text_is_same_word(s->name.text, "failover_mode") && yaml_text(s->value) &&
		            text_is_same_word(s->value->text, PACEMAKER);
	VEC_EACH(v, &l->member_values)
		is_shown |= text_is_same_word(v->value, "CONFIGURATION_ONLY");
	for (size_t i = 0; i < l->role_words.len; i++)
		is_shown |= text_is_same_word(role_word_of(l, (uint8_t)(ROLE_UNSET + 1 + i)),
		                              "configuration-only");
	return is_shown;
}

static void let_members_count(struct service_draft *draft)
{
	VEC_KEEP(p, &draft->params, !text_is_same_word(p->name, CLUSTER_TYPE));
	vec_push(&draft->params, (struct parameter){.name = CLUSTER_TYPE,
	                                            .key = draft->system.pos,
	                                            .value = {PACEMAKER, draft->system.pos},
	                                            .is_set = true,
	                                            .is_implied = true});
}

/* ---- the nodes ---- */

bool windows_nodes_add(struct windows_nodes *all, domain_id place, uint32_t nth, bool votes)
{
	const uint32_t next = (uint32_t)all->places.len;
	const uint32_t at = table_find_or_add(&all->numbers, hash_pair(place, nth), next);

	if (at == next) {
		vec_push(&all->places, place);
		vec_push(&all->roles, ROLE_VOTER);
	}
	if (!votes)
		all->roles.at[at] = ROLE_STANDBY;
	return at != next;
}

void windows_nodes_release(struct windows_nodes *all)
{
	free_all(all->places.at, all->roles.at);
	table_release(&all->numbers);
}

/* The votes of the shards so far. */
struct census {
	struct windows_nodes *nodes;
	domain_id witness;
	bool is_one_cluster;
	bool is_plain; /* in each shard, the members' own count is that of Windows */
};

static void add_witness(struct census *c, domain_id place, bool is_first)
{
	c->is_one_cluster &= is_first && (c->witness == NO_DOMAIN || c->witness == place);
	c->witness = place;
}

static void add_shard(const struct loader *l, const struct system *system, uint32_t shard,
                      struct census *c)
{
	const struct listed_members listed = listed_members_of(&l->builder, shard);
	bool is_connected = !c->nodes->places.len, is_witness[MAX_REPLICAS];
	uint32_t nodes = 0, witnesses = 0;

	for (uint32_t i = 0; i < listed.n; i++) {
		const struct role_info *role = &role_info[role_meant_in(l, system, listed.roles[i])];
		const domain_id place = listed.places[i];
		const uint32_t voteless = count_members_with(l, shard, place, "NodeWeight", "0");
		uint32_t nth = 0;

		is_witness[i] = !role->holds_data;
		if (is_witness[i])
			add_witness(c, place, !witnesses++);
		if (!role->holds_live_copy)
			continue;
		for (uint32_t k = 0; k < i; k++)
			nth += listed.places[k] == place && !is_witness[k];
		is_connected |= windows_nodes_add(c->nodes, place, nth, nth >= voteless);
		c->is_plain &= role->votes && !voteless;
		nodes++;
	}
	c->is_one_cluster &= is_connected;
	c->is_plain &= witnesses == (nodes % 2 == 0);
}

void find_windows_votes(struct loader *l, struct service_draft *draft, const struct system *system)
{
	const struct service *s = &draft->service;
	struct windows_votes *votes = &draft->facts.windows;
	CLEANUP(windows_nodes_release) struct windows_nodes nodes = {0};
	struct census c = {
		.nodes = &nodes, .witness = NO_DOMAIN, .is_one_cluster = true, .is_plain = true};

	if (!has_cluster_of_replicas(system) || !s->nshards)
		return;
	if (shows_pacemaker(l, draft)) {
		VEC_EACH(key, &l->member_keys)
			key->is_read = false;
		let_members_count(draft);
		return;
	}
	for (uint32_t i = 0; i < s->nshards; i++)
		add_shard(l, system, s->first_shard + i, &c);
	if (!c.is_one_cluster || nodes.places.len >= MAX_REPLICAS || !nodes.places.len ||
	    !memchr(nodes.roles.at, ROLE_VOTER, nodes.roles.len)) {
		votes->has_wrong_count = !c.is_plain;
		let_members_count(draft);
		return;
	}
	votes->witness = c.witness;
	votes->nodes = (struct stated_voters){.places = ARENA_COPY(&l->arena, &nodes.places),
	                                      .roles = ARENA_COPY(&l->arena, &nodes.roles),
	                                      .n = (uint32_t)nodes.places.len};
}

void suspect_votes_of_shards(const struct system_use *u, const struct service_draft *draft)
{
	if (!draft->facts.windows.has_wrong_count)
		return;
	struct unknown d = system_unknown(u->l, u->system, (uint32_t)u->l->services.len, "votes");

	d.text = arena_printf(&u->l->builder.model->arena,
	                      "the members of %s aren't one Windows cluster", draft->entry.name);
	d.worse = "other members vote than its synchronous replicas and its witness";
	d.fix = "give each cluster a service, with a node that votes and one 'role: witness' at most";
	d.is_plausible = true;
	d.pos = u->s->pos;
	suspect_every_machine(u->l, u->s, d);
}
