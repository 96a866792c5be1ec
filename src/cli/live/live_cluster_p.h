/* live_cluster - a cluster that `can` has just asked */
#ifndef CLI_LIVE_LIVE_CLUSTER_P_H
#define CLI_LIVE_LIVE_CLUSTER_P_H

#include "cli/live/connection_p.h"

struct live_cluster {
	struct live_outputs outputs;
	struct connection *connection;
	const struct polled_variant *worked; /* the program and the server that answered */
	bool has_own_command; /* the user wrote it, so `connection` has only --via at first */
};

#endif
