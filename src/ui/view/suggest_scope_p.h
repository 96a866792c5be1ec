/* suggest_scope - which failures `S` takes as real, and what it says about the simulated ones. */
#ifndef UI_VIEW_SUGGEST_SCOPE_P_H
#define UI_VIEW_SUGGEST_SCOPE_P_H

#include "advice/adviser.h"
#include "advice/survival_plan.h"
#include "analysis/survive/uncovered.h"
#include "ui/core/core_p.h"

/* Returns how many of the steps in force a real cluster has reported. They are the first ones. */
size_t count_real_steps(const struct ui *ui);
/* Lists the places that have failed in those steps. */
void list_real_failures(const struct ui *ui, place_list *ret);

/* What `S` is about. */
struct suggest_scope {
	uint32_t service; /* or NO_SERVICE for the whole file */
	uint32_t shard;   /* one of that service, or NO_SHARD */
};

struct suggest_scope selected_scope(const struct ui *ui);
/* The search of both `S` and `M`. `real` has only the real steps. */
void find_suggestions(const struct ui *ui, const struct state *real, struct suggest_scope scope,
                      struct work_limit *limit, struct suggestions *ret);

/* The harm of the simulated steps that no requirement covers. It starts as zeros. */
struct uncovered_failure {
	uncovered_harms harms;
	struct survival_plan plan;
	bool is_planned; /* the plan has each of the harms that `survive` can describe */
	struct arena arena;
};

/* `real` is the state without these steps. A service selects itself and all that it needs. */
void uncovered_failure_find(const struct ui *ui, struct state *real, uint32_t service,
                            struct uncovered_failure *ret);
/* Plans for the harms, unless the placement has no file whose settings could change. */
void uncovered_failure_plan(const struct ui *ui, const struct state *real, struct work_limit *limit,
                            struct uncovered_failure *f);
void uncovered_failure_release(struct uncovered_failure *f);
/*
 * Adds the lines about the simulated steps: the harm that no row is about (LABEL_RISK), what to do
 * about it (LABEL_FIX), and how to evacuate. Returns whether there is such harm. What `plan`
 * prevents is left out. Empties f->harms.
 */
bool describe_simulated_steps(struct document *doc, const struct ui *ui, const struct state *real,
                              const struct model_change *plan, struct uncovered_failure *f);

#endif
