/* outage_words - counts the shards in an outage. The text is sanitized and has no full stop. */
#ifndef WORDS_OUTAGE_WORDS_H
#define WORDS_OUTAGE_WORDS_H

#include "base/strbuf.h"
#include "model/requirements.h"

/* Adds "writes and reads stop for 3 shards". `targets` has a bit for each enum target. */
void sb_add_broken(struct strbuf *sb, unsigned targets, uint64_t shards);
/* Like sb_add_broken(), with a number of shards for each target. Adds nothing if all are 0. */
void sb_add_all_broken(struct strbuf *sb, const uint64_t shards[TARGETS]);

#endif
