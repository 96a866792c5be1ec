/* reason_words - the texts of reasons. They are sanitized, and have no full stop. */
#ifndef OUTPUT_WORDS_REASON_WORDS_H
#define OUTPUT_WORDS_REASON_WORDS_H

#include "analysis/reasons/reasons.h"
#include "output/document/document.h"

/* Adds all reasons as one text, for a table cell or a JSON member. */
void sb_add_reasons(struct strbuf *sb, const struct reason_list *list);
/* The same with the name of the service instead of "it", for a text about another service. */
void sb_add_reasons_by_name(struct strbuf *sb, const struct reason_list *list);
/* Adds a line `why` for each reason. */
void document_add_reasons(struct document *doc, const struct reason_list *list);

#endif
