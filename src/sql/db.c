/* db - helpers for all code that uses SQLite: memory and statements */
#include <stdarg.h>

#include "sql/db_p.h"

/* ---- memory ---- */

static sqlite3_mem_methods default_methods;

static void *reallocate_or_exit(void *old, int bytes)
{
	void *at = old ? default_methods.xRealloc(old, bytes) : default_methods.xMalloc(bytes);

	if (!at)
		out_of_memory((size_t)bytes);
	return at;
}

static void *allocate_or_exit(int bytes)
{
	return reallocate_or_exit(NULL, bytes);
}

/* SQLite can't be configured after its initialization. Then this function has already run. */
void db_begin(void)
{
	if (default_methods.xMalloc ||
	    sqlite3_config(SQLITE_CONFIG_GETMALLOC, &default_methods) != SQLITE_OK)
		return;
	sqlite3_mem_methods our_methods = default_methods;
	our_methods.xMalloc = allocate_or_exit;
	our_methods.xRealloc = reallocate_or_exit;
	sqlite3_config(SQLITE_CONFIG_MALLOC, &our_methods);
	sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 1); /* heap limits have no effect without this */
}

/* ---- statements ---- */

sqlite3_stmt *db_prepare(sqlite3 *db, const char *sql)
{
	sqlite3_stmt *st = NULL;

	return sqlite3_prepare_v2(db, sql, -1, &st, NULL) == SQLITE_OK ? st : NULL;
}

int64_t db_number(sqlite3 *db, const char *sql, int64_t missing)
{
	DB_STATEMENT st = db_prepare(db, sql);

	return db_row(st) ? sqlite3_column_int64(st, 0) : missing;
}

static bool bind_all(sqlite3_stmt *st, const char *types, va_list ap)
{
	int bad = !st;

	for (int at = 1; !bad && *types; at++) {
		char type = types[1];

		types += type == 'j' ? 3 : 2;
		if (type == 's') /* binds NULL if the text is NULL */
			bad = sqlite3_bind_text(st, at, va_arg(ap, const char *), -1, SQLITE_STATIC);
		else
			bad = sqlite3_bind_int64(st, at, type == 'j' ? va_arg(ap, intmax_t) : va_arg(ap, int));
	}
	return !bad;
}

sqlite3_stmt *db_query(sqlite3 *db, const char *sql, const char *types, ...)
{
	sqlite3_stmt *st = db_prepare(db, sql);
	va_list ap;

	va_start(ap, types);
	if (!bind_all(st, types, ap))
		db_finalize(&st);
	va_end(ap);
	return st;
}

bool db_write(sqlite3_stmt *st, const char *types, ...)
{
	va_list ap;

	va_start(ap, types);
	bool ok = bind_all(st, types, ap) && db_run(st);
	va_end(ap);
	return ok;
}

const char *db_text(sqlite3_stmt *st, int column)
{
	const unsigned char *text = sqlite3_column_text(st, column);

	return text ? (const char *)text : "";
}

void db_finalize(sqlite3_stmt **st)
{
	sqlite3_finalize(*st);
	*st = NULL;
}

bool db_run(sqlite3_stmt *st)
{
	bool done = st && sqlite3_step(st) == SQLITE_DONE;

	return sqlite3_reset(st) == SQLITE_OK && done;
}
