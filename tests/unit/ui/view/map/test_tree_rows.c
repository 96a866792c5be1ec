/* Tests the Map's tree on random topologies and sizes, against rules that any opening must obey. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <string.h>

#include "lib/explorer.h"
#include "lib/randoms.h"
#include "model/names.h"
#include "ui/view/map/map_p.h"

#define SEED 20261221u

/* ---- random topologies ---- */

/* Adds the children of a domain. Some have none, only one, or very many. */
static void add_children(struct strbuf *sb, struct rng *r, int depth, uint32_t *name)
{
	static const char *const names[] = {
		"n", "rack-", "us-east-1", "a-very-long-name-of-a-data-center-", "機架", "🚀"};
	uint32_t n = rng_percent(r, 20) ? 1 :
	             rng_percent(r, 5)  ? 30 + rng_below(r, 300) :
	                                  1 + rng_below(r, 5);

	sb_add(sb, "{");
	for (uint32_t i = 0; i < n; i++) {
		sb_addf(sb, "%s%s%u: ", i ? ", " : "", names[rng_below(r, COUNT_OF(names))], ++*name);
		if (depth > 1 && n < 10 && rng_percent(r, 90))
			add_children(sb, r, depth - 1, name);
		else
			sb_add(sb, "{}");
	}
	sb_add(sb, "}");
}

static struct fixture open_random(struct rng *r, int w, int h)
{
	static const char *const levels[] = {"node", "rack, node", "az, rack, node",
	                                     "region, az, rack, node",
	                                     "continent, region, az, rack, node"};
	/* a domain in each level, with the only replica */
	static const char *const first[] = {"d1: {}", "d2: {d1: {}}", "d3: {d2: {d1: {}}}",
	                                    "d4: {d3: {d2: {d1: {}}}}",
	                                    "d5: {d4: {d3: {d2: {d1: {}}}}}"};
	uint32_t depth = rng_below(r, COUNT_OF(levels)), name = 0;
	struct strbuf text = {0};
	struct fixture f;

	sb_addf(&text, "faultline: 1\nlevels: [%s]\ntopology: {%s", levels[depth], first[depth]);
	for (uint32_t n = rng_below(r, 4); n > 0; n--) {
		sb_addf(&text, ", top%u: ", n);
		if (depth)
			add_children(&text, r, (int)depth, &name);
		else
			sb_add(&text, "{}");
	}
	sb_addf(&text, "}\nshared: {'feed-(1..%u)': {members: [d1]}}\n", 1 + rng_below(r, 9));
	sb_add(&text, "services: {kv: {replicas: [d1]}}\n");
	f = open_text(sb_text(&text), w, h, rng_percent(r, 30));
	sb_release(&text);
	return f;
}

static void for_each_tree(void (*check)(struct fixture *f, struct rng *r))
{
	print_message("seed %llu\n", (unsigned long long)first_seed(SEED));
	for (uint32_t i = 0; i < random_cases(100); i++) {
		struct rng r = rng_seeded(first_seed(SEED) + i);
		const int w = 40 + (int)rng_below(&r, 160), h = 12 + (int)rng_below(&r, 50);
		struct fixture f = open_random(&r, w, h);

		screen(&f);
		check(&f, &r);
		release(&f);
	}
}

static bool is_open(const struct fixture *f, domain_id d)
{
	const size_t at = find_tree_row(f->ui, d);

	return d == ROOT || (at < MAP(f->ui)->rows.len && MAP(f->ui)->rows.at[at].is_open);
}

/* ---- the tests ---- */

static void check_opening(struct fixture *f, struct rng *r)
{
	const struct map *map = MAP(f->ui);
	const int room = 1 + (int)rng_below(r, 60);

	open_tree(f->ui, room, UI_MAX_W);
	const bool shows_replica = find_tree_row(f->ui, f->m->replicas[0]) < map->rows.len;

	for (domain_id d = 1; d < f->m->ndomains; d++) {
		const bool has_row = find_tree_row(f->ui, d) < map->rows.len;
		const bool has_replica = domain_contains(f->m, d, f->m->replicas[0]);
		size_t children = 0;

		for (domain_id other = 1; other < f->m->ndomains; other++)
			children += f->m->domains[other].parent == d;
		assert_int_equal(has_row,
		                 !place_is_hidden(f->m, d) && is_open(f, domain_written_parent(f->m, d)));
		if (has_row && children && !is_open(f, d) && (has_replica || shows_replica))
			assert_true(map->rows.len + children > (size_t)room);
		if (is_open(f, d) && !domain_contains(f->m, d, map->selected))
			assert_true(map->rows.len - 1 - f->m->nshared <= (size_t)room);
	}
}

static void a_domain__is_closed_only_if_it_would_not_fit(void **state)
{
	(void)state;
	for_each_tree(check_opening);
}

static void walk_down(struct fixture *f, struct rng *r)
{
	const struct map *map = MAP(f->ui);
	const size_t n = map->rows.len;
	const int pane_y = map->pane.y;

	press(f, "g");
	for (size_t i = 0; i < MIN(n, (size_t)60); i++) {
		if (map->rows.at[i].place == NO_PLACE)
			continue;
		assert_int_equal(ui_place(f->ui), map->rows.at[i].place);
		assert_int_equal(grid_at(&f->grid, 0, f->grid.cursor_y)->cp, '>');
		assert_int_equal(map->rows.len, n);
		assert_int_equal(map->pane.y, pane_y);
		press(f, rng_percent(r, 10) ? "Kuj" : "j");
	}
}

static void arrows__reach_every_row_and_move_none(void **state)
{
	(void)state;
	for_each_tree(walk_down);
}

static void kill_a_row(struct fixture *f, struct rng *r)
{
	const struct map *map = MAP(f->ui);
	CLEANUP(vec_release) place_list before = {0};

	VEC_EACH(row, &map->rows)
		vec_push(&before, row->place);
	ui_go(f->ui, before.at[rng_below(r, (uint32_t)before.len)]);
	assert_shows(press(f, "K"), "DEAD");
	assert_int_equal(map->rows.len, before.len);
	for (size_t i = 0; i < before.len; i++)
		assert_int_equal(map->rows.at[i].place, before.at[i]);
}

static void a_kill__keeps_the_rows(void **state)
{
	(void)state;
	for_each_tree(kill_a_row);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_domain__is_closed_only_if_it_would_not_fit),
		cmocka_unit_test(arrows__reach_every_row_and_move_none),
		cmocka_unit_test(a_kill__keeps_the_rows),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
