/*
 * split_cluster - divides one list of nodes into shards with a master each
 *
 * This is for systems whose masters vote, such as Redis Cluster: `runs_in: shards` in `assumes`.
 * Unless roles name the masters, the shards are those of `redis-cli --cluster create` for the nodes
 * in the order of the list. It takes one node of each host in turn, makes the first ones masters,
 * and gives each of them replicas from other hosts.
 *
 * Guests that stay on their hosts are the simplest case: each host is a master without replicas.
 */
#include <stdlib.h>
#include <string.h>

#include "base/bisect.h"
#include "base/prose.h"
#include "base/sort.h"
#include "loader/roles_p.h"
#include "loader/system/system_p.h"
#include "loader/values_p.h"
#include "model/level_names.h"
#include "model/names.h"

#define USUAL_COPIES 2u /* a master and a replica: --cluster-replicas 1 */
#define MASTERS_NAMED 5u

struct listed_node {
	domain_id place, host;
	uint32_t turn;  /* number of earlier nodes on its host */
	uint32_t first; /* index of the first node of its host */
	uint32_t shard;
	bool is_master;
};

struct node_list {
	struct listed_node nodes[MAX_REPLICAS]; /* after the split, masters come first */
	uint32_t n, nmasters;
};

/* ---- choosing masters and their replicas ---- */

/* Reads the only shard of the service. Returns false if it has other roles than these two. */
static bool read_nodes(const struct builder *b, const struct service *s, struct node_list *ret)
{
	const struct listed_members listed = listed_members_of(b, s->first_shard);

	ret->n = listed.n;
	ret->nmasters = 0;
	for (uint32_t i = 0; i < listed.n; i++) {
		struct listed_node node = {.place = listed.places[i],
		                           .host = domain_machine(b->model, listed.places[i]),
		                           .first = i,
		                           .is_master = listed.roles[i] == ROLE_VOTER};

		if (!node.is_master && listed.roles[i] != ROLE_STANDBY)
			return false;
		for (uint32_t k = 0; k < i; k++)
			if (ret->nodes[k].host == node.host) {
				node.turn++;
				node.first = ret->nodes[k].first;
			}
		ret->nodes[i] = node;
		ret->nmasters += node.is_master;
	}
	return true;
}

static int compare_turns(const void *a, const void *b)
{
	const struct listed_node *x = a, *y = b;

	return order_by(ORDER(y->is_master, x->is_master),
	                order_by(ORDER(x->turn, y->turn), ORDER(x->first, y->first)));
}

/* Moves a node to an earlier position, and keeps the order of the others. */
static void move_forward(struct node_list *x, uint32_t from, uint32_t to)
{
	const struct listed_node moved = x->nodes[from];

	memmove(&x->nodes[to + 1], &x->nodes[to], (from - to) * sizeof(moved));
	x->nodes[to] = moved;
}

static bool is_on_host_of_master(const struct node_list *x, uint32_t node, uint32_t shard)
{
	return x->nodes[node].host == x->nodes[shard].host;
}

/* Lets a replica on the host of its master change places with another one, if that helps both. */
static void separate_from_master(struct node_list *x, uint32_t node)
{
	const uint32_t shard = x->nodes[node].shard;

	for (uint32_t other = x->nmasters; other < x->n; other++) {
		if (is_on_host_of_master(x, other, shard) ||
		    is_on_host_of_master(x, node, x->nodes[other].shard))
			continue;
		x->nodes[node].shard = x->nodes[other].shard;
		x->nodes[other].shard = shard;
		return;
	}
}

/* Each master gets `each` replicas, and then one of those that are left, in turn. */
static void assign_replicas(struct node_list *x, uint32_t each)
{
	const uint32_t regular = each * x->nmasters;

	for (uint32_t i = 0; i < x->nmasters; i++)
		x->nodes[i].shard = i;
	for (uint32_t i = x->nmasters + 1; i < x->n; i++) /* redis-cli begins with the second one */
		move_forward(x, i, i - 1);
	for (uint32_t i = x->nmasters; i < x->n; i++) {
		const uint32_t given = i - x->nmasters;
		const uint32_t shard = given < regular ? given / each : (given - regular) % x->nmasters;
		uint32_t next = i;

		while (next < x->n && is_on_host_of_master(x, next, shard))
			next++;
		move_forward(x, next < x->n ? next : i, i);
		x->nodes[i].shard = shard;
	}
	for (uint32_t i = x->nmasters; i < x->n; i++)
		if (is_on_host_of_master(x, i, x->nodes[i].shard))
			separate_from_master(x, i);
}

/* ---- the shards ---- */

/* Replaces the only shard of the service, which is the last one so far. */
static void replace_shard(struct loader *l, struct service *s, const struct node_list *x)
{
	struct builder *b = &l->builder;
	const struct shard listed = b->shards.at[s->first_shard];
	const struct src_pos pos = {.line = listed.line, .col = listed.col, .file = s->pos.file};

	b->replicas.len = b->first_replica.at[s->first_shard];
	b->shards.len = b->first_replica.len = s->first_shard;
	for (uint32_t shard = 0; shard < x->nmasters; shard++) {
		const char *name = arena_printf(&l->arena, "%s-%u", str_text(b->model->strings, s->name),
		                                (unsigned)shard);
		domain_id places[MAX_REPLICAS];
		uint8_t roles[MAX_REPLICAS];
		uint32_t n = 0;

		ARRAY_EACH(node, x->nodes, x->n) {
			if (node->shard != shard)
				continue;
			roles[n] = n ? ROLE_STANDBY : ROLE_VOTER;
			places[n++] = node->place;
		}
		str_id id = str_intern(b->model->strings, name, strlen(name));
		builder_add_shard(b, id, pos, places, roles, n);
	}
	s->nshards = x->nmasters;
	builder_mark_unlisted(b, s->first_shard, SHARDS_SPLIT);
}

/* ---- unknowns ---- */

/* An answer that takes one of the nodes names the split. */
static void add_split_unknown(const struct system_use *u, const struct node_list *x)
{
	struct model *m = u->l->builder.model;
	struct unknown d = system_unknown(u->l, u->system, (uint32_t)u->l->services.len, "shards");
	const char *names[MASTERS_NAMED];
	struct strbuf text = {0};
	uint32_t named = x->nmasters < MASTERS_NAMED ? x->nmasters : MASTERS_NAMED;

	for (uint32_t i = 0; i < named; i++)
		names[i] = place_name(m, x->nodes[i].place);
	sb_add_names(&text, names, named, x->nmasters);
	sb_add(&text, " are its masters, with replicas as after 'redis-cli --cluster create'");
	d.interpretation = INTERPRET_NONE;
	d.assumes = sb_to_arena(&text, &m->arena);
	d.fix = "otherwise, list each master and its replicas under 'shards'";
	d.pos = u->s->pos;
	vec_push(&u->l->unknowns, d);
}

/* Too few nodes for masters with replicas are one shard of a cluster, or a cluster of masters. */
static void add_only_masters_unknown(const struct system_use *u, const struct node_list *x)
{
	struct model *m = u->l->builder.model;
	struct unknown d = system_unknown(u->l, u->system, (uint32_t)u->l->services.len, "shards");
	VEC(domain_id) machines = {0};

	ARRAY_EACH(node, x->nodes, x->n)
		vec_push(&machines, node->place);
	vec_sort(&machines, bisect_compare);
	d.machines = ARENA_MOVE(&m->arena, &machines, &d.nmachines);
	d.interpretation = INTERPRET_MORE;
	d.is_plausible = true;
	d.text = arena_printf(&m->arena, "the file doesn't say which of the %u nodes of %s are masters",
	                      (unsigned)x->n, str_text(m->strings, u->s->name));
	d.worse = "all are, without replicas";
	d.fix = arena_printf(&m->arena, "write 'replication_factor: 1' if all are, or %u for one master",
	                     (unsigned)x->n);
	d.pos = u->s->pos;
	vec_push(&u->l->unknowns, d);
}

/* ---- all together ---- */

bool has_voting_masters(const struct system *system)
{
	ARRAY_EACH(p, system->assumes, system->nassumes)
		if (p->runs_in == RUNS_IN_SHARDS)
			return true;
	return false;
}

/* Returns the copies of each shard, or 0 if the value is invalid, which set_copies() reports. */
static uint32_t read_copies(const struct parameter *factor)
{
	const char *text = factor->value.text;

	if (!factor->is_set || factor->is_own)
		return USUAL_COPIES;
	return is_whole_number(text) && strlen(text) <= 9 ? (uint32_t)strtoul(text, NULL, 10) : 0;
}

static bool is_named_replica(const struct loader *l, uint8_t role)
{
	return role == ROLE_STANDBY || order_of_role(l, role) == ROLE_FOLLOWS;
}

void name_masters(const struct system_use *u)
{
	struct builder *b = &u->l->builder;
	uint8_t roles[MAX_REPLICAS];
	uint32_t masters = 0;

	if (u->s->nshards != 1 || !has_voting_masters(u->system) || u->l->source->is_imported)
		return;
	const struct roleset set = b->rolesets.at[b->shards.at[u->s->first_shard].roles];

	for (uint32_t i = 0; i < set.len; i++) {
		if (set.roles[i] != ROLE_UNSET && !is_named_replica(u->l, set.roles[i]))
			return;
		masters += set.roles[i] == ROLE_UNSET;
		roles[i] = set.roles[i] == ROLE_UNSET ? ROLE_VOTER : set.roles[i];
	}
	if (masters >= FEWEST_MASTERS && masters < set.len)
		b->shards.at[u->s->first_shard].roles = builder_roles(b, roles, set.len);
}

bool split_cluster(const struct system_use *u, bool has_roles)
{
	struct loader *l = u->l;
	struct parameter *factor = find_parameter(&u->params, REPLICATION_FACTOR);
	struct node_list x;

	if (u->s->nshards != 1 || !has_voting_masters(u->system) || l->source->is_imported ||
	    !read_nodes(&l->builder, u->s, &x))
		return false;
	const uint32_t copies = read_copies(factor);
	if (!has_roles)
		x.nmasters = copies ? x.n / copies : 0;
	if (x.nmasters < FEWEST_MASTERS) {
		if (!has_roles && !factor->is_set && x.n >= FEWEST_MASTERS && !service_has_needs(l))
			add_only_masters_unknown(u, &x);
		return false;
	}
	if (has_roles && factor->is_set && copies != x.n / x.nmasters)
		return false; /* set_copies() reports it */
	sort_stable(x.nodes, x.n, sizeof(*x.nodes), compare_turns);
	assign_replicas(&x, (has_roles ? x.n / x.nmasters : copies) - 1);
	replace_shard(l, u->s, &x);
	factor->used = true;
	if (x.nmasters < x.n)
		add_split_unknown(u, &x);
	return true;
}

void split_by_host(const struct system_use *u, struct stated_voters *ret)
{
	struct node_list x = {.n = 0};

	if (u->s->nshards != 1)
		return;
	const struct listed_members all = listed_members_of(&u->l->builder, u->s->first_shard);

	for (uint32_t i = 0; i < all.n; i++)
		if (all.roles[i] == ROLE_VOTER) {
			x.nodes[x.n].place = all.places[i];
			x.nodes[x.n++].shard = x.nmasters++;
		}
	if (!x.n || all.n == 1)
		return;
	ret->places = arena_copy(&u->l->arena, all.places, all.n * sizeof(*all.places));
	ret->roles = arena_copy(&u->l->arena, all.roles, all.n);
	ret->n = all.n;
	replace_shard(u->l, u->s, &x);
}
