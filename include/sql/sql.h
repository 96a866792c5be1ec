/*
 * sql - SQL queries over data in memory, through read-only virtual tables whose rows are computed
 * on demand.
 *
 * This layer is independent of placements. A relation describes a table by its columns and some
 * callbacks. A query may only SELECT from relations, with the functions listed in
 * sql/sql.c. It can't write, attach databases, read files or load code, and is stopped when
 * it exceeds a limit on steps, time, memory or rows.
 *
 *	struct sql *db = sql_new();
 *	sql_relation(db, &shards, model);
 *	struct sql_query *q = sql_prepare(db, "SELECT name FROM grps", &problem);
 *	if (q && sql_run(q, &limits, show_row, out, &answer, &problem) == SQL_ANSWERED) ...
 *	sql_query_free(q);
 *	sql_free(db);
 */
#ifndef SQL_SQL_H
#define SQL_SQL_H

#include "base/strbuf.h"

/* ---- relations ---- */

enum sql_type { SQL_NULL, SQL_INT, SQL_REAL, SQL_TEXT, SQL_BLOB };
extern const char *const sql_type_names[]; /* "INTEGER", ... */

struct sql_column {
	const char *name;
	enum sql_type type;
	const char *about; /* description for users */
	/* argument of a table-valued function: hidden, required, and after all other columns */
	bool argument;
};

/* The position of a scan, and data that the relation may store between calls. */
struct sql_cursor {
	void *context;  /* from sql_relation */
	uint64_t row;
	uint64_t hint[2]; /* initially 0; free for the relation to use */
	void *own;      /* initially NULL; the relation can store a pointer and free it in `close` */
	struct sql *db;
};

/* The `value` function of a relation calls one of these once, or none of them for NULL. */
struct sql_out;
void sql_give_int(struct sql_out *out, int64_t value);
void sql_give_real(struct sql_out *out, double value);
void sql_give_text(struct sql_out *out, const char *text, size_t len); /* text is copied */
/* Like sql_give_text(), but without a copy: the text must live as long as the database. */
void sql_give_word(struct sql_out *out, const char *text);

/* Orders of a scan: by row number, by the relation's index, or any order (rows found by `find`). */
enum sql_order { SQL_BY_ROW, SQL_BY_INDEX, SQL_BY_FINDING };

/* A fast way to find rows by the value of a column. */
struct sql_path {
	uint32_t column;
	enum sql_order order;
	bool ranges;       /* also supports <, > and BETWEEN, for integers only */
	bool sorted;       /* the column is ascending in this order */
	/* sorted, and no value occurs twice; with SQL_BY_ROW, the value is the row number */
	bool unique;
	/* rows with equal values are adjacent, also in combination with other grouped columns */
	bool grouped;
	uint64_t distinct; /* approximate number of distinct values, for the query planner */
};

/* The wanted value: an integer in [least, most], or a text. */
struct sql_wanted {
	int64_t least, most;
	const char *text; /* NULL if the column isn't a text */
	size_t len;
};

typedef VEC(uint64_t) sql_rows;
/* `type` selects the member: `number`, `real`, or `text` with `len` bytes. */
struct sql_value { enum sql_type type; int64_t number; double real; const char *text; size_t len; };

/* A read-only table, or a table-valued function. */
struct sql_relation {
	const char *name, *about;
	const struct sql_column *columns;
	uint32_t ncolumns;
	const struct sql_path *paths;
	uint32_t npaths;
	uint64_t nrows;                  /* number of rows */
	uint64_t (*rows)(void *context); /* computes that number, if it isn't known yet; else NULL */
	/* Passes the value of a column at c->row to `out`. */
	void (*value)(struct sql_cursor *c, uint32_t column, struct sql_out *out);
	/*
	 * Returns a range of positions in the path's order that includes all wanted rows. Not called if
	 * the column is the row number. This function and those below may be NULL if they aren't
	 * needed.
	 */
	void (*span)(struct sql_cursor *c, const struct sql_path *path, const struct sql_wanted *w,
	             uint64_t *ret_first, uint64_t *ret_end);
	uint64_t (*positions)(void *context); /* returns the number of positions in the index */
	/* Returns the n-th row (from 0) at a position of the index, or false if there is none. */
	bool (*row_at)(struct sql_cursor *c, uint64_t position, uint32_t n, uint64_t *ret);
	/* For SQL_BY_FINDING: adds all wanted rows. It may add others, which SQLite filters out. */
	void (*find)(struct sql_cursor *c, const struct sql_path *path, const struct sql_wanted *w,
	             sql_rows *ret);
	/*
	 * Calls a table-valued function. Arguments are texts. Returns NULL, or an error message that is
	 * valid until the next call with this cursor.
	 */
	const char *(*call)(struct sql_cursor *c, const char *const *arguments);
	void (*close)(struct sql_cursor *c);
};

/* ---- queries ---- */

struct sql;
struct sql_query;

struct sql *sql_new(void);
void sql_free(struct sql *db); /* all queries must be freed before */
/* Adds a table. `relation` and `context` must outlive it. Column names differ in more than case. */
void sql_relation(struct sql *db, const struct sql_relation *relation, void *context);
/* Counts work of a relation towards the query's step limit. */
void sql_spend(struct sql *db, uint64_t steps);

struct sql_limits {
	uint64_t steps;  /* instructions of SQLite's virtual machine, plus sql_spend */
	/*
	 * CPU time; 0: no limit. It isn't checked within a single instruction or while a query is
	 * prepared. See base/process.h for a strict limit.
	 */
	double seconds;
	/* SQLite may use three quarters of this, which leaves the rest for the relations */
	size_t bytes;
	uint64_t rows;
	/* maximum bytes of a value; 0: 1 million. An instruction's time can grow with its square. */
	int length;
	bool (*interrupted)(void); /* returns whether the user wants to stop the query; may be NULL */
};
/* The limits for `faultline sql`, for custom rules, and for :sql in the explorer. */
extern const struct sql_limits sql_limits_by_hand, sql_limits_of_rules, sql_limits_on_screen;

/* Returns the CPU time used by this process, in seconds. */
double sql_seconds(void);

enum sql_end {
	SQL_ANSWERED,
	/* invalid query: a syntax error, an unknown column, or something that isn't allowed */
	SQL_WRONG,
	SQL_FAILED,  /* an error while computing the rows */
	SQL_STOPPED, /* a limit was exceeded */
};

struct sql_problem {
	struct strbuf message; /* not sanitized, without a full stop */
	size_t at;             /* byte offset in the query, or SIZE_MAX if not known */
};
void sql_problem_release(struct sql_problem *p);

/*
 * Compiles a single SELECT, EXPLAIN or VALUES statement, for the caller to free. On failure,
 * returns NULL with the reason in `ret`. The text is copied.
 */
struct sql_query *sql_prepare(struct sql *db, const char *text, struct sql_problem *ret);
void sql_query_free(struct sql_query *q);
/* Returns the number of columns in the result. */
uint32_t sql_columns(const struct sql_query *q);
const char *sql_column_name(const struct sql_query *q, uint32_t column);

struct sql_result {
	uint64_t rows;
	bool more;      /* there were more rows than the limit */
	uint64_t steps; /* approximate */
	double seconds; /* CPU time */
};
/* Called with each row. The values are valid during the call. Returning false stops the query. */
typedef bool sql_row(void *context, const struct sql_value *values, uint32_t n);
/*
 * Runs a query, which can be repeated, and calls `row` with `context` for each row. Always sets
 * `ret`. Unless the result is SQL_ANSWERED, `ret_problem` has the reason. The rows before an error
 * are still correct.
 */
enum sql_end sql_run(struct sql_query *q, const struct sql_limits *limits, sql_row *row,
                     void *context, struct sql_result *ret, struct sql_problem *ret_problem);

#endif
