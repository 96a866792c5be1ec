/* operators - finds the reader for a custom resource of a known operator */
#include <string.h>

#include "base/mem.h"
#include "kubernetes/operators/operators_p.h"
#include "kubernetes/operators/readers_p.h"
#include "kubernetes/resource_p.h"
#include "kubernetes/resources/resources_p.h"
#include "kubernetes/workloads_p.h"

static const struct {
	const char *kind, *group;
	const char *required; /* a key that only patches for Kustomize omit, or NULL */
	void (*read)(const struct resource *r);
} kinds[] = {
	{"KafkaNodePool", STRIMZI, "storage", read_kafka_pool},
	{"Kafka", STRIMZI, NULL, read_kafka},
	{"KafkaTopic", STRIMZI, NULL, NULL}, /* it is read with its brokers */
	{"Cluster", "postgresql.cnpg.io", "storage", read_postgres},
	{"EtcdCluster", "etcd.aenix.io", NULL, read_aenix_etcd},
	{"EtcdCluster", "operator.etcd.io", "version", read_etcd},
	{"Elasticsearch", "elasticsearch.k8s.elastic.co", "version", read_elastic},
	{"K8ssandraCluster", "k8ssandra.io", NULL, read_cassandra},
	{"RabbitmqCluster", "rabbitmq.com", NULL, read_rabbitmq},
	{"TidbCluster", "pingcap.com", NULL, read_tidb},
	{"CrdbCluster", "crdb.cockroachlabs.com", NULL, read_cockroach},
	{"Tenant", "minio.min.io", "pools", read_minio_tenant},
	{"CephCluster", ROOK, NULL, read_ceph_cluster},
	{"CephBlockPool", ROOK, NULL, read_ceph_pool},
	{"CephFilesystem", ROOK, NULL, read_ceph_filesystem},
	{"CephObjectStore", ROOK, NULL, read_ceph_store},
	{"CephObjectZone", ROOK, NULL, read_ceph_store},
};

bool is_operator_resource(const char *kind, const char *group)
{
	ARRAY_EACH(k, kinds, COUNT_OF(kinds))
		if (!strcmp(kind, k->kind) && (!group || !strcmp(group, k->group)))
			return true;
	return false;
}

void read_operator_resource(const struct resource *r)
{
	size_t first = r->m->workloads.len;

	ARRAY_EACH(k, kinds, COUNT_OF(kinds)) {
		if (strcmp(r->kind, k->kind) != 0 || strcmp(r->group, k->group) != 0)
			continue;
		if (k->required && !yaml_get(r->spec, k->required))
			report_missing_key(r, k->required);
		else if (k->read)
			k->read(r);
	}
	/* Annotations of a resource are about all of its workloads, from number `first` on. */
	struct workload set = {0};

	if (first < r->m->workloads.len)
		read_annotations(r, yaml_get(r->node, "metadata"), &set);
	for (size_t i = first; i < r->m->workloads.len; i++) {
		struct workload *w = &r->m->workloads.at[i];

		w->survive = set.survive;
		w->is_survive_own = set.is_survive_own;
		w->is_zone_aware = set.is_zone_aware;
		w->result.system = set.system_is_set ? set.result.system : w->result.system;
		w->system_pos = set.system_pos;
		w->system_is_set = set.system_is_set;
	}
}
