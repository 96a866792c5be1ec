/* harm_words - what a maintenance step would do to shards, in the terms of their services. */
#ifndef OUTPUT_CAN_HARM_WORDS_H
#define OUTPUT_CAN_HARM_WORDS_H

#include "analysis/can/maintenance.h"
#include "words/document/document.h"

/* The names of harms in JSON. */
extern const char *const harm_keys[SHARD_HARMS];

/* "drained", and so on, for the verbs that `can` takes. */
extern const char *const verb_participles[VERBS];

/* Adds "zone-b can be drained", or "n1 and n2 can't be killed together". */
void sb_add_question(struct strbuf *sb, const struct maintenance_question *q, bool can);

/* Adds the full explanation of one harm, or nothing if the harm explains itself. */
void sb_add_why_harmed(struct strbuf *sb, const struct state *after, const struct harmed_shard *h);
/* Adds what would happen under the interpretation of an unknown: "kafka would stop". */
void sb_add_possible_harm(struct strbuf *sb, const struct maintenance_question *q,
                          const struct unknown *u, const struct possible_harm *h);

/*
 * Adds the line `first` for leaders that can hand over, with the command. The system must have one:
 * see maintenance_handover_command().
 */
void document_add_handover(struct document *doc, const struct leader_handover *h);

#endif
