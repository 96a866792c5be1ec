/*
 * suggest_words - explains why replica moves can't satisfy the requirements, and what would help.
 * The text is sanitized and has no full stop.
 */
#ifndef OUTPUT_SUGGEST_SUGGEST_WORDS_H
#define OUTPUT_SUGGEST_SUGGEST_WORDS_H

#include "advice/moves/suggest.h"
#include "base/strbuf.h"
#include "words/document/document.h"

/* The returned texts belong to the document. */

/* Returns a reason such as "it has only 1 replica". */
const char *suggest_why_moves_fail(struct document *doc, const struct infeasibility *d);
/* Returns the static text "wait until ..." for shards with `can_wait`. `start` can be NULL. */
const char *suggest_advise_waiting(const struct state *start);

/* Adds the requirements that moves can't meet, and the reason, as one string. */
void sb_add_dead_end(struct strbuf *sb, const struct model *m, const struct infeasibility *d);

/* Adds the moves of a shard: "a1 to d2, b1 to c4". */
void sb_add_moves(struct strbuf *sb, const struct model *m, const struct shard_moves *moves);

/*
 * Returns what must be back before the requirements are met, such as "n1", or NULL. Replicas stay
 * on domains that are shut down or cut off in this state. `moves` is NULL for none.
 */
const char *suggest_name_awaited(struct document *doc, const struct state *s,
                                 const struct suggestions *moves);
/* Adds " when n1 is back" with the result of suggest_name_awaited(), or nothing if that is NULL. */
void sb_add_wait_for_drained(struct strbuf *sb, const struct state *s,
                             const struct suggestions *moves);

/*
 * Adds requirement `i`, such as "survive: 2 rack". Anti-affinity rules are numbered first, and are
 * written with `spread_key`.
 */
void sb_add_suggest_requirement(struct strbuf *sb, const struct model *m, const char *spread_key,
                                const struct requirement_list *g, uint32_t i);
/* Returns all requirements in the list of a shard without quotes, for a table, or "-". */
const char *suggest_list_requirements(struct document *doc, uint32_t shard,
                                      const struct requirement_list *g);

/* Adds "writes take 80 ms instead of 1.5 ms". */
void sb_add_latency_change(struct strbuf *sb, const struct model *m,
                           const struct latency_change *c);

#endif
