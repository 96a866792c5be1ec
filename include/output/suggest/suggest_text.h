/* suggest_text - the answer of `faultline suggest`: the moves, and what moves can't fix. */
#ifndef OUTPUT_SUGGEST_SUGGEST_TEXT_H
#define OUTPUT_SUGGEST_SUGGEST_TEXT_H

#include "analysis/suggest/suggest.h"
#include "output/document/document.h"

struct suggest_facts {
	const struct analysis *analysis; /* starts from the state before the moves */
	const struct suggestions *suggestions;
	/* what `check` reports until the domains that are shut down are back */
	const char *const *missed;
	size_t nmissed;
};

/*
 * Fills `moves` with the headline, the moves and their side effects. `obstacles` gets a row for
 * each service that moves can't fix, and the changes that help. For a result of suggest_leaders(),
 * `obstacles` stays empty.
 */
void suggest_describe(const struct suggest_facts *f, struct document *moves,
                      struct document *obstacles);
/* Adds only the lines that every format has. They have no subjects. */
void suggest_describe_warnings(const struct suggest_facts *f, struct document *doc);

/* ---- suggest_obstacles.c ---- */

/* Fills `obstacles` of suggest_describe(). Returns how many services need a change of their own. */
uint32_t suggest_describe_obstacles(const struct suggest_facts *f, struct document *doc);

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

#endif
