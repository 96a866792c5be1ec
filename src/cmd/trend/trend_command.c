/* trend_command - `faultline trend`, to show how findings and tolerance changed over time */
#include "base/path.h"
#include "base/timestamp.h"
#include "cli/command.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "cmd/trend/trend_report.h"
#include "input/sql/open_journal.h"
#include "io/error_messages.h"
#include "io/long_task.h"
#include "io/text_output.h"

struct trend_options {
	const char *since, *journal;
};
#define OWN_OPTIONS struct trend_options

static const struct option_row trend_option_rows[] = {
	SHARED_ROW('f', "format", OPTION_CHOICE, output.format, .choices = table_format_words,
               .help = "output format"),
	OPTION_ROW(0, "since", OPTION_TEXT, since, .argument = "WHEN",
               .help = "only since this date (2026-11-24) or age (7d)"),
	JOURNAL_ROW(journal),
	COMMON_ROWS(USES_VERBOSE | USES_COLOR),
	OPTIONS_END,
};

static int print_checks(const struct input_request *in, const char *file, const check_list *checks)
{
	if (!trend_print(result_output(), (enum format)in->output.format, file, checks,
	                 look_of_text(&in->output))) {
		print_note("the journal has too many tolerances of it to be shown: '--since' takes some of "
		           "its checks");
		return EXIT_IO;
	}
	return EXIT_OK;
}

static int read_and_print(const struct input_request *in, struct journal *j, int64_t since)
{
	const char *file = in->words[0];
	CLEANUP(free_pointer) char *path = path_real(file);
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(check_list_release) check_list checks = {0};
	struct long_task task;

	long_task_begin(&task, 0, "reading the journal");
	bool known = journal_error(j) == JOURNAL_MISSING ||
	             journal_checks(j, path, file, since, &arena, &checks);
	long_task_end(&task, EXIT_OK);
	return known ? print_checks(in, file, &checks) : journal_report_error(j);
}

static int run_trend(const struct invocation *call)
{
	const struct input_request *in = call->request;
	const struct trend_options *set = call->options;
	int64_t since = 0;
	int status;

	if (in->nwords != 1)
		return report_usage_error("name one file that was checked with 'faultline check --record'");
	if (set->since && !timestamp_parse(set->since, &since))
		return report_usage_error("--since is a day (2026-11-24) or an age (90d), not '%s'",
		                          set->since);
	struct journal *j = journal_open_required(set->journal, JOURNAL_READ, &status);
	if (j)
		status = read_and_print(in, j, since);
	journal_close(j);
	return status;
}

const struct command trend_command = {
	.name = "trend",
	.topic = TOPIC_ANALYSIS,
	.arguments = "FILE",
	.summary = "show how findings and tolerance changed over time",
	.examples = "  faultline trend cluster.yaml --since 90d\n",
	.about =
		"Shows how long the placement has met its survival requirements, plots findings and\n"
		"failure tolerance over time, and lists each change with its commit. Uses the results\n"
		"recorded by 'check --record'. CSV and JSON contain all values.\n",
	.options = trend_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.run = run_trend,
};
