/* expect - sums up the result of a step for each service in four categories, for quiz questions */
#ifndef ANALYSIS_EXPECT_H
#define ANALYSIS_EXPECT_H

#include "engine/state.h"

/* From best to worst. */
enum expectation {
	EXPECT_SPARE,    /* accepts writes and reads, also after the failure of any one more replica */
	/* accepts writes and reads, but the failure of one more replica can stop them */
	EXPECT_NO_SPARE,
	EXPECT_STOP,     /* writes or reads have stopped; recent writes may be lost */
	/*
	 * Acknowledged writes are lost, whether the service stops or not. Either no replica has them,
	 * or the service runs without them. In a split brain, only one side's writes remain.
	 */
	EXPECT_LOSS,
	EXPECTATIONS
};

/* The worst category among the shards of a service. */
struct expected {
	enum expectation what;
	uint32_t shards;  /* number of shards in this category; 0: the service has no shards */
	uint32_t shard;   /* first of these shards */
	/* for EXPECT_NO_SPARE: location of a replica whose failure would stop `shard` */
	domain_id last;
};

/*
 * Evaluates all services after the last step. To evaluate several steps together, call it after
 * each of them: a service with EXPECT_LOSS keeps it, unless its data is back. `all` has an element
 * for each service and must be zero before the first call.
 */
void expect_after_step(const struct state *s, struct expected *all);

#endif
