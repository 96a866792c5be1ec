/*
 * Tests that every slide of the built-in lessons and incidents fits 80x24 with all of its services,
 * for a student and for an audience, and what a slide says instead of repeating its picture.
 */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <glob.h>
#include <stdlib.h>
#include <string.h>

#include "lib/explorer.h"
#include "lib/given.h"
#include "output/lesson/step_words.h"
#include "ui/view/lesson/lesson_p.h"
#include "ui/view/replicas/replicas_p.h"

enum { SLIDE_H = 22 }; /* between the title and the keys */

static struct fixture open_file(const char *path, int w, int h, bool ascii)
{
	CLEANUP(source_release) struct source source;
	const char *why;

	assert_true(source_read(&source, path, &why));
	return open_text(source.text, w, h, ascii);
}

static void assert_fits(struct fixture *f, const char *name)
{
	const char *text = screen(f);
	const struct slide_layout *layout = f->ui->open == VIEW_STAGE ? &PRESENTATION(f->ui)->layout :
	                                                                &LESSON(f->ui)->layout;
	const struct replicas *picture = layout->picture;

	if (slide_layout_rows(layout) > SLIDE_H || list_end(&picture->list) < picture->lines.len ||
	    picture->layout.columns.len < picture->columns.all.len)
		fail_msg("%s is cut:\n%s", name, text);
	if (strstr(text, "After '") || strstr(text, "  Runs\n"))
		fail_msg("%s quotes a command, or repeats its picture:\n%s", name, text);
}

/* Calls `try` with the path of each file. Returns the sum. */
static unsigned try_files(const char *pattern, unsigned (*try)(const char *name))
{
	unsigned sum = 0;
	glob_t files;

	assert_int_equal(glob(pattern, 0, NULL, &files), 0);
	ARRAY_EACH(path, files.gl_pathv, files.gl_pathc)
		sum += try(*path);
	globfree(&files);
	return sum;
}

/* ---- lessons ---- */

/* Each service gets votes for two answers. */
static void vote(struct fixture *f)
{
	for (size_t row = 0; row < LESSON(f->ui)->rows.len; row++) {
		lesson_ask_about(f->ui, row);
		lesson_type_votes(f->ui, 9);
		lesson_change_answer(f->ui, 1);
		lesson_type_votes(f->ui, 7);
	}
}

static unsigned play_lesson(const char *name, const char *opening, bool has_votes)
{
	struct fixture f = open_file(name, 80, 24, false);
	unsigned nscreens = 1;

	for (press(&f, opening); !lesson_is_at_end(f.ui); press(&f, "<Space>"), nscreens++) {
		if (has_votes && lesson_is_asking(f.ui))
			vote(&f);
		assert_fits(&f, name);
	}
	assert_fits(&f, name);
	release(&f);
	return nscreens;
}

static unsigned try_lesson(const char *name)
{
	return play_lesson(name, "t", false) + play_lesson(name, "t", true) +
	       play_lesson(name, "tP", false) + play_lesson(name, "tP", true);
}

static void lessons__fit_in_both_modes_with_and_without_votes(void **state)
{
	(void)state;
	assert_true(try_files("topologies/lessons/*.yaml", try_lesson) >= 4 * 100);
}

/* ---- scenarios ---- */

static unsigned try_scenarios(const char *name)
{
	struct fixture file = open_file(name, 80, 24, false);
	unsigned nscreens = 0;

	ARRAY_EACH(scenario, file.m->scenarios, file.m->nscenarios) {
		struct fixture f = open_file(name, 80, 24, false);

		session_start_scenario(f.ui, scenario->name);
		assert_int_equal(f.ui->open, VIEW_STAGE);
		for (size_t i = 0; i <= scenario->nsteps; i++, nscreens++, press(&f, "]")) {
			assert_int_equal(state_position(f.s), i);
			assert_fits(&f, name);
		}
		release(&f);
	}
	release(&file);
	return nscreens;
}

static void incidents__fit(void **state)
{
	(void)state;
	assert_true(try_files("topologies/*-20[0-9][0-9].yaml", try_scenarios) >= 30);
}

static void cloudflare__shows_what_its_text_says(void **state)
{
	struct fixture f = open_file("topologies/cloudflare-2023.yaml", 80, 24, true);

	(void)state;
	assert_shows(press(&f, ":scenario november-2<Enter>"), "if pdx-04 loses power?\n");
	press(&f, "]");
	assert_shows(row(&f, "dashboard  "), "WAITS");
	press(&f, "]");
	assert_shows(row(&f, "admin "), "admin X . . R");
	assert_shows(row(&f, "dashboard  "), "degraded");
	assert_shows(row(&f, "analytics  "), "WAITS");
	release(&f);
}

/* ---- answers and questions ---- */

static void whether_a_service_runs__is_a_column_of_the_picture(void **state)
{
	struct fixture f = open_file("topologies/lessons/13-how-far-apart.yaml", 80, 24, true);

	(void)state;
	assert_shows(press(&f, "t<Space><Space>"), "dc-1 fails. Does each service run?");
	assert_shows(row(&f, "by-rack  "), "3 up, needs 2 ? running");
	press(&f, "<Right><Down><Right><Space>");
	assert_shows(row(&f, "by-rack  "), "X m1 X m2 R m3 . . . . 1 up, needs 2 no DOWN");
	assert_shows(row(&f, "by-dc  "), "2 up, needs 2 yes no spare");
	assert_shows(row(&f, "you said"), "Runs? by-rack: no (you said yes) by-dc: yes (right)");
	release(&f);
}

static void a_loss_that_the_picture_shortens__is_below_it(void **state)
{
	struct fixture f = open_file("topologies/lessons/2-two-zones.yaml", 70, 24, true);

	(void)state;
	press(&f, "t<Space><Space><Space><Space>");
	assert_shows(row(&f, "small-db  "), "no DOWN");
	assert_string_equal(row(&f, "may lose writes"), "may lose writes small-db, large-db");
	release(&f);
}

/* A phone has no room for the column. */
static void without_the_column__a_table_has_the_answers(void **state)
{
	struct fixture f = open_file("topologies/lessons/13-how-far-apart.yaml", 44, 50, true);

	(void)state;
	assert_shows(press(&f, "t<Space><Space><Space>"), "  Runs\n by-rack    no\n");
	release(&f);
}

static void actions__are_put_into_words(void **state)
{
	static const struct {
		const char *actions, *words;
	} cases[] = {
		{"kill a", "a fails."},
		{"kill a b and drain c", "a and b fail, and c is shut down."},
		{"isolate eu then heal", "eu is cut off. Then everything comes back."},
		{"heal", "Everything comes back."},
		{"heal a then replace b c", "a comes back. Then b and c come back empty."},
		{"cut eu us", "eu can no longer reach us."},
		{"join eu us then join eu", "eu can reach us again. Then eu is connected again."},
		{"slow a 20ms", "a answers 20 ms later."},
		{"slow a 2s disk", "a takes 2 s longer to write to disk."},
		{"slow a 0", "a is no longer slow."},
		{"accept kv", "kv is forced to recover."},
		{"restore solo", "solo is restored from a backup."},
		{"add solo b then remove solo a",
	     "solo adds a replica on b. Then solo gives up its replica on a."},
		{"stop kv", "kv crashes."},
		{"repair", "The systems get time to repair themselves."},
	};
	struct model *m = given_model(example);

	(void)state;
	ARRAY_EACH(c, cases, COUNT_OF(cases)) {
		CLEANUP(arena_release) struct arena arena = {0};
		CLEANUP(vec_release) step_list steps = given_steps(m, c->actions, &arena);

		assert_string_equal(TEXT(&arena, sb_add_steps_in_words, m, steps.at, steps.len), c->words);
	}
	model_free(m);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(lessons__fit_in_both_modes_with_and_without_votes),
		cmocka_unit_test(incidents__fit),
		cmocka_unit_test(cloudflare__shows_what_its_text_says),
		cmocka_unit_test(whether_a_service_runs__is_a_column_of_the_picture),
		cmocka_unit_test(a_loss_that_the_picture_shortens__is_below_it),
		cmocka_unit_test(without_the_column__a_table_has_the_answers),
		cmocka_unit_test(actions__are_put_into_words),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
