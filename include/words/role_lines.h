/* role_lines - says that a product may choose roles that do worse than the listed ones */
#ifndef WORDS_ROLE_LINES_H
#define WORDS_ROLE_LINES_H

#include "analysis/survive/design_events.h"
#include "words/document/document.h"

/* Adds "with other roles, db stops if zone-a fails". */
void sb_add_worse_roles(struct strbuf *sb, const struct model *m, const struct worse_roles *w);
/*
 * Adds a line for each of the first services that other roles harm more with up to `most` failures.
 * If there is one, a headline that gives the all-clear is limited to the listed roles.
 */
void document_add_worse_roles(struct document *doc, struct analysis *a, uint32_t most);

#endif
