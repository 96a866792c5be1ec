/* watch_command - `faultline watch`: explores a cluster whose exports are read periodically */
#include "cli/command.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "cmd/watch/watch_command_p.h"
#include "input/import/import_files.h"
#include "input/settings/repository_settings.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "live/connection.h"
#include "pipeline/check_files.h"

#define OWN_OPTIONS struct watch_options

static const struct option_row watch_option_rows[] = {
	OPTION_ROW(0, "run", OPTION_LIST, runs, .argument = "COMMAND",
               .help = "run this command, quoted as one argument: 'ceph pg dump'; repeat it to "
                       "combine several outputs"),
	CONNECT_ROW,
	VIA_ROW,
	TIMEOUT_ROW,
	OPTION_ROW(0, "every", OPTION_TEXT, every, .argument = "TIME",
               .help = "polling interval (default: " WATCH_COMMANDS_INTERVAL
                       ", files: " WATCH_FILES_INTERVAL ")"),
	OPTION_ROW(0, "once", OPTION_FLAG, once, .help = "run once, check the result and exit"),
	OPTION_ROW(0, "fail-on", OPTION_CHOICE, fail_on, .choices = fail_words, .first = 1,
               .help = "with --once: lowest severity that fails (default: warning)"),
	LIVE_ROWS,
	COMMON_ROWS(USES_ALL),
	OPTIONS_END,
};

extern const struct command check_command, import_command;

/* Runs another command with its own `options`. Messages then have that command's name. */
static int run_other(const struct command *command, struct input_request in, void *options)
{
	const unsigned char sources[MAX_OPTIONS] = {SOURCE_NONE};
	const struct invocation call = {
		.command = command, .request = &in, .options = options, .sources = sources};

	current_command = command->name;
	in.traits = command_traits(command);
	in.traits.has_export_options = true; /* the user can pass them to `watch` and `connect` */
	const int status = command->check(&call);
	return status == EXIT_OK ? command->run(&call) : status;
}

int watch_command_once(const struct input_request *in, const struct watch_options *set)
{
	struct import_files_options import = {.output = set->output, .force = set->force};
	struct check_options check = {.fail_on = set->fail_on ? set->fail_on - 1 : DEFAULT_FAIL_ON,
	                              .has_fail_on = true,
	                              .once = true};

	if (set->output)
		return run_other(&import_command, *in, &import);
	return run_other(&check_command, *in, &check);
}

static int run_watch(const struct invocation *call)
{
	const struct input_request *in = call->request;
	const struct watch_options *set = call->options;
	const struct connection_words line = {in->words, in->nwords, in->nbefore};
	CLEANUP(connection_release) struct connection c = {0};

	if (set->connection.connect) {
		const int status = connection_open(&c, &set->connection, &line, false);

		return status == EXIT_OK ? watch_cluster(in, set, &c, watch_command_once) : status;
	}
	if (!in->nwords && !set->runs.len)
		return report_usage_error("no command; use: faultline watch -- COMMAND ARG...");
	return watch_cluster(in, set, NULL, watch_command_once);
}

const struct command watch_command = {
	.name = "watch",
	.topic = TOPIC_SESSIONS,
	.arguments = "[FILE...] [-- COMMAND [ARG]...]",
	.summary = "explore a live cluster by running an export command periodically",
	.examples = "  faultline watch \\\n"
				"      --run 'kafka-topics.sh --bootstrap-server b1:9092 --describe' \\\n"
				"      --run 'kafka-broker-api-versions.sh --bootstrap-server b1:9092'\n"
				"  faultline watch --once -- ceph pg dump --format json\n"
				"  faultline watch topics.txt brokers.txt\n",
	.about =
		"Runs COMMAND periodically (without a shell), imports its output and keeps the explorer\n"
		"up to date. --run can be repeated: the outputs are combined into one cluster. The\n"
		"explorer shows the real failures as its first step. Failures that you simulate come\n"
		"after that step, and stay in place when the view refreshes. If a command fails without\n"
		"output, the last state is kept and marked as uncertain. FILEs are read again when they\n"
		"change. With --connect, the words after -- are options for the system's tools.\n\n"
		"Commands can ask for a password only on their first run. To import a command's standard\n"
		"error as well, end it with 2>&1 inside the quotes. If the commands usually take more\n"
		"than 10 seconds, the default interval is ten times their duration.\n\n"
		"With --once, checks the cluster once and exits, for example from cron. The exit status\n"
		"is 1 if a shard has stopped or is missing data, or if a requirement is missed or in\n"
		"doubt. One that is missed only because of current failures is a warning, which\n"
		"--fail-on error lets pass.\n",
	.traits.allows_no_shards = true,
	.traits.starts_as_found = true,
	.options = watch_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.run = run_watch,
};
