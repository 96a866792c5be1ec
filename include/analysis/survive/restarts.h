/* restarts - what an ordinary reboot does to a service that meets its requirements */
#ifndef ANALYSIS_SURVIVE_RESTARTS_H
#define ANALYSIS_SURVIVE_RESTARTS_H

#include "analysis/survive/judge.h"
#include "analysis/survive/needs.h"

/* A restart that moves roles for good, and failures that the service then no longer survives. */
struct role_drift {
	place_id restarted;
	struct need_failure then;
	miss_set missed; /* by these failures, and by none with the listed roles */
};

/* Returns whether a failover can leave the service with roles that survive less. */
bool analysis_roles_can_drift(const struct analysis *a, uint32_t service);
/*
 * Restarts the machines of voters, and their domains of `level`, one at a time. Returns whether one
 * of these makes the service miss a requirement that it meets with the listed roles. In a large
 * cluster, it only tries some. `arena` owns the arrays in `ret`.
 */
bool analysis_find_role_drift(struct analysis *a, uint32_t service,
                              const struct survive_requirement *requirement, uint8_t level,
                              struct arena *arena, struct role_drift *ret);

/* The writes that are lost if a leader crashes, and is back before anybody replaces it. */
struct restart_loss {
	duration time; /* 0 if nothing is lost; DURATION_NONE if nothing limits it */
	place_id restarted;
	uint32_t leader_of; /* the service itself, or one that stores its data */
	bool loses_all;     /* it comes back empty */
};

/* Returns the largest such loss of a service. */
struct restart_loss analysis_find_restart_loss(struct analysis *a, uint32_t service);
/*
 * The same for a service with shards that keeps its own data, whether or not its members notice
 * the crash. Without a leader, the first member restarts.
 */
struct restart_loss analysis_find_own_restart_loss(struct analysis *a, uint32_t service);

#endif
