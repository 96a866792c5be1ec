/*
 * forecast_total - how many shards or services a step affects in each way, and the one order of
 * failures. analysis/whatif/forecast.h has the forecast for each service.
 *
 * All forecasts take the same three steps. shard_flags_between() finds what is new for a shard,
 * impacts_of() turns that into impacts, and forecast_compare() ranks failures by their counts.
 * Counters in JSON, such as `stopped` and `newest`, count impacts.
 */
#ifndef ENGINE_FORECAST_TOTAL_H
#define ENGINE_FORECAST_TOTAL_H

#include "engine/health.h"
#include "engine/missing_data.h"

/* What a step newly does to a shard, from worst to least. A shard can count for several. */
enum impact {
	IMPACT_DATA_LOST, /* permanently */
	IMPACT_NO_DATA,   /* lost or offline */
	IMPACT_SPLIT,     /* split brain */
	IMPACT_STOP,      /* any of the next three */
	IMPACT_NO_WRITES,
	IMPACT_NO_READS,
	IMPACT_STALE_READS,
	IMPACT_STOP_WITH_DATA, /* a stop without IMPACT_NO_DATA */
	IMPACT_WRITES_LOST,
	IMPACT_UNSAFE,        /* any data is missing */
	IMPACT_RECENT_WRITES, /* recent writes are lost or at risk, or there is a split brain */
	IMPACT_WRITES_AT_RISK,
	IMPACT_SOME_REQUESTS, /* it keeps running, but loses clients */
	IMPACT_OVERLOAD,
	IMPACT_PAUSE, /* longer than accepted */
	IMPACT_ANY,   /* any of the above */
	/* totals that count shards leave out these two, and IMPACT_OVERLOAD */
	IMPACT_NO_SPARE,
	IMPACT_DEGRADED,
	IMPACTS
};
typedef uint32_t impact_mask; /* 1 << enum impact */

/* Returns a step's impacts. `added`: the flags that it adds or worsens. `then`: all after it. */
impact_mask impacts_of(shard_flags added, shard_flags then);

struct forecast_total {
	uint32_t count[IMPACTS];
	/*
	 * the longest loss in IMPACT_RECENT_WRITES, and the longest IMPACT_PAUSE; DURATION_NONE if
	 * unbounded
	 */
	duration rpo, pause;
	/*
	 * only from forecast_place(): shards with a replica in the place, and how many of them have no
	 * outage now
	 */
	uint32_t shards_there, working_there;
	/* only in counts of services: those that run, but are harmed under an open unknown */
	uint32_t in_doubt;
};

/* Adds `n` to the count of each of these impacts. */
void forecast_total_add(struct forecast_total *total, impact_mask impacts, uint32_t n);
/* Counts `n` shards that get the flags `added`. Their outcome `then` updates `rpo` and `pause`. */
void forecast_total_add_shards(struct forecast_total *total, shard_flags added,
                               const struct outcome *then, uint32_t n);

/* Returns the worst problem, or HEALTH_RUNNING. Every way to stop is HEALTH_DOWN. */
enum health health_of_total(const struct forecast_total *total);

/* Returns whether all shards with a replica in the place have an outage already. */
static inline bool forecast_are_all_out(const struct forecast_total *total)
{
	return total->shards_there && !total->working_there;
}

#define ALL_EFFECTS ((unsigned)TARGETS)
/* Returns only the effects on one enum target, or all of them for ALL_EFFECTS. */
struct forecast_total forecast_effects_on(const struct forecast_total *total, unsigned target);

/* ---- the order of failures ---- */

/* Masks of the impacts that count, for forecast_compare(). */
#define BY_ALL_IMPACTS ((1u << IMPACTS) - 1)
#define BY_PROBLEMS ((1u << IMPACT_NO_SPARE) - 1) /* what somebody would notice */

/* Returns more than 0 if `a` is worse. The worst counted impact with different numbers decides. */
int forecast_compare(const struct forecast_total *a, const struct forecast_total *b,
                     impact_mask counted);

static inline bool forecast_is_worse(const struct forecast_total *a, const struct forecast_total *b)
{
	return forecast_compare(a, b, BY_PROBLEMS) > 0;
}

#endif
