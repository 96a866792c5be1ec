/* Tests the start of the explorer, and its errors. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "lib/harness.h"

#define PATIENCE 5000 /* in milliseconds */
#define SHOP "tests/fixtures/shop/input.yaml"
#define BROKEN "tests/fixtures/check-broken-text/input.yaml"

#define START(...) harness_start(24, 80, (const char *[]){ program(), __VA_ARGS__, NULL })

static const char *program(void)
{
	const char *path = getenv("FAULTLINE");

	assert_non_null(path);
	return path;
}

static bool wrote(const struct harness *h, const char *bytes)
{
	size_t len;

	return strstr(harness_bytes(h, &len), bytes) != NULL;
}

/* Quits with q and expects exit status 0. */
static void quit(struct harness *h)
{
	harness_send(h, "q");
	assert_int_equal(harness_stop(h), 0);
	assert_true(harness_modes_restored(h));
	assert_false(harness_on_alternate_screen(h));
	harness_free(h);
}

/* Expects an error with this text and exit status, and no change of the screen. */
static void assert_refused(struct harness *h, int status, const char *text)
{
	assert_true(harness_wait_exit(h, PATIENCE));
	assert_int_equal(harness_stop(h), status);
	assert_true(wrote(h, text));
	assert_false(wrote(h, "\x1b[?1049h"));
	assert_true(harness_modes_restored(h));
	harness_free(h);
}

static void a_file__opens_by_its_name_alone(void **state)
{
	struct harness *h = START(SHOP);

	(void)state;
	assert_true(harness_wait(h, "feed-7", PATIENCE));
	assert_true(harness_on_alternate_screen(h));
	quit(h);
}

static void without_a_file__the_example_opens(void **state)
{
	struct harness *h = harness_start(24, 80, (const char *[]){ program(), NULL });

	(void)state;
	assert_true(harness_wait(h, "Timeline", PATIENCE));
	quit(h);
}

static void a_scenario__begins_at_its_start_with_its_steps_ahead(void **state)
{
	struct harness *h = START(SHOP, "--scenario", "double");

	(void)state;
	assert_true(harness_wait(h, "step 0 of 1", PATIENCE));
	assert_true(harness_wait(h, "] next step", PATIENCE));
	harness_send(h, "]");
	assert_true(harness_wait(h, "may lose all", PATIENCE));
	quit(h);
}

/* The program prints a command that restores the session, and y copies it. */
static void the_way_back__is_copied_and_said_at_the_end(void **state)
{
	struct harness *h = START(SHOP, "--no-journal");

	(void)state;
	assert_true(harness_wait(h, "feed-7", PATIENCE));
	harness_send(h, ":kill eu-1\r");
	assert_true(harness_wait(h, " failed.", PATIENCE));
	harness_send(h, "y");
	assert_true(harness_wait(h, "faultline whatif " SHOP " kill eu-1   (sent to", PATIENCE));
	assert_true(wrote(h, "\x1b]52;c;ZmF1bHRsaW5lIHdoYXRpZiB0ZXN0cy9maXh0dXJlcy9zaG9wL2lucHV0LnlhbWwga2lsbCBldS0x\a"));
	harness_send(h, "q");
	assert_true(harness_wait(h, "faultline whatif " SHOP " kill eu-1", PATIENCE));
	assert_int_equal(harness_stop(h), 0);
	harness_free(h);
}

static void write_to(const char *path, const char *text)
{
	FILE *out = fopen(path, "w");

	assert_non_null(out);
	fputs(text, out);
	assert_int_equal(fclose(out), 0);
}

/* Killed domains stay killed, matched by name. An invalid file changes nothing. */
static void r__reads_the_file_again(void **state)
{
	static const char yaml[] = "faultline: 1\ntopology: {eu: [a, b]}\nservices: {kv: {replicas: [a, b]}}\n";
	char path[] = "/tmp/faultline-reload-XXXXXX";
	struct harness *h;

	(void)state;
	close(mkstemp(path));
	write_to(path, yaml);
	h = START(path, "--no-journal");
	assert_true(harness_wait(h, "Timeline", PATIENCE));
	harness_send(h, ":kill b\r");
	assert_true(harness_wait(h, " failed.", PATIENCE));
	write_to(path, "faultline: 1\ntopology: {eu: [a, b}\n");
	harness_send(h, "r");
	assert_true(harness_wait(h, "Not reloaded", PATIENCE));
	write_to(path, "faultline: 1\ntopology: {as: [zz], eu: [a, b]}\nservices: {kv: {replicas: [zz, a, b]}}\n");
	harness_send(h, "r");
	assert_true(harness_wait(h, "Reloaded ", PATIENCE));
	assert_true(harness_wait(h, "zz", PATIENCE));
	assert_true(harness_wait(h, "b failed.", PATIENCE));
	write_to(path, "faultline: 1\ntopology: {eu: [a]}\nservices: {kv: {replicas: [a]}}\n");
	harness_send(h, "r");
	assert_true(harness_wait(h, "can't apply step 1 to it", PATIENCE));
	quit(h);
	unlink(path);
}

/* Suggested moves are applied on the screen, but not to the file. u takes them back. */
static void suggested_moves__are_tried_and_taken_back(void **state)
{
	char path[] = "/tmp/faultline-try-XXXXXX";
	struct harness *h;

	(void)state;
	close(mkstemp(path));
	write_to(path, "faultline: 1\nlevels: [region, az, node]\n"
	               "topology: {r: {a: [n1, n2], b: [n3], c: [n5]}}\n"
	               "services: {kv: {survive: [az], replicas: [n1, n2, n3]}}\n");
	h = START(path, "--no-journal");
	assert_true(harness_wait(h, "Timeline", PATIENCE));
	harness_send(h, "2S");
	assert_true(harness_wait(h, "move kv from ", PATIENCE));
	assert_true(harness_wait(h, "Enter apply", PATIENCE)); /* all moves are known */
	harness_send(h, "\r");
	assert_true(harness_wait(h, "kv: moved from", PATIENCE));
	harness_send(h, "S");
	assert_true(harness_wait(h, "Nothing has to change", PATIENCE));
	harness_send(h, "qu");
	assert_true(harness_wait(h, "Undone. kv: moved from", PATIENCE));
	harness_send(h, "S");
	assert_true(harness_wait(h, "move kv from ", PATIENCE));
	harness_send(h, "q"); /* closes the open view */
	quit(h);
	unlink(path);
}

static void suggested_moves__are_tried_in_the_example(void **state)
{
	struct harness *h = harness_start(24, 80, (const char *[]){ program(), NULL });

	(void)state;
	assert_true(harness_wait(h, "S fix", PATIENCE));
	harness_send(h, "S");
	assert_true(harness_wait(h, "move sessions from ", PATIENCE));
	assert_true(harness_wait(h, "Enter apply", PATIENCE)); /* all moves are known */
	harness_send(h, "\r");
	assert_true(harness_wait(h, "sessions: moved from a4 to", PATIENCE));
	harness_send(h, "S");
	assert_true(harness_wait(h, "Nothing has to change", PATIENCE));
	harness_send(h, "qu");
	assert_true(harness_wait(h, "S fix", PATIENCE));
	quit(h);
}

/* Also watches exports that the file uses. */
static void a_file_that_changes__is_read_again_by_itself(void **state)
{
	char folder[] = "/tmp/faultline-follow-XXXXXX", path[64], export[64];
	struct harness *h;

	(void)state;
	assert_non_null(mkdtemp(folder));
	snprintf(path, sizeof(path), "%s/f.yaml", folder);
	snprintf(export, sizeof(export), "%s/copies.csv", folder);
	write_to(export, "group,node\ng,a\ng,b\n");
	write_to(path, "faultline: 1\ntopology: {from: {file: copies.csv}}\n"
	               "services: {kv: {groups: {from: {file: copies.csv}}}}\n");
	h = START(path, "--no-journal");
	assert_true(harness_wait(h, "Timeline", PATIENCE));
	harness_send(h, ":kill b\r");
	assert_true(harness_wait(h, " failed.", PATIENCE));
	write_to(export, "group,node\ng,a\ng,b\ng,another\n");
	assert_true(harness_wait(h, "Reloaded ", PATIENCE));
	assert_true(harness_wait(h, "another", PATIENCE));
	assert_true(harness_wait(h, "b failed.", PATIENCE));
	quit(h);
	unlink(export);
	unlink(path);
	rmdir(folder);
}

static void watch__stays_on_what_a_command_prints(void **state)
{
	char path[] = "/tmp/faultline-printed-XXXXXX";
	struct harness *h;

	(void)state;
	close(mkstemp(path));
	write_to(path, "group,node,state\ng,a,\ng,b,down\n");
	h = START("watch", "--every", "1s", "--", "cat", path);
	assert_true(harness_wait(h, "b failed.", PATIENCE));
	harness_send(h, ":kill a\r");
	assert_true(harness_wait(h, "kill a", PATIENCE));
	write_to(path, "group,node,state\ng,a,\ng,b,\ng,another,\n");
	assert_true(harness_wait(h, "a failed.", PATIENCE));
	assert_true(harness_wait(h, "another", PATIENCE));
	unlink(path);
	assert_true(harness_wait(h, "'cat' failed, with status 1: cat: ", PATIENCE));
	quit(h);
}

static void a_scenario_and_actions__are_where_it_begins(void **state)
{
	struct harness *h = START(SHOP, "--scenario", "double", "--after", "heal eu-2");

	(void)state;
	assert_true(harness_wait(h, "heal eu-2", PATIENCE));
	assert_true(harness_wait(h, " failed.", PATIENCE));
	harness_send(h, "uu");
	assert_true(harness_wait(h, "ALL SERVICES UP", PATIENCE));
	quit(h);
}

static void ascii__keeps_every_other_character_away(void **state)
{
	struct harness *h = START(SHOP, "--ascii", "kill");

	(void)state;
	assert_refused(h, 2, "takes one file");
	h = START(SHOP, "--ascii");
	assert_true(harness_wait(h, "feed-7", PATIENCE));
	for (const char *c = harness_screen(h); *c; c++)
		assert_true(*c == '\n' || (*c >= ' ' && *c <= '~'));
	quit(h);
}

static void a_broken_file__is_reported_and_the_screen_left_alone(void **state)
{
	(void)state;
	assert_refused(START(BROKEN), 1, "error[FL026]");
}

static void a_missing_file__is_status_three(void **state)
{
	(void)state;
	assert_refused(START("nowhere.yaml"), 3, "cannot read 'nowhere.yaml': No such file or directory");
}

static void unknown_actions__are_status_two(void **state)
{
	(void)state;
	assert_refused(START(SHOP, "--after", "kill eu-11"), 2, "did you mean 'eu-1'?");
}

static void in_a_hook__it_refuses_although_there_is_a_terminal(void **state)
{
	const char *const env[] = { "PRE_COMMIT=1", NULL };

	(void)state;
	assert_refused(harness_start_with(24, 80, env, (const char *[]){ program(), SHOP, NULL }), 2, "faultline check");
}

static void findings__are_coloured_on_a_terminal_unless_told_not_to(void **state)
{
	const char *const no_color[] = { "NO_COLOR=1", NULL };
	struct harness *h = START("check", BROKEN);

	(void)state;
	assert_true(harness_wait_exit(h, PATIENCE));
	assert_true(wrote(h, "\x1b[1;31merror"));
	harness_free(h);
	h = harness_start_with(24, 80, no_color, (const char *[]){ program(), "check", BROKEN, NULL });
	assert_true(harness_wait_exit(h, PATIENCE));
	assert_true(wrote(h, "error[FL026]"));
	assert_false(wrote(h, "\x1b["));
	harness_free(h);
	h = START("check", "--color", "never", BROKEN);
	assert_true(harness_wait_exit(h, PATIENCE));
	assert_false(wrote(h, "\x1b["));
	harness_free(h);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_file__opens_by_its_name_alone),
		cmocka_unit_test(without_a_file__the_example_opens),
		cmocka_unit_test(a_scenario_and_actions__are_where_it_begins),
		cmocka_unit_test(a_scenario__begins_at_its_start_with_its_steps_ahead),
		cmocka_unit_test(r__reads_the_file_again),
		cmocka_unit_test(suggested_moves__are_tried_and_taken_back),
		cmocka_unit_test(suggested_moves__are_tried_in_the_example),
		cmocka_unit_test(a_file_that_changes__is_read_again_by_itself),
		cmocka_unit_test(watch__stays_on_what_a_command_prints),
		cmocka_unit_test(the_way_back__is_copied_and_said_at_the_end),
		cmocka_unit_test(ascii__keeps_every_other_character_away),
		cmocka_unit_test(a_broken_file__is_reported_and_the_screen_left_alone),
		cmocka_unit_test(a_missing_file__is_status_three),
		cmocka_unit_test(unknown_actions__are_status_two),
		cmocka_unit_test(in_a_hook__it_refuses_although_there_is_a_terminal),
		cmocka_unit_test(findings__are_coloured_on_a_terminal_unless_told_not_to),
	};

	return cmocka_run_group_tests_name("start", tests, NULL, NULL);
}
