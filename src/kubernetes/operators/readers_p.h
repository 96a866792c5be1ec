/*
 * readers - the reader for each custom resource, and what these readers share
 *
 * Each reader gives the pods the labels and the default rules of the operator, as far as they are
 * documented. Rules of a pod template in the resource are read as for any other pod.
 *
 * A reader turns one struct resource into the struct workload and struct budget entries that the
 * operator would create. operators.c has the table of readers. They run after all files are read,
 * because custom resources refer to each other. Results belong to the arena of r->m.
 */
#ifndef KUBERNETES_OPERATORS_READERS_P_H
#define KUBERNETES_OPERATORS_READERS_P_H

#include "base/shell_words.h"
#include "kubernetes/resource_p.h"

struct label_pair { const char *key, *value; };

#define ROOK "ceph.rook.io"

#define STRIMZI "kafka.strimzi.io"

/* ---- parts.c ---- */

/* Returns `rest` with the labels in `pairs` added. `pairs` ends with a NULL key. */
const struct label *with_labels(const struct resource *r, const struct label_pair *pairs,
                                const struct label *rest);
/* A selector for the first `n` labels. */
struct selector selector_for(const struct resource *r, const struct label_pair *pairs,
                             size_t n);
/* A selector for a single label. */
struct selector selector_of(const struct resource *r, const char *key, const char *value);
/*
 * Adds the disruption budget that an operator creates. Its maxUnavailable is the value `set` in the
 * resource, or `otherwise` if `set` is NULL.
 */
void add_operator_budget(const struct resource *r, struct selector selector,
                         const struct yaml_node *set, const char *otherwise);
/* Adds a budget whose `spec` is written as in a PodDisruptionBudget. */
void add_written_budget(const struct resource *r, struct selector selector,
                        const struct yaml_node *spec);
/*
 * Sets the system that the operator runs. `rules_in` is the mapping of the resource to which spread
 * constraints are added.
 */
void set_system(struct workload *w, const char *system, enum member_need need,
                const char *rules_in);
/*
 * Adds an operator's anti-affinity: the pods prefer, or with `required` must have, nodes with
 * different values of the label `key`.
 */
void keep_apart(const struct resource *r, struct workload *w, const char *key, bool required,
                struct src_pos pos);
bool has_annotation(const struct resource *r, const char *key, const char *value);
/* Adds a note for a resource without a key that only patches for Kustomize omit. */
void report_missing_key(const struct resource *r, const char *key);
/*
 * Restricts the pods to nodes whose label `key` is one of `names`, and adds a required spread
 * constraint with a skew of 1, at the position of `named_in`. Appends NULL to `names`. Does nothing
 * if `names` is empty.
 */
void divide_evenly(const struct resource *r, struct workload *w, const char *key, word_list *names,
                   const struct yaml_node *named_in);
/*
 * Returns whether the file of `r` is closer to the file of `pool` than the file of `best` is, as
 * closeness() measures it. True if `best` is NULL.
 */
bool is_closer(const struct resource *r, const struct resource *best,
               const struct resource *pool);

/* ---- kafka_topics.c ---- */

/*
 * Returns the Kafka resource that the label strimzi.io/cluster of a node pool or a topic names, in
 * the same namespace, or NULL. Of several, prefers one in the same file, then one in the same
 * directory, and then the first.
 */
const struct resource *find_kafka(const struct resource *part);
/*
 * Returns the copies of the topics that can lose the fewest brokers. `kafka` is their cluster's
 * resource, or NULL.
 */
struct data_copies weakest_topics(const struct resource *kafka);

/* ---- the readers of resources, in a file for each operator ---- */

void read_ceph_cluster(const struct resource *r);
void read_ceph_pool(const struct resource *r);
void read_ceph_filesystem(const struct resource *r);
/* Reads a CephObjectStore or a CephObjectZone. */
void read_ceph_store(const struct resource *r);
/* Reads a Kafka resource of Strimzi. */
void read_kafka(const struct resource *r);
void read_kafka_pool(const struct resource *r);
void read_minio_tenant(const struct resource *r);
void read_tidb(const struct resource *r);
/* Reads a CloudNativePG Cluster. */
void read_postgres(const struct resource *r);
/* These read an EtcdCluster of etcd.aenix.io and of operator.etcd.io. */
void read_aenix_etcd(const struct resource *r);
void read_etcd(const struct resource *r);
/* Reads an Elasticsearch resource. */
void read_elastic(const struct resource *r);
void read_cassandra(const struct resource *r);
void read_rabbitmq(const struct resource *r);
void read_cockroach(const struct resource *r);

/* ---- inherited.c ---- */

/*
 * Returns a part of `parent` for `child` to read, or NULL for none. If it is from another manifest,
 * its positions have INHERITED_POSITION, so that findings can name that one.
 */
const struct yaml_node *inherit_from(const struct resource *child, const struct resource *parent,
                                     const struct yaml_node *part);

#endif
