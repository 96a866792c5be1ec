/*
 * pod_system - finds the system of a pod by its containers, and how many members it needs
 *
 * The last part of an image name counts, in any registry: "etcd" of "quay.io/coreos/etcd:v3.5".
 */
#include "model/pod_system.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "base/text.h"

/* Patterns of fnmatch. The first row that matches counts. */
static const struct { const char *image, *system; enum member_need need; } images[] = {
	{"etcd", "etcd", NEEDS_MAJORITY}, {"zookeeper", "zookeeper", NEEDS_MAJORITY},
	{"*-zookeeper", "zookeeper", NEEDS_MAJORITY}, {"consul", "consul", NEEDS_MAJORITY},
	{"consul-enterprise", "consul", NEEDS_MAJORITY}, {"vault", "vault", NEEDS_MAJORITY},
	{"vault-enterprise", "vault", NEEDS_MAJORITY}, {"openbao", "vault", NEEDS_MAJORITY},
	{"mongo", "mongodb", NEEDS_MAJORITY}, {"mongodb", "mongodb", NEEDS_MAJORITY},
	{"mongodb-*-server", "mongodb", NEEDS_MAJORITY},
	{"percona-server-mongodb", "mongodb", NEEDS_MAJORITY},
	{"clickhouse-keeper", "clickhouse-keeper", NEEDS_MAJORITY}, {"pd", "pd", NEEDS_MAJORITY},
	{"mariadb-galera", "galera", NEEDS_MAJORITY},
	{"percona-xtradb-cluster", "galera", NEEDS_MAJORITY},
	{"redis-sentinel", "redis-sentinels", NEEDS_MAJORITY},
	{"valkey-sentinel", "redis-sentinels", NEEDS_MAJORITY}, {"kafka", "kafka", NEEDS_DATA},
	{"redpanda", "redpanda", NEEDS_DATA}, {"yugabyte", "yugabytedb", NEEDS_DATA},
	{"valkey-cluster", "valkey-cluster", NEEDS_DATA},
	{"cp-kafka", "kafka", NEEDS_DATA}, {"cp-server", "kafka", NEEDS_DATA},
	{"redis-cluster", "redis-cluster", NEEDS_DATA}, {"cassandra", "cassandra", NEEDS_DATA},
	{"cass-management-api", "cassandra", NEEDS_DATA}, {"dse-server", "cassandra", NEEDS_DATA},
	{"scylla", "scylladb", NEEDS_DATA}, {"elasticsearch", "elasticsearch", NEEDS_DATA},
	{"opensearch", "opensearch", NEEDS_DATA}, {"cockroach", "cockroachdb", NEEDS_DATA},
	{"tikv", "tikv", NEEDS_DATA}, {"minio", "minio", NEEDS_DATA},
	{"clickhouse-server", "clickhouse-replicated", NEEDS_DATA},
	{"clickhouse", "clickhouse-replicated", NEEDS_DATA}, {"bookkeeper", "bookkeeper", NEEDS_DATA},
	{"rabbitmq", "rabbitmq-quorum", NEEDS_DATA}, {"nats", JETSTREAM_SYSTEM, NEEDS_ONE},
	{"redis", "redis-sentinel", NEEDS_ONE}, {"valkey", "redis-sentinel", NEEDS_ONE},
	{"patroni", "postgres-patroni", NEEDS_ONE}, {"spilo", "postgres-patroni", NEEDS_ONE},
	{"spilo-*", "postgres-patroni", NEEDS_ONE}, {"postgresql", "primary-standby", NEEDS_ONE},
	{"postgres", "primary-standby", NEEDS_ONE}, {"mysql", "mysql-group-replication", NEEDS_ONE},
	{"community-server", "mysql-group-replication", NEEDS_ONE},
};

/* Variables that give a container a role. The value has the word. */
static const struct { const char *name, *word, *system; } roles[] = {
	{"KAFKA_CFG_PROCESS_ROLES", "controller", "kraft"},
	{"KAFKA_PROCESS_ROLES", "controller", "kraft"},
	{"ELASTICSEARCH_NODE_ROLES", "master", "elasticsearch"},
	{"node.roles", "master", "elasticsearch"},
	{"cluster.initial_master_nodes", "", "elasticsearch"}, /* only for nodes that vote */
	{"cluster.initial_cluster_manager_nodes", "", "opensearch"},
};

static bool is_text(const char *text, const char *wanted)
{
	return text && !strcmp(text, wanted);
}

static void offer_system(struct pod_system *s, const char *name, enum member_need need)
{
	if (need == NEEDS_DATA || is_text(name, JETSTREAM_SYSTEM))
		s->divided = name;
	if (s->name && need <= s->need)
		return;
	s->name = name;
	s->need = need;
}

/* `name`: an image or a program. */
static void offer_name(struct pod_system *s, const char *name)
{
	const char *slash = strrchr(name, '/'), *last = slash ? slash + 1 : name;
	char text[128]; /* the last part of the name, without tag and digest */

	snprintf(text, sizeof(text), "%.*s", (int)strcspn(last, ":@"), last);
	for (size_t i = 0; i < COUNT_OF(images); i++)
		if (!fnmatch(images[i].image, text, 0)) {
			offer_system(s, images[i].system, images[i].need);
			return;
		}
}

/* Whether a variable gives a server no other role than to vote. */
static bool only_votes(const char *name, const char *value)
{
	for (size_t i = 0; i < COUNT_OF(roles); i++)
		if (is_text(name, roles[i].name) && *roles[i].word && strstr(value, roles[i].word))
			return !strstr(value, "broker") && !strstr(value, "data");
	return false;
}

static void read_variable(struct pod_system *s, const char *name, const char *value)
{
	for (size_t i = 0; i < COUNT_OF(roles); i++)
		if (is_text(name, roles[i].name) && strstr(value, roles[i].word))
			offer_system(s, roles[i].system, NEEDS_MAJORITY);
	s->has_no_data |= is_text(name, "REDIS_REPLICATION_MODE") && is_text(value, "replica");
	s->has_no_data |= is_text(name, "ELASTICSEARCH_NODE_ROLES") && !strstr(value, "master") &&
	                  !strstr(value, "data");
	if (only_votes(name, value))
		s->divided = NULL;
	s->is_arbiter |= is_text(name, "MONGODB_REPLICA_SET_MODE") && is_text(value, "arbiter");
}

static bool has_port_named(const struct container *c, const char *name)
{
	VEC_EACH(port, &c->port_names)
		if (is_text(*port, name))
			return true;
	return false;
}

/* Whether the words of a container, with a blank before and after each, match a pattern. */
static bool runs(const struct container *c, const char *pattern)
{
	CLEANUP(sb_release) struct strbuf line = {0};

	sb_addc(&line, ' ');
	VEC_EACH(word, &c->words)
		sb_addf(&line, "%s ", *word);
	return !fnmatch(pattern, sb_text(&line), 0);
}

/* A program with its configuration, not the name of a host, as in "redis-cli -h redis-sentinel". */
static bool runs_sentinel(const struct container *c)
{
	return is_text(c->name, "sentinel") || runs(c, "* --sentinel[ \n;]*") ||
	       runs(c, "*redis-sentinel /*") || runs(c, " redis-sentinel *") ||
	       runs(c, "*valkey-sentinel /*") || runs(c, " valkey-sentinel *");
}

/* The image of Vault also has programs for its clients. */
static bool runs_vault_client(const struct container *c)
{
	struct pod_system alone = {0};

	if (c->image)
		offer_name(&alone, c->image);
	return is_text(alone.name, "vault") && !runs(c, "* server *") &&
	       (runs(c, "* agent *") || runs(c, "* proxy *"));
}

static bool has_jetstream_option(const struct container *c)
{
	VEC_EACH(word, &c->words)
		if (is_text(*word, "-js") || is_text(*word, "--js") || is_text(*word, "-jetstream") ||
		    is_text(*word, "--jetstream"))
			return true;
	return false;
}

bool is_disk_for_messages(const char *claim)
{
	return !strstr(claim, "resolver") && !strstr(claim, "jwt"); /* these are for accounts */
}

void pod_system_add_container(struct pod_system *s, const struct container *c)
{
	if (runs_vault_client(c))
		return;
	if (c->image)
		offer_name(s, c->image);
	if (c->has_command)
		offer_name(s, c->words.at[0]);
	/* Sentinel is a program in the image of Redis */
	if (is_text(s->name, "redis-sentinel") && runs_sentinel(c))
		offer_system(s, "redis-sentinels", NEEDS_MAJORITY);
	VEC_EACH(v, &c->variables)
		read_variable(s, v->name, v->value);
	/* Bitnami's chart sets the roles in a ConfigMap */
	if (is_text(s->name, "kafka") && has_port_named(c, "controller"))
		offer_system(s, "kraft", NEEDS_MAJORITY);
	if (is_text(s->name, JETSTREAM_SYSTEM) && (has_jetstream_option(c) || s->has_disk_for_messages))
		offer_system(s, JETSTREAM_SYSTEM, NEEDS_MAJORITY);
}

void container_release(struct container *c)
{
	free_all(c->words.at, c->port_names.at, c->variables.at);
}
