/* ask_cluster - runs the commands that read a cluster for `can`, and answers for their outputs */
#ifndef CLI_LIVE_ASK_CLUSTER_P_H
#define CLI_LIVE_ASK_CLUSTER_P_H

#include "cli/live/can_run_p.h"

/*
 * Uses --connect, or else the command after "--". Then runs the invocation with the outputs as its
 * files, and returns its exit status. `is_repeated`: the user has seen the commands.
 */
int ask_cluster(const struct input_request *in, const struct can_options *set, bool is_repeated);

#endif
