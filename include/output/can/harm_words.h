/* harm_words - what a maintenance step would do to shards, in the terms of their services. */
#ifndef OUTPUT_CAN_HARM_WORDS_H
#define OUTPUT_CAN_HARM_WORDS_H

#include "analysis/can/maintenance.h"
#include "output/document/document.h"

/* The names of harms in JSON. */
extern const char *const harm_keys[SHARD_HARMS];

/* Adds "zone-b can be drained", or "n1 and n2 can't be killed together". */
void sb_add_question(struct strbuf *sb, const struct maintenance_question *q, bool can);

/* Adds the full explanation of one harm, or nothing if the harm explains itself. */
void sb_add_why_harmed(struct strbuf *sb, const struct state *after, const struct harmed_shard *h);
/* Adds what would happen under the reading of a doubt: "kafka would stop". */
void sb_add_doubted_harm(struct strbuf *sb, const struct maintenance_question *q,
                         const struct doubt *d, const struct doubted_harm *h);

/* Adds the line `first` for leaders that can hand over, with the command. */
void answer_add_handover(struct answer_form *a, const struct leader_handover *h);

#endif
