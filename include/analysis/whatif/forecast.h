/*
 * forecast - what steps would do to each shard and each service, found on a copy of a state.
 *
 * analysis/whatif has the facts that `whatif` and the explorer display. shard_snapshot.h describes
 * one shard, replica_table.h and outcome_table.h group equal shards into rows, and service_health.h
 * sums up a service. A struct forecast compares a state with the one after some steps.
 *
 *	CLEANUP(forecast_release) struct forecast f;
 *
 *	forecast_init(&f, state, NULL);
 *	forecast_steps(&f, &step, 1);    any number of times; each starts from `state`
 *	use(&f.services[0], &f.total);
 *
 * A forecast visits every shard. To rank many failures, get their totals from forecast_place() or
 * state_last_service_deltas(), and compare them with forecast_compare().
 *
 * All forecasts use the same three rules: shard_flags_between() says what is new for a shard,
 * impacts_of() which impact that is, and forecast_compare() which failure is worse.
 * forecast_place() counts a loss only for the storage, and not for the virtual machines on it.
 *
 * `worst` and `cuts` search with tables of outcomes instead. The laws in single_failures.py
 * require them, `can` and the grid to agree with `whatif` about every single failure.
 */
#ifndef ANALYSIS_WHATIF_FORECAST_H
#define ANALYSIS_WHATIF_FORECAST_H

#include "analysis/whatif/service_health.h"

enum health_trend {
	TREND_OTHER,      /* neither of the following */
	TREND_SAME,       /* it has a problem, and the steps add none */
	TREND_RUNS_AGAIN, /* its outage ends */
};

/* What the steps do to a service, or to some shards. */
struct service_change {
	struct service_health then; /* after the steps */
	shard_flags added;       /* new or worse; a shard that has stopped doesn't stop again */
	impact_mask impacts;     /* the kinds of impact that `added` amounts to */
	enum health_trend trend; /* only for a whole service */
	bool worsens_outage; /* it has stopped already, and loses the reads or writes that are left */
	bool is_in_doubt;        /* it runs, but the steps harm it under an open unknown */
};

struct forecast {
	/* [nservices] the caller can limit the next forecasts to these services, without doubts */
	const bool *only;
	/* the results, which are valid until the next forecast */
	struct state *then;              /* the state after the steps */
	struct service_change *services; /* [nservices]; parts have none */
	struct forecast_total total;     /* the impact, counted in shards */
	shard_flags doubted;             /* what the steps add under open unknowns */
	struct forecaster *work;         /* private */
};

/* Borrows the state, which must not change. Without `loads`, nothing is overloaded. */
void forecast_init(struct forecast *f, const struct state *now, struct loads *loads);
void forecast_release(struct forecast *f);
/*
 * Takes `n` steps on a copy of the state, and sets the results. A service counts a pause in any of
 * the steps, and a shard only in the last one.
 */
void forecast_steps(struct forecast *f, const struct step *steps, size_t n);

/* Returns the state that forecasts start from. */
const struct state *forecast_start(const struct forecast *f);
/* Returns the last forecast for a shard, or NULL if its service is a part or not in `only`. */
const struct service_change *service_change_of_shard(const struct forecast *f, uint32_t shard);
/* Adds `part` to `sum`, which starts as all zeros. */
void service_change_merge(struct service_change *sum, const struct service_change *part);

/*
 * Returns the health after the steps, without the writes that were missing before them. Returns all
 * of change->then if the steps harm data, data is offline or lost, or the trend isn't TREND_OTHER.
 */
struct service_health service_change_news(const struct service_change *change);

/* The impact counted in services of the file: all, and those with more than one replica. */
struct impacted_services { struct forecast_total all, replicated; };
/*
 * Counts the services with each impact in the last forecast. The impacts on an implied service
 * count for its owner, except for a stop.
 */
struct impacted_services forecast_count_services(const struct forecast *f);

#endif
