/* Tests the map and the grid on seeded topologies with long names, common prefixes and equal racks. */
#include <regex.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/shell_words.h"
#include "lib/explorer.h"
#include "lib/randoms.h"
#include "model/name_parts.h"
#include "model/names.h"
#include "ui/view/map/map_p.h"
#include "ui/view/replicas/replicas_p.h"

/* ---- the files ---- */

static void add_topology(struct strbuf *sb, struct rng *r, struct arena *arena, word_list *racks)
{
	static const char *const regions[] = {"us-east-1", "eu-central-1", "ap-southeast-1",
	                                      "us-west-2"};
	static const char *const sites[] = {"equinix-fr", "interxion-fra", "ntt-dc", "coresite-va"};
	uint32_t ndcs = 0;

	sb_add(sb, "faultline: 1\nlevels: [region, az, dc, rack]\ntopology:\n");
	for (uint32_t i = 0, n = 1 + rng_below(r, 4); i < n; i++) {
		sb_addf(sb, "  %s:\n", regions[i]);
		for (uint32_t zone = 1 + (n == 1) + rng_below(r, 3); zone--;) {
			sb_addf(sb, "    %s%c:\n", regions[i], (char)('a' + zone));
			for (uint32_t k = 1 + rng_percent(r, 30); k--;) {
				const char *dc = arena_printf(arena, "%.2s-%s%u", regions[i],
				                              sites[rng_below(r, 4)], ++ndcs);
				const uint32_t nracks = 1 + rng_below(r, 4);

				sb_addf(sb, "      %s: ['rack-0(1..%u)']\n", dc, nracks);
				for (uint32_t rack = 1; rack <= nracks; rack++)
					vec_push(racks, arena_printf(arena, "%s/rack-0%u", dc, rack));
			}
		}
	}
}

static struct fixture open_random(struct rng *r)
{
	static const char *const systems[] = {"etcd", "primary-standby", "stateless", "kafka",
	                                      "zookeeper"};
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) word_list racks = {0};
	CLEANUP(sb_release) struct strbuf text = {0};

	add_topology(&text, r, &arena, &racks);
	sb_add(&text, "services:\n");
	for (uint32_t n = 1 + rng_below(r, 20); n--;) {
		const uint32_t first = rng_below(r, 1000);

		sb_addf(&text, "  payments-store-%c: {system: %s, replicas: [", (char)('a' + n),
		        systems[rng_below(r, 5)]);
		for (int i = 0; i < 3; i++)
			sb_addf(&text, "%s, ", racks.at[(first + rng_below(r, 8)) % racks.len]);
		sb_add(&text, "]}\n");
	}
	return open_grid(sb_text(&text), 80, 24, false);
}

static void for_each_file(void (*test)(struct fixture *f, struct rng *r))
{
	for (uint64_t seed = first_seed(1), end = seed + random_cases(100); seed < end; seed++) {
		struct rng r = rng_seeded(seed);
		struct fixture f = open_random(&r);

		test(&f, &r);
		release(&f);
	}
}

static const char *press_with_name(struct fixture *f, const char *before, domain_id d)
{
	CLEANUP(sb_release) struct strbuf keys = {0};

	sb_add(&keys, before);
	sb_add_short(&keys, f->m, d);
	sb_add(&keys, "<Enter>");
	return press(f, sb_text(&keys));
}

static domain_id random_domain(const struct fixture *f, struct rng *r)
{
	return 1 + rng_below(r, f->m->ndomains - 1);
}

/* ---- the map ---- */

static void add_cells_of_row(struct strbuf *sb, const struct fixture *f, size_t row, int x,
                             int cells)
{
	const struct map *map = MAP(f->ui);
	const int y = list_row_y(&map->list, rect_of_entries(map->tree), row);
	const struct grid part = {.w = cells, .h = 1, .cells = grid_at(&f->grid, map->tree.x + x, y)};

	sb_add_row(sb, &part, 0);
}

static void assert_distinct_siblings(struct fixture *f)
{
	const struct map *map = MAP(f->ui);

	for (size_t i = map->list.top; i < list_end(&map->list); i++)
		for (size_t k = map->list.top; k < i; k++) {
			CLEANUP(sb_release) struct strbuf one = {0}, other = {0};

			add_cells_of_row(&one, f, i, 0, map->tree_columns.names_w);
			add_cells_of_row(&other, f, k, 0, map->tree_columns.names_w);
			if (f->m->domains[map->rows.at[i].place].parent ==
			    f->m->domains[map->rows.at[k].place].parent)
				assert_string_not_equal(sb_text(&one), sb_text(&other));
		}
}

static void grow_window(struct fixture *f, struct rng *r)
{
	press(f, rng_percent(r, 50) ? "1" : "1jK");
	for (int w = 40, h = 14; w < 220; w += (int)rng_below(r, 12), h += (int)rng_below(r, 3)) {
		ui_render(f->ui, w, h, &f->grid);
		assert_distinct_siblings(f);
	}
	ui_render(f->ui, 220, 20 + (int)f->m->ndomains, &f->grid);
	assert_int_equal(MAP(f->ui)->rows.len, f->m->ndomains - 1);
}

static void siblings__have_distinct_names_at_every_size(void **state)
{
	(void)state;
	for_each_file(grow_window);
}

static void add_tag(struct strbuf *sb, const struct fixture *f, domain_id d)
{
	const struct tree_columns *c = &MAP(f->ui)->tree_columns;

	add_cells_of_row(sb, f, find_tree_row(f->ui, d), c->names_w + c->level_w, c->harm_w);
}

static void compare_tag_with_kill(struct fixture *f, struct rng *r)
{
	CLEANUP(sb_release) struct strbuf in_quiz = {0}, tag = {0};
	const domain_id d = random_domain(f, r);
	uint32_t nstopped = 0;
	bool loses_all = false;

	ui_render(f->ui, 220, 70, &f->grid);
	press_with_name(f, "1/", d);
	add_tag(&tag, f, d);
	assert_hides(press(f, "p"), "Stop Lose");
	add_tag(&in_quiz, f, d);
	assert_string_equal(sb_text(&in_quiz), "");
	press_with_name(f, "p:kill ", d);
	for (uint32_t v = 0; v < model_count_own_services(f->m); v++)
		nstopped += (f->ui->report.flags[v] & STOP_FLAGS) != 0;
	VEC_EACH(loss, &f->ui->report.losses)
		loses_all |= missing_data_amount(loss->missing, LOSS_FLAGS).kind == AMOUNT_ALL;
	assert_int_equal(atoi(tag.text), nstopped);
	assert_int_equal(atoi(strrchr(tag.text, ' ')), f->ui->report.losses.len);
	assert_int_equal(strchr(tag.text, '*') != NULL, loses_all);
}

static void a_tag__tells_what_the_kill_does(void **state)
{
	(void)state;
	for_each_file(compare_tag_with_kill);
}

/* ---- the grid ---- */

static void check_columns(struct fixture *f, struct rng *r)
{
	const struct replicas *v = REPLICAS(f->ui);

	press(f, "ccc");
	const char *shown = press(f, rng_percent(r, 50) ? "e" : "ee");
	const int w = v->layout.plan.column_w; /* "rack-02" can't become "02" */

	/* beside the longest names, and the 40 cells of Up, Need, the state and Data */
	if (v->layout.columns.len < MIN(v->columns.all.len, (size_t)(4 - (w > 5) - (w > 7))))
		fail_msg("too few columns:\n%s", shown);
	VEC_EACH(a, &v->columns.all)
		for (const domain_id *b = v->columns.all.at; b < a; b++) {
			CLEANUP(sb_release) struct strbuf one = {0}, other = {0};

			add_header_name(&one, f->ui, *a, HEADER_PART);
			add_header_name(&other, f->ui, *b, HEADER_PART);
			assert_true(place_has_part(f->m, *a, sb_text(&one), false));
			if (f->m->domains[*a].parent == f->m->domains[*b].parent)
				assert_string_not_equal(sb_text(&one), sb_text(&other));
		}
}

static void headers__differ_and_leave_room_for_columns(void **state)
{
	(void)state;
	for_each_file(check_columns);
}

static void assert_amounts(const char *shown)
{
	regex_t bare;

	assert_false(regcomp(&bare,
	                     "(needs [0-9]|down|only) .*(may lose|LOST|loses|data (at )?risk|pauses)$",
	                     REG_EXTENDED | REG_NEWLINE));
	if (!regexec(&bare, shown, 0, NULL, 0) && !strstr(shown, "also now:") &&
	    !strstr(shown, "would stop:") && !strstr(shown, "may lose:") && !strstr(shown, "lost:"))
		fail_msg("an amount is in neither its cell nor the pane:\n%s", shown);
	regfree(&bare);
}

static void search_and_kill(struct fixture *f, struct rng *r)
{
	const struct replicas *v = REPLICAS(f->ui);

	for (int i = 0; i < 8; i++) {
		const domain_id searched = random_domain(f, r), killed = random_domain(f, r);

		assert_amounts(press_with_name(f, "/", searched));
		assert_int_equal(ui_place(f->ui), searched);
		const struct zoom zoom = {v->columns.within, v->columns.level};

		assert_amounts(press_with_name(f, ":kill ", killed));
		assert_int_equal(ui_place(f->ui), killed);
		assert_shows(screen(f), "K heal");
		press(f, "u");
		assert_int_equal(ui_place(f->ui), searched);
		assert_true(v->columns.within == zoom.within && v->columns.level == zoom.level);
	}
}

static void printed_names__select_their_domain_in_search_and_actions(void **state)
{
	(void)state;
	for_each_file(search_and_kill);
}

static void parts_of_names__are_found_but_not_acted_on(void **state)
{
	struct fixture f = open_grid(
		"faultline: 1\nlevels: [dc, rack]\n"
		"topology: {fra-equinix-fr5: [rack-10, rack-1], fra-ntt-fra1: [rack-10, rack-1]}\n"
		"services: {db: {replicas: [fra-ntt-fra1/rack-1]}}\n",
		80, 24, false);

	(void)state;
	assert_shows(press(&f, "/…ntt…/rack-10<Enter>"), "If fra-ntt-fra1/rack-10 fails");
	assert_shows(press(&f, "/fra-equinix-fr5/rack-1<Enter>"), "If fra-equinix-fr5/rack-1 fails");
	assert_shows(press(&f, ":kill fr5/rack-1<Enter>"), "did you mean 'fra-equinix-fr5/rack-1'?");
	assert_shows(press(&f, ":kill fra<Enter>"), "'fra-equinix-fr5' or 'fra-ntt-fra1'?");
	assert_shows(press(&f, ":partition fra-equinix-fr5 fra-ntt-fra1<Enter>"), "'cut'?");
	assert_int_equal(state_position(f.s), 0);
	assert_shows(press(&f, ":kill fr5/rack-1<Tab><Enter>"), "fra-equinix-fr5/rack-1 failed");
	release(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(siblings__have_distinct_names_at_every_size),
		cmocka_unit_test(a_tag__tells_what_the_kill_does),
		cmocka_unit_test(headers__differ_and_leave_room_for_columns),
		cmocka_unit_test(printed_names__select_their_domain_in_search_and_actions),
		cmocka_unit_test(parts_of_names__are_found_but_not_acted_on),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
