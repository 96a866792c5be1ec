/* kubernetes_budgets - what the disruption budgets of a cluster say about its pods */
#ifndef IMPORT_READERS_KUBERNETES_BUDGETS_P_H
#define IMPORT_READERS_KUBERNETES_BUDGETS_P_H

#include "base/table.h"
#include "import/reader_p.h"
#include "kubernetes/pods/labels.h"
#include "kubernetes/pods/workload_kinds.h"

/* A pod that has not ended. */
struct kube_pod {
	struct slice name, space;
	struct slice labels;  /* JSON that begins with them; empty without any */
	struct slice where;
	struct slice owner, workload; /* their names: "web-5d8f7c9b6d" and "web" */
	struct reader *r;     /* of its export */
	enum pod_keeper keeper;
	uint32_t node;        /* NOTHING while it is pending */
	bool stays;           /* a drain skips it */
	bool has_controller;  /* otherwise, a drain needs --force */
	bool is_member;       /* of a service */
	bool is_leaving;      /* it is terminating */
	bool has_scratch;     /* an emptyDir */
	bool is_healthy;
	bool asks_budget;     /* a drain evicts it, and only if its budget permits that */
	bool is_movable;      /* its owner replaces it, and it has no volume that ties it to a place */
	/* set by kube_match_budgets(): the first two that select it, or NOTHING */
	uint32_t budgets[2];
};

struct kube_budget;

struct kube_budgets {
	VEC(struct kube_pod) pods;
	VEC(struct kube_budget *) all;
	struct table pod_index, index; /* by namespace and name */
};

/* What a budget permits now. */
struct kube_allowance {
	uint32_t budget;  /* its number, or NOTHING if no single budget with a status selects the pod */
	uint32_t evictions;
	uint32_t pods;    /* that it selects */
};

/* Reads `labels` of a struct kube_pod. */
const struct label *kube_read_labels(struct slice json, struct arena *arena);
/* Returns the number of the pod. Several exports can have the same one. */
uint32_t kube_add_pod(struct kube_budgets *b, struct kube_pod pod);
/* Reads the PodDisruptionBudget at `where`. `r` must live as long as the inventory. */
void kube_read_budget(struct kube_budgets *b, struct reader *r, struct jr *json,
                      struct slice where);
/* Finds the pods of each budget. Call it once, after all exports are read. */
void kube_match_budgets(struct kube_budgets *b);
/*
 * If the owner of a pod has made its budget, lets the pod count for that of `like` instead, or for
 * none if that is NOTHING. Returns false if somebody else's budget selects it.
 */
bool kube_lift_budget(struct kube_budgets *b, uint32_t pod, uint32_t like);
/* States the drains that budgets hold up. Call it once, last. */
void kube_state_budgets(const struct kube_budgets *b);
struct kube_allowance kube_allowance_of(const struct kube_budgets *b, uint32_t pod);
void kube_budgets_release(struct kube_budgets *b);

#endif
