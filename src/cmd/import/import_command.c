/* import_command - `faultline import`: creates a placement file from exports */
#include <string.h>

#include "cli/command.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "import/exports.h"
#include "input/import/import_files.h"
#include "input/import/import_help.h"
#include "io/error_messages.h"
#include "io/exit_status.h"

#define OWN_OPTIONS struct import_files_options

static const struct option_row import_option_rows[] = {
	OPTION_ROW(0, "how", OPTION_TEXT, how, .argument = "KIND",
               .help = "show the commands that produce the input for this kind, then exit"),
	EXPORT_ROWS,
	OPTION_ROW(0, "service", OPTION_TEXT, service, .argument = "NAME",
               .help = "service name, if the exports suggest none"),
	OPTION_ROW(
		0, "per", OPTION_TEXT, per, .argument = "WHAT",
		.help =
			"create one service per topic (index, pool, ...) instead of one per set of parameters"),
	OPTION_ROW(0, "as-of-now", OPTION_FLAG, as_of_now,
               .help = "import replicas that are out of sync now as learners, so that the "
                       "placement never counts them toward a quorum (default: they are stopped in "
                       "the scenario 'as-found')"),
	OPTION_ROW(0, "proposed", OPTION_FLAG, proposed,
               .help = "for reassignment plans, use the proposed placement"),
	OPTION_ROW(0, "refer", OPTION_FLAG, refer,
               .help = "write a file that refers to FILEs instead of copying their contents"),
	NODES_ROW,
	OPTION_ROW('o', "output", OPTION_TEXT, output, .argument = "FILE",
               .help = "output file (default: standard output)"),
	OPTION_ROW(0, "force", OPTION_FLAG, force, .help = "overwrite an existing output file"),
	OPTION_ROW(0, "strict", OPTION_FLAG, strict,
               .help = "exit with status 1 on any note or warning, except the note that no "
                       "export has locations"),
	SHARED_ROW('f', "format", OPTION_CHOICE, output.format, .choices = format_words,
               .help = "format of the report on what was imported. JSON goes to standard output, "
                       "and includes the placement unless you use -o"),
	COLOR_ROW(true),
	OPTIONS_END,
};

/* Returns an option for which `from` has no key, or NULL. */
static const char *clash_with_refer(const struct input_request *in,
                                    const struct import_files_options *set)
{
	for (size_t i = 0; i < in->exports.from.len; i++)
		if (in->exports.from.len > 1 || strchr(in->exports.from.at[i], '='))
			return "--from FILE=KIND";
	for (size_t i = 0; i < in->nwords; i++)
		if (!strcmp(in->words[i], "-"))
			return "standard input";
	return in->exports.topologies.len ? "--topology" :
	       set->service               ? "--service" :
	       set->per                   ? "--per" :
	       set->as_of_now             ? "--as-of-now" :
	       set->proposed              ? "--proposed" :
	                                    NULL;
}

static int validate_import_usage(const struct invocation *call)
{
	const struct input_request *in = call->request;
	struct import_files_options *set = call->options;
	size_t standard = 0;

	if (set->output && !strcmp(set->output, "-"))
		set->output = NULL;
	for (size_t i = 0; i < in->nwords; i++)
		standard += !strcmp(in->words[i], "-");
	for (size_t i = 0; i < in->exports.topologies.len; i++)
		standard += !strcmp(in->exports.topologies.at[i], "-");
	if (standard > 1)
		return report_usage_error("standard input can be used only once");
	for (size_t i = 0; i < in->exports.level_keys.len; i++) {
		const char *equals = strchr(in->exports.level_keys.at[i], '=');
		if (!equals || equals == in->exports.level_keys.at[i] || !equals[1])
			return report_usage_error(
				"--level is NAME=KEY, such as rack=topology.rook.io/rack, not '%s'",
				in->exports.level_keys.at[i]);
	}
	for (size_t i = 0; i < in->exports.from.len; i++) {
		const char *equals = strrchr(in->exports.from.at[i], '='),
				   *kind = equals ? equals + 1 : in->exports.from.at[i], *near;
		if (!export_kind_exists(kind, &near))
			return import_help_unknown_kind(kind, near);
	}
	if (set->refer && clash_with_refer(in, set))
		return report_usage_error("--refer can't be used with %s", clash_with_refer(in, set));
	return EXIT_OK;
}

static int run_import(const struct invocation *call)
{
	const struct input_request *in = call->request;
	const struct import_files_options *set = call->options;

	if (set->how && in->nwords)
		print_note("files are not imported with --how");
	if (set->how)
		return import_help_print_how(set->how);
	if (in->nwords || in->exports.topologies.len)
		return import_files_run(in, set);
	import_help_list_kinds();
	return EXIT_OK;
}

const struct command import_command = {
	.name = "import",
	.arguments = "[FILE]...",
	.summary = "create a placement file from cluster exports (Kafka, Ceph, ...)",
	.examples = "  faultline import --how kafka\n"
				"  faultline import topics.txt brokers.txt -o cluster.yaml\n"
				"  faultline import topics.txt --topology racks.csv | faultline check -\n",
	.about =
		"Creates a placement file from the output of a system's own tools. FILEs can be in any\n"
		"order; their formats are detected from the content, and '-' is standard input. Messages\n"
		"go to standard error. Without FILE, lists the supported formats; --how KIND shows the\n"
		"commands to run.\n\n"
		"Exit status: 0 success; 1 invalid input, or a note or warning with --strict; 2 usage error;\n"
		"3 read or write error.\n",
	.options = import_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.check = validate_import_usage,
	.run = run_import,
};
