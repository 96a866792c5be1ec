/* machines - decides which machines a service can use */
#include "model/machines.h"

#include <string.h>

#include "base/table.h"
#include "model/implied.h"
#include "model/level_names.h"
#include "model/topology.h"

static uint32_t end_replica_of(const struct model *m, uint32_t service)
{
	return m->first_replica[m->services[service].first_shard + m->services[service].nshards];
}

static uint32_t first_replica_of(const struct model *m, uint32_t service)
{
	return m->first_replica[m->services[service].first_shard];
}

/* ---- systems ---- */

/* Numbers each system like the first service that uses it. */
static void find_systems(struct machines *k)
{
	CLEANUP(table_release) struct table known = {0};

	for (uint32_t s = 0; s < k->m->nservices; s++) {
		const char *name = k->m->services[s].sem.system ? k->m->services[s].sem.system : "";
		uint64_t key = hash_bytes(name, strlen(name));

		k->system_of[s] = s;
		TABLE_EACH(i, &known, key) {
			const char *other = k->m->services[table_value(&known, i)].sem.system;

			if (!strcmp(name, other ? other : ""))
				k->system_of[s] = table_value(&known, i);
		}
		if (k->system_of[s] == s)
			table_add(&known, key, s);
	}
}

static void find_outposts(struct machines *k)
{
	const struct model *m = k->m;

	for (uint32_t shard = 0; shard < m->nshards; shard++)
		for (uint32_t i = 0; i < shard_size(m, shard); i++)
			k->is_outpost[m->first_replica[shard] + i] =
				!role_info[shard_roles(m, shard)[i]].holds_live_copy;
}

/* Lists the systems that have a replica on each domain. A system can be listed several times. */
static void list_systems(const struct machines *k, bool with_outposts, struct csr *ret)
{
	CLEANUP(free_pointer) uint32_t *last = xcalloc(k->m->ndomains, sizeof(*last));

	csr_init(ret, k->m->ndomains);
	for (int pass = 0; pass < 2; pass++) {
		memset(last, 0xff, k->m->ndomains * sizeof(*last));
		for (uint32_t s = 0; s < k->m->nservices; s++)
			for (uint32_t i = first_replica_of(k->m, s); i < end_replica_of(k->m, s); i++) {
				domain_id d = k->m->replicas[i];

				if (last[d] == k->system_of[s] || (!with_outposts && k->is_outpost[i]))
					continue;
				if (pass)
					csr_put(ret, d, k->system_of[s]);
				else
					csr_count(ret, d);
				last[d] = k->system_of[s];
			}
		if (!pass)
			csr_allocate_rows(ret, k->m->ndomains);
	}
}

/* ---- clusters ---- */

static uint32_t find_cluster(uint32_t *clusters, uint32_t service)
{
	while (clusters[service] != service)
		service = clusters[service] = clusters[clusters[service]];
	return service;
}

static void join_clusters(uint32_t *clusters, uint32_t a, uint32_t b)
{
	uint32_t first = find_cluster(clusters, a);

	clusters[first] = find_cluster(clusters, b);
}

static void find_clusters(struct machines *k)
{
	const struct model *m = k->m;

	memset(k->any_on, 0xff, m->ndomains * sizeof(*k->any_on));
	memset(k->first_of_all, 0xff, m->ndomains * sizeof(*k->first_of_all));
	for (uint32_t s = 0; s < m->nservices; s++)
		k->cluster_of[s] = k->own_cluster_of[s] = s;
	for (uint32_t s = 0; s < m->nservices; s++)
		for (uint32_t i = first_replica_of(m, s); i < end_replica_of(m, s); i++) {
			uint32_t *on = &k->any_on[m->replicas[i]];

			if (*on == s || k->is_outpost[i])
				continue;
			if (*on != NO_SERVICE)
				join_clusters(k->cluster_of, *on, s);
			else
				k->first_of_all[m->replicas[i]] = s;
			uint64_t key = hash_pair(m->replicas[i], k->system_of[s]);
			join_clusters(k->own_cluster_of, table_find_or_add(&k->first_on, key, s), s);
			*on = s;
		}
	for (uint32_t s = 0; s < m->nservices; s++) {
		for (uint32_t i = first_replica_of(m, s); i < end_replica_of(m, s); i++)
			if (k->is_outpost[i])
				machines_claim(k, s, m->replicas[i]);
		k->cluster_of[s] = find_cluster(k->cluster_of, s);
		k->own_cluster_of[s] = find_cluster(k->own_cluster_of, s);
	}
}

/* Returns the first service of a system on a used domain, or NO_SERVICE. Most need no lookup. */
static uint32_t find_first_of_system(const struct machines *k, uint32_t system, domain_id d)
{
	if (k->system_of[k->first_of_all[d]] == system)
		return k->first_of_all[d];
	if (k->first_of_all[d] == k->any_on[d])
		return NO_SERVICE;
	const uint32_t at = table_first(&k->first_on, hash_pair(d, system));
	return at == TABLE_END ? NO_SERVICE : table_value(&k->first_on, at);
}

/*
 * Returns a service of another cluster on the domain, or NO_SERVICE. If the domain runs the system
 * of the service, other systems on it don't matter.
 */
static uint32_t find_other_cluster(const struct machines *k, uint32_t service, domain_id d)
{
	uint32_t other = k->any_on[d];

	if (other == NO_SERVICE)
		return NO_SERVICE;
	const uint32_t peer = find_first_of_system(k, k->system_of[service], d);
	if (peer == NO_SERVICE)
		return k->cluster_of[other] != k->cluster_of[service] ? other : NO_SERVICE;
	return k->own_cluster_of[peer] != k->own_cluster_of[service] ? peer : NO_SERVICE;
}

bool machines_has_peer_on(const struct machines *k, uint32_t service, domain_id d)
{
	if (k->any_on[d] == NO_SERVICE)
		return false;
	const uint32_t peer = find_first_of_system(k, k->system_of[service], d);

	return peer != NO_SERVICE && k->own_cluster_of[peer] == k->own_cluster_of[service];
}

/* Zones and regions have room for any number of clusters. */
static enum machine_use use_among_clusters(const struct machines *k, uint32_t service, domain_id d)
{
	uint32_t other = find_other_cluster(k, service, d);

	if (other == NO_SERVICE)
		return MACHINE_USABLE;
	const struct service *all = k->m->services;
	bool lists_machines = all[service].nshards == 1 || all[other].nshards == 1;
	return lists_machines && k->is_machine[d] ? MACHINE_DEDICATED : MACHINE_LAST_CHOICE;
}

void machines_begin(struct machines *k, const struct model *m)
{
	*k = (struct machines){.m = m};
	k->system_of = xcalloc(m->nservices + 1ul, sizeof(*k->system_of));
	k->cluster_of = xcalloc(m->nservices + 1ul, sizeof(*k->cluster_of));
	k->own_cluster_of = xcalloc(m->nservices + 1ul, sizeof(*k->own_cluster_of));
	k->any_on = xcalloc(m->ndomains, sizeof(*k->any_on));
	k->first_of_all = xcalloc(m->ndomains, sizeof(*k->first_of_all));
	k->is_machine = xcalloc(m->ndomains, sizeof(*k->is_machine));
	for (domain_id d = 1; d < m->ndomains; d++)
		k->is_machine[d] = domain_is_machine_or_part(m, d);
	k->is_outpost = xcalloc(m->nreplicas + 1ul, sizeof(*k->is_outpost));
	find_outposts(k);
	find_systems(k);
	find_clusters(k);
	list_systems(k, true, &k->systems_on);
	list_systems(k, false, &k->running_on);
}

void machines_end(struct machines *k)
{
	free_all(k->system_of, k->cluster_of, k->own_cluster_of, k->any_on, k->first_of_all,
	         k->is_machine, k->is_outpost, k->added.at);
	table_release(&k->first_on);
	csr_release(&k->systems_on);
	csr_release(&k->running_on);
}

void machines_add(struct machines *k, uint32_t service, domain_id domain)
{
	vec_push(&k->added, (struct added_system){domain, k->system_of[service]});
}

void machines_claim(struct machines *k, uint32_t service, domain_id domain)
{
	if (k->any_on[domain] != NO_SERVICE)
		return;
	k->any_on[domain] = k->first_of_all[domain] = service;
	table_add(&k->first_on, hash_pair(domain, k->system_of[service]), service);
}

void machines_count_disks(struct machines *k)
{
	unsigned level = levels_of_machines(k->m).machine;

	for (domain_id d = 1; level && d < k->m->ndomains; d++)
		CSR_EACH(i, &k->systems_on, d)
			if (k->m->domains[d].level > level)
				vec_push(&k->added, (struct added_system){d, k->systems_on.at[i]});
}

/* ---- the machines of one service ---- */

/* Returns the machine of a disk if `level` is that of machines, otherwise the domain itself. */
static domain_id machine_around(const struct model *m, domain_id d, unsigned level)
{
	domain_id machine = level ? domain_at_level(m, d, level) : NO_DOMAIN;

	return machine == NO_DOMAIN ? d : machine;
}

/* Returns the end of the disks of a machine. Other domains count alone. */
static domain_id end_of_machine(const struct model *m, domain_id d, unsigned level)
{
	return level && m->domains[d].level == level ? m->domains[d].end : d + 1;
}

/*
 * Returns whether the service shares a domain with each system, by number. With the level of
 * machines, their disks count as one domain.
 */
static bool *find_neighbors(const struct machines *k, uint32_t service, unsigned level)
{
	bool *neighbors = xcalloc(k->m->nservices + 1ul, sizeof(*neighbors));
	CLEANUP(free_pointer) bool *seen = xcalloc(k->m->ndomains, sizeof(*seen));

	for (uint32_t i = first_replica_of(k->m, service); i < end_replica_of(k->m, service); i++) {
		domain_id around = machine_around(k->m, k->m->replicas[i], level);
		domain_id end = end_of_machine(k->m, around, level);

		if (k->is_outpost[i])
			continue;
		for (domain_id d = around; d < end && !seen[around]; d++)
			CSR_EACH(n, &k->running_on, d)
				neighbors[k->running_on.at[n]] = true;
		seen[around] = true;
	}
	return neighbors;
}

static bool is_usable(const struct machines *k, uint32_t service, const bool *neighbors,
                      domain_id d)
{
	bool only_neighbors = true;

	CSR_EACH(i, &k->systems_on, d) {
		if (k->systems_on.at[i] == k->system_of[service])
			return true;
		only_neighbors &= neighbors[k->systems_on.at[i]];
	}
	return only_neighbors;
}

static bool has_only_outposts(const struct machines *k, domain_id d)
{
	return k->running_on.first[d] == k->running_on.first[d + 1];
}

enum machine_use *machine_uses(const struct machines *k, uint32_t service)
{
	enum machine_use *uses = xcalloc(k->m->ndomains, sizeof(*uses));
	CLEANUP(free_pointer) bool *neighbors = find_neighbors(k, service, 0);

	for (domain_id d = 1; d < k->m->ndomains; d++)
		uses[d] = is_usable(k, service, neighbors, d) ? use_among_clusters(k, service, d) :
		                                                MACHINE_OF_OTHERS;
	for (uint32_t i = first_replica_of(k->m, service); i < end_replica_of(k->m, service); i++)
		if (k->is_outpost[i] && has_only_outposts(k, k->m->replicas[i]))
			uses[k->m->replicas[i]] = MACHINE_USABLE;
	if (!k->added.len)
		return uses;
	unsigned level = levels_of_machines(k->m).machine;
	CLEANUP(free_pointer) bool *on_machines = find_neighbors(k, service, level);
	VEC_EACH(a, &k->added) {
		domain_id machine = machine_around(k->m, a->domain, level);

		if (a->system == k->system_of[service] || on_machines[a->system])
			continue;
		for (domain_id d = machine; d < end_of_machine(k->m, machine, level); d++)
			uses[d] = MACHINE_OF_OTHERS;
	}
	return uses;
}

/* A backup in an empty domain above the service's own level is in a bucket, not on a machine. */
static bool is_in_bucket(const struct model *m, uint32_t shard, uint32_t replica)
{
	const domain_id d = shard_places(m, shard)[replica];

	return shard_roles(m, shard)[replica] == ROLE_BACKUP && m->domains[d].end == d + 1 &&
	       m->domains[d].level < m->domains[*shard_places(m, shard)].level;
}

void machines_find_witness_sites(const struct model *m, bool *ret)
{
	enum { HAS_DATA = 1, HAS_WITNESS = 2 };
	CLEANUP(free_pointer) uint8_t *has = xcalloc(m->ndomains, sizeof(*has));
	const uint32_t nshards = model_count_own_shards(m);

	for (uint32_t shard = 0; shard < nshards; shard++) {
		const uint8_t *roles = shard_roles(m, shard);

		for (uint32_t i = 0; i < shard_size(m, shard); i++)
			has[shard_places(m, shard)[i]] |= role_info[roles[i]].holds_data &&
			                                          !is_in_bucket(m, shard, i) ?
			                                      HAS_DATA :
			                                      HAS_WITNESS;
	}
	for (domain_id d = m->ndomains - 1; d > ROOT; d--)
		has[m->domains[d].parent] |= has[d];
	for (domain_id d = 1; d < m->ndomains; d++)
		ret[d] = ret[m->domains[d].parent] || has[d] == HAS_WITNESS;
}

bool service_has_process_per_replica(const struct model *m, uint32_t service)
{
	const struct service *sv = &m->services[service];
	bool has_masters = sv->sem.failover == FAILOVER_SHARD;

	ARRAY_EACH(need, sv->needs, sv->nneeds)
		has_masters |= m->services[need->service].sem.failover == FAILOVER_SHARD;
	if (!has_masters || !sv->nshards)
		return false;
	const domain_id first = *shard_places(m, sv->first_shard);

	return domain_machine(m, first) != first;
}
