/*
 * Tests the mouse: all elements that look like buttons work, and the wheel scrolls the panel below
 * it.
 */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <string.h>

#include "base/mem.h"
#include "lib/explorer.h"
#include "ui/ui_p.h"
#include "ui/view/view_p.h"

static void key_bar__is_made_of_buttons(void **state)
{
	(void)state;
	struct fixture f = open_example();

	click(&f, "K kill eu ");
	assert_int_equal(state_length(f.s), 1);
	press(&f, "<Esc>");
	click(&f, "undo");
	assert_int_equal(state_position(f.s), 0);
	click(&f, "? help");
	assert_shows(screen(&f), "Make it fail");
	click(&f, "Esc back");
	assert_hides(screen(&f), "Make it fail");
	press(&f, ":");
	assert_true(prompt_is_open(f.ui));
	click(&f, "Enter do it"); /* keys shown during input aren't buttons */
	assert_true(prompt_is_open(f.ui));
	assert_int_equal(state_position(f.s), 0);
	press(&f, "<Esc>");
	assert_int_equal(click(&f, "q quit"), UI_QUIT);
	release(&f);
}

static void second_click__enters(void **state)
{
	(void)state;
	struct fixture f = open_example();

	press(&f, "e");
	click_in(&f, "   d  ", "d ", false);
	click_in(&f, "   d  ", "d ", true);
	assert_shows(screen(&f), "filtered: 1 of 4 (in:d)");
	press(&f, "<Esc>w");
	click_in(&f, " eu-1 (AZ)", "eu-1", false);
	click_in(&f, ">eu-1 (AZ)", "eu-1", true);
	assert_int_equal(f.ui->open, VIEW_NONE);
	assert_int_equal(ui_place(f.ui), 2);
	release(&f);
}

static void steps_and_tabs__lead_there(void **state)
{
	(void)state;
	struct fixture f = open_example();

	press(&f, "jjK<Esc>");
	click_in(&f, "- start", "kill a", false);
	assert_int_equal(f.ui->focus, VIEW_TIMELINE);
	assert_int_equal(timeline_selected(f.ui), 1);
	click(&f, "Shards");
	assert_int_equal(f.ui->focus, VIEW_SHARDS);
	ui_render(f.ui, 140, 30, &f.grid);
	click(&f, "(RTO)");
	assert_shows(screen(&f), "Stopped (RTO)-"); /* the current order of the rows */
	click(&f, "Replicas");
	assert_true(ui_shows_grid(f.ui));
	release(&f);
}

static void overlays__have_rows_to_click(void **state)
{
	(void)state;
	struct fixture f = open_example();

	press(&f, "6");
	click_in(&f, "solo  ", "solo", false);
	assert_shows(row(&f, NULL), ">solo");
	click_in(&f, "solo  ", "solo", true);
	assert_shows(screen(&f), "- solo/only -");
	release(&f);
}

static void wheel__turns_what_is_beneath_it(void **state)
{
	static const char *const views[] = {"1", "2", "3", "5", "?", "w", "6", "m", "d", "P", "4"};
	(void)state;

	for (size_t i = 0; i < COUNT_OF(views); i++) {
		struct fixture f = open_text(example, 80, 24, true);

		press(&f, views[i]);
		for (int y = 0; y < 24; y++)
			ui_update(f.ui, &(struct event){.kind = EVENT_WHEEL, .x = 30, .y = y, .delta = y % 2 ? 3 : -3});
		assert_int_equal(state_length(f.s), 0);
		release(&f);
	}
	struct fixture f = open_text(example, 80, 12, true);

	press(
		&f,
		":kill a then heal then kill b then heal then kill c then heal then kill d then heal<Enter>4g");
	ui_update(f.ui, &(struct event){.kind = EVENT_WHEEL, .x = 30, .y = 4, .delta = 3});
	assert_shows(screen(&f), "more above");
	press(&f, "5eg");
	ui_update(f.ui, &(struct event){.kind = EVENT_WHEEL, .x = 10, .y = 4, .delta = 3});
	assert_true(MAP(f.ui)->list.cur > 0);
	release(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(key_bar__is_made_of_buttons),
		cmocka_unit_test(second_click__enters),
		cmocka_unit_test(steps_and_tabs__lead_there),
		cmocka_unit_test(overlays__have_rows_to_click),
		cmocka_unit_test(wheel__turns_what_is_beneath_it),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
