/*
 * user_query - runs the query of `faultline sql` in a child process
 *
 * The rest of `sql` prints nothing. This directory uses it for commands, and turns its errors into
 * messages and exit statuses: for a query with struct sql_options, and for the journal
 * (open_journal.h). A query has its own process, so it can be ended at its time or memory limit.
 */
#ifndef INPUT_SQL_USER_QUERY_H
#define INPUT_SQL_USER_QUERY_H

#include "input/command_input.h"
#include "io/option_values.h"

struct sql_options {
	int format;              /* enum rows_format */
	uint64_t rows;           /* maximum number of rows, or 0 for the default */
	struct time_option time; /* limit for the query's CPU time */
	bool tables;             /* list the tables instead of running a query */
};

/*
 * Runs the query in `s->words` on the state of `s`, and prints its rows. Returns an exit status.
 * With `tables`, it lists the tables instead.
 */
int user_query_run(const struct sql_options *set, struct command_input *s);

#endif
