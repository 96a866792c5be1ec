/* diff_command - `faultline diff`, to compare two placements: does the change make things worse? */
#include <string.h>

#include "cli/command.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "cmd/diff/diff_files.h"
#include "diff/diff.h"
#include "io/environment.h"
#include "io/error_messages.h"
#include "io/exit_status.h"

static const char *const diff_formats[] = {"text", "json", "markdown", NULL};
static const char *const change_words[] = {"worse", "any", "never", NULL};

#define OWN_OPTIONS struct diff_options

static const struct option_row diff_option_rows[] = {
	OPTION_ROW('g', "git", OPTION_TEXT, revision, .argument = "REV",
               .help = "compare files with their version at this git revision: HEAD, origin/main"),
	NODES_ROW,
	OPTION_ROW('f', "format", OPTION_CHOICE, format, .choices = diff_formats,
               .help = "output format"),
	OPTION_ROW(0, "fail-on", OPTION_CHOICE, fail_on, .choices = change_words, .first = 1,
               .help = "changes that cause exit status 1"),
	COMMON_ROWS(USES_ALL),
	OPTIONS_END,
};

static int validate_diff_usage(const struct invocation *call)
{
	const struct input_request *in = call->request;
	const struct diff_options *set = call->options;
	const char *revision = set->revision;

	if (revision && *revision == '-')
		return report_usage_error("'%s' is not a git revision", revision);
	if (revision && !in->nwords && !hook_is_pre_commit())
		return report_usage_error("no files to compare with %s", revision);
	if (revision || diff_files_is_driver(in, set))
		return EXIT_OK;
	if (in->nwords != DIFF_SIDES)
		return report_usage_error("diff needs two files, or --git REV and one file");
	if (!strcmp(in->words[0], "-") && !strcmp(in->words[1], "-"))
		return report_usage_error("only one of the files can be standard input");
	return EXIT_OK;
}

static int run_diff(const struct invocation *call)
{
	return diff_files_run(call->request, call->options);
}

const struct command diff_command = {
	.name = "diff",
	.arguments = "OLD NEW",
	.summary = "compare two placements: does the change make things worse?",
	.examples = "  faultline diff old.yaml new.yaml\n"
				"  faultline diff --git origin/main cluster.yaml\n",
	.about =
		"Compares two placement files. With --git REV, compares the files or directories that\n"
		"you name with their versions at that git revision, and any placement in the repository\n"
		"that includes or refers to one of those files. Reports changes in failure tolerance,\n"
		"findings, impact of single failures, replica placement, requirements and system\n"
		"parameters. Renamed domains and levels are recognized by their contents.\n\n"
		"Both versions are tried with failures, partitions, the roles that a product may choose,\n"
		"a quick restart, and only backups being left. If a file doesn't load at REV, a recent\n"
		"ancestor that does is used. In a hook, a merge is compared with each parent.\n\n"
		"With --git and without nodes, only those Kubernetes workloads are compared that vote,\n"
		"hold data or have 'survive'. Newly excluding a file drops its requirements.\n\n"
		"As a git diff driver: GIT_EXTERNAL_DIFF='faultline diff' git diff cluster.yaml\n\n"
		"Exit status: 0 not worse; 1 worse (see --fail-on) or an invalid file; 2 usage error;\n"
		"3 read error; 4 stopped by --budget or Ctrl-C. As a git diff driver it is 0 even if\n"
		"the new version is worse, unless --fail-on is given.\n",
	.options = diff_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.check = validate_diff_usage,
	.run = run_diff,
};
