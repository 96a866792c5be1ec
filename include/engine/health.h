/*
 * health - the one scale that people see: how bad the troubles of a shard or a service are.
 * output/words/vocabulary.h has the word for each condition.
 */
#ifndef ENGINE_HEALTH_H
#define ENGINE_HEALTH_H

#include "engine/shard_flags.h"

/* From best to worst. */
enum condition {
	CONDITION_RUNNING, CONDITION_DEGRADED, CONDITION_NO_SPARE,
	CONDITION_SLOW, CONDITION_PAUSE, CONDITION_OVERLOADED, CONDITION_CUT_OFF,
	CONDITION_SOME_REQUESTS_FAIL,
	CONDITION_CONFLICTS, CONDITION_MAY_LOSE_WRITES, CONDITION_LOST_WRITES,
	/* outages */
	CONDITION_WAITS, CONDITION_NO_READS, CONDITION_READ_ONLY, CONDITION_STALE_READS, CONDITION_DOWN,
	CONDITION_SPLIT_BRAIN, CONDITION_DATA_OFFLINE, CONDITION_DATA_LOST,
	CONDITIONS
};

extern const struct scale condition_scale;

/* Returns the worst condition. The troubles must be those of one shard. */
static inline enum condition condition_of(trouble_set troubles)
{
	return (enum condition)scale_label(&condition_scale, troubles);
}

/* The same for what clients notice, and for the data. Safe data is CONDITION_RUNNING. */
static inline enum condition condition_of_requests(trouble_set troubles)
{
	return condition_of(troubles & ~DATA_TROUBLES);
}
static inline enum condition condition_of_data(trouble_set troubles)
{
	return condition_of(troubles & DATA_TROUBLES);
}

static inline enum condition condition_of_shard(const struct outcome *o)
{
	return condition_of(troubles_of(o));
}

static inline enum condition worse_condition(enum condition a, enum condition b)
{
	return a > b ? a : b;
}

/* Returns whether somebody notices it, rather than it only having less in reserve. */
static inline bool is_problem(enum condition c)
{
	return c > CONDITION_NO_SPARE;
}

/* Returns whether it fails requests or endangers data, and doesn't only delay them. */
static inline bool does_damage(enum condition c)
{
	return c > CONDITION_OVERLOADED;
}

static inline bool is_outage(enum condition c)
{
	return c >= CONDITION_WAITS;
}

/* Returns the worst condition that has shards. `shards` has their number for each one. */
enum condition worst_condition(const uint32_t shards[CONDITIONS]);

/* Totals over the shards of a service, or of all services. */
struct summary {
	uint32_t shards;
	uint32_t writes[ANSWERS], reads[ANSWERS], data[DATA_VERDICTS], status[STATUSES];
	uint32_t lost_for_good; /* of data[DATA_LOST] */
	uint8_t worst;       /* enum status */
	duration rpo, rto;   /* the largest of any shard; DURATION_NONE if unbounded */
	/*
	 * What people are shown. The shards of a part (see is_part_of_service) don't count for all
	 * services, and what they lack in reserve counts for their owner.
	 */
	uint32_t conditions[CONDITIONS];
	uint32_t stopped;
	trouble_set troubles; /* of any shard */
};

static inline enum condition condition_of_summary(const struct summary *sum)
{
	return worst_condition(sum->conditions);
}

#endif
