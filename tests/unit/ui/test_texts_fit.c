/*
 * Tests that all texts fit in a terminal of 80x24 and in larger ones, for every topology: no panel
 * or view ends in the middle of a word.
 */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <glob.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "lib/explorer.h"
#include "lib/stories.h"
#include "model/names.h"

/* Keys that open all panels and views, in the healthy state and with failures. */
static const char *const looks[] = {
	"",   "1",  "2",   "3",  "23", "4",   "6",  "wp",  "m",   "d",   "i",   "o",  "S",    "t",   "P",  "?",  "K",
	"1K", "K2", "K23", "K4", "K43", "K6", "KD4k=", "X3", "X6", "2vvv", "pK", "1GK", "1GK3", " j ", "2f", ":", "/",
};

/*
 * Returns whether the text at an ellipsis was truncated at its end. A name can be cut in the
 * middle, and the second part can start with a space: "paym… (azs)".
 */
static bool is_cut_off(const struct grid *g, int x, int y)
{
	int32_t dots = 0x2026, next = x + 1 < g->w ? grid_at(g, x + 1, y)->cp : ' ';

	if (x + 2 < g->w && grid_at(g, x + 2, y)->cp == '(')
		return false;
	return grid_at(g, x, y)->cp == dots && (next == ' ' || next == 0x2500 || next == 0x2502);
}

/* Returns whether the ellipsis follows a whole word, or stands for earlier steps on the timeline. */
static bool leads_on(const struct grid *g, int x, int y)
{
	return (x && grid_at(g, x - 1, y)->cp == ' ') ||
	       (x + 2 < g->w && grid_at(g, x + 2, y)->cp == 0x203a);
}

/* Returns whether the ellipsis ends the prefix that the grid's columns leave out: "us-…  east". */
static bool ends_prefix(const struct grid *g, int x, int y)
{
	int start = x;

	while (start > 0 && grid_at(g, start - 1, y)->cp != ' ')
		start--;
	return x && grid_at(g, x - 1, y)->cp == '-' && grid_is_blank(g, 0, y, start);
}

/* Returns whether the ellipsis ends the label of a service or a domain. */
static bool ends_label(const struct fixture *f, int x, int y)
{
	CLEANUP(sb_release) struct strbuf start = {0};
	int first = x;

	while (first && grid_at(&f->grid, first - 1, y)->cp > ' ' &&
	       grid_at(&f->grid, first - 1, y)->cp < 0x7f)
		first--;
	for (; first < x; first++)
		sb_addc(&start, (char)grid_at(&f->grid, first, y)->cp);
	for (uint32_t i = 0; start.len > 2 && i < f->m->nservices + f->m->ndomains + f->m->nshared;
	     i++) {
		const char *name = i < f->m->nservices ? str_text(f->m->strings, f->m->services[i].name) :
		                                         place_name(f->m, i - f->m->nservices);
		const char *at = strstr(name, start.text);

		if (at && at[start.len])
			return true;
	}
	return false;
}

/* Prints each row with truncated text and returns their number. */
static int count_cuts(struct fixture *f, const char *file, const char *keys)
{
	int rows = 0;

	press(f, keys);
	for (int y = 1; y < f->grid.h; y++) { /* the first row has the title, which can be long */
		struct strbuf row = {0};
		int cuts = 0;

		for (int x = 0; x < f->grid.w; x++)
			cuts += is_cut_off(&f->grid, x, y) && !leads_on(&f->grid, x, y) &&
			        !ends_prefix(&f->grid, x, y) && !ends_label(f, x, y);
		sb_add_row(&row, &f->grid, y);
		if (cuts)
			print_message("%s '%s':%s\n", file, keys, sb_text(&row));
		rows += cuts > 0;
		sb_release(&row);
	}
	return rows;
}

#define LOOKS_APART 8 /* each file tests every 8th entry, starting at another one */

/* Tests every `step`th file. */
static void assert_whole(const char *pattern, size_t step, int w, int h)
{
	int cuts = 0;
	glob_t files;

	assert_int_equal(glob(pattern, 0, NULL, &files), 0);
	for (size_t i = 0; i < files.gl_pathc; i += step) {
		const char *path = files.gl_pathv[i] + strlen("topologies/");
		char *name = strndup(path, strlen(path) - strlen(".yaml"));

		for (size_t k = i / step % LOOKS_APART; k < COUNT_OF(looks); k += LOOKS_APART) {
			struct fixture f = open_model(given_topology(name), w, h, false);

			cuts += count_cuts(&f, name, looks[k]);
			release(&f);
		}
		free(name);
	}
	globfree(&files);
	assert_int_equal(cuts, 0);
}

static void topologies__are_shown_whole(void **state)
{
	(void)state;
	assert_whole("topologies/*.yaml", 1, 80, 24);
	assert_whole("topologies/*.yaml", 9, 160, 48);
}

static void lessons__are_shown_whole(void **state)
{
	(void)state;
	assert_whole("topologies/lessons/*.yaml", 1, 80, 24);
	assert_whole("topologies/lessons/*.yaml", 3, 120, 40);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(topologies__are_shown_whole),
		cmocka_unit_test(lessons__are_shown_whole),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
