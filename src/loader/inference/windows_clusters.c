/*
 * windows_clusters - adds the votes of the Windows cluster below availability groups
 *
 * Source: Windows Server, Configure and manage quorum, and Understanding cluster and pool quorum.
 *
 * 1. Each node of the cluster votes, unless its NodeWeight is 0.
 * 2. The witness only votes if the number of voting nodes is even.
 * 3. With an even number and no witness, Windows takes the vote of a node that it chooses. So half
 *    of the nodes may or may not be a quorum.
 */
#include "loader/inference/inference_p.h"
#include "loader/system/service_facts_p.h"
#include "loader/system/system_p.h"

static void add_nodes(struct windows_nodes *all, const struct stated_voters *nodes)
{
	for (uint32_t i = 0; i < nodes->n; i++) {
		uint32_t nth = 0;

		for (uint32_t k = 0; k < i; k++)
			nth += nodes->places[k] == nodes->places[i];
		windows_nodes_add(all, nodes->places[i], nth, nodes->roles[i] == ROLE_VOTER);
	}
}

static struct unknown unknown_about(struct loader *l, const struct lacking_service *group,
                                    const char *topic)
{
	const struct service *s = &l->services.at[group->service];
	struct unknown d = system_unknown(l, find_system(l, s->sem.system, s->pos), group->service,
	                                  topic);

	d.pos = s->pos;
	return d;
}

static const char *name_of(const struct loader *l, const struct lacking_service *group)
{
	return str_text(l->builder.model->strings, l->services.at[group->service].name);
}

/* Lets half of the nodes be a quorum, and adds the unknown under which they are none. */
static void suspect_tie(struct loader *l, const struct lacking_service *group, uint32_t quorum,
                        uint32_t nodes)
{
	struct arena *arena = &l->builder.model->arena;
	struct changed_semantics half = service_changeable_semantics(&l->services.at[quorum]);
	struct quorums *q = &half.sem.quorums;
	struct unknown d = unknown_about(l, group, group->premise->service.text);
	const char *why;

	expr_parse(arena_printf(arena, "%u", nodes / 2), NULL, 0, arena, &q->write, &why);
	q->read = q->ack = q->write;
	d.service = quorum;
	d.interpretation = INTERPRET_VALUE;
	d.is_plausible = true;
	d.text = arena_printf(arena,
	                      "the Windows cluster of %s has %u votes, and the file lists no witness",
	                      name_of(l, group), nodes);
	d.worse = "the deciding vote is among those that fail";
	d.fix = "list its witness as '{at: DOMAIN, role: witness}'";
	d.value.otherwise = swap_semantics(l, &l->services.at[quorum], &half);
	vec_push(&l->unknowns, d);
}

static void assume_nodes(struct loader *l, const struct lacking_service *group, uint32_t quorum,
                         uint32_t voting_nodes)
{
	const bool has_idle_witness = facts_of(l, group->service)->windows.witness != NO_DOMAIN &&
	                              voting_nodes % 2;
	struct unknown d = unknown_about(l, group, "votes");

	d.interpretation = INTERPRET_MEMBERS;
	d.need.service = quorum;
	d.assumes = arena_printf(&l->builder.model->arena, "its Windows cluster has %u voting node%s%s",
	                         voting_nodes, voting_nodes == 1 ? "" : "s",
	                         has_idle_witness ? ", so the witness has no vote" : "");
	d.fix = "give a node without a vote 'NodeWeight: 0'";
	vec_push(&l->unknowns, d);
}

static bool has_standby(const struct builder *b, const struct service *s)
{
	const struct listed_members listed = listed_members_of(b, s->first_shard);

	return memchr(listed.roles, ROLE_STANDBY, listed.n) != NULL;
}

/* The person who promotes a group's standby first forces the quorum, if that is lost. */
static void plan_recovery(struct loader *l, const struct lacking_service *groups, size_t n,
                          struct semantics *votes)
{
	votes->operator= 0;
	votes->states_operator = votes->states_promote = true;
	ARRAY_EACH(group, groups, n) {
		const struct service *s = &l->services.at[group->service];

		votes->plans_forced_quorum |= has_standby(&l->builder, s);
		votes->operator= duration_max(votes->operator, s->sem.operator);
		votes->states_operator &= s->sem.states_operator;
	}
}

void add_windows_cluster(struct loader *l, const struct lacking_service *groups, size_t n)
{
	const domain_id witness = facts_of(l, groups->service)->windows.witness;
	CLEANUP(windows_nodes_release) struct windows_nodes c = {0};
	uint32_t voting_nodes = 0;

	ARRAY_EACH(group, groups, n)
		add_nodes(&c, &facts_of(l, group->service)->windows.nodes);
	VEC_EACH(role, &c.roles)
		voting_nodes += *role == ROLE_VOTER;
	if (c.places.len < 2 || !voting_nodes)
		return;
	if (witness != NO_DOMAIN && voting_nodes % 2 == 0) {
		vec_push(&c.places, witness);
		vec_push(&c.roles, ROLE_ARBITER);
	}
	if (c.places.len > MAX_REPLICAS)
		return;
	const uint32_t quorum = add_quorum_service(l, groups, c.places.at, c.roles.at,
	                                           (uint32_t)c.places.len);

	plan_recovery(l, groups, n, &l->services.at[quorum].sem);
	ARRAY_EACH(group, groups, n) {
		add_quorum_need(l, group, quorum, premise_mode(group->premise));
		assume_nodes(l, group, quorum, voting_nodes);
	}
	if (voting_nodes % 2 == 0 && witness == NO_DOMAIN)
		suspect_tie(l, groups, quorum, voting_nodes);
}
