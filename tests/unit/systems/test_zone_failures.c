/*
 * Tests every built-in system with 3 and 5 replicas in 3 zones, after the failure of one and of two
 * zones.
 *
 * The table shows the effect of changes in a system or a rule on all systems.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "engine/state.h"
#include "lib/given.h"
#include "lib/stories.h"
#include "loader/builtin_systems.h"

#define FILE_OF(system) "faultline: 1\nlevels: [region, az, node]\n" \
	"topology: {r: {a: [a1, a2], b: [b1, b2], c: [c1]}}\n" \
	"services: {three: {system: %s, replicas: [a1, b1, c1]}, five: {system: %s, replicas: [a1, a2, b1, b2, c1]}}\n"

static const struct failure { const char *service, *actions; } failures[] = {
	{"three", "kill a"}, {"three", "kill a b"}, {"five", "kill a"}, {"five", "kill a c"},
};

/* Writes, reads, data and RTO after each failure. */
static const struct row { const char *system, *after[COUNT(failures)]; } table[] = {
	{"active-active", {"yes yes tail, 70 s", "yes yes tail, 70 s", "yes yes tail, 70 s", "yes yes tail, 70 s"}},
	{"active-passive", {"no no stale, 32 min 30 s", "no no stale, 32 min 30 s", "no no stale, 32 min 30 s", "no no stale, 32 min 30 s"}},
	{"anycast", {"yes yes safe, 40 s", "yes yes safe, 40 s", "yes yes safe, 40 s", "yes yes safe, 40 s"}},
	{"aurora-global", {"yes yes safe, 0", "no no tail, -", "no yes safe, -", "no no safe, -"}},
	{"aurora-instances", {"yes yes safe, 60 s", "yes yes safe, 60 s", "yes yes safe, 60 s", "yes yes safe, 60 s"}},
	{"aurora", {"yes yes safe, 60 s", "no no tail, -", "yes yes safe, 60 s", "no no tail, -"}},
	{"azure-cosmos-db", {"yes yes tail, 15 min", "yes yes tail, 15 min", "yes yes tail, 15 min", "yes yes tail, 15 min"}},
	{"backup", {"no no backup, 4 h 5 min", "no no backup, 4 h 5 min", "no no backup, 4 h 5 min", "no no backup, 4 h 5 min"}},
	{"bookkeeper", {"no yes safe, -", "no no tail, -", "yes no tail, 5 s", "no no tail, -"}},
	{"cassandra", {"yes yes safe, 2 s", "no no tail, -", "yes yes safe, 2 s", "no no tail, -"}},
	{"ceph-ec", {"no no lost, -", "no no lost, -", "no no lost, -", "no no lost, -"}},
	{"ceph-stretch", {"yes yes safe, 37 s", "yes yes safe, 37 s", "yes yes safe, 37 s", "yes yes safe, 37 s"}},
	{"ceph", {"yes yes safe, 32 s", "no no safe, -", "yes yes safe, 32 s", "no no safe, -"}},
	{"clickhouse-keeper", {"yes yes safe, 3 s", "no no tail, -", "yes yes safe, 3 s", "no no tail, -"}},
	{"clickhouse-replicated", {"yes yes tail, 1 s", "yes yes tail, 1 s", "yes yes tail, 1 s", "yes yes tail, 1 s"}},
	{"cloudnative-pg", {"yes yes tail, 20 s", "yes yes tail, 20 s", "yes yes tail, 20 s", "yes yes tail, 20 s"}},
	{"cockroachdb", {"yes yes safe, 9 s", "no no tail, -", "yes yes safe, 9 s", "no no tail, -"}},
	{"consensus", {"yes yes safe, 2 s", "no no tail, -", "yes yes safe, 2 s", "no no tail, -"}},
	{"consul-wan", {"yes yes safe, 10 s", "no stale tail, -", "yes yes safe, 10 s", "no stale tail, -"}},
	{"consul", {"yes yes safe, 10 s", "no stale tail, -", "yes yes safe, 10 s", "no stale tail, -"}},
	{"container-cluster", {"yes yes safe, 2 s", "no no tail, -", "yes yes safe, 2 s", "no no tail, -"}},
	{"control-plane", {"yes yes safe, 2 s", "no no tail, -", "yes yes safe, 2 s", "no no tail, -"}},
	{"drbd", {"yes yes safe, 16 s", "yes yes safe, 16 s", "yes yes safe, 16 s", "yes yes safe, 16 s"}},
	{"dynamodb-mrec", {"yes yes safe, 0", "no no tail, -", "yes yes safe, 0", "no no tail, -"}},
	{"dynamodb-mrsc", {"yes yes safe, 0", "no stale tail, -", "yes yes safe, 0", "no stale tail, -"}},
	{"elasticsearch-masters", {"yes yes safe, 31 s", "no no tail, -", "yes yes safe, 31 s", "no no tail, -"}},
	{"elasticsearch", {"yes yes safe, 61 s", "no yes safe, -", "yes yes safe, 61 s", "no yes safe, -"}},
	{"etcd", {"yes yes safe, 2 s", "no no tail, -", "yes yes safe, 2 s", "no no tail, -"}},
	{"foundationdb-three-data-hall", {"no no safe, -", "no no safe, -", "no no safe, -", "no no safe, -"}},
	{"foundationdb-three-datacenter", {"no no safe, -", "no no safe, -", "no no safe, -", "no no safe, -"}},
	{"galera", {"yes yes safe, 5 s", "no no safe, -", "yes yes safe, 5 s", "no no safe, -"}},
	{"garage", {"yes yes safe, 75 s", "no no tail, -", "yes yes safe, 75 s", "no no tail, -"}},
	{"glusterfs", {"yes yes safe, 84 s", "no no safe, -", "yes yes safe, 84 s", "no no safe, -"}},
	{"hbase", {"yes yes safe, 70 s", "yes yes safe, 70 s", "yes yes safe, 70 s", "yes yes safe, 70 s"}},
	{"hcp-consul", {"yes yes safe, 2 s", "no stale tail, -", "yes yes safe, 2 s", "no stale tail, -"}},
	{"hdfs-ec", {"no no lost, -", "no no lost, -", "no no lost, -", "no no lost, -"}},
	{"hdfs-namenodes", {"yes yes safe, 40 s", "yes yes safe, 40 s", "yes yes safe, 40 s", "yes yes safe, 40 s"}},
	{"hdfs", {"yes yes safe, 75 s", "yes yes safe, 75 s", "yes yes safe, 75 s", "yes yes safe, 75 s"}},
	{"kafka-acks1", {"yes yes tail, 9 s", "yes yes tail, 9 s", "yes yes tail, 9 s", "yes yes tail, 9 s"}},
	{"kafka-msk", {"yes yes safe, 9 s", "no yes safe, -", "yes yes safe, 9 s", "yes yes safe, 9 s"}},
	{"kafka-observers", {"no yes safe, -", "no yes safe, -", "yes yes safe, 9 s", "no yes safe, -"}},
	{"kafka", {"yes yes safe, 9 s", "yes yes safe, 9 s", "yes yes safe, 9 s", "yes yes safe, 9 s"}},
	{"keepalived", {"yes yes safe, 4 s", "yes yes safe, 4 s", "yes yes safe, 4 s", "yes yes safe, 4 s"}},
	{"kong", {"yes yes safe, 10 s", "yes yes safe, 10 s", "yes yes safe, 10 s", "yes yes safe, 10 s"}},
	{"kraft", {"yes yes safe, 3 s", "no no tail, -", "yes yes safe, 3 s", "no no tail, -"}},
	{"load-balancer", {"yes yes safe, 6 s", "yes yes safe, 6 s", "yes yes safe, 6 s", "yes yes safe, 6 s"}},
	{"longhorn", {"yes yes safe, 8 s", "yes yes safe, 8 s", "yes yes safe, 8 s", "yes yes safe, 8 s"}},
	{"master-slave", {"no stale stale, 31 min 30 s", "no stale stale, 31 min 30 s", "no stale stale, 31 min 30 s", "no stale stale, 31 min 30 s"}},
	{"minio-site-replication", {"yes yes tail, 60 s", "yes yes tail, 60 s", "yes yes tail, 60 s", "yes yes tail, 60 s"}},
	{"minio", {"yes yes safe, 25 s", "no no lost, -", "yes yes safe, 25 s", "no no lost, -"}},
	{"mirrormaker", {"yes yes safe, 9 s", "yes yes safe, 9 s", "yes yes safe, 9 s", "yes yes safe, 9 s"}},
	{"mongodb", {"yes yes safe, 20 s", "no no tail, -", "yes yes safe, 20 s", "no no tail, -"}},
	{"multi-master", {"yes yes tail, 10 s", "yes yes tail, 10 s", "yes yes tail, 10 s", "yes yes tail, 10 s"}},
	{"mysql-group-replication", {"yes yes safe, 11 s", "no stale tail, -", "yes yes safe, 11 s", "no stale tail, -"}},
	{"mysql-semisync", {"yes yes safe, 13 s", "yes yes tail, 23 s", "yes yes tail, 13 s", "yes yes tail, 13 s"}},
	{"nats-jetstream", {"yes yes safe, 9 s", "no no tail, -", "yes yes safe, 9 s", "no no tail, -"}},
	{"opensearch-managers", {"yes yes safe, 31 s", "no no tail, -", "yes yes safe, 31 s", "no no tail, -"}},
	{"opensearch", {"yes yes safe, 61 s", "no yes safe, -", "yes yes safe, 61 s", "no yes safe, -"}},
	{"pacemaker", {"yes yes safe, 37 s", "no no safe, -", "yes yes safe, 37 s", "no no safe, -"}},
	{"pd", {"yes yes safe, 8 s", "no no tail, -", "yes yes safe, 8 s", "no no tail, -"}},
	{"postgres-patroni-quorum", {"yes yes safe, 40 s", "no yes tail, -", "no yes tail, -", "no yes tail, -"}},
	{"postgres-patroni-strict", {"yes yes safe, 40 s", "no yes tail, -", "yes yes tail, 40 s", "yes yes tail, 40 s"}},
	{"postgres-patroni-sync", {"yes yes safe, 40 s", "no stale stale, 30 min 40 s", "no stale stale, 30 min 40 s", "no stale stale, 30 min 40 s"}},
	{"postgres-patroni", {"yes yes tail, 40 s", "yes yes tail, 40 s", "yes yes tail, 40 s", "yes yes tail, 40 s"}},
	{"postgres-sync", {"no yes safe, 31 min 10 s", "no yes tail, -", "no yes tail, 31 min 10 s", "no yes tail, 31 min 10 s"}},
	{"nomad", {"yes yes safe, 2 s", "no stale tail, -", "yes yes safe, 2 s", "no stale tail, -"}},
	{"powerdns-database", {"yes yes safe, 0", "yes yes safe, 0", "yes yes safe, 0", "yes yes safe, 0"}},
	{"powerdns-zones", {"no stale stale, 31 min", "no stale stale, 31 min", "no stale stale, 31 min", "no stale stale, 31 min"}},
	{"powerdns", {"yes yes safe, 2 s", "yes yes safe, 2 s", "yes yes safe, 2 s", "yes yes safe, 2 s"}},
	{"primary-backup", {"no no backup, 4 h 5 min", "no no backup, 4 h 5 min", "no no backup, 4 h 5 min", "no no backup, 4 h 5 min"}},
	{"primary-standby", {"no stale stale, 31 min 30 s", "no stale stale, 31 min 30 s", "no stale stale, 31 min 30 s", "no stale stale, 31 min 30 s"}},
	{"prometheus", {"yes yes safe, 0", "yes yes safe, 0", "yes yes safe, 0", "yes yes safe, 0"}},
	{"proxmox-ha", {"yes yes safe, 2 min", "no no safe, -", "yes yes safe, 2 min", "no no safe, -"}},
	{"pulsar", {"yes yes safe, 5 s", "no no tail, -", "yes no tail, 5 s", "yes no tail, 5 s"}},
	{"rabbitmq-quorum", {"yes yes safe, 6 s", "no no tail, -", "yes yes safe, 6 s", "no no tail, -"}},
	{"rabbitmq-mirrored", {"yes yes safe, 76 s", "yes yes safe, 76 s", "yes yes safe, 76 s", "yes yes safe, 76 s"}},
	{"raft", {"yes yes safe, 2 s", "no no tail, -", "yes yes safe, 2 s", "no no tail, -"}},
	{"rds-multi-az-cluster", {"yes yes safe, 35 s", "no yes tail, -", "yes yes safe, 35 s", "no yes tail, -"}},
	{"rds-multi-az", {"yes yes safe, 2 min", "no no stale, 30 min 30 s", "no no stale, 30 min 30 s", "no no stale, 30 min 30 s"}},
	{"redis-cluster-masters", {"yes yes safe, 15 s", "no no safe, -", "yes yes safe, 15 s", "no no safe, -"}},
	{"redis-cluster", {"yes yes stale, 17 s", "yes yes stale, 17 s", "yes yes stale, 17 s", "yes yes stale, 17 s"}},
	{"redis-sentinel", {"yes yes stale, 32 s", "yes yes stale, 32 s", "yes yes stale, 32 s", "yes yes stale, 32 s"}},
	{"redis-sentinels", {"yes yes safe, 0", "no no safe, -", "yes yes safe, 0", "no no safe, -"}},
	{"redpanda", {"yes yes safe, 1.8 s", "no no tail, -", "yes yes safe, 1.8 s", "no no tail, -"}},
	{"regional-service", {"yes yes safe, 0", "no no tail, -", "yes yes safe, 0", "no no tail, -"}},
	{"route53", {"yes yes safe, 2 min 30 s", "yes yes safe, 2 min 30 s", "yes yes safe, 2 min 30 s", "yes yes safe, 2 min 30 s"}},
	{"s3-crr", {"no stale stale, 32 min", "no stale stale, 32 min", "no stale stale, 32 min", "no stale stale, 32 min"}},
	{"s3", {"yes yes safe, 0", "no no tail, -", "yes yes safe, 0", "no no tail, -"}},
	{"scylladb-topology", {"yes yes safe, 2 s", "no no tail, -", "yes yes safe, 2 s", "no no tail, -"}},
	{"scylladb", {"yes yes safe, 2 s", "no no tail, -", "yes yes safe, 2 s", "no no tail, -"}},
	{"seaweedfs", {"no yes safe, -", "no yes safe, -", "no yes safe, -", "no yes safe, -"}},
	{"spanner", {"yes yes safe, 11 s", "no no tail, -", "yes yes safe, 11 s", "no no tail, -"}},
	{"sqlserver-ag", {"yes yes safe, 25 s", "yes yes safe, 25 s", "yes yes safe, 25 s", "yes yes safe, 25 s"}},
	{"stateless", {"yes yes safe, 6 s", "yes yes safe, 6 s", "yes yes safe, 6 s", "yes yes safe, 6 s"}},
	{"stretch-cluster", {"yes yes safe, 15 s", "no no tail, -", "yes yes safe, 15 s", "no no tail, -"}},
	{"tidb-dr-auto-sync", {"yes yes safe, 80 s", "no no safe, 40 min 10 s", "yes yes safe, 80 s", "no no safe, 40 min 10 s"}},
	{"tikv", {"yes yes safe, 20 s", "no no tail, -", "yes yes safe, 20 s", "no no tail, -"}},
	{"valkey-cluster", {"yes yes stale, 17 s", "yes yes stale, 17 s", "yes yes stale, 17 s", "yes yes stale, 17 s"}},
	{"valkey-sentinel", {"yes yes stale, 32 s", "yes yes stale, 32 s", "yes yes stale, 32 s", "yes yes stale, 32 s"}},
	{"vault", {"yes yes safe, 15 s", "no no tail, -", "yes yes safe, 15 s", "no no tail, -"}},
	{"vm-cluster", {"yes yes safe, 2 min", "no no safe, -", "yes yes safe, 2 min", "no no safe, -"}},
	{"vsphere-ha", {"yes yes safe, 75 s", "yes yes safe, 75 s", "yes yes safe, 75 s", "yes yes safe, 75 s"}},
	{"yugabytedb", {"yes yes safe, 4 s", "no no tail, -", "yes yes safe, 4 s", "no no tail, -"}},
	{"zookeeper-hierarchical", {"yes yes safe, 11 s", "no no tail, -", "yes yes safe, 11 s", "no no tail, -"}},
	{"zookeeper", {"yes yes safe, 11 s", "no no tail, -", "yes yes safe, 11 s", "no no tail, -"}},
};

static void add_verdict(struct strbuf *sb, const struct outcome *o)
{
	char rto[32];

	sb_addf(sb, "%s %s %s, %s", answer_names[o->writes], answer_names[o->reads], data_names[o->data],
	        o->rto == DURATION_NONE ? "-" : duration_text(o->rto, rto));
}

static const struct row *row_of(const char *system)
{
	for (size_t i = 0; i < COUNT(table); i++)
		if (!strcmp(table[i].system, system))
			return &table[i];
	fail_msg("the table has no row for the system '%s'", system);
	return NULL;
}

static void check_system(const char *system)
{
	const struct row *row = row_of(system);
	struct strbuf yaml = {0};

	sb_addf(&yaml, FILE_OF(system), system, system);
	struct model *m = given_model(sb_text(&yaml));
	struct engine *e = engine_new(m);
	for (size_t i = 0; i < COUNT(failures); i++) {
		struct state *s = state_new(e);
		struct strbuf found = {0};

		play_actions(s, failures[i].actions);
		add_verdict(&found, state_outcome(s, first_shard_of(m, failures[i].service)));
		if (strcmp(sb_text(&found), row->after[i]))
			fail_msg("%s, %s: after '%s' it is '%s', not '%s'", system, failures[i].service, failures[i].actions,
			         sb_text(&found), row->after[i]);
		sb_release(&found);
		state_free(s);
	}
	engine_free(e);
	model_free(m);
	sb_release(&yaml);
}

static void systems__do_after_failures_of_zones_what_the_table_says(void **state)
{
	(void)state;
	for (const struct embedded *b = builtin_systems; b->name; b++)
		check_system(b->name);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(systems__do_after_failures_of_zones_what_the_table_says),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
