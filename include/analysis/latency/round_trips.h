/* round_trips - where the times of rtt_between() come from */
#ifndef ANALYSIS_LATENCY_ROUND_TRIPS_H
#define ANALYSIS_LATENCY_ROUND_TRIPS_H

#include "analysis/latency/latency.h"

/* Returns whether the round trip between two domains is a default, and not from the file. */
bool rtt_is_assumed(const struct rtts *r, domain_id a, domain_id b);
/* Returns whether a `slow` action delays any round trip. */
bool rtts_have_delays(const struct rtts *r);

#endif
