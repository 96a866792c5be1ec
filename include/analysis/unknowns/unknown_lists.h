/* unknown_lists - selects doubts of a model. Lists keep the model's order, which is by service. */
#ifndef ANALYSIS_UNKNOWNS_UNKNOWN_LISTS_H
#define ANALYSIS_UNKNOWNS_UNKNOWN_LISTS_H

#include "model/unknowns.h"

typedef VEC(const struct doubt *) doubt_list;

/* Each of these functions replaces the contents of `ret`. */

/* Lists the doubts under whose readings a yes must hold. */
void list_open_doubts(const struct model *m, doubt_list *ret);
/* Lists one doubt for each ID. Those about the input come before those about systems. */
void list_first_of_each_id(const doubt_list *all, doubt_list *ret);
void list_doubts_with_id(const doubt_list *all, const char *id, doubt_list *ret);
/*
 * Lists the doubts whose readings one model and state can have together. Round 0 has none with
 * another value, and round n also has the nth of each service. None has READING_MORE, which can't
 * be simulated. Returns false after the last round.
 */
bool choose_round(const doubt_list *all, uint32_t round, doubt_list *ret);

#endif
