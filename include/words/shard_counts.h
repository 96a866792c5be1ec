/* shard_counts - counts of shards and of domains in an answer */
#ifndef WORDS_SHARD_COUNTS_H
#define WORDS_SHARD_COUNTS_H

#include "model/implied.h"
#include "words/document/document.h"

/* Returns "3 services", or "3 shards" if some service has several. */
static inline const char *document_count_shards(struct document *doc, uint32_t n)
{
	if (model_is_sharded(doc->model))
		return document_text(doc, "{count %u} [shard|shards]", n);
	return document_text(doc, "{count %u} [service|services]", n);
}

/* Returns "3 racks". */
static inline const char *document_count_domains(struct document *doc, uint32_t n, uint8_t level)
{
	return document_text(doc, n == 1 ? "%u {kind %u}" : "%u {kinds %u}", n, level);
}

#endif
