/*
 * manifests - the state of a run, on which all parts of the manifest check work
 *
 * - kubernetes/resources reads each struct resource into a struct workload, a struct budget and so
 *   on. Once all files are read, it applies autoscalers, volumes and ConfigMaps to the workloads.
 * - kubernetes/operators does the same for custom resources.
 * - kubernetes/scheduler finds the worst placement of each workload.
 * - kubernetes/rules decides what a workload must survive, reports findings, and tries fixes.
 *
 * manifests.c calls them in order. A "scope" is a set of files that describe one cluster; files
 * that define the same workload get different scopes. "Assumed nodes" come from a size such as
 * "3x3" instead of an export.
 */
#ifndef KUBERNETES_MANIFESTS_P_H
#define KUBERNETES_MANIFESTS_P_H

#include "kubernetes/workloads_p.h"

/* In `file` of a position: the other bits are the manifest that it is inherited from. */
#define INHERITED_POSITION 0x8000u

struct manifest_file {
	const struct source *source;
	struct diag_list *diags;
	struct yaml_tree tree;
	uint32_t scope; /* files of other scopes belong to other clusters: see manifests.c */
	bool scope_has_workloads;
	const char *path; /* to compare directories */
	bool is_affected; /* it has changed, or its findings can depend on a file that has */
	bool has_variables;
	bool has_wrong_amounts; /* a quantity is invalid, so its pods' requests are unknown */
};

/* Types that are only named here are defined by the code that fills them. */
struct manifests {
	const struct cluster *cluster;
	/* owned: a cluster with the manifests' zone names, or with exported nodes; or NULL */
	struct cluster *named_cluster;
	struct manifest_options set;
	struct arena arena;
	VEC(struct manifest_file) files;
	VEC(struct resource_origin) origins; /* in the order of the files */
	struct manifests *former;            /* see manifests_add_former(); or NULL */
	struct diag_list former_diags;
	size_t checked_files; /* number of leading files whose workloads all have results */
	VEC(struct workload) workloads;
	VEC(struct budget) budgets;
	VEC(struct resource) operated;  /* custom resources of known operators */
	VEC(struct resource) unchecked; /* other resources, which may get a note */
	VEC(struct resource) claims, limit_ranges, secrets, config_maps;
	const struct storage_class *classes;
	const struct autoscaler *autoscalers;
	struct zone_set *zone_sets; /* the StatefulSets of sharded systems */
	VEC(struct daemon_set) daemon_sets;
	VEC(struct other_pods) other_pods;
	struct table other_kinds;      /* from what pods of an export have in common to `other_pods` */
	VEC(struct running_pod) running;
	struct table running_kinds;   /* from what pods have in common to their workload */
	struct table running_names;   /* the namespaces and names of the pods in `running` */
	struct table running_daemons; /* the same for the DaemonSets that own exported pods */
	VEC(struct cluster_room {
		size_t file; /* the first file that has pods of the cluster */
		room_result_list room_results;
		struct room_report report;
	}) rooms;
	struct placement_cache cache;
	VEC(struct workload_result) results;
	VEC(struct src_pos) positions; /* see manifests_positions() */
};

/* ---- affected.c ---- */

/* Marks the files whose workloads use a changed resource, once they have their autoscalers. */
void mark_affected_workloads(struct manifests *m);
/*
 * Also marks the files with the other workloads of the affected quorums, and with the budgets of
 * all affected workloads. Call it once groups are known.
 */
void mark_affected_budgets(struct manifests *m);

/* ---- placement_file.c ---- */

/* Whether the worst placement has any pod of the workload on a node. */
bool has_placed_pods(const struct manifests *m, const struct workload *w);

#endif
