/* suggest_scope - which failures `S` takes as real, and what it says about the simulated ones. */
#ifndef UI_VIEW_SUGGEST_SCOPE_P_H
#define UI_VIEW_SUGGEST_SCOPE_P_H

#include "advice/adviser.h"
#include "ui/core/core_p.h"

/* Returns how many of the steps in force a real cluster has reported. They are the first ones. */
size_t count_real_steps(const struct ui *ui);
/* Lists the places that have failed in those steps. */
void list_real_failures(const struct ui *ui, place_list *ret);
/*
 * Adds the lines about the simulated steps: the harm that no requirement covers (LABEL_RISK), what
 * to require (LABEL_FIX), and how to evacuate. `real` is the state without these steps. Returns
 * whether there is such harm. What `plan` prevents is left out.
 */
bool describe_simulated_steps(struct document *doc, const struct ui *ui, struct state *real,
                              const struct model_change *plan);

/* The search of both `S` and `M`, for a shard or NO_SHARD. `real` has only the real steps. */
void find_suggestions(const struct ui *ui, const struct state *real, uint32_t shard,
                      struct work_limit *limit, struct suggestions *ret);

#endif
