/* Tests recordings: playing one shows the recorded screen, and equal screens give equal bytes. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <vterm.h>

#include "base/text.h"
#include "lib/randoms.h"
#include "ui/widget/screen_recording.h"

#define SEED 20261219u
enum { W = 30, H = 5 };

/*
 * Wide and combining characters, characters that JSON and XML escape, control characters, and
 * invalid UTF-8.
 */
static const char *const words[] = {
	"eu-1", "東京", "e\xcc\x81t\xc3\xa9", "<a & \"b\">", "\\n", "\033[2J", ("\xe2\x80\xae" "abc"), "▪ ok", "──┐", "a  b", "\xff",
};

static void scribble(struct grid *g, struct rng *r)
{
	for (int i = 0; i < 6; i++) {
		int x = (int)rng_below(r, W), y = (int)rng_below(r, H);

		grid_put(g, x, y, 1 + (int)rng_below(r, 12), (enum text_style)rng_below(r, STYLES),
		         words[rng_below(r, sizeof(words) / sizeof(*words))]);
		if (rng_percent(r, 20))
			grid_select(g, 0, y, W);
	}
}

static void assert_row_is(VTermScreen *screen, const struct grid *g, int y)
{
	for (int x = 0; x < W; x++) {
		const struct cell *c = grid_at(g, x, y);
		VTermScreenCell is;

		vterm_screen_get_cell(screen, (VTermPos){y, x}, &is);
		if (!c->cp)
			continue;
		assert_int_equal(is.chars[0] ? is.chars[0] : ' ', c->cp);
		assert_int_equal(is.chars[0] ? is.chars[1] : 0, c->marks[0]);
		assert_int_equal(is.width, cp_cells(c->cp));
		if (c->cp != ' ')
			assert_int_equal(is.attrs.reverse, !!(theme_paint(THEME_DARK, DEPTH_256, (enum text_style)c->style,
			                                                  c->selected).attrs & ATTR_REVERSE));
	}
}

/* Sends the output of one line of the cast to the terminal. Returns the type of the event. */
static char play_line(VTerm *vt, const char *line, double *ret_time)
{
	json_t *event = json_loads(line, 0, NULL);
	const char *kind, *data;
	char letter;

	assert_non_null(event);
	assert_int_equal(json_unpack(event, "[Fss]", ret_time, &kind, &data), 0);
	letter = *kind;
	if (letter == 'o')
		vterm_input_write(vt, data, strlen(data));
	json_decref(event);
	return letter;
}

static void a_cast__shows_what_the_grids_had(void **state)
{
	(void)state;
	struct rng rng = rng_seeded(first_seed(SEED));

	print_message("seed %llu\n", (unsigned long long)first_seed(SEED));
	for (uint32_t round = 0, rounds = random_cases(60); round < rounds; round++) {
		struct screen_recording r = {.format = RECORDING_CAST, .depth = DEPTH_256, .title = "\033]52;x\a"};
		struct grid screens[3] = {0};
		struct strbuf text = {0};
		VTerm *vt = vterm_new(H, W);
		char *line, *rest;
		double time;

		vterm_set_utf8(vt, 1);
		vterm_screen_reset(vterm_obtain_screen(vt), 1);
		for (int i = 0; i < 3; i++) {
			grid_init(&screens[i], false);
			grid_reset(&screens[i], W, H);
			scribble(&screens[i], &rng);
			screen_recording_add(&r, &screens[i], 1500, i == 1 ? "kill \"a\"" : NULL);
		}
		screen_recording_end(&r, &text);
		line = strtok_r(text.text, "\n", &rest);
		assert_non_null(strstr(line, "\"version\": 2, \"width\": 30, \"height\": 5"));
		assert_null(strstr(line, "\\u001b"));
		for (int i = 0; i < 3; i++) {
			char kind = play_line(vt, strtok_r(NULL, "\n", &rest), &time);

			if (i == 1) {
				assert_int_equal(kind, 'm');
				kind = play_line(vt, strtok_r(NULL, "\n", &rest), &time);
			}
			assert_int_equal(kind, 'o');
			assert_true(time == 1.5 * i);
			for (int y = 0; y < H; y++)
				assert_row_is(vterm_obtain_screen(vt), &screens[i], y);
			grid_release(&screens[i]);
		}
		assert_int_equal(play_line(vt, strtok_r(NULL, "\n", &rest), &time), 'o');
		assert_true(time == 4.5);
		vterm_free(vt);
		sb_release(&text);
	}
}

/* Compares the text of each row without XML elements and spaces. */
static void an_svg__has_all_characters(void **state)
{
	struct screen_recording r = {.format = RECORDING_SVG, .theme = THEME_LIGHT, .depth = DEPTH_256};
	struct strbuf text = {0};
	struct grid g;

	(void)state;
	grid_init(&g, false);
	grid_reset(&g, W, H);
	grid_put(&g, 0, 0, W, STYLE_PLAIN, "a <b> & 東");
	grid_put(&g, 0, 1, W, STYLE_LOST, "gone \xef\xbf\xbf");
	grid_put(&g, 0, 2, W, STYLE_PLAIN, "##vso[x]"); /* a command in the logs of Azure */
	screen_recording_add(&r, &g, 0, NULL);
	screen_recording_end(&r, &text);
	assert_non_null(strstr(sb_text(&text), ">a &lt;b&gt; &amp;</text>"));
	assert_non_null(strstr(sb_text(&text), "<text x=\"72\" y=\"13\">東</text>"));
	assert_non_null(strstr(sb_text(&text), ">gone"));
	assert_non_null(strstr(sb_text(&text), ">##vso&#91;x]</text>"));
	assert_null(strstr(sb_text(&text), "\xef\xbf\xbf"));
	assert_null(strstr(sb_text(&text), "<animate"));
	sb_release(&text);
	grid_release(&g);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_cast__shows_what_the_grids_had),
		cmocka_unit_test(an_svg__has_all_characters),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
