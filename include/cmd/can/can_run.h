/*
 * can_run - runs `can`: reads files or asks a cluster, and waits for a yes
 *
 * This directory collects the facts for `can`. analysis/can decides, and output/can words the
 * answer. struct can_options has the question's options, and struct live_cluster
 * (live_cluster_p.h) what the members have replied.
 *
 * Invariants:
 * 1. Each attempt of --wait reads everything again, and only the last one writes to standard
 *    output.
 * 2. Commands that change the cluster, such as a leader handover, are printed and never run.
 */
#ifndef CMD_CAN_CAN_RUN_H
#define CMD_CAN_CAN_RUN_H

#include "input/request.h"
#include "live/connection.h"

struct can_options {
	uint64_t headroom;        /* number of further failures that every shard must survive */
	struct time_option pause; /* the longest pause of writes to accept */
	struct time_option wait;  /* how long to ask again until the answer is yes */
	bool settled;             /* every member must be up and have caught up */
	struct connection_options connection;
};

/* Returns whether the words begin with the action, so that a cluster is asked instead of files. */
bool can_uses_command_output(const struct input_request *in);
/* Says whether the step in `in->words` is allowed now. Returns the exit status, EXIT_OK for yes. */
int can_run(const struct input_request *in, const struct can_options *set);

#endif
