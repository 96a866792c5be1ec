/*
 * profile - the main results for a service in one row, for `faultline compare`
 *
 * A struct profile collects what analysis/survive, analysis/latency and analysis/traffic say about
 * one service, for failures at one level.
 */
#ifndef ANALYSIS_COMPARE_PROFILE_H
#define ANALYSIS_COMPARE_PROFILE_H

#include "analysis/traffic/traffic.h"

struct profile {
	uint32_t replicas;          /* number of replicas in the largest shard */
	uint32_t domains;           /* domains of the level with replicas */
	int32_t tolerance[TARGETS];   /* failure tolerance for that level, as in struct tolerance */
	duration rpo, rto; /* worst times after the failure of one domain; DURATION_NONE: unlimited */
	duration write, read;       /* median latencies; DURATION_NONE: unknown */
	struct service_traffic traffic;
	bool is_in_doubt;   /* one failure does more harm under an open unknown */
	bool is_overloaded; /* one failure overloads its machines */
	bool undecided; /* search limit reached: the tolerance may be higher, or the times longer */
};

/* Returns the profiles, [nservices], for the caller to free. *ret_priced: the file sets prices. */
struct profile *profile_services(struct analysis *a, uint8_t level, bool *ret_priced);

#endif
