/* uncertain_failure_lines - the failures whose result depends on an unknown */
#ifndef WORDS_UNCERTAIN_FAILURE_LINES_H
#define WORDS_UNCERTAIN_FAILURE_LINES_H

#include "analysis/unknowns/answer_basis.h"
#include "analysis/worst/uncertain_failures.h"
#include "words/document/document.h"

/* Returns "if a fails", or "if the rack of vm1 fails". */
const char *document_uncertain_condition(struct document *doc, const struct uncertain_failure *f);
/* Adds a line for each unknown that can make a failure worse, and the remaining assumptions. */
void document_add_uncertain_failures(struct document *doc, const struct uncertain_failures *found,
                                     unknown_list *assumptions);

#endif
