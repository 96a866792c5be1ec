/*
 * Tests that no byte sequence causes an action by accident, with many terminal types, even if it is
 * split between reads.
 */
#include <limits.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/mem.h"
#include "lib/harness.h"
#include "lib/sequences.h"

#define ENOUGH_MS 10000

/* Types without a terminfo entry here are treated as xterm-256color. The input is the same. */
static const char *const terms[] = {
	"xterm-256color", "xterm", "screen-256color", "tmux-256color", "linux", "rxvt", "vt100", "vt220", "st-256color",
};
#define TERMS (sizeof(terms) / sizeof(*terms))

static const char *program(void)
{
	const char *path = getenv("FAULTLINE");

	if (!path)
		fail_msg("set FAULTLINE to the program");
	return path;
}

static struct harness *start(const char *term)
{
	char set[64];
	struct harness *h;

	snprintf(set, sizeof(set), "TERM=%s", term);
	h = harness_start_with(24, 80, (const char *const[]){set, NULL},
	                       (const char *const[]){program(), "tests/fixtures/shop/input.yaml", NULL});
	if (!harness_wait(h, "q quit", ENOUGH_MS))
		fail_msg("no first screen under %s:\n%s", term, harness_screen(h));
	return h;
}

static void quit(struct harness *h)
{
	harness_send(h, "q");
	assert_int_equal(harness_stop(h), 0);
	assert_true(harness_modes_restored(h));
	harness_free(h);
}

static void assert_shows(struct harness *h, const char *text, const char *term, const char *after)
{
	if (harness_wait(h, text, ENOUGH_MS))
		return;
	fprintf(stderr, "after %s, under %s: not on the screen:\n%s\nbut:\n%s", after, term, text, harness_screen(h));
	fail();
}

/* Waits until all input was processed, by opening and closing the help. */
static void catch_up(struct harness *h, const char *term, const char *after)
{
	harness_send(h, "?");
	assert_shows(h, "and the words", term, after);
	harness_send(h, "?");
	assert_true(harness_wait_gone(h, "and the words", ENOUGH_MS));
	assert_true(harness_wait(h, "q quit", ENOUGH_MS));
}

/*
 * Returns the length of the shortest part that can't be a key. After Esc, or a character with Alt,
 * the program waits only an instant for more, which a busy machine can miss. test_input.c tries
 * those splits without a clock.
 */
static size_t first_unambiguous_cut(const struct sequence *s)
{
	const size_t escapes = strspn(s->bytes, "\033");

	if (!escapes)
		return 1;
	return strchr("[O]PX^_", s->bytes[escapes]) ? escapes + 1 : s->len;
}

/* Sends the sequence in one part, and then in two parts of various lengths. */
static void send_in_parts(struct harness *h, const struct sequence *s)
{
	harness_send_bytes(h, s->bytes, s->len);
	for (size_t cut = first_unambiguous_cut(s); cut < s->len; cut++) {
		harness_send_bytes(h, s->bytes, cut);
		assert_true(harness_wait_read(h, ENOUGH_MS));
		harness_send_bytes(h, s->bytes + cut, s->len - cut);
		assert_true(harness_wait_read(h, ENOUGH_MS));
	}
}

static void try_all(struct harness *h, const char *term, enum sequence_kind kind)
{
	char *before;

	harness_wait(h, "never there", 200); /* waits until the frame is complete */
	before = xstrdup(harness_screen(h));
	for (size_t i = 0; i < nsequences; i++) {
		if (sequences[i].kind != kind)
			continue;
		send_in_parts(h, &sequences[i]);
		catch_up(h, term, sequences[i].bytes + 1);
		if (kind == SEQUENCE_MEANS_NOTHING)
			assert_shows(h, before, term, sequences[i].bytes + 1);
		assert_shows(h, "redo kill eu-1", term, sequences[i].bytes + 1);
	}
	free(before);
}

/* Takes a step and undoes another one, so that any accidental action is visible. */
static void no_sequence__acts_by_accident(void **state)
{
	(void)state;
	assert_true(nsequences >= 60);
	for (size_t i = 0; i < TERMS; i++) {
		struct harness *h = start(terms[i]);

		harness_send(h, "5\177gKjK");
		assert_true(harness_wait(h, "kill eu-1", ENOUGH_MS));
		harness_send(h, "u");
		assert_true(harness_wait(h, "redo kill eu-1", ENOUGH_MS));
		catch_up(h, terms[i], "u");
		try_all(h, terms[i], SEQUENCE_MEANS_NOTHING);
		try_all(h, terms[i], SEQUENCE_MOVES);
		quit(h);
	}
}

/* The typed text must not change, and the prompt must stay open. */
static void no_sequence__disturbs_what_is_typed(void **state)
{
	(void)state;
	for (size_t i = 0; i < TERMS; i++) {
		struct harness *h = start(terms[i]);

		harness_send(h, ":kill eu-1 x");
		for (size_t k = 0; k < nsequences; k++)
			if (sequences[k].kind == SEQUENCE_MEANS_NOTHING)
				send_in_parts(h, &sequences[k]);
		harness_send(h, "end");
		assert_shows(h, "\n :  kill eu-1 xend\n", terms[i], "all sequences");
		assert_non_null(strstr(harness_screen(h), "ALL SERVICES UP"));
		harness_send(h, "\003"); /* closes the prompt */
		assert_true(harness_wait_gone(h, "xend", ENOUGH_MS));
		quit(h);
	}
}

static void modified_arrows__move_by_words_while_typing(void **state)
{
	(void)state;
	for (size_t i = 0; i < TERMS; i++) {
		struct harness *h = start(terms[i]);

		harness_send(h, ":kill bb cc");
		harness_send(h, "\033[1;5D\033[1;3D" "a");
		assert_true(harness_wait(h, "\n :  kill abb cc", ENOUGH_MS));
		harness_send(h, "\033f\033Oc" "d\033b\033\177" "e");
		assert_true(harness_wait(h, "\n :  kill eccd", ENOUGH_MS));
		harness_send(h, "\003");
		assert_true(harness_wait_gone(h, ":  kill", ENOUGH_MS));
		quit(h);
	}
}

static void escape__leaves_at_once(void **state)
{
	(void)state;
	for (size_t i = 0; i < TERMS; i++) {
		struct harness *h = start(terms[i]);

		for (int k = 0; k < 3; k++) {
			harness_send(h, "?");
			assert_true(harness_wait(h, "and the words", ENOUGH_MS));
			harness_send(h, "\033");
			assert_true(harness_wait_gone(h, "and the words", ENOUGH_MS));
		}
		quit(h);
	}
}

/* A lesson and --present work with the keys of config.yaml. */
static void own_keys__work_in_lessons_and_presentations(void **state)
{
	(void)state;
	char here[PATH_MAX], set[PATH_MAX + 64];
	const char *const env[] = {set, NULL};

	assert_non_null(getcwd(here, sizeof(here)));
	snprintf(set, sizeof(set), "XDG_CONFIG_HOME=%s/tests/term/config", here);
	struct harness *h =
		harness_start_with(24, 80, env, (const char *const[]){program(), "lesson", "1", NULL});

	assert_shows(h, "H help", terms[0], "the start of a lesson");
	harness_send(h, "q");
	quit(h);
	h = harness_start_with(24, 80, env,
	                       (const char *const[]){program(), "tests/fixtures/shop/input.yaml", "--present", NULL});
	assert_shows(h, "n notes   H help", terms[0], "the start of a presentation");
	harness_send(h, "q");
	quit(h);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_sequence__acts_by_accident),
		cmocka_unit_test(no_sequence__disturbs_what_is_typed),
		cmocka_unit_test(modified_arrows__move_by_words_while_typing),
		cmocka_unit_test(escape__leaves_at_once),
		cmocka_unit_test(own_keys__work_in_lessons_and_presentations),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
