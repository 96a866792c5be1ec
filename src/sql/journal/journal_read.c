/* journal_read - reads and deletes saved sessions */

#include <stdio.h>

#include "sql/db_p.h"
#include "sql/journal/journal_p.h"

static bool is_readable(struct journal *j)
{
	return journal_ready(j) && j->error != JOURNAL_BROKEN && j->error != JOURNAL_ENDLESS;
}

/* ---- list of sessions ---- */

#define ABOUT "e.id, e.began, e.last, e.name, e.file, e.path, c.hash, " \
	"(SELECT count(*) FROM steps s WHERE s.exploration = e.id), " \
	"(SELECT count(*) FROM steps s WHERE s.exploration = e.id AND s.undone) "
#define ABOUT_COLUMNS 9

static struct session_info read_about(sqlite3_stmt *st, struct arena *a)
{
	return (struct session_info){
		.id = sqlite3_column_int64(st, 0),
		.began = db_time(st, 1),
		.last = db_time(st, 2),
		.name = db_copy(st, 3, a),
		.file = db_copy(st, 4, a),
		.path = db_copy(st, 5, a),
		.hash = db_copy(st, 6, a),
		.nsteps = (uint32_t)sqlite3_column_int64(st, 7),
		.nundone = (uint32_t)sqlite3_column_int64(st, 8),
	};
}

static const char list_sql[] =
	"SELECT " ABOUT "FROM explorations e JOIN contents c ON c.id = e.content "
	"WHERE e.last >= ?1 "
	"AND (?2 IS NULL AND ?3 IS NULL OR e.path = ?2 OR e.file = ?3) "
	"AND (?4 IS NULL OR instr(lower(e.name), lower(?4)) OR instr(lower(e.file), lower(?4)) OR EXISTS "
	"(SELECT 1 FROM steps s WHERE s.exploration = e.id AND instr(lower(s.actions), lower(?4)))) "
	"ORDER BY e.last DESC, e.id DESC LIMIT ?5";

bool journal_list(struct journal *j, const struct log_filter *f, struct arena *a, session_list *ret)
{
	if (!is_readable(j))
		return false;
	DB_STATEMENT st = db_query(j->db, list_sql, "%jd%s%s%s%jd", f->since, f->path, f->file, f->text,
	                           f->limit ? (int64_t)f->limit : -1);
	while (journal_row(j, st, a))
		vec_push(ret, read_about(st, a));
	return journal_rows_end(j, st, a);
}

uint32_t journal_count_edits(struct journal *j, int64_t id)
{
	DB_STATEMENT st = db_query(
		j->db, "SELECT 1 + (length(actions) - length(replace(actions, ' then ', ''))) / 6 "
		       "FROM moves WHERE exploration = ?1 AND actions != ''", "%jd", id);

	return db_row(st) ? (uint32_t)sqlite3_column_int64(st, 0) : 0;
}

/* ---- a single session ---- */

static struct saved_outcome read_outcome(sqlite3_stmt *st, int at)
{
	struct saved_outcome o;

	for (int i = 0; i < JOURNAL_STATUSES; i++)
		o.status[i] = (uint32_t)sqlite3_column_int64(st, at++);
	for (int i = 0; i < JOURNAL_VERDICTS; i++)
		o.data[i] = (uint32_t)sqlite3_column_int64(st, at++);
	o.rpo = sqlite3_column_int64(st, at++);
	o.rto = sqlite3_column_int64(st, at++);
	o.stopped = (uint32_t)sqlite3_column_int64(st, at);
	return o;
}

static bool read_steps(struct journal *j, struct arena *a, struct saved_session *ret)
{
	/* max: any duration below 0 is DURATION_NONE */
	DB_STATEMENT st = db_query(
		j->db,
		"SELECT actions, at, undone, ok, degraded, at_risk, write_only, read_only, "
		"stale, down, split, data_safe, data_tail, data_stale, data_backup, data_lost, "
		"max(ifnull(rpo, -1), -1), max(ifnull(rto, -1), -1), "
		"stopped FROM steps WHERE exploration = ?1 ORDER BY number",
		"%jd", ret->about.id);

	if (!journal_has_room(j, ret->about.nsteps, a))
		return false;
	ret->steps = arena_alloc(a, (ret->about.nsteps + 1) * sizeof(*ret->steps));
	while (ret->nsteps < ret->about.nsteps && db_row(st) && journal_has_room(j, 0, a))
		ret->steps[ret->nsteps++] = (struct saved_step){
			.actions = db_copy(st, 0, a),
			.at = db_time(st, 1),
			.undone = sqlite3_column_int64(st, 2) != 0,
			.outcome = read_outcome(st, 3),
		};
	return journal_rows_end(j, st, a);
}

/* Returns the contents of a file, or NULL if they weren't stored. */
static const char *read_content(sqlite3_stmt *st, int column, struct arena *a, size_t *ret_len)
{
	const void *text = sqlite3_column_blob(st, column);

	*ret_len = 0;
	if (sqlite3_column_type(st, column) == SQLITE_NULL)
		return NULL;
	*ret_len = (size_t)sqlite3_column_bytes(st, column);
	return arena_strndup(a, text ? text : "", *ret_len);
}

static struct saved_inclusion read_inclusion(sqlite3_stmt *st, struct arena *a)
{
	struct saved_inclusion i = {
		.parent = (uint32_t)sqlite3_column_int64(st, 0),
		.number = (uint32_t)sqlite3_column_int64(st, 1),
		.written = db_copy(st, 2, a),
		.name = db_copy(st, 3, a),
	};

	snprintf(i.hash, sizeof(i.hash), "%s", db_text(st, 4));
	i.text = read_content(st, 5, a, &i.len);
	return i;
}

static bool read_inclusions(struct journal *j, struct arena *a, struct saved_session *ret)
{
	DB_STATEMENT st = db_query(j->db,
	                           "SELECT i.parent, i.number, i.written, i.file, c.hash, c.text "
	                           "FROM inclusions i JOIN contents c ON c.id = i.content "
	                           "WHERE i.exploration = ?1 ORDER BY i.place", "%jd", ret->about.id);
	CLEANUP(vec_release) VEC(struct saved_inclusion) all = {0};

	while (db_row(st))
		vec_push(&all, read_inclusion(st, a));
	ret->ninclusions = all.len;
	ret->inclusions = ARENA_COPY(a, &all);
	return journal_rows_end(j, st, a);
}

/* Skips values that --load can't have. */
static bool read_load(struct journal *j, struct arena *a, struct saved_session *ret)
{
	DB_STATEMENT st = db_query(
		j->db, "SELECT share FROM loads WHERE exploration = ?1 AND share BETWEEN 0 AND 1e7", "%jd",
		ret->about.id);

	if (db_row(st))
		ret->usual_load = arena_copy(a, &(double){sqlite3_column_double(st, 0)}, sizeof(double));
	return journal_rows_end(j, st, a);
}

static bool read_moves(struct journal *j, struct arena *a, struct saved_session *ret)
{
	DB_STATEMENT st = db_query(j->db, "SELECT actions FROM moves WHERE exploration = ?1", "%jd",
	                           ret->about.id);

	if (db_row(st))
		ret->tried = db_copy(st, 0, a);
	return journal_rows_end(j, st, a);
}

/* Must run in a transaction, so that no steps are added between the queries. */
static enum journal_found read_session(struct journal *j, int64_t id, struct arena *a,
                                       struct saved_session *ret)
{
	DB_STATEMENT st = db_query(
		j->db,
		"SELECT " ABOUT ", c.text, e.replace_wipes, e.saved_edits, e.selection, e.level "
		"FROM explorations e JOIN contents c ON c.id = e.content WHERE e.id = ?1",
		"%jd", id);

	*ret = (struct saved_session){0};
	if (!db_row(st))
		return journal_rows_end(j, st, a) ? JOURNAL_NO_SUCH : JOURNAL_UNREAD;
	ret->about = read_about(st, a);
	ret->text = read_content(st, ABOUT_COLUMNS, a, &ret->len);
	ret->has_old_replace = !sqlite3_column_int64(st, ABOUT_COLUMNS + 1);
	if (sqlite3_column_type(st, ABOUT_COLUMNS + 2) != SQLITE_NULL)
		ret->saved_edits = db_copy(st, ABOUT_COLUMNS + 2, a);
	ret->selection = db_copy(st, ABOUT_COLUMNS + 3, a);
	ret->level = (uint8_t)sqlite3_column_int(st, ABOUT_COLUMNS + 4);
	bool ok = read_inclusions(j, a, ret) && read_load(j, a, ret) && read_moves(j, a, ret) &&
	          read_steps(j, a, ret);
	return ok ? JOURNAL_FOUND : JOURNAL_UNREAD;
}

enum journal_found journal_read(struct journal *j, int64_t id, struct arena *a,
                                struct saved_session *ret)
{
	if (!is_readable(j))
		return JOURNAL_UNREAD;
	if (!db_exec(j->db, "BEGIN")) {
		journal_set_sqlite_error(j);
		return JOURNAL_UNREAD;
	}
	enum journal_found found = read_session(j, id, a, ret);
	db_exec(j->db, "COMMIT");
	return found;
}

bool journal_actions(struct journal *j, int64_t id, uint32_t most, struct arena *a,
                     struct strbuf *ret)
{
	if (!is_readable(j))
		return false;
	DB_STATEMENT st = db_query(j->db, "SELECT actions FROM steps WHERE exploration = ?1 AND NOT undone "
	                           "ORDER BY number LIMIT ?2", "%jd%jd", id, (int64_t)most);
	while (db_row(st) && journal_has_room(j, 0, a))
		sb_addf(ret, "%s%s", ret->len ? " then " : "", db_copy(st, 0, a));
	return journal_rows_end(j, st, a);
}

/* ---- deleting ---- */

static bool delete_rows(struct journal *j, const char *sql, int64_t value, uint32_t *ret_n)
{
	DB_STATEMENT st = db_query(j->db, sql, "%jd", value);
	bool ok = db_run(st);

	*ret_n = ok ? (uint32_t)sqlite3_changes(j->db) : 0;
	return ok;
}

/* Deletes file contents that are no longer used. */
static bool journal_delete_unused(struct journal *j)
{
	return db_exec(j->db, "DELETE FROM contents WHERE NOT EXISTS "
	                      "(SELECT 1 FROM explorations WHERE content = contents.id) AND NOT EXISTS "
	                      "(SELECT 1 FROM inclusions WHERE content = contents.id)");
}

bool journal_delete(struct journal *j, int64_t id, bool *ret_found)
{
	uint32_t deleted;

	if (!journal_transaction(j))
		return false;
	bool ok = delete_rows(j, "DELETE FROM explorations WHERE id = ?1", id, &deleted) &&
	          journal_delete_unused(j);
	*ret_found = deleted > 0;
	return journal_end(j, ok);
}

/* Also shrinks the file, unless another program is using it. */
bool journal_prune(struct journal *j, int64_t before, struct pruned *ret)
{
	*ret = (struct pruned){0};
	if (!journal_transaction(j))
		return false;
	journal_set_time_limit(j, JOURNAL_PRUNING_FACTOR * j->time_limit);
	bool ok = delete_rows(j, "DELETE FROM explorations WHERE last < ?1", before,
	                      &ret->sessions) &&
	          delete_rows(j, "DELETE FROM checks WHERE at < ?1", before, &ret->checks) &&
	          journal_delete_unused(j);
	if (!journal_end(j, ok))
		return false;
	if (ret->sessions || ret->checks)
		db_exec(j->db, "VACUUM");
	return true;
}
