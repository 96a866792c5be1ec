/*
 * worst - finds the sets of domains whose simultaneous failure breaks the most shards
 *
 * All failures happen in one step from the start state of the analysis. A shard counts as broken if
 * its writes are `no`, its reads are `no` or `stale`, or its data is not `safe`. Shards that were
 * broken at the start don't count, and neither do shards of implied services. All sets of one and
 * two domains are evaluated. Larger sets extend the best smaller ones: their numbers are exact, but
 * there may be a worse set.
 *
 * analysis_worst() fills a struct worst for one level, and notes the longest pause of each service
 * on the way. The other functions add the details that `faultline worst` prints.
 */
#ifndef ANALYSIS_WORST_WORST_H
#define ANALYSIS_WORST_WORST_H

#include "analysis/analysis.h"
#include "analysis/load/load.h"
#include "analysis/whatif/loss_groups.h"

#define WORST_MAX_SIZE 8 /* domains in a set */
/* The search counts broken shards, and people get a finer order, which takes more of its sets. */
#define WORST_MAX_RANKED ((size_t)1000)

struct worst_set {
	place_id *domains; /* `size` of them, in byte order of their paths */
	uint64_t shards;   /* shards that it breaks; never 0 */
};

/* The worst sets for one target. */
struct worst_target {
	struct worst_set *sets; /* most shards first; equal ones in byte order of their paths */
	size_t nsets;
	bool proven; /* false: there may be worse sets */
};

/* A service's longest pause of writes that ends automatically, and the failures behind it. */
struct worst_pause {
	uint32_t service;
	duration length; /* 0 if there is none */
	uint32_t ndomains;
	place_id domains[WORST_MAX_SIZE];
	bool is_accepted; /* the service accepts a pause this long; set by worst_confirm_pauses() */
};
typedef VEC(struct worst_pause) worst_pauses;

struct worst {
	struct arena arena;
	uint32_t size;    /* domains in each set */
	uint32_t domains; /* domains of the level that can fail */
	bool after;       /* something had failed before: shards that it broke don't count */
	bool undecided;   /* stopped before anything was evaluated */
	uint64_t nharmful; /* evaluated sets that break a shard or lose clients; 0 for sizes above 2 */
	struct worst_target of[TARGETS];
	struct worst_target partial; /* by the shards that keep running, but lose clients */
	/* each service's longest pause among the evaluated sets, if its dependencies keep running */
	worst_pauses pauses;
};

/*
 * Finds sets of exactly `size` domains of a level or LEVEL_SHARED, from 1 to WORST_MAX_SIZE.
 * Returns at most `top` sets for each target.
 */
void analysis_worst(struct analysis *a, uint8_t level, uint32_t size, size_t top,
                    struct worst *ret);
void worst_release(struct worst *w);

/*
 * Simulates the pauses with all dependencies, and reduces the list to the longest pause of up to
 * `top` services. Accepted pauses come last, and are dropped if they are shorter than `least`.
 * Returns the number of further services that may pause for that long, or longer than their `rto`.
 */
uint32_t worst_confirm_pauses(struct analysis *a, worst_pauses *pauses, size_t top, duration least);

/* A failure with what decides its rank. */
struct failure_rank {
	const struct forecast_total *total; /* counted in shards */
	const place_id *places;
	uint32_t nplaces;
};

/*
 * The order of failures in the text of `worst` and in the explorer. Returns less than 0 if `a`
 * comes first. Equal ones are in the order of the topology.
 */
int worst_failure_first(struct failure_rank a, struct failure_rank b);

/* Services that a failure breaks in one way. Those that don't need another of them come first. */
typedef VEC(uint32_t) broken_services;

/* What one of the worst sets does. */
struct affected_services {
	uint8_t level;
	place_id domains[WORST_MAX_SIZE];
	broken_services stopped;     /* lose writes or reads */
	broken_services unsafe;      /* have data at risk */
	broken_services partial;     /* stop serving some clients */
	/* the shards of `unsafe`. A group without flags only misses data if its leaders had moved. */
	loss_groups losses;
	uint32_t nstopped, nunsafe, npartial; /* the shards of these three lists */
	struct forecast_total total;          /* which decides its rank */
	bool is_among_top;                    /* at its level: in that rank, or for one target */
};
typedef VEC(struct affected_services) affected_services_list;

/*
 * Appends the first `top` sets of each target in `w`, and further ones as far as a work limit
 * allows, the worst first. Single shared domains are joined by the external services.
 */
void worst_list_affected_services(struct analysis *a, uint8_t level, const struct worst *w,
                                  size_t top, affected_services_list *ret);
/* Compares two `struct affected_services` with worst_failure_first(). */
int worst_impact_first(const void *a, const void *b);
/* Returns whether two sets break as many shards of the same services, and lose as much. */
bool affected_services_are_equal(const struct affected_services *a,
                                 const struct affected_services *b);
void affected_services_release(affected_services_list *all);

/* The worst single failures that stop or pause writes of a service because of a dependency. */
struct write_outages {
	/*
	 * [nservices] the failure, or NO_PLACE if there is none, and its effect on the service. For the
	 * caller to free; starts as NULL.
	 */
	struct write_outage { place_id place; struct step_delta delta; } *of;
	/* like `of`, without failures that would stop the service anyway */
	struct write_outage *waiting;
	bool incomplete; /* search limit reached: there may be worse ones */
};
/* Adds the failures of a level. Of equally long outages, the first one stays. */
void worst_add_write_outages(struct analysis *a, uint8_t level, struct write_outages *w);

/* The failure after which a machine carries the most, or leads the most if loads are unknown. */
struct busiest_failure {
	place_id failed;
	domain_id machine;
	struct machine_load load;
};
typedef VEC(struct busiest_failure) busiest_list;

/*
 * Appends the busiest failure of each level in `survive` at which some machine gets more than
 * before. `level` is the only level to try, or 0 for all.
 */
void worst_find_busiest_failures(const struct analysis *a, uint8_t level, busiest_list *ret);

#endif
