/* unknown_lines - the labeled lines about what is unknown: `unknown`, `find out` and `assumes`. */
#ifndef OUTPUT_WORDS_UNKNOWN_LINES_H
#define OUTPUT_WORDS_UNKNOWN_LINES_H

#include "analysis/unknowns/unknowns.h"
#include "output/words/outcome_text.h"

/* Adds what is unknown, and the ways to settle it: a command, a key of the file, and --assume. */
void document_add_unknown(struct document *doc, const struct unknown *u);
/*
 * Gives the lines from `first_line` on the subject "(number)". Lines are sorted by label, so this
 * shows which of them are about the same unknown.
 */
void document_number_lines(struct document *doc, size_t first_line, size_t number);
/* Adds what a result assumes, or else what is unknown and decides it, if there is either. */
void document_add_named_unknown(struct document *doc, const struct named_unknown *named,
                                enum detail detail);
/* Adds each unknown that --assume has settled. */
void document_add_assumed_unknowns(struct document *doc);

/*
 * Lists the unknowns without an interpretation that a step is about, or all of them if `step` is
 * NULL.
 */
void unknowns_list_unchecked(const struct state *before, const struct step *step,
                             unknown_list *ret);
/* Lists one unknown for each ID among those that are plausible, or that the user has assumed. */
void unknowns_list_reported(const struct model *m, unknown_list *ret);
/*
 * Adds `assumes` lines for services without a `system`, and for guessed zones. It is for answers
 * that don't try the interpretations of unknowns.
 */
void document_add_guesses(struct document *doc);
/*
 * Adds what clients must do after a failover: for the services that have failed over in `s`, or if
 * `s` is NULL, for all that can.
 */
void document_add_client_duties(struct document *doc, const struct state *s);
/* For services that aren't healthy, names the settings that have no effect. */
void document_add_ignored_settings(struct document *doc, const struct state *s);

#endif
