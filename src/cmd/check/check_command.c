/* check_command - `faultline check`, to check placements against their requirements */
#include <string.h>

#include "cli/command.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "input/settings/repository_settings.h"
#include "io/environment.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "output/check/check_report.h"
#include "pipeline/check_files.h"

#define MAX_MEGABYTES (SIZE_MAX / CHECK_MEGABYTE < 1000000 ? SIZE_MAX / CHECK_MEGABYTE : 1000000)

#define OWN_OPTIONS struct check_options

static const struct option_row check_option_rows[] = {
	OPTION_ROW('f', "format", OPTION_OUTPUT, outputs, .choices = findings_format_names,
               .argument = "FORMAT",
               .help = "output format; repeat with =FILE for additional reports"),
	OPTION_ROW(0, "fail-on", OPTION_CHOICE, fail_on, .choices = fail_words,
               .help = "lowest severity that fails (default: warning)"),
	OPTION_ROW(
		0, "select", OPTION_TEXT, select, .argument = "CODES",
		.help =
			"report only these codes or code prefixes: FL2,FL301 (file errors are always reported)"),
	OPTION_ROW(0, "ignore", OPTION_TEXT, ignore, .argument = "CODES",
               .help = "don't report these codes"),
	SHARED_ROW(0, "suppressed", OPTION_FLAG, output.suppressed,
               .help = "include suppressed findings in SARIF (GitHub shows them as open alerts)"),
	OPTION_ROW(
		0, "new-only", OPTION_TEXT, new_only, .argument = "REV",
		.help =
			"report only findings that are new or worse since this git revision: HEAD, origin/main"),
	OPTION_ROW(0, "baseline", OPTION_TEXT, baseline, .argument = "FILE",
               .help = "accept the findings in this file (default: 'baseline' in .faultline.yaml)"),
	OPTION_ROW(0, "write-baseline", OPTION_TEXT, write_baseline, .argument = "FILE",
               .help = "record the findings of these inputs in a baseline"),
	OPTION_ROW(0, "tighten-baseline", OPTION_FLAG, tighten_baseline,
               .help = "drop or tighten entries of the baseline, and accept nothing new"),
	OPTION_ROW(0, "if-ours", OPTION_FLAG, if_ours,
               .help = "skip files without a 'faultline' key, for hooks that pass every YAML file"),
	SHARED_ROW(0, "no-settings", OPTION_FLAG, input.no_settings, .help = "ignore .faultline.yaml"),
	OPTION_ROW(0, "show-settings", OPTION_FLAG, show_settings,
               .help = "show the effective settings and where they come from, then exit"),
	TOPOLOGY_ROW,
	NODES_ROW,
	OPTION_ROW(
		0, "kubernetes", OPTION_FLAG, kubernetes,
		.help = "also check Kubernetes manifests, and build overlays if Kustomize is installed"),
	OPTION_ROW(0, "kustomize", OPTION_FLAG, kustomize,
               .help = "run Kustomize on the overlays, and check what it builds"),
	OPTION_ROW('t', "tolerance", OPTION_FLAG, tolerance,
               .help = "show the failure tolerance of each service"),
	OPTION_ROW(0, "record", OPTION_FLAG, record,
               .help = "record the results for 'faultline trend'"),
	JOURNAL_ROW(journal),
	OPTION_ROW(0, "rules-time", OPTION_TIME, rules_time, .argument = "TIME", .least = 1,
               .help = "CPU time limit for all custom rules of a file (default: 5s)"),
	OPTION_ROW(0, "rules-memory", OPTION_NUMBER, rules_memory, .argument = "MB", .least = 1,
               .most = MAX_MEGABYTES,
               .help = "memory limit for all custom rules of a file (default: 256)"),
	SHARED_ROW('q', "quiet", OPTION_FLAG, output.quiet, .help = "print only findings"),
	COMMON_ROWS(USES_ALL),
	OPTIONS_END,
};

/* Checks that --new-only can be combined with the other options. */
static int check_new_only(const struct input_request *in, const struct check_options *set)
{
	const char *revision = set->new_only;

	if (!revision)
		return EXIT_OK;
	if (!*revision || *revision == '-')
		return report_usage_error("'%s' is not a git revision", revision);
	if (set->kustomize)
		return report_usage_error(
			"--new-only can't be combined with --kustomize; to accept today's "
			"findings, use --write-baseline FILE");
	if (in->input.after || set->record)
		return report_usage_error("--new-only can't be combined with --%s",
		                          in->input.after ? "after" : "record");
	for (size_t i = 0; i < in->nwords; i++)
		if (!strcmp(in->words[i], "-"))
			return report_usage_error(
				"--new-only needs files in git, not standard input; to accept "
				"today's findings, use --write-baseline FILE");
	return EXIT_OK;
}

static int check_baseline_options(const struct input_request *in, const struct check_options *set)
{
	const char *file = set->write_baseline ? set->write_baseline : set->baseline;

	if (file && (!*file || !strcmp(file, "-")))
		return report_usage_error("a baseline must be a file, such as .faultline-baseline.yaml");
	if (set->write_baseline && set->new_only)
		return report_usage_error("--write-baseline can't be combined with --new-only");
	if (set->tighten_baseline && (set->write_baseline || set->new_only || in->input.after))
		return report_usage_error(
			"--tighten-baseline can't be combined with --write-baseline, --new-only or --after");
	return EXIT_OK;
}

static int validate_check_usage(const struct invocation *call)
{
	const struct input_request *in = call->request;
	const struct check_options *set = call->options;

	/* a hook gets no files if a commit only deletes some, or changes exports */
	if (!in->nwords && !set->show_settings && !set->if_ours && !hook_is_pre_commit())
		return report_usage_error(
			"no input files; name files or directories, or '-' for standard input");
	if (set->record && in->input.after)
		return report_usage_error("--record can't be combined with --after");
	const int status = check_new_only(in, set);
	return status == EXIT_OK ? check_baseline_options(in, set) : status;
}

/* Returns the value of an option for struct shown_option. */
static const char *shown_value(const struct option_row *row, const void *field, struct arena *a)
{
	struct strbuf words = {0};

	switch (row->kind) {
	case OPTION_FLAG:
		return *(const bool *)field ? "yes" : "no";
	case OPTION_CHOICE:
		return row->choices[*(const int *)field - row->first];
	case OPTION_TEXT:
		return *(const char *const *)field;
	case OPTION_TIME:
		return ((const struct time_option *)field)->text;
	case OPTION_SHARE:
		return ((const struct share_option *)field)->text;
	case OPTION_LIST:
		VEC_EACH(word, (const word_list *)field)
			sb_addf(&words, "%s%s", words.len ? " " : "", *word);
		return ((const word_list *)field)->len ? sb_to_arena(&words, a) : NULL;
	default:
		return NULL;
	}
}

static int run_check(const struct invocation *call)
{
	struct check_options *set = call->options;
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) shown_options shown = {0};

	for (const struct option_row *row = check_option_rows; row->name && set->show_settings; row++) {
		const char *value = shown_value(row, option_field(call, row), &arena);

		vec_push(&shown, (struct shown_option){row->name, value, option_source(call, row->name)});
	}
	set->has_fail_on |= option_source(call, "fail-on") != SOURCE_NONE;
	if (!set->has_fail_on)
		set->fail_on = DEFAULT_FAIL_ON;
	return check_files_run(call->request, set, &shown);
}

const struct command check_command = {
	.name = "check",
	.arguments = "[FILE|DIR|-]...",
	.summary = "check placements against their requirements (CI, hooks, editors)",
	.examples = "  faultline check cluster.yaml\n"
				"  faultline check deploy/ --format sarif=findings.sarif\n",
	.about =
		"Checks every service against the requirements set in its file. Each finding has its\n"
		"line, its reason and a fix. If a hook has refused your commit:\n\n"
		"  faultline check FILE      shows the findings in full\n"
		"  faultline suggest FILE    plans their fixes\n"
		"  faultline explain FL201   explains a code\n\n"
		"To accept a finding, put '# faultline:ignore FL201 -- REASON' on its line.\n\n"
		"Exit status: 0 passed; 1 an error or a warning, such as a requirement that is missed\n"
		"or in doubt; 2 usage error; 3 read or write error; 4 stopped by --budget or Ctrl-C.\n\n"
		"A FILE is a placement, an export or a Kubernetes manifest; '-' is standard input.\n"
		"Directories are searched for *.yaml and *.yml files, without hidden ones or linked\n"
		"directories. A file found there or passed by pre-commit is skipped if it has no 'faultline'\n"
		"key. A hook, or --if-ours, also checks the files that include the ones you pass.\n"
		"Any other run fails if it finds nothing to check.\n\n"
		"--kubernetes adds manifests, and what your overlays build if Kustomize is installed.\n"
		"With --kustomize, a failed build is an error. Overlays that use a URL, a plugin or\n"
		"Helm are never built.\n",
	.options = check_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.traits.checks_room = true,
	.variable = CHECK_VARIABLE,
	.check = validate_check_usage,
	.run = run_check,
};
