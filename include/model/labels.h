/*
 * labels - the names of domains and services as views show them
 *
 * A domain keeps the fewest DNS labels that are unique in the file, which commands accept, too.
 * base/name_fitting.h cuts what is still too wide. All results are clean, and belong to the model.
 */
#ifndef MODEL_LABELS_H
#define MODEL_LABELS_H

#include "base/name_fitting.h"
#include "model/model.h"

const char *place_label(const struct model *m, place_id p);
/* These fit a label into `cells`, which can be FEWEST_WORDS. */
const char *place_label_in(const struct model *m, place_id p, int cells, bool ascii);
const char *service_label_in(const struct model *m, uint32_t service, int cells, bool ascii);
/* These return the narrowest width at which a label stands for no other name. */
int place_label_least_cells(const struct model *m, place_id p, bool ascii);
int service_label_least_cells(const struct model *m, uint32_t service, bool ascii);

/* Returns the length of the first words that a label shares with its level inside a domain. */
size_t label_shared_start(const struct model *m, domain_id d, domain_id within);
/* Appends the label of a place, after those of its parents if its name alone is ambiguous. */
void sb_add_fitted_place(struct strbuf *sb, const struct model *m, place_id p, int cells,
                         bool ascii);

/* Appends a clean text with labels for the domains in it. Text in quotes is to copy, and stays. */
void sb_add_labeled_text(struct strbuf *sb, const struct model *m, const char *text);
/* The same for a cell: cuts the longest names until it fits, or they would be hard to recognize. */
void sb_add_fitted_text(struct strbuf *sb, const struct model *m, const char *text, int cells,
                        bool ascii);

#endif
