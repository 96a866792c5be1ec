/*
 * unknown_lists - selects unknowns of a model. Lists keep the model's order, which is by service.
 */
#ifndef ANALYSIS_UNKNOWNS_UNKNOWN_LISTS_H
#define ANALYSIS_UNKNOWNS_UNKNOWN_LISTS_H

#include "engine/state.h"
#include "model/unknowns.h"

typedef VEC(const struct unknown *) unknown_list;

/* Each of these functions replaces the contents of `ret`. */

/* Lists the unknowns under whose interpretations a yes must hold. */
void unknowns_list_open(const struct model *m, unknown_list *ret);
/* The same after the steps of a state, which can open more. `s` can be NULL. */
void unknowns_list_open_in(const struct model *m, const struct state *s, unknown_list *ret);
/* Returns whether that list has an unknown. */
bool unknown_is_open_in(const struct state *s, const struct unknown *u);
/* Lists one open unknown for each ID that can change what some failures do. */
void unknowns_list_about_failures(const struct model *m, unknown_list *ret);
/* Lists one unknown for each ID that has `is_plausible`, `is_listed` or `is_assumed`. */
void unknowns_list_reported(const struct model *m, unknown_list *ret);
/* Returns the first unknown of the list with this ID, or NULL. */
const struct unknown *unknowns_find_id(const unknown_list *all, const char *id);
/*
 * Lists one unknown for each ID among those that have a text but no interpretation, and that
 * --assume hasn't settled. One that names machines is only listed if the step takes one of them.
 */
void unknowns_list_unchecked(const struct state *before, const struct step *step,
                             unknown_list *ret);
/* That list lacks the groups that no service imports. This appends those that a step takes. */
void unknowns_list_taken_groups(const struct state *before, const struct step *step,
                                unknown_list *ret);
/* Lists one unknown for each ID. Those about the input come before those about systems. */
void unknowns_list_first_of_each_id(const unknown_list *all, unknown_list *ret);
void unknowns_list_with_id(const unknown_list *all, const char *id, unknown_list *ret);
/* Lists the unknowns that have the ID of one in `ids`. */
void unknowns_list_with_ids(const unknown_list *all, const unknown_list *ids, unknown_list *ret);

/* Sorts assumptions: a choice of the loader is the most likely to be wrong, a setting the least. */
void unknowns_sort_by_weight(unknown_list *all);

#endif
