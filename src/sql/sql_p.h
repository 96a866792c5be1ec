/* sql - the database of queries with its tables, and the limits of the running query */
#ifndef SQL_SQL_P_H
#define SQL_SQL_P_H

#include <sqlite3.h>

#include "sql/sql.h"

#define MAX_ARGUMENTS 50   /* per function call */

struct sql_table {
	const struct sql_relation *relation;
	void *context;
	struct sql *db;
};

struct sql {
	sqlite3 *db;
	VEC(struct sql_table *) tables;
	/* the first thing that the authorizer refused in the query being prepared, as a sentence */
	struct strbuf refused;
	sqlite3 *plain_db; /* connection with SQLite's original printf; NULL until it is needed */
	sqlite3_stmt *formats[MAX_ARGUMENTS + 1]; /* statements that call it, by number of arguments */
	/* a table is being declared; the authorizer must then allow changes of SQLite's schema */
	bool declaring;
	bool may_sort;         /* the query being prepared may depend on the order of rows */
	/* The rest is about the running query. */
	const struct sql_limits *limits;
	uint64_t steps;
	double last_check;         /* last check of the clock */
	double deadline;       /* in CPU time of the process; 0: none */
	const char *stop_reason;   /* why the query was stopped, or NULL */
};

#define MAX_LENGTH 1000000 /* default limit for the bytes of a value */

/* instructions between checks; a single one can take milliseconds with long texts */
#define WATCH_EVERY 100

/* ---- sql_limits.c ---- */

/* SQLite's progress handler for a struct sql. Returns 1 and sets `stop_reason` at a limit. */
int check_limits(void *context);

/* ---- sql_printf.c ---- */

/* Replaces printf() and format() of SQL. The user data of the function is a struct sql. */
void bounded_printf(sqlite3_context *out, int n, sqlite3_value **arguments);

/* ---- sql_guard.c ---- */

/* Authorizer callback: SQLite calls it for each operation in a query. */
int sql_authorize(void *context, int action, const char *a, const char *b,
                  const char *database, const char *trigger);

#endif
