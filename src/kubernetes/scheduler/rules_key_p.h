/* rules_key - describes the rules of a pod as far as they decide which nodes accept it */
#ifndef KUBERNETES_SCHEDULER_RULES_KEY_P_H
#define KUBERNETES_SCHEDULER_RULES_KEY_P_H

#include "base/strbuf.h"
#include "kubernetes/scheduler/pod_rules_p.h"

/* Appends bytes that are equal for two workloads only if they have the same pod_filter. */
void add_rules_key(struct strbuf *sb, const struct cluster *c, const struct pod_rules *r);

#endif
