/*
 * suggest_report - replica moves that fix missed requirements, or leader changes that save costs.
 *
 * A struct suggest_report borrows the result of advice/moves, and suggest_print() writes it as
 * text, JSON or CSV. patch.h and reassignment.h write the same moves in forms that tools can apply.
 * Nothing here changes a file.
 */
#ifndef CMD_SUGGEST_SUGGEST_REPORT_H
#define CMD_SUGGEST_SUGGEST_REPORT_H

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
	uint32_t last_mark; /* the highest number of a step that the file has marked, or 0 */
};

/* Prints the suggestions. CSV has only the moves or leader changes. */
void suggest_print(FILE *out, enum format format, const struct suggest_report *r);
/* Prints the answer of --write. `rest` is about the saved file. */
void suggest_print_saved(FILE *out, const struct suggest_report *rest, struct saved_steps *steps);
/* Adds a line for each limit or side effect of the moves, for formats that have only the moves. */
void sb_add_suggest_notes(struct strbuf *sb, const struct suggest_report *r);

#endif
