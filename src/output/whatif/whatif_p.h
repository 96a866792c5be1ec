/* whatif - what the reports of `faultline whatif` share */
#ifndef OUTPUT_WHATIF_WHATIF_P_H
#define OUTPUT_WHATIF_WHATIF_P_H

#include <stdio.h>

#include "analysis/load/load.h"
#include "output/json.h"

/*
 * Where the leaders are after each step, and how busy that makes machines. `before` is the state
 * before the last step.
 */
struct load_report {
	struct loads *loads;
	struct state *before;
	struct machine_load *machines; /* [domain] after the last step */
	struct leader_moves moves;     /* in the last step */
};

/* ---- step_load.c ---- */

/* Copies the state. `machines` and `moves` stay zeroed until load_report_step(). */
void load_report_begin(struct load_report *r, const struct state *s);
void load_report_end(struct load_report *r);
/* Updates `machines` and `moves`. Call it after each step that `s` takes. */
void load_report_step(struct load_report *r, const struct state *s, const struct step *step);

/* ---- whatif_json.c ---- */

/* Writes the outcome of a shard as members of the open object. */
void json_outcome(struct json *j, const struct state *s, uint32_t shard);
/* Writes the failed, drained and partitioned domains, and the summary of each service. */
void json_state_summary(struct json *j, const struct state *s);

#endif
