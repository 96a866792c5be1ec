/* reason_words - the texts of reasons. They are sanitized, and have no full stop. */
#ifndef WORDS_REASON_WORDS_H
#define WORDS_REASON_WORDS_H

#include "analysis/reasons/reasons.h"
#include "words/document/document.h"

/* Adds all reasons as one text, for a table cell or a JSON member. */
void sb_add_reasons(struct strbuf *sb, const struct reason_list *list);
/* Adds all reasons as one text that names their service, for a line about another service. */
void sb_add_reasons_by_name(struct strbuf *sb, const struct reason_list *list);
/* Adds a line `why` for each reason. */
void document_add_reasons(struct document *doc, const struct reason_list *list);
/*
 * Returns a few words for a table whose row already names the service and the failure: "runs
 * nowhere else". If the first reason has no brief form, returns all reasons in full. The text is
 * valid as long as the document.
 */
const char *document_brief_reasons(struct document *doc, const struct reason_list *list);

#endif
