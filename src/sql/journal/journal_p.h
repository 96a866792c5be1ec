/* journal - an open journal, and what the files that read and write it share */
#ifndef SQL_JOURNAL_JOURNAL_P_H
#define SQL_JOURNAL_JOURNAL_P_H

#include <sqlite3.h>

#include "sql/journal/journal.h"

struct journal {
	char *path;
	enum journal_mode mode;
	const char *const *schema; /* see journal_schema */
	int version;
	sqlite3 *db;       /* NULL if not open */
	unsigned attempts; /* how often journal_open tried to open the file */
	enum journal_error error;
	struct strbuf why;
	double time_limit; /* CPU seconds for a single operation */
	double deadline;   /* the value of sql_seconds() at which the current operation is stopped */
	size_t rows;       /* rows read by the current operation */
};

/* ---- journal_schema.c ---- */

/* Migrations: element i updates version i to i + 1. Never change one that was released. */
extern const char *const journal_schema[];
extern const int journal_version; /* number of migrations */

/* ---- journal_errors.c: setting an error returns false ---- */

__attribute__((format(printf, 3, 4)))
bool journal_set_error(struct journal *j, enum journal_error t, const char *fmt, ...);
/* Adds `what` to the standard sentence of this error. `what` may contain untrusted names. */
bool journal_set_standard_error(struct journal *j, enum journal_error t,
                                const char *what);
void journal_clear_error(struct journal *j);
/* Sets SQLite's current error, and returns false. */
bool journal_set_sqlite_error(struct journal *j);

/* ---- journal_guard.c ---- */

/* Pruning gets this multiple of the time limit, because it makes a slow journal small again. */
#define JOURNAL_PRUNING_FACTOR 12

/* Begins an operation: gives it `seconds` of CPU time from now, and resets its count of rows. */
void journal_set_time_limit(struct journal *j, double seconds);
/*
 * Counts `rows` more rows for the current operation. Returns whether they and the size of the arena
 * are within the limits. Sets JOURNAL_ENDLESS otherwise.
 */
bool journal_has_room(struct journal *j, size_t rows, const struct arena *a);
/* Steps to the next row. Returns false at the end, on error, or if journal_has_room() fails. */
bool journal_row(struct journal *j, sqlite3_stmt *st, const struct arena *a);
/* Call it after the loop over the rows. Returns false if an error or a limit ended the loop. */
bool journal_rows_end(struct journal *j, sqlite3_stmt *st, const struct arena *a);
/* Returns a time in milliseconds since 1970, limited to the years 1 to 9999. */
int64_t db_time(sqlite3_stmt *st, int column);

/* Configures the connection for an untrusted file. Must be called before anything is read. */
void journal_harden(struct journal *j);
/*
 * Compares the sorted tables and indexes with the ones that the first `version` migrations create.
 * Returns false with the first difference, or if they can't be read.
 */
bool has_own_schema(struct journal *j, int64_t version);

/* ---- journal.c ---- */

/* Like journal_open, but with a given schema, for tests of the migration. */
struct journal *journal_open_with(const char *path, enum journal_mode mode,
                                  const char *const *schema, int version);

/*
 * Returns whether the journal is open. If it isn't, tries to open it again unless that can't help.
 * Restarts the time limit.
 */
bool journal_ready(struct journal *j);

/*
 * Begins a write transaction. journal_end() commits it. If `ok` is false, it rolls it back instead,
 * and sets SQLite's error if there is no other one. Both return false on failure.
 */
bool journal_transaction(struct journal *j);
bool journal_end(struct journal *j, bool ok);

#endif
