/*
 * suggest_report - replica moves that fix missed requirements, or leader changes that save costs.
 */
#ifndef OUTPUT_SUGGEST_SUGGEST_REPORT_H
#define OUTPUT_SUGGEST_SUGGEST_REPORT_H

#include <stdio.h>

#include "output/format.h"
#include "output/print_document.h"
#include "output/suggest/suggest_text.h"

struct export_status;

struct suggest_report {
	const char *file;
	struct suggest_facts facts;
	const struct export_status *now; /* what was down before the moves, or NULL */
	struct text_look look;
};

/* CSV has the moves or leader changes. */
void suggest_print(FILE *out, enum format format, const struct suggest_report *r);
/* Adds a line for each limit or side effect of the moves, for formats that have only the moves. */
void sb_add_suggest_notes(struct strbuf *sb, const struct suggest_report *r);

#endif
