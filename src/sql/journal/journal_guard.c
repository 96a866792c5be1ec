/*
 * journal_guard - protects against untrusted journals
 *
 * The schema must be exactly the one that our migrations create, and the time and memory for
 * reading are limited.
 */
#include <string.h>

#include "base/text.h"
#include "sql/db_p.h"
#include "sql/journal/journal_p.h"
#include "sql/sql.h"

/* ---- limits ---- */

#define WATCH_EVERY 1000               /* instructions between checks of the time limit */
#define MAX_ROWS ((size_t)5000000)     /* for a single operation */
#define MAX_BYTES ((size_t)256 << 20)  /* of texts in a single operation */
#define NAME_SHOWN 60                  /* bytes of a name in messages */

static int stop_after_deadline(void *context)
{
	const struct journal *j = context;

	return sql_seconds() > j->deadline;
}

void journal_set_time_limit(struct journal *j, double seconds)
{
	j->rows = 0;
	j->deadline = sql_seconds() + seconds;
	sqlite3_progress_handler(j->db, WATCH_EVERY, stop_after_deadline, j);
}

void journal_harden(struct journal *j)
{
	static const int off[] = {
		SQLITE_DBCONFIG_ENABLE_VIEW, SQLITE_DBCONFIG_ENABLE_TRIGGER, SQLITE_DBCONFIG_TRUSTED_SCHEMA,
		SQLITE_DBCONFIG_WRITABLE_SCHEMA, SQLITE_DBCONFIG_ENABLE_LOAD_EXTENSION,
		SQLITE_DBCONFIG_ENABLE_FTS3_TOKENIZER,
	};

	for (size_t i = 0; i < COUNT_OF(off); i++)
		sqlite3_db_config(j->db, off[i], 0, NULL);
	sqlite3_db_config(j->db, SQLITE_DBCONFIG_DEFENSIVE, 1, NULL);
	sqlite3_limit(j->db, SQLITE_LIMIT_LENGTH, (int)JOURNAL_MAX_TEXT + 4096);
	sqlite3_limit(j->db, SQLITE_LIMIT_ATTACHED, 0);
	db_exec(j->db, "PRAGMA cell_size_check = ON; PRAGMA mmap_size = 0");
	journal_set_time_limit(j, j->time_limit);
}

bool journal_has_room(struct journal *j, size_t rows, const struct arena *a)
{
	j->rows += rows;
	return (j->rows <= MAX_ROWS && a->used <= MAX_BYTES) ||
	       journal_set_standard_error(j, JOURNAL_ENDLESS, "it is too large");
}

bool journal_row(struct journal *j, sqlite3_stmt *st, const struct arena *a)
{
	return db_row(st) && journal_has_room(j, 1, a);
}

bool journal_rows_end(struct journal *j, sqlite3_stmt *st, const struct arena *a)
{
	return journal_has_room(j, 0, a) &&
	       ((st && sqlite3_reset(st) == SQLITE_OK) || journal_set_sqlite_error(j));
}

/* Times are limited to years with four digits, so that scripts can parse them. */
#define FIRST_TIME ((int64_t)-62135596800000)
#define LAST_TIME ((int64_t)253402300799999)

int64_t db_time(sqlite3_stmt *st, int column)
{
	int64_t ms = sqlite3_column_int64(st, column);

	return ms < FIRST_TIME ? FIRST_TIME : ms > LAST_TIME ? LAST_TIME : ms;
}

/* ---- the schema ---- */

static const char schema_sql[] =
	"SELECT name, type, tbl_name, sql FROM sqlite_master WHERE name NOT IN ('sqlite_stat1', 'sqlite_stat4') "
	"ORDER BY name, type";
#define SCHEMA_COLUMNS 4

static bool is_same_row(sqlite3_stmt *a, sqlite3_stmt *b)
{
	for (int i = 0; i < SCHEMA_COLUMNS; i++)
		if (strcmp(db_text(a, i), db_text(b, i)) != 0)
			return false;
	return true;
}

/* Describes the first rows of two sorted schemas that differ. A schema that has ended is NULL. */
static void add_difference(struct strbuf *sb, sqlite3_stmt *is, sqlite3_stmt *should)
{
	int order = !is     ? 1 :
	            !should ? -1 :
	                      strcmp(db_text(is, 0), db_text(should, 0));
	sqlite3_stmt *object = order > 0 ? should : is;
	const char *name = db_text(object, 0);

	if (order)
		sb_add(sb, order < 0 ? "it has an additional " : "it lacks the ");
	else
		sb_add(sb, "its ");
	sb_addf(sb, "%.20s ", db_text(object, 1));
	sb_add_quoted(sb, name, strnlen(name, NAME_SHOWN));
	if (!order)
		sb_add(sb, " is not what it should be");
}

bool has_own_schema(struct journal *j, int64_t version)
{
	sqlite3 *model; /* a database in memory with the schema of this version */

	if (sqlite3_open_v2(":memory:", &model, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, NULL) !=
	    SQLITE_OK)
		out_of_memory(0);
	for (int64_t i = 0; i < version; i++)
		db_exec(model, j->schema[i]);
	DB_STATEMENT is = db_prepare(j->db, schema_sql);
	DB_STATEMENT should = db_prepare(model, schema_sql);
	CLEANUP(sb_release) struct strbuf difference = {0};
	bool some, wanted;

	do {
		some = db_row(is);
		wanted = db_row(should);
	} while (some && wanted && is_same_row(is, should));
	if (some || wanted)
		add_difference(&difference, some ? is : NULL, wanted ? should : NULL);
	sqlite3_close_v2(model); /* when `should` has ended */
	if (!is || sqlite3_reset(is) != SQLITE_OK)
		return journal_set_sqlite_error(j);
	return !difference.len ||
	       journal_set_standard_error(j, JOURNAL_FOREIGN, sb_text(&difference));
}
