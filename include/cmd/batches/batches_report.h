/*
 * batches_report - prints the result of `faultline batches` as text, JSON or CSV
 *
 * A struct batches_report borrows a finished plan from analysis/batches. batches_text.h turns the
 * plan into a document.
 */
#ifndef CMD_BATCHES_BATCHES_REPORT_H
#define CMD_BATCHES_BATCHES_REPORT_H

#include <stdio.h>

#include "output/batches/batches_text.h"
#include "output/format.h"
#include "output/print_document.h"

struct export_status;

struct batches_report {
	const char *file;
	struct batches_facts facts;
	const struct export_status *now; /* what was down before the first batch, or NULL */
	struct text_look look;
};

/* Prints the plan. CSV has each domain with its batch, or with the reason why it has none. */
void batches_print(FILE *out, enum format format, const struct batches_report *r);

#endif
