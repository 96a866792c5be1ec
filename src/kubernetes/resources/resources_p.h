/* resources - reads the built-in kinds of resources, and applies them to the workloads */
#ifndef KUBERNETES_RESOURCES_RESOURCES_P_H
#define KUBERNETES_RESOURCES_RESOURCES_P_H

#include "kubernetes/manifests_p.h"

struct resource;

/* A DaemonSet, whose pods take room on all nodes that accept them. */
struct daemon_set {
	const char *name;
	struct pod_rules rules;
	const struct quantity *requests;
	const struct yaml_node *requested_in;
	bool names_no_namespace;
	size_t file;
};

#define NOT_REPLACED UINT32_MAX

/* A pod of an export. */
struct running_pod {
	uint32_t workload; /* index of the workload that replaces it, or NOT_REPLACED */
	const char *node;  /* or NULL: it is pending */
	const struct quantity *requests;
	bool has_disk; /* it has a persistent disk already */
};

/*
 * Whether a class or an autoscaler in a file can be meant for a workload. It can't if it belongs to
 * the workloads of another cluster.
 */
static inline bool can_apply_to(const struct manifests *m, size_t file, const struct workload *w)
{
	return !m->files.at[file].scope_has_workloads ||
	       m->files.at[file].scope == m->files.at[w->result.file].scope;
}

/* ---- resources.c ---- */

/*
 * Reads a resource, or a list of them. `list`: the resource that has this one among its items, or
 * NULL. `depth`: how many lists are around it.
 */
void read_document(struct manifests *m, size_t file, const struct yaml_node *document,
                   const struct yaml_node *list, unsigned depth);
/* Adds a DaemonSet. Its pods take room on the nodes, but never move. */
void read_daemon_set(const struct resource *r);
/* Whether pods with this specification use ports of their node, so that it can run only one. */
bool has_host_ports(const struct yaml_node *pod_spec);

/* ---- running_pods.c ---- */

/*
 * Reads the pods of an export. Pods with the same owner, rules and requests are a workload. `list`:
 * the resource that has the document among its items, or NULL. Its items can omit their kind.
 */
void read_exported(struct manifests *m, size_t file, const struct yaml_node *document,
                   const struct yaml_node *list);

/* ---- annotations.c ---- */

/* Sets what the annotations of faultline say about a workload. */
void read_annotations(const struct resource *r, const struct yaml_node *metadata,
                      struct workload *w);

/* ---- containers.c ---- */

/* Sets the system of a workload from the strictest container of its pod, or from its labels. */
void find_system_by_image(struct workload *w, const struct yaml_node *pod_spec);
/* Like find_system_by_image(), now with the lines of the ConfigMaps that the workload mounts. */
void find_system_by_config(struct workload *w, struct text_array lines);
/* Sets the copies of a workload whose containers name the servers and drives of MinIO. */
void read_erasure_sets(struct arena *a, const struct yaml_node *pod_spec, struct workload *w);

/* ---- variables.c ---- */

/*
 * Replaces the Flux variables in a resource's tree, and sets its `unknown_value` and `assumed`.
 * pipeline/manifests/flux_variables.c finds their values.
 */
void substitute_variables(struct resource *r);
/* Reports a resource's `unknown_value`, or else the variable whose default was assumed. */
void report_variables(const struct resource *r);
/* Sets aside the workloads that depend on an unknown value, once they have their autoscalers. */
void set_unknown_aside(struct manifests *m);

/* ---- autoscalers.c ---- */

bool is_target_of(const struct autoscaler *a, const struct workload *w);
/*
 * Finds a workload's autoscaler, if any, and sets w->peak to its maximum. A minimum above 1
 * replaces the number of replicas; a lower one only sets w->may_have_one_pod.
 */
void apply_autoscaler(const struct manifests *m, struct workload *w);

/* ---- limit_ranges.c ---- */

/* Gives containers without requests the defaults of their namespace, once scopes are known. */
void apply_limit_ranges(struct manifests *m);

/* ---- config_maps.c ---- */

/*
 * Corrects whether a workload's pods vote, by the ConfigMaps that it mounts. Call it once scopes
 * are known.
 */
void apply_configuration(const struct manifests *m, struct workload *w);

/* Returns whether a workload mounts the ConfigMap with this name. */
bool mounts_config(const struct workload *w, const char *name);
/* Adds the ConfigMaps that a workload mounts, and the variables and arguments of its containers. */
void sb_add_configuration(struct strbuf *sb, const struct manifests *m, const struct workload *w);
/* Returns whether more can come from envFrom, a Secret, or a ConfigMap that the files lack. */
bool has_unread_configuration(const struct manifests *m, const struct workload *w);

/* ---- product_settings.c ---- */

/*
 * Returns the value of a setting in a workload's variables or `configuration`, or NULL. It has a
 * '$' if the manifests don't show it. `names` are those of one setting, separated by spaces.
 */
const char *find_configured(struct arena *a, const struct workload *w, const char *configuration,
                            const char *names);

/* ---- kustomized.c ---- */

/*
 * Leaves the workloads and budgets unchecked that a kustomization may change. Returns whether it
 * has added a warning.
 */
bool set_changed_aside(struct manifests *m);

#endif
