/* survival_words - a plan for new requirements, in the same words for `suggest` and the explorer */
#ifndef OUTPUT_SUGGEST_SURVIVAL_WORDS_H
#define OUTPUT_SUGGEST_SURVIVAL_WORDS_H

#include "advice/survival_plan.h"
#include "output/document/document.h"

/*
 * These list the services of wish number `i` and of the later ones like it: with the same failure,
 * or that lack the same. They return false if an earlier wish is like it, and has listed it.
 */
typedef VEC(uint32_t) wishing_services;
bool survival_list_alike_met(const struct survival_plan *plan, size_t i, wishing_services *ret);
bool survival_list_alike_unmet(const struct survival_plan *plan, size_t i, wishing_services *ret);

/* Adds a line for each failure: "add 'az' to the 'survive' of db", or with `is_done` "added". */
void document_add_new_requirements(struct document *doc, const struct survival_plan *plan,
                                   bool is_done);
/* Adds what the other services lack. */
void document_add_unmet_wishes(struct document *doc, const struct survival_plan *plan);

#endif
