/* ledger_words - the writes of a lesson, and what has become of them. */
#ifndef OUTPUT_LESSON_LEDGER_WORDS_H
#define OUTPUT_LESSON_LEDGER_WORDS_H

#include "analysis/lesson/ledger.h"
#include "output/document/document.h"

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

#endif
