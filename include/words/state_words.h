/* state_words - what has failed in a state, and what ends an outage. */
#ifndef WORDS_STATE_WORDS_H
#define WORDS_STATE_WORDS_H

#include "base/strbuf.h"
#include "engine/state.h"

/*
 * Returns a static text for how long a shard accepts no writes: "while it waits" for a dependency,
 * "until promoted", "until started", "until restored", or else "until back". `replicas` is its
 * total number of replicas. Returns NULL if it accepts any writes.
 */
const char *state_end_of_outage(const struct outcome *o, uint32_t replicas);

/*
 * Adds the simulated failures: "feed-7 (power) failed, and a-rack-1 and b-rack-1 with it." Names at
 * most `most` places of each kind, or with 0 a single one without its members. Returns false and
 * adds nothing if nothing is killed, drained or cut off.
 */
bool sb_add_cause(struct strbuf *sb, const struct state *s, size_t most);

/* Adds the name of a place, with the kind of a shared domain: "feed-7 (power)". */
void sb_add_place_and_kind(struct strbuf *sb, const struct model *m, place_id p);

#endif
