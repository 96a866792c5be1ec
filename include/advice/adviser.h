/*
 * adviser - finds fixes by changing a copy of the placement and asking the same question again
 *
 * Each function takes the result of one command, and adds advice to it (struct advice in
 * model/advice.h): replicas to move or add, settings to change, or options that accept the harm.
 * The candidates come from `offers` in the system's definition, in the order in which an engineer
 * would try them. advice/recovery has the ways out of an outage.
 *
 * Changes are tried before they are proposed, and dropped if they break a requirement. The caller's
 * model never changes. The search is limited by an amount of work, its allowance, and not by time,
 * so all machines give the same advice.
 */
#ifndef ADVICE_ADVISER_H
#define ADVICE_ADVISER_H

#include "advice/moves/suggest.h"
#include "analysis/batches/batches.h"
#include "model/changed_model.h"

/* The note of a fix that `diff` refuses. */
#define COST_OF_REFUSAL "the hook faultline-no-worse will refuse this fix"

/*
 * Adds advice to each finding that has a struct fault, in the arena of `findings`. `a` is the
 * analysis that found them. `text` is the source from which its model was loaded.
 */
void advise_findings(struct analysis *a, const struct model_text *text, struct diag_list *findings);

/*
 * If the step harms shards, sets result->edits and result->options to what would allow it. Other
 * refusals get no advice. Proposes no edits while a member must first return, catch up or be
 * repaired. `text` is the source of the model.
 */
void advise_maintenance(const struct maintenance_question *q, const struct model_text *text,
                        struct maintenance_result *result);

/*
 * If some domains can't be drained, sets b->options to command-line options that allow more. If
 * that takes too long, only sets b->advice_ran_out.
 */
void advise_batches(const struct analysis *a, const struct batches_question *q, struct batches *b);

/* apply(with, findings) removes the findings that the user ignores. `apply` can be NULL. */
struct finding_filter {
	void (*apply)(void *with, struct diag_list *findings);
	void *with;
};

/*
 * Finds what a placement misses, after `filter`, and advises on it as `check` does: ret->missed.
 * ret->shards has the fewest moves among that advice. If the start state has killed domains, these
 * are the moves off them instead, at any cost, and the rest is about the placement after them.
 * `text` is the source of the model. edit_plan.h has the fixes that need no decision.
 */
void advise_moves(struct analysis *a, const struct model_text *text,
                  const struct suggest_question *q, struct finding_filter filter,
                  struct suggestions *ret);

#endif
