/* pods_needed - how many pods of a workload must be up, for manifests and for exports */
#ifndef KUBERNETES_PODS_PODS_NEEDED_H
#define KUBERNETES_PODS_PODS_NEEDED_H

#include "kubernetes/pods/pod_system.h"

/* With at least so many zones, a workload has to survive the failure of one by default. */
#define ZONES_TO_SURVIVE_ONE 3u

#define STRIMZI_RACK_ADVICE \
	"set rack: {topologyKey: topology.kubernetes.io/zone} in spec.kafka, and reassign the " \
	"partitions that exist"

/* How many copies a system has of each part of its data. */
struct data_copies {
	const char *system; /* the system that these numbers are for */
	uint32_t copies;    /* 0: not known */
	uint32_t quorum;    /* how many of the copies must be up */
	bool ignores_zones; /* the system is known to put copies on any pods */
	bool is_complete;   /* nothing else decides which pods have which data */
	const char
		*unknown_rack; /* the label or variable that keeps copies apart, if it may be no zone */
	/* the deciding setting, such as "max-replicas = 1"; NULL for the system's default */
	const char *source;
	const char *fix;               /* how to let it lose more pods, or NULL */
};

/* Returns a system's default copies. The quorum is 0 if they aren't known. */
struct data_copies pods_usual_copies(struct pod_product product);
/*
 * Returns whether pods that fail together can hold copies of the same data. `zone_fails`: they are
 * the pods of one zone, instead of one node.
 */
bool pods_can_share_copies(const struct data_copies *data, uint32_t replicas, bool zone_fails);
/* Returns how many pods have to be up for their votes. */
uint32_t pods_for_votes(enum member_need need, uint32_t replicas);
/*
 * Returns how many pods have to be up so that each part of the data has its quorum. `zones` is the
 * number of zones, of which one fails, or 0 if nodes fail.
 */
uint32_t pods_for_copies(const struct data_copies *data, uint32_t replicas, uint32_t zones);

/* ---- erasure_sets.c ---- */

#define PARITY_VARIABLE "MINIO_STORAGE_CLASS_STANDARD"

/*
 * Returns the copies of a MinIO pool with `drives` drives in each server. `class` is the value of
 * PARITY_VARIABLE, or NULL. The result is all zero if there are no servers or no drives.
 */
struct data_copies erasure_set_of(struct arena *a, uint32_t servers, uint32_t drives,
                                  const char *class);
/*
 * If a container names the servers and drives of a MinIO pool that is weaker than `data`, replaces
 * `data` with that pool's copies.
 */
void erasure_sets_add(struct arena *a, const struct container *c, struct data_copies *data);

#endif
