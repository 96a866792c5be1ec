/*
 * Tests sessions in the journal: a killed one can be listed, replayed and opened again, and errors
 * are reported once.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <signal.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/mem.h"
#include "lib/harness.h"
#include "sql/journal/journal.h"

#define PATIENCE 5000 /* in milliseconds */

static const char yaml[] =
	"faultline: 1\n"
	"title: Kept\n"
	"levels: [az, node]\n"
	"topology: {a: [a-1], b: [b-1], c: [c-1]}\n"
	"services: {kv: {survive: [az], groups: {g: [a-1, b-1, c-1]}}}\n";

struct fixture { char folder[64], file[96], journal[128]; };

static void write_file(const char *path, const char *text)
{
	FILE *out = fopen(path, "w");

	assert_non_null(out);
	fputs(text, out);
	fclose(out);
}

static int set_up(void **state)
{
	struct fixture *f = xcalloc(1, sizeof(*f));

	strcpy(f->folder, "/tmp/faultline-test-XXXXXX");
	assert_non_null(mkdtemp(f->folder));
	snprintf(f->file, sizeof(f->file), "%s/kept.yaml", f->folder);
	snprintf(f->journal, sizeof(f->journal), "FAULTLINE_JOURNAL=%s/journal.db", f->folder);
	write_file(f->file, yaml);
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

static struct harness *start(const struct fixture *f, const char *const argv[])
{
	const char *all[16] = { getenv("FAULTLINE") };

	assert_non_null(all[0]);
	for (size_t i = 0; argv[i]; i++)
		all[i + 1] = argv[i];
	return harness_start_with(24, 80, (const char *[]){ f->journal, "TZ=UTC", "SOURCE_DATE_EPOCH=1767225600", NULL }, all);
}

#define START(f, ...) start((f), (const char *[]){ __VA_ARGS__, NULL })

static void quit(struct harness *h)
{
	harness_send(h, "q");
	assert_int_equal(harness_stop(h), 0);
	assert_true(harness_modes_restored(h));
	harness_free(h);
}

/* Expects this text in the output after the command ended. */
static void assert_prints(const struct fixture *f, const char *text, const char *const argv[])
{
	struct harness *h = start(f, argv);
	size_t len;

	assert_true(harness_wait_exit(h, PATIENCE));
	assert_int_equal(harness_stop(h), 0);
	if (!strstr(harness_bytes(h, &len), text))
		fail_msg("it does not print '%s' but:\n%s", text, harness_bytes(h, &len));
	harness_free(h);
}

#define PRINTS(f, text, ...) assert_prints((f), (text), (const char *[]){ __VA_ARGS__, NULL })

/* Kills a, kills b, undoes that, drains b, and names the session. Then the process is killed. */
static void explore_and_die(struct fixture *f)
{
	struct harness *h = START(f, f->file);

	assert_true(harness_wait(h, "Nothing real", PATIENCE));
	harness_send(h, "K");
	assert_true(harness_wait(h, "a failed.", PATIENCE));
	harness_send(h, ":kill b\r");
	assert_true(harness_wait(h, "b failed.", PATIENCE));
	harness_send(h, "u");
	assert_true(harness_wait_gone(h, "b failed.", PATIENCE));
	harness_send(h, ":drain b\r");
	assert_true(harness_wait(h, "is shut down", PATIENCE));
	harness_send(h, "s");
	harness_send(h, "the drill\r");
	assert_true(harness_wait(h, "is called 'the drill'", PATIENCE));
	harness_signal(h, SIGKILL);
	assert_true(harness_wait_exit(h, PATIENCE));
	assert_int_equal(harness_stop(h), 128 + SIGKILL);
	harness_free(h);
}

static void a_killed_session__is_listed_and_told(void **state)
{
	struct fixture *f = *state;
	char whatif[160];

	explore_and_die(f);
	PRINTS(f, "    1  2026-01-01 00:00  3 steps, 1 undone", "log");
	PRINTS(f, "kept.yaml  'the drill'", "log", "--text", "DRILL");
	PRINTS(f, "no saved sessions", "log", "--text", "nothing like it");
	PRINTS(f, "kept.yaml  'the drill'", "log", "--file", f->file);
	PRINTS(f, "no saved sessions", "log", "--since", "2026-01-02");
	snprintf(whatif, sizeof(whatif), "faultline whatif %s kill a then drain b\r\n", f->file);
	PRINTS(f, whatif, "log", "1");
	PRINTS(f, "kept.yaml is unchanged", "log", "1");
	PRINTS(f, "kill b  (undone)", "log", "1");
	PRINTS(f, "1 service stops; shards: 1 DOWN; RPO 0, RTO unbounded", "log", "1");
	PRINTS(f, "\"actions\": \"kill a then drain b\"", "log", "1", "--format", "json");
	PRINTS(f, "title: Kept\r\n", "log", "1", "--source");
	PRINTS(f, "scenarios:\r\n  \"the drill\":\r\n    - \"kill a\"\r\n    - \"drain b\"\r\n", "log", "1", "--export", "-");
	PRINTS(f, "session 1 deleted", "log", "--delete", "1");
	PRINTS(f, "no saved sessions", "log");
}

static void try_moves(struct harness *h, const char *result)
{
	harness_send(h, "S");
	assert_true(harness_wait(h, "Enter apply", PATIENCE)); /* all moves are known */
	harness_send(h, "\r");
	assert_true(harness_wait(h, result, PATIENCE));
}

#define MOVED "add kv/g c-1 and remove kv/g a-2"

static void a_session_with_moves__has_the_file_and_the_moves(void **state)
{
	struct fixture *f = *state;
	char path[128];
	size_t len;

	write_file(f->file, "faultline: 1\nlevels: [az, node]\n"
	                    "topology: {a: [a-1, a-2], b: [b-1, b-2], c: [c-1]}\n"
	                    "services: {kv: {survive: [az], groups: {g: [a-1, a-2, b-1]}}}\n");
	struct harness *h = START(f, f->file);
	assert_true(harness_wait(h, "? help", PATIENCE));
	try_moves(h, "g: moved from a-2 to c-1");
	harness_send(h, ":kill b-1\r");
	assert_true(harness_wait(h, "b-1 failed", PATIENCE));
	harness_send(h, "qy");
	assert_int_equal(harness_stop(h), 0);
	assert_non_null(strstr(harness_bytes(h, &len), "saved as session 1"));
	harness_free(h);
	PRINTS(f, "kept.yaml is unchanged", "log", "1");
	PRINTS(f, "edits:  g: moved from a-2 to c-1", "log", "1");
	PRINTS(f, MOVED " then kill b-1", "log", "1", "--format", "json");
	snprintf(path, sizeof(path), "%s/drill.yaml", f->folder);
	PRINTS(f, "press 'o' in: faultline", "log", "1", "--export", path);
	PRINTS(f, "passed", "check", path);

	/* more moves in the replay begin a session with both */
	h = START(f, "replay", "1");
	assert_true(harness_wait(h, "b-1 failed", PATIENCE));
	harness_send(h, ":move kv b-1 b-2\r\r");
	assert_true(harness_wait(h, "2 edits not saved", PATIENCE));
	harness_send(h, "4:kill a\r");
	assert_true(harness_wait(h, "a and b-1 failed", PATIENCE));
	harness_send(h, "Ey");
	assert_true(harness_wait(h, "Wrote ", PATIENCE));
	quit(h);
	PRINTS(f, "g: moved from b-1 to b-2", "log", "2");
	PRINTS(f, "kept.yaml kill b-1 then kill a\r\n", "log", "2");
	h = START(f, "replay", "2");
	assert_true(harness_wait(h, "b-1 failed", PATIENCE));
	harness_send(h, "S");
	assert_true(harness_wait(h, "Nothing has to change", PATIENCE));
	harness_send(h, "q"); /* closes the open view */
	quit(h);
}

static void a_new_coordinator_and_a_removed_lag__are_undone_resumed_and_saved(void **state)
{
	struct fixture *f = *state;

	write_file(f->file, "faultline: 1\nlevels: [zone]\ntopology: [a, b, c]\nservices:\n"
	                    "  db: {system: postgres-streaming, replicas: [a, b], lag: 5s,\n"
	                    "       survive: [zone], rto: 5m}\n");
	struct harness *h = START(f, f->file);
	assert_true(harness_wait(h, "? help", PATIENCE));
	try_moves(h, "All requirements are met");
	harness_send(h, "u");
	assert_true(harness_wait(h, "requirements are missed", PATIENCE));
	try_moves(h, "All requirements are met");
	harness_send(h, ":kill a\r");
	assert_true(harness_wait(h, "a failed", PATIENCE));
	harness_send(h, "qy");
	assert_int_equal(harness_stop(h), 0);
	harness_free(h);
	PRINTS(f, "unset db lag", "log", "1", "--format", "json");

	h = START(f, "replay", "1");
	assert_true(harness_wait(h, "etcd", PATIENCE));
	harness_send(h, "Ey");
	assert_true(harness_wait(h, "Wrote ", PATIENCE));
	quit(h);
	PRINTS(f, "passed", "check", f->file);
}

static void a_session_of_an_export__is_not_compared_with_it(void **state)
{
	struct fixture *f = *state;
	struct harness *h = START(f, "tests/fixtures/exports-as-files/topics.txt");

	assert_true(harness_wait(h, "? help", PATIENCE));
	harness_send(h, "K");
	assert_true(harness_wait(h, " failed.", PATIENCE));
	quit(h);
	PRINTS(f, "topics.txt: changes since then are not known", "log", "1");
}

static void a_session_of_exports__has_their_placement(void **state)
{
	struct fixture *f = *state;
	struct harness *h = START(f, "tests/fixtures/exports-as-files/topics.txt",
	                          "tests/fixtures/exports-as-files/brokers.txt");
	char path[128];

	assert_true(harness_wait(h, "? help", PATIENCE));
	harness_send(h, ":kill hall-1\r");
	assert_true(harness_wait(h, "K heal hall-1", PATIENCE));
	quit(h);
	snprintf(path, sizeof(path), "%s/drill.yaml", f->folder);
	PRINTS(f, "press 'o' in: faultline", "log", "1", "--export", path);
	PRINTS(f, "if hall-1 fails", "whatif", "--verbose", path, "--scenario", "exploration-1");
	PRINTS(f, "heal then kill broker-13 then kill hall-1", "log", "1"); /* as on the screen */
	PRINTS(f, "if broker-13 fails", "whatif", "--verbose", path, "--scenario", "as-found");
	h = START(f, "replay", "1");
	assert_true(harness_wait(h, "? help", PATIENCE));
	harness_send(h, "y");
	assert_true(harness_wait(h, "faultline log 1 --source | faultline whatif - kill broker-13", PATIENCE));
	quit(h);
}

static void a_session__keeps_the_load(void **state)
{
	struct fixture *f = *state;
	struct harness *h = START(f, f->file, "--load", "80%");

	assert_true(harness_wait(h, "? help", PATIENCE));
	harness_send(h, "K");
	assert_true(harness_wait(h, "160%", PATIENCE));
	quit(h);
	PRINTS(f, "kill a --load 80%\r\n", "log", "1");
	h = START(f, "replay", "1");
	assert_true(harness_wait(h, "160%", PATIENCE));
	harness_send(h, "r");
	assert_true(harness_wait(h, "Reloaded", PATIENCE));
	assert_true(harness_wait(h, "160%", PATIENCE));
	quit(h);
}

static void a_lesson__is_copied_with_its_steps(void **state)
{
	struct fixture *f = *state;
	struct harness *h = START(f, "lesson", "1", "--after", "kill rack-1");

	assert_true(harness_wait(h, " failed.", PATIENCE));
	harness_send(h, "y");
	assert_true(harness_wait(h, "faultline lesson 1-one-rack --after 'kill rack-1'", PATIENCE));
	quit(h);
}

static void a_name_after_a_reload__keeps_the_steps(void **state)
{
	struct fixture *f = *state;
	struct harness *h = START(f, f->file);

	assert_true(harness_wait(h, "Nothing real", PATIENCE));
	harness_send(h, "K");
	assert_true(harness_wait(h, "a failed.", PATIENCE));
	harness_send(h, "r");
	assert_true(harness_wait(h, "Reloaded", PATIENCE));
	harness_send(h, "s");
	harness_send(h, "after it\r");
	assert_true(harness_wait(h, "is called 'after it'", PATIENCE));
	quit(h);
	PRINTS(f, "\"actions\": \"kill a\"", "log", "1", "--format", "json");
}

static void an_export__can_be_opened(void **state)
{
	struct fixture *f = *state;
	char path[128], elsewhere[128];

	explore_and_die(f);
	snprintf(path, sizeof(path), "%s/drill.yaml", f->folder);
	PRINTS(f, "press 'o' in: faultline", "log", "1", "--export", path);
	PRINTS(f, "if b is drained", "whatif", "--verbose", path, "--scenario", "the drill");
	snprintf(elsewhere, sizeof(elsewhere), "%s/more", f->folder);
	assert_int_equal(mkdir(elsewhere, 0777), 0);
	snprintf(elsewhere, sizeof(elsewhere), "%s/more/drill.yaml", f->folder);
	PRINTS(f, "only the scenario", "log", "1", "--export", elsewhere);
}

static void an_export__is_a_scenario_when_it_is_pasted(void **state)
{
	struct fixture *f = *state;
	char path[128], command[512];

	explore_and_die(f);
	snprintf(path, sizeof(path), "%s/scenario.yaml", f->folder);
	PRINTS(f, "", "log", "1", "--export", path);
	snprintf(command, sizeof(command), "cat %s >> %s", path, f->file);
	assert_int_equal(system(command), 0);
	PRINTS(f, "if b is drained", "whatif", "--verbose", f->file, "--scenario", "the drill");
}

static void replay__opens_at_the_first_step_and_walks(void **state)
{
	struct fixture *f = *state;
	struct harness *h;

	explore_and_die(f);
	h = START(f, "replay", "1");
	assert_true(harness_wait(h, "a failed.", PATIENCE));
	assert_true(harness_wait(h, "is unchanged", PATIENCE));
	harness_send(h, "]");
	assert_true(harness_wait(h, "is shut down", PATIENCE));
	harness_send(h, "[[");
	assert_true(harness_wait(h, "ALL SERVICES UP", PATIENCE));
	quit(h);
	PRINTS(f, "\"id\": 1", "log", "--format", "json");
	h = START(f, "log", "2"); /* moving through the history adds no steps */
	assert_true(harness_wait(h, "no session 2", PATIENCE));
	harness_stop(h);
	harness_free(h);
}

static void replay__has_the_branches_that_were_undone(void **state)
{
	struct fixture *f = *state;
	struct harness *h;

	explore_and_die(f);
	h = START(f, "replay", "1");
	assert_true(harness_wait(h, "a failed.", PATIENCE));
	harness_send(h, "4");
	assert_true(harness_wait(h, "kill b", PATIENCE));
	quit(h);
}

static void a_step_in_a_replay__begins_another_session(void **state)
{
	struct fixture *f = *state;
	struct harness *h;

	explore_and_die(f);
	h = START(f, "replay", "1");
	assert_true(harness_wait(h, "a failed.", PATIENCE));
	harness_send(h, ":heal\r");
	assert_true(harness_wait(h, "ALL SERVICES UP", PATIENCE));
	quit(h);
	PRINTS(f, "kill a then heal\r\n", "log", "2");
	PRINTS(f, "kill a then drain b\r\n", "log", "1");
}

static void replay__says_what_has_changed_and_shows_what_was(void **state)
{
	struct fixture *f = *state;
	struct harness *h;

	explore_and_die(f);
	write_file(f->file, "faultline: 1\ntitle: Changed\nlevels: [az, node]\n"
	                    "topology: {a: [a-1], b: [b-1], c: [c-1], d: [d-1]}\n"
	                    "services: {kv: {survive: [az], groups: {g: [a-1, b-1, d-1]}}}\n");
	h = START(f, "replay", "1");
	assert_true(harness_wait(h, "has changed since: domain /d and domain", PATIENCE));
	assert_true(harness_wait(h, "Kept", PATIENCE));
	quit(h);
	PRINTS(f, "shard kv/g has other members", "log", "1");
	unlink(f->file);
	PRINTS(f, "is no longer readable (No such file or directory)", "log", "1");
	h = START(f, "replay", "1");
	assert_true(harness_wait(h, "is no longer readable", PATIENCE));
	quit(h);
}

static void the_list__opens_another_session(void **state)
{
	struct fixture *f = *state;
	struct harness *h;

	explore_and_die(f);
	h = START(f, f->file);
	assert_true(harness_wait(h, "Nothing real", PATIENCE));
	harness_send(h, "o");
	assert_true(harness_wait(h, "the drill", PATIENCE));
	harness_send(h, "\r");
	assert_true(harness_wait(h, "DEAD", PATIENCE));
	assert_true(harness_wait(h, "session 1 'the drill'", PATIENCE));
	harness_resize(h, 36, 120);
	assert_true(harness_wait(h, "Shards", PATIENCE));
	quit(h);
}

static void a_journal_that_can_t_be_written__is_said_once(void **state)
{
	struct fixture *f = *state;
	struct harness *h;

	snprintf(f->journal, sizeof(f->journal), "FAULTLINE_JOURNAL=%s", f->file); /* not a journal */
	h = START(f, f->file);
	assert_true(harness_wait(h, "is not a faultline journal", PATIENCE));
	harness_send(h, "K");
	assert_true(harness_wait(h, "a failed.", PATIENCE));
	assert_true(harness_wait_gone(h, "is not a faultline journal", PATIENCE));
	harness_send(h, "q");
	assert_int_equal(harness_stop(h), 0);
	assert_true(harness_wait_bytes(h, "1 step was not saved", PATIENCE));
	harness_free(h);
}

static void without_a_journal__nothing_is_written(void **state)
{
	struct fixture *f = *state;
	char path[128];
	struct harness *h = START(f, f->file, "--no-journal");

	assert_true(harness_wait(h, "Nothing real", PATIENCE));
	harness_send(h, "K");
	assert_true(harness_wait(h, "a failed.", PATIENCE));
	harness_send(h, "o");
	assert_true(harness_wait(h, "No sessions are saved here", PATIENCE));
	quit(h);
	snprintf(path, sizeof(path), "%s/journal.db", f->folder);
	assert_int_equal(access(path, F_OK), -1);
}

/* ---- a hostile journal ---- */

static void keep_hostile(const struct fixture *f)
{
	static const char source[] = "faultline: 1\n# \x1b[31m \xe2\x80\xae \xc2\x9b" "31m\r\ttopology: {a: {}}\n";
	struct saved_file file = { .name = "\x1b[2J", .path = "/\xe2\x80\xae", .text = source, .len = sizeof(source) - 1 };
	struct saved_outcome outcome = {0};
	struct journal *j = journal_open(strchr(f->journal, '=') + 1, JOURNAL_WRITE);
	struct recording *r;

	sha256_hex(file.text, file.len, file.hash);
	r = recording_new(j, &file, 1000);
	assert_true(recording_step(r, "kill \x1b]0;x\x07", 2000, &outcome));
	assert_true(recording_name(r, "\xc2\x9b" "31m"));
	recording_free(r);
	journal_close(j);
}

/* Control characters must be escaped in the output. */
static void hostile_texts__do_nothing_to_the_terminal(void **state)
{
	static const char *const commands[][4] = {
		{ "log" }, { "log", "1" }, { "log", "1", "--source" }, { "log", "1", "--export=-" }, { "log", "1", "--format=json" },
		{ "replay", "1" },
	};
	struct fixture *f = *state;

	keep_hostile(f);
	for (size_t i = 0; i < sizeof(commands) / sizeof(*commands); i++) {
		struct harness *h = start(f, commands[i]);
		const char *bytes;
		size_t len;

		harness_stop(h);
		bytes = harness_bytes(h, &len);
		if (strlen(bytes) != len || strpbrk(bytes, "\x1b\x07") || strstr(bytes, "\xe2\x80\xae") || strstr(bytes, "\xc2\x9b"))
			fail_msg("%s %s writes: %s", commands[i][0], commands[i][1], bytes);
		if (!strcasestr(bytes, "1b") && !strstr(bytes, "202E"))
			fail_msg("%s %s does not show what is there: %s", commands[i][0], commands[i][1], bytes);
		harness_free(h);
	}
}

static void a_scenario__is_saved_only_with_steps_of_the_user(void **state)
{
	static const char drill[] = "faultline: 1\nlevels: [node]\ntopology: [a, b, c]\n"
	                            "services: {kv: {replicas: [a, b, c]}}\nscenarios: {drill: [kill a, kill b, heal]}\n";
	struct fixture *f = *state;

	write_file(f->file, drill);
	for (int own = 0; own < 2; own++) {
		struct harness *h = START(f, f->file);

		assert_true(harness_wait(h, "Nothing real", PATIENCE));
		harness_send(h, "o\r]");
		assert_true(harness_wait(h, "a ✕", PATIENCE));
		if (own) {
			harness_send(h, ":drain c\r");
			assert_true(harness_wait(h, "is shut down", PATIENCE));
		}
		quit(h);
		PRINTS(f, own ? "2 steps" : "no saved sessions", "log");
	}
	PRINTS(f, "kill a then drain c", "log", "1");
}

static void a_named_scenario__has_the_steps_after_its_name(void **state)
{
	struct fixture *f = *state;

	write_file(f->file, "faultline: 1\nlevels: [node]\ntopology: [a, b, c]\nservices: {kv: {replicas: [a, b, c]}}\n"
	           "scenarios: {drill: [kill a, kill b, heal]}\n");
	struct harness *h = START(f, f->file, "--scenario", "drill");
	assert_true(harness_wait(h, "step 0 of", PATIENCE));
	harness_send(h, "sexercise\r");
	harness_send(h, "]");
	assert_true(harness_wait(h, "a failed.", PATIENCE));
	quit(h);
	PRINTS(f, "kill a", "log", "1");
}

/* ---- recorded checks ---- */

static void check_at(struct fixture *f, const char *when, const char *text)
{
	char command[512];

	write_file(f->file, text);
	snprintf(command, sizeof(command),
	         "env '%s' TZ=UTC SOURCE_DATE_EPOCH=%s GIT_DIR=/nonexistent '%s' check --record -q '%s' >/dev/null",
	         f->journal, when, getenv("FAULTLINE"), f->file);
	assert_int_not_equal(system(command), -1);
}

static void trend__tells_the_day_it_stopped_being_survivable(void **state)
{
	static const char worse[] =
		"faultline: 1\n"
		"levels: [az, node]\n"
		"topology: {a: [a-1, a-2], b: [b-1]}\n"
		"services: {kv: {survive: [az], groups: {g: [a-1, a-2, b-1]}}}\n";
	struct fixture *f = *state;

	check_at(f, "1767225600", yaml);
	check_at(f, "1767312000", yaml);
	check_at(f, "1767398400", worse);
	PRINTS(f, "3 checks, the latest on 2026-01-03 00:00", "trend", f->file);
	PRINTS(f, "last met on 2026-01-02 00:00", "trend", f->file);
	PRINTS(f, "a 'survive' requirement has not been met since 2026-01-03 00:00", "trend", f->file);
	PRINTS(
		f,
		"az failures that kv survives  \xe2\x96\x88\xe2\x96\x88\xe2\x96\x81              1      0       0",
		"trend", f->file);
	PRINTS(f, "new: error[FL201]", "trend", f->file);
	PRINTS(f, "2026-01-03 00:00  missed  edit", "trend", f->file, "--color=never");
	PRINTS(f, "az failures that kv survives: 0, was 1", "trend", f->file);
	PRINTS(f, "2026-01-03T00:00:00Z,,0,", "trend", f->file, "--format", "csv");
	PRINTS(f, "\"survivable\": false", "trend", f->file, "--format", "json", "--since", "2026-01-03");
	check_at(f, "1767484800", "faultline: 1\nservices: [\n");
	PRINTS(f, "2026-01-04 00:00  invalid", "trend", f->file, "--color=never");
	check_at(f, "1767571200", yaml);
	PRINTS(f, "all survival requirements have been met since 2026-01-05 00:00", "trend", f->file);
}

static void trend__aligns_names_by_their_width(void **state)
{
	static const char start[] = "faultline: 1\nlevels: [z\xc3\xb4ne, node]\ntopology: {a: [a-1], b: [b-1], c: [c-1]}\n"
	                            "services: {kv: {replicas: [a-1, b-1";
	struct fixture *f = *state;
	char text[512];

	snprintf(text, sizeof text, "%s, c-1]}}\n", start);
	check_at(f, "1767225600", text);
	snprintf(text, sizeof text, "%s]}}\n", start);
	check_at(f, "1767312000", text);
	PRINTS(
		f,
		"z\xc3\xb4ne failures that kv survives  \xe2\x96\x88\xe2\x96\x81               1      0       0",
		"trend", f->file);
	PRINTS(
		f,
		"node failures that kv survives  \xe2\x96\x88\xe2\x96\x81               1      0       0",
		"trend", f->file);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_killed_session__is_listed_and_told),
		TEST(a_session_with_moves__has_the_file_and_the_moves),
		TEST(a_new_coordinator_and_a_removed_lag__are_undone_resumed_and_saved),
		TEST(a_session_of_an_export__is_not_compared_with_it),
		TEST(a_session_of_exports__has_their_placement),
		TEST(a_session__keeps_the_load),
		TEST(a_lesson__is_copied_with_its_steps),
		TEST(a_name_after_a_reload__keeps_the_steps),
		TEST(an_export__can_be_opened),
		TEST(an_export__is_a_scenario_when_it_is_pasted),
		TEST(replay__opens_at_the_first_step_and_walks),
		TEST(replay__has_the_branches_that_were_undone),
		TEST(a_step_in_a_replay__begins_another_session),
		TEST(replay__says_what_has_changed_and_shows_what_was),
		TEST(the_list__opens_another_session),
		TEST(a_journal_that_can_t_be_written__is_said_once),
		TEST(without_a_journal__nothing_is_written),
		TEST(hostile_texts__do_nothing_to_the_terminal),
		TEST(a_scenario__is_saved_only_with_steps_of_the_user),
		TEST(a_named_scenario__has_the_steps_after_its_name),
		TEST(trend__tells_the_day_it_stopped_being_survivable),
		TEST(trend__aligns_names_by_their_width),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
