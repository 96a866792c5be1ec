/* loss_lines - the labeled lines that say who misses data, and when that becomes a loss. */
#ifndef WORDS_LOSS_LINES_H
#define WORDS_LOSS_LINES_H

#include "analysis/whatif/loss_groups.h"
#include "analysis/whatif/outcome_table.h"
#include "words/document/document.h"

/* Adds a line for each group: "data:  orders and carts  may lose 1 s". */
void document_add_loss_groups(struct document *doc, const loss_groups *groups);

/*
 * Adds the line "'may lose' means lost if zone-a never returns", if the flags of what the document
 * shows have a loss that can be undone. `s` is the state with the failures, or NULL if the document
 * is about several alternative failures.
 */
void document_add_loss_condition(struct document *doc, shard_flags shown, const struct state *s);
/* The same for a document that shows the lines of a table. */
void document_add_loss_condition_of(struct document *doc, const struct outcome_table *t);
/* Returns "a never returns". `s` can be NULL. */
const char *document_loss_condition(struct document *doc, const struct state *s);

#endif
