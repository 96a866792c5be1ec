/*
 * unknown_lists - selects unknowns of a model. Lists keep the model's order, which is by service.
 */
#ifndef ANALYSIS_UNKNOWNS_UNKNOWN_LISTS_H
#define ANALYSIS_UNKNOWNS_UNKNOWN_LISTS_H

#include "model/unknowns.h"

typedef VEC(const struct unknown *) unknown_list;

/* Each of these functions replaces the contents of `ret`. */

/* Lists the unknowns under whose interpretations a yes must hold. */
void unknowns_list_open(const struct model *m, unknown_list *ret);
/* Lists one open unknown for each ID that can change what some failures do. */
void unknowns_list_about_failures(const struct model *m, unknown_list *ret);
/* Lists one unknown for each ID. Those about the input come before those about systems. */
void unknowns_list_first_of_each_id(const unknown_list *all, unknown_list *ret);
void unknowns_list_with_id(const unknown_list *all, const char *id, unknown_list *ret);
/*
 * Lists unknowns whose interpretations can be applied together. Call it with `round` 0, 1 and so
 * on, until it returns false. Round 0 has no unknown with INTERPRET_VALUE, and round n adds the nth
 * one of each service. INTERPRET_MORE is left out, because it can't be simulated.
 */
bool unknowns_choose_round(const unknown_list *all, uint32_t round, unknown_list *ret);
/* Lists unknown number `round` of each service. Returns false if no service has so many. */
bool unknowns_choose_one_of_each_service(const unknown_list *all, uint32_t round,
                                         unknown_list *ret);

/* Sorts assumptions: a choice of the loader is the most likely to be wrong, a setting the least. */
void unknowns_sort_by_weight(unknown_list *all);

#endif
