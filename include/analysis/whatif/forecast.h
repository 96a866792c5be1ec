/*
 * forecast - what steps would do to each shard and each service, found on a copy of a state.
 *
 *	CLEANUP(forecast_release) struct forecast f;
 *
 *	forecast_init(&f, state, NULL);
 *	forecast_failure(&f, zone);      any number of times; each starts from `state`
 *	use(&f.services[0], &f.total);
 *
 * A forecast visits every shard. To rank many failures, get their totals from forecast_place() or
 * state_last_service_deltas(), and compare them with compare_forecasts().
 */
#ifndef ANALYSIS_WHATIF_FORECAST_H
#define ANALYSIS_WHATIF_FORECAST_H

#include "analysis/whatif/service_health.h"

enum condition_trend {
	TREND_OTHER,
	TREND_SAME,       /* it has a problem, and the steps add none */
	TREND_RUNS_AGAIN, /* its outage ends */
};

/* What the steps do to a service, or to some shards. */
struct service_change {
	struct service_condition then;
	trouble_set added;          /* new or worse; a shard that has stopped doesn't stop again */
	damage_set damages;         /* the same as damage */
	enum condition_trend trend; /* only for a whole service */
};

struct forecast {
	/* [nservices] the caller can limit the next forecasts to these services; NULL for all */
	const bool *only;
	/* the results, which are valid until the next forecast */
	struct state *then;
	struct service_change *services; /* [nservices]; parts have none */
	struct forecast_total total;     /* of shards */
	struct forecaster *work;         /* private */
};

/* Borrows the state, which must not change. Without `loads`, nothing is overloaded. */
void forecast_init(struct forecast *f, const struct state *now, struct loads *loads);
void forecast_release(struct forecast *f);
/* For a service, a pause counts in any of the steps. For a shard, it counts in the last one. */
void forecast_steps(struct forecast *f, const struct step *steps, size_t n);
void forecast_failure(struct forecast *f, place_id p);

/* Returns NULL for a shard of a part, or of a service that `only` leaves out. */
const struct service_change *change_of_shard(const struct forecast *f, uint32_t shard);
/* `sum` starts as all zeros. */
void merge_change(struct service_change *sum, const struct service_change *part);

/* Returns the condition after the steps, without the writes that were missing before them. */
struct service_condition news_of_change(const struct service_change *change);
/* Returns the condition that a forecast warns of, or CONDITION_RUNNING. */
enum condition condition_of_change(const struct service_change *change);

/* The damage counted in services of the file: all, and those with more than one replica. */
struct damaged_services { struct forecast_total all, replicated; };
struct damaged_services count_damaged_services(const struct forecast *f);

#endif
