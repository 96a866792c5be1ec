/* db - helpers for all code that uses SQLite */
#ifndef SQL_DB_P_H
#define SQL_DB_P_H

#include <sqlite3.h>
#include <stdbool.h>
#include <stdint.h>

#include "base/mem.h"

/*
 *	DB_STATEMENT st = db_query(db, "SELECT id FROM t WHERE name = ?1", "%s", name);
 *	while (db_row(st)) ...
 *
 * A statement that is NULL, because preparing it failed, has no rows and can't be run.
 */

/*
 * Must be called before any other SQLite function. From then on, a failed allocation ends the
 * program, so SQLITE_NOMEM always means that a limit on SQLite's heap was reached. Also makes sure
 * that this limit works, however SQLite was built.
 */
void db_begin(void);

/* Finalized automatically at the end of the scope. */
#define DB_STATEMENT __attribute__((cleanup(db_finalize))) sqlite3_stmt *
void db_finalize(sqlite3_stmt **st);

/* Returns NULL on error, see sqlite3_errmsg. */
sqlite3_stmt *db_prepare(sqlite3 *db, const char *sql);
/*
 * Also binds the parameters from ?1 on: "%jd%d%s" for an int64_t, an int, and a text or NULL. Texts
 * must stay valid until the statement is reset.
 */
__attribute__((format(printf, 3, 4)))
sqlite3_stmt *db_query(sqlite3 *db, const char *sql, const char *types, ...);
/* Binds new values in the same way, and runs a statement without rows. Returns false on error. */
__attribute__((format(printf, 2, 3)))
bool db_write(sqlite3_stmt *st, const char *types, ...);
/* Runs statements without rows. Returns false on error. */
static inline bool db_exec(sqlite3 *db, const char *sql)
{
	return sqlite3_exec(db, sql, NULL, NULL, NULL) == SQLITE_OK;
}
/* Steps to the next row. Returns false at the end and on error. */
static inline bool db_row(sqlite3_stmt *st)
{
	return st && sqlite3_step(st) == SQLITE_ROW;
}
/* Runs a statement without rows, and resets it for the next values. Returns false on error. */
bool db_run(sqlite3_stmt *st);
/* Returns the first column of the first row, or `missing` if there is none or on error. */
int64_t db_number(sqlite3 *db, const char *sql, int64_t missing);

/* Returns a column as text, or "" for NULL. Valid until the next step. */
const char *db_text(sqlite3_stmt *st, int column);
/* Like db_text(), but returns a copy in the arena. */
static inline const char *db_copy(sqlite3_stmt *st, int column, struct arena *a)
{
	return arena_strdup(a, db_text(st, column));
}

#endif
