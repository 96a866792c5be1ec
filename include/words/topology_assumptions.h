/* topology_assumptions - says how levels were read where the file leaves them open */
#ifndef WORDS_TOPOLOGY_ASSUMPTIONS_H
#define WORDS_TOPOLOGY_ASSUMPTIONS_H

#include "model/actions.h"
#include "words/assumption_words.h"

/* Appends the readings that requirements rest on, or with a step, those that its result does. */
void assumptions_add_topology(const struct model *m, const struct step *step, struct arena *arena,
                              assumption_list *ret);
void document_add_topology_assumptions(struct document *doc, const struct step *step);

#endif
