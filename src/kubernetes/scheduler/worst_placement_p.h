/*
 * worst_placement - the worst placement of a workload that the rules of Kubernetes permit.
 *
 * Pods are first placed in any order and on any node that the scheduler accepts. After that, nodes
 * leave and return one at a time, Deployments are updated, and autoscalers add and remove pods. A
 * placement that can result from this is permitted.
 *
 * This is the main entry to kubernetes/scheduler. A struct placement_question names the nodes
 * (cluster_p.h) and the workload's rules (pod_rules_p.h), which together make a filter
 * (pod_filter_p.h). A small question is searched exhaustively. A large one gets upper limits for
 * the pods in one domain. room_p.h checks CPU and memory.
 */
#ifndef KUBERNETES_SCHEDULER_WORST_PLACEMENT_P_H
#define KUBERNETES_SCHEDULER_WORST_PLACEMENT_P_H

#include "base/table.h"
#include "base/work_limit.h"
#include "kubernetes/scheduler/displaced_p.h"
#include "kubernetes/scheduler/pod_filter_p.h"

/* Where pods must return to, because of their volumes. */
enum volume_scope { VOLUME_ANYWHERE, VOLUME_IN_ZONE, VOLUME_ON_NODE };

struct placement_cache;

struct placement_question {
	struct placement_cache *cache; /* or NULL */
	struct work_limit *work_limit; /* or NULL; once it has ended, results are invalid */
	const struct cluster *cluster;
	const struct pod_rules *rules;
	uint32_t replicas;
	uint32_t needs;              /* pods that must be up */
	uint32_t surge, unavailable; /* pods, in a rolling update; both 0: there is none */
	bool keeps_old_pods; /* old pods stay until all new ones run, as in a blue-green update */
	bool accepts_limits; /* skips the search if an example reaches the upper limits */
	enum volume_scope volumes;
	bool volumes_first; /* the volumes are created before the pods, and ignore their rules */
};

struct worst_placement_result {
	/* the most pods in one domain: when they are first scheduled, and at any time */
	uint32_t first[FAILURE_LEVELS], worst[FAILURE_LEVELS];
	bool pending;               /* some first placement leaves pods without a node */
	uint32_t fewest;            /* the fewest pods that get a node in any first placement */
	bool stuck;                 /* an update can wait for ever, because no node accepts a new pod */
	bool fails[FAILURE_LEVELS]; /* too few pods stay up when one domain fails */
	bool exact;                 /* false: `worst` is an upper limit, and `fails` follows from it */
	uint32_t *pods;             /* [node]: pod counts of a worst example; the caller frees it */
	bool scaled_down[FAILURE_LEVELS]; /* it fails only after an autoscaler has removed pods */
	bool shown;                       /* the example reaches `worst`, and fails if `fails` is set */
};

/* Results by question: many workloads of a file have the same rules. A zeroed one is empty. */
struct placement_cache {
	struct table index;
	VEC(struct cached_placement {
		char *question;
		size_t len;
		struct worst_placement_result result;
	}) all;
	/* Rules that permit too many first placements from `replicas` pods on, and their filter. */
	VEC(struct crowded_rules { uint64_t filter; uint32_t replicas; }) crowded; /* by its hash */
	/* Pods that a spread constraint keeps out after a failure: see room_findings.c. */
	VEC(struct held_pods) held;
	struct table held_index;
};
void placement_cache_release(struct placement_cache *cache);

/* Computes the results for all levels, and an example that is the worst for `level`. */
void find_worst_placement(const struct placement_question *q, enum failure_level level,
                          struct worst_placement_result *ret);

/*
 * Adds to `result` the placements that can be left when an autoscaler scales down from
 * peak->replicas to q->replicas. Any pods can be left, because controllers ignore zones when they
 * remove pods.
 */
void add_scale_down(const struct placement_question *q, const struct placement_question *peak,
                    enum failure_level level, struct worst_placement_result *result);
/*
 * Whether too many pods may gather in one zone while another one has no nodes. They stay there when
 * it returns.
 */
bool gathers_without_zone(const struct placement_question *q);

/* ---- placement_limits.c: upper limits for a large question ---- */

/* Returns the most pods that each domain of the level can have. The caller frees the array. */
uint32_t *domain_limits(const struct placement_question *q, const struct pod_filter *filter,
                        enum failure_level level);
/* The same when the pods are first scheduled. */
uint32_t *first_domain_limits(const struct placement_question *q, const struct pod_filter *filter,
                              enum failure_level level);
/* Fills `ret` with upper limits, and with an example for `level` that may not reach them. */
void limit_placements(const struct placement_question *q, const struct pod_filter *filter,
                      enum failure_level level, struct worst_placement_result *ret);

/* ---- placement_search.c: the exact result for a small question ---- */

/*
 * Fills `ret` by visiting every permitted placement. Returns false if there are too many. If the
 * first placements alone are too many, sets *ret_crowded to the number of pods at which that
 * happens, so that searches with more replicas can be skipped.
 */
bool search_placements(const struct placement_question *q, const struct pod_filter *filter,
                       enum failure_level level, struct worst_placement_result *ret,
                       uint32_t *ret_crowded);

#endif
