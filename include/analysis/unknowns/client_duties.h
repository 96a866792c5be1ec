/* client_duties - decides whether a result assumes that clients reconnect, or are rerouted */
#ifndef ANALYSIS_UNKNOWNS_CLIENT_DUTIES_H
#define ANALYSIS_UNKNOWNS_CLIENT_DUTIES_H

#include "engine/state.h"
#include "model/unknowns.h"

/*
 * Returns whether an unknown has INTERPRET_CLIENTS, and its service has failed over in a state. If
 * `s` is NULL, returns whether it can do so in the failures that the file requires.
 */
bool unknown_concerns_clients(const struct model *m, const struct state *s,
                              const struct unknown *u);

#endif
