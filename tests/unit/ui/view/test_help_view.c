/*
 * Tests the help on narrow screens, where commands are links, and in web pages, which leave out what
 * can't work there.
 */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "lib/explorer.h"
#include "ui/core/core_p.h"
#include "ui/ui_p.h"

static struct fixture open_page(int w, int h, bool touch)
{
	struct fixture f = open_text(example, w, h, true);

	f.ui->page = true;
	f.ui->touch = touch;
	return f;
}

static void first_page__has_the_keys_that_work_here(void **state)
{
	(void)state;
	struct fixture f = open_grid(example, 80, 24, true);

	assert_shows(press(&f, "?"), "+     add a replica");
	assert_shows(screen(&f), "save a picture"); /* the last entry */
	assert_hides(screen(&f), "compare");
	assert_shows(press(&f, "<PgDn>"), "Words");
	assert_shows(press(&f, "/Everything that<Enter>"), "Everything that works here");
	assert_shows(press(&f, "<Esc>4?"), "b     branch from here");
	assert_hides(screen(&f), "add a replica");
	ui_render(f.ui, 44, 40, &f.grid);
	assert_shows(press(&f, "<Esc>w?"), "\n p     two at once\n");
	assert_shows(screen(&f), "\n Down: every action, view by view\n");
	release(&f);
}

static void help__of_a_touch_screen_names_no_keys(void **state)
{
	static const int widths[] = {44, 100};

	(void)state;
	for (size_t i = 0; i < COUNT_OF(widths); i++) {
		struct fixture f = open_page(widths[i], 300, true);

		assert_shows(press(&f, "?"), " More\n");
		assert_shows(screen(&f), "\n cut its network");
		assert_shows(screen(&f), "\n In the Timeline\n go to the selected step");
		assert_shows(screen(&f), "what survives what");
		assert_hides(screen(&f), "next view"); /* Tab */
		assert_hides(screen(&f), "one page down");
		assert_hides(screen(&f), "Ctrl");
		assert_hides(screen(&f), "lesson of this file"); /* it has none */
		release(&f);
	}
}

/* Clicked commands run in the view that help was opened from. */
static void commands_in_the_help__can_be_clicked(void **state)
{
	(void)state;
	struct fixture f = open_page(44, 70, true);

	press(&f, "?");
	click(&f, "cut its network");
	assert_int_equal(f.ui->open, VIEW_NONE);
	assert_int_equal(state_position(f.s), 1);
	press(&f, "?");
	click(&f, "worst failures");
	assert_int_equal(f.ui->open, VIEW_WORST);
	press(&f, "?");
	click(&f, "two at once");
	assert_int_equal(f.ui->open, VIEW_WORST);
	assert_int_equal(state_position(f.s), 1);
	press(&f, "<Esc>?");
	click(&f, "find a name"); /* a domain, not a word of the help */
	assert_int_equal(f.ui->open, VIEW_NONE);
	assert_true(prompt_is_open(f.ui));
	release(&f);
}

static void help__of_a_page_leaves_out_what_cannot_work(void **state)
{
	static const char *const absent[] = {
		"close the open view; quit", "suspend the program", "write a picture", "copy the command line",
		"saved session", "name this", "sql SELECT", "open FILE",
	};
	(void)state;
	struct fixture page = open_page(120, 300, false), terminal = open_text(example, 120, 300, true);

	press(&page, "?");
	press(&terminal, "?");
	for (size_t i = 0; i < COUNT_OF(absent); i++) {
		assert_hides(screen(&page), absent[i]);
		assert_shows(screen(&terminal), absent[i]);
	}
	assert_shows(screen(&page), "kill the selected domain; again: heal it");
	release(&page);
	release(&terminal);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(first_page__has_the_keys_that_work_here),
		cmocka_unit_test(help__of_a_touch_screen_names_no_keys),
		cmocka_unit_test(commands_in_the_help__can_be_clicked),
		cmocka_unit_test(help__of_a_page_leaves_out_what_cannot_work),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
