/* repair_words - describes what a `repair` step did, in sentences without a full stop. */
#ifndef WORDS_REPAIR_WORDS_H
#define WORDS_REPAIR_WORDS_H

#include "base/strbuf.h"
#include "engine/repair/repair.h"
#include "engine/state.h"

#define NAMED_MACHINES 3

/* Lost replicas of a service with the same fate: replaced, or waiting for the same reason. */
struct repair_group {
	uint32_t service;
	enum repair_wait wait;
	domain_id awaited;    /* for WAITS_LEVEL */
	uint32_t replicas, machines;     /* how many replicas, and how many machines got them */
	domain_id named[NAMED_MACHINES]; /* the first machines that got replicas */
	double bytes;
	uint32_t first; /* index of its first replica in struct repair_result */
};
typedef VEC(struct repair_group) repair_group_list;

/* Groups the replicas of a result by service and fate. Those that were replaced come first. */
void repair_list_groups(const struct state *s, const struct repair_result *r,
                        repair_group_list *ret);

/*
 * Adds the facts about the first group of the last step, and how many more there are. Adds nothing
 * if there is no group.
 */
void sb_add_first_repair(struct strbuf *sb, const struct state *s);
/* Rounds the time of a repair up to whole seconds. */
static inline duration repair_whole_seconds(duration d)
{
	const duration second = 1000000;

	return (d + second - 1) / second * second;
}

#endif
