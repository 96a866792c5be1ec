/* trend_edits - what was edited between two recorded checks */
#ifndef OUTPUT_TREND_TREND_EDITS_P_H
#define OUTPUT_TREND_TREND_EDITS_P_H

#include "output/document/document.h"
#include "sql/journal/journal.h"

typedef VEC(const char *) change_texts;

/* Appends the first few edits, as texts that belong to the document. */
void list_recorded_edits(struct document *doc, const struct saved_check *before,
                         const struct saved_check *after, change_texts *ret);

#endif
