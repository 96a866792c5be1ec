/*
 * manifests - Kubernetes manifests, checked by the worst placement that their rules permit.
 *
 *	struct manifests *m = manifests_new(cluster);
 *	for each file: manifests_add(m, source, diags);
 *	manifests_check(m);		adds findings to the list of the file that they are about
 *	manifests_free(m);
 *
 * All files of one run are checked together, because a budget is often in a file of its own. The
 * rules are those of Kubernetes 1.34; docs/manifests.md says what is not modeled.
 */
#ifndef KUBERNETES_MANIFESTS_H
#define KUBERNETES_MANIFESTS_H

#include <stdio.h>

#include "base/diag.h"
#include "base/mem.h"
#include "base/strbuf.h"
#include "base/work_limit.h"
#include "yaml/source.h"

/* ---- nodes ---- */

struct cluster;

/* "3x2": three zones of two nodes. Returns NULL if the text is no such size. */
struct cluster *cluster_of_size(const char *size);
#define USUAL_NODES "3x3" /* if nobody sets them */
#define MAX_CLUSTER_NODES 20000u /* Kubernetes supports 5,000, and managed services up to 15,000 */
/* Nodes as `kubectl get nodes -o json` or `-o yaml` prints them. NULL after an error in `diags`. */
struct cluster *cluster_read(const struct source *source, struct diag_list *diags);
void cluster_free(struct cluster *c);
/* "3 zones of 3 nodes", "7 nodes in 3 zones" */
void sb_add_cluster(struct strbuf *sb, const struct cluster *c);

/* ---- requirements ---- */

enum failure_level { FAILURE_OF_ZONE, FAILURE_OF_HOST, FAILURE_LEVELS, FAILURE_OF_NOTHING };

/* What a settings file sets for workloads whose name or "NAMESPACE/NAME" matches a pattern. */
struct workload_setting {
	const char *pattern;
	const char *system;  /* or NULL */
	const char *survive; /* "zone", "node" or "none"; or NULL */
};
typedef VEC(struct workload_setting) workload_setting_list;
bool workload_setting_applies(const struct workload_setting *s, const char *space,
                              const char *name);

/* Resources of a file that a kustomization may change. */
struct kustomize_change {
	const char *kind;   /* NULL for any */
	/* has the name of the resource in it, perhaps with a prefix; NULL for any */
	const char *name;
	const char *reason; /* the key of the kustomization: "patches" */
	const char *by;     /* its file */
};
typedef VEC(struct kustomize_change) kustomize_change_list;

/* The values that one Kustomization of Flux gives to ${NAME}. */
struct variable_set {
	const struct label *values; /* the first with a name counts; an empty one is not set */
	const char *unseen;         /* "ConfigMap settings", which can have others; or NULL */
	const struct variable_set *next;
};
#define UNKNOWN_VALUE "${}" /* of a variable that is set, but encrypted or ambiguous */

/* What is known about a file from other files. */
struct manifest_settings {
	const workload_setting_list *workloads; /* later ones override earlier ones; or NULL */
	const kustomize_change_list *changes;   /* or NULL */
	bool is_patch;                          /* for Kustomize, so that its resources are skipped */
	bool is_named;                          /* by the user: a patch is read if it is complete */
	bool is_context;                        /* checked with other nodes, so its pods need no room */
	bool is_unchanged;                      /* in a hook: see manifests_are_affected() */
	const char *real_path;                  /* or NULL */
	const struct variable_set *variables;   /* of all that deploy it, or NULL */
};

/*
 * How many of `replicas` members a system needs to accept writes. Returns false if it is unknown.
 */
typedef bool members_needed_fn(const char *system, uint32_t replicas, uint32_t *ret);

struct manifest_options {
	members_needed_fn *members_needed; /* for systems that an annotation or setting names */
	const struct manifest_settings *files; /* in the order of manifests_add; or NULL */
	const char *survive;               /* for all workloads; or NULL */
	struct work_limit *work_limit;               /* or NULL */
	/*
	 * The files are exports of pods that run in a cluster, and perhaps of its nodes. Only the room
	 * for these pods is checked.
	 */
	bool running;
	const char *missing_pods;          /* with `running`: why some can be missing; or NULL */
	bool has_tried_build;              /* --kustomize didn't build the files with `changes` */
	bool lacks_kustomize;              /* it would have built them, but isn't installed */
	bool has_baseline;                 /* so that no finding may stand for several workloads */
	bool needs_values;                 /* a variable without one is an error, not a note */
	bool may_be_empty;                 /* a placement needs no workloads */
};

/* ---- results ---- */

enum manifest_finding {
	FINDING_ZONE, FINDING_HOST,   /* a permitted placement does not survive this failure */
	FINDING_BUDGET,               /* a drain may evict too many pods */
	FINDING_PENDING,              /* some pods may never start */
	FINDING_NO_MATCH,             /* a selector matches no pod */
	MANIFEST_FINDINGS
};
extern const char *const manifest_finding_names[]; /* "zone", "host", ... */

struct workload_result {
	const char *name, *kind, *space; /* space: its namespace */
	const char *system;              /* or NULL */
	uint32_t replicas, needs;        /* needs: pods that must be up */
	/* the most pods in one domain, by level: when they are first scheduled, and later */
	uint32_t first[FAILURE_LEVELS], worst[FAILURE_LEVELS];
	bool exact;                      /* false: the numbers are upper limits */
	bool found[MANIFEST_FINDINGS];
	size_t file;                     /* its number, in the order of manifests_add */
};

/* ---- room after a failure ---- */

enum pod_room { ROOM_YES, ROOM_MAYBE, ROOM_NO };

/* Whether all pods have room after a failure. */
struct room_result {
	enum failure_level level;  /* FAILURE_OF_NOTHING: nothing fails */
	const char *domain;        /* that fails, or NULL */
	enum pod_room room;
	uint32_t pending;          /* pods that stay pending at least */
	bool waits_for_disks;      /* pods may wait for a disk that failed; they are not counted */
	const char *lacks;         /* "cpu" or another resource, "affinity" or "spread"; or NULL */
	const struct workload *most; /* private: the one that requests most of it */
	double used[2];            /* what pods request of the CPU and memory that are left; 1: all */
};

typedef VEC(struct room_result) room_result_list;

/* The answers for one cluster. */
struct room_report {
	const struct room_result *all; /* no failure, then zones, then nodes */
	size_t n;
	uint32_t files;            /* that have its pods */
	uint32_t pods;             /* that need room */
	uint32_t without_requests; /* of these, without a request for CPU or memory */
	uint32_t tolerating;       /* of these, that tolerate the taints of a failed node */
	uint32_t stateful;         /* of these, that are replaced only once their Node is deleted */
	uint32_t nodes_down;       /* that aren't ready */
	const char *missing_pods;  /* see manifest_options */
};

/* The worst answer of a level: with the most pods, then the fullest nodes. NULL: none. */
const struct room_result *room_worst_result(const struct room_report *r, enum failure_level level);

struct manifests;

struct manifests *manifests_new(const struct cluster *cluster, const struct manifest_options *set);
void manifests_free(struct manifests *m);
/*
 * Reads a file. `source` and `diags` must outlive `m`. Returns false after an error, which is added
 * to `diags`; what was read before it counts.
 */
bool manifests_add(struct manifests *m, const struct source *source, struct diag_list *diags);
/* Reads what a file had before a commit, only to find the workloads that it applied to. */
void manifests_add_former(struct manifests *m, const struct source *source);
void manifests_check(struct manifests *m);
/* Whether a file has changed, or its findings can depend on one that has. */
bool manifests_are_affected(const struct manifests *m, size_t file);
/* Whether all workloads of a file have results: false if `work_limit` stopped the work. */
bool manifests_are_checked(const struct manifests *m, size_t file);
/* All workloads with results, in the order of the files. */
const struct workload_result *manifests_results(const struct manifests *m, size_t *ret_n);
/*
 * Writes a placement file with the worst permitted placement of each workload. Returns false if
 * there are no workloads, unless the placement may be empty.
 */
bool manifests_placement(const struct manifests *m, const char *command, FILE *out);
/*
 * Whether all pods have room after a failure, if it is known how much the nodes have. For several
 * files of one cluster, the first one has the report. NULL: there is none.
 */
const struct room_report *manifests_room(const struct manifests *m, size_t file);
/* The position of each workload in that file, in its order: an array of *ret_n. */
const struct src_pos *manifests_positions(const struct manifests *m, size_t *ret_n);

/*
 * Whether a text is YAML or JSON with Kubernetes resources that are checked here. `any_kind`: or
 * with any others, but for exports of nodes and pods.
 */
bool manifest_is_recognized(const struct source *source, bool any_kind);
/* Whether a file has a workload or a budget that is checked here, or can't be read. */
bool manifest_has_checked_resource(const struct source *source);
/* The number of directories that two paths begin with in common. */
unsigned manifest_count_common_folders(const char *a, const char *b);
/* Whether a file has a custom resource that seems to create several pods, of any operator. */
bool manifest_has_custom_workload(const struct source *source);
/*
 * Whether a file has errors because it is a template of a Helm chart. `diags`: what manifests_add
 * reported for it. A plain manifest can have "{{" in its texts, too.
 */
bool manifest_is_template(const struct source *source, const struct diag_list *diags);
/* How a kustomization lists a file. If several apply, the last one counts. */
enum kustomize_use { KUSTOMIZE_UNUSED, KUSTOMIZE_PATCH, KUSTOMIZE_RESOURCE };
/* `path` is relative to the directory of the kustomization. */
enum kustomize_use manifest_kustomize_use(const struct source *kustomization, const char *path);
/* Whether a name is another one, perhaps with a prefix and a suffix such as "prod-". */
bool manifest_may_be_renamed(const char *now, const char *written);
/* Whether a text is a list of StatefulSets or budgets, as kubectl prints it. */
bool manifest_adds_to_exported_pods(const struct source *source);
/*
 * Whether all other files of a source are exports of nodes and pods, and there are both.
 * `has_nodes`: the nodes are known without them.
 */
bool manifest_has_room_to_check(const struct source *source, bool has_nodes);

#endif
