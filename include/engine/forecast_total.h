/*
 * forecast_total - how many shards or services a step damages in each way, and the one order of
 * failures. analysis/whatif/forecast.h has the forecast for each service.
 */
#ifndef ENGINE_FORECAST_TOTAL_H
#define ENGINE_FORECAST_TOTAL_H

#include "engine/health.h"

/* What a step newly does to a shard, from worst to least. A shard can count for several. */
enum damage {
	DAMAGE_DATA_LOST,      /* for good */
	DAMAGE_NO_DATA,        /* lost or offline */
	DAMAGE_SPLIT,
	DAMAGE_STOP,           /* any of the next three */
	DAMAGE_NO_WRITES,
	DAMAGE_NO_READS,
	DAMAGE_STALE_READS,
	DAMAGE_STOP_WITH_DATA, /* a stop without DAMAGE_NO_DATA */
	DAMAGE_WRITES_LOST,
	DAMAGE_UNSAFE,         /* any data is missing */
	DAMAGE_RECENT_WRITES,  /* they are lost or at risk, or sides of a partition diverge */
	DAMAGE_WRITES_AT_RISK,
	DAMAGE_SOME_REQUESTS,  /* it keeps running, but loses clients */
	DAMAGE_OVERLOAD,
	DAMAGE_PAUSE,          /* longer than accepted */
	DAMAGE_ANY,            /* of the above */
	/* totals of shards leave these out, and DAMAGE_OVERLOAD */
	DAMAGE_NO_SPARE,
	DAMAGE_DEGRADED,
	DAMAGES
};
typedef uint32_t damage_set; /* 1 << enum damage */

/* `added` has the troubles that a step adds or makes worse, and `then` all that follow it. */
damage_set damages_of(trouble_set added, trouble_set then);

struct forecast_total {
	uint32_t count[DAMAGES];
	/* the longest ones of DAMAGE_RECENT_WRITES and DAMAGE_PAUSE; DURATION_NONE if unbounded */
	duration rpo, pause;
	/* only from forecast_place(): shards with a replica there, and those without an outage now */
	uint32_t shards_there, working_there;
};

void forecast_total_add(struct forecast_total *total, damage_set damages, uint32_t n);
/* The same for shards with the outcome `then`, which has their times. */
void forecast_total_add_shards(struct forecast_total *total, trouble_set added,
                               const struct outcome *then, uint32_t n);

/* Returns the worst problem, or CONDITION_RUNNING. Every way to stop is CONDITION_DOWN. */
enum condition condition_of_total(const struct forecast_total *total);

/* Returns how many would no longer serve current data. */
static inline uint32_t count_unreadable(const struct forecast_total *total)
{
	return total->count[DAMAGE_NO_READS] + total->count[DAMAGE_STALE_READS];
}

/* Returns whether all shards with a replica in the place have an outage already. */
static inline bool are_all_out(const struct forecast_total *total)
{
	return total->shards_there && !total->working_there;
}

#define ALL_EFFECTS ((unsigned)TARGETS)
/* Returns only the effects on one enum target, or all of them for ALL_EFFECTS. */
struct forecast_total effects_on(const struct forecast_total *total, unsigned target);

/* ---- the order of failures ---- */

#define BY_ALL_DAMAGE ((1u << DAMAGES) - 1)
#define BY_PROBLEMS ((1u << DAMAGE_NO_SPARE) - 1) /* what somebody would notice */
/* Released orders: the rows of `worst`, and `next` in the JSON of `can`. */
#define BY_BROKEN_SHARDS (1u << DAMAGE_STOP | 1u << DAMAGE_UNSAFE | 1u << DAMAGE_SOME_REQUESTS)
#define BY_NEXT_FAILURE \
	(1u << DAMAGE_NO_DATA | 1u << DAMAGE_STOP | 1u << DAMAGE_RECENT_WRITES | \
	 1u << DAMAGE_SOME_REQUESTS | 1u << DAMAGE_PAUSE)

/* Returns more than 0 if `a` is worse. The worst counted damage with different numbers decides. */
int compare_forecasts(const struct forecast_total *a, const struct forecast_total *b,
                      damage_set counted);

static inline bool is_worse_failure(const struct forecast_total *a, const struct forecast_total *b)
{
	return compare_forecasts(a, b, BY_PROBLEMS) > 0;
}

#endif
