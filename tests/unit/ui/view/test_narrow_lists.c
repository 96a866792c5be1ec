/* Tests lists and tables on narrow screens: two rows for each item, and no text that is cut off. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <string.h>

#include "base/mem.h"
#include "lib/explorer.h"
#include "lib/wording.h"
#include "ui/core/core_p.h"

static const char brokers[] =
	"faultline: 1\n"
	"title: Test\n"
	"levels: [az, node]\n"
	"topology: {az-1: [a, b], az-2: [c, d], az-3: [e, f]}\n"
	"services:\n"
	"  kv:\n"
	"    survive: az\n"
	"    groups: {kv-1: [a, c, e], kv-2: [b, d, f], kv-3: [a, b, c]}\n"
	"  solo: {replicas: [f]}\n";

/* Returns the row of the screen with this text. */
static int y_of(struct fixture *f, const char *text)
{
	const char *all = screen(f), *at = strstr(all, text);
	int y = 0;

	if (!at)
		fail_msg("'%s' is not on the screen:\n%s", text, all);
	for (; all < at; all++)
		y += *all == '\n';
	return y;
}

static void click_at(struct fixture *f, int x, int y)
{
	ui_update(f->ui, &(struct event){.kind = EVENT_CLICK, .x = x, .y = y});
}

static void shards__have_a_name_and_a_state_and_the_rest_below(void **state)
{
	(void)state;
	struct fixture f = open_text(brokers, 44, 40, false);

	press(&f, ":kill az-1<Enter>2");
	assert_shows(screen(&f), " 4 shards, the worst first ");
	assert_int_equal(y_of(&f, "may lose writes, DOWN, 1 up, needs 2"), y_of(&f, ">kv-3") + 1);
	release(&f);
}

static void both_rows__select_the_item(void **state)
{
	(void)state;
	static const struct { const char *keys, *name; enum view_id view; } lists[] = {
		{"2", " kv-2", VIEW_SHARDS}, {"6", " solo", VIEW_SERVICES}, {"w", " az-1 (AZ)", VIEW_WORST},
	};

	for (size_t i = 0; i < COUNT_OF(lists); i++)
		for (int row = 0; row < 2; row++) {
			struct fixture f = open_text(brokers, 44, 40, false);
			int y;

			press(&f, lists[i].keys);
			y = y_of(&f, lists[i].name);
			assert_int_equal(ui_list(f.ui, lists[i].view)->cur, 0);
			click_at(&f, 5, y + row);
			assert_int_equal(y_of(&f, lists[i].name + 1), y);
			assert_true(ui_list(f.ui, lists[i].view)->cur > 0);
			release(&f);
		}
}

static void verdicts__come_before_requirements(void **state)
{
	(void)state;
	struct fixture f = open_text(brokers, 44, 40, false);
	const char *all = press(&f, "6");

	assert_shows(all, ">kv\n   node: pauses 2 s, AZ: ✕ down, may lose\n");
	assert_shows(all, "missed:  survive az");
	release(&f);
}

static void worst_effect__is_never_left_out(void **state)
{
	(void)state;
	static const char effect[] = "2 may lose ";

	for (int w = 40; w < 80; w += 3) {
		struct fixture f = open_text(brokers, w, 40, false);

		assert_shows(press(&f, ":kill az-1 and kill az-2<Enter>w"), effect);
		assert_hides(screen(&f), "no outage\n   ");
		release(&f);
	}
}

static void steps__have_results_and_links_to_moments(void **state)
{
	(void)state;
	struct fixture f = open_text(brokers, 44, 50, false);

	press(&f, ":kill az-1<Enter>4");
	assert_shows(screen(&f), " 0   start\n   both services keep running\n>1   kill az-1 ");
	assert_shows(screen(&f), "Step 1, kill az-1");
	assert_shows(screen(&f), "Recovery: the time until writes work");
	release(&f);
}

/* Only the title of the file may be cut within a word, and keys are only named in the last row. */
static void texts__are_whole_and_name_no_keys(void **state)
{
	(void)state;
	static const char *const views[] = {"1", "2", "3", "4", "6", "w", "wp", "W", "d", "m", "o", "S"};
	static const int heights[] = {12, 24, 40};

	for (int w = 40; w < 80; w += 13)
		for (size_t h = 0; h < COUNT_OF(heights); h++)
			for (size_t i = 0; i < COUNT_OF(views); i++) {
				struct fixture f = open_text(brokers, w, heights[h], false);

				press(&f, ":kill az-1<Enter>");
				f.ui->touch = strchr("1234mo", *views[i]); /* with a keyboard, panes name keys */
				press(&f, views[i]);
				while (ui_work(f.ui, 100000))
					;
				for (const char *at = strchr(screen(&f), '\n'); (at = strstr(at + 1, "…"));)
					assert_int_equal(at[-1], ' ');
				if (!strstr(screen(&f), "more: press Space"))
					assert_hides(screen(&f), "ress ");
				release(&f);
			}
}

static void lists__work_without_items(void **state)
{
	(void)state;
	struct fixture f = open_text("faultline: 1\n", 44, 40, false);

	assert_shows(press(&f, "2"), "The file has no shards.");
	assert_shows(press(&f, "6"), "The file has no services.");
	assert_shows(press(&f, "1"), "No domains");
	release(&f);
	f = open_text(brokers, 44, 40, false);
	assert_shows(press(&f, "2fnothing<Enter>"), "No shard passes the filter");
	assert_shows(screen(&f), "Show all shards");
	release(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(shards__have_a_name_and_a_state_and_the_rest_below),
		cmocka_unit_test(both_rows__select_the_item),
		cmocka_unit_test(verdicts__come_before_requirements),
		cmocka_unit_test(worst_effect__is_never_left_out),
		cmocka_unit_test(steps__have_results_and_links_to_moments),
		cmocka_unit_test(texts__are_whole_and_name_no_keys),
		cmocka_unit_test(lists__work_without_items),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
