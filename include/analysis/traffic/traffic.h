/*
 * traffic - computes replication traffic, its cost, and how long replicas take to catch up
 *
 * analysis_traffic() fills a struct traffic: a flow for each link, totals for each service, and the
 * effect of each single failure. Prices are in the file's currency, for a month of 30 days.
 *
 * The leader sends each write once to every other replica that is up, except arbiters and backups.
 * Without a leader, the first voter that is up does. With `relay`, the leader sends it once to each
 * other domain of that level, and the first replica there forwards it to the others in the domain.
 * A backup receives `size` once per `every`. With erasure coding, k fragments are needed to
 * reconstruct the data (`rebuild`), and each replica gets 1/k of it. Services that store nothing
 * send nothing. Shards that don't accept writes still send backups.
 *
 * Traffic between two places uses the link between two sibling domains: those that contain the
 * places, directly inside the smallest domain that contains both. Each direction is separate. The
 * bandwidth comes from the common domain. An entry of `links` with a bandwidth replaces this for
 * all traffic between its two ends. Prices are found in the same way, but separately. Links without
 * a price are free.
 */
#ifndef ANALYSIS_TRAFFIC_TRAFFIC_H
#define ANALYSIS_TRAFFIC_TRAFFIC_H

#include "analysis/analysis.h"

#define SECONDS_A_MONTH (30.0 * 24 * 60 * 60)

/* Times are in seconds. INFINITY: no bandwidth is left to catch up. Negative: unknown. */
#define TIME_UNKNOWN (-1.0)

/* The traffic over one link, in one direction. */
struct traffic_flow {
	domain_id from, to;
	double bytes_per_s;
	double bandwidth;      /* bytes per second */
	bool assumed; /* the file doesn't set the bandwidth, so it is a default for the level */
	double price_month;
	uint32_t service;      /* service with the most traffic on this link */
	/*
	 * The single failure that causes the most traffic here, and that traffic. NO_PLACE: no failure
	 * causes more than now.
	 */
	place_id worst;
	double worst_bytes_per_s;
};

/* Returns the level of the link's ends, or the wider one if they differ. */
static inline uint8_t traffic_flow_level(const struct model *m, const struct traffic_flow *f)
{
	uint8_t from = m->domains[f->from].level, to = m->domains[f->to].level;

	return from < to ? from : to;
}

struct service_traffic {
	bool is_set;             /* the file sets `traffic` or `size` */
	double bytes_per_s, price_month;
	/*
	 * Longest time for one replica to catch up after an absence, and for a new one to copy the
	 * data. Uses the bandwidth that other traffic leaves.
	 */
	double catch_up_s, refill_s;
};

/* Effects of a single failure. */
struct failure_traffic {
	place_id place;
	bool changes;          /* the failure changes some traffic; otherwise everything is as before */
	double bytes_per_s;    /* total after the failure */
	uint32_t busiest;      /* index of the flow that then uses the largest share of its bandwidth */
	double busiest_bytes_per_s; /* traffic of that flow */
	/* until all failed replicas have caught up after their return, or are replaced */
	double catch_up_s, refill_s;
	bool assumed;          /* refill_s is based on a default bandwidth */
};

struct traffic {
	struct traffic_flow *flows;    /* widest level first, then in file order */
	uint32_t nflows;
	struct service_traffic *services; /* [nservices] */
	struct failure_traffic *failures;     /* in file order, with shared domains last */
	uint32_t nfailures;
	double bytes_per_s, price_month;  /* total */
	bool priced;           /* the file sets prices */
	bool undecided;        /* search limit reached: some failures are missing in `failures` */
};

/*
 * Starts from the start state of the analysis. `away` is how long a replica was absent before it
 * catches up. With `failures`, tries single failures at the levels of `survive`.
 */
void analysis_traffic(struct analysis *a, duration away, bool failures, struct traffic *ret);
void traffic_release(struct traffic *t);
/*
 * Returns the work to try all failures: the number of replica pairs within a shard, counted once
 * for each placement class. Each takes half a microsecond. Above 2^25, no failures are tried.
 */
uint64_t traffic_failure_work(const struct analysis *a);
/*
 * Returns the bytes per second that the replicas of one shard receive after a transition, or
 * AMOUNT_NONE if the file doesn't set it.
 */
double traffic_of_shard(struct engine *e, uint32_t shard, transition_id s);
/* Returns whether any service sets `traffic` or `size`. */
bool model_sets_traffic(const struct model *m);

/* ---- cheaper leaders ---- */

struct leader_prices;

/* Borrows the analysis. Returns NULL if the file has no prices. */
struct leader_prices *leader_prices_new(struct analysis *a);
void leader_prices_free(struct leader_prices *p);

/*
 * Cost of a shard's writes per month: with the current leader, and with the cheapest replica that
 * can lead.
 */
struct cheapest_leader { uint16_t leader, replica; double cost_before, cost_after; };
/* Returns whether another leader saves more than 10%. */
static inline bool traffic_has_cheaper_leader(const struct cheapest_leader *l)
{
	return l->cost_after < l->cost_before * 0.9;
}
/*
 * Finds the cheapest leader of a shard, which can be the current one. Returns false if the shard's
 * writes cost nothing, or if it has no leader or more than 256 replicas. A leader with which data
 * no longer survives a shared domain isn't considered.
 */
bool leader_prices_of(struct leader_prices *p, uint32_t shard, struct cheapest_leader *ret);

#endif
