/* reassignment - new members of shards as a plan for kafka-reassign-partitions */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/table.h"
#include "model/assumed_setting.h"
#include "model/names.h"
#include "model/unknowns.h"
#include "output/json.h"
#include "output/suggest/reassignment.h"
#include "systems/catalog.h"

#define NO_BROKER UINT32_MAX

/* Parses the number at the end of a text, of at most 9 digits. Sets `ret_at` to its offset. */
static bool number_at_end(const char *text, uint32_t *ret, size_t *ret_at)
{
	size_t len = strlen(text), at = len;

	while (at && text[at - 1] >= '0' && text[at - 1] <= '9')
		at--;
	if (at == len || len - at > 9)
		return false;
	*ret = (uint32_t)strtoul(text + at, NULL, 10);
	*ret_at = at;
	return true;
}

/* Returns the broker id in a name: 12 for "broker-12", "b12" and "12", none for IP addresses. */
static uint32_t broker_id_of(const struct model *m, domain_id d)
{
	const char *name = place_name(m, d);
	uint32_t number;
	size_t at;

	return number_at_end(name, &number, &at) && !(at && name[at - 1] == '.') ? number : NO_BROKER;
}

struct reassignment {
	const struct model *m;
	struct table brokers;          /* from broker id to the domains whose names end with it */
	/* [ndomains] another broker of the same cluster, or itself; NO_DOMAIN if it isn't a broker */
	domain_id *cluster;
};

/*
 * Systems with Kafka's interface have its setting `acks`, also by `like`. The replicas of
 * MirrorMaker are in two clusters. A system that the file describes counts if it has
 * in-sync replicas. Without `system`, its name is "raft".
 */
static bool is_kafka(const struct model *m, const struct service *sv)
{
	bool has_settings = false; /* of another product */

	UNKNOWNS_EACH(p, m, (uint32_t)(sv - m->services)) {
		if (unknown_value(p)->setting && unknown_value(p)->setting->nnames &&
		    !strcmp(unknown_value(p)->setting->names[0], "acks"))
			return strcmp(sv->sem.system, "mirrormaker") != 0;
		has_settings |= unknown_value(p)->setting && unknown_value(p)->setting->nnames;
	}
	if (sv->sem.quorums.ack_rule == ACK_INSYNC && !has_settings)
		return !builtin_system(sv->sem.system) || !strcmp(sv->sem.system, "raft");
	return strstr(sv->sem.system, "kafka");
}

/* ---- clusters ---- */

/* Brokers that have replicas of the same service are in one cluster. This is a union-find. */

static domain_id cluster_of(const struct reassignment *p, domain_id d)
{
	while (p->cluster[d] != d)
		d = p->cluster[d] = p->cluster[p->cluster[d]];
	return d;
}

static void add_broker(struct reassignment *p, domain_id d, domain_id neighbor)
{
	if (p->cluster[d] == NO_DOMAIN) {
		p->cluster[d] = d;
		table_add(&p->brokers, broker_id_of(p->m, d), d);
	}
	p->cluster[cluster_of(p, d)] = cluster_of(p, neighbor);
}

static void find_brokers(struct reassignment *p, const changed_shards *changed)
{
	const struct model *m = p->m;

	p->cluster = xcalloc(m->ndomains, sizeof(*p->cluster));
	for (domain_id d = 0; d < m->ndomains; d++)
		p->cluster[d] = NO_DOMAIN;
	ARRAY_EACH(sv, m->services, m->nservices) {
		uint32_t first = m->first_replica[sv->first_shard];

		if (!is_kafka(m, sv))
			continue;
		for (uint32_t i = first; i < m->first_replica[sv->first_shard + sv->nshards]; i++)
			add_broker(p, m->replicas[i], m->replicas[first]);
	}
	VEC_EACH(shard, changed) {
		domain_id neighbor = shard_places(m, shard->shard)[0];

		for (size_t i = 0; i < shard->members.len && p->cluster[neighbor] != NO_DOMAIN; i++)
			add_broker(p, shard->members.at[i].place, neighbor);
	}
}

/* Returns whether the names of two brokers of a cluster end with the same id. */
static bool is_ambiguous(const struct reassignment *p, uint32_t broker, domain_id d)
{
	TABLE_EACH(at, &p->brokers, broker) {
		domain_id other = table_value(&p->brokers, at);

		if (other != d && cluster_of(p, other) == cluster_of(p, d))
			return true;
	}
	return false;
}

/* ---- the plan ---- */

/* Returns why a shard can't be written as a Kafka partition, or NULL if it can. */
static const char *find_problem(struct reassignment *p, const struct new_members *shard,
                                const char *name)
{
	const struct model *m = p->m;
	uint32_t partition;
	size_t at;

	if (!is_kafka(m, &m->services[model_service_of(m, shard->shard)]))
		return "not in a Kafka service";
	if (!number_at_end(name, &partition, &at) || at < 2 || name[at - 1] != '-')
		return "not named TOPIC-PARTITION, such as 'orders-0'";
	VEC_EACH(member, &shard->members) {
		uint32_t broker = broker_id_of(m, member->place);

		if (broker == NO_BROKER)
			return "on a domain whose name does not end with a broker id";
		if (is_ambiguous(p, broker, member->place))
			return "on one of two domains whose names end with the same broker id";
	}
	return NULL;
}

/* Writes the broker ids of all replicas, or only those of observers. */
static void json_brokers(struct json *j, const char *key, const struct model *m,
                         const member_list *members, bool observers)
{
	json_open_array(j, key);
	VEC_EACH(member, members)
		if (!observers || member->role == ROLE_STANDBY)
			json_int(j, NULL, broker_id_of(m, member->place));
	json_close(j);
}

static void json_partition(struct json *j, const struct model *m, const member_list *members,
                           const char *name)
{
	bool has_observers = false;
	uint32_t partition;
	size_t at;

	if (!number_at_end(name, &partition, &at))
		return; /* can't happen: find_problem has checked it */
	CLEANUP(free_pointer) char *topic = xstrndup(name, at - 1);
	json_add(j, "{topic: %s, partition: %u", topic, partition);
	json_brokers(j, "replicas", m, members, false);
	VEC_EACH(member, members)
		has_observers |= member->role == ROLE_STANDBY;
	if (has_observers)
		json_brokers(j, "observers", m, members, true);
	json_close(j);
}

void reassignment_print_members(FILE *out, const struct model *m, const changed_shards *changed,
                                unwritten_list *ret_left)
{
	struct reassignment p = {.m = m};
	struct json j = json_to(out);

	find_brokers(&p, changed);
	json_add(&j, "{version: 1, partitions: [");
	VEC_EACH(shard, changed) {
		const char *name = str_text(m->strings, m->shards[shard->shard].name);
		const char *why = find_problem(&p, shard, name);

		if (why)
			vec_push(ret_left, (struct unwritten_moves){shard->shard, why});
		else
			json_partition(&j, m, &shard->members, name);
	}
	json_end(&j);
	table_release(&p.brokers);
	free(p.cluster);
}

void reassignment_print_moves(FILE *out, const struct model *m, const struct replica_move *moves,
                              size_t nmoves, unwritten_list *ret_left)
{
	CLEANUP(changed_shards_release) changed_shards changed = {0};

	members_after_moves(m, moves, nmoves, &changed);
	reassignment_print_members(out, m, &changed, ret_left);
}
