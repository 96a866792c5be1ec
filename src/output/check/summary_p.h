/* summary - what the text of `check` prints above the findings */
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
	const char *requirements, *limits, *worst;
	struct level_harm harm;
	bool is_failure;  /* and not a placement rule */
	bool is_plain;    /* it is met with nothing worse than a pause */
	bool has_finding; /* that the text prints, and that says the same */
};
typedef VEC(struct summary_line) summary_lines;

/*
 * Lists each requirement that counts, misses and doubts first. The texts belong to `doc`. `printed`
 * is for `has_finding`, or NULL.
 */
void summary_list_lines(struct document *doc, struct level_table *t,
                        const struct diag_list *printed, summary_lines *ret);
/* Appends a line for each service without `survive`, the worst first. */
void summary_list_risks(struct document *doc, const struct level_table *t, summary_lines *ret);

/* ---- summary_table.c ---- */

/*
 * Adds a row for each result, apart from those with a finding. Plain passes are only counted if
 * there are many, or if a requirement is missed.
 */
void summary_add_table(struct document *doc, summary_lines *lines, bool is_verbose, bool is_ascii);

/* ---- unrequired_failures.c ---- */

/* Adds the lines `other risks`: total losses and split brains outside the requirements. */
void add_unrequired_failures(struct document *doc, const struct level_table *t,
                             const struct diag_list *printed);

/* ---- all_failures.c ---- */

/*
 * Adds the table of services against levels, and returns the flags of the losses that it names. If
 * it `is_short`, it has only the services that the failure of one machine or rack harms.
 */
shard_flags add_all_failures(struct document *doc, const struct level_table *t, bool is_short,
                             struct text_look look);
/* Adds a line that counts the services that a short table leaves out. */
void count_wider_failures(struct document *doc, const struct level_table *t);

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
