/*
 * Tests the explorer on phones: targets for a thumb, buttons, the way back, scrolling, and wrapped
 * sentences.
 */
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
#include "lib/randoms.h"
#include "ui/ui_p.h"
#include "ui/view/view_p.h"

#define SEED 20261221u

static struct fixture open_phone(const char *text)
{
	struct fixture f = open_text(text, 44, 42, false);

	f.ui->touch = f.ui->page = true;
	press(&f, "5");
	return f;
}

/* Returns the labels of the buttons: "Back|Kill eu|More". */
static const char *buttons(struct fixture *f)
{
	static char labels[128];
	struct strbuf sb = {0};
	int y = f->grid.h - 1;
	uint16_t last = 0;

	screen(f);
	for (int x = 0; x < f->grid.w; x++) {
		const struct cell *c = grid_at(&f->grid, x, y);

		if (c->link && c->link != last)
			sb_add(&sb, sb.len ? "|" : "");
		if (c->link)
			sb_addc(&sb, (char)c->cp);
		last = c->link;
	}
	snprintf(labels, sizeof(labels), "%s", sb_text(&sb));
	sb_release(&sb);
	return labels;
}

static void buttons__name_what_they_do(void **state)
{
	static const struct { const char *keys, *buttons;
	} rows[] = {
		{"g", "Kill eu|Shut it down|Worst|More"},
		{"K", "Heal eu|Recover|Undo|More"},
		{"u", "Redo|Kill eu|Shut it down|More"},
		{"w", "Back|Kill eu|Two at once|More"},
		{"<Esc>2", "Redo|Filter|Sort|More"},
		{"?", "Back"},
		{"<Esc><Esc>", "Redo|Kill eu|Shut it down|More"},
	};
	struct fixture f = open_phone(example);

	(void)state;
	for (size_t i = 0; i < COUNT_OF(rows); i++) {
		press(&f, rows[i].keys);
		assert_string_equal(buttons(&f), rows[i].buttons);
	}
	release(&f);
}

/* A page on a phone is left only from the map, where it begins. */
static void back__leads_to_the_map(void **state)
{
	struct fixture f = open_phone(example);

	(void)state;
	assert_false(ui_can_go_back(f.ui));
	for (const char *tab = "23467"; *tab; tab++) {
		press(&f, (char[]){*tab, '\0'});
		assert_true(ui_can_go_back(f.ui));
		for (int i = 0; i < 5 && ui_can_go_back(f.ui); i++)
			press(&f, "<Esc>");
		assert_false(ui_can_go_back(f.ui));
		assert_int_equal(f.ui->domains, VIEW_MAP);
		assert_int_equal(f.ui->focus, VIEW_DOMAINS);
	}
	release(&f);
}

/* ---- targets for a thumb ---- */

static void tap(struct fixture *f, int x, int y)
{
	ui_update(f->ui, &(struct event){.kind = EVENT_CLICK, .x = x, .y = y, .tap = true});
	screen(f);
}

/* Taps the corners of a finger on each row of the open tree. Returns the number of nodes. */
static uint32_t tap_all_nodes(struct fixture *f)
{
	struct map *map = MAP(f->ui);
	uint32_t nodes = 0;

	press(f, "e");
	assert_true(map->list.item_rows >= FINGER_H - 1);
	for (size_t i = 0; i < map->rows.len; i++) {
		const place_id p = map->rows.at[i].place;

		for (int corner = 0; corner < 4; corner++) {
			ui_go(f->ui, p);
			press(f, "l"); /* a tap on the selection would open it */
			const int y = 1 + list_row_y(&map->list, map->tree, i);

			tap(f, map->tree.x + (corner % 2 ? FINGER_W - 1 : 0),
			    y + (corner / 2 ? map->list.item_rows - 1 : 0));
			assert_false(map->is_on_services);
			assert_int_equal(ui_place(f->ui), p);
		}
		nodes += !domain_has_children(f->m, p);
	}
	return nodes;
}

static void thumbs__hit_each_node(void **state)
{
	struct rng r = rng_seeded(first_seed(SEED));

	(void)state;
	print_message("seed %llu\n", (unsigned long long)first_seed(SEED));
	for (uint32_t round = 0; round < random_cases(100); round++) {
		uint32_t zones = 1 + rng_below(&r, 3), racks = rng_below(&r, 3), nodes = 1 + rng_below(&r, 5);
		static const char *const names[] = {"n", "node-", "kafka-broker-"};
		const char *name = names[rng_below(&r, COUNT_OF(names))];
		struct strbuf text = {0};

		sb_addf(&text, "faultline: 1\nlevels: [az%s, node]\ntopology:\n", racks ? ", rack" : "");
		for (uint32_t z = 0; z < zones; z++) {
			sb_addf(&text, "  az-%u: %s", z, racks ? "{" : "");
			for (uint32_t k = 0; k < (racks ? racks : 1); k++) {
				if (racks)
					sb_addf(&text, "%sr-%u-%u: ", k ? ", " : "", z, k);
				for (uint32_t n = 0; n < nodes; n++)
					sb_addf(&text, "%s%s%u%u%u", n ? ", " : "[", name, z, k, n);
				sb_addc(&text, ']');
			}
			sb_addf(&text, "%s\n", racks ? "}" : "");
		}
		sb_addf(&text, "services: {a: {groups: {a-0: [%s000]}}}\n", name);
		struct fixture f = open_phone(sb_text(&text));
		assert_int_equal(tap_all_nodes(&f), zones * (racks ? racks : 1) * nodes);
		release(&f);
		sb_release(&text);
	}
}

static void thumbs__hit_each_tab(void **state)
{
	struct fixture f = open_phone(example);

	(void)state;
	for (size_t i = TABS; i-- > 0;)
		for (int corner = 0; corner < 4; corner++) {
			int x = 0, y = f.ui->layout.tabs_y + (corner / 2 ? 1 : -1), w = 0;
			uint16_t link = link_to_command(f.ui, tabs[i].command);

			press(&f, tabs[i].view == VIEW_TIMELINE ? "2" : "4");
			while (grid_at(&f.grid, x, f.ui->layout.tabs_y)->link != link)
				x++;
			while (grid_at(&f.grid, x + w, f.ui->layout.tabs_y)->link == link)
				w++;
			assert_true(w >= FINGER_W);
			for (int taps = 0; taps < 2; taps++) {
				tap(&f, x + w / 2 + (corner % 2 ? 2 : -2), y);
				assert_int_equal(ui_open_tab(f.ui), tabs[i].view);
			}
		}
	release(&f);
}

/* All words are kept, and no row is too wide. */
static void wrapped_lines__have_every_word(void **state)
{
	static const char *const words[] = {"If", "node", "c2", "fails,", "data", "goes", "offline.", "東京", "unless", "it:"};
	struct rng r = rng_seeded(first_seed(SEED));

	(void)state;
	print_message("seed %llu\n", (unsigned long long)first_seed(SEED));
	for (uint32_t round = 0; round < random_cases(2000); round++) {
		struct lines ls = {0};
		struct strbuf whole = {0}, rows = {0};
		int width = 10 + (int)rng_below(&r, 40);
		size_t nrows;

		lines_begin(&ls, NO_PLACE);
		for (uint32_t n = 1 + rng_below(&r, 20); n; n--) {
			const char *word = words[rng_below(&r, COUNT_OF(words))];

			lines_addf(&ls, rng_below(&r, 2) ? STYLE_PLAIN : STYLE_STRONG, "%s%s", word, n > 1 ? " " : "");
			sb_addf(&whole, "%s%s", word, n > 1 ? " " : "");
		}
		nrows = lines_wrap_last(&ls, width);
		assert_int_equal(nrows, ls.all.len);
		for (size_t i = 0; i < ls.all.len; i++) {
			size_t begin = rows.len + (i > 0);

			sb_add(&rows, i ? " " : "");
			for (size_t s = 0; s < ls.all.at[i].nspans; s++)
				sb_add(&rows, ls.text.text + ls.spans.at[ls.all.at[i].first_span + s].start);
			assert_between(text_cells(sb_text(&rows) + begin), 1, width);
		}
		assert_string_equal(sb_text(&rows), sb_text(&whole));
		lines_release(&ls);
		sb_release(&whole);
		sb_release(&rows);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(buttons__name_what_they_do),     cmocka_unit_test(back__leads_to_the_map),
		cmocka_unit_test(thumbs__hit_each_node),          cmocka_unit_test(thumbs__hit_each_tab),
		cmocka_unit_test(wrapped_lines__have_every_word),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
