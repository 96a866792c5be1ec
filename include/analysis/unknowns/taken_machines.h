/* taken_machines - decides which machines steps take down, for unknowns that are about some. */
#ifndef ANALYSIS_UNKNOWNS_TAKEN_MACHINES_H
#define ANALYSIS_UNKNOWNS_TAKEN_MACHINES_H

#include "analysis/unknowns/unknown_lists.h"

/*
 * Moves members whose zones the file leaves to a provider into the zones that the steps take, so
 * that no result depends on the order of the topology. Returns whether the model has such members.
 * Its engines are then out of date.
 */
bool guess_zones_for_steps(struct model *m, const struct step *steps, size_t n);

/* Returns whether a step kills, drains or isolates a machine, or a part of it. */
bool step_takes_machine(const struct model *m, const struct step *step, domain_id machine);
/*
 * Returns how many of u->machines are up in `before` and taken down by the step. A machine that is
 * listed several times, once for each pod, counts each time.
 */
uint32_t step_count_taken_pods(const struct state *before, const struct step *step,
                               const struct unknown *u);

/*
 * Returns the number of steps in the scenario 'as-found' if the state begins with all of them, or
 * 0.
 */
size_t state_as_found_steps(const struct state *s);

#endif
