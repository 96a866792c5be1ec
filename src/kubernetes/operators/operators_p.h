/*
 * operators - workloads that operators create from custom resources
 *
 * Each reader gives the pods the labels and the default rules of the operator, as far as they are
 * documented. Rules of a pod template in the resource are read as for any other pod.
 */
#ifndef KUBERNETES_OPERATORS_OPERATORS_P_H
#define KUBERNETES_OPERATORS_OPERATORS_P_H

#include "kubernetes/workloads_p.h"

struct label_pair { const char *key, *value; };

typedef VEC(const char *) name_list;

#define ROOK "ceph.rook.io"

#define STRIMZI "kafka.strimzi.io"

/* ---- parts.c ---- */

/* Adds labels; the list ends with a NULL key. */
const struct label *with_labels(const struct resource *r, const struct label_pair *pairs,
                                const struct label *rest);
/* A selector for the first `n` labels. */
struct selector selector_for(const struct resource *r, const struct label_pair *pairs,
                             size_t n);
/* A selector for a single label. */
struct selector selector_of(const struct resource *r, const char *key, const char *value);
/* The budget of an operator: `set` is a number in the resource, or NULL for the default. */
void add_operator_budget(const struct resource *r, struct selector selector,
                         const struct yaml_node *set, const char *otherwise);
/* A budget that is written as in a PodDisruptionBudget. */
void add_written_budget(const struct resource *r, struct selector selector,
                        const struct yaml_node *spec);
/*
 * Sets the system that the operator runs. `rules_in` is the mapping of the resource to which spread
 * constraints are added.
 */
void set_system(struct workload *w, const char *system, enum member_need need,
                const char *rules_in);
/* A rule that the operator adds: pods prefer, or must have, different domains. */
void keep_apart(const struct resource *r, struct workload *w, const char *key, bool required,
                struct src_pos pos);
bool has_annotation(const struct resource *r, const char *key, const char *value);
/* Adds a note for a resource without a key that only patches for Kustomize omit. */
void report_missing_key(const struct resource *r, const char *key);
/*
 * Pods are divided evenly among domains that the resource names, if any. This is as strict as a
 * spread constraint over these domains.
 */
void divide_evenly(const struct resource *r, struct workload *w, const char *key,
                   name_list *names, const struct yaml_node *named_in);
/* Whether a resource is closer to a pool than `best`, which can be NULL. */
bool is_closer(const struct resource *r, const struct resource *best,
               const struct resource *pool);

/* ---- kafka_topics.c ---- */

/* The closest Kafka resource of a node pool or a topic, or NULL. */
const struct resource *find_kafka(const struct resource *part);
/* The copies of the topics of a cluster that can lose the fewest brokers. `kafka`: or NULL. */
struct data_copies weakest_topics(const struct resource *kafka);

/* ---- the readers of resources, in a file for each operator ---- */

void read_ceph_cluster(const struct resource *r);
void read_ceph_pool(const struct resource *r);
void read_ceph_filesystem(const struct resource *r);
/* An object store, or a zone of several. */
void read_ceph_store(const struct resource *r);
void read_kafka(const struct resource *r);
void read_kafka_pool(const struct resource *r);
void read_minio_tenant(const struct resource *r);
void read_tidb(const struct resource *r);
void read_postgres(const struct resource *r);
void read_aenix_etcd(const struct resource *r);
void read_etcd(const struct resource *r);
void read_elastic(const struct resource *r);
void read_cassandra(const struct resource *r);
void read_rabbitmq(const struct resource *r);
void read_cockroach(const struct resource *r);

#endif
