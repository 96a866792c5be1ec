/*
 * health - the one scale that people see: how bad the flags of a shard or a service are.
 * words/vocabulary.h has the word for each health level.
 */
#ifndef ENGINE_HEALTH_H
#define ENGINE_HEALTH_H

#include "engine/missing_data.h"

/* From best to worst. docs/reference/results.md defines each level. */
enum health {
	HEALTH_RUNNING, HEALTH_DEGRADED, HEALTH_NO_SPARE,
	HEALTH_SLOW, HEALTH_PAUSE, HEALTH_OVERLOADED, HEALTH_CUT_OFF,
	HEALTH_SOME_REQUESTS_FAIL,
	HEALTH_CONFLICTS, HEALTH_MAY_LOSE_WRITES, HEALTH_LOST_WRITES,
	/* outages */
	HEALTH_WAITS, HEALTH_NO_READS, HEALTH_READ_ONLY, HEALTH_STALE_READS, HEALTH_DOWN,
	HEALTH_SPLIT_BRAIN, HEALTH_DATA_OFFLINE, HEALTH_DATA_LOST,
	HEALTH_LEVELS
};

extern const struct scale health_scale;

/* Returns the worst health that the flags show. They must all come from one shard. */
static inline enum health health_of(shard_flags flags)
{
	return (enum health)scale_label(&health_scale, flags);
}

/* The same for what clients notice, and for the data. Safe data is HEALTH_RUNNING. */
static inline enum health health_of_requests(shard_flags flags)
{
	return health_of(flags & ~DATA_FLAGS);
}
static inline enum health health_of_data(shard_flags flags)
{
	return health_of(flags & DATA_FLAGS);
}

static inline enum health health_of_shard(const struct outcome *o)
{
	return health_of(shard_flags_of(o));
}

static inline enum health health_worse(enum health a, enum health b)
{
	return a > b ? a : b;
}

/* Returns whether clients notice this health, which is worse than a loss of redundancy. */
static inline bool health_is_problem(enum health c)
{
	return c > HEALTH_NO_SPARE;
}

/*
 * Returns whether a shard with this health fails requests or endangers data, and doesn't only delay
 * them.
 */
static inline bool health_is_failing(enum health c)
{
	return c > HEALTH_OVERLOADED;
}

static inline bool health_is_outage(enum health c)
{
	return c >= HEALTH_WAITS;
}

/*
 * Returns the worst health of any shard, given the number of shards with each health. Without
 * shards, it is HEALTH_RUNNING.
 */
enum health health_worst(const uint32_t shards[HEALTH_LEVELS]);

/* Totals over the shards of a service, or of all services. */
struct summary {
	uint32_t shards;
	/* the number of shards with each value */
	uint32_t writes[AVAILABILITIES], reads[AVAILABILITIES], data[DATA_VERDICTS], status[STATUSES];
	uint8_t worst;       /* enum status */
	duration rpo, rto;   /* the largest of any shard; DURATION_NONE if unbounded */
	struct missing_data missing; /* the worst of any shard */
	/*
	 * The number of shards with each health, as people see it. The total of all services leaves out
	 * hidden parts (service_is_part), whose lost redundancy counts for their owner.
	 */
	uint32_t by_health[HEALTH_LEVELS];
	uint32_t stopped;  /* shards that refuse writes or current reads */
	shard_flags flags; /* the union of the shards' flags */
};

static inline bool summary_has_stale_reads(const struct summary *sum)
{
	return sum->reads[AVAILABLE_STALE];
}

static inline enum health health_of_summary(const struct summary *sum)
{
	return health_worst(sum->by_health);
}

#endif
