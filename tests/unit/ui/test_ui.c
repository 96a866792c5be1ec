/* Tests the explorer with small models: the screen at all sizes, keys, help and the mouse. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "lib/between.h"
#include "lib/explorer.h"
#include "lib/given.h"
#include "lib/keys.h"
#include "lib/wording.h"
#include "ui/core/core_p.h"
#include "ui/ui_p.h"

static void first_screen__answers_before_it_is_asked(void **state)
{
	(void)state;
	struct fixture f = open_example();

	assert_shows(row(&f, "solo !"), "-> down -> may lose all");
	const char *s = screen(&f);

	assert_shows(s, " ALL SERVICES UP\n");
	assert_shows(s, " feed ");
	assert_shows(s, "If eu fails -");
	assert_shows(s, "Nothing real is touched.");
	assert_shows(s, "K kill eu   X isolate   -> services");
	release(&f);
}

static void moving__stays_within_the_list(void **state)
{
	(void)state;
	struct fixture f = open_example();

	press(&f, "kk<Up><PgUp><Home>g");
	assert_string_equal(selected_name(&f), "eu");
	press(&f, "jj");
	assert_string_equal(selected_name(&f), "a");
	press(&f, "G");
	assert_string_equal(selected_name(&f), "feed");
	press(&f, "jj<Down><PgDn><End>");
	assert_string_equal(selected_name(&f), "feed");
	release(&f);
}

static void moving__passes_over_the_heading_of_shared_domains(void **state)
{
	(void)state;
	struct fixture f = open_example();

	press(&f, "eGk");
	assert_string_equal(selected_name(&f), "e");
	press(&f, "j");
	assert_string_equal(selected_name(&f), "feed");
	release(&f);
}

static void cursor__stands_on_the_selected_row(void **state)
{
	(void)state;
	struct fixture f = open_example();

	press(&f, "2");
	for (int i = 0; i < 5; i++) {
		press(&f, "j");
		assert_int_equal(grid_at(&f.grid, 0, f.grid.cursor_y)->cp, '>');
		assert_true(grid_at(&f.grid, 40, f.grid.cursor_y)->selected);
		assert_int_equal(f.grid.cursor_x, 0);
	}
	release(&f);
}

static void folding__hides_what_is_beneath(void **state)
{
	(void)state;
	struct fixture f = open_example();

	assert_shows(screen(&f), "- eu-1");
	press(&f, "c");
	assert_hides(screen(&f), "+ us-1");
	assert_shows(press(&f, "e"), "us-1");
	release(&f);
}

static void search__finds_also_what_is_folded(void **state)
{
	(void)state;
	struct fixture f = open_example();

	press(&f, "c/US-1<Enter>");
	assert_string_equal(selected_name(&f), "us-1");
	press(&f, "/eu<Enter>");
	assert_string_equal(selected_name(&f), "eu");
	assert_shows(screen(&f), "'eu': match 1 of 3; press n for the next");
	press(&f, "n");
	assert_string_equal(selected_name(&f), "eu-1");
	assert_shows(screen(&f), "'eu': match 2 of 3");
	press(&f, "N");
	assert_string_equal(selected_name(&f), "eu");
	assert_shows(press(&f, "/nowhere<Enter>"), "No domain or shard matches 'nowhere'");
	assert_hides(press(&f, "/us-1<Enter>"), "no other");
	assert_shows(press(&f, "n"), "No other name matches 'us-1'");
	release(&f);
}

static void what_was_searched_for__stays_unfolded_at_another_size(void **state)
{
	(void)state;
	struct fixture f = open_text(example, 80, 12, true);

	press(&f, "/c<Enter>");
	assert_string_equal(selected_name(&f), "c");
	ui_render(f.ui, 80, 14, &f.grid);
	assert_string_equal(selected_name(&f), "c");
	release(&f);
}

static void work_in_slices__comes_to_the_same_screen(void **state)
{
	(void)state;
	struct fixture f = open_example(), slow = open_example();
	int slices = 0;

	press(&f, "jK2");
	for (const char *key = "jK2"; *key; key++) {
		ui_update(slow.ui, &(struct event){.kind = EVENT_KEY, .key = *key});
		for (slices = 0; ui_work(slow.ui, 1); slices++)
			assert_true(slices < 10000);
	}
	ui_view(slow.ui, &slow.grid);
	sb_clear(&slow.text);
	grid_print(&slow.text, &slow.grid, GRID_TEXT);

	assert_string_equal(sb_text(&slow.text), screen(&f));
	release(&slow);
	release(&f);
}

static void unknown_harm__is_shown_as_pending(void **state)
{
	(void)state;
	struct fixture f = open_example();

	ui_update(f.ui, &(struct event){.kind = EVENT_KEY, .key = 'G'});
	ui_view(f.ui, &f.grid);
	sb_clear(&f.text);
	grid_print(&f.text, &f.grid, GRID_TEXT);

	assert_shows(sb_text(&f.text), " ..\n");
	assert_hides(screen(&f), " ..\n");
	release(&f);
}

static void tiny_window__says_so_and_takes_no_action(void **state)
{
	(void)state;
	struct fixture f = open_example();

	ui_render(f.ui, 39, 11, &f.grid);
	ui_type(f.ui, "KDR:kill a<Enter>");
	assert_shows(screen(&f), "needs 40x12, is 39x11");
	assert_int_equal(state_length(f.s), 0);
	assert_int_equal(ui_update(f.ui, &(struct event){.kind = EVENT_KEY, .key = 'q'}), UI_QUIT);
	ui_render(f.ui, 1, 1, &f.grid);
	ui_render(f.ui, 80, 24, &f.grid);
	assert_shows(screen(&f), "Map  Replicas");
	release(&f);
}

static void small_window__has_one_panel_at_a_time(void **state)
{
	(void)state;
	struct fixture f = open_text(example, 40, 12, true);

	assert_shows(screen(&f), "-> services");
	assert_hides(screen(&f), "Shards");
	assert_shows(press(&f, "2"), "shards, the worst first");
	assert_shows(press(&f, "3"), "Next failures that would hurt:");
	assert_shows(press(&f, "4"), "0   start");
	assert_shows(screen(&f), "Nothing real is touched");
	release(&f);
}

static void large_windows__explain_the_selection_below_the_list(void **state)
{
	(void)state;
	static const int sizes[][2] = {{120, 40}, {200, 60}, {110, 36}};

	for (size_t i = 0; i < 3; i++) {
		struct fixture f = open_text(example, sizes[i][0], sizes[i][1], false);

		assert_shows(press(&f, "g"), " If eu fails ");
		assert_shows(press(&f, "2"), " kv/g1 ─");
		assert_shows(screen(&f), "a  up  leader, in eu-1");
		release(&f);
	}
}

static void hostile_text__never_reaches_a_cell(void **state)
{
	(void)state;
	struct fixture f = open_text("faultline: 1\n"
	                             "title: \"a\\e[31mb\\u202Ec\\u200Bd\\x07\"\n"
	                             "topology: {r: [a]}\n"
	                             "shared: {f: {kind: \"p\\e]52;c;x\\u2066\", members: [a]}}\n"
	                             "services: {s: {replicas: [a]}}\n",
	                             160, 24, false);

	for (const char *keys = "K23412G?w"; *keys; keys++) {
		press(&f, (char[]){*keys, 0});
		for (int i = 0; i < f.grid.w * f.grid.h; i++)
			assert_false(f.grid.cells[i].cp && cp_is_hostile(f.grid.cells[i].cp));
	}
	assert_shows(press(&f, "<Esc>1"), "a\\x1b[31mb<U+202E>c<U+200B>d\\x07");
	release(&f);
}

/* Returns the column of the word in a row, or -1. */
static int column_of(const struct grid *g, int y, const char *word)
{
	int len = (int)strlen(word);

	for (int x = 0, i; x + len <= g->w; x++) {
		for (i = 0; i < len && grid_at(g, x + i, y)->cp == word[i]; i++)
			continue;
		if (i == len)
			return x;
	}
	return -1;
}

static void wide_names__do_not_move_the_columns(void **state)
{
	(void)state;
	struct fixture f = open_text("faultline: 1\n"
	                             "levels: [region, node]\n"
	                             "topology:\n"
	                             "  東京リージョン東京リージョン: [なまえ, \"e\\u0301\"]\n"
	                             "  plain: [x]\n"
	                             "services: {s: {replicas: [なまえ, x, \"e\\u0301\"]}}\n",
	                             80, 24, false);
	int first = 0, column;

	press(&f, ":sql SELECT name, 'up' FROM domains WHERE name != '' ORDER BY name DESC<Enter>");
	first = f.grid.cursor_y;
	column = column_of(&f.grid, first, " up ");
	assert_true(column > 16);
	for (int y = first; y < first + 5; y++)
		assert_int_equal(column_of(&f.grid, y, " up "), column);
	assert_int_equal(grid_at(&f.grid, 1, first)->cp, 0x6771);
	assert_int_equal(grid_at(&f.grid, 2, first)->cp, 0);
	release(&f);
}

static void ascii__has_nothing_else(void **state)
{
	(void)state;
	struct fixture f = open_text("faultline: 1\ntitle: é東\ntopology: {ü: [a]}\nservices: {ß: {replicas: [a]}}\n",
	                             80, 24, true);

	for (const char *keys = "K23412G?w"; *keys; keys++) {
		press(&f, (char[]){*keys, 0});
		for (int i = 0; i < f.grid.w * f.grid.h; i++)
			assert_between(f.grid.cells[i].cp, ' ', '~');
	}
	release(&f);
}

static void help__and_documents_come_from_the_table_of_keys(void **state)
{
	(void)state;
	struct fixture f = open_text(example, 120, 200, true);
	struct strbuf keys = {0};
	const char *s = press(&f, "?");

	ui_keys_text(&keys, NULL);
	for (const char *line = sb_text(&keys); *line; line = strchr(line, '\n') + 1) {
		char *help = strndup(line + 32, strcspn(line + 32, "\n"));

		if (!strchr("12457", *line)) /* the tabs have their names on the screen */
			assert_shows(s, help);
		free(help);
	}
	sb_release(&keys);
	release(&f);
}

static void keys__do_one_thing_each(void **state)
{
	(void)state;

	for (const struct ui_command *a = ui_commands; a->name; a++)
		for (const struct ui_command *b = ui_commands; b != a; b++) {
			assert_string_not_equal(a->name, b->name);
			for (int i = 0; i < 16; i++)
				if ((a->modes & b->modes) && a->keys[i / 4])
					assert_int_not_equal(a->keys[i / 4], b->keys[i % 4]);
		}
}

/* Lower-case keys only navigate. Capital letters and the keys of the timeline change the state. */
static void lower_case_keys__change_nothing(void **state)
{
	(void)state;
	struct fixture f = open_example();

	press(&f, "jK");
	for (char key = 'a'; key <= 'z'; key++)
		if (key != 'u') {
			ui_update(f.ui, &(struct event){.kind = EVENT_KEY, .key = key});
			press(&f, "<Esc>");
		}
	assert_int_equal(state_length(f.s), 1);
	assert_int_equal(state_position(f.s), 1);
	release(&f);
}

static void a_key_without_effect__says_so(void **state)
{
	(void)state;
	struct fixture f = open_example();

	assert_shows(press(&f, "2K"), "K works in Replicas and Map: press Tab to get there.");
	assert_shows(press(&f, "7v"), "v works in Shards: press Tab to get there.");
	assert_shows(press(&f, "x"), "x works in Timeline: press Tab to get there.");
	assert_shows(press(&f, "J"), "J does nothing. Press ? for help.");
	assert_shows(press(&f, "PZ"), "Z works in Replicas and Map: press Esc first.");
	assert_shows(press(&f, "1"), "1 doesn't work here: press Esc first.");
	assert_shows(press(&f, "?K"), "K works in Replicas and Map");
	assert_shows(press(&f, "j"), "Esc back");
	assert_int_equal(state_length(f.s), 0);
	release(&f);
}

static void cut__is_told_of(void **state)
{
	(void)state;
	struct fixture f = open_example();

	assert_shows(press(&f, ":isolate eu-1<Enter>j"), "Both services are cut off.  eu-1 is cut off.\n");
	assert_shows(row(&f, " eu-1  "), "CUT OFF");
	assert_shows(press(&f, "2/g1<Enter>"), "a  CUT OFF ");
	release(&f);
	f = open_text("faultline: 1\nlevels: [az, node]\ntopology: {a: [a1, a2, a3], b: [b1, b2, b3]}\n"
	              "services: {kv: {shards: {x: [a1, a2, a3], y: [b1, b2, b3]}}}\n", 120, 36, true);
	assert_shows(press(&f, ":isolate a<Enter>"), "3/3    2    CUT OFF");
	release(&f);
	f = open_text("faultline: 1\nlevels: [az, node]\ntopology: {a: [a1, a2, a3], b: [b1, b2, b3]}\n"
	              "services: {x: {replicas: [a1, a2, a3]}, y: {replicas: [b1, b2, b3]}}\n", 120, 36, true);
	assert_shows(press(&f, ":isolate a<Enter>"), "x is cut off.");
	release(&f);
}

static void overlays__close_before_the_program_does(void **state)
{
	(void)state;
	struct fixture f = open_example();

	ui_type(f.ui, "?");
	assert_int_equal(ui_update(f.ui, &(struct event){.kind = EVENT_KEY, .key = 'q'}), UI_GO_ON);
	ui_type(f.ui, "w");
	assert_int_equal(ui_update(f.ui, &(struct event){.kind = EVENT_KEY, .key = K_ESC}), UI_GO_ON);
	assert_int_equal(ui_update(f.ui, &(struct event){.kind = EVENT_KEY, .key = 'q'}), UI_QUIT);
	release(&f);
}

static void click__selects_and_the_wheel_scrolls(void **state)
{
	(void)state;
	struct fixture f = open_text(example, 120, 40, true);

	ui_update(f.ui, &(struct event){.kind = EVENT_CLICK, .x = 10, .y = f.ui->layout.panel[VIEW_DOMAINS].y + 3});
	screen(&f);
	assert_string_equal(row(&f, NULL), row(&f, " a "));
	press(&f, "2");
	ui_update(f.ui, &(struct event){.kind = EVENT_CLICK, .x = 60, .y = f.ui->layout.panel[VIEW_SHARDS].y + 2});
	assert_shows(screen(&f), "- kv/g2 -");
	ui_update(f.ui, &(struct event){.kind = EVENT_WHEEL, .x = 10, .y = 8, .delta = 3});
	ui_update(f.ui, &(struct event){.kind = EVENT_CLICK, .x = 119, .y = 39});
	release(&f);
}

static void file_with_nothing_in_it__says_so(void **state)
{
	(void)state;
	struct fixture f = open_text("faultline: 1\n", 80, 24, true);

	assert_shows(screen(&f), "No domains");
	assert_shows(press(&f, "2"), "the file has no shards");
	assert_shows(press(&f, "5"), "No domains");
	release(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(first_screen__answers_before_it_is_asked),
		cmocka_unit_test(moving__stays_within_the_list),
		cmocka_unit_test(moving__passes_over_the_heading_of_shared_domains),
		cmocka_unit_test(cursor__stands_on_the_selected_row),
		cmocka_unit_test(folding__hides_what_is_beneath),
		cmocka_unit_test(search__finds_also_what_is_folded),
		cmocka_unit_test(what_was_searched_for__stays_unfolded_at_another_size),
		cmocka_unit_test(work_in_slices__comes_to_the_same_screen),
		cmocka_unit_test(unknown_harm__is_shown_as_pending),
		cmocka_unit_test(tiny_window__says_so_and_takes_no_action),
		cmocka_unit_test(small_window__has_one_panel_at_a_time),
		cmocka_unit_test(large_windows__explain_the_selection_below_the_list),
		cmocka_unit_test(hostile_text__never_reaches_a_cell),
		cmocka_unit_test(wide_names__do_not_move_the_columns),
		cmocka_unit_test(ascii__has_nothing_else),
		cmocka_unit_test(help__and_documents_come_from_the_table_of_keys),
		cmocka_unit_test(keys__do_one_thing_each),
		cmocka_unit_test(lower_case_keys__change_nothing),
		cmocka_unit_test(a_key_without_effect__says_so),
		cmocka_unit_test(cut__is_told_of),
		cmocka_unit_test(overlays__close_before_the_program_does),
		cmocka_unit_test(file_with_nothing_in_it__says_so),
		cmocka_unit_test(click__selects_and_the_wheel_scrolls),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
