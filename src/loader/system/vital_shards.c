/*
 * vital_shards - finds the shards whose outage stops the rest of their service: `shard_outage`
 *
 * The name of a shard says which pool it is in: pool-0-set-0 and pool-0-set-1 are in one, and so
 * are set-1 and set-2. A shard without "set" in its name is a pool of its own.
 */
#include <string.h>

#include "loader/system/system_p.h"

static bool in_same_pool(const char *one, const char *other)
{
	const char *set = strstr(one, "set");

	return set && !strncmp(one, other, (size_t)(set - one) + strlen("set"));
}

/* Counts the shards up to the last one of the first pool. Returns 0 if there is only one pool. */
static uint32_t count_first_pool(const struct builder *b, const struct service *s)
{
	const char *first = str_text(b->model->strings, b->shards.at[s->first_shard].name);
	uint32_t end = 1, in_pool = 1;

	for (uint32_t i = 1; i < s->nshards; i++) {
		const str_id name = b->shards.at[s->first_shard + i].name;

		if (!in_same_pool(first, str_text(b->model->strings, name)))
			continue;
		in_pool++;
		end = i + 1;
	}
	return in_pool < s->nshards ? end : 0;
}

uint32_t count_vital_shards(const struct builder *b, const struct service *s)
{
	if (s->nshards < 2 || s->sem.shard_outage == OUTAGE_ALONE)
		return 0;
	return s->sem.shard_outage == OUTAGE_STOPS_ALL ? s->nshards : count_first_pool(b, s);
}
