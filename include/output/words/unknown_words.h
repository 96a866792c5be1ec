/*
 * unknown_words - says what is unknown, what would happen if it came out badly, and how to find
 * out. The text is sanitized, and has no period at its end.
 */
#ifndef OUTPUT_WORDS_UNKNOWN_WORDS_H
#define OUTPUT_WORDS_UNKNOWN_WORDS_H

#include "base/strbuf.h"
#include "model/actions.h"
#include "model/unknowns.h"

struct assumed_setting;

/* Adds what is unknown, as a clause: "n3 isn't in status.txt". */
void sb_add_unknown(struct strbuf *sb, const struct model *m, const struct unknown *u);
/*
 * Adds an unknown's less favorable interpretation, as a clause: "n3 is down". `step` is the one
 * that is asked about, or NULL.
 */
void sb_add_interpretation(struct strbuf *sb, const struct model *m, const struct unknown *u,
                           const struct step *step);
/*
 * Writes the command that settles an unknown to `buffer`. Returns its text, or NULL if there is
 * none.
 */
const char *unknown_settling_command(struct strbuf *buffer, const struct unknown *u);
/* Adds what to write in the file to settle an unknown. Returns false if there is nothing. */
bool sb_add_unknown_fix(struct strbuf *sb, const struct model *m, const struct unknown *u);

/* Adds an expected value: "on", "not empty", or an example for a pattern: "ANY 1 (...". */
void sb_add_expected_setting(struct strbuf *sb, const char *pattern);
/* Adds what the command of a setting must print: "this must print 'on'". */
void sb_add_expected_output(struct strbuf *sb, const struct assumed_setting *a);

#endif
