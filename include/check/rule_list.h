/*
 * rule_list - the rules of `faultline check`, and the function that runs them
 *
 * This is the main header of `check`. A struct rule describes a code, such as FL201. check_model()
 * runs the rules on an analysis, and adds a finding (struct diag) for each violation. Afterward,
 * suppress.h and policy.h filter the findings, advice/adviser.h adds fixes, and output/check prints
 * them. requirement_results.h says whether each requirement is met, whatever the filters hide.
 *
 * Rules print nothing and never change the model. The text of a finding can be reworded, but its
 * code and its identity, from which fingerprints are computed, never change.
 */
#ifndef CHECK_RULE_LIST_H
#define CHECK_RULE_LIST_H

#include "analysis/analysis.h"
#include "base/diag.h"

/*
 * A text points to the manual with a path such as "docs/reference/file-format.md#quorum", which
 * becomes a link in docs/reference/codes.md.
 */
struct rule {
	const char *code;       /* such as "FL201" */
	enum severity severity;
	const char *title;      /* one line, such as "a service does not survive a required failure" */
	const char *meaning;    /* paragraphs for `faultline explain` */
	const char *example;    /* part of a file that violates the rule */
	const char *fix;        /* how to fix it */
};
/* ordered by code, including file errors (FL0xx); ends with a NULL code */
extern const struct rule rules[];
const struct rule *rule_by_code(const char *code); /* ignores case; can return NULL */
/* Also finds a topic such as "anti-affinity", which has no code. */
const struct rule *rule_by_code_or_topic(const char *word);
#define CODE_AS_FOUND "FL416" /* the scenario 'as-found' breaks shards */

/*
 * CHECK_MERGED reports one finding for each cause, with a count and examples. CHECK_EACH_SHARD
 * reports one for each shard, and has two cheaper forms:
 *
 *    CHECK_UNIDENTIFIED   for each shard, without `identity`, which only fingerprints need
 *    CHECK_WITHOUT_TEXTS  the same findings in the same order, but those about shards have no
 *                         texts, which take most of the time
 *
 * CHECK_MEASURED is CHECK_EACH_SHARD with the extent of each finding, for comparisons.
 */
enum check_detail {
	CHECK_MERGED,
	CHECK_EACH_SHARD,
	CHECK_UNIDENTIFIED,
	CHECK_WITHOUT_TEXTS,
	CHECK_MEASURED
};

/*
 * Checks all services and adds the findings, unsorted. `left_out`: shards to report no findings
 * for, indexed by shard. It is NULL for none, and with CHECK_MERGED.
 */
void check_model(struct analysis *a, enum check_detail detail, const bool *left_out,
                 struct diag_list *diags);
/* Returns whether a model has a topology, but no service or custom rule. The report is FL017. */
bool has_nothing_to_check(const struct model *m);
void report_nothing_to_check(const struct model *m, struct diag_list *diags);
/*
 * Merges findings for single shards that have the same cause into one with a count and examples.
 * `each` must be sorted and outlive `ret`.
 */
void check_merge_findings(const struct diag_list *each, struct diag_list *ret);

#endif
