/* saved_plan - the part of the plan of `suggest` that --write may save, and the text that has it */
#ifndef CLI_SAVED_PLAN_P_H
#define CLI_SAVED_PLAN_P_H

#include "analysis/suggest/suggest.h"
#include "output/suggest/suggest_text.h"
#include "yaml/source.h"

/* A text of the placement, with its includes, and what `check` finds in it. */
struct plan_version {
	struct source source;
	struct model *model;
	struct engine *engine;
	struct analysis *analysis;
	struct diag_list findings;
};

struct saved_plan {
	struct plan_version *original, *current;
	struct suggestions rest; /* for `current` */
	struct edit_log edits;   /* from `original` to `current` */
	struct saved_steps steps;
	struct work_limit *work_limit;
	struct arena arena;
};

/*
 * Applies fixes to a copy of the text until none is left that may be saved. Nothing is written to
 * disk. The caller releases `ret`.
 */
void saved_plan_find(const struct source *source, const struct suggest_question *q,
                     struct work_limit *limit, struct saved_plan *ret);
void saved_plan_release(struct saved_plan *p);
/*
 * Returns whether advise_moves() has found a fix that --write may save. It doesn't try that, which
 * would take longer than finding the fixes.
 */
bool saved_plan_has_savable_fix(const struct source *source, const struct model *m,
                                const struct suggestions *found);

#endif
