/* kinds - the list of all kinds of exports */
#include "import/kinds_p.h"

#include "import/reader_p.h"

const struct kind *const export_kinds[] = {
	&kafka_kind,
	&kubernetes_kind,
	&ceph_kind,
	&elasticsearch_kind,
	&cassandra_kind,
	&etcd_kind,
	&consul_kind,
	&zookeeper_kind,
	&mongodb_kind,
	&patroni_kind,
	&postgres_kind,
	&cockroachdb_kind,
	&tikv_kind,
	&minio_kind,
	&hdfs_kind,
	&foundationdb_kind,
	&glusterfs_kind,
	&redis_kind,
	&mysql_kind,
	&galera_kind,
	&rabbitmq_kind,
	&nats_kind,
	&netbox_kind,
	&csv_kind,
	NULL,
};
_Static_assert(COUNT_OF(export_kinds) <= 32, "each kind needs a bit in found_machine.up_for");
