/* rules - the checks of workloads and budgets, which add findings to their files */
#ifndef KUBERNETES_RULES_RULES_P_H
#define KUBERNETES_RULES_RULES_P_H

#include "kubernetes/workloads_p.h"

struct held_rule;
struct pod_index;

/* ---- workload_findings.c ---- */

/* Returns the setting that decides how many pods a workload needs: " (max-replicas = 1)". */
const char *reason_of_need(struct arena *a, const struct workload *w);
/* Adds the edit that settles a warning FL601 for which no rule is enough. Call it after its fix. */
void offer_to_require_nothing(const struct manifests *m, const struct workload *w, struct diag *d);
/*
 * Reports pods of several workloads that can gather in one zone while another is gone. `q` is about
 * all of them, with the rules of `w`.
 */
void report_common_gathering(struct manifests *m, const struct workload *w, const char *name,
                             const struct placement_question *q);
/*
 * Adds the findings that follow from a workload's result. If a failure stops the workload, the
 * notes about it are left out.
 */
void report_workload(struct manifests *m, struct workload *w);
/*
 * For `pods` members that can run in only two zones, and need not survive one: adds a note at `w`
 * if even the best placement leaves fewer than `needs`.
 */
void report_two_zones(struct manifests *m, const struct workload *w, const char *name,
                      uint32_t pods, uint32_t needs);

/* ---- pool_groups.c ---- */

/* Finds the pools that belong together, and the workloads that their system joins. */
void find_pool_groups(struct manifests *m);
/* Checks each group of pools as a whole, once each workload has a result. */
void check_pool_groups(struct manifests *m);

/* ---- zone_sets.c ---- */

#define NO_ZONE UINT32_MAX

/* Returns the zone of all nodes that a workload selects, or NO_ZONE. */
uint32_t only_zone_of(const struct manifests *m, const struct workload *w);
/* Makes the StatefulSets of a sharded cluster pools, if each can run in only one zone. */
void find_zone_sets(struct manifests *m);
/* Returns in how many zones the sets of such a group run. */
uint32_t count_zones_of_sets(const struct pool_group *group);
/* Returns what to do if a failure leaves too few of their pods. It never unpins a set. */
const char *advice_for_zone_sets(const struct manifests *m, const struct pool_group *group,
                                 enum failure_level level);
/* For sets that keep enough pods: reports copies of a shard that may still fail together. */
void check_zone_sets(struct manifests *m, const struct pool_group *group, enum failure_level level);

/* ---- kafka_copies.c ---- */

/* Reports Kafka brokers in `first` and its pools whose topics may not survive a `level`. */
void check_kafka_copies(struct manifests *m, const struct workload *first,
                        enum failure_level level);

/* ---- selector_findings.c ---- */

#define NAMESPACE_ADVICE "set metadata.namespace, or remove 'namespaces' from the anti-affinity"

/* Checks budgets, and selectors that are about the pods of several workloads. */
void report_all_pods(struct manifests *m);

/* ---- refused_values.c ---- */

/* Reports what the API server refuses in a rule. Returns false if the rule has no topologyKey. */
bool check_rule_values(struct manifests *m, const struct workload *w, const struct domain_rule *d);
/*
 * Reports what the API server refuses in a budget, and returns whether it accepts the budget. For
 * a budget with `is_unknown`, returns false without a finding.
 */
bool check_budget_values(struct manifests *m, const struct budget *b);

/* ---- budget_findings.c ---- */

/*
 * Reports a budget that permits an outage or blocks drains. `covering` has, for each workload, the
 * number of budgets that match it. Leaves the budget's workloads in index->matches.
 */
void check_budget(struct manifests *m, struct pod_index *index, const struct budget *b,
                  const uint32_t *covering);
/*
 * Reports quorums of several workloads whose budgets together permit an outage. `covering` is as
 * for check_budget().
 */
void report_split_budgets(struct manifests *m, const uint32_t *covering);
/* Adds a note for each quorum that no budget protects. `covering` is as for check_budget(). */
void report_missing_budgets(struct manifests *m, const uint32_t *covering);
/*
 * Reports a budget that matches no workload: as a warning, or as unchecked if its namespace has
 * none. Reports no mismatch if it selects other pods, or if an unread resource may create some.
 * `covering` has, for each workload, the number of budgets that match it.
 */
void check_unused_budget(struct manifests *m, struct pod_index *index, const struct budget *b,
                         const uint32_t *covering);

/* ---- room_check.c ---- */

/*
 * Finds out whether all pods have room after a failure, for each cluster of the run. Skips a
 * cluster if the sizes of its nodes are unknown, or one of its files has an invalid amount.
 */
void check_room(struct manifests *m);

/* ---- room_findings.c ---- */

/*
 * Reports spread constraints that count a failed domain, if the nodes of the pods are unknown. Only
 * for workloads whose pods should restart elsewhere at once, and neither with `survive: none` nor
 * if pods can be pending without a failure.
 */
void report_failed_domains(struct manifests *m, const struct workload *w);
/*
 * Reports a spread constraint that keeps pods pending after a failure of the level. Does nothing
 * with `survive: none`.
 */
void report_held_pods(struct manifests *m, const struct workload *w, enum failure_level level,
                      struct held_rule held);
/*
 * Reports pods without room: with everything up, and after the worst zone and node failures if
 * these leave more pods pending. Omits pods that only a spread constraint holds back, and a node
 * failure that has the same result as the failure of its zone.
 */
void report_room(struct manifests *m, const struct room_report *r);

#endif
