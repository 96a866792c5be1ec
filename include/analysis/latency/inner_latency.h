/* inner_latency - the round trips inside a replica, such as between the zones of a bucket */
#ifndef ANALYSIS_LATENCY_INNER_LATENCY_H
#define ANALYSIS_LATENCY_INNER_LATENCY_H

#include "analysis/latency/latency.h"

/*
 * Raises the latencies of each service to the latencies of its parts, such as the zones inside a
 * replica, for output that doesn't show parts. A raised latency gets NO_PEER in `by`. `all` is the
 * result of latency_compute_all(), [nshards].
 */
void latency_include_inner(const struct model *m, struct shard_latency *all);

#endif
