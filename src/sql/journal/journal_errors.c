/* journal_errors - the errors of a journal, and their sentences */
#include <errno.h>
#include <stdarg.h>
#include <string.h>
#include <unistd.h>

#include "base/text.h"
#include "sql/journal/journal_p.h"

bool journal_set_error(struct journal *j, enum journal_error t, const char *fmt, ...)
{
	va_list ap;

	j->error = t;
	sb_clear(&j->why);
	va_start(ap, fmt);
	sb_vaddf(&j->why, fmt, ap);
	va_end(ap);
	return false;
}

/* Arguments: the path and the system's error message. `retry` is for users who take steps. */
static const struct { const char *why, *retry; } sentences[JOURNAL_NEWER + 1] = {
	[JOURNAL_UNREACHABLE] = {
		"the journal '%s' can't be opened (%s): use --journal FILE for another place", NULL},
	[JOURNAL_READ_ONLY] = {
		"the journal '%s' can't be written (%s): make it writable, or use --journal FILE", NULL},
	[JOURNAL_FULL] = {"the journal '%s' can't be written (%s): make room",
		"; each step tries again"},
	[JOURNAL_BUSY] = {"the journal '%s' is locked by another program (%s)",
		"; retrying with each step"},
	[JOURNAL_FAILED] = {"the journal '%s' fails (%s)", ": each step tries again"},
	[JOURNAL_ENDLESS] = {
		"the journal '%s' can't be read to its end (%s): 'faultline log --prune AGE' makes it smaller, "
		"--journal FILE names another", NULL},
	[JOURNAL_BROKEN] = {"the journal '%s' is corrupt (%s); move it away to start a new one", NULL},
	[JOURNAL_FOREIGN] = {"'%s' is not a faultline journal (%s); use --journal FILE", NULL},
};

bool journal_set_standard_error(struct journal *j, enum journal_error t,
                                const char *what)
{
	CLEANUP(sb_release) struct strbuf clean = {0};

	sb_add_clean(&clean, what, strlen(what));
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
	return journal_set_error(j, t, sentences[t].why, j->path, sb_text(&clean));
#pragma GCC diagnostic pop
}

static enum journal_error error_of(int code)
{
	static const struct { int code; enum journal_error error; } table[] = {
		{SQLITE_CANTOPEN, JOURNAL_UNREACHABLE}, {SQLITE_PERM, JOURNAL_UNREACHABLE},
		{SQLITE_AUTH, JOURNAL_UNREACHABLE},     {SQLITE_READONLY, JOURNAL_READ_ONLY},
		{SQLITE_FULL, JOURNAL_FULL},            {SQLITE_BUSY, JOURNAL_BUSY},
		{SQLITE_LOCKED, JOURNAL_BUSY},          {SQLITE_PROTOCOL, JOURNAL_BUSY},
		{SQLITE_CORRUPT, JOURNAL_BROKEN},       {SQLITE_NOTADB, JOURNAL_FOREIGN},
		{SQLITE_INTERRUPT, JOURNAL_ENDLESS},    {SQLITE_TOOBIG, JOURNAL_BROKEN},
	};

	for (size_t i = 0; i < COUNT_OF(table); i++)
		if (table[i].code == code)
			return table[i].error;
	return JOURNAL_FAILED;
}

bool journal_set_sqlite_error(struct journal *j)
{
	int code = sqlite3_errcode(j->db) & 0xff, error = sqlite3_system_errno(j->db);
	enum journal_error t = error_of(code);

	/* SQLite opens it for reading then, and misses its shared memory. */
	if (t == JOURNAL_UNREACHABLE && access(j->path, W_OK) != 0 && errno == EROFS)
		return journal_set_standard_error(j, JOURNAL_READ_ONLY, strerror(EROFS));
	/* Except for plain writes, SQLite reports a full disk as an I/O error. */
	if (t == JOURNAL_FAILED && error == ENOSPC)
		t = JOURNAL_FULL;
	/* the system's message is more specific for some errors */
	bool of_system = error && (code == SQLITE_CANTOPEN || code == SQLITE_IOERR);
	return journal_set_standard_error(j, t,
	                                  t == JOURNAL_FULL    ? "the disk is full" :
	                                  t == JOURNAL_ENDLESS ? "it takes too long" :
	                                  of_system            ? strerror(error) :
	                                                           sqlite3_errmsg(j->db));
}

void journal_clear_error(struct journal *j)
{
	j->error = JOURNAL_FINE;
	sb_clear(&j->why);
}

enum journal_error journal_error(const struct journal *j)
{
	return j->error;
}

const char *journal_why(const struct journal *j)
{
	return sb_text(&j->why);
}

const char *journal_retry(const struct journal *j)
{
	const char *retry = sentences[j->error].retry;

	return retry ? retry : "";
}
