/* revive_text - the answer of `faultline revive`: what to bring back, and in which order. */
#ifndef CMD_REVIVE_REVIVE_TEXT_H
#define CMD_REVIVE_REVIVE_TEXT_H

#include "analysis/revive/recovery_plan.h"
#include "analysis/revive/revive.h"
#include "words/document/document.h"

/*
 * Fills in the answer. The table has the steps of the best set in `r`, and the other sets are
 * `instead` lines. The plan isn't shown: it only decides the headline, and the advice to wait.
 */
void revive_describe(struct document *doc, const struct state *s, const struct revivals *r,
                     const struct ways_out *ways);
/*
 * Returns whether neither the order nor a cost matters. Then the headline says what to bring back,
 * and only permanent losses are listed below it.
 */
bool revive_fits_headline(const struct revivals *r, const struct ways_out *ways);
/* For such an answer, adds the other losses to the description of a plan that doesn't name them. */
void revive_describe_pending_losses(struct document *doc, const struct state *s,
                                    const struct recovery_plan *plan);

#endif
