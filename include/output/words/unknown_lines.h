/* unknown_lines - the labeled lines about what is unknown: `unknown`, `find out` and `assumes`. */
#ifndef OUTPUT_WORDS_UNKNOWN_LINES_H
#define OUTPUT_WORDS_UNKNOWN_LINES_H

#include "analysis/unknowns/unknowns.h"
#include "output/words/outcome_text.h"

/* Adds what is unknown, and the ways to settle it: a command, a key of the file, and --assume. */
void answer_add_unknown(struct answer_form *a, const struct doubt *d);
/* Lines about several doubts are sorted by label, so a number ties each doubt's together. */
void answer_number_lines(struct answer_form *a, size_t first_line, size_t number);
/* Adds what a result assumes, or else what is unknown and decides it, if there is either. */
void answer_add_named_doubt(struct answer_form *a, const struct named_doubt *named,
                            enum detail detail);
/* Adds each doubt that --assume has settled. */
void answer_add_assumed_doubts(struct answer_form *a);

/* Lists the doubts without a reading that a step is about, or all of them if `step` is NULL. */
void list_unchecked_doubts(const struct state *before, const struct step *step, doubt_list *ret);
/* Lists one doubt for each ID among those that are plausible, or that the user has assumed. */
void list_reported_doubts(const struct model *m, doubt_list *ret);
/* The same, and the zones that are guessed. For answers that don't try the readings of doubts. */
void answer_add_guesses(struct answer_form *a);
/* Says what the clients of services must do that have failed over, or without a state, that can. */
void answer_add_client_duties(struct answer_form *a, const struct state *s);
/* Names the settings without an effect of the services that aren't healthy. */
void answer_add_ignored_settings(struct answer_form *a, const struct state *s);

#endif
