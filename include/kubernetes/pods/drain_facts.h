/* drain_facts - what `kubectl drain` runs into on a node, apart from what makes it safe or not */
#ifndef KUBERNETES_PODS_DRAIN_FACTS_H
#define KUBERNETES_PODS_DRAIN_FACTS_H

/* Each fact comes with a machine, and with the name of a node, workload or pod. */
enum drain_fact {
	DRAIN_NODE,       /* the machine is the node with this name */
	/* this workload has an emptyDir there, which kubectl deletes only if told to */
	DRAIN_SCRATCH,
	DRAIN_UNMANAGED,  /* this pod has no controller, so kubectl evicts it only by force */
	DRAIN_RESTART,    /* the only pod of this workload, which has no data, restarts elsewhere */
	DRAIN_SWITCHOVER, /* the operator of this workload moves its leader away after the cordon */
	DRAIN_FACTS
};

#endif
