/*
 * survival - declarations of the files behind advice/survival_plan.h
 *
 * survival_wishes.c chooses the requirements, survival_results.c checks a model that has them,
 * survival_plan.c looks for the fixes, and survival_lacks.c says why there is none.
 */
#ifndef ADVICE_SURVIVAL_P_H
#define ADVICE_SURVIVAL_P_H

#include "advice/survival_plan.h"
#include "analysis/analysis.h"
#include "base/table.h"
#include "check/requirement_results.h"

/* ---- survival_wishes.c ---- */

/* Moves the wishes that can't be written, or would replace a part of `survive`, to `unmet`. */
void drop_unwritable_wishes(const struct survival_question *q, struct arena *arena,
                            survival_wishes *wishes, unmet_wishes *unmet);

/* ---- survival_results.c ---- */

/* Replaces `ret` by the settings for the wishes. */
void list_wished_requirements(const struct model *m, const survival_wishes *wishes,
                              setting_edits *ret);

/* What `check` finds in a model. */
struct survival_check {
	const struct model *m;
	struct engine *engine;
	struct analysis *analysis;
	struct diag_list findings; /* its errors and warnings that aren't known */
	struct diag_list doubts;   /* the known ones that no edit is tried against */
	struct requirement_results results;
};

/* `known` has the key_of_finding() of findings to leave out, and can be NULL. */
void survival_check_begin(struct survival_check *c, const struct model *m,
                          const struct table *known, struct work_limit *limit);
void survival_check_end(struct survival_check *c);
/* Returns the keys of the errors and warnings that the model has already. */
struct table list_known_findings(const struct survival_question *q);
/* For a struct finding_filter with such a table. */
void remove_known_findings(void *known, struct diag_list *findings);
/* Returns whether the requirement of a wish is missed or in doubt. */
bool is_wish_unmet(const struct survival_check *c, struct survival_wish wish);
/* Sets ret[wish] to the new finding that it is to blame for, or NULL. Returns whether any is. */
bool blame_wishes(const struct survival_question *q, const struct survival_check *c,
                  const survival_wishes *wishes, const struct diag **ret);

/* ---- survival_lacks.c ---- */

/* What keeps the plan from making a fix, from the least final to the most. */
enum obstacle { OBSTACLE_NONE, OBSTACLE_MACHINE, OBSTACLE_FINAL };

enum obstacle obstacle_of_fix(const struct advice *fix);
/* Returns that of the best advice for a finding. A search that ran out has found none yet. */
enum obstacle obstacle_of_finding(const struct diag *d);
/* Describes a wish by a finding in `m`, which can have advice. The texts are in the arena. */
struct unmet_wish describe_unmet_wish(struct arena *arena, const struct model *m,
                                      struct survival_wish wish, const struct diag *d);

#endif
