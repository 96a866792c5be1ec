/* quorum_terms - says which terms of a shard's quorum expressions hold, for why_words.c */
#ifndef WORDS_QUORUM_TERMS_P_H
#define WORDS_QUORUM_TERMS_P_H

#include "engine/state.h"

/* An explanation consists of pieces. Each that is added here begins with this. */
#define PIECE_SEPARATOR "; "

/* Whether a piece explains writes, reads or both. */
enum about { ABOUT_WRITES, ABOUT_READS, ABOUT_BOTH };

/*
 * Adds the terms of the quorum expression that explain the answer: all of them for yes, otherwise
 * those that fail or hold only partially. Set `with_other` if writes and reads are both explained.
 * Terms that apply to both then say "to read or write".
 */
void add_quorum_terms(struct strbuf *sb, const struct shard_why *w, enum about about,
                      bool with_other);
/* The same for the expression that acknowledges writes. Skips terms that are also in `write`. */
void add_ack_terms(struct strbuf *sb, const struct shard_why *w);

#endif
