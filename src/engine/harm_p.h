/* harm - counts of harmed shards, for the last step and for forecasts */
#ifndef ENGINE_HARM_P_H
#define ENGINE_HARM_P_H

#include "engine/state_p.h"

/* Shards with the same transitions. `shard` is the first one. */
struct shard_change { transition_id was, is; uint32_t shard, n; };

/*
 * A service can pause with a dependency although the step didn't visit its shards. They keep their
 * outcome otherwise, so it is enough to count them.
 */
struct unvisited {
	const struct state *then; /* after the step */
	/* [nservices] pauses from dependencies, and if nothing had happened; NULL if none can occur */
	const struct passed_pauses *now, *idle;
	/* the following are computed on demand */
	uint64_t *visited;        /* see visited_shards() */
	uint32_t *writers;        /* [nservices] how many of these accept writes */
};

/* ---- harm.c ---- */

/* Adds the new problems of the shards, and returns them. */
shard_flags count_harm(struct engine *e, const struct shard_change *c,
                       const struct passed_pause *passed, struct forecast_total *ret);

/* ---- last_step.c ---- */

/* Adds the shards of a service that the step didn't visit, and returns their pause. */
struct pause count_unvisited(struct unvisited *u, uint32_t service, struct forecast_total *ret);

/* ---- inline, for hot loops ---- */

/* Returns whether a pause is harm. Without the change, the shard would pause for `idle`. */
static inline bool is_harmful_pause(duration now, duration idle, duration accepted)
{
	return now && now != idle && (now == DURATION_NONE || now > accepted);
}

/* Old reads are worse than current ones, and better than none. */
static inline bool are_reads_worse(const struct outcome *was, const struct outcome *is)
{
	return !availability_serves(is->reads) && is->reads > was->reads;
}

/* A quick test, as most failures don't harm most of the millions of shards. */
static inline bool may_harm(const struct outcome *was, const struct outcome *is,
                            const struct passed_pause *passed)
{
	unsigned writes = availability_serves(was->writes) && !availability_serves(is->writes);
	unsigned reads = are_reads_worse(was, is);
	unsigned partial = (is->writes == AVAILABLE_PARTIAL) | (is->reads == AVAILABLE_PARTIAL);

	return writes | reads | partial | (is->step_data != DATA_SAFE) | (is->data > was->data) |
	       is->split | was->split | (is->rto != 0) | (passed->now.shared.length != 0);
}

static inline struct passed_pause passed_to(const struct unvisited *u, uint32_t service)
{
	static const struct passed_pause none;

	return u->now ? (struct passed_pause){u->now[service], u->idle[service]} : none;
}

#endif
