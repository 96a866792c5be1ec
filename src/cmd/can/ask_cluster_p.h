/* ask_cluster - runs the commands that read a cluster for `can`, and answers for their outputs */
#ifndef CMD_CAN_ASK_CLUSTER_P_H
#define CMD_CAN_ASK_CLUSTER_P_H

#include "cmd/can/can_run.h"

/*
 * Runs the commands for --connect, or else the command after "--", and returns the status of
 * can_answer for their outputs. With `is_repeated`, the commands aren't printed again.
 */
int ask_cluster(const struct input_request *in, const struct can_options *set, bool is_repeated);

#endif
