/* operators - workloads that operators create from custom resources; readers_p.h has the readers */
#ifndef KUBERNETES_OPERATORS_OPERATORS_P_H
#define KUBERNETES_OPERATORS_OPERATORS_P_H

#include <stdbool.h>

#include "kubernetes/manifests.h"

struct resource;

/* ---- operators/operators.c ---- */

/* Whether a known operator creates pods from resources of this kind. `group`: NULL for any. */
bool is_operator_resource(const char *kind, const char *group);
/* Adds the workloads and budgets of such a resource, once all files were read. */
void read_operator_resource(const struct resource *r);

/* ---- operators/kafka_topics.c ---- */

/* Reports topics that can't lose a broker, once the brokers are checked. */
void report_topics(struct manifests *m);
/* Lists the topics, and the defaults of each cluster. The texts belong to the arena. */
void list_topics(const struct manifests *m, struct arena *a, placed_topics *ret);

#endif
