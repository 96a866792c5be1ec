/* recovery_words - a recovery plan in the words that `revive`, `whatif` and the explorer share. */
#ifndef WORDS_RECOVERY_WORDS_H
#define WORDS_RECOVERY_WORDS_H

#include "analysis/revive/recovery_plan.h"
#include "words/document/document.h"

/* ---- recovery_words.c ---- */

/* Adds "up to 1 s" or "writes not copied there". */
void sb_add_recovery_loss(struct strbuf *sb, struct recovery_loss loss);
/* Adds "loses up to 1 s". */
void sb_add_cost(struct strbuf *sb, struct recovery_loss loss);
/* Adds "db loses up to 1 s". */
void sb_add_service_cost(struct strbuf *sb, const struct model *m, struct service_cost cost);
/* Adds "breaks 'apart_from': same zone as web". */
void sb_add_breach(struct strbuf *sb, const struct model *m, const struct apart_breach *breach);
/* Adds "30 min" for 1890 s, or "unknown". See rough_time(). */
void sb_add_estimate(struct strbuf *sb, const struct model *m, duration time);
/* Adds "db" or "orders (3 of 12 partitions)". */
void sb_add_step_subject(struct strbuf *sb, const struct recovery_step *step);
/* Adds "promote db on d2". Without a subject, it is "promote d2", with the targets of all shards. */
void sb_add_recovery_action(struct strbuf *sb, const struct recovery_step *step,
                            const char *subject);
/* Adds the `targets` of a step: "d2 and d3", or "d2 for s1; d3 for s2" if there is a choice. */
void sb_add_recovery_targets(struct strbuf *sb, const struct recovery_step *step);
/* Adds why a service stays down. */
void sb_add_fate(struct strbuf *sb, const struct model *m, const struct service_fate *own);

/* ---- way_out_lines.c ---- */

/* Adds a line for each service that must be kept from starting in a failed place. */
void document_add_hazards(struct document *doc, enum document_label label,
                          const struct ways_out *ways);
/* Returns "promote d2 (loses up to 1 s, takes 30 min)". The text belongs to the document. */
const char *document_name_of_recovery(struct document *doc, const struct recovery_step *step);
/* Adds `cost` for each of `n` services that lose something. */
void document_add_costs(struct document *doc, const struct service_cost *losses, size_t n);

/* ---- plan_text.c ---- */

/*
 * Fills in the plan in the order of the work. `s` is the state before it. Lines that `doc` already
 * has come before the first step.
 */
void recovery_plan_describe(struct document *doc, const struct state *s,
                            const struct recovery_plan *plan);
/* Like recovery_plan_describe() without the steps: what is gone, stays down or is missed. */
void recovery_plan_summarize(struct document *doc, const struct state *s,
                             const struct recovery_plan *plan);
/* Adds two cells: what a step loses, and when it is done. */
void document_add_step_costs(struct document *doc, const struct recovery_step *step);

/* ---- procedure_lines.c ---- */

/*
 * These return instructions for before a step, and for choosing the survivor with the latest
 * writes. Each is the product's own text, a general one, or NULL if there is none.
 */
const char *preparation_for(const struct recovery_step *step);
const char *how_to_find_freshest(const struct recovery_step *step);
/* These return what precedes a planned promotion, and how to move back after a step; or NULL. */
const char *how_to_catch_up(const struct recovery_step *step);
const char *how_to_fail_back(const struct recovery_step *step);
/* Adds the instructions for afterward, one on each line. */
void sb_add_follow_ups(struct strbuf *sb, const struct recovery_step *step);

/* These add lines in the order of the work. What they say isn't simulated. */

/*
 * Adds what comes before `n` steps, as far as they need it: fencing of the places that are killed
 * or drained in `s`, a caution about managed clusters, each preparation_for(), and a copy of the
 * survivors' data.
 */
void document_add_precautions(struct document *doc, const struct state *s,
                              const struct recovery_step *steps, size_t n);
/* Adds the risk of a step, how to choose a survivor, and the commands or the vendor's manual. */
void document_add_procedure(struct document *doc, const struct recovery_step *step);
/* Adds what comes after `n` steps, such as the return of the old members. */
void document_add_follow_ups(struct document *doc, const struct recovery_step *steps, size_t n);

/* Appends an alternative to a step: "restore the backup (loses up to 1 h, takes 4 h 30 min)". */
void sb_add_other_way(struct strbuf *sb, const struct recovery_step *other);
#endif
