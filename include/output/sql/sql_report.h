/*
 * sql_report - results of SQL queries as a table, CSV or JSON, and the list of tables.
 *
 * The first rows determine the column widths of a table. Text is cleaned, except in JSON, which
 * escapes it.
 */
#ifndef OUTPUT_SQL_SQL_REPORT_H
#define OUTPUT_SQL_SQL_REPORT_H

#include <stdio.h>

#include "sql/sql.h"

enum rows_format { ROWS_TABLE, ROWS_CSV, ROWS_JSON };

/*
 * Runs a query and prints its rows, also those before an error. `file` is the name that JSON
 * reports. The result, `limits`, `ret` and `ret_problem` are as in sql_run().
 */
enum sql_end sql_print_rows(FILE *out, enum rows_format format, const char *file,
                            const struct sql_limits *limits, struct sql_query *query,
                            struct sql_result *ret, struct sql_problem *ret_problem);

/* Adds a value as tables show it: clean, and "-" for NULL. */
void sb_add_sql_value(struct strbuf *sb, const struct sql_value *v);

/*
 * Adds an error such as "no such column: nam", the line of the query, and a caret below the
 * position. The text is clean. `text` is the query. If p->at is beyond its end, adds only the
 * message.
 */
void sb_add_sql_problem(struct strbuf *sb, const char *text, const struct sql_problem *p);

/* Lists the tables with their columns, types and descriptions, as JSON or else as text. */
void sql_print_tables(FILE *out, enum rows_format format, const struct sql_relation *relations,
                      size_t n);

#endif
