/* unit_words - the user's word for a shard. */
#ifndef WORDS_UNIT_WORDS_H
#define WORDS_UNIT_WORDS_H

#include "base/strbuf.h"
#include "model/ids.h"

/* Returns or adds what the system calls a shard: "partition", "placement groups". */
const char *unit_word(const struct service *sv, bool many);
void sb_add_unit(struct strbuf *sb, const struct service *sv, bool many);
/* Returns "service" if each service has one shard, otherwise "shard". Takes constant time. */
const char *shard_word(const struct model *m, bool many);
/* Adds "2 services" or "2 shards", with shard_word(). */
void sb_add_shards(struct strbuf *sb, const struct model *m, uint32_t n);
/*
 * Adds "2 partitions", or "2 shards" if services have different units. If each service has one
 * shard, adds "2 services".
 */
void sb_add_shard_count(struct strbuf *sb, const struct model *m, uint32_t shards);

#endif
