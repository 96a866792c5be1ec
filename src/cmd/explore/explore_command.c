/*
 * explore_command - `faultline explore` and `faultline replay`: the explorer, for a file or a saved
 * session
 */
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

#include "cli/command.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "explorer/explorer.h"
#include "input/file_arguments.h"
#include "input/read_files.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "ui/ui.h"

struct explore_options {
	struct explorer_options explorer;
};
#define OWN_OPTIONS struct explore_options

static const struct option_row explore_option_rows[] = {
	SHARED_ROW('s', "scenario", OPTION_TEXT, input.scenario, .argument = "SCENARIO",
               .help = "step through this scenario from the file"),
	TOPOLOGY_ROW,
	NODES_ROW,
	OPTION_ROW(0, "present", OPTION_FLAG, explorer.present,
               .help = "presentation mode: slides for an audience"),
	SCREEN_ROWS,
	JOURNAL_ROW(explorer.journal),
	OPTION_ROW(0, "no-journal", OPTION_FLAG, explorer.no_journal,
               .help = "don't save this session"),
	OPTION_ROW(0, "plain", OPTION_FLAG, explorer.plain,
               .help = "line mode without a full-screen interface, for screen readers"),
	COMMON_ROWS(USES_AFTER | USES_LOAD | USES_ASSUME | USES_COLOR),
	OPTIONS_END,
};

static const struct option_row replay_rows[] = {
	SCREEN_ROWS,
	JOURNAL_ROW(explorer.journal),
	COMMON_ROWS(USES_COLOR),
	OPTIONS_END,
};

static int run_explore(const struct invocation *call)
{
	const struct input_request *in = call->request;
	const struct explore_options *set = call->options;
	int status = EXIT_OK;

	if (in->nwords > 1 && !argument_is_export(in->words[0]))
		return report_argument_error(
			"the explorer takes one file; to check several, use: faultline check FILE...");
	/* reports a missing file before a missing terminal */
	for (size_t i = 0; i < in->nwords && status == EXIT_OK; i++)
		if (strcmp(in->words[i], "-") != 0 && access(in->words[i], R_OK) != 0)
			status = report_read_error(in->words[i], strerror(errno));
	if (status == EXIT_OK && !set->explorer.plain)
		status = explorer_require_terminal(in, "check", "FILE");
	if (status != EXIT_OK)
		return status;
	return explorer_run_files(in, &set->explorer, &(struct files){in->words, in->nwords}, NULL);
}

static int run_replay(const struct invocation *call)
{
	const struct input_request *in = call->request;
	const struct explore_options *set = call->options;

	if (in->nwords != 1)
		return report_usage_error("missing session id or name; run 'faultline log' to list them");
	int status = explorer_require_terminal(in, "log", "FILE");
	return status == EXIT_OK ? explorer_replay(in, &set->explorer) : status;
}

const struct command explore_command = {
	.name = "explore",
	.topic = TOPIC_SESSIONS,
	.arguments = "[FILE...]",
	.summary = "open the interactive explorer",
	.examples = "  faultline explore cluster.yaml --after 'kill us-1'\n",
	.about =
		"Opens the explorer, where you fail domains and move replicas, with FILE or a built-in\n"
		"example. 'explore' can be omitted: 'faultline cluster.yaml'. Exports of a running\n"
		"cluster can be given instead: 'faultline topics.txt brokers.txt'. The explorer starts\n"
		"from the failures that the exports or the file's scenario 'as-found' record. To start\n"
		"with everything up, add '--after heal'.\n",
	.options = explore_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.unnamed = true,
	.traits.allows_no_shards = true,
	.run = run_explore,
};

const struct command replay_command = {
	.name = "replay",
	.topic = TOPIC_SESSIONS,
	.arguments = "ID",
	.summary = "reopen a saved session at its first step",
	.examples = "  faultline replay 3\n",
	.about =
		"Opens a saved session at its first step; use ] and [ to step through it. Changes made to\n"
		"the file since then are reported. A new step starts a new session. ID is the session's\n"
		"number or name.\n",
	.options = replay_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.run = run_replay,
};
