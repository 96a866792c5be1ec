/* Tests work in a child process: its results arrive, and it is ended in any case. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include "base/platform.h"
#include "base/sandbox.h"

#define MB ((size_t)1 << 20)

/* ---- work for the child ---- */

static int say(void *context, FILE *out)
{
	fprintf(out, "%s", (const char *)context);
	return 7;
}

static int say_much(void *context, FILE *out)
{
	for (size_t i = 0; i < *(const size_t *)context; i++)
		fputc('a' + (int)(i % 26), out);
	return 0;
}

static int spin(void *context, FILE *out)
{
	(void)context;
	fputs("begun", out);
	fflush(out);
	for (;;)
		continue;
	return 0;
}

static int eat(void *context, FILE *out)
{
	(void)context, (void)out;
	for (;;)
		memset(xmalloc(MB), 1, MB);
	return 0;
}

static int ask_for_all(void *context, FILE *out)
{
	(void)context, (void)out;
	xmalloc(SIZE_MAX / 4);
	return 0;
}

static int raise_signal(void *context, FILE *out)
{
	(void)out;
	setrlimit(RLIMIT_CORE, &(struct rlimit){0});
	return raise(*(const int *)context);
}

static int change(void *context, FILE *out)
{
	(void)out;
	*(int *)context = 2;
	return 0;
}

static struct sandbox_end run(struct sandbox_limits limits, sandbox_work *work, void *context, struct strbuf *text)
{
	const char *why;
	struct sandboxed_child *c = sandbox_start(&limits, work, context, &why);

	if (!c)
		fail_msg("no process: %s", why);
	while (sandbox_read(c, -1, text))
		continue;
	return sandbox_finish(c);
}

/* ---- tests ---- */

static void what_is_found__arrives_with_the_status(void **state)
{
	struct strbuf text = {0};
	struct sandbox_end end = run((struct sandbox_limits){5, 64 * MB}, say, "forty two", &text);

	(void)state;
	assert_int_equal(end.how, SANDBOX_DONE);
	assert_int_equal(end.status, 7);
	assert_string_equal(sb_text(&text), "forty two");
	sb_release(&text);
}

static void much__arrives_whole(void **state)
{
	size_t n = 3 * MB + 17;
	struct strbuf text = {0};
	struct sandbox_end end = run((struct sandbox_limits){20, 64 * MB}, say_much, &n, &text);

	(void)state;
	assert_int_equal(end.how, SANDBOX_DONE);
	assert_int_equal(text.len, n);
	for (size_t i = 0; i < n; i++)
		if (text.text[i] != 'a' + (int)(i % 26))
			fail_msg("byte %zu is %d", i, text.text[i]);
	sb_release(&text);
}

static void too_much__is_cut_off(void **state)
{
	size_t n = 9 * MB;
	struct strbuf text = {0};
	struct sandbox_end end = run((struct sandbox_limits){20, 8 * MB}, say_much, &n, &text);

	(void)state;
	assert_int_equal(end.how, SANDBOX_LARGE);
	assert_true(text.len <= 8 * MB);
	sb_release(&text);
}

static void what_has_no_end__is_ended(void **state)
{
	struct strbuf text = {0};
	struct sandbox_end end = run((struct sandbox_limits){0.1, 0}, spin, NULL, &text);

	(void)state;
	assert_int_equal(end.how, SANDBOX_LATE);
	assert_string_equal(sb_text(&text), "begun");
	sb_release(&text);
}

/* Without a limit, the child runs until the caller ends it. */
static void whoever_does_not_wait__ends_it(void **state)
{
	struct sandbox_limits none = {0};
	struct strbuf text = {0};
	const char *why;
	struct sandboxed_child *c = sandbox_start(&none, spin, NULL, &why);

	(void)state;
	assert_non_null(c);
	while (!text.len)
		assert_true(sandbox_read(c, 1, &text));
	assert_true(sandbox_read(c, 0, &text));
	assert_int_equal(sandbox_finish(c).how, SANDBOX_KILLED);
	sb_release(&text);
}

static void what_takes_all_memory__is_ended(void **state)
{
	struct strbuf text = {0};

	(void)state;
#ifdef __SANITIZE_ADDRESS__
	(void)eat, (void)ask_for_all;
	skip(); /* the sanitizer's allocator doesn't work with memory limits */
#endif
	if (!platform_address_space_size())
		skip(); /* as on macOS, where a child has no such limit */
	assert_int_equal(run((struct sandbox_limits){20, 64 * MB}, eat, NULL, &text).how, SANDBOX_LARGE);
	assert_int_equal(run((struct sandbox_limits){20, 64 * MB}, ask_for_all, NULL, &text).how, SANDBOX_LARGE);
	sb_release(&text);
}

/* Returns how a child ends that gets `sig`, while its parent has `in_parent` for that signal. */
static struct sandbox_end run_with_signal(int sig, void (*in_parent)(int))
{
	CLEANUP(sb_release) struct strbuf text = {0};
	struct sigaction before;

	assert_int_equal(sigaction(sig, &(struct sigaction){.sa_handler = in_parent}, &before), 0);
	struct sandbox_end end = run((struct sandbox_limits){5, 0}, raise_signal, &sig, &text);

	sigaction(sig, &before, NULL);
	return end;
}

static void a_crash__is_told_with_its_signal(void **state)
{
	static const int signals[] = {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV, SIGSYS, SIGTRAP};

	(void)state;
	ARRAY_EACH(sig, signals, COUNT_OF(signals)) {
		struct sandbox_end end = run_with_signal(*sig, SIG_DFL);

		assert_int_equal(end.how, SANDBOX_CRASHED);
		assert_int_equal(end.signal, *sig);
	}
}

static const int signals_from_outside[] = {SIGTERM, SIGHUP,  SIGINT,  SIGQUIT,
                                           SIGPIPE, SIGXCPU, SIGXFSZ, SIGUSR1};

static void do_nothing(int sig)
{
	(void)sig;
}

/* The handler of the parent doesn't keep the child alive. */
static void a_signal_from_outside__is_no_crash(void **state)
{
	(void)state;
	ARRAY_EACH(sig, signals_from_outside, COUNT_OF(signals_from_outside)) {
		struct sandbox_end end = run_with_signal(*sig, do_nothing);

		assert_int_equal(end.how, SANDBOX_KILLED);
		assert_int_equal(end.signal, *sig);
	}
}

static void an_ignored_signal__stays_ignored(void **state)
{
	(void)state;
	ARRAY_EACH(sig, signals_from_outside, COUNT_OF(signals_from_outside))
		assert_int_equal(run_with_signal(*sig, SIG_IGN).how, SANDBOX_DONE);
}

static void nothing__is_changed_by_it(void **state)
{
	int value = 1;
	struct strbuf text = {0};

	(void)state;
	run((struct sandbox_limits){5, 64 * MB}, change, &value, &text);
	assert_int_equal(value, 1);
	sb_release(&text);
}

/* The parent process may have blocked or ignored signals. */
static void inherited_signals__keep_the_limits(void **state)
{
	struct strbuf text = {0};
	sigset_t all, before;

	(void)state;
	sigfillset(&all);
	signal(SIGCHLD, SIG_IGN);
	signal(SIGPROF, SIG_IGN);
	sigprocmask(SIG_SETMASK, &all, &before);
	assert_int_equal(run((struct sandbox_limits){0.1, 0}, spin, NULL, &text).how, SANDBOX_LATE);
	assert_int_equal(run((struct sandbox_limits){5, 0}, say, "", &text).status, 7);
	sigprocmask(SIG_SETMASK, &before, NULL);
	signal(SIGPROF, SIG_DFL);
	sb_release(&text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_is_found__arrives_with_the_status),
		cmocka_unit_test(much__arrives_whole),
		cmocka_unit_test(too_much__is_cut_off),
		cmocka_unit_test(what_has_no_end__is_ended),
		cmocka_unit_test(whoever_does_not_wait__ends_it),
		cmocka_unit_test(what_takes_all_memory__is_ended),
		cmocka_unit_test(a_crash__is_told_with_its_signal),
		cmocka_unit_test(a_signal_from_outside__is_no_crash),
		cmocka_unit_test(an_ignored_signal__stays_ignored),
		cmocka_unit_test(nothing__is_changed_by_it),
		cmocka_unit_test(inherited_signals__keep_the_limits),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
