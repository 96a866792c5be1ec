/*
 * diff_report - prints a comparison as text, Markdown or JSON
 *
 * All formats display a struct diff from diff, which decides what is worse or better. Text
 * and Markdown are made from the same documents.
 */
#ifndef CMD_DIFF_DIFF_REPORT_H
#define CMD_DIFF_DIFF_REPORT_H

#include <stdio.h>

#include "base/shell_words.h"
#include "diff/diff.h"
#include "output/print_document.h"

/* Writes the result for reviewers, followed by the reasons, worst first. */
void diff_text(FILE *out, const struct diff *d, struct text_look look);
/* Like diff_text(), as Markdown. Names are escaped, and can't add markup, links or mentions. */
void diff_markdown(FILE *out, const struct diff *d);
/*
 * Writes Markdown for a file that can't be compared: `name` followed by `is`, such as "is new" or
 * "is gone", and the errors and warnings in `diags`, which may be NULL.
 */
void diff_markdown_without_old(FILE *out, const char *name, const char *is,
                               const struct diag_list *diags);
/* Says that no file has a difference from a revision. */
void diff_markdown_unchanged(FILE *out, const char *revision);
void diff_json(FILE *out, const struct diff *d);

/* What the refusal of a hook shows. */
struct refusal_form {
	const bool *has_rows; /* [service] the others are only named; NULL for all */
	bool lists_changes;   /* no edit was printed, so the changed replicas and settings come first */
	bool quotes_findings; /* no other hook prints their messages */
};

/* Writes the few rows that show best what is worse. */
void diff_text_refusal(FILE *out, const struct diff *d, const struct refusal_form *form,
                       struct text_look look);
/* For an edit that `check` has refused: writes the headline, and a worse consequence, if any. */
void diff_text_verdict(FILE *out, const struct diff *d, struct text_look look);
/* Writes one line. The errors are left to `check`. */
void diff_text_invalid(FILE *out, const word_list *names);

/* What has become of a service that an estate has lost. All zeros: it is removed. */
struct lost_service {
	const char *moved_to; /* the estate that has gained it, or NULL */
	bool is_reorganized;  /* that only takes the place of the old files, which is no news */
};

/* Writes only the removed services and the warnings of a change that isn't worse: often nothing. */
void diff_text_for_passing_hook(FILE *out, const struct diff *d, struct text_look look);

/* A file that has lost services. */
struct former_file {
	const char *name;
	const struct model *model;        /* as it was; NULL if that is unknown */
	const struct lost_service *fates; /* [service] */
};

/* Where the notes about whole files go, and in which form. */
struct diff_notes {
	FILE *out;
	bool is_markdown;
	struct text_look look; /* of text */
};

/* Writes a line for each estate that services have moved to. */
void diff_note_moved(struct diff_notes to, const struct former_file *file);
/* Lists the services and requirements that went with a file. */
void diff_note_deleted(struct diff_notes to, const struct former_file *file);
/* Lists what has become milder in a settings file. */
void diff_note_loosened(struct diff_notes to, const char *name, const word_list *changes);
/* Lists the services without `survive` of a file that has no old version. `skipped`: [service]. */
void diff_text_new_file(FILE *out, const struct diff_file *file, const bool *skipped,
                        struct text_look look);
/* Says how to cancel a saved plan, if the new version is worse than one. */
void diff_print_way_to_cancel(FILE *out, const struct diff *d, struct text_look look);

#endif
