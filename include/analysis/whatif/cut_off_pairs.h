/* cut_off_pairs - finds the services that two shared domains cut off only together. */
#ifndef ANALYSIS_WHATIF_CUT_OFF_PAIRS_H
#define ANALYSIS_WHATIF_CUT_OFF_PAIRS_H

#include "analysis/whatif/failure_caveats.h"

/*
 * Appends the first such pair of each service that has no CAVEAT_CUT_OFF in `singles`. One of the
 * two is a network. Returns false if there are too many pairs to try. The state doesn't change.
 */
bool list_cut_off_by_pairs(struct state *s, const caveat_list *singles, caveat_list *ret);

#endif
