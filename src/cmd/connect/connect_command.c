/*
 * connect_command - `faultline connect`: runs the commands that `import --how` prints, and explores
 * their output as `watch` does
 */
#include "cli/command.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "cmd/watch/watch_command_p.h"
#include "input/settings/repository_settings.h"
#include "io/exit_status.h"
#include "live/connection.h"

#define OWN_OPTIONS struct watch_options

static const struct option_row connect_option_rows[] = {
	VIA_ROW,
	TIMEOUT_ROW,
	OPTION_ROW('n', "dry-run", OPTION_FLAG, connection.dry_run, .help = "only print the commands"),
	OPTION_ROW(0, "once", OPTION_FLAG, once,
               .help = "check the cluster once and exit, as 'watch' does"),
	OPTION_ROW(0, "fail-on", OPTION_CHOICE, fail_on, .choices = fail_words, .first = 1,
               .help = "with --once: lowest severity that fails (default: warning)"),
	OPTION_ROW('o', "output", OPTION_TEXT, output, .argument = "FILE",
               .help = "write a placement file instead of opening the explorer"),
	OPTION_ROW(0, "force", OPTION_FLAG, force, .help = "overwrite an existing output file"),
	OPTION_ROW(0, "keep", OPTION_TEXT, keep, .argument = "DIRECTORY",
               .help = "save the initial exports, readable only by you"),
	OPTION_ROW(0, "every", OPTION_TEXT, every, .argument = "TIME",
               .help = "polling interval (default: 10s)"),
	LIVE_ROWS,
	COMMON_ROWS(USES_ALL),
	OPTIONS_END,
};

static int run_connect(const struct invocation *call)
{
	const struct input_request *in = call->request;
	const struct watch_options *set = call->options;
	CLEANUP(connection_release) struct connection c;
	struct input_request watch = *in;
	const struct connection_words line = {in->words, in->nwords, in->nbefore};
	int status = connection_open(&c, &set->connection, &line, false);

	if (status == EXIT_OK && set->connection.dry_run) {
		connection_print(&c);
	} else if (status == EXIT_OK) {
		watch.words = NULL;
		watch.nwords = watch.nbefore = 0;
		status = watch_cluster(&watch, set, &c, watch_command_once);
	}
	return status;
}

const struct command connect_command = {
	.name = "connect",
	.arguments = "SYSTEM [HOST]... [WORD=VALUE]... [-- OPTIONS]",
	.summary = "explore your own running cluster (Kafka, Kubernetes, Ceph, ...)",
	.examples = "  faultline connect kubernetes\n"
				"  faultline connect kafka b1:9092\n"
				"  faultline connect kafka --via 'kubectl exec -n kafka kafka-0 --'\n"
				"  faultline connect kafka b1 -- --command-config client.properties\n"
				"  faultline connect ceph --once\n"
				"  faultline connect etcd -o cluster.yaml\n",
	.about =
		"Reads a running cluster with its own command-line tools, opens it in the explorer, and\n"
		"keeps the view up to date. The commands are read-only and use your own configuration\n"
		"and permissions. --dry-run prints them; if one fails, an equivalent may be tried.\n"
		"OPTIONS after -- are passed to the first tool that --dry-run lists, and to tools of\n"
		"the same family, such as all kafka-*.sh scripts.\n\n"
		"A server that doesn't answer counts as down. So does a member that has disappeared\n"
		"from the cluster's lists. To notice that, faultline remembers a cluster's members for\n"
		"30 days after you last connect to it. It stores them in the same directory as its\n"
		"journal (see 'faultline help log'). If a command fails, the others continue, but the\n"
		"result is uncertain, and --once and -o exit with status 3. HDFS blocks are read only\n"
		"once.\n",
	.traits.allows_no_shards = true,
	.options = connect_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.run = run_connect,
};
