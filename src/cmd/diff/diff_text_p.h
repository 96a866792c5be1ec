/* diff_text - a comparison as a headline and tables, for text and Markdown */
#ifndef CMD_DIFF_DIFF_TEXT_P_H
#define CMD_DIFF_DIFF_TEXT_P_H

#include "diff/diff.h"
#include "cmd/diff/diff_report.h"
#include "words/document/document.h"
#include "check/unrequired_risks.h"

enum diff_part {
	DIFF_PART_HEADLINE,
	DIFF_PART_WORSE,
	DIFF_PART_NEW_FINDINGS,
	DIFF_PART_COST,
	DIFF_PART_BETTER,
	DIFF_PART_RESOLVED,
	DIFF_PART_CHANGED,
	DIFF_PARTS
};
/* All parts but the first have a table, which may be empty. The last one says what is assumed. */
struct diff_document { struct document parts[DIFF_PARTS]; };

void diff_document_fill(const struct diff *d, bool is_verbose, struct diff_document *ret);
void diff_document_release(struct diff_document *a);
/*
 * Fills the table of the changes with one sense. Each row has its service, and the gravest come
 * first. `is_short`: the caller will only keep the first few.
 */
void diff_describe_sense(const struct diff *d, unsigned sense, bool is_short, struct document *doc);
/* Fills a table with the replicas, settings and domains that have changed. */
void diff_describe_edits(const struct diff *d, struct document *doc);
/* See diff_markdown_without_old(). */
void diff_describe_without_old(struct document *doc, const char *name, const char *is,
                               const struct diag_list *diags);
/* See diff_note_deleted(). The document has the model of the file, if there is one. */
void diff_describe_deleted(struct document *doc, const struct former_file *file);
/* See diff_note_moved(). Each line is a row with one cell. */
void diff_describe_moved(struct document *doc, const struct former_file *file);
/* See diff_text_for_passing_hook(). The document has the old model, and may get no headline. */
void diff_describe_for_passing_hook(struct document *doc, const struct diff *d);
/* Fills a document for the new model with the gravest accepted costs. It may get no headline. */
void diff_describe_costs(struct document *doc, const struct diff *d);
/* Lists the services without `survive` that one failure harms, the worst first. */
void diff_list_risks(const struct diff_file *file, const bool *skipped, first_risks *ret);
/* The same for the new services of a comparison. */
void diff_list_added_risks(const struct diff *d, first_risks *ret);
/* Adds a table of those to a document for their model. It has no headline if there are none. */
void diff_describe_added(struct document *doc, const char *name, const first_risks *risks);

/* ---- headline.c ---- */

bool diff_has_services_in_common(const struct diff *d);
/* Sets the headline, and adds a line for each kind of setback that no table shows. */
void diff_describe_headline(struct document *doc, const struct diff *d);

/* ---- edit_notes.c: these add lines to a document for any model ---- */

/* Says why the cost of each applied edit is accepted. */
void diff_add_applied_edits(struct document *doc, const struct diff *d);
/* Proposes the milder values of settings that are too strict, in a document for the new model. */
void diff_add_enough_values(struct document *doc, const struct diff *d);
/* Names the services that each new or larger shared domain would stop, although it passes. */
void diff_add_excused_shared(struct document *doc, const struct diff *d);
/* Says which edits only change what the file claims, so that their gains don't count. */
void diff_add_changed_claims(struct document *doc, const struct diff *d);

/* ---- reverted_plan.c ---- */

/* Returns whether the new file takes back a step that the old one has marked as planned. */
bool diff_reverts_planned_step(const struct diff *d);

#endif
