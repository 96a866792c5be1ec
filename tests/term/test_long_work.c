/*
 * Tests long-running commands on a terminal: they show their progress, and Ctrl-C ends them with
 * the best result so far.
 */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/types.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "io/long_task.h"
#include "lib/harness.h"

#define PATIENCE 60000 /* in milliseconds; all commands need at least a second */

static char file[] = "/tmp/faultline-long-XXXXXX";

/* Has too many minimal cut sets of size six to find them all. */
static const char yaml[] =
	"faultline: 1\n"
	"levels: [az, rack]\n"
	"topology: {'az-(01..24)': ['rack-(01..10)']}\n"
	"services: {s: {write: 15, groups: {generate: {count: 3000, replicas: 20, spread: [rack], seed: 2}}}}\n";

static int set_up(void **state)
{
	int fd = mkstemp(file);

	(void)state;
	return write(fd, yaml, sizeof(yaml) - 1) != sizeof(yaml) - 1 || close(fd);
}

static int tear_down(void **state)
{
	(void)state;
	return unlink(file);
}

static struct harness *start(const char *const *words)
{
	const char *argv[12] = {getenv("FAULTLINE")};

	assert_non_null(argv[0]);
	for (size_t i = 0; words[i]; i++)
		argv[i + 1] = words[i];
	return harness_start(50, 100, argv);
}

/* Expects the progress line, which must disappear, then both texts and exit status 4. */
static void assert_interrupted(const char *const *words, const char *progress, const char *answer, const char *said)
{
	struct harness *h = start(words);

	assert_true(harness_wait(h, progress, PATIENCE));
	sleep(1); /* a slow machine needs time for the first results */
	harness_signal(h, SIGINT);
	assert_true(harness_wait_exit(h, PATIENCE));
	assert_int_equal(harness_stop(h), 4);
	assert_non_null(strstr(harness_screen(h), answer));
	assert_non_null(strstr(harness_screen(h), said));
	assert_null(strstr(harness_screen(h), progress));
	harness_free(h);
}

static void a_search__gives_the_best_so_far(void **state)
{
	(void)state;
	assert_interrupted((const char *const[]){"cuts", "--failures", "6", file, NULL},
	                   "(Ctrl-C for the best result so far)", "search limit reached",
	                   "faultline cuts: interrupted: best result so far");
}

static void a_question__gives_the_rows_so_far(void **state)
{
	(void)state;
	assert_interrupted((const char *const[]){"sql", "--format", "csv", file,
	                                         "WITH RECURSIVE t(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM t) "
	                                         "SELECT 'row ' || n AS row FROM t WHERE n < 4", NULL},
	                   "asking, ", "row 3", "faultline sql: interrupted: canceled");
}

static void a_budget__ends_it_by_itself(void **state)
{
	struct harness *h = start((const char *const[]){"cuts", "--failures", "6", "--budget", "2s", file, NULL});

	(void)state;
	assert_true(harness_wait(h, " of 2 s", PATIENCE));
	assert_true(harness_wait_exit(h, PATIENCE));
	assert_int_equal(harness_stop(h), 4);
	assert_non_null(strstr(harness_screen(h), "stopped after 2 s (--budget)"));
	harness_free(h);
}

/* A message must replace the progress line completely, whichever is longer. */
static void a_message__takes_the_line_away(void **state)
{
	struct harness *h = start((const char *const[]){"worst", "--level", "nosuch", "-", NULL});
	size_t len;

	(void)state;
	assert_true(harness_wait(h, "reading the file, ", PATIENCE));
	harness_send(h, "{faultline: 1, topology: [n], services: {s: {replicas: [n]}}}\n\x04");
	assert_true(harness_wait_exit(h, PATIENCE));
	assert_int_equal(harness_stop(h), 2);
	assert_non_null(strstr(harness_bytes(h, &len), "\r\x1b[Kfaultline worst: unknown level 'nosuch'"));
	harness_free(h);
}

/* Expects that Ctrl-C ends the program while there is no result that could be kept. */
static void assert_ended(const char *path, const char *progress)
{
	struct harness *h = start((const char *const[]){"check", path, NULL});

	assert_true(progress ? harness_wait(h, progress, PATIENCE) : !usleep(200000));
	harness_signal(h, SIGINT);
	assert_true(harness_wait_exit(h, PATIENCE));
	assert_int_equal(harness_stop(h), 128 + SIGINT);
	harness_free(h);
}

static void an_interrupt__ends_reading(void **state)
{
	char large[] = "/tmp/faultline-large-XXXXXX";
	FILE *f = fdopen(mkstemp(large), "w");

	(void)state;
	fputs("{faultline: 1, topology: ['n-(1..60)'], services: {", f);
	for (int i = 0; i < 4; i++)
		fprintf(f, "s%d: {groups: {generate: {count: 900000, replicas: 3}}}, ", i);
	fputs("}}\n", f);
	fclose(f);
	assert_ended(large, NULL);
	unlink(large);
	assert_ended("-", "reading files, ");
}

static void the_second_interrupt__ends_the_program(void **state)
{
	pid_t pid = fork();
	int status;

	(void)state;
	if (!pid) {
		signal(SIGINT, SIG_DFL);
		interrupts_catch();
		raise(SIGINT);
		if (interrupt_was_caught())
			raise(SIGINT);
		_exit(0);
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_true(WIFSIGNALED(status));
	assert_int_equal(WTERMSIG(status), SIGINT);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_search__gives_the_best_so_far),
		cmocka_unit_test(a_question__gives_the_rows_so_far),
		cmocka_unit_test(a_budget__ends_it_by_itself),
		cmocka_unit_test(a_message__takes_the_line_away),
		cmocka_unit_test(an_interrupt__ends_reading),
		cmocka_unit_test(the_second_interrupt__ends_the_program),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
