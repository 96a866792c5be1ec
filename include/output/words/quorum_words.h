/* quorum_words - the columns Quorum and Data of a table of shards. The text is sanitized. */
#ifndef OUTPUT_WORDS_QUORUM_WORDS_H
#define OUTPUT_WORDS_QUORUM_WORDS_H

#include "analysis/whatif/shard_snapshot.h"
#include "base/strbuf.h"

/* The short wording leaves out details: the standbys, and the number of a side. */
enum wording { WORDING_FULL, WORDING_SHORT };

/*
 * Adds "2 up, needs 2", "12 drives, needs 12", "no primary" or "1 of 2 up". `sides` has the sides
 * of the partition that now->speakers are on, or 0 if they aren't known: see
 * engine/network/partition_sides.h.
 */
void sb_add_quorum(struct strbuf *sb, const struct model *m, const struct shard_snapshot *now,
                   const uint16_t sides[2], enum wording form);
/* Adds "safe", "may lose all", "LOST up to 1 s", or "-" if it stores no data. */
void sb_add_data(struct strbuf *sb, const struct shard_snapshot *now);

#endif
