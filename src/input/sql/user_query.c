/* user_query - runs the query of `faultline sql` in a child process */
#include "input/sql/user_query.h"

#include <signal.h>
#include <stdio.h>

#include "base/sandbox.h"
#include "input/command_input.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/long_task.h"
#include "io/text_output.h"
#include "loader/rewrite/rewrite.h"
#include "output/sql/sql_report.h"
#include "sql/tables/query.h"

#define GRACE 0.5 /* extra seconds for the query to stop by itself with a better message */

/*
 * Prints an error of the query. If `out` isn't standard output, it is written there, after the
 * rows.
 */
static int report_query_error(FILE *out, const char *text, const struct sql_problem *p,
                              enum sql_end end)
{
	static const char *const advice[] = {
		[SQL_ANSWERED] = "", [SQL_WRONG] = "\n'--tables' lists the tables and their columns",
		[SQL_FAILED] = "", [SQL_STOPPED] = ": canceled",
	};
	CLEANUP(sb_release) struct strbuf sb = {0};

	sb_add_sql_problem(&sb, text, p);
	fprintf(out == result_output() ? error_output() : out, "faultline %s: %s%s\n", current_command,
	        sb_text(&sb), advice[end]);
	return end == SQL_STOPPED ? EXIT_STOPPED : EXIT_USAGE;
}

static int print_rows(FILE *out, const struct sql_options *set, const char *file,
                      const struct sql_limits *limits, struct sql_query *q, const char *text)
{
	CLEANUP(sql_problem_release) struct sql_problem problem = {0};
	struct sql_result found;
	int status = EXIT_OK;

	enum sql_end end = sql_print_rows(out, (enum rows_format)set->format, file, limits, q, &found,
	                                  &problem);
	if (end != SQL_ANSWERED)
		status = report_query_error(out, text, &problem, end);
	else if (found.more)
		fprintf(out == result_output() ? error_output() : out,
		        "faultline: output truncated to %llu rows; use '--rows N' for more\n",
		        (unsigned long long)found.rows);
	return status;
}

struct query_run {
	const struct sql_options *set;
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
		status = print_rows(out, a->set, a->subject->source.name, &a->limits, q, text);
	else
		status = report_query_error(out, text, &problem, SQL_WRONG);
	sql_query_free(q);
	query_free(query);
	return output_finish(status);
}

/* Returns the exit status if the child process was killed. */
static int report_killed_query(const struct sandbox_end *end)
{
	if (end->how == SANDBOX_KILLED || end->how == SANDBOX_CRASHED) {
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

int user_query_run(const struct sql_options *set, struct command_input *s)
{
	struct query_run a = {.set = set, .subject = s, .limits = sql_limits_by_hand};

	if (set->rows)
		a.limits.rows = set->rows;
	if (set->time.text)
		a.limits.seconds = duration_seconds(set->time.value);
	if (!set->tables)
		return run_query_in_child(&a);
	struct query *query = query_of_input(s);
	size_t n;
	const struct sql_relation *relations = query_relations(query, &n);
	sql_print_tables(s->out, (enum rows_format)set->format, relations, n);
	query_free(query);
	return EXIT_OK;
}
