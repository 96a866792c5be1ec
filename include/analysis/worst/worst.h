/*
 * worst - finds the sets of domains whose simultaneous failure breaks the most shards
 *
 * All failures happen in one step from the start state of the analysis. A shard counts as broken if
 * its writes are `no`, its reads are `no` or `stale`, or its data is not `safe`. Shards that were
 * broken at the start don't count, and neither do those of implied services. All sets of one and
 * two domains are evaluated. Larger sets extend the best smaller ones: their numbers are exact, but
 * there may be a worse set.
 */
#ifndef ANALYSIS_WORST_WORST_H
#define ANALYSIS_WORST_WORST_H

#include "analysis/analysis.h"
#include "analysis/load/load.h"

#define WORST_MAX_SIZE 8 /* domains in a set */

struct worst_set {
	place_id *domains; /* `size` of them, in byte order of their paths */
	uint64_t shards;   /* shards that it breaks; never 0 */
};

struct worst_target {
	struct worst_set *sets; /* most shards first; equal ones in byte order of their paths */
	size_t nsets;
	bool proven; /* false: there may be worse sets */
};

/* Failures after which a service accepts writes again by itself. */
struct worst_pause {
	uint32_t service;
	duration length; /* 0 if there is none */
	uint32_t ndomains;
	place_id domains[WORST_MAX_SIZE];
	bool is_accepted; /* set by worst_confirm_pauses() */
};
typedef VEC(struct worst_pause) worst_pauses;

struct worst {
	struct arena arena;
	uint32_t size;
	uint32_t domains; /* domains of the level that can fail */
	bool after;       /* something had failed before: shards that it broke don't count */
	bool undecided;   /* stopped before anything was evaluated */
	struct worst_target of[TARGETS];
	struct worst_target partial; /* by the shards that keep running, but lose clients */
	/* the longest one of each service among the evaluated sets, if its dependencies keep running */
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
 * Tries the pauses of one or more searches with all dependencies, and keeps the longest one of up
 * to `top` services. Those that aren't accepted come first. Returns whether it left some untried.
 */
bool worst_confirm_pauses(struct analysis *a, worst_pauses *pauses, size_t top,
                          bool keeps_accepted);

/* Services that a failure breaks in one way. Those that don't need another of them come first. */
typedef VEC(uint32_t) broken_services;

/* What one of the worst sets does. */
struct affected_services {
	uint8_t level;
	place_id domains[WORST_MAX_SIZE];
	broken_services stopped; /* writes or reads */
	broken_services unsafe;  /* data */
	broken_services partial; /* some clients */
	struct forecast_total total; /* of their shards; only what BY_BROKEN_SHARDS counts */
};
typedef VEC(struct affected_services) affected_services_list;

/* Adds each set of any target once: those that stop the most shards first. */
void worst_list_affected_services(struct analysis *a, uint8_t level, const struct worst *w,
                                  affected_services_list *ret);
/* The order BY_BROKEN_SHARDS. Takes two `struct affected_services`. */
int worst_impact_first(const void *a, const void *b);
void affected_services_release(affected_services_list *all);

/* The worst single failures that stop or pause writes of a service because of a dependency. */
struct write_outages {
	/*
	 * [nservices] the failure, or NO_PLACE if there is none, and its effect on the service. For the
	 * caller to free; starts as NULL.
	 */
	struct write_outage { place_id place; struct step_delta delta; } *of;
	struct write_outage *waiting; /* the same without failures that would stop it anyway */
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
 * Adds one for each level in `survive` at which some machine gets more than before. `level` is the
 * only one to try, or 0 for all.
 */
void worst_find_busiest_failures(const struct analysis *a, uint8_t level, busiest_list *ret);

#endif
