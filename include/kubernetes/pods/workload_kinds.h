/* workload_kinds - what each kind of Kubernetes resource does with the pods that it owns */
#ifndef KUBERNETES_PODS_WORKLOAD_KINDS_H
#define KUBERNETES_PODS_WORKLOAD_KINDS_H

#include <stdbool.h>
#include <stddef.h>

/* What keeps a pod running, and thus what happens after it is evicted or lost. */
enum pod_keeper {
	KEPT_BY_NOBODY,   /* a pod without an owner, which nothing replaces */
	KEPT_BY_IDENTITY, /* a StatefulSet: the same pod comes back, with its volumes */
	KEPT_BY_COUNT,    /* a Deployment and the like: a new pod replaces it at once */
	KEPT_AS_TASK,     /* a Job: a new pod replaces it, until the work is done */
	KEPT_ON_EACH_NODE, /* a DaemonSet */
	KEPT_BY_NODE,     /* a static pod */
	KEPT_BY_OPERATOR, /* any other resource, such as a StrimziPodSet */
};

/*
 * Classifies the `kind` of a workload or of a pod's owner, which needn't end in a NUL. `len` is 0
 * for a pod without an owner.
 */
enum pod_keeper pod_keeper_of(const char *kind, size_t len);

static inline bool pod_is_replaced_at_once(enum pod_keeper keeper)
{
	return keeper == KEPT_BY_COUNT || keeper == KEPT_AS_TASK;
}

/* A drain doesn't evict such pods, and they start on no other node. */
static inline bool pod_is_bound_to_node(enum pod_keeper keeper)
{
	return keeper == KEPT_ON_EACH_NODE || keeper == KEPT_BY_NODE;
}

#define TEMPLATE_HASH_LABEL "pod-template-hash"

/*
 * Returns how many bytes of the name of a pod's owner are the name of its workload: the ReplicaSet
 * "web-5d8f7c9b6d" belongs to the Deployment "web". `hash` is the pod's TEMPLATE_HASH_LABEL, or
 * NULL.
 */
size_t workload_name_length(const char *kind, const char *owner, const char *hash);

#endif
