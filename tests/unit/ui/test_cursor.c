/*
 * Tests that the cursor follows the selected item in every panel and view, even if its row changes.
 */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "lib/explorer.h"
#include "lib/given.h"
#include "lib/keys.h"
#include "lib/randoms.h"
#include "model/names.h"
#include "ui/view/overlay_p.h"

static const char yaml[] =
	"faultline: 1\n"
	"title: Test\n"
	"levels: [region, az, node]\n"
	"topology:\n"
	"  eu:\n"
	"    eu-1: [a, b]\n"
	"    eu-2: [c]\n"
	"  us:\n"
	"    us-1: [d, e]\n"
	"  as: {as-1: [w]}\n"
	"shared:\n"
	"  feed: {kind: power, members: [a, d]}\n"
	"services:\n"
	"  kv:\n"
	"    groups:\n"
	"      g1: [a, c, d]\n"
	"      g2: [a, b, e]\n"
	"      g3: [b, c, e]\n"
	"      g4: [a, b, c, d, w]\n"
	"  solo:\n"
	"    groups: {only: [a]}\n";

static struct fixture given(void)
{
	return open_text(yaml, 80, 24, true);
}

static place_id place_of(const struct fixture *f, const char *name)
{
	size_t candidates;
	place_id p;

	assert_int_equal(place_resolve(f->m, name, strlen(name), &p, NULL, 0, &candidates), RESOLVE_OK);
	return p;
}

static void resize(struct fixture *f, int w, int h)
{
	ui_render(f->ui, w, h, &f->grid);
}

static place_id last_acted_on(const struct fixture *f)
{
	return state_step_at(f->s, state_position(f->s) - 1)->actions[0].place;
}

/* Expects that K kills the item and then heals it. */
static void assert_toggles(struct fixture *f, const char *name)
{
	size_t before = state_length(f->s);

	press(f, "K");
	assert_int_equal(state_mark(f->s, place_of(f, name)), MARK_KILLED);
	press(f, "K");
	assert_int_equal(state_mark(f->s, place_of(f, name)), MARK_NONE);
	assert_int_equal(state_length(f->s), before + 2);
	assert_int_equal(last_acted_on(f), place_of(f, name));
}

/* ---- the map ---- */

static void map__keeps_its_domain_at_every_size(void **state)
{
	static const struct { int w, h; } sizes[] = {{80, 12}, {40, 12}, {30, 8}, {200, 60}, {1, 1}, {120, 33}, {80, 24}};
	struct fixture f = given();

	(void)state;
	press(&f, "/c<Enter>");
	for (size_t i = 0; i < sizeof(sizes) / sizeof(*sizes); i++) {
		resize(&f, sizes[i].w, sizes[i].h);
		assert_int_equal(ui_place_in(f.ui, VIEW_DOMAINS), place_of(&f, "c"));
	}
	assert_toggles(&f, "c");
	release(&f);
}

/* Levels are hidden if they don't fit, but not the selected item. */
static void map__shows_what_is_selected_in_a_small_window(void **state)
{
	struct fixture f = given();

	(void)state;
	resize(&f, 80, 40);
	press(&f, "gjj");
	assert_shows(row(&f, NULL), "> a ");
	resize(&f, 80, 12);
	assert_shows(row(&f, NULL), "> a ");
	resize(&f, 80, 24);
	assert_shows(row(&f, NULL), "> a ");
	assert_toggles(&f, "a");
	release(&f);
}

/* ---- shards ---- */

static const char *selected_shard(struct fixture *f)
{
	static char name[64];
	struct strbuf sb = {0};

	sb_add_shard(&sb, f->ui, ui_shard_in(f->ui, VIEW_SHARDS));
	snprintf(name, sizeof(name), "%s", sb_text(&sb));
	sb_release(&sb);
	assert_true(shards_view.names->has(f->ui, ui_list(f->ui, VIEW_SHARDS)->cur, name));
	return name;
}

static void shards__keep_theirs_when_the_order_changes(void **state)
{
	struct fixture f = given();

	(void)state;
	press(&f, "2/g2<Enter>");
	press(&f, ":kill a<Enter>");
	assert_string_equal(selected_shard(&f), "kv/g2");
	press(&f, ":kill b<Enter>");
	assert_string_equal(selected_shard(&f), "kv/g2");
	press(&f, "uu");
	assert_string_equal(selected_shard(&f), "kv/g2");
	release(&f);
}

/* Also tests the first shard. Without focus, the list starts with the worst shard instead. */
static void shards__keep_the_one_at_the_top_while_it_is_looked_at(void **state)
{
	struct fixture f = given();

	(void)state;
	press(&f, ":kill a<Enter>2");
	assert_string_equal(selected_shard(&f), "solo/only");
	press(&f, ":heal<Enter>");
	assert_string_equal(selected_shard(&f), "solo/only");
	assert_true(ui_list(f.ui, VIEW_SHARDS)->cur > 0);
	press(&f, "g1:kill b c<Enter>2");
	assert_int_equal(ui_list(f.ui, VIEW_SHARDS)->cur, 0);
	assert_true(health_of_shard(state_outcome(f.s, ui_shard_in(f.ui, VIEW_SHARDS))) != HEALTH_RUNNING);
	release(&f);
}

static void an_accepted_shard__keeps_the_cursor(void **state)
{
	struct fixture f = given();

	(void)state;
	press(&f, ":kill b c<Enter>2/g3<Enter>k");
	assert_shows(press(&f, "A"), "kv/g3: force a quorum on e?");
	press(&f, "y");
	assert_string_equal(selected_shard(&f), "kv/g3");
	assert_shows(press(&f, "A"), "Not needed: kv/g3 is still accepting writes");
	release(&f);
}

static void a_filter__gives_back_what_it_hides(void **state)
{
	struct fixture f = given();

	(void)state;
	press(&f, "2/g3<Enter>");
	press(&f, "f<C-u>g1<Enter>");
	assert_string_equal(selected_shard(&f), "kv/g1");
	press(&f, "f<C-u><Enter>");
	assert_string_equal(selected_shard(&f), "kv/g3");
	press(&f, "f<C-u>kv<Enter>");
	assert_string_equal(selected_shard(&f), "kv/g3");
	press(&f, "jf<C-u><Enter>");
	assert_string_equal(selected_shard(&f), "kv/g4");
	release(&f);
}

/* ---- reasons ---- */

static void why__toggles_the_replica_that_it_is_on(void **state)
{
	struct fixture f = given();

	(void)state;
	press(&f, "2/g4<Enter><Enter>");
	for (int i = 0; i < 20 && !strstr(row(&f, NULL), "> w "); i++)
		press(&f, "j");
	assert_non_null(strstr(row(&f, NULL), "> w up"));
	assert_toggles(&f, "w");
	assert_non_null(strstr(row(&f, NULL), "> w up"));
	resize(&f, 120, 40);
	press(&f, "K");
	resize(&f, 40, 14);
	press(&f, "K");
	assert_int_equal(state_count_marks(f.s, MARK_KILLED), 0);
	release(&f);
}

/* A failure that has occurred is no longer a forecast, but its row stays. */
static void why__toggles_a_death_that_would_hurt(void **state)
{
	struct fixture f = given();

	(void)state;
	resize(&f, 100, 34);
	press(&f, "2/g1<Enter><Enter>");
	for (int i = 0; i < 20 && !strstr(row(&f, NULL), "region eu down"); i++)
		press(&f, "j");
	assert_non_null(strstr(row(&f, NULL), "region eu down"));
	press(&f, "K");
	assert_non_null(strstr(row(&f, NULL), "> region eu DEAD"));
	press(&f, "K");
	assert_int_equal(state_count_marks(f.s, MARK_KILLED), 0);
	assert_non_null(strstr(row(&f, NULL), "> region eu down"));
	release(&f);
}

/* Keys act on the same item while the content is being computed. */
static void why__toggles_while_it_is_being_worked_out(void **state)
{
	struct fixture f = given();

	(void)state;
	resize(&f, 100, 34);
	press(&f, "2/g1<Enter><Enter>");
	for (int i = 0; i < 20 && !strstr(row(&f, NULL), "region eu down"); i++)
		press(&f, "j");
	for (int i = 0; i < 4; i++)
		ui_update(f.ui, &(struct event){.kind = EVENT_KEY, .key = 'K'});
	assert_int_equal(state_length(f.s), 4);
	for (size_t i = 0; i < 4; i++)
		assert_int_equal(state_step_at(f.s, i)->actions[0].place, place_of(&f, "eu"));
	release(&f);
}

static void why__stays_on_what_is_told(void **state)
{
	struct fixture f = given();

	(void)state;
	press(&f, "2/g4<Enter><Enter>");
	for (int i = 0; i < 20 && !strstr(row(&f, NULL), "> Next failures"); i++)
		press(&f, "j");
	press(&f, ":kill a<Enter>");
	assert_non_null(strstr(row(&f, NULL), "> Next failures"));
	press(&f, ":kill w<Enter>");
	assert_non_null(strstr(row(&f, NULL), "> Next failures"));
	resize(&f, 120, 40);
	assert_non_null(strstr(row(&f, "> Next failures"), "> Next failures"));
	press(&f, "uu");
	assert_non_null(strstr(row(&f, "> Next failures"), "> Next failures"));
	release(&f);
}

static void why_of_a_domain__acts_on_the_domain(void **state)
{
	struct fixture f = given();

	(void)state;
	press(&f, "/eu-2<Enter>3jj");
	assert_toggles(&f, "eu-2");
	release(&f);
}

/* ---- worst failures ---- */

static void ranking__toggles_the_row_that_it_is_on(void **state)
{
	struct fixture f = given();
	const char *name;

	(void)state;
	press(&f, "wj");
	name = place_name(f.m, ui_place(f.ui));
	assert_non_null(strstr(row(&f, NULL), name));
	assert_toggles(&f, name);
	assert_non_null(strstr(row(&f, NULL), name));
	press(&f, "K");
	assert_non_null(strstr(row(&f, NULL), name));
	assert_non_null(strstr(row(&f, NULL), "DEAD"));
	resize(&f, 120, 40);
	press(&f, "K");
	assert_int_equal(state_count_marks(f.s, MARK_KILLED), 0);
	release(&f);
}

/* Tests the first row without a pause between the keys. */
static void ranking__toggles_its_first_row(void **state)
{
	struct fixture f = given();
	place_id first;

	(void)state;
	press(&f, "jjw");
	first = ui_place(f.ui);
	for (int i = 0; i < 4; i++)
		ui_update(f.ui, &(struct event){.kind = EVENT_KEY, .key = 'K'});
	assert_int_equal(state_length(f.s), 4);
	for (size_t i = 0; i < 4; i++)
		assert_int_equal(state_step_at(f.s, i)->actions[0].place, first);
	release(&f);
}

/* Keys act on the row that was visible, even if the computed order changes. */
static void ranking__acts_on_what_was_seen(void **state)
{
	struct fixture f = given();
	place_id seen, first;

	(void)state;
	ui_update(f.ui, &(struct event){.kind = EVENT_KEY, .key = 'w'});
	ui_update(f.ui, &(struct event){.kind = EVENT_KEY, .key = K_RIGHT});
	ui_update(f.ui, &(struct event){.kind = EVENT_KEY, .key = K_RIGHT});
	do {
		ui_work(f.ui, 2);
		ui_view(f.ui, &f.grid);
	} while (ui_place(f.ui) == NO_PLACE);
	seen = ui_place(f.ui);
	do {
		ui_work(f.ui, 2);
		first = ui_place(f.ui);
	} while (first == seen && !overlay_is_complete(f.ui));
	ui_update(f.ui, &(struct event){.kind = EVENT_KEY, .key = 'K'});
	assert_int_equal(last_acted_on(&f), seen);
	release(&f);
}

static void ranking__keeps_its_row_in_another_order(void **state)
{
	struct fixture f = given();

	(void)state;
	press(&f, "jjwG");
	for (int i = 0; i < 4; i++) {
		place_id p = ui_place(f.ui);

		press(&f, "t");
		assert_int_equal(ui_place(f.ui), p);
	}
	release(&f);
}

static void pairs__toggle_the_pair_that_they_are_on(void **state)
{
	struct fixture f = given();
	place_id before[2], after[2];

	(void)state;
	press(&f, "wp<Right>jj");
	assert_int_equal(ui_places(f.ui, before), 2);
	press(&f, "K");
	assert_int_equal(state_count_marks(f.s, MARK_KILLED), 2);
	assert_non_null(strstr(row(&f, NULL), "DEAD"));
	assert_int_equal(ui_places(f.ui, after), 2);
	assert_memory_equal(before, after, sizeof(before));
	press(&f, "K");
	assert_int_equal(state_count_marks(f.s, MARK_KILLED), 0);
	assert_int_equal(ui_places(f.ui, after), 2);
	assert_memory_equal(before, after, sizeof(before));
	release(&f);
}

/* ---- timeline, sessions, answers and help ---- */

static void timeline__keeps_its_step(void **state)
{
	struct fixture f = given();

	(void)state;
	press(&f, ":kill a<Enter>:kill b<Enter>:kill c<Enter>:kill d<Enter>4gjj");
	assert_non_null(strstr(row(&f, NULL), ">2 kill b"));
	press(&f, "u");
	assert_non_null(strstr(row(&f, NULL), ">2 kill b"));
	resize(&f, 120, 34);
	resize(&f, 40, 12);
	resize(&f, 80, 24);
	assert_non_null(strstr(row(&f, NULL), ">2 kill b"));
	/* another step replaces the selected one, so the cursor moves to it */
	press(&f, "G[[:drain e<Enter>");
	assert_non_null(strstr(row(&f, NULL), ">2b drain e here"));
	release(&f);
}

static const char *list_kept(void *with, struct ui *ui)
{
	(void)with;
	for (int i = 40; i > 0; i--) {
		char what[32];

		snprintf(what, sizeof(what), "exploration number %d", i);
		ui_add_saved_session(ui, i, "2026-01-01", "", what);
	}
	return NULL;
}

static void sessions__keep_their_row(void **state)
{
	const struct ui_journal journal = {.list = list_kept};
	struct fixture f = given();

	(void)state;
	f.ui->journal = &journal;
	press(&f, "ojjjjjjjjjjjjjjjjjjjjjjjj");
	assert_non_null(strstr(row(&f, NULL), "number 16"));
	resize(&f, 80, 12);
	resize(&f, 120, 50);
	resize(&f, 80, 24);
	assert_non_null(strstr(row(&f, NULL), "number 16"));
	assert_int_equal(ui_update(f.ui, &(struct event){.kind = EVENT_KEY, .key = K_ENTER}), UI_OPEN);
	assert_int_equal(ui_chosen_session(f.ui), 16);
	f.ui->journal = NULL;
	release(&f);
}

static void answers__keep_their_row(void **state)
{
	struct fixture f = given();

	(void)state;
	press(&f, ":sql SELECT name FROM domains ORDER BY name<Enter>jjjjj");
	assert_non_null(strstr(row(&f, NULL), ">c"));
	resize(&f, 80, 12);
	resize(&f, 120, 50);
	resize(&f, 80, 24);
	assert_non_null(strstr(row(&f, NULL), ">c"));
	release(&f);
}

/* ---- random positions ---- */

static void go_somewhere(struct fixture *f, struct rng *r)
{
	static const char *const ways[] = {"1", "1e", "2<Enter>", "23", "13", "1w", "1jw", "1jjw", "w<Right>", "w<Right><Right>",
	                                   "wp", "w<Right>p", "w<Right><Right>p"};

	press(f, ways[rng_below(r, sizeof(ways) / sizeof(*ways))]);
	for (uint32_t i = rng_below(r, 25); i; i--)
		ui_type(f->ui, "j");
}

static void maybe_resize(struct fixture *f, struct rng *r)
{
	if (rng_percent(r, 40))
		resize(f, 40 + (int)rng_below(r, 160), 12 + (int)rng_below(r, 50));
}

/* Pressing K twice must act on the same item in any position. */
static void k_twice__is_about_one_thing(void **state)
{
	struct rng r = rng_seeded(20250301);
	unsigned tried = 0;

	(void)state;
	for (uint32_t round = 0; round < random_cases(60); round++) {
		struct plan plan;
		struct strbuf text = {0};
		struct fixture f;

		plan_make(&plan, &r);
		sb_add_plan(&text, &plan, IN_ORDER);
		f = open_text(sb_text(&text), 80, 24, true);
		for (int i = 0; i < 12; i++) {
			size_t length = state_position(f.s);
			place_id before[2] = {NO_PLACE, NO_PLACE};

			press(&f, "<Esc><Esc><Esc>");
			go_somewhere(&f, &r);
			if (ui_place(f.ui) == NO_PLACE)
				continue;
			if (f.ui->open == VIEW_WORST)
				ui_places(f.ui, before);
			else
				before[0] = ui_place(f.ui);
			for (int k = 1; k <= 2; k++) {
				maybe_resize(&f, &r);
				ui_update(f.ui, &(struct event){.kind = EVENT_KEY, .key = 'K'});
				/* K on a domain that isn't only down by its own mark */
				if (state_position(f.s) != length + (size_t)k)
					break;
				assert_true(last_acted_on(&f) == before[0] || last_acted_on(&f) == before[1]);
				if (rng_percent(&r, 50))
					screen(&f);
				tried++;
			}
			while (state_position(f.s) > length)
				state_undo(f.s);
			press(&f, "uuuu");
		}
		release(&f);
		sb_release(&text);
	}
	assert_true(tried > (cases_are_overridden() ? 0 : 400));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(map__keeps_its_domain_at_every_size),
		cmocka_unit_test(map__shows_what_is_selected_in_a_small_window),
		cmocka_unit_test(shards__keep_theirs_when_the_order_changes),
		cmocka_unit_test(shards__keep_the_one_at_the_top_while_it_is_looked_at),
		cmocka_unit_test(an_accepted_shard__keeps_the_cursor),
		cmocka_unit_test(a_filter__gives_back_what_it_hides),
		cmocka_unit_test(why__toggles_the_replica_that_it_is_on),
		cmocka_unit_test(why__toggles_a_death_that_would_hurt),
		cmocka_unit_test(why__toggles_while_it_is_being_worked_out),
		cmocka_unit_test(why__stays_on_what_is_told),
		cmocka_unit_test(why_of_a_domain__acts_on_the_domain),
		cmocka_unit_test(ranking__toggles_the_row_that_it_is_on),
		cmocka_unit_test(ranking__toggles_its_first_row),
		cmocka_unit_test(ranking__acts_on_what_was_seen),
		cmocka_unit_test(ranking__keeps_its_row_in_another_order),
		cmocka_unit_test(pairs__toggle_the_pair_that_they_are_on),
		cmocka_unit_test(timeline__keeps_its_step),
		cmocka_unit_test(sessions__keep_their_row),
		cmocka_unit_test(answers__keep_their_row),
		cmocka_unit_test(k_twice__is_about_one_thing),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
