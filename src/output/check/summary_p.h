/* summary - what the text of `check` prints between the findings and the last line */
#ifndef OUTPUT_CHECK_SUMMARY_P_H
#define OUTPUT_CHECK_SUMMARY_P_H

#include "check/level_table.h"
#include "output/check/check_report_p.h"

/* The services about which the text has a line `unknown`. */
typedef VEC(uint32_t) uncertain_services;

/* ---- summary.c ---- */

/* Adds the results of a file to r->state->closing, without what the `printed` findings say. */
void add_summary(struct report *r, const struct checked_file *file,
                 const struct diag_list *printed);

/* ---- requirement_summary.c ---- */

#define NO_SURVIVE "no 'survive'"

/* Requirements of one service with the same result, or the first risk of a service without any. */
struct summary_line {
	uint32_t service;
	enum level_mark mark; /* LEVEL_UNMARKED for a risk */
	uint32_t count;       /* of requirements */
	const char *requirements, *limits, *worst;
	struct level_harm harm;
	const char *caveat; /* see struct first_risk */
	bool is_failure; /* and not a placement rule */
	bool has_exemption; /* a rule is only met without some replica */
	bool is_folded;
};
typedef VEC(struct summary_line) summary_lines;

/* Lists each requirement that counts, misses and doubts first. The texts belong to `doc`. */
void summary_list_lines(struct document *doc, struct level_table *t, summary_lines *ret);
/* Appends a line for each service without `survive`, the worst first. */
void summary_list_risks(struct document *doc, const struct level_table *t, summary_lines *ret);

/* ---- summary_table.c ---- */

/* Adds them as a table. Beyond `room` rows, those that are met share one, and so do some risks. */
void summary_add_table(struct document *doc, summary_lines *lines, size_t room, bool is_ascii);

/* ---- unrequired_failures.c ---- */

/* Adds the lines `other risks`: total losses and split brains outside the requirements. */
void add_unrequired_failures(struct document *doc, const struct level_table *t);

/* ---- all_failures.c ---- */

/* Adds the table of services against levels. Returns the flags of the losses that it names. */
shard_flags add_all_failures(struct document *doc, const struct level_table *t,
                             struct text_look look);

/* ---- assumption_lines.c ---- */

/* Adds what the results assume, and what exports don't show. */
void add_assumptions(struct report *r, const struct checked_file *file,
                     const uncertain_services *uncertain);
/* Replaces the last assumption of several files with a count, if more were left out. */
void count_hidden_assumptions(struct report *r);

/* ---- printed_findings.c ---- */

/* Returns whether the text shows a finding as a labeled line instead. */
bool is_shown_as_assumption(const struct report *r, const struct checked_file *file,
                            const struct diag *d);
/*
 * Sets `ret` to a shallow copy of the findings that the text prints as such. The caller frees
 * ret->all. It has no assumptions, and nothing that an error implies, unless these fail the run.
 */
void select_printed_findings(const struct report *r, const struct checked_file *file,
                             struct diag_list *ret);

#endif
