/* pod_index - finds the workloads whose pods a selector matches */
#ifndef KUBERNETES_SCHEDULER_POD_INDEX_P_H
#define KUBERNETES_SCHEDULER_POD_INDEX_P_H

#include "kubernetes/workloads_p.h"

/* A label of the pods of a workload. */
struct pod_label { uint32_t hash, workload; };

/* Workloads by each of their labels, so that a selector is not compared with all of them. */
struct pod_index {
	const struct manifests *m;
	VEC(struct pod_label) labels; /* sorted */
	VEC(uint32_t) matches;        /* of the last selector */
};

/* Creates the index of all workloads. Release it with pod_index_release(). */
void index_pods(struct pod_index *index, const struct manifests *m);
/*
 * Finds the workloads of a namespace whose pods match; of all namespaces if `space` is NULL.
 * `file`: the one that has the selector.
 */
void find_pods(struct pod_index *index, const struct selector *s, const char *space,
               size_t file);
void pod_index_release(struct pod_index *index);
/* Whether a selector in `file` matches these pods, in the namespace unless that is NULL. */
bool selects_other_pods(const struct manifests *m, const struct selector *s, const char *space,
                        size_t file, const struct other_pods *pods);
/* Whether pods of a namespace match that belong to no workload. `file` has the selector. */
bool matches_other_pods(const struct manifests *m, const struct selector *s,
                        const char *space, size_t file);

#endif
