/* ledger_words - the writes of a lesson, and what has become of them. */
#ifndef OUTPUT_LESSON_LEDGER_WORDS_H
#define OUTPUT_LESSON_LEDGER_WORDS_H

#include "analysis/lesson/ledger.h"
#include "words/document/document.h"

/*
 * Adds the last write of the replica in a domain: "#12", "#13a", "#13ab" after a merge, or "".
 * Returns the tone to show it in.
 */
enum tone sb_add_last_write(struct strbuf *sb, const struct shard_ledger *sl, domain_id place);
/*
 * Adds the worst news about the writes of a shard: "#12 LOST: reached only e1", "#13 refused". Adds
 * nothing before the first write. `is_brief` leaves out the reason. Returns the tone to show it in.
 */
enum tone sb_add_write_news(struct strbuf *sb, const struct model *m, const struct shard_ledger *sl,
                            bool is_brief);
/* The same, but only about the write of the current slide: "#13 confirmed". */
enum tone sb_add_new_write(struct strbuf *sb, const struct shard_ledger *sl);
/* Adds "s1, s2". */
void sb_add_replica_set(struct strbuf *sb, const struct model *m, const struct shard_ledger *sl,
                        replica_set set);
enum catch_up_time { BEFORE_LAST_STEP, BEFORE_NEXT_STEP };
/* Adds the replicas that copy what they lack at that time: "s2, s3 in shop; s3 in db". */
void sb_add_catching_up(struct strbuf *sb, const struct ledger *l, enum catch_up_time when);
/* Adds why the replicas in sl->outvoted, which must not be empty, didn't become leader. */
void sb_add_outvoted(struct strbuf *sb, const struct model *m, const struct shard_ledger *sl);

#endif
