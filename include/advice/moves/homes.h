/*
 * homes - the machines that one replica can go to, and the best of them inside any domain
 *
 * Such a machine is called a home. Homes are ranked by analysis/destination_rank.h. It only looks
 * at the shard itself, so it is quick, but it is no verdict: that takes a check of the changed
 * placement.
 */
#ifndef ADVICE_MOVES_HOMES_H
#define ADVICE_MOVES_HOMES_H

#include "advice/moves/suggest.h"
#include "analysis/destination_rank.h"
#include "engine/state.h"
#include "model/edits.h"

struct homes;

/*
 * Prepares the search for one replica. `edit` names its shard and, in `from`, its domain before the
 * state's first step, or NO_DOMAIN for a new replica. Visits each domain and each replica. The
 * state must not change until homes_free().
 */
struct homes *homes_new(const struct state *s, const struct replica_edit *edit);
void homes_free(struct homes *h); /* NULL is allowed */

/*
 * Lists the homes in a domain in the order of the file, including the present one. If replicas are
 * on a higher level, the only home is the domain around it.
 */
void homes_list(const struct homes *h, domain_id within, place_list *ret);
/*
 * Returns the best home in a result of homes_list(), which must not be empty. Only the first ones
 * by rank are checked. If none of these is good, returns the first.
 */
domain_id homes_find_best(struct homes *h, const place_list *homes);

/*
 * Returns the best home but the present one, or NO_DOMAIN. That is the one among the suggestions,
 * which may be empty, or else one that spreads the shard within its region.
 */
domain_id homes_find_other(struct homes *h, const struct suggestions *found);

#endif
