/*
 * revive_report - the answer of `faultline revive`.
 *
 * A struct revive_report borrows both ways out of the outage in `state`: what to bring back
 * (analysis/revive), and the plan for doing without it (advice/recovery). Both have been simulated.
 * The products' procedures that are printed beside the plan have not.
 */
#ifndef CMD_REVIVE_REVIVE_REPORT_H
#define CMD_REVIVE_REVIVE_REPORT_H

#include <stdio.h>

#include "analysis/revive/recovery_plan.h"
#include "analysis/revive/revive.h"
#include "output/format.h"
#include "output/print_document.h"

struct revive_report {
	const char *file;
	const struct state *state;
	const struct revivals *revivals;
	const struct ways_out *ways;
	struct text_look look;
};
/* Prints JSON for FORMAT_JSON, and otherwise text. */
void revive_print(FILE *out, enum format format, const struct revive_report *r);

#endif
