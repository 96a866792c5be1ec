/* write_path - what a write waits for, and where its time comes from */
#ifndef OUTPUT_WRITE_PATH_H
#define OUTPUT_WRITE_PATH_H

#include "analysis/latency/latency.h"
#include "words/document/document.h"

/* A write to a shard. `model` has the members at the time of the write. */
struct timed_write {
	const struct model *model;
	const struct rtts *rtts;
	uint32_t shard;
	struct latency latency;
};

/* Returns the write to the service's first shard whose writes take `time`. There must be one. */
struct timed_write find_timed_write(const struct model *m, const struct rtts *rtts,
                                    const struct shard_latency *all, uint32_t service,
                                    duration time);
/* Returns what the write waits for, such as "a quorum" or "its only copy". */
const char *name_awaited_copies(const struct timed_write *w);
/* Returns "az a to b" for the longest round trip, or NULL if there is none between replicas. */
const char *name_round_trip(struct document *doc, const struct timed_write *w);
/* Adds where the time of the longest round trip comes from, and what the protocol adds to it. */
void add_latency_origin(struct document *doc, const struct timed_write *w);

#endif
