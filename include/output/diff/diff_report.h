/* diff_report - prints a comparison as text, Markdown or JSON */
#ifndef OUTPUT_DIFF_DIFF_REPORT_H
#define OUTPUT_DIFF_DIFF_REPORT_H

#include <stdio.h>

#include "analysis/diff/diff.h"
#include "output/print_document.h"

/* Writes the result for reviewers, followed by the reasons, worst first. */
void diff_text(FILE *out, const struct diff *d, struct text_look look);
/* The same with escaped names, so that they can't add markup, links or mentions. */
void diff_markdown(FILE *out, const struct diff *d);
/*
 * Writes the same as Markdown for a file without an old version: "NAME is new", and its errors and
 * warnings. `diags` may be NULL.
 */
void diff_markdown_without_old(FILE *out, const char *name, const char *is,
                               const struct diag_list *diags);
void diff_json(FILE *out, const struct diff *d);

#endif
