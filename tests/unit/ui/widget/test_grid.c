/* Tests grids and themes: cells, truncation, escaping, and the colors of each style. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <string.h>

#include "base/text.h"
#include "lib/between.h"
#include "ui/widget/theme.h"
#include "words/vocabulary.h"

static struct grid blank(int w, int h, bool ascii)
{
	struct grid g;

	grid_init(&g, ascii);
	grid_reset(&g, w, h);
	return g;
}

static void assert_row(struct grid *g, int y, const char *expected)
{
	struct strbuf row = {0};

	sb_add_row(&row, g, y);
	assert_string_equal(sb_text(&row), expected);
	sb_release(&row);
}

static void text__is_cut_with_an_ellipsis(void **state)
{
	(void)state;
	struct grid g = blank(20, 2, false);

	assert_int_equal(grid_put(&g, 0, 0, 8, STYLE_PLAIN, "us-east-1a"), 8);
	assert_row(&g, 0, "us-east…");
	assert_int_equal(grid_put(&g, 0, 1, 10, STYLE_PLAIN, "us-east-1a"), 10);
	assert_row(&g, 1, "us-east-1a");
	grid_release(&g);
}

static void text__outside_the_grid_is_left_out(void **state)
{
	(void)state;
	struct grid g = blank(4, 1, false);

	assert_int_equal(grid_put(&g, 0, 1, 4, STYLE_PLAIN, "x"), 0);
	assert_int_equal(grid_put(&g, 4, 0, 4, STYLE_PLAIN, "x"), 0);
	assert_int_equal(grid_put(&g, -1, 0, 4, STYLE_PLAIN, "x"), 0);
	assert_int_equal(grid_put(&g, 2, 0, 40, STYLE_PLAIN, "abc"), 2);
	assert_row(&g, 0, "  a…");
	grid_release(&g);
}

static void links__outside_the_grid_are_left_out(void **state)
{
	struct grid g = blank(10, 2, false);

	(void)state;
	grid_link(&g, -3, 1, 4, 7);
	grid_select(&g, -3, 1, 4);
	assert_int_equal(grid_at(&g, 0, 1)->link, 7);
	for (int x = 0; x < 10; x++) {
		assert_int_equal(grid_at(&g, x, 0)->link, 0);
		assert_false(grid_at(&g, x, 0)->selected);
	}
	grid_release(&g);
}

static void wide_characters__are_never_halved(void **state)
{
	(void)state;
	struct grid g = blank(10, 3, false);

	grid_put(&g, 0, 0, 4, STYLE_PLAIN, "東京都");
	assert_row(&g, 0, "東…");
	grid_put(&g, 0, 1, 10, STYLE_PLAIN, "東京");
	grid_put(&g, 1, 1, 1, STYLE_PLAIN, "x");
	assert_row(&g, 1, " x京");
	grid_put(&g, 0, 2, 10, STYLE_PLAIN, "東京");
	grid_put(&g, 2, 2, 1, STYLE_PLAIN, "x");
	assert_row(&g, 2, "東x");
	grid_release(&g);
}

static void marks__stay_on_their_character(void **state)
{
	(void)state;
	struct grid g = blank(10, 1, false);

	assert_int_equal(grid_put(&g, 0, 0, 10, STYLE_PLAIN, "e\xcc\x81x"), 2);
	assert_int_equal(grid_at(&g, 0, 0)->marks[0], 0x301);
	assert_int_equal(grid_at(&g, 1, 0)->cp, 'x');
	assert_row(&g, 0, "e\xcc\x81x");
	grid_put(&g, 0, 0, 10, STYLE_PLAIN, "a\xcc\x81\xcc\x81\xcc\x81\xcc\x81\xcc\x81");
	assert_row(&g, 0, "a\xcc\x81\xcc\x81\xcc\x81x");
	grid_release(&g);
}

static void hostile_text__is_written_out(void **state)
{
	(void)state;
	struct grid g = blank(40, 1, false);

	grid_put(&g, 0, 0, 40, STYLE_PLAIN, "a\x1b[2J\xe2\x80\xae" "b\xff");
	assert_row(&g, 0, "a\\x1b[2J<U+202E>b\\xff");
	grid_release(&g);
}

static void ascii_grid__keeps_the_columns(void **state)
{
	(void)state;
	struct grid g = blank(12, 1, true);

	assert_int_equal(grid_put(&g, 0, 0, 12, STYLE_PLAIN, "é東|"), 4);
	assert_row(&g, 0, "???|");
	grid_release(&g);
}

static void pen__aligns_in_columns(void **state)
{
	(void)state;
	struct grid g = blank(12, 1, false);
	struct pen p = pen_at(&g, 0, 0, 10);

	pen_left(&p, 4, STYLE_PLAIN, "ab");
	pen_right(&p, 3, STYLE_PLAIN, "7");
	pen_putf(&p, STYLE_PLAIN, "%s", "tail");
	assert_row(&g, 0, "ab    7ta…");
	assert_int_equal(pen_room(&p), 0);
	grid_release(&g);
}

static void cells_format__tells_inks_apart_from_text(void **state)
{
	(void)state;
	struct grid g = blank(8, 2, false);
	struct strbuf text = {0};

	grid_put(&g, 0, 0, 8, STYLE_PLAIN, "a b");
	grid_put(&g, 4, 0, 2, STYLE_LOST, "xy");
	grid_select(&g, 6, 0, 2);
	grid_print(&text, &g, GRID_CELLS);
	assert_string_equal(sb_text(&text), "|a b xy\n  4-5 lost, 6-7 plain selected\n|\n\n");
	sb_release(&text);
	grid_release(&g);
}

/* ---- themes ---- */

static void states__have_words_of_their_own(void **state)
{
	(void)state;

	for (int a = 0; a < HEALTH_LEVELS; a++)
		for (int b = 0; b < a; b++)
			assert_string_not_equal(health_word(a), health_word(b));
}

static void glyphs__take_one_cell_and_ascii_ones_are_ascii(void **state)
{
	(void)state;

	for (int i = GLYPH_FOLDED; i <= GLYPH_NOTHING; i++) {
		assert_int_equal(text_cells(glyph(false, (enum glyph)i)), 1);
		assert_int_equal(strlen(glyph(true, (enum glyph)i)), 1);
	}
	for (int i = 0; i < GLYPHS; i++)
		for (const char *c = glyph(true, (enum glyph)i); *c; c++)
			assert_between(*c, ' ', '~');
}

static void selection__stands_out_and_mono_has_no_color(void **state)
{
	(void)state;

	for (int style = 0; style < STYLES; style++) {
		for (int depth = DEPTH_MONO; depth <= DEPTH_256; depth++) {
			struct text_attrs plain = theme_paint(THEME_DARK, (enum depth)depth, STYLE_PLAIN,
			                                      false),
							  selected = theme_paint(THEME_DARK, (enum depth)depth, STYLE_PLAIN,
			                                         true);

			assert_true(selected.attrs != plain.attrs || selected.paper != plain.paper);
		}
		assert_int_equal(theme_paint(THEME_LIGHT, DEPTH_MONO, (enum text_style)style, false).color, -1);
		assert_true(theme_paint(THEME_DARK, DEPTH_8, (enum text_style)style, false).color < 8);
	}
}

static void without_color__only_the_selected_domain_is_reversed(void **state)
{
	static const enum text_style of_domains[] = {STYLE_CHOSEN,       STYLE_KILLED,
	                                             STYLE_KILLED_BODY,  STYLE_DRAINED,
	                                             STYLE_DRAINED_BODY, STYLE_CUT};

	(void)state;
	ARRAY_EACH(style, of_domains, COUNT_OF(of_domains))
		for (int selected = 0; selected < 2; selected++) {
			const unsigned attrs = theme_paint(THEME_DARK, DEPTH_MONO, *style, selected).attrs;

			assert_int_not_equal(attrs, 0);
			assert_int_equal((attrs & ATTR_REVERSE) != 0, *style == STYLE_CHOSEN);
		}
}

static void own_colors__have_green_for_healthy_and_no_dark_blue(void **state)
{
	(void)state;

	for (int style = 0; style < STYLES; style++) {
		struct text_attrs p = theme_paint(THEME_DARK, DEPTH_8, (enum text_style)style, false);

		assert_int_equal(p.color == 2, style == STYLE_OK);
		assert_true(p.color != 4 || p.attrs & ATTR_BOLD);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(text__is_cut_with_an_ellipsis),
		cmocka_unit_test(text__outside_the_grid_is_left_out),
		cmocka_unit_test(links__outside_the_grid_are_left_out),
		cmocka_unit_test(wide_characters__are_never_halved),
		cmocka_unit_test(marks__stay_on_their_character),
		cmocka_unit_test(hostile_text__is_written_out),
		cmocka_unit_test(ascii_grid__keeps_the_columns),
		cmocka_unit_test(pen__aligns_in_columns),
		cmocka_unit_test(cells_format__tells_inks_apart_from_text),
		cmocka_unit_test(states__have_words_of_their_own),
		cmocka_unit_test(glyphs__take_one_cell_and_ascii_ones_are_ascii),
		cmocka_unit_test(selection__stands_out_and_mono_has_no_color),
		cmocka_unit_test(without_color__only_the_selected_domain_is_reversed),
		cmocka_unit_test(own_colors__have_green_for_healthy_and_no_dark_blue),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
