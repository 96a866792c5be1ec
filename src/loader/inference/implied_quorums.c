/*
 * implied_quorums - adds the quorum that runs in a cluster's own processes, if the file lacks it
 *
 * By default, every Elasticsearch node is master-eligible, and the masters of a Redis Cluster vote.
 * `runs_in` in `assumes` of the system says so. The quorum becomes an implied service, such as
 * "search (masters)", and the services of the cluster need it.
 */
#include <string.h>

#include "loader/inference/inference_p.h"
#include "loader/system/service_facts_p.h"
#include "loader/system/system_p.h"
#include "model/level_names.h"
#include "model/names.h"

typedef VEC(struct lacking_service) lacking_list;

struct quorum_members {
	VEC(domain_id) places;
	VEC(uint8_t) roles;
	uint32_t voters;
	struct table nodes; /* has an entry for each node: by its domain, and its number there */
};

static bool has_stated_voters(const struct loader *l, const struct lacking_service *lacking)
{
	return facts_of(l, lacking->service)->voters.places;
}

/* ---- clusters: services of one system that share machines ---- */

static uint32_t first_of_cluster(lacking_list *all, uint32_t i)
{
	while (all->at[i].cluster != i) {
		all->at[i].cluster = all->at[all->at[i].cluster].cluster;
		i = all->at[i].cluster;
	}
	return i;
}

static void join_clusters(lacking_list *all, uint32_t a, uint32_t b)
{
	a = first_of_cluster(all, a);
	b = first_of_cluster(all, b);
	all->at[a > b ? a : b].cluster = a > b ? b : a;
}

static int compare_clusters(const void *a, const void *b)
{
	const struct lacking_service *x = a, *y = b;

	return order_by(ORDER(x->cluster, y->cluster), ORDER(x->service, y->service));
}

/*
 * A machine is a node of only one Windows cluster. Groups with different witnesses are in different
 * ones, so their nodes are guests of that machine.
 */
static void join_windows_nodes(const struct loader *l, lacking_list *all, uint32_t i,
                               struct table *first_on_machine)
{
	const struct windows_votes *votes = &facts_of(l, all->at[i].service)->windows;

	ARRAY_EACH(node, votes->nodes.places, votes->nodes.n)
		if (domain_is_machine_or_part(l->builder.model, *node))
			join_clusters(all, i,
			              table_find_or_add(first_on_machine, hash_pair(*node, votes->witness), i));
}

/* Sorts the services by cluster, with union-find. One whose shards vote is a cluster alone. */
static void find_clusters(const struct loader *l, lacking_list *all)
{
	const struct builder *b = &l->builder;
	CLEANUP(table_release) struct table first_on_machine = {0};

	for (uint32_t i = 0; i < all->len; i++) {
		const struct service *s = &l->services.at[all->at[i].service];
		const char *system = all->at[i].premise->system.text;
		const uint64_t hash = hash_bytes(system, strlen(system));

		if (all->at[i].premise->runs_in == RUNS_IN_REPLICAS) {
			join_windows_nodes(l, all, i, &first_on_machine);
			continue;
		}
		if (all->at[i].premise->runs_in == RUNS_IN_SHARDS ||
		    (all->at[i].premise->runs_in != RUNS_IN_HOSTS && has_stated_voters(l, &all->at[i])))
			continue;
		for (size_t r = b->first_replica.at[s->first_shard]; r < end_of_replicas_read(b, s); r++) {
			/* a host is in only one cluster, but a rack can have hosts of several */
			if (all->at[i].premise->runs_in == RUNS_IN_HOSTS &&
			    !domain_is_machine_or_part(b->model, b->replicas.at[r]))
				continue;
			uint32_t first = table_find_or_add(&first_on_machine, hash + b->replicas.at[r], i);

			join_clusters(all, i, first);
		}
	}
	for (uint32_t i = 0; i < all->len; i++)
		all->at[i].cluster = first_of_cluster(all, i);
	vec_sort(all, compare_clusters);
}

/* ---- members ---- */

static void quorum_members_release(struct quorum_members *q)
{
	free_all(q->places.at, q->roles.at);
	table_release(&q->nodes);
}

static void add_member(struct quorum_members *q, domain_id place, uint8_t role)
{
	vec_push(&q->places, place);
	vec_push(&q->roles, role);
	q->voters += role == ROLE_VOTER;
}

/* The number of a shard's replicas on each domain so far. */
struct place_counts { struct table index; VEC(uint32_t) counts; };

static uint32_t count_one_more(struct place_counts *c, domain_id place)
{
	const uint32_t at = table_find_or_add(&c->index, place, (uint32_t)c->counts.len);

	if (at == c->counts.len)
		vec_push(&c->counts, 0);
	return ++c->counts.at[at];
}

/*
 * A node can have copies of many shards, but only one of each: two in a domain are two nodes. The
 * placeholder for lost shards is no node. The first voter comes first, and so leads the quorum.
 */
static void add_nodes_of_shard(struct quorum_members *q, const struct model *m,
                               const domain_id *places, const struct roleset *set)
{
	struct place_counts of_shard = {{0}, {0}};
	const uint8_t *voter = memchr(set->roles, ROLE_VOTER, set->len);
	const uint32_t first = voter ? (uint32_t)(voter - set->roles) : 0;

	for (uint32_t k = 0; k < set->len; k++) {
		const uint32_t i = (first + k) % set->len;

		if (!role_info[set->roles[i]].votes || !strcmp(place_name(m, places[i]), UNASSIGNED_NAME))
			continue;
		const uint64_t node = hash_pair(places[i], count_one_more(&of_shard, places[i]));
		const uint32_t next = (uint32_t)q->places.len;

		if (table_find_or_add(&q->nodes, node, next) == next)
			add_member(q, places[i], ROLE_VOTER);
	}
	table_release(&of_shard.index);
	vec_free(&of_shard.counts);
}

static void add_processes_of_shard(struct quorum_members *q, const domain_id *places,
                                   const struct roleset *set)
{
	for (uint32_t i = 0; i < set->len; i++)
		if (set->roles[i] == ROLE_VOTER || set->roles[i] == ROLE_STANDBY)
			add_member(q, places[i], set->roles[i]);
}

static void add_members_of(const struct loader *l, const struct lacking_service *lacking,
                           struct quorum_members *q)
{
	const struct builder *b = &l->builder;
	const struct service *s = &l->services.at[lacking->service];

	for (uint32_t shard = s->first_shard; shard < s->first_shard + s->nshards; shard++) {
		const domain_id *places = b->replicas.at + b->first_replica.at[shard];
		const struct roleset *set = &b->rolesets.at[b->shards.at[shard].roles];

		if (lacking->premise->runs_in != RUNS_IN_SHARDS)
			add_nodes_of_shard(q, b->model, places, set);
		else
			add_processes_of_shard(q, places, set);
	}
}

static void add_stated_voters(struct quorum_members *q, const struct stated_voters *voters)
{
	for (uint32_t i = 0; i < voters->n; i++)
		add_member(q, voters->places[i], voters->roles[i]);
}

/* ---- the service ---- */

/* Says where the members of a quorum come from, in each answer that they decide. */
static void add_unknown_about_nodes(struct loader *l, const struct lacking_service *lacking,
                                    uint32_t quorum, uint32_t nodes)
{
	const struct service *s = &l->services.at[lacking->service];
	const struct system_premise *p = lacking->premise;
	struct arena *arena = &l->builder.model->arena;
	struct unknown d = system_unknown(l, find_system(l, s->sem.system, s->pos), lacking->service,
	                                  p->service.text);

	d.interpretation = has_stated_voters(l, lacking) ? INTERPRET_STATED_NEED : INTERPRET_MEMBERS;
	d.need.service = quorum;
	if (has_stated_voters(l, lacking))
		d.assumes = arena_printf(arena, "its settings name all of its %s", p->service.text);
	else
		d.assumes = arena_printf(arena, "its %s are on the %u nodes of its cluster, as by default",
		                         p->service.text, (unsigned)nodes);
	d.fix = arena_printf(arena, "otherwise, " ADD_NEEDED_SERVICE, p->service.text, p->system.text,
	                     p->service.text, p->mode.text);
	if (has_imported_shards(l, s) && p->run.text)
		d.fix = arena_printf(arena, "otherwise, add the output of: %s", p->run.text);
	d.pos = s->pos;
	vec_push(&l->unknowns, d);
}

/* Doubts that a service shares its quorum: two clusters can have a machine in common. */
static void suspect_own_cluster(struct loader *l, const struct lacking_service *lacking,
                                uint32_t shared_size)
{
	const struct service *s = &l->services.at[lacking->service];
	const struct system_premise *p = lacking->premise;
	struct model *m = l->builder.model;
	CLEANUP(quorum_members_release) struct quorum_members own = {.voters = 0};

	add_members_of(l, lacking, &own);
	if (own.places.len == shared_size || has_imported_shards(l, s))
		return;
	struct unknown d = system_unknown(l, find_system(l, s->sem.system, s->pos), lacking->service,
	                                  "own-cluster");

	d.interpretation = INTERPRET_SERVICE;
	d.is_plausible = true;
	d.need = (struct suspected_need){NO_SERVICE, (uint32_t)own.places.len, .mode = premise_mode(p)};
	d.text = arena_printf(&m->arena,
	                      "the file doesn't say whether %s shares its %s with the "
	                      "services on its machines",
	                      str_text(m->strings, s->name), p->service.text);
	d.assumes = arena_printf(&m->arena, "a majority of %s", p->service.text);
	d.worse = "it is a cluster of its own";
	d.fix = arena_printf(&m->arena, ADD_NEEDED_SERVICE, p->service.text, p->system.text,
	                     p->service.text, p->mode.text);
	d.pos = s->pos;
	vec_push(&l->unknowns, d);
}

/* Adds the quorum of the `n` services of a cluster, unless they can't be all of it. */
static void add_quorum(struct loader *l, const struct lacking_service *cluster, size_t n)
{
	const struct system_premise *p = cluster->premise;
	CLEANUP(quorum_members_release) struct quorum_members q = {.voters = 0};

	ARRAY_EACH(lacking, cluster, n)
		if (has_stated_voters(l, lacking))
			add_stated_voters(&q, &facts_of(l, lacking->service)->voters);
		else
			add_members_of(l, lacking, &q);
	const uint32_t size = (uint32_t)q.places.len;
	if (size > MAX_REPLICAS || q.voters < (p->runs_in == RUNS_IN_SHARDS ? FEWEST_MASTERS : 1))
		return;
	const uint32_t quorum = add_quorum_service(l, cluster, q.places.at, q.roles.at, size);

	ARRAY_EACH(lacking, cluster, n) {
		add_quorum_need(l, lacking, quorum, premise_mode(lacking->premise));
		if (has_stated_voters(l, lacking) || (p->runs_in == RUNS_IN_NODES && size > 1))
			add_unknown_about_nodes(l, lacking, quorum, size);
		if (n > 1)
			suspect_own_cluster(l, lacking, size);
	}
}

/* ---- guests on some of a cluster's hosts ---- */

/* If two hosts vote and the topology has only one other machine, adds it and returns true. */
static bool guess_third_host(const struct model *m, struct quorum_members *q)
{
	domain_id third = NO_DOMAIN;

	for (domain_id d = 1; d < m->ndomains && q->voters == 2; d++) {
		if (m->domains[d].level != m->domains[q->places.at[0]].level || d == q->places.at[0] ||
		    d == q->places.at[1])
			continue;
		if (third != NO_DOMAIN)
			return false;
		third = d;
	}
	if (third != NO_DOMAIN)
		add_member(q, third, ROLE_VOTER);
	return third != NO_DOMAIN;
}

static uint32_t count_own_hosts(const struct loader *l, const struct lacking_service *guest)
{
	const struct builder *b = &l->builder;
	const struct service *s = &l->services.at[guest->service];
	uint32_t fewest = UINT32_MAX;

	ARRAY_EACH(shard, b->shards.at + s->first_shard, s->nshards) {
		uint32_t votes = 0;

		ARRAY_EACH(role, b->rolesets.at[shard->roles].roles, b->rolesets.at[shard->roles].len)
			votes += role_info[*role].votes;
		fewest = MIN(fewest, votes);
	}
	return fewest;
}

static void suspect_third_host(struct loader *l, const struct lacking_service *guest,
                               domain_id third, const struct changed_semantics *alone)
{
	const struct service *s = &l->services.at[guest->service];
	struct model *m = l->builder.model;
	struct unknown d = system_unknown(l, find_system(l, s->sem.system, s->pos), guest->service,
	                                  guest->premise->service.text);

	d.interpretation = INTERPRET_VALUE;
	d.is_plausible = true;
	d.value.otherwise = alone;
	d.assumes = arena_printf(&m->arena, "%s votes in its cluster", place_name(m, third));
	d.worse = "only two hosts vote";
	d.fix = arena_strdup(&m->arena, guest->premise->instead.text);
	d.pos = s->pos;
	vec_push(&l->unknowns, d);
}

static void assume_hosts(struct loader *l, const struct lacking_service *guest, uint32_t quorum,
                         uint32_t votes)
{
	const struct service *s = &l->services.at[guest->service];
	struct unknown d = system_unknown(l, find_system(l, s->sem.system, s->pos), guest->service,
	                                  "votes");

	d.interpretation = INTERPRET_MEMBERS;
	d.need.service = quorum;
	d.assumes = arena_printf(&l->builder.model->arena, "its cluster has %u votes", votes);
	d.fix = "if it has more, list the other hosts with 'role: witness'";
	d.pos = s->pos;
	vec_push(&l->unknowns, d);
}

static void add_hosts_of(const struct loader *l, const struct lacking_service *guest,
                         struct quorum_members *q)
{
	const struct stated_voters *voters = &facts_of(l, guest->service)->voters;

	if (voters->places)
		add_nodes_of_shard(q, l->builder.model, voters->places,
		                   &(struct roleset){voters->roles, voters->n});
	else
		add_members_of(l, guest, q);
}

/* Hosts reset themselves without a quorum as soon as any guest of their cluster fails over. */
static enum need_mode mode_of_hosts(const struct loader *l, const struct lacking_service *cluster,
                                    size_t n)
{
	ARRAY_EACH(guest, cluster, n)
		if (!facts_of(l, guest->service)->stays_on_host)
			return premise_mode(guest->premise);
	return NEED_START;
}

/* A guest that can't run on all hosts needs one of its own, and a majority of the cluster. */
static void add_quorum_of_hosts(struct loader *l, const struct lacking_service *cluster, size_t n)
{
	CLEANUP(quorum_members_release) struct quorum_members q = {.voters = 0};
	const enum need_mode mode = mode_of_hosts(l, cluster, n);
	uint32_t quorum = NO_SERVICE;

	ARRAY_EACH(guest, cluster, n)
		add_hosts_of(l, guest, &q);
	const bool is_guess = mode != NEED_START && guess_third_host(l->builder.model, &q);

	ARRAY_EACH(guest, cluster, q.voters > MAX_REPLICAS ? 0 : n) {
		const struct service_facts *facts = facts_of(l, guest->service);

		if (q.voters == (facts->stays_on_host ? 1 : count_own_hosts(l, guest)))
			continue;
		if (quorum == NO_SERVICE)
			quorum = add_quorum_service(l, guest, q.places.at, q.roles.at, (uint32_t)q.places.len);
		add_quorum_need(l, guest, quorum, mode);
		facts = facts_of(l, guest->service);
		const struct changed_semantics *alone = swap_semantics(l, &l->services.at[guest->service],
		                                                       facts->with_dependency);

		if (is_guess)
			suspect_third_host(l, guest, q.places.at[2], alone);
		else
			assume_hosts(l, guest, quorum, q.voters);
	}
}

/* ---- too few masters ---- */

static void suspect_election(struct loader *l, const struct lacking_service *lacking)
{
	const struct service *s = &l->services.at[lacking->service];
	struct model *m = l->builder.model;
	struct unknown d = system_unknown(l, find_system(l, s->sem.system, s->pos), lacking->service,
	                                  "election");

	d.interpretation = INTERPRET_MANUAL;
	d.is_plausible = true;
	d.text = arena_printf(&m->arena, "%s has too few %s to replace one of them: that takes %u",
	                      str_text(m->strings, s->name), lacking->premise->service.text,
	                      FEWEST_MASTERS);
	d.worse = "the file lists all of them";
	d.fix = arena_printf(&m->arena, "run at least %u shards, and list them under 'shards'",
	                     FEWEST_MASTERS);
	d.pos = s->pos;
	vec_push(&l->unknowns, d);
}

static bool has_few_masters(const struct loader *l, const struct lacking_service *lacking)
{
	return lacking->premise->runs_in == RUNS_IN_SHARDS &&
	       l->services.at[lacking->service].nshards < FEWEST_MASTERS;
}

void add_implied_quorums(struct loader *l)
{
	CLEANUP(vec_release) lacking_list all = {0};

	if (l->errors.count || is_at(l, EVENT_STOP))
		return;
	find_builtin_systems(l);
	for (uint32_t i = 0; i < l->services.len; i++) {
		const struct system_premise *p = find_lacking_quorum(l, &l->services.at[i]);

		if (p)
			vec_push(&all, (struct lacking_service){i, p, (uint32_t)all.len});
	}
	VEC_EACH(lacking, &all)
		if (has_few_masters(l, lacking))
			suspect_election(l, lacking);
	find_clusters(l, &all);
	for (size_t first = 0, end = 0; first < all.len; first = end) {
		while (end < all.len && all.at[end].cluster == all.at[first].cluster)
			end++;
		if (all.at[first].premise->runs_in == RUNS_IN_HOSTS)
			add_quorum_of_hosts(l, &all.at[first], end - first);
		else if (all.at[first].premise->runs_in == RUNS_IN_REPLICAS)
			add_windows_cluster(l, &all.at[first], end - first);
		else
			add_quorum(l, &all.at[first], end - first);
	}
}
