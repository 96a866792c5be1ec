/*
 * sql_printf - a printf for SQL with limited widths and precisions
 *
 * With SQLite's own, '%.2147483647c' would run for many seconds, and couldn't be interrupted.
 */
#include <string.h>

#include "sql/db_p.h"
#include "sql/sql_p.h"

/*
 * Returns whether no width or precision in a format is above `most`. They are digits, or '*' for an
 * argument. Parses the format with the same rules as SQLite.
 */
static bool is_bounded_format(const char *at, int64_t most, int n, sqlite3_value **arguments)
{
	int next = 1;

	while ((at = strchr(at, '%'))) {
		at++;
		at += strspn(at, "-+ #!0,");
		for (int part = 0; !part || (part == 1 && *at == '.'); part++) {
			int64_t size = 0;

			at += part; /* the '.' before the precision */
			if (*at == '*') {
				at++;
				size = next < n ? sqlite3_value_int(arguments[next++]) : 0;
			}
			for (; *at >= '0' && *at <= '9'; at++)
				size = size <= most ? size * 10 + (*at - '0') : size;
			if (size > most || -size > most)
				return false;
		}
		at += strspn(at, "l");
		next += *at && *at != '%' && *at != 'n';
		at += *at != '\0';
	}
	return true;
}

/* Calls the original printf, on a second connection. Statements are kept for the next call. */
static void run_plain_printf(sqlite3_context *out, struct sql *db, int n, sqlite3_value **arguments)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	if (!db->plain_db && sqlite3_open_v2(":memory:", &db->plain_db,
	                                     SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, NULL)) {
		sqlite3_result_error_nomem(out);
		return;
	}
	if (!db->formats[n]) {
		sb_add(&text, "SELECT printf(?");
		sb_repeat(&text, ", ?", (size_t)n - 1);
		sb_add(&text, ")");
		db->formats[n] = db_prepare(db->plain_db, sb_text(&text));
	}
	sqlite3_stmt *st = db->formats[n];
	sqlite3_limit(db->plain_db, SQLITE_LIMIT_LENGTH,
	              sqlite3_limit(db->db, SQLITE_LIMIT_LENGTH, -1));
	for (int i = 0; i < n; i++)
		sqlite3_bind_value(st, i + 1, arguments[i]);
	int status = st ? sqlite3_step(st) : SQLITE_NOMEM;
	bool is_null = status == SQLITE_ROW && sqlite3_column_type(st, 0) == SQLITE_NULL;

	/* NULL means too long, or nothing printed. With a space first, it only means too long */
	if (is_null) {
		sb_clear(&text);
		sb_addf(&text, " %s", (const char *)sqlite3_value_text(arguments[0]));
		sqlite3_reset(st);
		sqlite3_bind_text(st, 1, sb_text(&text), -1, SQLITE_TRANSIENT);
		status = sqlite3_step(st);
	}
	if (status == SQLITE_ROW && sqlite3_column_type(st, 0) == SQLITE_NULL)
		sqlite3_result_error_toobig(out);
	else if (status == SQLITE_ROW && is_null)
		sqlite3_result_null(out);
	else if (status == SQLITE_ROW)
		sqlite3_result_value(out, sqlite3_column_value(st, 0));
	else
		sqlite3_result_error_code(out, status);
	sqlite3_reset(st);
}

void bounded_printf(sqlite3_context *out, int n, sqlite3_value **arguments)
{
	struct sql *db = sqlite3_user_data(out);
	const char *format = n ? (const char *)sqlite3_value_text(arguments[0]) : NULL;

	if (!format) /* printf() and printf(NULL) return NULL; or there is no memory for the text */
		return;
	if (is_bounded_format(format, sqlite3_limit(db->db, SQLITE_LIMIT_LENGTH, -1), n, arguments))
		run_plain_printf(out, db, n, arguments);
	else
		sqlite3_result_error_toobig(out);
}
