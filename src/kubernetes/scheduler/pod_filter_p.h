/*
 * pod_filter - which nodes accept one more pod of a workload: the filters of the scheduler, for
 * given nodes and the pods on them.
 *
 * Workloads with the same scheduling rules share one filter: see filter_of_rules().
 */
#ifndef KUBERNETES_SCHEDULER_POD_FILTER_P_H
#define KUBERNETES_SCHEDULER_POD_FILTER_P_H

#include "kubernetes/scheduler/pod_rules_p.h"

enum pod_revision { REVISION_OLD, REVISION_NEW, REVISIONS };

enum node_presence {
	NODE_PRESENT,
	NODE_CORDONED, /* accepts no pods */
	NODE_REMOVED,  /* left the cluster, so that it doesn't count for anything */
};

/* The workload's pods on a node, by revision. `new` is 0 except during a rolling update. */
struct node_pods {
	uint16_t old, new;
	uint16_t waiting;  /* pods without a node whose volume is on this one */
	uint16_t presence; /* enum node_presence */
};

/* A required rule that counts pods of the workload by domain. */
struct filter_rule {
	enum rule_kind kind;
	bool per_revision; /* it counts only pods of the same revision */
	bool honors_taints;
	uint32_t max_skew, min_domains;
	uint32_t others; /* pods of other workloads that count, too; they can be in any domains */
	uint32_t others_in_zone; /* the most of `others` that can be in one zone; 0: all */
	uint32_t *domain;        /* [node]; NO_DOMAIN: the node doesn't count for the rule */
	uint32_t ndomains;
	uint32_t more;  /* domains without pods that were left out: see reduced_cluster.c */
	uint32_t first; /* index of its first domain in the arrays of struct domain_counts */
};

struct pod_filter {
	uint64_t hash; /* a hash of all other fields; set only by filter_of_rules() */
	uint32_t nnodes, nzones;
	bool *usable;       /* [node]: it can run pods of the workload at all */
	uint32_t *zone;     /* [node] */
	struct filter_rule *rules;
	uint32_t nrules;
	uint32_t ndomains; /* summed over all rules */
};

/* Returns the filter for these rules. It belongs to the cluster, which caches it. */
const struct pod_filter *filter_of_rules(const struct cluster *c, const struct pod_rules *r);
/* The same without the nodes of a zone, so that they count for no rule. `arena` owns it. */
const struct pod_filter *filter_without_zone(const struct cluster *c, const struct pod_rules *r,
                                             uint32_t zone, struct arena *arena);
/* Assigns `first` of each rule, after rules were set. */
void pod_filter_number_domains(struct pod_filter *f);

/* The pods by domain, for all rules. */
struct domain_counts {
	uint32_t *pods[REVISIONS]; /* [domain] */
	bool *known;               /* [domain]: it has a node that counts */
	/* [rule * REVISIONS + revision]: a spread rule's minimum over its domains */
	uint32_t *least;
	uint32_t placed; /* number of pods on all nodes */
};

struct domain_counts domain_counts_new(const struct pod_filter *f);
void domain_counts_free(struct domain_counts *counts);
/* Recounts `ret`, which is from domain_counts_new(). `pods` has an element for each node. */
void count_pods(const struct pod_filter *f, const struct node_pods *pods,
                struct domain_counts *ret);
/* Counts one more pod of the old revision, on a node that is present. */
void count_new_pod(const struct pod_filter *f, uint32_t node, struct domain_counts *counts);
/* Whether the scheduler may place a pod on the node. */
bool node_accepts(const struct pod_filter *f, const struct domain_counts *counts,
                  const struct node_pods *pods, uint32_t node, enum pod_revision revision);
/*
 * Whether the pods of other workloads that a spread constraint counts can be placed so that it
 * excludes all nodes that the other rules leave. `wanted`: [node] a pod waits for it; NULL for all.
 */
bool others_can_close_spread(const struct pod_filter *f, const struct domain_counts *counts,
                             const struct node_pods *pods, const bool *wanted,
                             uint32_t rule_number);

#endif
