/* command_run - runs one command that reads a cluster, and tries its variants until one works */
#ifndef INPUT_POLL_COMMAND_RUN_P_H
#define INPUT_POLL_COMMAND_RUN_P_H

#include "base/process.h"
#include "input/poll/import_poller.h"
#include "live/cluster_parts.h"

/* What the runs of one round share. */
struct poll_round {
	const struct import_poller_options *options;
	bool is_first;       /* commands are printed, and may take long */
	bool is_awaited;     /* the user waits for it, so commands can ask for a password */
	bool is_prompting;   /* a command is asking for a password, so timeouts are paused */
	word_list answering; /* servers that have answered a command */
	word_list failing;   /* servers that have failed one */
};

/* One command across all rounds. The caller sets `command` and the two paths, which it owns. */
struct command_run {
	const struct polled_command *command;
	char *output_path, *errors_path;
	size_t variant;           /* index of the variant that runs, or was tried last */
	double longest, shortest; /* seconds that the command took when it worked */

	/* the result of the last run */
	bool has_output;
	bool has_failed;                        /* it can have an output anyway */
	bool is_missing;                        /* the only failure is that a program isn't there */
	bool was_refused;                       /* the cluster doesn't support or permit a variant */
	struct strbuf why;                      /* the first failure of its variants */
	struct strbuf warning;                  /* a failure that didn't prevent its output */
	word_list failed_servers, late_servers; /* the latter were stopped at the timeout */
	bool was_stopped; /* a variant reached its time limit */
	double took; /* seconds, if it has an output */

	/* while it runs */
	struct process process;
	struct part_steps steps;
	size_t tried;                     /* number of variants that failed */
	double step_start, variant_start; /* from monotonic_now */
};

static inline const struct polled_variant *variant_of_run(const struct command_run *run)
{
	return &run->command->variants[run->variant];
}
static inline bool command_run_is_active(const struct command_run *run)
{
	return run->process.pid != 0;
}
/* Returns the name of an output, which is the program's unless it has its own. */
const char *polled_output_name(const struct polled_command *c);

/* Starts the command. The run isn't active afterward if no variant can be started. */
void command_run_begin(struct command_run *run, const struct poll_round *round);
/* Fails the run without starting it, because its only server has just timed out. */
void command_run_skip(struct command_run *run);
/* Handles the end of an active run's process, or stops it at its limits. Doesn't wait. */
void command_run_update(struct command_run *run, const struct poll_round *round);
void command_run_release(struct command_run *run);

#endif
