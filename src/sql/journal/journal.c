/* journal - opens the journal, migrates its schema, and begins and ends transactions */
#include "sql/journal/journal.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/path.h"
#include "base/platform.h"
#include "base/work_limit.h"
#include "sql/db_p.h"
#include "sql/journal/journal_p.h"

/* ---- preparing the file, before SQLite opens it ---- */

#define JOURNAL_ID 0x464c4a6e /* SQLite's application_id: "FLJn" */
#define JOURNAL_SECONDS 10    /* default of journal.time_limit */

#define BUSY_MS 2000   /* time that SQLite waits for other processes */
#define OPEN_TRIES 100 /* for locks that SQLite doesn't wait for: recovery, and switching to WAL */
#define OPEN_PAUSE_US 20000
#define OPEN_SECONDS 3 /* no attempt begins later */

static bool set_errno_error(struct journal *j)
{
	return journal_set_standard_error(j,
	                                  errno == EROFS                     ? JOURNAL_READ_ONLY :
	                                  errno == ENOSPC || errno == EDQUOT ? JOURNAL_FULL :
	                                                                       JOURNAL_UNREACHABLE,
	                                  strerror(errno));
}

/*
 * Accepts only regular files, because opening a FIFO or a device could block forever. Creates the
 * file here to set its mode.
 */
static bool prepare_file(struct journal *j)
{
	int create = j->mode == JOURNAL_WRITE ? O_CREAT : 0;
	struct stat st;

	if (create && !path_make_directories(j->path))
		return set_errno_error(j);
	int fd = open(j->path, create | O_RDONLY | O_NONBLOCK | O_CLOEXEC, 0600);
	if (fd < 0 && !create && (errno == ENOENT || errno == ENOTDIR))
		return journal_set_error(
			j, JOURNAL_MISSING, "no journal yet: '%s' is created by the first session", j->path);
	if (fd < 0)
		return set_errno_error(j);
	bool regular = fstat(fd, &st) == 0 && S_ISREG(st.st_mode);
	close(fd);
	return regular || journal_set_standard_error(j, JOURNAL_FOREIGN, "it is not a regular file");
}

/* ---- migrating the schema ---- */

static bool copy_database(sqlite3 *to, sqlite3 *from)
{
	sqlite3_backup *backup = sqlite3_backup_init(to, "main", from, "main");
	bool ok = backup && sqlite3_backup_step(backup, -1) == SQLITE_DONE;

	return sqlite3_backup_finish(backup) == SQLITE_OK && ok;
}

/* Saves a backup such as journal.db.v1 before a migration, under a temporary name at first. */
static bool back_up_journal(struct journal *j, int64_t from)
{
	CLEANUP(sb_release) struct strbuf name = {0}, temporary = {0};
	sqlite3 *reader = NULL, *copy = NULL;

	sb_addf(&name, "%s.v%lld", j->path, (long long)from);
	sb_addf(&temporary, "%s.%ld", sb_text(&name), (long)getpid());
	int fd = open(sb_text(&temporary), O_CREAT | O_TRUNC | O_WRONLY | O_CLOEXEC, 0600);
	if (fd >= 0)
		close(fd);
	bool ok = fd >= 0 &&
	          sqlite3_open_v2(j->path, &reader, SQLITE_OPEN_READWRITE, NULL) == SQLITE_OK &&
	          sqlite3_open_v2(sb_text(&temporary), &copy, SQLITE_OPEN_READWRITE, NULL) ==
	              SQLITE_OK &&
	          sqlite3_busy_timeout(reader, BUSY_MS) == SQLITE_OK && copy_database(copy, reader);
	sqlite3_close(copy);
	sqlite3_close(reader);
	if (ok && rename(sb_text(&temporary), sb_text(&name)) == 0)
		return true;
	unlink(sb_text(&temporary));
	return journal_set_error(
		j, JOURNAL_FAILED,
		"the journal '%s' is of an older version, and can't be copied to '%s' before it is "
		"changed: make room there, or use --journal FILE",
		j->path, sb_text(&name));
}

/* Replaces a read-only journal of an older version with a copy in memory, which can be migrated. */
static bool copy_to_memory(struct journal *j)
{
	sqlite3 *copy = NULL;

	if (sqlite3_open_v2(":memory:", &copy, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, NULL) !=
	        SQLITE_OK || !copy_database(copy, j->db)) {
		sqlite3_close(copy);
		return journal_set_sqlite_error(j);
	}
	sqlite3_close(j->db);
	j->db = copy;
	journal_harden(j);
	return true;
}

/* Runs in a transaction, so that two processes can't migrate at the same time. */
static bool run_migrations(struct journal *j)
{
	int64_t from = db_number(j->db, "PRAGMA user_version", -1);
	char sql[96];

	if (from < 0 || from >= j->version)
		return from >= 0;
	const char *name = sqlite3_db_filename(j->db, "main"); /* empty for a copy in memory */
	if (from > 0 && name && *name && !back_up_journal(j, from))
		return false;
	for (int64_t i = from; i < j->version; i++)
		if (!db_exec(j->db, j->schema[i]))
			return false;
	snprintf(sql, sizeof(sql), "PRAGMA application_id = %d; PRAGMA user_version = %d", JOURNAL_ID,
	         j->version);
	return db_exec(j->db, sql);
}

/* Checks the schema before any of it is used. */
static bool check_and_migrate(struct journal *j)
{
	enum { ID, VERSION, TABLES, NUMBERS };
	static const char *const queries[NUMBERS] = {
		"PRAGMA application_id", "PRAGMA user_version", "SELECT count(*) FROM sqlite_master",
	};
	int64_t is[NUMBERS];

	/* in one transaction: a journal that is being created could look like a foreign file */
	if (!db_exec(j->db, "BEGIN"))
		return journal_set_sqlite_error(j);
	for (int i = 0; i < NUMBERS; i++) {
		is[i] = db_number(j->db, queries[i], -1);
		if (is[i] < 0)
			return journal_set_sqlite_error(j);
	}
	if (is[ID] == JOURNAL_ID && is[VERSION] > 0 && is[VERSION] <= j->version &&
	    !has_own_schema(j, is[VERSION]))
		return false;
	db_exec(j->db, "COMMIT");
	bool is_empty = !is[ID] && !is[VERSION] && !is[TABLES];
	if (is[ID] != JOURNAL_ID && !is_empty)
		return journal_set_standard_error(j, JOURNAL_FOREIGN,
		                                  "the database belongs to another program");
	if (is[VERSION] > j->version)
		return journal_set_error(
			j, JOURNAL_NEWER,
			"the journal '%s' is of version %lld, and this faultline knows up to %d: use a newer "
			"faultline, or --journal FILE",
			j->path, (long long)is[VERSION], j->version);
	if (is[VERSION] == j->version)
		return true;
	if (!is_empty && j->mode == JOURNAL_READ && sqlite3_db_readonly(j->db, "main") == 1 &&
	    !copy_to_memory(j))
		return false;
	return journal_transaction(j) && journal_end(j, run_migrations(j));
}

/* ---- opening the database ---- */

static bool is_writable(const char *path)
{
	return faccessat(AT_FDCWD, path, W_OK, AT_EACCESS) == 0;
}

/*
 * In WAL mode, SQLite needs additional files beside the journal. If it can't create them, the
 * journal can only be opened as immutable. That is safe if there is no write-ahead log.
 */
static bool can_open_immutable(const struct journal *j)
{
	const char *slash = strrchr(j->path, '/');
	CLEANUP(free_pointer) char *folder =
		slash ? xstrndup(j->path, (size_t)(slash - j->path) + 1) : xstrdup(".");
	CLEANUP(sb_release) struct strbuf wal = {0};
	struct stat log;

	sb_addf(&wal, "%s-wal", j->path);
	return j->mode == JOURNAL_READ && !(is_writable(j->path) && is_writable(folder)) &&
	       (stat(sb_text(&wal), &log) != 0 || !log.st_size);
}

/* Adds "./" to relative paths, because some builds of SQLite interpret "file:" as a URI. */
static bool open_database(struct journal *j)
{
	bool immutable = can_open_immutable(j);
	int mode = immutable ? SQLITE_OPEN_READONLY | SQLITE_OPEN_URI : SQLITE_OPEN_READWRITE;
	CLEANUP(sb_release) struct strbuf name = {0};

	sb_addf(&name, "%s%s", immutable ? "file:" : "", *j->path == '/' ? "" : "./");
	for (const char *at = j->path; *at; at++)
		if (immutable && strchr("?#%", *at))
			sb_addf(&name, "%%%02x", (unsigned char)*at);
		else
			sb_addc(&name, *at);
	sb_add(&name, immutable ? "?immutable=1" : "");
	int code = sqlite3_open_v2(sb_text(&name), &j->db, mode | SQLITE_OPEN_NOMUTEX, NULL);
	if (!j->db)
		return journal_set_standard_error(j, JOURNAL_FAILED, "no memory");
	if (code != SQLITE_OK)
		return journal_set_sqlite_error(j);
	journal_harden(j);
	sqlite3_extended_result_codes(j->db, 0);
	sqlite3_busy_timeout(j->db, BUSY_MS);
	return true;
}

/*
 * WAL mode needs shared memory: over a network, two machines could corrupt the journal. The mode
 * can't change while another process uses WAL. That isn't an error.
 */
static bool set_modes(struct journal *j)
{
	bool ok;

	if (platform_is_on_local_disk(j->path)) {
		ok = db_exec(j->db, "PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL");
	} else {
		sqlite3_busy_timeout(j->db, 0);
		ok = db_exec(j->db, "PRAGMA journal_mode = DELETE") ||
		     sqlite3_errcode(j->db) == SQLITE_BUSY;
		sqlite3_busy_timeout(j->db, BUSY_MS);
		ok = ok && db_exec(j->db, "PRAGMA synchronous = FULL");
	}
	return (ok && db_exec(j->db, "PRAGMA foreign_keys = ON; PRAGMA trusted_schema = OFF")) ||
	       journal_set_sqlite_error(j);
}

static bool open_once(struct journal *j)
{
	bool ok = prepare_file(j) && open_database(j) && check_and_migrate(j);

	/* A read-only journal can still be read. */
	if (ok && sqlite3_db_readonly(j->db, "main") != 1)
		ok = set_modes(j);
	else if (ok && j->mode == JOURNAL_WRITE)
		ok = journal_set_standard_error(j, JOURNAL_READ_ONLY, strerror(EACCES));
	if (ok) {
		journal_clear_error(j);
	} else {
		sqlite3_close(j->db);
		j->db = NULL;
	}
	return ok;
}

/* Each attempt may wait for BUSY_MS itself, so the time limits them, besides their number. */
static void open_patiently(struct journal *j)
{
	double deadline = monotonic_now() + OPEN_SECONDS;

	for (j->attempts = 1; !open_once(j); j->attempts++) {
		if (j->error != JOURNAL_BUSY || j->attempts == OPEN_TRIES || monotonic_now() >= deadline)
			return;
		usleep(OPEN_PAUSE_US);
	}
}

struct journal *journal_open_with(const char *path, enum journal_mode mode,
                                  const char *const *schema, int version)
{
	struct journal *j = xcalloc(1, sizeof(*j));

	db_begin();
	*j = (struct journal){.path = xstrdup(path), .mode = mode, .schema = schema,
	                      .version = version, .time_limit = JOURNAL_SECONDS};
	open_patiently(j);
	return j;
}

struct journal *journal_open(const char *path, enum journal_mode mode)
{
	return journal_open_with(path, mode, journal_schema, journal_version);
}

void journal_close(struct journal *j)
{
	if (!j)
		return;
	sqlite3_close(j->db);
	sb_release(&j->why);
	free_all(j->path, j);
}

/* ---- transactions ---- */

static bool is_permanent(enum journal_error t)
{
	return t == JOURNAL_ENDLESS || t == JOURNAL_BROKEN || t == JOURNAL_FOREIGN ||
	       t == JOURNAL_NEWER || t == JOURNAL_MISSING;
}

bool journal_ready(struct journal *j)
{
	if (!j->db)
		return !is_permanent(j->error) && open_once(j);
	journal_set_time_limit(j, j->time_limit);
	return true;
}

bool journal_transaction(struct journal *j)
{
	if (!journal_ready(j) || is_permanent(j->error))
		return false;
	if (!sqlite3_get_autocommit(j->db)) /* an earlier rollback has failed */
		db_exec(j->db, "ROLLBACK");
	if (!db_exec(j->db, "BEGIN IMMEDIATE"))
		return journal_set_sqlite_error(j);
	journal_clear_error(j);
	return true;
}

bool journal_end(struct journal *j, bool ok)
{
	if (ok && db_exec(j->db, "COMMIT"))
		return true;
	if (j->error == JOURNAL_FINE)
		journal_set_sqlite_error(j);
	if (!sqlite3_get_autocommit(j->db))
		db_exec(j->db, "ROLLBACK");
	return false;
}
