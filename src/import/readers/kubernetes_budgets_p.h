/* kubernetes_budgets - what the disruption budgets of a cluster say about its pods */
#ifndef IMPORT_READERS_KUBERNETES_BUDGETS_P_H
#define IMPORT_READERS_KUBERNETES_BUDGETS_P_H

#include "base/table.h"
#include "import/reader_p.h"
#include "kubernetes/pods/labels.h"
#include "kubernetes/pods/workload_kinds.h"

/* A pod that has not ended. */
struct kube_pod {
	struct slice name, space; /* space: its namespace */
	struct slice labels;      /* JSON text that starts at its labels; empty if it has none */
	struct slice where;
	struct slice owner, workload; /* their names: "web-5d8f7c9b6d" and "web" */
	struct reader *r;             /* the reader of its export */
	enum pod_keeper keeper;
	uint32_t node;       /* NOTHING while it is pending */
	bool stays;          /* a drain skips it */
	bool has_controller; /* otherwise, a drain needs --force */
	bool is_member;      /* it is a replica of an imported service */
	bool is_leaving;     /* it is terminating */
	bool has_scratch;    /* it has an emptyDir volume */
	bool has_shards_on_host; /* it is no member, but keeps data of a sharded system on its node */
	bool is_healthy;
	bool asks_budget;     /* a drain evicts it, and only if its budget permits that */
	bool is_movable;      /* its owner replaces it, and it has no volume that ties it to a place */
	/* set by kube_match_budgets(): the first two budgets that select it, or NOTHING */
	uint32_t budgets[2];
};

struct kube_budget;

/* The pods and PodDisruptionBudgets of all exports. Their numbers are indexes in these arrays. */
struct kube_budgets {
	VEC(struct kube_pod) pods;
	VEC(struct kube_budget *) all;
	struct table pod_index, index; /* of `pods` and of `all`, by namespace and name */
};

/* What a budget permits now. */
struct kube_allowance {
	uint32_t budget; /* its number, or NOTHING if no single budget with a status selects the pod */
	uint32_t evictions; /* how many pods may be evicted */
	uint32_t pods;      /* how many pods the budget selects */
};

/* Parses the JSON in `labels` of a struct kube_pod into the arena. Returns NULL if it has none. */
const struct label *kube_read_labels(struct slice json, struct arena *arena);
/* Adds a pod, and returns its number. Several exports can have the same pod. */
uint32_t kube_add_pod(struct kube_budgets *b, struct kube_pod pod);
/*
 * Reads the PodDisruptionBudget at `where`. `r` must live as long as the inventory. If a budget is
 * exported twice, the copy that allows fewer disruptions counts.
 */
void kube_read_budget(struct kube_budgets *b, struct reader *r, struct jr *json,
                      struct slice where);
/*
 * Finds the pods of each budget. Call it once, after all exports are read. If there are too many to
 * compare, adds an unknown instead.
 */
void kube_match_budgets(struct kube_budgets *b);
/*
 * Takes a pod out of the budget that its owner created, and counts it in the budget of the pod
 * `like` instead, or in none if `like` is NOTHING. Returns false, and changes nothing, if any other
 * budget selects the pod.
 */
bool kube_lift_budget(struct kube_budgets *b, uint32_t pod, uint32_t like);
/* Adds an unknown for the drains that each budget can block. Call it once, last. */
void kube_state_budgets(const struct kube_budgets *b);
/* Returns what a pod's budget permits. Call it after kube_match_budgets(). */
struct kube_allowance kube_allowance_of(const struct kube_budgets *b, uint32_t pod);
void kube_budgets_release(struct kube_budgets *b);

#endif
