/* ask_cluster - runs the commands that read a cluster for `can`, and answers for their outputs */
#ifndef LIVE_CAN_ASK_CLUSTER_P_H
#define LIVE_CAN_ASK_CLUSTER_P_H

#include "live/can/can_run.h"

/*
 * Uses --connect, or else the command after "--". Then runs the invocation with the outputs as its
 * files, and returns its exit status. `is_repeated`: the user has seen the commands.
 */
int ask_cluster(const struct input_request *in, const struct can_options *set, bool is_repeated);

#endif
