/* worst - the shards that sets of domains break */
#ifndef ANALYSIS_WORST_WORST_P_H
#define ANALYSIS_WORST_WORST_P_H

#include "analysis/analysis_p.h"
#include "analysis/symmetry_p.h"
#include "analysis/worst/worst.h"

/* The longest pause that the sets of a table have caused so far. */
struct class_pause {
	duration length;
	uint32_t n;
	uint16_t set[WORST_MAX_SIZE];
};

struct shards_by_domain {
	struct arena arena;
	struct impact_table *tables; /* [class] */
	struct class_pause *pauses;  /* [class] */
	/* [class][domain] the impact of a single domain, at the last of the equivalent ones */
	uint8_t **alone;
	VEC(uint32_t) words;         /* all `struct equal_shards`, one after the other */
	struct csr on;               /* [domain] indexes in `words` of the shards in it */
};

/*
 * Sets are ranked by the number of broken shards for each target, by the shards that only lose
 * clients, and by the shards that have a replica in each of their domains.
 */
enum { RANKED_BY_CLIENTS = TARGETS, RANKED_BY_SHARED, RANKINGS };

/* A service that others depend on, and the enum availability of its best shards. */
struct needed_service { uint32_t service; uint8_t writes, reads; };

/* Counts the shards that sets of domains break. Domains have the numbers in `numbers`. */
struct set_impact {
	struct analysis *a;
	const struct domain_numbers *numbers;
	struct arena arena;         /* memory of the arrays */
	struct failure_trial trial; /* has the set that is being evaluated */
	struct shards_by_domain shards;
	struct state *state; /* failures are applied to it */
	bool *simulate; /* [domain] sets with it are always simulated */
	VEC(struct needed_service) needed;
	/*
	 * [domain] indexes in `needed` of the services with a replica of their best shard in it. Sets
	 * with the domain are simulated if they change the availability of one of these services
	 */
	service_list *needed_in;
	/* some shards stop with another one (`shard_outage`), or lose data with their storage */
	bool stops_spread, losses_spread;
	bool any_simulated;
	bool *in_set;              /* [domain] */
	int32_t *single[RANKINGS]; /* [domain] result for the domain alone, from the tables */
	/* [domain] result for the set of the last set_impact_extend() together with this domain */
	int32_t *with[RANKINGS];
	uint64_t work; /* shards and domains that were evaluated with tables */
	/* shards that were evaluated by simulation, and their limit */
	uint64_t simulated_work, most_simulated;
	struct worst_pause *pauses; /* [nservices] the longest ones of simulated sets */
	struct symmetry symmetry;   /* only begun if some services are always simulated */
	struct table simulated;     /* index in `results`, by symmetry_key() */
	VEC(struct set_result { int32_t of[RANKINGS]; }) results;
	bool incomplete; /* some sets were skipped because of `most_simulated` */
};

#define STEP_WORK 32u /* cost of a step that affects no shard */

/* ---- set_impact.c ---- */

/* Returns the rankings that a shard with this outcome counts for, as bits. */
uint8_t rankings_of_outcome(const struct analysis *a, const struct placement_class *class,
                            const struct outcome *then);
/*
 * Sets s->with for all domains from `from` on that are not in the set. The set can be empty.
 * Returns false if the work limit has ended before there were any results.
 */
bool set_impact_extend(struct set_impact *s, const uint32_t *set, uint32_t size, uint32_t from);
/* Borrows `a` and `numbers`, and computes `single`. `most` is the maximum size of a set. */
void set_impact_init(struct set_impact *s, struct analysis *a, const struct domain_numbers *numbers,
                     uint32_t most);
/* Adds the longest pause of each service among the sets so far. */
void list_longest_pauses(struct set_impact *s, worst_pauses *ret);
void set_impact_release(struct set_impact *s);

#endif
