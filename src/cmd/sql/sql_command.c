/* sql_command - `faultline sql`, to query a placement in SQL */

#include "cli/command.h"
#include "cli/options.h"
#include "cli/shared_options.h"
#include "input/command_input.h"
#include "input/file_arguments.h"
#include "input/sql/user_query.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "output/format.h"
#include "output/sql/sql_report.h"

#define MAX_ROWS 1000000000u

/* by enum rows_format */
static const char *const rows_words[] = {"text", "csv", "json", NULL};

#define OWN_OPTIONS struct sql_options

static const struct option_row sql_option_rows[] = {
	OPTION_ROW('f', "format", OPTION_CHOICE, format, .choices = rows_words,
               .help = "output format"),
	OPTION_ROW('r', "rows", OPTION_NUMBER, rows, .argument = "N", .least = 1, .most = MAX_ROWS,
               .help = "maximum number of rows (default: 1000000)"),
	OPTION_ROW('t', "tables", OPTION_FLAG, tables, .help = "list the tables and their columns"),
	TOPOLOGY_ROW,
	COMMON_ROWS(USES_ALL & ~USES_VERBOSE),
	OPTIONS_END,
};

static int validate_sql_usage(const struct invocation *call)
{
	struct input_request *in = call->request;
	struct sql_options *set = call->options;
	size_t nfiles = arguments_count_files(in);

	/* the query's own process watches the time */
	set->time = in->budget;
	in->budget = (struct time_option){0};
	/* for errors in the file */
	in->output.format = set->format == ROWS_JSON ? FORMAT_JSON : FORMAT_TEXT;
	if (set->tables && in->nwords == nfiles)
		return EXIT_OK;
	if (!in->nwords)
		return report_usage_error("no input file; name one, or use '-' for standard input");
	if (in->nwords == nfiles)
		return report_usage_error("missing query; pass one quoted SELECT statement");
	if (in->nwords > nfiles + 1 || set->tables)
		return report_usage_error("%s", set->tables ?
		                                    "--tables can't be combined with a query" :
		                                    "too many arguments; quote the SELECT statement");
	return EXIT_OK;
}

static int answer_sql(const struct input_request *in, const void *options, struct command_input *s)
{
	const struct sql_options *set = options;

	(void)in;
	return user_query_run(set, s);
}

const struct command sql_command = {
	.name = "sql",
	.topic = TOPIC_ANALYSIS,
	.arguments = "FILE... \"SELECT ...\"",
	.summary = "query a placement in SQL",
	.examples =
		"  faultline sql cluster.yaml \"SELECT name, why FROM shards\" --after \"kill us-1\"\n"
		"  faultline sql cluster.yaml \"SELECT d.path, v.lost FROM domains d,\n"
		"      verdict('kill ' || d.word) v WHERE d.level = 'rack' ORDER BY v.lost DESC\"\n",
	.about =
		"Runs one SELECT statement on the file's domains, services, shards and replicas, their\n"
		"current state, most findings of 'check' and the results of what-if actions. --tables\n"
		"lists the tables. Queries can't modify anything or read other files. FILE can be '-' for\n"
		"standard input.\n\n"
		"The table 'findings' has the results of the built-in rules with everything up. It\n"
		"includes findings that 'faultline:ignore' comments or your settings would suppress. It\n"
		"lacks findings of custom rules and of imports. With 'replication_factor', 'replicas'\n"
		"has a row for each machine, not for each copy.\n\n"
		"--budget limits the CPU time of the query (default: 1m). A query can use about 1.5 GB\n"
		"of memory, and a single value can be up to 1 MB. In CSV, text that a spreadsheet would\n"
		"run as a formula starts with a single quote.\n\n"
		"Exit status: 0 success; 1 invalid file; 2 usage error or failed query; 3 read or write\n"
		"error; 4 time or memory limit exceeded.\n",
	.options = sql_option_rows,
	.options_size = sizeof(OWN_OPTIONS),
	.traits.needs = NEEDS_STATE,
	.traits.more_words = true,
	.check = validate_sql_usage,
	.answer = answer_sql,
};
