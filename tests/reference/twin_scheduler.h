/*
 * twin_scheduler - a slow second version of the scheduler and of what can happen to a cluster, to compare with.
 *
 * It moves single pods and asks each rule anew for each of them. Plans are small, random, and can be written as
 * Kubernetes manifests.
 */
#ifndef TESTS_TWIN_SCHEDULER_H
#define TESTS_TWIN_SCHEDULER_H

#include <stdbool.h>
#include <stdint.h>

#include "base/strbuf.h"
#include "lib/randoms.h"

#define PLAN_NODES 6
#define PLAN_RULES 3
#define PLAN_PODS 8

enum planned_kind { PLANNED_SPREAD, PLANNED_APART, PLANNED_TOGETHER };
enum planned_volume { PLANNED_FREE, PLANNED_DISK, PLANNED_EARLY_DISK, PLANNED_LOCAL_DISK, PLANNED_EARLY_LOCAL_DISK };

struct scheduler_plan {
	uint32_t nnodes;
	struct planned_node {
		uint32_t zone, rack; /* 0: it has no such label */
		bool tainted, selected;
	} nodes[PLAN_NODES];
	uint32_t replicas;
	bool deployment, majority;
	uint32_t surge, unavailable;
	uint32_t peak; /* maxReplicas of an autoscaler; 0: there is none */
	uint32_t closed_zone; /* allowedTopologies of the disks exclude it; 0: none */
	uint32_t node_name; /* the number of the node plus one; 0: none */
	enum planned_volume volume;
	uint32_t others; /* pods of another workload, which share a label with these */
	uint32_t nrules;
	struct planned_rule {
		enum planned_kind kind;
		const char *key; /* "zone", "rack" or "host" */
		uint32_t skew, min_domains;
		bool required, matches, ignores_affinity, honors_taints, per_revision;
		bool is_empty; /* its selector */
		bool own_only; /* it doesn't count pods of the other workload */
	} rules[PLAN_RULES + 1]; /* one more can be added */
};

void scheduler_plan_make(struct scheduler_plan *p, struct rng *r);
void sb_add_planned_manifest(struct strbuf *sb, const struct scheduler_plan *p);
void sb_add_planned_nodes(struct strbuf *sb, const struct scheduler_plan *p);

struct twin_answer {
	uint32_t first_zone, first_host, worst_zone, worst_host;
	bool pending, stuck, zone_fails, host_fails;
	bool permits; /* the placement that was asked about */
	bool given_up; /* too many states */
};

/* `asked`: pods by node, of a placement that may be permitted. */
struct twin_answer twin_schedule(const struct scheduler_plan *p, uint32_t needs, const uint32_t asked[PLAN_NODES]);

#endif
