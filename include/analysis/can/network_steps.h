/* network_steps - what `can` has to know about steps that cut the network */
#ifndef ANALYSIS_CAN_NETWORK_STEPS_H
#define ANALYSIS_CAN_NETWORK_STEPS_H

#include "engine/state.h"
#include "model/actions.h"

/* Returns whether a step has `cut`, `isolate`, or the failure of a network. */
bool step_cuts_network(const struct model *m, const struct step *step);
bool step_has_verb(const struct step *step, enum verb verb);
/* Returns the places that a step drains or kills. The caller frees the list. */
place_list step_stopped_places(const struct model *m, const struct step *step);

/* Returns the place of an action. Of the two ends of a `cut`, it prefers the one with `machine`. */
place_id action_end_at(const struct model *m, const struct action *a, domain_id machine);

/* Returns whether a shard is CUT OFF in `after`, and wasn't in `before`. */
bool shard_becomes_cut_off(const struct state *before, const struct state *after, uint32_t shard);
/* Returns whether two machines of a shard are up, and reach each other only in `before`. */
bool shard_becomes_divided(const struct state *before, const struct state *after, uint32_t shard);

#endif
