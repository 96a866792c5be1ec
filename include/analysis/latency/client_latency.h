/* client_latency - how long a request takes for a client in some domain. */
#ifndef ANALYSIS_LATENCY_CLIENT_LATENCY_H
#define ANALYSIS_LATENCY_CLIENT_LATENCY_H

#include "analysis/latency/latency.h"

/*
 * Returns the round trip to the best replica that takes the request, plus the time that it takes
 * there. A read may be stale if the system serves such reads. Returns DURATION_NONE if the client
 * reaches no such replica on the reported side of a partition. Also returns it for a shard without
 * a leader that has more than LATENCY_COORDINATORS replicas.
 */
duration client_latency(const struct state *s, const struct rtts *r, uint32_t shard,
                        domain_id client, enum request_kind kind);

#endif
