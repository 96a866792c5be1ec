/* inner_latency - the round trips inside a replica, such as between the zones of a bucket */
#ifndef ANALYSIS_LATENCY_INNER_LATENCY_H
#define ANALYSIS_LATENCY_INNER_LATENCY_H

#include "analysis/latency/latency.h"

/*
 * latency_compute_all() has these round trips in the parts of services. Raises the times of their
 * owners to them, for answers that don't show parts. `by` becomes NO_PEER then. `all` is [nshards].
 */
void latency_include_inner(const struct model *m, struct shard_latency *all);

#endif
