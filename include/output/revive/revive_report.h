/* revive_report - the answer of `faultline revive`. */
#ifndef OUTPUT_REVIVE_REVIVE_REPORT_H
#define OUTPUT_REVIVE_REVIVE_REPORT_H

#include <stdio.h>

#include "analysis/revive/recovery_plan.h"
#include "analysis/revive/revive.h"
#include "output/format.h"
#include "output/print_document.h"

struct revive_report {
	const char *file;
	const struct state *state;
	const struct revivals *revivals;
	const struct recovery_plan *plan;
	struct text_look look;
};
void revive_print(FILE *out, enum format format, const struct revive_report *r);

#endif
