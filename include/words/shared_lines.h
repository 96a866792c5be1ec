/* shared_lines - what an answer assumes about switches and power feeds */
#ifndef WORDS_SHARED_LINES_H
#define WORDS_SHARED_LINES_H

#include "engine/state.h"
#include "words/document/document.h"

/* Says how the shared domains that are drained, down or isolated in a state were understood. */
void document_add_shared_assumptions(struct document *doc, const struct state *s);

#endif
