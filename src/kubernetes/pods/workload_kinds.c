/* workload_kinds - what each kind of Kubernetes resource does with the pods that it owns */
#include "kubernetes/pods/workload_kinds.h"

#include <string.h>

#include "base/mem.h"

static const struct { const char *kind; enum pod_keeper keeper; } keepers[] = {
	{"StatefulSet", KEPT_BY_IDENTITY},
	{"Deployment", KEPT_BY_COUNT},
	{"Rollout", KEPT_BY_COUNT},
	{"ReplicaSet", KEPT_BY_COUNT},
	{"ReplicationController", KEPT_BY_COUNT},
	{"CloneSet", KEPT_BY_COUNT},
	{"Job", KEPT_AS_TASK},
	{"DaemonSet", KEPT_ON_EACH_NODE},
	{"Node", KEPT_BY_NODE},
};

enum pod_keeper pod_keeper_of(const char *kind, size_t len)
{
	ARRAY_EACH(row, keepers, COUNT_OF(keepers))
		if (strlen(row->kind) == len && !memcmp(row->kind, kind, len))
			return row->keeper;
	return len ? KEPT_BY_OPERATOR : KEPT_BY_NOBODY;
}

size_t workload_name_length(const char *kind, const char *owner, const char *hash)
{
	const char *dash = strrchr(owner, '-');

	if (!dash)
		return strlen(owner);
	/* the label is missing in filtered exports, and in the pods of a Rollout */
	const bool has_hash = hash ? !strcmp(dash + 1, hash) : !strcmp(kind, "ReplicaSet");
	return has_hash ? (size_t)(dash - owner) : strlen(owner);
}
