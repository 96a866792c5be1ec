/*
 * plain_words - the texts of the playground, for readers who have never heard of failure domains. A
 * replica is called a copy here, and a place has its level: "zone A".
 */
#ifndef WORDS_PLAIN_WORDS_H
#define WORDS_PLAIN_WORDS_H

#include "analysis/revive/recovery_plan.h"
#include "analysis/whatif/outcome_table.h"
#include "words/document/document.h"

/*
 * Adds "orders has 3 copies." or "payments has 24 partitions, with 3 copies each." For several
 * services, it only counts them: "4 services on 9 machines."
 */
void sb_add_introduction(struct strbuf *sb, const struct model *m);

/*
 * Fills in the answer of `whatif` with the headline "If zone A fails, orders stops." The places
 * have failed in the last step.
 */
void document_describe_failure(struct document *doc, const struct outcome_table *t,
                               const struct ways_out *ways, const place_id *failed, uint32_t n);
/* The same after any steps, which `story` tells: "A fails. Then B fails. Now orders stops." */
void document_describe_story(struct document *doc, const struct outcome_table *t,
                             const struct ways_out *ways, const char *story);

#endif
