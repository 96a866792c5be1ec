/* caveat_lines - labeled lines for the doubts, overloads and dead networks that a summary lacks */
#ifndef WORDS_CAVEAT_LINES_H
#define WORDS_CAVEAT_LINES_H

#include "analysis/whatif/failure_caveats.h"
#include "words/document/document.h"

#define CAVEATS_NOT_CHECKED \
	"doubts, overloads and dead networks in some failures; 'whatif' tries one"

/* Returns "if tor1 fails, web is cut off", and the same for the other kinds. */
const char *document_caveat(struct document *doc, const struct failure_caveat *caveat);
/* Adds a line for the first caveat of each kind and service. */
void document_add_caveats(struct document *doc, struct analysis *a, struct caveat_filter only);
/* Names the services that only run behind a dead network now. Returns whether there are any. */
bool document_add_cut_off_services(struct document *doc, const struct state *s);

#endif
