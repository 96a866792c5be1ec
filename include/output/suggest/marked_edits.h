/* marked_edits - the text that saving a session's edits gives */
#ifndef OUTPUT_SUGGEST_MARKED_EDITS_H
#define OUTPUT_SUGGEST_MARKED_EDITS_H

#include "loader/rewrite/rewrite.h"

/* Like rewrite_edited(), and marks the fixes among the edits as a plan. */
bool marked_edits_write(const struct source *source, const struct model *m,
                        const struct edit_log *edits, struct rewritten *ret, struct strbuf *why);

#endif
