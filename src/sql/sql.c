/* sql - creates databases in memory, and prepares and runs queries */
#include "sql/sql.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/ascii.h"
#include "sql/db_p.h"
#include "sql/sql_p.h"

/* ---- the database ---- */

static void configure(sqlite3 *db)
{
	static const int off[] = {
		SQLITE_DBCONFIG_ENABLE_LOAD_EXTENSION, SQLITE_DBCONFIG_ENABLE_TRIGGER,
		SQLITE_DBCONFIG_ENABLE_VIEW, SQLITE_DBCONFIG_TRUSTED_SCHEMA, SQLITE_DBCONFIG_DQS_DDL,
		SQLITE_DBCONFIG_DQS_DML, SQLITE_DBCONFIG_WRITABLE_SCHEMA,
		SQLITE_DBCONFIG_ENABLE_FTS3_TOKENIZER,
	};
	static const struct { int what, most; } limits[] = {
		{SQLITE_LIMIT_LENGTH, MAX_LENGTH},
		{SQLITE_LIMIT_SQL_LENGTH, 100000},
		{SQLITE_LIMIT_COLUMN, 500},           /* enough for more than 100 levels */
		{SQLITE_LIMIT_EXPR_DEPTH, 100},
		{SQLITE_LIMIT_COMPOUND_SELECT, 50},
		{SQLITE_LIMIT_VDBE_OP, 100000},
		{SQLITE_LIMIT_FUNCTION_ARG, MAX_ARGUMENTS},
		{SQLITE_LIMIT_ATTACHED, 0},
		{SQLITE_LIMIT_LIKE_PATTERN_LENGTH, 100}, /* the time for matching grows with it */
		{SQLITE_LIMIT_VARIABLE_NUMBER, 0},
		{SQLITE_LIMIT_TRIGGER_DEPTH, 1},
		{SQLITE_LIMIT_WORKER_THREADS, 0},
	};

	for (size_t i = 0; i < COUNT_OF(off); i++)
		sqlite3_db_config(db, off[i], 0, NULL);
	sqlite3_db_config(db, SQLITE_DBCONFIG_DEFENSIVE, 1, NULL);
	/* Temporary data stays in memory, where the limit applies, and is never written to disk. */
	sqlite3_exec(db, "PRAGMA temp_store = MEMORY; PRAGMA query_only = ON", NULL, NULL, NULL);
	/* Declares the built-in tables that are allowed. The authorizer refuses declarations later. */
	sqlite3_exec(db, "SELECT 1 FROM json_each('[]'), json_tree('[]')", NULL, NULL, NULL);
	for (size_t i = 0; i < COUNT_OF(limits); i++)
		sqlite3_limit(db, limits[i].what, limits[i].most);
}

struct sql *sql_new(void)
{
	struct sql *db = xcalloc(1, sizeof(*db));

	db_begin();
	if (sqlite3_open_v2(":memory:", &db->db, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, NULL) !=
	    SQLITE_OK)
		out_of_memory(0); /* the only possible error */
	configure(db->db);
	/* the duration of these functions depends on a number in their arguments */
	static const char *const names[] = {"printf", "format"};
	int flags = SQLITE_UTF8 | SQLITE_DETERMINISTIC | SQLITE_INNOCUOUS;

	for (size_t i = 0; i < COUNT_OF(names); i++)
		sqlite3_create_function(db->db, names[i], -1, flags, db, bounded_printf, NULL, NULL);
	sqlite3_set_authorizer(db->db, sql_authorize, db);
	return db;
}

void sql_free(struct sql *db)
{
	if (!db)
		return;
	for (size_t i = 0; i < COUNT_OF(db->formats); i++)
		sqlite3_finalize(db->formats[i]);
	sqlite3_close(db->plain_db);
	sqlite3_close(db->db);
	for (size_t i = 0; i < db->tables.len; i++)
		free(db->tables.at[i]);
	vec_free(&db->tables);
	sb_release(&db->refused);
	free(db);
}

/* ---- error messages ---- */

void sql_problem_release(struct sql_problem *p)
{
	sb_release(&p->message);
}

static size_t error_offset(sqlite3 *db)
{
#if SQLITE_VERSION_NUMBER >= 3038000
	int at = sqlite3_error_offset(db);

	return at < 0 ? SIZE_MAX : (size_t)at;
#else
	(void)db;
	return SIZE_MAX;
#endif
}

static void set_problem(struct sql_problem *p, size_t at, const char *message)
{
	sb_clear(&p->message);
	sb_add(&p->message, message);
	p->at = at;
}

/* ---- queries ---- */

struct sql_query {
	struct sql *db;
	sqlite3_stmt *statement;
	char *text; /* must outlive the statement, which may point into it */
	struct sql_value *row;
};

/* SQLite's heap limit applies to the whole process, so it is restored after each query. */
struct heap { sqlite3_int64 hard, soft; };

static struct heap set_heap_limit(size_t bytes)
{
	struct heap before = {.soft = sqlite3_soft_heap_limit64(-1)};

	before.hard = sqlite3_hard_heap_limit64((sqlite3_int64)bytes);
	return before;
}

static void restore_heap_limit(struct heap before)
{
	sqlite3_hard_heap_limit64(before.hard);
	sqlite3_soft_heap_limit64(before.soft);
}

/* Returns whether a keyword makes SQLite rely on the order of rows. A wrong yes costs a sort. */
static bool may_sort(const char *text)
{
	static const char *const words[] = {"order", "over", "union", "intersect", "except"};
	static const char identifier[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_";

	while (*text) {
		size_t len = strspn(text, identifier);

		for (size_t i = 0; i < COUNT_OF(words); i++)
			if (len == strlen(words[i]) && !ascii_ncasecmp(text, words[i], len))
				return true;
		text += len ? len : 1;
	}
	return false;
}

/* The memory limit also applies while a query is prepared. */
static int prepare(struct sql *db, const char *text, sqlite3_stmt **ret, const char **ret_rest)
{
	struct heap before = set_heap_limit(sql_limits_of_rules.bytes);
	int status;

	sb_clear(&db->refused);
	db->may_sort = may_sort(text);
	status = sqlite3_prepare_v2(db->db, text, -1, ret, ret_rest);
	restore_heap_limit(before);
	return status;
}

/* After the query, only spaces, comments and semicolons are allowed. */
static bool is_last_statement(struct sql *db, const char *text, const char *rest,
                              struct sql_problem *ret)
{
	while (*rest) {
		sqlite3_stmt *more = NULL;
		const char *from = rest;
		int status = prepare(db, from, &more, &rest);
		bool something = more != NULL;

		sqlite3_finalize(more);
		if (status != SQLITE_OK || something) {
			set_problem(ret, (size_t)(from - text), "one query at a time: something follows it");
			return false;
		}
		if (rest == from)
			break;
	}
	return true;
}

static sqlite3_stmt *prepare_one(struct sql *db, const char *text, struct sql_problem *ret)
{
	sqlite3_stmt *statement = NULL;
	const char *rest = text;

	if (prepare(db, text, &statement, &rest) != SQLITE_OK) {
		size_t at = error_offset(db->db);
		const char *why = sqlite3_errmsg(db->db);

		if (!strcmp(why, "no query solution"))
			why = "a table-valued function is asked without its argument";
		set_problem(ret, at, db->refused.len ? sb_text(&db->refused) : why);
	} else if (!statement) {
		set_problem(ret, SIZE_MAX, "there is no query");
	} else if (!sqlite3_column_count(statement) || !sqlite3_stmt_readonly(statement)) {
		set_problem(ret, SIZE_MAX, "a query may only SELECT");
	} else if (sqlite3_bind_parameter_count(statement)) {
		set_problem(ret, SIZE_MAX, "a query can't have parameters");
	} else if (is_last_statement(db, text, rest, ret)) {
		return statement;
	}
	sqlite3_finalize(statement);
	return NULL;
}

struct sql_query *sql_prepare(struct sql *db, const char *text, struct sql_problem *ret)
{
	char *copy = xstrdup(text);
	sqlite3_stmt *statement = prepare_one(db, copy, ret);

	if (!statement) {
		free(copy);
		return NULL;
	}
	struct sql_query *q = xcalloc(1, sizeof(*q));
	*q = (struct sql_query){
		.db = db, .statement = statement, .text = copy,
		.row = xcalloc((size_t)sqlite3_column_count(statement), sizeof(*q->row)),
	};
	return q;
}

void sql_query_free(struct sql_query *q)
{
	if (!q)
		return;
	sqlite3_finalize(q->statement);
	free_all(q->text, q->row, q);
}

uint32_t sql_columns(const struct sql_query *q)
{
	return (uint32_t)sqlite3_column_count(q->statement);
}

const char *sql_column_name(const struct sql_query *q, uint32_t column)
{
	const char *name = sqlite3_column_name(q->statement, (int)column);

	return name ? name : "";
}

static struct sql_value read_value(sqlite3_stmt *s, int i)
{
	int type = sqlite3_column_type(s, i);

	if (type == SQLITE_INTEGER)
		return (struct sql_value){.type = SQL_INT, .number = sqlite3_column_int64(s, i)};
	if (type == SQLITE_FLOAT)
		return (struct sql_value){.type = SQL_REAL, .real = sqlite3_column_double(s, i)};
	if (type == SQLITE_NULL)
		return (struct sql_value){.type = SQL_NULL};
	const char *text = type == SQLITE_TEXT ? (const char *)sqlite3_column_text(s, i) :
	                                         sqlite3_column_blob(s, i);
	return (struct sql_value){.type = type == SQLITE_TEXT ? SQL_TEXT : SQL_BLOB,
	                          .text = text ? text : "", .len = (size_t)sqlite3_column_bytes(s, i)};
}

/* Returns SQLITE_DONE also if the row limit is reached or the callback stops the query. */
static int read_rows(struct sql_query *q, const struct sql_limits *limits, sql_row *row,
                     void *context, struct sql_result *answer)
{
	uint32_t n = sql_columns(q);
	int status;

	while ((status = sqlite3_step(q->statement)) == SQLITE_ROW) {
		if (answer->rows >= limits->rows) {
			answer->more = true;
			return SQLITE_DONE;
		}
		for (uint32_t i = 0; i < n; i++)
			q->row[i] = read_value(q->statement, (int)i);
		answer->rows++;
		if (!row(context, q->row, n))
			return SQLITE_DONE;
	}
	return status;
}

/* Returns the limit that ended a query with this status, as a reason, or NULL. */
static const char *why_stopped(const struct sql *db, int status)
{
	if (status == SQLITE_NOMEM)
		return "it takes too much memory";
	if (status == SQLITE_TOOBIG)
		return "a value in it becomes too long";
	if (status == SQLITE_INTERRUPT)
		return db->stop_reason ? db->stop_reason : "it was interrupted";
	return NULL;
}

static enum sql_end end_of_status(struct sql *db, int status, struct sql_problem *p)
{
	if (status == SQLITE_DONE)
		return SQL_ANSWERED;
	const char *why = why_stopped(db, status);
	set_problem(p, SIZE_MAX, why ? why : sqlite3_errmsg(db->db));
	return why ? SQL_STOPPED : SQL_FAILED;
}

enum sql_end sql_run(struct sql_query *q, const struct sql_limits *limits, sql_row *row,
                     void *context, struct sql_result *ret, struct sql_problem *ret_problem)
{
	struct heap before = set_heap_limit(limits->bytes - limits->bytes / 4);
	double begin = sql_seconds();
	struct sql *db = q->db;

	*ret = (struct sql_result){0};
	db->limits = limits;
	db->steps = 0;
	db->stop_reason = NULL;
	db->last_check = 0;
	db->deadline = limits->seconds > 0 ? begin + limits->seconds : 0;
	sqlite3_limit(db->db, SQLITE_LIMIT_LENGTH, limits->length ? limits->length : MAX_LENGTH);
	sqlite3_progress_handler(db->db, WATCH_EVERY, check_limits, db);
	enum sql_end end = end_of_status(db, read_rows(q, limits, row, context, ret), ret_problem);
	sqlite3_reset(q->statement);
	ret->steps = db->steps;
	ret->seconds = sql_seconds() - begin;
	sqlite3_progress_handler(db->db, 0, NULL, NULL);
	sqlite3_limit(db->db, SQLITE_LIMIT_LENGTH, MAX_LENGTH);
	db->limits = NULL;
	restore_heap_limit(before);
	return end;
}
