/*
 * Tests presenting on a second terminal: it shows the slides, while keys and notes stay on the
 * first one.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "lib/harness.h"
#include "lib/wording.h"

#define PATIENCE 10000 /* in milliseconds */

static const char *program(void)
{
	const char *path = getenv("FAULTLINE");

	assert_non_null(path);
	return path;
}

/* Starts the terminal of the audience. `ret` is set to its name. */
static struct harness *start_class(char ret[64])
{
	struct harness *h = harness_start(24, 80, (const char *[]){"/bin/sh", "-c", "tty; exec sleep 60", NULL});

	assert_true(harness_wait(h, "/dev/", PATIENCE));
	assert_int_equal(sscanf(harness_screen(h), "%63s", ret), 1);
	return h;
}

static struct harness *start_teacher(const char *projector)
{
	struct harness *h = harness_start(
		24, 80, (const char *[]){program(), "lesson", "two-zones", "--projector", projector, NULL});

	assert_true(harness_wait(h, "1 of 4", PATIENCE));
	return h;
}

static void quit(struct harness *h)
{
	harness_send(h, "qq"); /* ends the lesson, then the program */
	assert_int_equal(harness_stop(h), 0);
	assert_true(harness_modes_restored(h));
	harness_free(h);
}

static void a_class__sees_the_question_and_then_the_answer(void **state)
{
	char name[64];
	struct harness *class = start_class(name), *teacher = start_teacher(name);

	(void)state;
	harness_send(teacher, " ");
	assert_true(harness_wait(class, " run?", PATIENCE));
	harness_send(teacher, " ");
	assert_true(harness_wait(teacher, "2/3", PATIENCE));
	assert_true(harness_wait_gone(class, " run?", PATIENCE));
	assert_true(harness_wait(class, "2/3", PATIENCE));
	assert_null(strstr(harness_screen(class), "( ) partly"));
	harness_send(teacher, ".");
	assert_true(harness_wait(teacher, "audience is black", PATIENCE));
	assert_true(harness_wait_gone(class, "2/3", PATIENCE));
	quit(teacher);
	assert_true(harness_wait_bytes(class, "\033[?25h", PATIENCE));
	harness_free(class);
}

static void a_class_that_leaves__does_not_end_the_lesson(void **state)
{
	char name[64];
	struct harness *class = start_class(name), *teacher = start_teacher(name);

	(void)state;
	harness_free(class);
	harness_send(teacher, " ");
	assert_true(harness_wait(teacher, "the class's screen is gone", PATIENCE));
	harness_send(teacher, " ");
	assert_true(harness_wait(teacher, "Only the largest", PATIENCE));
	quit(teacher);
}

static void what_is_no_terminal__is_refused(void **state)
{
	struct harness *h = harness_start(
		24, 80, (const char *[]){program(), "lesson", "1", "--projector", "/dev/null", NULL});

	(void)state;
	assert_true(harness_wait(h, "it is no terminal", PATIENCE));
	assert_int_equal(harness_stop(h), 2);
	harness_free(h);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_class__sees_the_question_and_then_the_answer),
		cmocka_unit_test(a_class_that_leaves__does_not_end_the_lesson),
		cmocka_unit_test(what_is_no_terminal__is_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
