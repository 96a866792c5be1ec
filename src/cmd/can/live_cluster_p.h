/* live_cluster - a cluster that `can` has just asked */
#ifndef CMD_CAN_LIVE_CLUSTER_P_H
#define CMD_CAN_LIVE_CLUSTER_P_H

#include "live/connection.h"

struct live_cluster {
	struct live_outputs outputs;
	struct connection *connection;
	const struct polled_variant *worked; /* the program and the server that answered */
	bool has_own_command; /* read with the user's command after "--", instead of --connect */
};

#endif
