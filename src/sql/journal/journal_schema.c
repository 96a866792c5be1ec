/* journal_schema - the tables of the journal, as the migrations that create them */
#include "sql/journal/journal_p.h"

/* Sessions. steps.number begins at 1. rpo and rto are in microseconds, or NULL if unbounded. */
static const char sessions[] =
	"CREATE TABLE contents("
	"  id INTEGER PRIMARY KEY,"
	"  hash TEXT NOT NULL UNIQUE,"
	"  bytes INTEGER NOT NULL,"
	"  text BLOB);"
	"CREATE TABLE explorations("
	"  id INTEGER PRIMARY KEY AUTOINCREMENT,"
	"  file TEXT NOT NULL,"
	"  path TEXT NOT NULL,"
	"  content INTEGER NOT NULL REFERENCES contents(id),"
	"  began INTEGER NOT NULL,"
	"  last INTEGER NOT NULL,"
	"  name TEXT NOT NULL DEFAULT '');"
	"CREATE INDEX explorations_by_last ON explorations(last);"
	"CREATE INDEX explorations_by_content ON explorations(content);"
	"CREATE TABLE steps("
	"  exploration INTEGER NOT NULL REFERENCES explorations(id) ON DELETE CASCADE,"
	"  number INTEGER NOT NULL,"
	"  at INTEGER NOT NULL,"
	"  actions TEXT NOT NULL,"
	"  undone INTEGER NOT NULL,"
	"  ok INTEGER NOT NULL, degraded INTEGER NOT NULL, at_risk INTEGER NOT NULL, write_only INTEGER NOT NULL,"
	"  read_only INTEGER NOT NULL, stale INTEGER NOT NULL, down INTEGER NOT NULL, split INTEGER NOT NULL,"
	"  data_safe INTEGER NOT NULL, data_tail INTEGER NOT NULL, data_stale INTEGER NOT NULL,"
	"  data_backup INTEGER NOT NULL, data_lost INTEGER NOT NULL,"
	"  rpo INTEGER, rto INTEGER,"
	"  stopped INTEGER NOT NULL,"
	"  PRIMARY KEY(exploration, number)) WITHOUT ROWID;";

/* Checks. tolerances.value is NULL if no number of failures breaks the target. */
static const char checks[] =
	"CREATE TABLE checks("
	"  id INTEGER PRIMARY KEY AUTOINCREMENT,"
	"  at INTEGER NOT NULL,"
	"  file TEXT NOT NULL,"
	"  path TEXT NOT NULL,"
	"  hash TEXT NOT NULL,"
	"  revision TEXT NOT NULL,"
	"  errors INTEGER NOT NULL, warnings INTEGER NOT NULL, notes INTEGER NOT NULL);"
	"CREATE INDEX checks_by_path ON checks(path, at);"
	"CREATE TABLE findings("
	"  id INTEGER PRIMARY KEY,"
	"  checked INTEGER NOT NULL REFERENCES checks(id) ON DELETE CASCADE,"
	"  code TEXT NOT NULL, severity TEXT NOT NULL, service TEXT NOT NULL,"
	"  groups INTEGER NOT NULL,"
	"  message TEXT NOT NULL);"
	"CREATE INDEX findings_by_check ON findings(checked);"
	"CREATE TABLE tolerances("
	"  id INTEGER PRIMARY KEY,"
	"  checked INTEGER NOT NULL REFERENCES checks(id) ON DELETE CASCADE,"
	"  service TEXT NOT NULL, target TEXT NOT NULL, level TEXT NOT NULL,"
	"  value INTEGER);"
	"CREATE INDEX tolerances_by_check ON tolerances(checked);";

/*
 * A random token identifies a session that is being written. A COMMIT that reports an error may
 * still have succeeded, so the next attempt looks for the token. Sessions from older versions have
 * 0.
 */
static const char tokens[] =
	"ALTER TABLE explorations ADD COLUMN token INTEGER NOT NULL DEFAULT 0;"
	"CREATE UNIQUE INDEX explorations_by_token ON explorations(token) WHERE token <> 0;";

/* Included files, also indirect ones, in the order of loading: see struct saved_inclusion. */
static const char inclusions[] =
	"CREATE TABLE inclusions("
	"  exploration INTEGER NOT NULL REFERENCES explorations(id) ON DELETE CASCADE,"
	"  place INTEGER NOT NULL,"
	"  parent INTEGER NOT NULL, number INTEGER NOT NULL,"
	"  written TEXT NOT NULL, file TEXT NOT NULL,"
	"  content INTEGER NOT NULL REFERENCES contents(id),"
	"  PRIMARY KEY(exploration, place)) WITHOUT ROWID;"
	"CREATE INDEX inclusions_by_content ON inclusions(content);";

/*
 * No table changes. Since this version, steps can add and remove members of shards. Older programs
 * can't read such steps, so they must not open the journal.
 */
static const char member_actions[] = "";

/* --load of the sessions that have one, as a share, and their edits of the placement */
static const char loads_and_moves[] =
	"CREATE TABLE loads("
	"  exploration INTEGER PRIMARY KEY REFERENCES explorations(id) ON DELETE CASCADE,"
	"  share REAL NOT NULL);"
	"CREATE TABLE moves("
	"  exploration INTEGER PRIMARY KEY REFERENCES explorations(id) ON DELETE CASCADE,"
	"  actions TEXT NOT NULL);";

/* What `trend` needs to say why a result has changed. */
static const char causes[] = "ALTER TABLE findings ADD COLUMN requirement TEXT;"
							 "ALTER TABLE findings ADD COLUMN reason TEXT;"
							 "CREATE TABLE settings("
							 "  id INTEGER PRIMARY KEY,"
							 "  checked INTEGER NOT NULL REFERENCES checks(id) ON DELETE CASCADE,"
							 "  service TEXT NOT NULL, text TEXT NOT NULL);"
							 "CREATE INDEX settings_by_check ON settings(checked);";

/* In sessions from older versions, `replace` left running machines alone. */
static const char wiping_replace[] =
	"ALTER TABLE explorations ADD COLUMN replace_wipes INTEGER NOT NULL DEFAULT 0;";

/* What resuming needs: the edits that were last written to the file, and what was selected. */
static const char resuming[] = "ALTER TABLE explorations ADD COLUMN saved_edits TEXT;"
							   "ALTER TABLE explorations ADD COLUMN selection TEXT;"
							   "ALTER TABLE explorations ADD COLUMN level INTEGER;";

/* Edits can have "unset" and "declare", which older versions can't read. No table changes. */
static const char whole_fixes[] = "";

const char *const journal_schema[] = {
	sessions,        checks, tokens,         inclusions, member_actions,
	loads_and_moves, causes, wiping_replace, resuming,   whole_fixes,
};
const int journal_version = COUNT_OF(journal_schema);
