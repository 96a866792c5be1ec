/* fixed_votes - finds outages that a product may avoid by recounting its votes */
#ifndef ANALYSIS_UNKNOWNS_FIXED_VOTES_H
#define ANALYSIS_UNKNOWNS_FIXED_VOTES_H

#include "engine/state.h"
#include "model/unknowns.h"

/* Returns whether any service has a product that recounts its votes. */
bool model_has_fixed_votes(const struct model *m);
/*
 * Returns whether the unknown is about votes that aren't recounted, and its service has stopped for
 * lack of a majority that it lost over several steps.
 */
bool outage_rests_on_fixed_votes(const struct state *s, const struct unknown *u);

#endif
