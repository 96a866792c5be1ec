/* printed_commands - makes the commands in an answer reach the cluster that was asked */
#ifndef CMD_CAN_PRINTED_COMMANDS_P_H
#define CMD_CAN_PRINTED_COMMANDS_P_H

#include "cmd/can/can_report.h"
#include "cmd/can/live_cluster_p.h"
#include "input/exports/imported.h"

/*
 * Returns what `can` needs to print commands for this cluster. Call it only once, because it
 * changes the connection. The texts have no secrets, and are valid as long as the connection.
 */
struct live_source describe_live_source(struct live_cluster *live, const struct imported *imported);

#endif
