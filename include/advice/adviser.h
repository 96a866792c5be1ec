/*
 * adviser - finds what fixes a bad answer, by changing the placement and asking again.
 *
 * It tries what the products offer, in the order in which an engineer would, and drops whatever
 * breaks a requirement. Its allowance is an amount of work, so all machines give the same advice.
 */
#ifndef ADVICE_ADVISER_H
#define ADVICE_ADVISER_H

#include "analysis/batches/batches.h"
#include "analysis/suggest/suggest.h"
#include "model/changed_model.h"

/*
 * Gives advice to the findings of `check` that have a fault, in the arena of the list. `a` is the
 * analysis that found them, and `text` is that of its model before any steps.
 */
void advise_findings(struct analysis *a, const struct model_text *text, struct diag_list *findings);

/* Sets `edits` and `options` of an answer that is no. */
void advise_maintenance(const struct maintenance_question *q, const struct model_text *text,
                        struct maintenance_result *result);

/* Sets `options` of a plan that leaves out some domains. */
void advise_batches(const struct analysis *a, const struct batches_question *q, struct batches *b);

/* Removes the findings that the user ignores. Without a function, none is removed. */
struct finding_filter {
	void (*apply)(void *with, struct diag_list *findings);
	void *with;
};

/* Like analysis_suggest(), but drops moves that break a requirement, and sets `missed`. */
void advise_moves(struct analysis *a, const struct model_text *text,
                  const struct suggest_question *q, struct finding_filter filter,
                  struct suggestions *ret);

#endif
