/* fault - what a finding says about a service, as data for the adviser. */
#ifndef ANALYSIS_FAULT_H
#define ANALYSIS_FAULT_H

#include "model/offers.h"

/* A dependency, maybe an indirect one, that the failure breaks by itself. */
struct fault_cause {
	uint32_t service;
	uint32_t needed;    /* the direct dependency that passes it on */
	enum target target; /* that it misses */
};

/* The key of the service that can allow the time of a fault. */
enum time_limit { LIMIT_NONE, LIMIT_MAY_LOSE, LIMIT_RPO, LIMIT_RTO };

#define NO_REQUIREMENT UINT32_MAX
#define CODE_BEYOND_PRODUCT "FL437" /* no advice may lead to it */

/* It has numbers instead of pointers, so that it also fits a model with edits. */
struct fault {
	uint32_t service;
	enum ailment ailment;
	uint32_t requirement; /* the missed one in `survive` of the service, or NO_REQUIREMENT */
	uint8_t level;        /* over which its replicas may have to spread, or LEVEL_SHARED */
	enum time_limit limit;
	duration time;                    /* of the loss or the pause; DURATION_NONE without a bound */
	bool is_about_distance;           /* its replicas are too far apart, and not too close */
	bool is_after_steps;              /* it was found in a state that isn't the healthy one */
	bool has_example_shard;           /* the shard of the finding stands for the whole service */
	const struct fault_cause *causes; /* none if the service fails by itself */
	uint32_t ncauses;
};

#endif
