/*
 * kubernetes - what all Kubernetes exports show about workloads. kubernetes.c reads them, and
 * kubernetes_workloads.c makes shards of their pods after all files are read.
 *
 * What a drain does to pods is stated as unknowns, by kubernetes_budgets.c and
 * kubernetes_evictions.c. `can` compares each step with them. A `space` is a namespace, and a
 * `node` is an index in inventory.machines.
 */
#ifndef IMPORT_READERS_KUBERNETES_P_H
#define IMPORT_READERS_KUBERNETES_P_H

#include "import/reader_p.h"
#include "import/readers/kubernetes_budgets_p.h"
#include "kubernetes/pods/drain_facts.h"
#include "kubernetes/pods/pods_needed.h"

/* What the containers of a pod show. */
struct kube_system {
	const char *members;             /* a system that has each pod as a member, or NULL */
	const char *divided;             /* a system that divides its data among the pods, or NULL */
	const char *importer;            /* the kind that imports that system's own exports, or NULL */
	struct data_copies data;         /* that system's copies, without texts; quorum 0: unknown */
	const char *without_leader;      /* see struct pod_signs */
	const struct pod_signs *grouped; /* set if the system's workloads can form a group */
	enum cordon_reaction on_cordon;
	bool explains_data;  /* the rules of `members` cover all that the pod keeps */
	bool is_sharded;     /* it has `divided`, or an image that kubernetes.yaml lists as sharded */
	bool is_arbiter, has_no_data;
};
#define KUBE_CHECK_SHARDS \
	"check with its own tools that each shard has enough healthy copies on other nodes"
extern const struct kube_system kube_etcd; /* the etcd of a control plane */

/*
 * Recognizes the system that a pod runs. `containers` is the position of its container list in the
 * JSON that `r` reads. `labels` is as in struct kube_pod, and `claims` names its volume claims.
 */
struct kube_system kube_read_system(const struct reader *r, struct slice containers,
                                    struct slice labels, const slice_list *claims);

/*
 * Reads the container that has just begun, for the caller to release. Its texts are in the arena.
 * The first *ret_ncommand of its words are its command.
 */
struct container kube_read_container(struct jr *j, struct arena *arena, size_t *ret_ncommand);
/* Returns a copy of the names in the arena. */
struct text_array kube_claim_names(const slice_list *claims, struct arena *arena);

/* A pod of a workload that is imported. */
struct kube_member {
	uint32_t service, node;
	struct slice name, where;
	struct slice set;      /* the name of its owner */
	uint32_t ordinal;      /* its number in a StatefulSet, or NOTHING */
	enum seen_state state; /* SEEN_UP: it is ready */
	uint32_t pod;          /* from kube_add_pod(), or NOTHING */
	struct kube_system system;
	bool is_stateless;     /* its owner, such as a Deployment, shows that it keeps no data */
	bool has_status, is_scheduled, leads, has_data_on_host;
	bool is_of_control_plane;
};

/* A StatefulSet. */
struct kube_set {
	struct slice name, space, where;
	struct slice service;     /* name of the imported service that has its pods */
	uint64_t first, replicas; /* the first ordinal, and the number of pods */
	uint64_t ready;
};

enum { KUBE_ROLE_ETCD = 1, KUBE_ROLE_SERVER = 2 };
struct kube_node {
	struct reader *r; /* the reader of its export */
	struct slice name, where;
	uint32_t machine;
	unsigned roles; /* KUBE_ROLE_ bits */
};
typedef VEC(struct kube_node) kube_node_list;

/*
 * Returns the name of the service for a workload: "zk.shop". Arbiters join the service of their
 * replica set, and the workloads of a group share a service. `labels` is as in struct kube_pod.
 */
struct slice kube_workload_name(struct reader *r, struct slice workload, struct slice space,
                                const struct kube_system *system, struct slice labels);
/* Records a node, unless the export is only read for its topology. */
void kube_note_node(struct reader *r, struct kube_node node);
/* `ready` is the status of the condition Ready, or the word in the table of nodes. */
void kube_set_node_state(struct reader *r, uint32_t node, struct slice ready, struct slice where);
/*
 * Records a pod's namespace, to find out whether the export covers only one. Call it for each pod,
 * even if the pod is skipped.
 */
void kube_note_namespace(struct reader *r, struct slice space);
/* These copy their arguments. `claims` are the names of the pod's persistent volume claims. */
void kube_add_member(struct reader *r, const struct kube_member *m, const slice_list *claims);
void kube_add_set(struct reader *r, const struct kube_set *set);
/*
 * Records a pod for budgets and evictions. Returns its number, or NOTHING if only locations are
 * read.
 */
uint32_t kube_note_pod(struct reader *r, struct kube_pod pod);
/* Reads the PodDisruptionBudget at `where` in the JSON that `r` reads. */
void kube_add_budget(struct reader *r, struct slice where);
/* Frees what the Kubernetes readers keep in inv_kind_memory(). */
void kube_release(void *memory);

/* ---- kubernetes_control_plane.c ---- */

/* Returns the KUBE_ROLE_ bits that a label gives a node, or 0. */
unsigned kube_role_of_label(struct slice key, struct slice value);
/* Returns the etcd member for a node that has KUBE_ROLE_ETCD, but no etcd pod. */
struct kube_member kube_etcd_member(const struct kube_node *node);
/* Adds the API servers as a service if some aren't on `etcd_nodes`. */
void kube_add_api_servers(const kube_node_list *nodes, struct table *etcd_nodes);

/* ---- kubernetes_evictions.c ---- */

/* Adds to inventory.drain_facts. `name` must live as long as the inventory. */
void kube_add_drain_fact(struct reader *r, uint32_t node, enum drain_fact fact, const char *name);
/*
 * Records what drains do to pods, as unknowns and drain facts. Call it once, after
 * kube_match_budgets().
 */
void kube_state_evictions(const struct kube_budgets *b);

#endif
