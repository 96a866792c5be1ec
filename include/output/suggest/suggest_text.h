/* suggest_text - the answer of `faultline suggest`: the moves, and what moves can't fix. */
#ifndef OUTPUT_SUGGEST_SUGGEST_TEXT_H
#define OUTPUT_SUGGEST_SUGGEST_TEXT_H

#include "analysis/suggest/suggest.h"
#include "base/shell_words.h"
#include "model/fix_steps.h"
#include "output/document/document.h"

struct suggest_facts {
	bool can_write;                  /* --write would work for this input */
	const struct analysis *analysis; /* starts from the state before the moves */
	const struct suggestions *suggestions;
	/* what `check` reports until the domains that are shut down are back */
	const char *const *missed;
	size_t nmissed;
};

/* Adds the headline and the plan: the moves with their side effects, and then the other fixes. */
void suggest_describe(const struct suggest_facts *f, struct document *doc);
/* Adds only the lines that every format has. They have no subjects. */
void suggest_describe_warnings(const struct suggest_facts *f, struct document *doc);

/* ---- suggest_obstacles.c ---- */

struct plan_extent {
	uint32_t nsteps;   /* besides the moves */
	uint32_t nunfixed; /* services that still need a change of their own */
};
/* Adds the fixes for what the moves leave. */
struct plan_extent suggest_describe_fixes(const struct suggest_facts *f, struct document *doc);
/* Returns the finding that a piece is for, a cause if possible; or NULL. */
const struct diag *suggest_finding_of_advice(const struct suggestions *s,
                                             const struct advice *advice);

typedef VEC(struct advice) suggested_advice;
/*
 * Lists the advice for what a service still misses after the moves, without duplicates. NO_SERVICE
 * selects all services.
 */
void suggest_list_advice(const struct suggestions *s, uint32_t service, suggested_advice *ret);
/* Returns the service of a finding in suggestions.missed, or NO_SERVICE. */
uint32_t suggest_service_of_finding(const struct model *m, const struct diag *d);
/* Adds the requirement that such a finding is about: "survive: az". */
void sb_add_unmet_requirement(struct strbuf *sb, const struct diag *d);
/* Returns the reason for such a finding. The text belongs to the finding. */
const char *suggest_why_still_missed(const struct diag *d);

/* What --write has saved, what that costs, and why it has left other fixes alone. */
struct service_remark {
	uint32_t service; /* NO_SERVICE if the text names it */
	const char *text;
};
struct saved_steps {
	planned_lines saved;
	VEC(struct service_remark) costs, unsaved;
	word_list files; /* that have changed */
	word_list
		broken_roots; /* other placements that include one of them, and now have more errors */
	uint32_t service; /* the only one that was fixed, or NO_SERVICE */
};

#endif
