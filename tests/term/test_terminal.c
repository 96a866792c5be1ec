/*
 * Tests the program in a pseudo-terminal: it starts, responds, and restores the terminal in any
 * case.
 */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "lib/harness.h"

#define ENOUGH_MS 10000
#define RMCUP "\x1b[?1049l"
#define CNORM "\x1b[?12l\x1b[?25h"
#define PASTE_ON "\x1b[?2004h"
#define PASTE_OFF "\x1b[?2004l"

static char file[] = "/tmp/faultline-terminal-XXXXXX";

static int write_file(void **state)
{
	static const char yaml[] = "faultline: 1\n"
	                           "title: Terminal\n"
	                           "levels: [region, node]\n"
	                           "topology: {eu: [a, b, \"é\"], us: [c]}\n"
	                           "services: {kv: {replicas: [a, b, c]}}\n";
	int fd = mkstemp(file);

	(void)state;
	if (fd < 0 || write(fd, yaml, sizeof(yaml) - 1) != (ssize_t)sizeof(yaml) - 1)
		return -1;
	return close(fd);
}

static int remove_file(void **state)
{
	(void)state;
	return unlink(file);
}

static const char *program(void)
{
	const char *path = getenv("FAULTLINE");

	if (!path)
		fail_msg("set FAULTLINE to the program");
	return path;
}

static struct harness *start(const char *const env[])
{
	return harness_start_with(24, 80, env, (const char *[]){program(), file, NULL});
}

static struct harness *started(const char *const env[])
{
	struct harness *h = start(env);

	if (!harness_wait(h, "q quit", ENOUGH_MS))
		fail_msg("no first screen:\n%s", harness_screen(h));
	return h;
}

static const char *const nothing[] = {NULL};

static size_t times_written(const struct harness *h, const char *bytes)
{
	size_t n = 0, len;

	for (const char *at = harness_bytes(h, &len); (at = strstr(at, bytes)); at++)
		n++;
	return n;
}

static void assert_given_back(struct harness *h)
{
	assert_true(harness_modes_restored(h));
	assert_false(harness_on_alternate_screen(h));
	assert_true(harness_cursor_visible(h));
	assert_true(times_written(h, RMCUP) > 0);
	assert_true(times_written(h, PASTE_OFF) > 0);
}

static void stop_quietly(struct harness *h)
{
	harness_send(h, "q");
	assert_int_equal(harness_stop(h), 0);
	assert_given_back(h);
	harness_free(h);
}

/* ---- start and end ---- */

static void first_screen__comes_by_itself_with_the_cursor_on_the_selection(void **state)
{
	(void)state;
	struct harness *h = started(nothing);
	int row, col;

	assert_non_null(strstr(harness_screen(h), "Terminal"));
	assert_true(harness_on_alternate_screen(h));
	harness_cursor(h, &row, &col);
	for (int i = 0; i < ENOUGH_MS / 100 && row != 6; i++) { /* the cursor moves after the text */
		harness_wait(h, "never there", 100);
		harness_cursor(h, &row, &col);
	}
	assert_int_equal(row, 6);
	assert_int_equal(col, 1);
	stop_quietly(h);
}

static void kill__is_answered(void **state)
{
	(void)state;
	struct harness *h = started(nothing);

	harness_send(h, "kK");
	assert_true(harness_wait(h, "kv stops and may lose", ENOUGH_MS));
	harness_send(h, "\x1b[B\x1bOB");
	harness_send(h, "u");
	assert_true(harness_wait(h, "ALL SERVICES UP", ENOUGH_MS));
	stop_quietly(h);
}

/* The second key press would heal the domain. Several at once mean that the key is held down. */
static void held_key__does_not_kill_and_heal_in_turn(void **state)
{
	(void)state;
	struct harness *h = started(nothing);

	harness_send(h, "kKKKKKKKKK");
	assert_true(harness_wait(h, "heal eu", ENOUGH_MS));
	harness_send(h, "4");
	assert_true(harness_wait(h, "2   heal eu", ENOUGH_MS));
	assert_null(strstr(harness_screen(h), "3   kill eu"));
	stop_quietly(h);
}

static void arrows_and_escape__are_told_apart(void **state)
{
	(void)state;
	struct harness *h = started(nothing);

	harness_send(h, "?");
	assert_true(harness_wait(h, "and the words", ENOUGH_MS));
	harness_send(h, "\x1b");
	assert_true(harness_wait_gone(h, "and the words", ENOUGH_MS));
	stop_quietly(h);
}

static void idle_program__writes_nothing(void **state)
{
	(void)state;
	struct harness *h = started(nothing);
	size_t before, after;

	harness_wait(h, "never there", 200);
	harness_bytes(h, &before);
	harness_wait(h, "never there", 400);
	harness_bytes(h, &after);
	assert_int_equal(before, after);
	stop_quietly(h);
}

static void ended_by_a_signal(int signal)
{
	struct harness *h = started(nothing);

	harness_signal(h, signal);
	assert_int_equal(harness_stop(h), 128 + signal);
	assert_given_back(h);
	harness_free(h);
}

static void terminal_that_goes_away__ends_the_program(void **state)
{
	(void)state;
	char deaf[1024];
	struct harness *h = started(nothing);

	assert_true(harness_hang_up(h, ENOUGH_MS));
	harness_free(h);

	snprintf(deaf, sizeof(deaf), "trap '' HUP; exec '%s' '%s'", program(), file);
	h = harness_start(24, 80, (const char *[]){"sh", "-c", deaf, NULL});
	assert_true(harness_wait(h, "Timeline", ENOUGH_MS));
	assert_true(harness_hang_up(h, ENOUGH_MS));
	harness_free(h);
}

static void signals__give_the_terminal_back_and_are_passed_on(void **state)
{
	(void)state;

	ended_by_a_signal(SIGTERM);
	ended_by_a_signal(SIGHUP);
	ended_by_a_signal(SIGINT);
	ended_by_a_signal(SIGQUIT);
}

static void crash__gives_the_terminal_back(void **state)
{
	(void)state;
	struct harness *h = started(nothing);
	int status;

	harness_signal(h, SIGSEGV);
	status = harness_stop(h);
	/* the sanitizer reports the signal and exits with its own status */
	assert_true(status == 128 + SIGSEGV || getenv("ASAN_OPTIONS"));
	assert_given_back(h);
	harness_free(h);
}

/* ---- sizes ---- */

static void resize_storm__ends_in_the_real_size(void **state)
{
	(void)state;
	struct harness *h = started(nothing);

	for (int i = 0; i < 60; i++)
		harness_resize(h, 5 + i * 7 % 60, 20 + i * 13 % 150);
	harness_resize(h, 40, 120);
	assert_true(harness_wait(h, " Shards ", ENOUGH_MS));
	assert_true(harness_wait(h, "q quit", ENOUGH_MS));
	harness_resize(h, 10, 30);
	assert_true(harness_wait(h, "needs 40x12, is 30x10", ENOUGH_MS));
	harness_resize(h, 24, 80);
	assert_true(harness_wait(h, "Nothing real is touched", ENOUGH_MS));
	stop_quietly(h);
}

/* Content that didn't fit before is computed without a key press. */
static void larger_window__is_filled_by_itself(void **state)
{
	(void)state;
	struct harness *h = harness_start_with(24, 80, nothing, (const char *[]){program(), NULL});

	assert_true(harness_wait(h, "q quit", ENOUGH_MS));
	harness_resize(h, 50, 160);
	assert_true(harness_wait_gone(h, "…", ENOUGH_MS));
	stop_quietly(h);
}

static void tiny_terminal__takes_no_action_but_quit(void **state)
{
	(void)state;
	struct harness *h = harness_start(5, 20, (const char *[]){program(), file, NULL});

	assert_true(harness_wait(h, "needs 40x12, is 20x5", ENOUGH_MS));
	harness_send(h, "K");
	assert_true(harness_wait_read(h, ENOUGH_MS)); /* after the resize, the key has an effect */
	harness_resize(h, 24, 80);
	assert_true(harness_wait(h, "ALL SERVICES UP", ENOUGH_MS));
	stop_quietly(h);
}

/* ---- suspending ---- */

static void suspend__leaves_and_comes_back(void **state)
{
	(void)state;
	struct harness *h = harness_start_with(24, 80, (const char *[]){"PS1=ready> ", NULL},
	                                       (const char *[]){"sh", "-i", NULL});
	char command[512];

	assert_true(harness_wait(h, "ready>", ENOUGH_MS));
	snprintf(command, sizeof(command), "'%s' '%s'\n", program(), file);
	harness_send(h, command);
	assert_true(harness_wait(h, "q quit", ENOUGH_MS));
	harness_send(h, "K");
	assert_true(harness_wait(h, " failed.", ENOUGH_MS));
	harness_send(h, "\x1a");
	assert_true(harness_wait(h, "ready>", ENOUGH_MS));
	assert_false(harness_on_alternate_screen(h));
	assert_int_equal(times_written(h, PASTE_OFF), times_written(h, PASTE_ON));
	harness_send(h, "bg; sleep 1; echo still-$((1 + 1))\n");
	assert_true(harness_wait(h, "still-2", ENOUGH_MS));
	assert_false(harness_on_alternate_screen(h));
	harness_resize(h, 40, 120);
	harness_send(h, "fg\n");
	assert_true(harness_wait(h, " Shards ", ENOUGH_MS));
	assert_non_null(strstr(harness_screen(h), " failed."));
	harness_send(h, "q");
	assert_true(harness_wait_gone(h, " failed.", ENOUGH_MS));
	harness_send(h, "exit\n");
	harness_stop(h);
	harness_free(h);
}

/* ---- terminals and their settings ---- */

static void unknown_modern_terminal__is_taken_for_xterm(void **state)
{
	(void)state;
	struct harness *h = started((const char *[]){"TERM=xterm-ghostty", "TERMINFO=/nonexistent-but-harmless", NULL});

	assert_true(harness_wait(h, "the terminal 'xterm-ghostty' is not known here", ENOUGH_MS));
	stop_quietly(h);
}

static void refuses(const char *const env[], const char *why)
{
	struct harness *h = start(env);
	size_t len;

	assert_int_equal(harness_stop(h), 2);
	assert_non_null(strstr(harness_bytes(h, &len), why));
	assert_null(strchr(harness_bytes(h, &len), '\x1b'));
	assert_true(harness_modes_restored(h));
	harness_free(h);
}

static void unusable_terminal__is_refused_without_garbage(void **state)
{
	(void)state;

	refuses((const char *[]){"TERM=dumb", NULL}, "this terminal can't move its cursor");
	refuses((const char *[]){"TERM=frobnicator", NULL}, "this terminal is not known here");
	refuses((const char *[]){"TERM=", NULL}, "TERM is not set");
	refuses((const char *[]){"TERM", NULL}, "TERM is not set");
}

static void assert_ascii_only(struct harness *h)
{
	size_t len;

	for (const char *c = harness_bytes(h, &len); *c; c++)
		assert_true((unsigned char)*c < 0x80);
}

static void c_locale__is_shown_in_ascii(void **state)
{
	(void)state;
	struct harness *h = started((const char *[]){"LC_ALL=C", NULL});

	assert_non_null(strstr(harness_screen(h), "Terminal"));
	harness_send(h, "e?");
	assert_true(harness_wait(h, "and the words", ENOUGH_MS));
	harness_send(h, "q");
	assert_true(harness_wait_gone(h, "and the words", ENOUGH_MS));
	stop_quietly(h);
	h = started((const char *[]){"LC_ALL=C", NULL});
	assert_ascii_only(h);
	stop_quietly(h);
}

/* Its usual fonts lack the marks of a leader and a backup. */
static void the_linux_console__is_shown_in_ascii(void **state)
{
	(void)state;
	struct harness *h = started((const char *[]){"TERM=linux", NULL});

	assert_ascii_only(h);
	harness_send(h, "q");
	assert_int_equal(harness_stop(h), 0);
	harness_free(h);
}

static void a_light_background__gets_dark_colours(void **state)
{
	(void)state;
	struct harness *h = started(nothing);

	assert_true(times_written(h, "\x1b]11;?\a") == 1);
	assert_int_equal(times_written(h, "38;5;25m"), 0);
	harness_send(h, "\x1b]11;rgb:ffff/ffff/ffff\x1b\\");
	for (int i = 0; i < 50 && !times_written(h, "38;5;25m"); i++)
		harness_wait(h, "never there", 100);
	assert_true(times_written(h, "38;5;25m") > 0);
	stop_quietly(h);
}

/* Pastel colors may be invisible. Only the 8 basic colors are safe on any background. */
static void an_unknown_background__gets_the_basic_colours(void **state)
{
	(void)state;
	struct harness *h = started(nothing);

	harness_send(h, "7K");
	assert_true(harness_wait(h, " failed.", ENOUGH_MS));
	assert_int_equal(times_written(h, "38;5;"), 0);
	assert_true(harness_wait_bytes(h, "\x1b[41", ENOUGH_MS)); /* the killed domain is red */
	assert_true(harness_wait_bytes(h, "\x1b[32", ENOUGH_MS)); /* replicas are green */
	stop_quietly(h);
}

/* Such a terminal would take the palette's 210 for the blue 0x0000d2. */
static void direct_colors__are_sent_as_red_green_and_blue(void **state)
{
	char folder[] = "/tmp/faultline-terminfo-XXXXXX", command[128], set[64];

	(void)state;
	assert_non_null(mkdtemp(folder));
	snprintf(command, sizeof(command), "tic -x -o %s tests/term/direct.terminfo", folder);
	assert_int_equal(system(command), 0);
	snprintf(set, sizeof(set), "TERMINFO=%s", folder);
	struct harness *h = started((const char *[]){set, "TERM=test-direct", "COLORFGBG=15;0", NULL});

	harness_send(h, "gK");
	assert_true(harness_wait_bytes(h, "8;2;255;135;135m", ENOUGH_MS));
	stop_quietly(h);
	snprintf(command, sizeof(command), "rm -r %s", folder);
	assert_int_equal(system(command), 0);
}

static void colours__are_left_out_when_asked(void **state)
{
	(void)state;
	static const char *const ways[] = {"NO_COLOR=1", "CLICOLOR=0", "FORCE_COLOR=false"};

	for (size_t i = 0; i < sizeof(ways) / sizeof(*ways); i++) {
		struct harness *h = started((const char *[]){ways[i], "COLORFGBG=15;0", NULL});

		assert_int_equal(times_written(h, "38;5;"), 0);
		assert_int_equal(times_written(h, "\x1b[3" "1m"), 0);
		stop_quietly(h);
	}
	struct harness *h = started((const char *[]){"NO_COLOR=", "COLORFGBG=15;0", NULL});
	assert_true(times_written(h, "38;5;") > 0);
	stop_quietly(h);
}

static void palette__is_never_edited(void **state)
{
	(void)state;
	struct harness *h = started(nothing);

	harness_send(h, "K?");
	assert_true(harness_wait(h, "and the words", ENOUGH_MS));
	assert_int_equal(times_written(h, "\x1b]4;"), 0);
	harness_send(h, "q");
	stop_quietly(h);
}

/* The mouse is off, because curses loads gpm for the Linux console, which leaks memory. */
static void few_colours__are_enough(void **state)
{
	(void)state;
	static const char *const terms[] = {"xterm", "linux", "vt100", "tmux-256color", "screen"};

	for (size_t i = 0; i < sizeof(terms) / sizeof(*terms); i++) {
		char term[64];
		struct harness *h;

		snprintf(term, sizeof(term), "TERM=%s", terms[i]);
		h = harness_start_with(24, 80, (const char *[]){term, NULL},
		                       (const char *[]){program(), "--no-mouse", file, NULL});
		assert_true(harness_wait(h, "q quit", ENOUGH_MS));
		harness_send(h, "K");
		assert_true(harness_wait(h, " failed.", ENOUGH_MS));
		harness_send(h, "q");
		assert_int_equal(harness_stop(h), 0);
		assert_true(harness_modes_restored(h));
		harness_free(h);
	}
}

/* ---- pasting ---- */

static void paste__reaches_prompts_only(void **state)
{
	(void)state;
	struct harness *h = started(nothing);

	harness_send(h, "\x1b[200~Kq\n\x1b[201~");
	assert_true(harness_wait(h, "can only paste at a prompt", ENOUGH_MS));
	assert_non_null(strstr(harness_screen(h), "ALL SERVICES UP"));
	harness_send(h, ":\x1b[200~kill a\n\x1b[201~");
	assert_true(harness_wait(h, "\n :  kill a", ENOUGH_MS));
	assert_non_null(strstr(harness_screen(h), "ALL SERVICES UP"));
	harness_send(h, "\r");
	assert_true(harness_wait(h, " failed.", ENOUGH_MS));
	stop_quietly(h);
}

/* The shell reads the first line. The rest waits in the terminal while the program starts. */
static void keys_before_the_first_screen__are_ignored(void **state)
{
	(void)state;
	char command[512];
	struct harness *h;

	snprintf(command, sizeof(command), "read line; exec '%s' '%s'", program(), file);
	h = harness_start(24, 80, (const char *[]){"sh", "-c", command, NULL});
	harness_send(h, "\nKKKKKKKKK");
	assert_true(harness_wait(h, "q quit", ENOUGH_MS));
	harness_send(h, "?");
	assert_true(harness_wait(h, "and the words", ENOUGH_MS));
	assert_true(harness_wait(h, "Esc back", ENOUGH_MS));
	harness_send(h, "q");
	stop_quietly(h);
}

static void mouse__selects_and_can_be_left_to_the_terminal(void **state)
{
	(void)state;
	struct harness *h = started(nothing);

	assert_true(times_written(h, "\x1b[?1000h") + times_written(h, "\x1b[?1006;1000h") > 0);
	harness_send(h, "\x1b[<0;8;8M\x1b[<0;8;8m");
	assert_true(harness_wait(h, "If a fails", ENOUGH_MS));
	stop_quietly(h);
	h = harness_start(24, 80, (const char *[]){program(), "--no-mouse", file, NULL});
	assert_true(harness_wait(h, "q quit", ENOUGH_MS));
	assert_int_equal(times_written(h, "\x1b[?1000h") + times_written(h, "\x1b[?1006;1000h"), 0);
	stop_quietly(h);
}

/* Keys work meanwhile, but don't change the query. */
static void a_question_that_takes_too_long__is_ended_by_escape(void **state)
{
	(void)state;
	struct harness *h = started(nothing);

	harness_send(h, ":sql SELECT instr(replace(printf('%19999d', ''), ' ', 'a'), printf('%d', a.value + b.value + c.value +"
	             " d.value + e.value + f.value)) FROM json_each('[1,2,3,4,5,6,7,8,9]') a, json_each('[1,2,3,4,5,6,7,8,9]') b,"
	             " json_each('[1,2,3,4,5,6,7,8,9]') c, json_each('[1,2,3,4,5,6,7,8,9]') d,"
	             " json_each('[1,2,3,4,5,6,7,8,9]') e, json_each('[1,2,3,4,5,6,7,8,9]') f ORDER BY 1\r");
	assert_true(harness_wait(h, "asking: Esc ends it", ENOUGH_MS));
	harness_send(h, "K");
	assert_true(harness_wait(h, " failed.", ENOUGH_MS));
	harness_send(h, "\x1b");
	assert_true(harness_wait(h, "The query was stopped", ENOUGH_MS));
	harness_send(h, ":sql SELECT 'forty ' || 'two'\r");
	assert_true(harness_wait(h, "forty two", ENOUGH_MS));
	harness_send(h, "q");
	assert_true(harness_wait_gone(h, "forty two", ENOUGH_MS));
	harness_send(h, "q");
	stop_quietly(h);
}

static void suspended_explorer__ends_on_sigterm(void **state)
{
	(void)state;
	struct harness *h = harness_start_with(24, 80, (const char *[]){"PS1=ready> ", NULL},
	                                       (const char *[]){"sh", "-i", NULL});
	char command[512];

	assert_true(harness_wait(h, "ready>", ENOUGH_MS));
	snprintf(command, sizeof(command), "'%s' '%s'\n", program(), file);
	harness_send(h, command);
	assert_true(harness_wait(h, "q quit", ENOUGH_MS));
	harness_send(h, "\x1a");
	assert_true(harness_wait(h, "Stopped", ENOUGH_MS));
	harness_send(h,
	             "kill %1; bg; while kill -0 %1; do sleep 1; jobs; done; echo gone-$((1 + 1))\n");
	assert_true(harness_wait(h, "gone-2", ENOUGH_MS));
	assert_false(harness_on_alternate_screen(h));
	assert_int_equal(times_written(h, "\033[?1000h"), times_written(h, "\033[?1000l"));
	harness_send(h, "exit\n");
	harness_stop(h);
	harness_free(h);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(first_screen__comes_by_itself_with_the_cursor_on_the_selection),
		cmocka_unit_test(kill__is_answered),
		cmocka_unit_test(held_key__does_not_kill_and_heal_in_turn),
		cmocka_unit_test(arrows_and_escape__are_told_apart),
		cmocka_unit_test(idle_program__writes_nothing),
		cmocka_unit_test(signals__give_the_terminal_back_and_are_passed_on),
		cmocka_unit_test(crash__gives_the_terminal_back),
		cmocka_unit_test(resize_storm__ends_in_the_real_size),
		cmocka_unit_test(larger_window__is_filled_by_itself),
		cmocka_unit_test(tiny_terminal__takes_no_action_but_quit),
		cmocka_unit_test(suspend__leaves_and_comes_back),
		cmocka_unit_test(unknown_modern_terminal__is_taken_for_xterm),
		cmocka_unit_test(unusable_terminal__is_refused_without_garbage),
		cmocka_unit_test(c_locale__is_shown_in_ascii),
		cmocka_unit_test(the_linux_console__is_shown_in_ascii),
		cmocka_unit_test(a_light_background__gets_dark_colours),
		cmocka_unit_test(an_unknown_background__gets_the_basic_colours),
		cmocka_unit_test(direct_colors__are_sent_as_red_green_and_blue),
		cmocka_unit_test(colours__are_left_out_when_asked),
		cmocka_unit_test(palette__is_never_edited),
		cmocka_unit_test(few_colours__are_enough),
		cmocka_unit_test(terminal_that_goes_away__ends_the_program),
		cmocka_unit_test(paste__reaches_prompts_only),
		cmocka_unit_test(keys_before_the_first_screen__are_ignored),
		cmocka_unit_test(a_question_that_takes_too_long__is_ended_by_escape),
		cmocka_unit_test(mouse__selects_and_can_be_left_to_the_terminal),
		cmocka_unit_test(suspended_explorer__ends_on_sigterm),
	};

	return cmocka_run_group_tests(tests, write_file, remove_file);
}
