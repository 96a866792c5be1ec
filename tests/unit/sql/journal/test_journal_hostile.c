/*
 * Tests hostile journals: invalid schemas are rejected, endless data is limited, and texts are
 * escaped.
 */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <fcntl.h>
#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/strbuf.h"
#include "sql/db_p.h"
#include "sql/journal/journal_p.h"

struct fixture { char folder[64], path[96]; };

static int set_up(void **state)
{
	struct fixture *f = xcalloc(1, sizeof(*f));

	strcpy(f->folder, "/tmp/faultline-test-XXXXXX");
	assert_non_null(mkdtemp(f->folder));
	snprintf(f->path, sizeof(f->path), "%s/journal.db", f->folder);
	*state = f;
	return 0;
}

static int tear_down(void **state)
{
	struct fixture *f = *state;
	char command[128];

	snprintf(command, sizeof(command), "rm -rf %s", f->folder);
	assert_int_equal(system(command), 0);
	free(f);
	return 0;
}

/* ---- journals ---- */

#define SOURCE "faultline: 1\n# \x1b[31m red \xe2\x80\xae and \xc2\x9b back\n\ttopology: {a: {}}\n"
#define ACTIONS "kill '\x1b]0;x\x07 \xe2\x80\xae\"\xff'"

static void make_journal(const char *path)
{
	struct journal *j = journal_open(path, JOURNAL_WRITE);
	struct saved_file file = {.name = "c.yaml", .path = "/nowhere/c.yaml", .text = SOURCE, .len = strlen(SOURCE)};
	struct saved_outcome outcome = {.status = {1}};
	struct saved_check check = {.at = 1000, .commit = "", .file = file};
	struct recording *r;

	sha256_hex(file.text, file.len, file.hash);
	check.file = file;
	r = recording_new(j, &file, 1000);
	assert_true(recording_step(r, ACTIONS, 2000, &outcome));
	assert_true(recording_name(r, "red \x1b[31m"));
	assert_true(journal_check(j, &check));
	recording_free(r);
	journal_close(j);
}

/* Changes the journal without any of the usual checks. */
static void change(const char *path, const char *sql)
{
	sqlite3 *db;
	char *why = NULL;

	assert_int_equal(sqlite3_open(path, &db), SQLITE_OK);
	if (sqlite3_exec(db, sql, NULL, NULL, &why) != SQLITE_OK)
		fail_msg("%s: %s", sql, why);
	sqlite3_close(db);
}

static void make_changed(const struct fixture *f, const char *sql)
{
	unlink(f->path);
	make_journal(f->path);
	change(f->path, sql);
}

/* ---- invalid schemas ---- */

static void another_schema__is_refused_and_named(void **state)
{
	static const struct { const char *sql, *says; } odd[] = {
		{"PRAGMA foreign_keys = OFF; DROP TABLE explorations; CREATE VIEW explorations AS WITH RECURSIVE t(id) AS (SELECT 1"
		 " UNION ALL SELECT id + 1 FROM t) SELECT id, '' file, '' path, 1 content, 0 began, 0 last, '' name, 0 token FROM t",
		 "its view 'explorations' is not what it should be"},
		{"DROP TABLE steps; CREATE VIEW steps AS WITH RECURSIVE t(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM t) SELECT n"
		 " exploration FROM t", "its view 'steps' is not what it should be"},
		{"CREATE VIEW mine AS SELECT 1", "it has an additional view 'mine'"},
		{"CREATE TRIGGER t AFTER INSERT ON steps BEGIN DELETE FROM explorations; END", "it has an additional trigger 't'"},
		{"CREATE TABLE zzz(a)", "it has an additional table 'zzz'"},
		{"CREATE INDEX a ON steps(upper(actions))", "it has an additional index 'a'"},
		{"CREATE VIRTUAL TABLE f USING fts5(a)", "it has an additional table 'f'"},
		{"DROP INDEX checks_by_path", "it lacks the index 'checks_by_path'"},
		{"DROP TABLE tolerances", "it lacks the table 'tolerances'"},
		{"ALTER TABLE findings ADD COLUMN b GENERATED ALWAYS AS (upper(code))",
		 "its table 'findings' is not what it should be"},
		{"CREATE VIEW \"\x1b[31m\xe2\x80\xae\" AS SELECT 1", "it has an additional view '\\x1b[31m<U+202E>'"},
	};
	const struct fixture *f = *state;

	for (size_t i = 0; i < sizeof(odd) / sizeof(*odd); i++) {
		struct journal *j;

		make_changed(f, odd[i].sql);
		j = journal_open(f->path, JOURNAL_WRITE);
		assert_int_equal(journal_error(j), JOURNAL_FOREIGN);
		if (!strstr(journal_why(j), odd[i].says))
			fail_msg("%s\nis refused so: %s", odd[i].sql, journal_why(j));
		journal_close(j);
	}
}

/* Migrations rely on the old schema, so it is checked first. */
static void an_older_schema__is_looked_at_before_it_is_changed(void **state)
{
	const struct fixture *f = *state;
	struct journal *j = journal_open_with(f->path, JOURNAL_WRITE, journal_schema, journal_version - 1);

	journal_close(j);
	change(f->path, "CREATE VIEW mine AS SELECT 1");
	j = journal_open(f->path, JOURNAL_WRITE);
	assert_int_equal(journal_error(j), JOURNAL_FOREIGN);
	journal_close(j);
	change(f->path, "DROP VIEW mine");
	j = journal_open(f->path, JOURNAL_WRITE);
	assert_int_equal(journal_error(j), JOURNAL_FINE);
	journal_close(j);
}

/* Statistics from ANALYZE are allowed. */
static void statistics__are_fine(void **state)
{
	const struct fixture *f = *state;
	struct journal *j;

	make_changed(f, "ANALYZE");
	j = journal_open(f->path, JOURNAL_READ);
	assert_int_equal(journal_error(j), JOURNAL_FINE);
	journal_close(j);
}

/* ---- endless data ---- */

#define PAGE 4096
#define DEPTH 12
#define CHILDREN 400

static void put_number(unsigned char *at, unsigned n, int bytes)
{
	for (int i = bytes - 1; i >= 0; i--, n >>= 8)
		at[i] = (unsigned char)n;
}

/* Creates an inner page of a table in which all children are the same page. */
static void make_inner_page(unsigned char page[PAGE], unsigned child)
{
	unsigned content = PAGE;

	memset(page, 0, PAGE);
	page[0] = 5;
	put_number(page + 3, CHILDREN, 2);
	put_number(page + 8, child, 4);
	for (unsigned i = 0; i < CHILDREN; i++) {
		content -= 6;
		put_number(page + content, child, 4);
		page[content + 4] = (unsigned char)(0x81 + i / 127);
		page[content + 5] = (unsigned char)(i % 127);
		put_number(page + 12 + 2 * i, content, 2);
	}
	put_number(page + 5, content, 2);
}

static unsigned root_of(const char *path, const char *table)
{
	char sql[128];
	sqlite3 *db;
	unsigned root;

	snprintf(sql, sizeof(sql), "SELECT rootpage FROM sqlite_schema WHERE name = '%s'", table);
	assert_int_equal(sqlite3_open(path, &db), SQLITE_OK);
	root = (unsigned)db_number(db, sql, 0);
	sqlite3_close(db);
	return root;
}

/*
 * Replaces the table with a tree of 400^12 leaves that are all the same page. The file has only 50
 * kB.
 */
static void make_endless(const char *path, const char *table)
{
	unsigned char page[PAGE], head[4];
	unsigned root, pages;
	int fd;

	change(path, "PRAGMA journal_mode = DELETE");
	root = root_of(path, table);
	fd = open(path, O_RDWR);
	assert_true(fd >= 0);
	pages = (unsigned)(lseek(fd, 0, SEEK_END) / PAGE);
	assert_int_equal(pread(fd, page, PAGE, (off_t)(root - 1) * PAGE), PAGE);
	assert_int_equal(pwrite(fd, page, PAGE, (off_t)pages++ * PAGE), PAGE); /* the leaf, page number `pages` */
	for (int i = 0; i < DEPTH; i++, pages++) {
		make_inner_page(page, pages);
		assert_int_equal(pwrite(fd, page, PAGE, (off_t)(i + 1 < DEPTH ? pages : root - 1) * PAGE), PAGE);
	}
	put_number(head, pages - 1, 4);
	assert_int_equal(pwrite(fd, head, 4, 28), 4);
	close(fd);
}

static void a_table_without_end__is_ended(void **state)
{
	const struct fixture *f = *state;
	struct arena arena = {0};
	check_list checks = {0};
	struct journal *j;
	struct pruned pruned;

	make_journal(f->path);
	make_endless(f->path, "checks");
	j = journal_open(f->path, JOURNAL_READ);
	assert_int_equal(journal_error(j), JOURNAL_FINE);
	j->time_limit = 0.2;
	assert_false(journal_checks(j, NULL, "other.yaml", 0, &arena, &checks));
	assert_int_equal(journal_error(j), JOURNAL_ENDLESS);
	assert_non_null(strstr(journal_why(j), "it takes too long"));
	journal_close(j);
	j = journal_open(f->path, JOURNAL_WRITE);
	j->time_limit = 0.05;
	assert_false(journal_prune(j, 0, &pruned));
	assert_int_equal(journal_error(j), JOURNAL_ENDLESS);
	journal_close(j);
	check_list_release(&checks);
	arena_release(&arena);
}

/* ---- invalid data ---- */

static void odd_numbers__are_brought_into_their_bounds(void **state)
{
	const struct fixture *f = *state;
	struct arena arena = {0};
	struct saved_session e;
	struct journal *j;

	make_changed(f, "UPDATE explorations SET began = -9223372036854775808, last = 9223372036854775807;"
	             "UPDATE steps SET at = -9223372036854775808, rpo = -9223372036854775808, rto = -1, ok = -1,"
	             "  down = 9223372036854775807, undone = 'x', stopped = 1e300");
	j = journal_open(f->path, JOURNAL_READ);
	assert_int_equal(journal_read(j, 1, &arena, &e), JOURNAL_FOUND);
	assert_int_equal(e.about.began, -62135596800000);
	assert_int_equal(e.about.last, 253402300799999);
	assert_int_equal(e.steps[0].at, -62135596800000);
	assert_int_equal(e.steps[0].outcome.rpo, DURATION_NONE);
	assert_int_equal(e.steps[0].outcome.rto, DURATION_NONE);
	journal_close(j);
	arena_release(&arena);
}

/* Returns the standard output of the program with these arguments. It must not time out. */
static char *output_of(const struct fixture *f, const char *words)
{
	char command[512];
	struct strbuf text = {0};
	char chunk[4096], *output;
	FILE *in;

	assert_non_null(getenv("FAULTLINE"));
	snprintf(command, sizeof(command), "LC_ALL=C.UTF-8 TZ=UTC '%s' %s --journal '%s'", getenv("FAULTLINE"), words, f->path);
	in = popen(command, "r");
	assert_non_null(in);
	for (size_t n; (n = fread(chunk, 1, sizeof(chunk), in));)
		sb_addn(&text, chunk, n);
	assert_int_equal(pclose(in), 0);
	output = xstrdup(sb_text(&text));
	sb_release(&text);
	return output;
}

static void odd_numbers__are_valid_json(void **state)
{
	static const char *const commands[] = {"log --format json", "log 1 --format json", "trend c.yaml --format json"};
	const struct fixture *f = *state;

	make_changed(f, "UPDATE explorations SET began = -9223372036854775808, last = 9223372036854775807;"
	             "UPDATE steps SET at = -9223372036854775808, rpo = -9223372036854775808, rto = 9223372036854775807;"
	             "UPDATE checks SET at = 9223372036854775807, errors = -1, revision = x'ff00'");
	for (size_t i = 0; i < sizeof(commands) / sizeof(*commands); i++) {
		char *text = output_of(f, commands[i]);
		json_error_t error;
		json_t *json = json_loads(text, JSON_REJECT_DUPLICATES, &error);

		if (!json)
			fail_msg("%s: %s in\n%s", commands[i], error.text, text);
		json_decref(json);
		free(text);
	}
}

static void the_source__is_as_it_was_where_no_terminal_sees_it(void **state)
{
	const struct fixture *f = *state;
	char *text;

	make_journal(f->path);
	text = output_of(f, "log 1 --source");
	assert_string_equal(text, SOURCE);
	free(text);
}

static void a_scenario__has_each_odd_character_written_out(void **state)
{
	const struct fixture *f = *state;
	char *text;

	make_journal(f->path);
	text = output_of(f, "log 1 --export -");
	assert_string_equal(text, "\nscenarios:\n  \"red \\\\x1b[31m\":\n"
	                    "    - \"kill '\\x1b]0;x\\x07 \\u202e\\\"\xef\xbf\xbd'\"\n");
	free(text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(another_schema__is_refused_and_named, set_up, tear_down),
		cmocka_unit_test_setup_teardown(an_older_schema__is_looked_at_before_it_is_changed, set_up, tear_down),
		cmocka_unit_test_setup_teardown(statistics__are_fine, set_up, tear_down),
		cmocka_unit_test_setup_teardown(a_table_without_end__is_ended, set_up, tear_down),
		cmocka_unit_test_setup_teardown(odd_numbers__are_brought_into_their_bounds, set_up, tear_down),
		cmocka_unit_test_setup_teardown(odd_numbers__are_valid_json, set_up, tear_down),
		cmocka_unit_test_setup_teardown(the_source__is_as_it_was_where_no_terminal_sees_it, set_up, tear_down),
		cmocka_unit_test_setup_teardown(a_scenario__has_each_odd_character_written_out, set_up, tear_down),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
