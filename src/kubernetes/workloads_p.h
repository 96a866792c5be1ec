/*
 * workloads - the resources of a run: workloads with their scheduling rules, and disruption
 * budgets.
 */
#ifndef KUBERNETES_WORKLOADS_P_H
#define KUBERNETES_WORKLOADS_P_H

#include "kubernetes/manifests.h"
#include "kubernetes/pods/pods_needed.h"
#include "kubernetes/resources/requests_p.h"
#include "kubernetes/scheduler/pod_rules_p.h"
#include "kubernetes/scheduler/worst_placement_p.h"

/* Pools of one cluster with the same task, such as one in each zone. */
struct pool_group {
	const char *name;              /* of the cluster */
	struct selector selector;      /* matches the pods of all pools */
	struct workload *first, *last; /* the others follow the first as `next_pool` */
	uint32_t pools, replicas;
	bool has_copy_in_each;         /* of all data, so that pods of only one pool may be down */
	uint32_t needs, drain_needs;   /* as those of a workload, of the replicas of all pools */
};

/* How a Deployment or a Rollout is updated. */
struct update_strategy {
	const char *surge, *unavailable; /* "1" or "25%"; NULL: all old pods stop first */
	bool keeps_old_pods;           /* blue-green */
	const char *path;              /* of the mapping with these limits, or NULL */
};

/* Where the only disk of all pods keeps them. */
struct shared_claim {
	const char *name;              /* NULL: they have no such claim */
	enum volume_scope scope;       /* VOLUME_ANYWHERE: it isn't known */
	bool is_for_one_pod;           /* ReadWriteOncePod */
};

struct workload {
	struct workload_result result;
	const char *owner;             /* the name of the resource that has it */
	struct pod_rules rules;
	struct selector selector;      /* matches its pods and lookalikes; empty: it is not known */
	uint32_t lookalikes;           /* other pods that no label tells from its own */
	bool names_no_space;           /* so that it isn't known where it is installed */
	bool labels_are_known;         /* false: an operator adds labels that are not known here */
	bool is_unknown;               /* see `unknown_value` of a resource */
	bool has_no_rules;             /* its operator has no scheduling rules */
	bool has_racks;                /* its operator has racks instead of spread constraints */
	const char *count_key;         /* has the number of its pods, such as "replicas" */
	const char *rules_in;          /* where its custom resource has such constraints, or NULL */
	bool completes_spread;         /* its operator requires them, and selects its pods */
	bool is_ceph_pool;             /* it has replicas of data, and no pods */
	uint32_t pool_needs;           /* of these replicas */
	const char *part_of;           /* a cluster that can have several such workloads; or NULL */
	const char *task;              /* of the workload in that cluster */
	struct selector group_selector; /* matches the pods of all of them */
	struct pool_group *group;      /* if there are several, or NULL */
	bool has_one_copy;             /* of the data of its group */
	struct workload *next_pool;    /* of the group, or NULL */
	const char *template;          /* the file of a Helm chart, or NULL */
	struct src_pos pos, replicas_pos;
	bool may_have_one_pod;         /* its autoscaler permits that */
	uint32_t peak;                 /* the most pods that its autoscaler permits, or 0 */
	const struct autoscaler *autoscaler; /* or NULL */
	bool starts_in_order;          /* a StatefulSet: each pod waits for the one before */
	struct update_strategy update;
	const struct yaml_node *claims; /* volumeClaimTemplates, or NULL */
	const struct yaml_node *containers; /* of the pod template, or NULL */
	const struct yaml_node *mounted; /* volumes of the pod template, or NULL */
	enum volume_scope volumes;
	bool volumes_first;
	struct shared_claim shared_claim;
	enum member_need need;
	struct data_copies data;
	uint32_t drain_needs;          /* as `result.needs`, while all others are up */
	bool has_parts;                /* its pods have different parts of the data */
	bool has_no_data;              /* that another workload doesn't have, too */
	bool is_arbiter;               /* its pods vote, but have no data */
	const struct workload *arbiter; /* of this workload, or NULL */
	const struct quantity *requests; /* of each pod, if it is known how much room nodes have */
	const struct yaml_node *requested_in; /* the specification that has them, or NULL */
	const struct budget *budget;   /* the only one that matches its pods, or NULL */
	uint64_t evictable;            /* pods that this budget lets a drain take at once */
	bool has_unused_budget;        /* a budget that may be meant for it was reported */
	bool has_host_ports;           /* two of its pods can't run on the same node */
	bool is_kept_apart;            /* other pods can keep its pods from nodes */
	const char *survive;           /* set for this workload, or NULL */
	struct src_pos system_pos;     /* of an annotation */
	bool system_is_set;            /* by an annotation or setting, not by an image */
	enum failure_level required;   /* a level, or FAILURE_OF_NOTHING */
	struct worst_placement_result worst;
};

struct budget {
	const char *name, *space;
	struct selector selector;
	const char *min_available, *max_unavailable; /* "2", "50%", or NULL */
	struct src_pos pos;            /* of that value; line 0: it is a default of an operator */
	const struct yaml_node *written; /* the spec of a PodDisruptionBudget, or NULL */
	bool is_unknown;                 /* see `unknown_value` of a resource */
	bool is_fixed;                 /* its operator has no setting for it */
	bool names_no_space;
	const char *template;
	size_t file;
};

struct storage_class {
	const char *name, *provisioner;
	bool waits;                    /* for the first pod: WaitForFirstConsumer */
	bool is_default;               /* for claims without a class */
	bool is_redundant;             /* its disks can be used from several zones */
	const struct yaml_node *topologies; /* allowedTopologies, or NULL */
	size_t file;
	const struct storage_class *next;
};

/* What changes the number of replicas of a workload. */
struct autoscaler {
	const char *kind, *name, *space; /* of the workload */
	const char *own_kind, *own_name;
	bool names_no_space;
	bool is_unknown;               /* see `unknown_value` of a resource */
	const char *least_key;         /* such as "minReplicas" */
	uint32_t least, most;
	size_t file;
	const struct autoscaler *next;
};

#define JETSTREAM_SYSTEM "nats-jetstream"

/* Its pods are on all nodes that accept them. */
struct daemon_set {
	const char *name;
	struct pod_rules rules;
	const struct quantity *requests;
	const struct yaml_node *requested_in;
	bool names_no_space;
	size_t file;
};

#define JOB_LABEL "batch.kubernetes.io/job-name"

enum pod_owner {
	OWNER_UNKNOWN,     /* or they don't run for long enough to matter: they are never counted */
	OWNER_NONE,        /* a single Pod */
	OWNER_JOB,         /* they come and go */
	OWNER_DAEMON_SET,
	OWNER_REPLICA_SET,
};

/* Pods that belong to no workload, such as those of a DaemonSet. Selectors can match them. */
struct other_pods {
	const char *kind, *name;
	enum pod_owner owner;
	uint32_t pods;                 /* that run at once */
	struct pod_rules rules;
	size_t file;
};

#define NOT_REPLACED UINT32_MAX

/* A pod of an export. */
struct running_pod {
	uint32_t workload;             /* that replaces it elsewhere, or NOT_REPLACED */
	const char *node;              /* or NULL: it is pending */
	const struct quantity *requests;
	bool has_disk;                 /* that exists already */
};

struct manifest_file {
	const struct source *source;
	struct diag_list *diags;
	struct yaml_tree tree;
	uint32_t scope; /* files of other scopes belong to other clusters: see manifests.c */
	bool scope_has_workloads;
	const char *path; /* to compare directories */
	bool is_affected; /* see affected.c */
	bool has_variables;
	bool has_wrong_amounts; /* so that it isn't known what its pods request */
};

/* A variable whose default was taken. `unseen`: see struct variable_set. */
struct assumed_variable {
	const char *name, *unseen;
	struct src_pos pos;
};

/* Where a resource begins, and what its findings say about it. */
struct resource_origin {
	size_t file;
	struct src_pos pos;
	const char *resource, *template;
};

/* A resource, with what all kinds have. */
struct resource {
	struct manifests *m;
	const struct yaml_node *node, *spec;
	const char *kind, *version, *group; /* group: "apps" of the version "apps/v1" */
	const char *name, *space;
	bool names_no_space;           /* `space` is "default" then, which is only a guess */
	const struct label *labels;
	const char *template;                  /* the file of a Helm chart, or NULL */
	const struct yaml_node *unknown_value; /* has a variable, so that it isn't checked; or NULL */
	struct assumed_variable assumed;
	size_t file;
};

struct manifests {
	const struct cluster *cluster;
	struct cluster *named_cluster; /* a copy with other names, or NULL */
	struct manifest_options set;
	struct arena arena;
	VEC(struct manifest_file) files;
	VEC(struct resource_origin) origins; /* in the order of the files */
	struct manifests *former;            /* see manifests_add_former(); or NULL */
	struct diag_list former_diags;
	size_t checked_files;          /* the first ones, whose workloads all have results */
	VEC(struct workload) workloads;
	VEC(struct budget) budgets;
	VEC(struct resource) operated; /* of operators; they refer to each other */
	VEC(struct resource) unchecked; /* may get a note */
	VEC(struct resource) claims, limit_ranges, secrets, config_maps;
	const struct storage_class *classes;
	const struct autoscaler *autoscalers;
	VEC(struct daemon_set) daemon_sets;
	VEC(struct other_pods) other_pods;
	struct table other_kinds;      /* from what pods of an export have in common to `other_pods` */
	VEC(struct running_pod) running;
	struct table running_kinds;    /* from what pods have in common to their workload */
	struct table running_names;    /* their namespaces and names */
	struct table running_daemons;  /* those of the DaemonSets that have pods among them */
	VEC(struct cluster_room {
		size_t file;               /* the first one that has pods of the cluster */
		room_result_list room_results;
		struct room_report report;
	}) rooms;
	struct placement_cache cache;
	VEC(struct workload_result) results;
	VEC(struct src_pos) positions;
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

/* ---- workloads.c ---- */

/* Whether a workload may be installed in a namespace. `is_guess`: nobody has named that one. */
bool may_be_in_space(const struct workload *w, const char *space, bool is_guess);
/* Whether two workloads are in the same namespace of the same cluster. */
bool are_neighbors(const struct manifests *m, const struct workload *a, const struct workload *b);
bool are_in_one_folder(const char *a, const char *b);
/* Leaves a workload unchecked. It still has labels for the selectors of others. */
void set_aside(struct manifests *m, struct workload *w);
bool has_disks(const struct workload *w);
/* Whether its pods may be a quorum although the image doesn't show that. */
bool may_vote_unseen(const struct workload *w);
/* 3 for the same file, 2 for files of one directory, else 1. */
unsigned closeness(const struct manifests *m, size_t a, size_t b);

#define MAX_WORKLOAD_REPLICAS 1000000u

/*
 * Adds a workload with as many pods as `replicas` says, or `otherwise`. It is valid until the next
 * one is added.
 */
struct workload *add_workload(const struct resource *r, const char *name,
                              const struct yaml_node *replicas, uint32_t otherwise);
void add_budget(const struct resource *r, struct budget b);
/* Adds pods that belong to no workload. `pod`: a pod, a template of pods, or NULL. */
void add_other_pods(const struct resource *r, const struct yaml_node *pod);
/* Adds an error at a value of a resource. */
#define add_resource_error(r, code, node, ...) \
	diag_error((r)->m->files.at[(r)->file].diags, (code), (node)->pos, __VA_ARGS__)
/* A number of replicas, or `otherwise` if it is missing. Anything else is an error. */
uint32_t replica_number(const struct resource *r, const struct yaml_node *node, uint32_t otherwise);
/* What the pods of a specification request. Wrong amounts are warnings, and prevent an answer. */
const struct quantity *requests_of(struct manifests *m, size_t file, const struct yaml_node *spec);
/* `spec` is that of a pod, or a mapping whose `resources` are for each pod. */
void set_requests(const struct resource *r, struct workload *w, const struct yaml_node *spec);
struct placement_question question_of(struct manifests *m, const struct workload *w);
/* Asks about another number of pods. */
void resize_question(struct placement_question *q, const struct workload *w, uint32_t replicas);
/* As find_worst_placement(), including what the workload's autoscaler can leave. */
void place_workload(const struct placement_question *q, const struct workload *w,
                    enum failure_level level, struct worst_placement_result *ret);
/*
 * Whether its pods should restart in another domain after a failure. A member of a system that
 * votes should wait instead, because it would share a domain with another one.
 */
static inline bool should_restart_elsewhere(const struct workload *w)
{
	return w->need == NEEDS_ONE && w->result.needs == 1 && !(has_disks(w) && may_vote_unseen(w));
}
/*
 * Whether lost pods are replaced while their nodes are still listed. Pods with names of their own,
 * such as those of a StatefulSet, are not.
 */
bool restarts_at_once(const struct workload *w);
/* Returns whether the pods of a workload have data that is lost with all of them. */
bool has_data(const struct workload *w);
/* An error if its pods may have data or somebody has set what it must survive, else a warning. */
enum severity severity_for(const struct workload *w);
/* Whether a selector can't match the pods, also if an operator adds labels that are not known. */
bool surely_differs(const struct selector *s, const struct workload *w);
/* Whether such pods can stay on a failed node, or be placed there, because of a toleration. */
bool tolerates_failure(const struct workload *w);

/* ---- resources.c ---- */

/*
 * Reads a resource, or a list of them. `list`: the resource that has this one among its items, or
 * NULL. `depth`: how many lists are around it.
 */
void read_document(struct manifests *m, size_t file, const struct yaml_node *document,
                   const struct yaml_node *list, unsigned depth);
/* Its pods take room on the nodes, but never move. */
void read_daemon_set(const struct resource *r);
/* Whether pods with this specification use ports of their node, so that it can run only one. */
bool has_host_ports(const struct yaml_node *pod_spec);

/* ---- operators/operators.c ---- */

/* Whether a known operator creates pods from resources of this kind. `group`: NULL for any. */
bool is_operator_resource(const char *kind, const char *group);
/* Adds the workloads and budgets of such a resource, once all files were read. */
void read_operator_resource(const struct resource *r);

/* ---- operators/kafka_topics.c ---- */

/* Reports topics that can't lose a broker, once the brokers are checked. */
void report_topics(struct manifests *m);

/* ---- unknown_resources.c ---- */

/* Whether a kustomization lists the file of a resource as a patch. */
bool is_listed_patch(const struct resource *r);
/* Adds a note that a resource is skipped, because it is or looks like a patch. */
void report_patch(const struct resource *r, const char *why);
/* Adds a note that a resource is skipped. `why` and `hint` can be NULL. */
void report_skipped(const struct resource *r, const char *why, const char *hint);
/* The same, where `units` says what several such resources are. */
void report_skipped_as(const struct resource *r, const char *units, const char *why,
                       const char *hint);
/* Adds a note for a patch, or if a custom resource seems to create several pods. */
void report_unchecked_resource(const struct resource *r);
/* Whether a custom resource that isn't read seems to create pods in a namespace. */
bool has_unread_pods(const struct manifests *m, const char *space);

/* ---- variables.c ---- */

/* Changes the tree of a resource, and sets its `unknown_value` and `assumed`. */
void substitute_variables(struct resource *r);
/* Adds a note for either. */
void report_variables(const struct resource *r);
/* Sets aside the workloads that depend on an unknown value, once they have their autoscalers. */
void set_unknown_aside(struct manifests *m);

/* ---- autoscalers.c ---- */

bool is_target_of(const struct autoscaler *a, const struct workload *w);
void apply_autoscaler(const struct manifests *m, struct workload *w);

/* ---- affected.c ---- */

/* Marks the files whose workloads use a changed resource, once they have their autoscalers. */
void mark_affected_workloads(struct manifests *m);
/* Marks the rest of their quorums, and the budgets of all these, once groups are known. */
void mark_affected_budgets(struct manifests *m);

/* ---- origins.c ---- */

/* Records where a resource begins, and sets its `template`. */
void add_origin(struct resource *r);
/* Sets `resource` and `template` of all findings. */
void set_origins(struct manifests *m);

/* ---- pinned_hosts.c ---- */

/* Replaces names of hosts by nodes of a size, in different zones. Returns how many there are. */
uint32_t assume_hosts(struct manifests *m, struct pod_rules *rules);
/* Removes the names of hosts from a copy of rules. Returns that as advice, or NULL without any. */
const char *unpin_hosts(struct arena *a, struct pod_rules *rules);

/* ---- refused_values.c ---- */

/* Reports what the API server refuses in a rule. Returns false if the rule has no topologyKey. */
bool check_rule_values(struct manifests *m, const struct workload *w, const struct domain_rule *d);
/* The same for a budget. Returns whether the API server accepts it. */
bool check_budget_values(struct manifests *m, const struct budget *b);

/* ---- limit_ranges.c ---- */

/* Gives containers without requests the defaults of their namespace, once scopes are known. */
void apply_limit_ranges(struct manifests *m);

/* ---- selector_findings.c ---- */

#define NAMESPACE_ADVICE "set metadata.namespace, or remove 'namespaces' from the anti-affinity"

/* Checks budgets, and selectors that are about the pods of several workloads. */
void report_all_pods(struct manifests *m);

/* ---- assumed_nodes.c ---- */

/* Names the zones of a size as the manifests do. */
void name_zones(struct manifests *m);
/* Removes rules for labels that nodes of a size lack, with a note. */
void assume_labels(struct manifests *m, struct workload *w);

/* ---- pool_groups.c ---- */

/* Finds the pools that belong together, and the workloads that their system joins. */
void find_pool_groups(struct manifests *m);
/* Checks them, once each workload has a result. */
void check_pool_groups(struct manifests *m);

/* ---- requirements.c ---- */

/* A zone if there are three or more, else a node, unless a level is set. `survive`: or NULL. */
enum failure_level find_required_level(const struct manifests *m, const char *survive,
                                       uint32_t replicas);
/* Sets the system and the failure that `.faultline.yaml` has for a workload. */
void apply_workload_settings(const struct manifests *m, struct workload *w);
/*
 * How many pods must be outside of a failed domain if the workload had `replicas`. For
 * FAILURE_OF_NOTHING: how many must be up while any others are evicted.
 */
uint32_t pods_needed(const struct manifests *m, const struct workload *w, uint32_t replicas,
                     enum failure_level level);
/* Whether the settings of its system let it lose no pod, however many it has. */
bool has_no_spare_copy(const struct workload *w);
/* Whether it survives each failure that leaves enough pods, whichever of them have which data. */
bool needs_only_pods(const struct workload *w, uint32_t replicas, enum failure_level level);
/* Sets what a workload must survive, and how many pods it needs. */
void find_requirements(struct manifests *m, struct workload *w);

/* ---- manifest_finding.c ---- */

/* Adds a finding about a workload to the list of its file. */
__attribute__((format(printf, 6, 7)))
struct diag *add_manifest_finding(struct manifests *m, const struct workload *w, const char *code,
                                  enum severity severity, struct src_pos pos, const char *fmt, ...);
/*
 * Sets the hint of a finding about a workload. Findings whose hints differ only in its selector
 * have the same cause. `advice`: or NULL.
 */
void set_advice(struct manifests *m, const struct workload *w, struct diag *d, const char *advice);
/* Adds a reason to a finding. */
__attribute__((format(printf, 3, 4)))
void add_why(struct manifests *m, struct diag *d, const char *fmt, ...);

/* ---- workload_findings.c ---- */

/* " (max-replicas = 1)": the setting that decides how many pods it needs. */
const char *reason_of_need(struct arena *a, const struct workload *w);
enum severity failure_severity(const struct manifests *m, const struct workload *w);
/*
 * Reports pods of several workloads that gather while a zone is gone. `q` is about all of them,
 * with the rules of `w`.
 */
void report_common_gathering(struct manifests *m, const struct workload *w, const char *name,
                             const struct placement_question *q);
void report_workload(struct manifests *m, struct workload *w);

/* ---- room_findings.c ---- */

/* Reports spread constraints that count a failed domain, if the nodes of the pods are unknown. */
void report_failed_domains(struct manifests *m, const struct workload *w);
/* How many pods a rule keeps out, and its number among the required ones about the workload. */
struct held_rule { uint32_t pods, rule; };
/* Reports a spread constraint that does so after a failure of the level. */
void report_held_pods(struct manifests *m, const struct workload *w, enum failure_level level,
                      struct held_rule held);
/* Reports the worst failure of each level after which pods have no room. */
void report_room(struct manifests *m, const struct room_report *r);

/* ---- placement_file.c ---- */

/* Whether the worst placement has any pod of the workload on a node. */
bool has_placed_pods(const struct manifests *m, const struct workload *w);

/* ---- config_maps.c ---- */

/*
 * Corrects whether its pods vote by the ConfigMaps that it mounts. Call it once scopes are known.
 */
void apply_configuration(const struct manifests *m, struct workload *w);

bool mounts_config(const struct workload *w, const char *name);
/* Adds the ConfigMaps that it mounts, and the variables and arguments of its containers. */
void sb_add_configuration(struct strbuf *sb, const struct manifests *m, const struct workload *w);

/* ---- kustomized.c ---- */

/* Sets aside the workloads and budgets that a kustomization may change. True: it has warned. */
bool set_changed_aside(struct manifests *m);

/* ---- containers.c ---- */

/* Sets the system of a workload from the strictest container of its pod, or from its labels. */
void find_system_by_image(struct workload *w, const struct yaml_node *pod_spec);
/* Sets the copies of a workload whose containers name the servers and drives of MinIO. */
void read_erasure_sets(struct arena *a, const struct yaml_node *pod_spec, struct workload *w);

/* ---- volumes.c ---- */

/* Finds out where the volumes of a workload keep its pods, and adds the rules that follow. */
void find_volume_scope(struct manifests *m, struct workload *w);

/*
 * Disks that exist before their pods are spread over all zones. If their class excludes some, they
 * count as disks that wait, which may be in any of the others. Call it once zones have their names.
 */
void limit_early_disks(const struct manifests *m, struct workload *w);

/* Says how the claim that all its pods mount restricts them, and what to do. */
const char *explain_shared_claim(struct arena *a, const struct workload *w);
/* Where the disks of its pods keep them. A disk of an unknown class is in a zone. */
enum volume_scope scope_of_disks(const struct manifests *m, const struct workload *w);
/* Whether the parameters of a StorageClass ask for disks in several zones. */
bool has_redundant_disks(const struct yaml_node *parameters);

/* ---- misplaced_keys.c ---- */

/*
 * Reports keys that are almost one of those that are read here: Kubernetes ignores them, and their
 * rules with them.
 */
void check_keys(const struct resource *r, const struct yaml_node *mapping,
                const char *const *known);
/* Reports mistyped and misplaced keys of a workload. `pod` is the spec of its pod template. */
void check_workload_keys(const struct resource *r, const struct yaml_node *pod);

/* ---- pod_index.c ---- */

/* Sets how many pods of other workloads each rule counts, once scopes are known. */
void count_other_pods(struct manifests *m);
/* Then sets how many of these their own rules permit in one zone. */
void limit_other_pods(struct manifests *m);
/* Adds labels to the selector of each workload until it matches no other pods, if possible. */
void narrow_selectors(struct manifests *m);

/* ---- budget_findings.c ---- */

struct pod_index;

/*
 * Reports a budget that permits an outage or blocks drains. `covering` has, for each workload, the
 * number of budgets that match it. Leaves the budget's workloads in index->matches.
 */
void check_budget(struct manifests *m, struct pod_index *index, const struct budget *b,
                  const uint32_t *covering);
/* Reports quorums of several workloads whose budgets together permit an outage. */
void report_split_budgets(struct manifests *m, const uint32_t *covering);
/* Adds a note for each quorum that no budget protects. */
void report_missing_budgets(struct manifests *m, const uint32_t *covering);
/* Reports a budget without pods. */
void check_unused_budget(struct manifests *m, struct pod_index *index,
                         const struct budget *b, const uint32_t *covering);

/* ---- fixes.c ---- */

/*
 * "labelSelector: {matchLabels: {app: db}}", with the whole selector of the workload: a part of it
 * may match pods of others, which would then count, too.
 */
const char *selector_text(const struct selector *selector, struct arena *a);
/*
 * What follows a change that lets `replicas` pods survive a failure of the level: "; any zone may
 * then fail" if that is certain, and what to do about disks that exist.
 */
const char *promise_text(struct manifests *m, const struct workload *w, uint32_t replicas,
                         enum failure_level level);
/* Why no rule lets so many pods survive, with what to change instead; or NULL if one may. */
const char *explain_too_few_domains(struct manifests *m, const struct workload *w,
                                    uint32_t replicas, enum failure_level level);
/*
 * ", in place of the existing one" if the API server would refuse one more required constraint for
 * the key. Otherwise empty.
 */
const char *replacement_text(const struct workload *w, const char *key);
/* The minDomains that keeps `pods` from gathering while a domain of the level is gone. */
uint32_t choose_min_domains(const struct manifests *m, const struct pod_rules *rules, uint32_t pods,
                            enum failure_level level);
/* The number of domains of the level in which the pods can run. */
uint32_t count_open_domains(const struct cluster *c, const struct pod_rules *rules,
                            enum failure_level level);

/* The spread constraint that a fix changes, or NULL. */
const struct domain_rule *find_constraint(const struct workload *w);
/*
 * Advice to let a rule count only pods of the workload, or NULL. It is given if that lets
 * all of them start, and survive a failure of the level, if any.
 */
const char *exclude_other_pods(struct manifests *m, const struct workload *w,
                               enum failure_level level);
/* Advice to name no nodes if that lets all pods start, or NULL. */
const char *start_without_pins(struct manifests *m, const struct workload *w);
/* Whether a workload that names no namespace survives in one that its anti-affinity lists. */
bool survives_in_listed_namespace(struct manifests *m, const struct workload *w);
/* What to change so that its pods don't gather while a zone is gone, or NULL. */
const char *prevent_gathering(struct manifests *m, const struct workload *w);
/* What to change so that a workload survives what it must, or NULL. Texts belong to the arena. */
const char *choose_fix(struct manifests *m, const struct workload *w);

/* ---- annotations.c ---- */

/* Sets what the annotations of faultline say about a workload. */
void read_annotations(const struct resource *r, const struct yaml_node *metadata,
                      struct workload *w);

/* ---- arbiters.c ---- */

/* The rules among these that also count the pods of another workload. */
struct pod_rules common_rules(struct arena *a, const struct pod_rules *own,
                              const struct workload *other);
/* Finds the arbiters of all workloads. */
void find_arbiters(struct manifests *m);
/* A selector for the pods of a workload and of its arbiter. Empty if they share no label. */
struct selector selector_with_arbiter(struct arena *a, const struct workload *w);
/* Asks about the pods of a workload and of its arbiter, with these rules. */
struct placement_question question_with_arbiter(struct manifests *m, const struct workload *w,
                                                const struct pod_rules *rules);
/* Whether it survives with its arbiter if these rules are about the pods of both. */
bool survives_with_arbiter(struct manifests *m, const struct workload *w,
                           const struct pod_rules *rules);

/* ---- running_pods.c ---- */

/*
 * Reads the pods of an export. Pods with the same owner, rules and requests are a workload.
 * `list`: the one that has the document among its items, or NULL. Its items can omit their kind.
 */
void read_exported(struct manifests *m, size_t file, const struct yaml_node *document,
                   const struct yaml_node *list);

/* ---- room_check.c ---- */

/* Finds out whether all pods have room after a failure, for each cluster of the run. */
void check_room(struct manifests *m);

#endif
