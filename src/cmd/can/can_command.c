/* can_command - `faultline can`, to say whether domains can be taken down now */
#include <string.h>
#include <unistd.h>

#include "analysis/can/maintenance.h"
#include "cli/command.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "cmd/can/can_run.h"
#include "input/file_arguments.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/input_file.h"

#define OWN_OPTIONS struct can_options

static const struct option_row can_option_rows[] = {
	FORMAT_ROW,
	OPTION_ROW('n', "headroom", OPTION_NUMBER, headroom, .argument = "N",
               .most = MAINTENANCE_MAX_HEADROOM,
               .help = "leave room for this many more failures, from 0 to 8 (default: 0)"),
	OPTION_ROW(
		'p', "pause", OPTION_TIME, pause, .argument = "TIME",
		.help =
			"allow writes to pause for this long (default: the service's rto, or less than 10s if "
			"it has none)"),
	OPTION_ROW('w', "wait", OPTION_TIME, wait, .argument = "TIME",
               .help = "retry until the answer is yes, with this timeout"),
	OPTION_ROW(0, "settled", OPTION_FLAG, settled,
               .help = "say yes only if every member is up and has caught up"),
	CONNECT_ROW,
	VIA_ROW,
	TIMEOUT_ROW,
	OPTION_ROW(0, "dry-run", OPTION_FLAG, connection.dry_run,
               .help = "with --connect: print the commands without running them"),
	FORGET_ROW,
	MAY_STOP_ROW,
	TOPOLOGY_ROW,
	COMMON_ROWS(USES_ALL),
	OPTIONS_END,
};

/* Reports that no word is an action, with the first one after FILE that is no file. */
static int report_no_action(const struct input_request *in)
{
	size_t i = 1;

	while (i < in->nbefore && access(in->words[i], F_OK) == 0)
		i++;
	if (i < in->nbefore && !strchr(in->words[i], ' '))
		return report_usage_error("'%s' is not an action; use: faultline can FILE drain DOMAIN",
		                          in->words[i]);
	return report_usage_error("no action; use: faultline can FILE drain DOMAIN");
}

static int validate_can_usage(const struct invocation *call)
{
	const struct input_request *in = call->request;
	const struct can_options *set = call->options;
	size_t file = can_uses_command_output(in) ? 0 : 1;

	if (set->connection.connect && !can_uses_command_output(in))
		return report_usage_error("use either files or --connect");
	if (set->connection.dry_run && !set->connection.connect)
		return report_usage_error("--dry-run needs --connect");
	if (set->connection.via && !can_uses_command_output(in))
		return report_usage_error("--via needs --connect, or a command after '--'");
	if (set->connection.forget && !set->connection.connect)
		return report_usage_error("--forget needs --connect");
	if (can_uses_command_output(in) && in->nbefore == in->nwords && !set->connection.connect)
		return report_usage_error("no cluster; use: faultline can FILE %s ..., or: faultline can "
		                          "%s ... -- COMMAND", in->words[0], in->words[0]);
	while (file < in->nbefore && !argument_is_action(in->words[file]))
		file++;
	if (file >= in->nbefore)
		return report_no_action(in);
	if (set->wait.text && !can_uses_command_output(in) && input_file_is_pipe(in->words[0]))
		return report_usage_error("--wait needs a file that changes, not standard input or a pipe");
	return EXIT_OK;
}

static int run_can(const struct invocation *call)
{
	return can_run(call->request, call->options);
}

const struct command can_command = {
	.name = "can",
	.arguments = "[FILE...] VERB DOMAIN... [-- COMMAND...]",
	.summary = "say whether domains can be taken down now",
	.examples = "  faultline can cluster.yaml drain rack-1 && ssh rack-1 reboot\n"
				"  faultline can topics.txt brokers.txt kill broker-3 --headroom 1 --wait 30m\n"
				"  faultline can cluster.yaml cut dc1 dc2\n"
				"  faultline can drain osd.3 -- ceph pg dump --format json\n"
				"  faultline can drain n1 --connect 'etcd n1 n2 n3' --settled --wait 30m\n",
	.about =
		"Answers \"may I take this down now?\", for example before a reboot. Starts from what\n"
		"is down already. Yes means that no service stops, loses data or pauses for too long,\n"
		"and that no machine is overloaded. A service can set its own load limit, as in\n"
		"'survive: {load: {az: 80%}}'. If the step is allowed, the answer says what must stay\n"
		"up meanwhile. If not, it says what to do first, and what can be taken down instead.\n"
		"FILEs are a placement file or exports. Without FILEs, COMMAND is run to get an export.\n\n"
		"VERB is 'drain' for a clean shutdown, 'kill' for a crash, 'isolate' or 'cut'.\n"
		"For work on the network, 'isolate' disconnects a domain while it keeps running, and\n"
		"'cut' takes down the link between two. A split brain is a no, and so is a service that\n"
		"accepts writes only inside an isolated domain.\n\n"
		"If something unknown would change the answer, such as the state of a member or where\n"
		"the controllers run, the answer is \"no: can't tell\", with the command or key that\n"
		"resolves the unknown.\n\n"
		"--headroom leaves room for more failures at the level of the first DOMAIN. For\n"
		"example, if you drain a rack, --headroom 1 allows for the failure of one more rack.\n"
		"If DOMAIN is a shared domain, it uses the lowest level of the topology. A failure that\n"
		"would do the same harm without your drain doesn't make the answer no.\n\n"
		"--wait asks again after 1 s, and then at longer intervals of up to 10 s. It keeps\n"
		"trying while the cluster can't be read, and writes only the final answer to standard\n"
		"output. When the time is up, a query of the cluster that is still running may continue\n"
		"until one minute after it started.\n\n"
		"Name every member in --connect. faultline then queries each one twice, a second apart.\n"
		"A member counts as a spare only if it responds, and if by the second query it has\n"
		"applied every write that any member reported in the first. With --connect, the words\n"
		"after -- are options for the system's tools.\n\n"
		"Exit status: 0 yes; 1 no, can't tell, or a broken file; 2 usage error; 3 read error, or\n"
		"can't tell because the output of a command is incomplete; 4 stopped by --budget.\n",
	.options = can_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.traits.needs = NEEDS_STATE,
	.traits.more_words = true,
	.traits.starts_as_found = true,
	.traits.mentions_plan = true,
	.traits.allows_stateless_pods = true,
	.check = validate_can_usage,
	.run = run_can,
};
