/*
 * machines - decides which machines a service can use, so that no advice moves a replica elsewhere.
 *
 * A machine is a domain that replicas can be on. A service can use a machine if it is empty, if it
 * has a replica of the same system, or if the service shares machines with every system on it.
 *
 *	struct machines k;
 *
 *	machines_begin(&k, m);
 *	enum machine_use *uses = machine_uses(&k, service);
 *	if (machine_is_offered(uses[d])) ...
 *	free(uses);
 *	machines_end(&k);
 */
#ifndef MODEL_MACHINES_H
#define MODEL_MACHINES_H

#include <stdint.h>

#include "base/csr.h"
#include "base/table.h"
#include "model/ids.h"

enum machine_use {
	MACHINE_USABLE,
	MACHINE_LAST_CHOICE, /* usable, but belongs to another cluster */
	/*
	 * belongs to another cluster, and either cluster has a single shard, so its machines are its
	 * own
	 */
	MACHINE_DEDICATED,
	MACHINE_OF_OTHERS, /* runs a system that the service shares no machine with */
};

/*
 * Returns whether advice may move a replica to such a machine. A system's own repair avoids only
 * MACHINE_OF_OTHERS.
 */
static inline bool machine_is_offered(enum machine_use use)
{
	return use == MACHINE_USABLE || use == MACHINE_LAST_CHOICE;
}

struct machines {
	const struct model *m;
	uint32_t *system_of;   /* [service] equal for services of one system */
	uint32_t *cluster_of;  /* [service] equal if they share a machine, also through others */
	uint32_t *own_cluster_of; /* [service] the same, but only through services of its system */
	struct table first_on; /* from a domain and a system to its first service there */
	uint32_t *any_on;      /* [domain] some service with a replica there, or NO_SERVICE */
	uint32_t *first_of_all; /* [domain] the first such service, or NO_SERVICE */
	bool *is_machine;       /* [domain] or a part of one */
	struct csr systems_on; /* [domain] the systems with replicas there, maybe repeated */
	struct csr running_on; /* the same without outposts */
	/*
	 * [replica] it is a backup or a witness. Unrelated services send those to the same place, so
	 * they don't show which services belong together
	 */
	bool *is_outpost;
	VEC(struct added_system { domain_id domain; uint32_t system; }) added;
};

/* Indexes the machines, in time proportional to the number of replicas. Borrows `m`. */
void machines_begin(struct machines *k, const struct model *m);
void machines_end(struct machines *k);
/* Lets replicas on a disk count for all disks of its machine in later calls of machine_uses(). */
void machines_count_disks(struct machines *k);
/* Adds a replica of a service, for later calls of machine_uses(). */
void machines_add(struct machines *k, uint32_t service, domain_id domain);
/* Gives an empty machine to the cluster of a service, for later calls of machine_uses(). */
void machines_claim(struct machines *k, uint32_t service, domain_id domain);
/* Returns whether a domain has a replica of the service's cluster. */
bool machines_has_peer_on(const struct machines *k, uint32_t service, domain_id d);
/* Returns how the service can use each domain, [ndomains]. The caller frees the array. */
enum machine_use *machine_uses(const struct machines *k, uint32_t service);

/*
 * Sets ret[domain] for the domains whose only replicas are witnesses, arbiters or backups in a
 * bucket, and for all domains inside them. `ret` has ndomains entries, and ret[ROOT] must be
 * false.
 */
void machines_find_witness_sites(const struct model *m, bool *ret);
/*
 * Returns whether each replica is a process that serves one shard, as in a Redis Cluster's export.
 */
bool service_has_process_per_replica(const struct model *m, uint32_t service);

#endif
