/* sql_command - `faultline sql`, to query a placement in SQL */
#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "base/sandbox.h"
#include "cli/command_input_p.h"
#include "cli/command_p.h"
#include "cli/file_arguments_p.h"
#include "cli/options_p.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/long_task.h"
#include "io/text_output.h"
#include "loader/rewrite/rewrite.h"
#include "output/format.h"
#include "output/sql/sql_report.h"
#include "sql/tables/query.h"

#define MAX_ROWS 1000000000u
#define GRACE 0.5 /* extra seconds for the query to stop by itself with a better message */

/* by enum rows_format, and then the earlier name of the first */
static const char *const rows_words[] = {"text", "csv", "json", "table", NULL};

static const struct option_row sql_options[] = {
	OPTION_ROW('f', "format", OPTION_CHOICE, rows_format, .choices = rows_words, .old_choices = 1,
               .help = "output format"),
	OPTION_ROW('r', "rows", OPTION_NUMBER, rows, .argument = "N", .least = 1, .most = MAX_ROWS,
               .help = "maximum number of rows (default: 1000000)"),
	OPTION_ROW('t', "tables", OPTION_FLAG, tables, .help = "list the tables and their columns"),
	TOPOLOGY_ROW,
	COMMON_ROWS(USES_ALL & ~USES_VERBOSE),
	OPTIONS_END,
};

/* ---- running a query ---- */

/*
 * Prints an error of the query. If `out` isn't standard output, it is written there, after the
 * rows.
 */
static int report_query_error(FILE *out, const struct invocation *in, const char *text,
                              const struct sql_problem *p, enum sql_end end)
{
	static const char *const advice[] = {
		[SQL_ANSWERED] = "", [SQL_WRONG] = "\n'--tables' lists the tables and their columns",
		[SQL_FAILED] = "", [SQL_STOPPED] = ": canceled",
	};
	CLEANUP(sb_release) struct strbuf sb = {0};

	sb_add_sql_problem(&sb, text, p);
	fprintf(out == result_output() ? error_output() : out, "faultline %s: %s%s\n",
	        in->command->name, sb_text(&sb), advice[end]);
	return end == SQL_STOPPED ? EXIT_STOPPED : EXIT_USAGE;
}

static int print_rows(FILE *out, const struct invocation *in, const char *file,
                      const struct sql_limits *limits, struct sql_query *q, const char *text)
{
	CLEANUP(sql_problem_release) struct sql_problem problem = {0};
	struct sql_result found;
	int status = EXIT_OK;

	enum sql_end end = sql_print_rows(out, (enum rows_format)in->set.rows_format, file, limits, q,
	                                  &found, &problem);
	if (end != SQL_ANSWERED)
		status = report_query_error(out, in, text, &problem, end);
	else if (found.more)
		fprintf(out == result_output() ? error_output() : out,
		        "faultline: output truncated to %llu rows; use '--rows N' for more\n",
		        (unsigned long long)found.rows);
	return status;
}

struct query_run {
	const struct invocation *in;
	const struct command_input *subject;
	struct sql_limits limits;
};

static struct query *query_of_input(const struct command_input *s)
{
	struct query *query = query_new(s->state, NULL);

	query_set_text(query, rewrite_text_of_model(&s->source));
	return query;
}

/*
 * Runs the query in a child process. It prints the result itself, unless the parent has to remove a
 * progress line first.
 */
static int run_query(void *context, FILE *out)
{
	struct query_run *a = context;
	const char *text = *a->subject->words;
	CLEANUP(sql_problem_release) struct sql_problem problem = {0};
	struct query *query = query_of_input(a->subject);
	struct sql_query *q = sql_prepare(query_sql(query), text, &problem);
	int status;

	if (a->subject->out == result_output())
		out = result_output();
	interrupts_catch();
	a->limits.interrupted = interrupt_was_caught;
	if (q)
		status = print_rows(out, a->in, a->subject->source.name, &a->limits, q, text);
	else
		status = report_query_error(out, a->in, text, &problem, SQL_WRONG);
	sql_query_free(q);
	query_free(query);
	return output_finish(status);
}

/* Returns the exit status if the child process was killed. */
static int report_killed_query(const struct sandbox_end *end)
{
	if (end->how == SANDBOX_CRASHED) {
		signal(end->signal, SIG_DFL);
		raise(end->signal); /* end in the same way, for example by SIGPIPE */
		return EXIT_IO;
	}
	report_argument_error("%s: it was ended", end->how == SANDBOX_LATE ? "time limit exceeded" :
	                      "memory limit exceeded");
	return EXIT_STOPPED;
}

static int run_query_in_child(struct query_run *a)
{
	struct sandbox_limits limits = {a->limits.seconds + GRACE, a->limits.bytes};
	CLEANUP(sb_release) struct strbuf answer = {0};
	const char *why;

	fflush(stdout);
	work_set_progress(&a->subject->task->work_limit, "asking", 0, 0);
	long_task_catch_interrupts(a->subject->task);
	struct sandboxed_child *c = sandbox_start(&limits, run_query, a, &why);
	if (!c) {
		report_argument_error("can't start a process for the query: %s", why);
		return EXIT_IO;
	}
	while (sandbox_read(c, -1, &answer))
		continue;
	fwrite(sb_text(&answer), 1, answer.len, a->subject->out);
	struct sandbox_end end = sandbox_finish(c);
	return end.how == SANDBOX_DONE ? end.status : report_killed_query(&end);
}

/* ---- the command ---- */

static int check(struct invocation *in)
{
	size_t nfiles = count_files(in);

	if (!strcmp(rows_words[in->set.rows_format], "table"))
		in->set.rows_format = ROWS_TABLE;
	/* the query's own process watches the time */
	in->set.sql_time = in->set.budget;
	in->set.budget = (struct time_option){0};
	/* for errors in the file */
	in->set.format = in->set.rows_format == ROWS_JSON ? FORMAT_JSON : FORMAT_TEXT;
	if (in->set.tables && in->nwords == nfiles)
		return EXIT_OK;
	if (!in->nwords)
		return report_usage_error("no input file; name one, or use '-' for standard input");
	if (in->nwords == nfiles)
		return report_usage_error("missing query; pass one quoted SELECT statement");
	if (in->nwords > nfiles + 1 || in->set.tables)
		return report_usage_error("%s", in->set.tables ? "--tables can't be combined with a query" :
		                          "too many arguments; quote the SELECT statement");
	return EXIT_OK;
}

static int answer(const struct invocation *in, struct command_input *s)
{
	struct query_run a = {.in = in, .subject = s, .limits = sql_limits_by_hand};

	if (in->set.rows)
		a.limits.rows = in->set.rows;
	if (in->set.sql_time.text)
		a.limits.seconds = duration_seconds(in->set.sql_time.value);
	if (!in->set.tables)
		return run_query_in_child(&a);
	struct query *query = query_of_input(s);
	size_t n;
	const struct sql_relation *relations = query_relations(query, &n);
	sql_print_tables(s->out, (enum rows_format)in->set.rows_format, relations, n);
	query_free(query);
	return EXIT_OK;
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
		"The table 'findings' has the results of the built-in rules with everything up, before\n"
		"ignore comments and settings apply. It lacks findings of custom rules and of imports.\n"
		"With 'replication_factor', 'replicas' has a row for each machine, not for each copy.\n\n"
		"--budget limits the CPU time of the query (default: 1m).\n"
		"A query can use about 1.5 GB of memory, and a value 1 MB. In CSV, text that a spreadsheet\n"
		"would run as a formula starts with a single quote.\n\n"
		"Exit status: 0 success; 1 invalid file; 2 usage error or failed query; 3 read or write\n"
		"error; 4 time or memory limit exceeded.\n",
	.options = sql_options,
	.needs = NEEDS_STATE,
	.more_words = true,
	.check = check,
	.answer = answer,
};
