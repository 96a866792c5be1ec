/* interpreted_model - builds the model in which doubts about services came out badly */
#ifndef ANALYSIS_UNKNOWNS_INTERPRETED_MODEL_P_H
#define ANALYSIS_UNKNOWNS_INTERPRETED_MODEL_P_H

#include "analysis/unknowns/interpretations.h"

/* Returns whether the reading of a doubt is about its service, and not about steps. */
bool doubt_changes_service(const struct doubt *d);
/*
 * Returns a copy of the model under the readings, or NULL if none of them changes a service. It
 * shares data with `m`, so free it first, with model_free_members().
 */
struct model *doubted_model(const struct model *m, const doubt_list *doubts,
                            enum reading_strength strength);

/* ---- worst_places.c ---- */

/*
 * Returns [ndomains], for the caller to free: 2 for domains that `step` takes, 1 for those that are
 * down in `s`, otherwise 0. `step` can be NULL.
 */
uint8_t *find_danger(const struct state *s, const struct step *step);
/* Applies READING_PLACE to a result of doubted_model(). `danger` can be NULL. */
void place_at_worst(struct model *m, const struct doubt *d, const uint8_t *danger);

#endif
