/* unknown_lines - the labeled lines about what is unknown: `unknown`, `find out` and `assumes`. */
#ifndef OUTPUT_WORDS_UNKNOWN_LINES_H
#define OUTPUT_WORDS_UNKNOWN_LINES_H

#include "analysis/unknowns/unknowns.h"
#include "output/words/outcome_text.h"

/* Adds what is unknown, and the ways to settle it: a command, a key of the file, and --assume. */
void document_add_unknown(struct document *doc, const struct unknown *u);
/* Lines about several unknowns are sorted by label, so a number ties each unknown's together. */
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
 * The same, and the zones that are guessed. For answers that don't try the interpretations of
 * unknowns.
 */
void document_add_guesses(struct document *doc);
/* Says what the clients of services must do that have failed over, or without a state, that can. */
void document_add_client_duties(struct document *doc, const struct state *s);
/* Names the settings without an effect of the services that aren't healthy. */
void document_add_ignored_settings(struct document *doc, const struct state *s);

#endif
