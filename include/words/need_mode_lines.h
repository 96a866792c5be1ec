/* need_mode_lines - the line of --verbose about dependencies that requests may never touch */
#ifndef WORDS_NEED_MODE_LINES_H
#define WORDS_NEED_MODE_LINES_H

#include "base/diag.h"
#include "engine/state.h"
#include "words/document/document.h"

/* Names the other modes if a service waits for a dependency that the file lists without one. */
void document_add_need_modes(struct document *doc, const struct state *s);
/* The same for the services of `m` that miss a requirement because of such a dependency. */
void document_add_need_modes_of_findings(struct document *doc, const struct model *m,
                                         const struct diag_list *findings);

#endif
