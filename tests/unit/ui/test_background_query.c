/* Tests that a crash in the explorer's background work can't go unnoticed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <signal.h>
#include <unistd.h>

#include "base/sandbox.h"
#include "engine/invariants.h"
#include "lib/explorer.h"
#include "ui/core/background_query_p.h"

static int succeed(void *ui, FILE *out)
{
	(void)ui, (void)out;
	return 0;
}

static int exit_like_a_sanitizer(void *ui, FILE *out)
{
	(void)ui, (void)out;
	_exit(1);
}

static int die_of_a_bug(void *ui, FILE *out)
{
	(void)ui, (void)out;
	return raise(SIGSEGV);
}

static int die_of_a_request(void *ui, FILE *out)
{
	(void)ui, (void)out;
	return raise(SIGTERM);
}

static int die_of_a_limit(void *ui, FILE *out)
{
	(void)ui, (void)out;
	return raise(SIGKILL);
}

static int explore_with_query(void *context, FILE *out)
{
	sandbox_work **work = context;
	struct fixture f = open_example();
	struct background_query q = {0};

	dup2(fileno(out), STDERR_FILENO);
	engine_assert_invariants();
	background_query_start(f.ui, &q, NULL, *work);
	while (background_query_wait(f.ui, &q, -1))
		continue;
	return 0;
}

static bool aborts_with_message(sandbox_work *work)
{
	CLEANUP(sb_release) struct strbuf messages = {0};
	const char *why;
	struct sandboxed_child *explorer = sandbox_start(&(struct sandbox_limits){0},
	                                                 explore_with_query, &work, &why);

	assert_non_null(explorer);
	while (sandbox_read(explorer, -1, &messages))
		continue;
	return sandbox_finish(explorer).signal == SIGABRT && strstr(sb_text(&messages), "crashed");
}

static void crash__fails_a_test(void **state)
{
	(void)state;
	assert_false(aborts_with_message(succeed));
	assert_false(aborts_with_message(die_of_a_limit));
	assert_false(aborts_with_message(die_of_a_request));
	assert_true(aborts_with_message(exit_like_a_sanitizer));
	assert_true(aborts_with_message(die_of_a_bug));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(crash__fails_a_test),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
