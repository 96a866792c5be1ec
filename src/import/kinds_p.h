/*
 * kinds - the list of all kinds of exports
 *
 * A kind is a product whose exports can be imported. Each has two files in readers/: X.c defines
 * its struct kind with a parser for each format, and X.yaml has its texts and commands. Readers
 * only report what they see, through reader_p.h. Files can come in any order, so whatever depends
 * on several of them waits for inv_call_at_end().
 */
#ifndef IMPORT_KINDS_P_H
#define IMPORT_KINDS_P_H

#include "import/reader_p.h"

extern const struct kind *const export_kinds[]; /* ends with NULL */
extern const struct kind cassandra_kind, ceph_kind, cockroachdb_kind, consul_kind, csv_kind,
	elasticsearch_kind, etcd_kind, foundationdb_kind, galera_kind, glusterfs_kind, hdfs_kind,
	kafka_kind,
	kubernetes_kind, minio_kind, mongodb_kind, mysql_kind, nats_kind, netbox_kind,
	patroni_kind, postgres_kind,
	rabbitmq_kind, redis_kind, tikv_kind, zookeeper_kind;

#endif
