/* latency - what the computations of latencies share */
#ifndef ANALYSIS_LATENCY_LATENCY_P_H
#define ANALYSIS_LATENCY_LATENCY_P_H

#include "analysis/analysis_p.h"
#include "analysis/latency/latency.h"

/* The reply of a replica, and when it arrives. */
struct reply { duration after; uint16_t replica; };

/* The replicas of a shard that can answer a request, and how far they are. */
struct request_scene {
	const struct responders *answering;
	const struct rtts *rtts;
	const domain_id *places;
	const struct semantics *sem;
	enum request_kind kind;
	bool slow; /* include the delays of slow domains */
};

struct request {
	duration time;     /* DURATION_NONE: too few replicas reply */
	duration farthest; /* without a leader, the longest time of any starting point */
	uint16_t from, by; /* where it starts, and the replica with the last reply */
	/* the replies that it waits for, in this order */
	uint32_t n;
	struct reply replies[MAX_REPLICAS];
};

struct rtts {
	const struct model *model;
	/* [domain] members that a lookup reads, close together in memory */
	struct domain_rtt { domain_id parent, end; duration rtt; } *domains;
	struct link_index links;
	bool by_level; /* see rtts_by_level() */
	/* [domain] delays from `slow`, in milliseconds; NULL if no domain is slow */
	struct lateness { uint32_t machine, disk; } *late;
};

/* A shard in a transition, and the round trips that its requests take. */
struct slow_shard {
	struct engine *engine;
	const struct state *state;
	uint32_t shard;
	transition_id transition;
	struct responders answering;
	struct request_scene scene;
	/* the write with and without the delays */
	struct request slow, usual;
};

/* ---- round_trips.c ---- */

/* Adds the delay of a `slow` action. If several cover a domain, the longest counts. */
void rtts_slow_down(struct rtts *r, const struct slow_mark *mark);

/* ---- latency.c ---- */

/* Times a request that starts at the replica `from`. */
void time_request(const struct request_scene *sc, uint16_t from, struct request *ret);
/* Times a request that starts at the leader, or without one, at the fastest starting point. */
void time_best_request(const struct request_scene *sc, struct request *ret);

/* ---- slow_domains.c ---- */

/* Prepares `x` for compare_write_times(). It borrows `rtts` and `s`. */
void slow_shard_of(struct slow_shard *x, const struct rtts *rtts, const struct state *s,
                   uint32_t shard);
/*
 * Computes a write with and without the delays. Returns how much longer it takes, or DURATION_NONE
 * if there are no writes.
 */
duration compare_write_times(struct slow_shard *x);
/*
 * Returns whether a slow domain can delay the shard. Ignores replicas that are down in `gone`. That
 * array has the GONE_* bits of each replica, or is NULL.
 */
bool has_slow_replica(const struct slow_shard *x, const uint8_t *gone);
/* Adds the longest delay of the services that a service needs with mode `pass`. */
void add_longest_need(const struct model *m, struct service_delay *all, uint32_t service);

/* ---- inline, for hot loops ---- */

/* Returns how much longer a round trip to a replica takes, which rtt_between() doesn't include. */
static inline duration machine_late(const struct request_scene *sc, uint16_t i)
{
	return sc->rtts->late ? sc->rtts->late[sc->places[i]].machine * (duration)1000 : 0;
}

/* Returns how much longer a write takes until it is on the disk of a replica, if it waits. */
static inline duration disk_late(const struct request_scene *sc, uint16_t i)
{
	bool waits = !sc->sem->flush && sc->sem->min_fragments && sc->rtts->late;

	return waits ? sc->rtts->late[sc->places[i]].disk * (duration)1000 * sc->sem->syncs : 0;
}

#endif
