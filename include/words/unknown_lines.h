/* unknown_lines - the labeled lines about what is unknown: `unknown`, `find out` and `assumes`. */
#ifndef WORDS_UNKNOWN_LINES_H
#define WORDS_UNKNOWN_LINES_H

#include "analysis/unknowns/answer_basis.h"
#include "words/outcome_text.h"

/* Adds what is unknown, and the ways to settle it: a command, a key of the file, and --assume. */
void document_add_unknown(struct document *doc, const struct unknown *u);
/*
 * Gives the lines from `first_line` on the subject "(number)". Lines are sorted by label, so this
 * shows which of them are about the same unknown.
 */
void document_number_lines(struct document *doc, size_t first_line, size_t number);
/* Adds a line for each doubt, with the key that settles it. DETAIL_ALL says how to find out. */
void document_add_open_unknowns(struct document *doc, const struct named_unknown *doubts,
                                enum detail detail);
/* Adds a few `assumes` lines. DETAIL_ALL adds all, and how to check them. */
void document_add_assumptions(struct document *doc, const unknown_list *all, enum detail detail);
/* The same, but it never leaves out one that is `deciding`. */
void document_add_assumptions_of_answer(struct document *doc, const struct answer_basis *basis,
                                        enum detail detail);
/*
 * Adds `assumes` lines for services without a `system`, and for each ID that --assume has settled.
 */
void document_add_assumed_unknowns(struct document *doc);

/*
 * Adds `assumes` lines for services without a `system`, doubtful values and guessed zones. It is
 * for answers that don't try the interpretations of unknowns.
 */
void document_add_guesses(struct document *doc);
/*
 * The same for the services that the answer is `about`, or for all if that is NULL, and without the
 * unknowns that it has `named` already.
 */
void document_add_other_guesses(struct document *doc, const bool *about, const unknown_list *named);
/* For services that aren't healthy, names the settings that have no effect. */
void document_add_ignored_settings(struct document *doc, const struct state *s);
/* Says that pauses in the document, and zones from guess_zones_for_steps(), are estimates. */
void document_add_worst_cases(struct document *doc, const struct state *s, enum detail detail);

/* Adds an `assumes` line with the command or the key that settles an assumption, if any. */
void document_add_way_to_check(struct document *doc, const struct unknown *u, enum detail detail);
/* Says that the file has a plan whose steps aren't all taken, if it does. */
void document_add_saved_plan(struct document *doc);

#endif
