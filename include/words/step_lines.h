/* step_lines - the labeled lines about the last step that no outcome of a shard shows. */
#ifndef WORDS_STEP_LINES_H
#define WORDS_STEP_LINES_H

#include "analysis/latency/latency.h"
#include "analysis/load/load.h"
#include "words/document/document.h"

/*
 * Returns "if zone-a fails", "if n1 and n2 are drained" or "after 'heal n1 and kill n2'". The text
 * belongs to the document.
 */
const char *document_name_of_step(struct document *doc, const struct step *step);

/*
 * Says why actions had no effect, and which healed or replaced domains stay down. `s` is the state
 * after the step, and `effects` is from state_step().
 */
void document_add_idle_actions(struct document *doc, const struct state *s, const struct step *step,
                               const enum effect *effects);
/* Names the services whose data is only safe if a rebuild has finished between two steps. */
void document_add_assumed_rebuilds(struct document *doc, const struct state *s);
/* Says who got the replicas that a `repair` replaced, and why others wait. */
void document_add_repairs(struct document *doc, const struct state *s);

/* ---- condition_lines.c ---- */

/* Says which timing the data depends on: see analysis/whatif/conditions.h. */
void document_add_data_conditions(struct document *doc, const struct state *s);
/* Adds how to start the services whose members are all down, and race for the lead. */
void document_add_start_rule(struct document *doc, const struct state *s);
/*
 * Adds each line of a procedure, with its command in backticks. `subject` and `text` can be NULL.
 */
void document_add_instructions(struct document *doc, enum document_label label, const char *subject,
                               const char *text);

/* ---- delay_lines.c ---- */

/* Says why slow domains delay writes, what helps, and whose clients may notice them. */
void document_add_delays(struct document *doc, const struct state *s);
/* Like document_add_delays(), for one service whose writes take longer. */
void document_add_slower(struct document *doc, const struct state *s, uint32_t service,
                         const struct service_delay *is);

/* ---- load_lines.c: `machines` has the load of each domain after the step ---- */

/* Says where leaders have moved, if there are several. */
void document_add_leader_moves(struct document *doc, const struct leader_moves *moves,
                               const struct machine_load *machines);
/* Names the busiest machine, and counts other overloads, if any load has changed. */
void document_add_load(struct document *doc, const struct machine_load *machines);
/* Says that a quorum which a person has lowered doesn't follow further failures by itself. */
void document_add_lowered_quorums(struct document *doc, const struct state *s);

#endif
