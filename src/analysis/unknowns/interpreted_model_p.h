/* interpreted_model - builds the model in which unknowns about services came out badly */
#ifndef ANALYSIS_UNKNOWNS_INTERPRETED_MODEL_P_H
#define ANALYSIS_UNKNOWNS_INTERPRETED_MODEL_P_H

#include "analysis/unknowns/answer_basis.h"
#include "analysis/unknowns/interpretations.h"
#include "analysis/unknowns/unknown_effects.h"

/*
 * Returns a copy of the model under the interpretations, or NULL if none of them changes a service.
 * It shares data with `m`, so free it first, with model_free_members().
 */
struct model *interpreted_model(const struct model *m, const unknown_list *unknowns,
                                enum interpretation_strength strength);

/* ---- named_unknown.c ---- */

/* Adds the open unknowns under which a state is worse. */
void find_doubts_of_state(const struct state *s, struct basis_question q,
                          struct named_unknown *ret);
/* Sets is_deciding[unknown] for the assumptions without which a state is worse. */
void try_assumptions_in_state(const struct state *s, struct basis_question q,
                              const unknown_list *assumptions, bool *is_deciding);

/* ---- worst_places.c ---- */

/*
 * Returns [ndomains], for the caller to free: 2 for domains that `step` takes, 1 for those that are
 * down in `s`, otherwise 0. `step` can be NULL.
 */
uint8_t *find_danger(const struct state *s, const struct step *step);
/*
 * Returns the step with one more action for each domain that it leaves without both supplies of a
 * pair. `s` is the state before or after it. The actions are in `ret`, which the caller frees.
 */
struct step step_with_lost_supplies(const struct state *s, const struct step *step,
                                    read_actions *ret);
/* Applies INTERPRET_PLACE to a result of interpreted_model(). `danger` can be NULL. */
void place_at_worst(struct model *m, const struct unknown *u, const uint8_t *danger);

#endif
