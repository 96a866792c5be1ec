/* no_sql - takes the place of `sql`: a page has no SQLite, so `:sql` says so. */

#include "output/sql/sql_report.h"
#include "sql/tables/query.h"

const struct sql_limits sql_limits_on_screen = {.seconds = 1};

struct query *query_new(struct state *s, struct analysis *a)
{
	(void)s, (void)a;
	return NULL;
}
void query_free(struct query *q) { (void)q; }
struct sql *query_sql(struct query *q) { (void)q; return NULL; }
struct sql_query *sql_prepare(struct sql *db, const char *text, struct sql_problem *ret)
{
	(void)db, (void)text;
	sb_add(&ret->message, "a web page can't run SQL; use `faultline sql`");
	return NULL;
}
void sql_query_free(struct sql_query *q) { (void)q; }
void sql_problem_release(struct sql_problem *p) { sb_release(&p->message); }
uint32_t sql_columns(const struct sql_query *q) { (void)q; return 0; }
const char *sql_column_name(const struct sql_query *q, uint32_t i) { (void)q, (void)i; return ""; }
enum sql_end sql_run(struct sql_query *q, const struct sql_limits *limits, sql_row *row,
                     void *context, struct sql_result *ret, struct sql_problem *ret_problem)
{
	(void)q, (void)limits, (void)row, (void)context, (void)ret, (void)ret_problem;
	return SQL_WRONG;
}
void sb_add_sql_value(struct strbuf *sb, const struct sql_value *v)
{
	(void)sb, (void)v;
}
