/* journal_checks - saved results of `check --record`: findings and tolerances by file and time */
#include <stdio.h>

#include "sql/db_p.h"
#include "sql/journal/journal_p.h"

/* ---- writing ---- */

static bool insert_findings(struct journal *j, int64_t id, const struct saved_check *c)
{
	DB_STATEMENT st = db_prepare(
		j->db, "INSERT INTO findings(checked, code, severity, service, groups, message, "
			   "requirement, reason) VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)");

	VEC_EACH(f, &c->findings)
		if (!db_write(st, "%jd%s%s%s%jd%s%s%s", id, f->code, f->severity, f->service,
		              (int64_t)f->shards, f->message, f->requirement, f->reason))
			return false;
	return st;
}

static bool insert_tolerances(struct journal *j, int64_t id, const struct saved_check *c)
{
	/* the number is TOLERATES_ANY */
	DB_STATEMENT st = db_prepare(j->db,
	                             "INSERT INTO tolerances(checked, service, target, level, value) "
	                             "VALUES(?1, ?2, ?3, ?4, nullif(?5, 2147483647))");

	VEC_EACH(t, &c->tolerances)
		if (!db_write(st, "%jd%s%s%s%d", id, t->service, t->target, t->level, t->value))
			return false;
	return st;
}

static bool insert_settings(struct journal *j, int64_t id, const struct saved_check *c)
{
	DB_STATEMENT st = db_prepare(j->db,
	                             "INSERT INTO settings(checked, service, text) VALUES(?1, ?2, ?3)");

	VEC_EACH(s, &c->settings)
		if (!db_write(st, "%jd%s%s", id, s->service, s->text))
			return false;
	return st;
}

bool journal_check(struct journal *j, const struct saved_check *c)
{
	if (!journal_transaction(j))
		return false;
	DB_STATEMENT st = db_query(
		j->db, "INSERT INTO checks(at, file, path, hash, revision, errors, warnings, notes) "
		       "VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)",
		"%jd%s%s%s%s%jd%jd%jd", c->at, c->file.name, c->file.path, c->file.hash, c->commit,
		(int64_t)c->errors, (int64_t)c->warnings, (int64_t)c->notes);
	int64_t id = db_run(st) ? sqlite3_last_insert_rowid(j->db) : 0;
	return journal_end(j, id && insert_findings(j, id, c) && insert_tolerances(j, id, c) &&
	                          insert_settings(j, id, c));
}

/* ---- reading ---- */

static bool read_findings(struct journal *j, struct arena *a, struct saved_check *c)
{
	DB_STATEMENT st = db_query(
		j->db,
		"SELECT code, severity, service, groups, message, requirement, reason "
		"FROM findings WHERE checked = ?1 ORDER BY id",
		"%jd", c->id);

	while (journal_row(j, st, a))
		vec_push(&c->findings, (struct saved_finding){
								   .code = db_copy(st, 0, a),
								   .severity = db_copy(st, 1, a),
								   .service = db_copy(st, 2, a),
								   .shards = (uint64_t)sqlite3_column_int64(st, 3),
								   .message = db_copy(st, 4, a),
								   .requirement = db_copy(st, 5, a),
								   .reason = db_copy(st, 6, a),
							   });
	return journal_rows_end(j, st, a);
}

static bool read_tolerances(struct journal *j, struct arena *a, struct saved_check *c)
{
	DB_STATEMENT st = db_query(
		j->db, "SELECT service, target, level, ifnull(value, 2147483647) FROM tolerances "
		       "WHERE checked = ?1 ORDER BY id", "%jd", c->id);

	while (journal_row(j, st, a))
		vec_push(&c->tolerances, (struct saved_tolerance){
			.service = db_copy(st, 0, a),
			.target = db_copy(st, 1, a),
			.level = db_copy(st, 2, a),
			.value = sqlite3_column_int(st, 3),
		});
	return journal_rows_end(j, st, a);
}

static bool read_settings(struct journal *j, struct arena *a, struct saved_check *c)
{
	DB_STATEMENT st = db_query(
		j->db, "SELECT service, text FROM settings WHERE checked = ?1 ORDER BY id", "%jd", c->id);

	while (journal_row(j, st, a))
		vec_push(&c->settings, (struct saved_setting){db_copy(st, 0, a), db_copy(st, 1, a)});
	return journal_rows_end(j, st, a);
}

static bool read_checks(struct journal *j, const char *path, const char *name, int64_t since,
                        struct arena *a, check_list *ret)
{
	DB_STATEMENT st = db_query(
		j->db, "SELECT id, at, file, path, hash, revision, errors, warnings, notes FROM checks "
		       "WHERE (?1 IS NOT NULL AND path = ?1 OR ?1 IS NULL AND file = ?2) AND at >= ?3 "
		       "ORDER BY at, id",
		"%s%s%jd", path, name, since);

	while (journal_row(j, st, a)) {
		struct saved_check c = {
			.id = sqlite3_column_int64(st, 0),
			.at = db_time(st, 1),
			.file = {.name = db_copy(st, 2, a), .path = db_copy(st, 3, a)},
			.commit = db_copy(st, 5, a),
			.errors = (uint64_t)sqlite3_column_int64(st, 6),
			.warnings = (uint64_t)sqlite3_column_int64(st, 7),
			.notes = (uint64_t)sqlite3_column_int64(st, 8),
		};

		snprintf(c.file.hash, sizeof(c.file.hash), "%s", db_text(st, 4));
		vec_push(ret, c);
	}
	return journal_rows_end(j, st, a);
}

bool journal_checks(struct journal *j, const char *path, const char *name, int64_t since,
                    struct arena *a, check_list *ret)
{
	if (!journal_ready(j))
		return false;
	if (!db_exec(j->db, "BEGIN"))
		return journal_set_sqlite_error(j);
	bool ok = read_checks(j, path, name, since, a, ret);
	for (size_t i = 0; ok && i < ret->len; i++)
		ok = read_findings(j, a, &ret->at[i]) && read_tolerances(j, a, &ret->at[i]) &&
		     read_settings(j, a, &ret->at[i]);
	db_exec(j->db, "COMMIT");
	return ok;
}

void check_list_release(check_list *checks)
{
	for (size_t i = 0; i < checks->len; i++)
		free_all(checks->at[i].findings.at, checks->at[i].tolerances.at, checks->at[i].settings.at);
	vec_free(checks);
}
