/* cluster - the nodes that pods can run on, with their labels and taints. */
#ifndef KUBERNETES_SCHEDULER_CLUSTER_P_H
#define KUBERNETES_SCHEDULER_CLUSTER_P_H

#include <string.h>

#include "base/table.h"
#include "kubernetes/manifests.h"
#include "kubernetes/pods/labels.h"
#include "kubernetes/resources/requests_p.h"

#define ZONE_LABEL "topology.kubernetes.io/zone"
#define OLD_ZONE_LABEL "failure-domain.beta.kubernetes.io/zone"
#define HOST_LABEL "kubernetes.io/hostname"

static inline bool is_zone_key(const char *key)
{
	return !strcmp(key, ZONE_LABEL) || !strcmp(key, OLD_ZONE_LABEL);
}

static inline bool is_key_of_level(const char *key, enum failure_level level)
{
	return level == FAILURE_OF_ZONE ? is_zone_key(key) : !strcmp(key, HOST_LABEL);
}

/* Returns the node label whose values are the domains of a level. */
static inline const char *key_of_level(enum failure_level level)
{
	return level == FAILURE_OF_ZONE ? ZONE_LABEL : HOST_LABEL;
}

static inline const char *name_of_level(enum failure_level level)
{
	return level == FAILURE_OF_ZONE ? "zone" : "node";
}

enum taint_effect { EFFECT_PREFER_NO_SCHEDULE, EFFECT_NO_SCHEDULE, EFFECT_NO_EXECUTE };

struct taint {
	const char *key, *value;
	enum taint_effect effect;
	const struct taint *next;
};

struct cluster_node {
	const char *name;
	const struct label *labels;
	const struct taint *taints;
	uint32_t zone; /* index in cluster.zones; a node without a zone label is a zone of its own */
	const struct quantity *allocatable; /* NULL: not known */
	bool is_down;                       /* it isn't ready */
};

#define NO_DOMAIN UINT32_MAX

/* The nodes by their value of a label. */
struct label_domains {
	const char *key;
	uint32_t n;       /* number of different values */
	uint32_t *domain; /* [node]: the number of its value, or NO_DOMAIN; NULL if `n` is 0 */
};

struct known_filter { const char *key; size_t len; const struct pod_filter *filter; };

/* A cache for cluster_domains() and filter_of_rules(). */
struct known_domains {
	struct arena arena;
	VEC(struct label_domains) all;
	struct table index;
	VEC(struct known_filter) filters;
	struct table filter_index;
};

struct cluster {
	struct arena arena;
	struct yaml_tree tree;     /* has the texts of nodes that were read */
	VEC(struct cluster_node) nodes;
	VEC(const char *) zones; /* names; NULL for a zone that is only one node without a label */
	uint32_t nlabeled;       /* number of zones with a name */
	uint32_t size[2];        /* for "3x2": zones, and nodes in each; 0 for nodes from an export */
	struct known_domains *known; /* a cache, which also changes in a constant cluster */
	/* the minimum of each resource over the nodes with known amounts */
	const struct quantity *least_allocatable;
	bool has_amounts;          /* it is known how much room a node has */
};

/* Returns the index of a node's zone for FAILURE_OF_ZONE, and otherwise `node`. */
static inline size_t domain_of_node(const struct cluster *c, size_t node, enum failure_level level)
{
	return level == FAILURE_OF_ZONE ? c->nodes.at[node].zone : node;
}

/* Numbers the values of a label. The array belongs to the cluster. */
struct label_domains cluster_domains(const struct cluster *c, const char *key);

/* Creates a cluster from the Node resources in `n` exports, which must outlive it. */
struct cluster *cluster_of_exports(const struct yaml_tree *const *trees, size_t n,
                                   struct amount_reader *amounts);

/*
 * Creates a cluster of the same size with other zone names. `names` has one for each zone, or NULL
 * for a zone that keeps its default name.
 */
struct cluster *cluster_with_zones(const struct cluster *c, const char *const *names);

#endif
