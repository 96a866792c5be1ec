/*
 * unknown_words - says what is unknown, what would happen if it came out badly, and how to find
 * out. The text is sanitized, and has no period at its end.
 */
#ifndef WORDS_UNKNOWN_WORDS_H
#define WORDS_UNKNOWN_WORDS_H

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
 * Appends the command that settles an unknown to `buffer`, without a trailing comment. Returns the
 * whole text of the buffer, or NULL if there is no command.
 */
const char *unknown_settling_command(struct strbuf *buffer, const struct unknown *u);
/* Adds what to write in the file to settle an unknown. Returns false if there is nothing. */
bool sb_add_unknown_fix(struct strbuf *sb, const struct model *m, const struct unknown *u);

/* Adds an expected value: "on", "not empty", or an example for a pattern: "ANY 1 (...". */
void sb_add_expected_setting(struct strbuf *sb, const char *pattern);
/*
 * Adds what to look for in the output of a setting's command: "check that fsync is 'on'". Uses only
 * its first name and its first expected value.
 */
void sb_add_expected_output(struct strbuf *sb, const struct assumed_setting *a);
/* Returns whether the file leaves the number of copies to a product's default. */
bool unknown_is_default_copies(const struct unknown *u);

#endif
