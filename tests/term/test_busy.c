/* Tests that signals end an explorer that never returns to its main loop. */
#include <signal.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "lib/explorer.h"
#include "lib/harness.h"
#include "lib/journey.h"

enum { PATIENCE = 20000 }; /* milliseconds */

/* Takes a step, and then opens a pipe that nobody writes to. */
static struct harness *start_busy(struct journey *j)
{
	journey_begin(j, "faultline: 1\ntopology: [a]\nservices: {db: {replicas: [a]}}\n", false);
	assert_string_equal(journey_run(j, "mkfifo pipe"), "");
	struct harness *h = harness_start(
		24, 80,
		(const char *[]){getenv("FAULTLINE"), "p.yaml", "--journal", "../journal.db", NULL});

	assert_true(harness_wait(h, "db", PATIENCE));
	harness_send(h, ":kill a\r");
	assert_true(harness_wait(h, "DOWN", PATIENCE));
	harness_send(h, ":open pipe\rq");
	assert_true(harness_wait_read(h, PATIENCE));
	assert_false(harness_wait_exit(h, 200));
	return h;
}

static void a_signal__restores_the_terminal_and_keeps_the_journal(void **state)
{
	static const int signals[] = {SIGTERM, SIGHUP};

	(void)state;
	ARRAY_EACH(sig, signals, COUNT_OF(signals)) {
		CLEANUP(journey_end) struct journey j;
		struct harness *h = start_busy(&j);

		harness_signal(h, *sig);
		assert_true(harness_wait_exit(h, PATIENCE));
		assert_int_equal(harness_stop(h), 128 + *sig);
		assert_true(harness_modes_restored(h));
		assert_false(harness_on_alternate_screen(h));
		assert_shows(journey_run(&j, "faultline log 1"), "kill a");
		harness_free(h);
	}
}

static void closing_the_terminal__ends_it(void **state)
{
	CLEANUP(journey_end) struct journey j;
	struct harness *h = start_busy(&j);

	(void)state;
	assert_true(harness_hang_up(h, PATIENCE));
	harness_free(h);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_signal__restores_the_terminal_and_keeps_the_journal),
		cmocka_unit_test(closing_the_terminal__ends_it),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
