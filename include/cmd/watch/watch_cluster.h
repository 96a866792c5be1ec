/*
 * watch_cluster - runs `watch` and `connect`: reads a cluster again and again, or once
 *
 * It decides what to poll from struct watch_options, and hands the outputs to the explorer,
 * `check` or `import`. If a command has failed, --once and --output end with EXIT_IO or worse, so
 * that no script takes an incomplete result for a healthy cluster.
 */
#ifndef CMD_WATCH_WATCH_CLUSTER_H
#define CMD_WATCH_WATCH_CLUSTER_H

#include "explorer/explorer.h"
#include "live/connection.h"

/* The defaults of --every. */
#define WATCH_COMMANDS_INTERVAL "10s"
#define WATCH_FILES_INTERVAL "1s"

/* The options of `watch` and `connect`. A text is NULL if its option isn't set. */
struct watch_options {
	struct connection_options connection;
	struct explorer_options explorer;
	word_list runs;     /* the user's own export commands, each as one text */
	const char *every;  /* the polling interval, such as "10s" */
	const char *keep;   /* a directory for copies of the first outputs */
	bool once;          /* check the first outputs instead of opening the explorer */
	int fail_on;        /* enum fail_on + 1, for that check; 0 if not set */
	const char *output; /* write a placement to this file instead of opening the explorer */
	bool force;         /* replace that file if it exists */
};

/* Checks or imports the exports in `in->words`. Returns an exit status. */
typedef int watch_handler(const struct input_request *in, const struct watch_options *set);

/*
 * Reads a cluster with the commands of `connection` (or NULL), `set->runs`, and the files or the
 * command in `in->words`. Opens the explorer on it, or with --once or --output calls `once`.
 * Returns the exit status.
 */
int watch_cluster(const struct input_request *in, const struct watch_options *set,
                  const struct connection *connection, watch_handler *once);

#endif
