/* saved_plan - the text with the edit plan of `suggest`, and what is left to do after that */
#ifndef CLI_SAVED_PLAN_P_H
#define CLI_SAVED_PLAN_P_H

#include "advice/edit_plan.h"
#include "output/suggest/suggest_text.h"
#include "yaml/source.h"

struct saved_plan {
	struct edit_plan plan;
	const struct source *source; /* with the plan's change; the input's own if that is empty */
	struct analysis *analysis;   /* likewise */
	struct suggestions rest;     /* the advice for that text */
	struct saved_steps steps;    /* only if it is marked */
	struct arena arena;
	/* private */
	struct source changed;
	struct model *model;
};

struct saving_question {
	const struct source *source;
	struct analysis *analysis; /* of its model, in the healthy state */
	struct suggest_question limits;
	const char *failure; /* that services should survive as well, or NULL */
	bool marks_steps;    /* the text is going to be written, with its '# planned:' comments */
};

/*
 * Applies the plan to a copy of the text. Nothing is written to disk. Returns whether the plan is
 * complete. The caller releases `ret` in any case.
 */
bool saved_plan_find(const struct saving_question *q, struct saved_plan *ret);
void saved_plan_release(struct saved_plan *p);
/*
 * Returns whether advise_moves() has found a fix that --write may save. It doesn't try that, which
 * would take longer than finding the fixes.
 */
bool saved_plan_has_savable_fix(const struct source *source, const struct model *m,
                                const struct suggestions *found);

#endif
