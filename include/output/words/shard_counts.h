/* shard_counts - counts of shards and of domains in an answer */
#ifndef OUTPUT_WORDS_SHARD_COUNTS_H
#define OUTPUT_WORDS_SHARD_COUNTS_H

#include "model/implied.h"
#include "output/document/document.h"

/* Returns "3 services", or "3 shards" if some service has several. */
static inline const char *count_shards(struct answer_form *a, uint32_t n)
{
	if (is_sharded(a->model))
		return answer_text(a, "{count %u|shard|shards}", n);
	return answer_text(a, "{count %u|service|services}", n);
}

/* Returns "3 racks". */
static inline const char *count_domains(struct answer_form *a, uint32_t n, uint8_t level)
{
	return answer_text(a, n == 1 ? "%u {kind %u}" : "%u {kinds %u}", n, level);
}

#endif
