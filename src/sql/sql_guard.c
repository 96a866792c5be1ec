/*
 * sql_guard - limits what a query may do: SELECT from the relations, with functions that only
 * compute
 */
#include "sql/sql_p.h"

/*
 * All other functions are refused. Some are omitted on purpose: functions that access files or load
 * code (load_extension, and readfile if SQLite was built with it), functions without a constant
 * result (random, the time), and trim, because a single call can take far too long.
 */
static const char *const functions[] = {
	/* core functions */
	"abs", "char", "coalesce", "format", "glob", "hex", "ifnull", "iif", "instr", "length", "like",
	"likelihood", "likely", "lower", "max", "min", "nullif", "printf", "quote", "replace", "round",
	"sign", "substr", "substring", "typeof", "unhex", "unicode", "unlikely", "upper",
	/* aggregates and window functions */
	"avg", "count", "group_concat", "string_agg", "sum", "total", "row_number", "rank",
	"dense_rank", "percent_rank",
	"cume_dist", "ntile", "lag", "lead", "first_value", "last_value", "nth_value",
	/* mathematics */
	"acos", "asin", "atan", "atan2", "ceil", "ceiling", "cos", "degrees", "exp", "floor", "ln",
	"log", "log10", "log2", "mod", "pi", "pow", "power", "radians", "sin", "sqrt", "tan", "trunc",
	/* JSON */
	"json", "json_array", "json_array_length", "json_error_position", "json_extract", "->", "->>",
	"json_group_array", "json_group_object", "json_object", "json_quote", "json_type", "json_valid",
	NULL
};
/* Built-in tables that only parse their argument. */
static const char *const tables[] = {"json_each", "json_tree", NULL};

/* Names of refused statements. All others change the schema and are called "this statement". */
static const struct { int action; const char *name; } statements[] = {
	{SQLITE_ATTACH, "ATTACH"}, {SQLITE_DETACH, "DETACH"}, {SQLITE_PRAGMA, "PRAGMA"},
	{SQLITE_INSERT, "INSERT"}, {SQLITE_UPDATE, "UPDATE"}, {SQLITE_DELETE, "DELETE"},
	{SQLITE_TRANSACTION, "a transaction"}, {SQLITE_SAVEPOINT, "SAVEPOINT"},
	{SQLITE_ANALYZE, "ANALYZE"}, {SQLITE_REINDEX, "REINDEX"}, {SQLITE_CREATE_TABLE, "CREATE TABLE"},
	{SQLITE_CREATE_TEMP_TABLE, "CREATE TABLE"}, {SQLITE_CREATE_VIEW, "CREATE VIEW"},
	{SQLITE_CREATE_TEMP_VIEW, "CREATE VIEW"}, {SQLITE_CREATE_VTABLE, "CREATE VIRTUAL TABLE"},
	{SQLITE_CREATE_TRIGGER, "CREATE TRIGGER"}, {SQLITE_CREATE_TEMP_TRIGGER, "CREATE TRIGGER"},
	{SQLITE_CREATE_INDEX, "CREATE INDEX"}, {SQLITE_CREATE_TEMP_INDEX, "CREATE INDEX"},
	{SQLITE_DROP_TABLE, "DROP TABLE"}, {SQLITE_DROP_VTABLE, "DROP TABLE"},
	{SQLITE_ALTER_TABLE, "ALTER TABLE"},
};

static bool contains_word(const char *const *words, const char *word)
{
	for (; *words; words++)
		if (!sqlite3_stricmp(*words, word))
			return true;
	return false;
}

static bool is_relation(const struct sql *db, const char *name)
{
	for (size_t i = 0; i < db->tables.len; i++)
		if (!sqlite3_stricmp(db->tables.at[i]->relation->name, name))
			return true;
	return false;
}

/* The message is about the first refusal. */
static int refuse(struct sql *db, const char *what, const char *name, const char *rest)
{
	if (!db->refused.len)
		sb_addf(&db->refused, "%s%s%s", what, name, rest);
	return SQLITE_DENY;
}

static int refuse_statement(struct sql *db, int action, const char *table)
{
	static const char only[] = " is not allowed: a query may only SELECT";

	/* SQLite changes its schema when a query uses a built-in table that isn't declared. */
	if (action == SQLITE_UPDATE && table && !sqlite3_strnicmp(table, "sqlite_", 7))
		return refuse(db, "", "only the tables of the placement", " can be read");
	bool schema = table && !sqlite3_strnicmp(table, "sqlite_", 7); /* CREATE and DROP change it */
	for (size_t i = 0; i < COUNT_OF(statements) && !schema; i++)
		if (statements[i].action == action)
			return refuse(db, "", statements[i].name, only);
	return refuse(db, "", "this statement", only);
}

int sql_authorize(void *context, int action, const char *a, const char *b,
                  const char *database, const char *trigger)
{
	struct sql *db = context;

	(void)database, (void)trigger;
	if (db->declaring)
		return SQLITE_OK;
	switch (action) {
	case SQLITE_SELECT:
	case SQLITE_RECURSIVE:
		return SQLITE_OK;
	case SQLITE_READ:
		if (a && (contains_word(tables, a) || is_relation(db, a)))
			return SQLITE_OK;
		/*
		 * A query that reads no column of a table, such as count(*). The name may belong to a WITH
		 * clause, which SQLite doesn't distinguish here. Its internal tables are refused by their
		 * prefix, and other modules can't be declared.
		 */
		if (a && b && !*b && sqlite3_strnicmp(a, "sqlite_", 7) != 0 &&
		    sqlite3_strnicmp(a, "pragma_", 7) != 0)
			return SQLITE_OK;
		return refuse(db, "the table '", a ? a : "", "' is not one of the placement's");
	case SQLITE_FUNCTION:
		if (b && contains_word(functions, b))
			return SQLITE_OK;
		return refuse(db, "the function '", b ? b : "", "' is not allowed");
	}
	return refuse_statement(db, action, a);
}
