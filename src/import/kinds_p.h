/* kinds - the list of all kinds of exports */
#ifndef IMPORT_KINDS_P_H
#define IMPORT_KINDS_P_H

#include "import/reader_p.h"

/* Each kind is in a file of readers/. */

extern const struct kind *const export_kinds[]; /* ends with NULL */
extern const struct kind cassandra_kind, ceph_kind, cockroachdb_kind, consul_kind, csv_kind,
	elasticsearch_kind, etcd_kind, foundationdb_kind, galera_kind, glusterfs_kind, hdfs_kind,
	kafka_kind,
	kubernetes_kind, minio_kind, mongodb_kind, mysql_kind, nats_kind, netbox_kind,
	patroni_kind, postgres_kind,
	rabbitmq_kind, redis_kind, tikv_kind, zookeeper_kind;

#endif
