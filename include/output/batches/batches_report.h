/* batches_report - maintenance batches: which domains can be drained together. */
#ifndef OUTPUT_BATCHES_BATCHES_REPORT_H
#define OUTPUT_BATCHES_BATCHES_REPORT_H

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

/* CSV has each domain with its batch, or with the reason why it can't be drained. */
void batches_print(FILE *out, enum format format, const struct batches_report *r);

#endif
