/* Tests the grid with more services and columns than the screen has room for. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lib/explorer.h"
#include "lib/given.h"
#include "lib/wording.h"
#include "ui/view/replicas/replicas_p.h"

/* Each site has three machines, and three services on all of them: etcd-N, pg-N and web-N. */
static struct fixture open_sites(unsigned nsites, int w, int h)
{
	CLEANUP(sb_release) struct strbuf file = {0};

	sb_add(&file, "faultline: 1\nlevels: [site, node]\ntopology:\n");
	for (unsigned i = 0; i < nsites; i++)
		sb_addf(&file, "  s%u: ['n%u-(1..3)']\n", i, i);
	sb_add(&file, "services:\n");
	for (unsigned i = 0; i < nsites; i++) {
		char replicas[64];

		snprintf(replicas, sizeof(replicas), "replicas: [n%u-1, n%u-2, n%u-3]", i, i, i);
		sb_addf(&file, "  web-%u: {system: stateless, %s}\n", i, replicas);
		sb_addf(&file, "  etcd-%u: {system: etcd, %s}\n", i, replicas);
		sb_addf(&file, "  pg-%u: {system: patroni, needs: [etcd-%u], %s}\n", i, i, replicas);
	}
	return open_grid(file.text, w, h, true);
}

/* Returns the screen above the row of the steps, for the caller to free. */
static char *copy_view(struct fixture *f)
{
	struct strbuf view = {0};

	screen(f);
	for (int y = 0; y < f->grid.h - 2; y++) {
		sb_add_row(&view, &f->grid, y);
		sb_addc(&view, '\n');
	}
	return view.text;
}

static void assert_undo_restores(struct fixture *f, const char *keys)
{
	CLEANUP(free_pointer) char *before = copy_view(f);

	press(f, keys);
	CLEANUP(free_pointer) char *during = copy_view(f);

	press(f, "u");
	CLEANUP(free_pointer) char *after = copy_view(f);

	assert_string_not_equal(during, before);
	assert_string_equal(after, before);
}

static void assert_above(struct fixture *f, const char *upper, const char *lower)
{
	const char *text = screen(f);

	assert_shows(text, upper);
	assert_shows(strstr(text, upper), lower);
}

/* ---- the harm is in view ---- */

static void harmed_rows__come_first_and_the_others_fold(void **state)
{
	struct fixture f = open_sites(8, 80, 24);

	(void)state;
	assert_hides(screen(&f), "web-7");
	press(&f, ":kill s7 n6-1<Enter>");
	assert_above(&f, " etcd-7 ", " web-7 "); /* its data is missing, too */
	assert_above(&f, " web-7 ", " pg-6 ");   /* it only loses writes */
	assert_above(&f, " pg-6 ", " etcd-6 ");
	assert_above(&f, " etcd-6 ", "+ 18 untouched services");
	assert_hides(screen(&f), "etcd-0");
	assert_hides(screen(&f), " more,");
	release(&f);
}

static void a_grid_that_fits__keeps_its_order(void **state)
{
	struct fixture f = open_sites(8, 120, 50);

	(void)state;
	assert_hides(press(&f, ":kill s7<Enter>"), "untouched");
	assert_above(&f, " web-0 ", " web-7 ");
	assert_above(&f, " web-7 ", " etcd-7 ");
	release(&f);
}

static void the_fold__opens_and_closes(void **state)
{
	struct fixture f = open_sites(8, 80, 24);

	(void)state;
	press(&f, ":kill s7<Enter>G");
	assert_shows(row(&f, NULL), "+ 21 untouched services");
	assert_string_equal(selected_name(&f), "");
	assert_shows(press(&f, "<Enter>"), "- 21 untouched services");
	assert_shows(row(&f, "etcd-0"), " ok");
	assert_hides(press(&f, "<Enter>"), "etcd-0");
	assert_shows(screen(&f), "etcd-7");
	click(&f, "untouched");
	click_in(&f, NULL, "untouched", true);
	assert_shows(screen(&f), "etcd-0");
	release(&f);
}

static void a_search__opens_the_fold_and_the_next_step_closes_it(void **state)
{
	struct fixture f = open_sites(8, 80, 24);

	(void)state;
	press(&f, ":kill s7<Enter>/web-5<Enter>");
	assert_shows(row(&f, NULL), "web-5");
	assert_hides(press(&f, ":kill s6<Enter>"), "web-5");
	assert_shows(screen(&f), " web-6 ");
	assert_shows(screen(&f), " web-7 ");
	assert_string_equal(selected_name(&f), "s6");
	release(&f);
}

static void the_matrix__has_the_untouched_services(void **state)
{
	struct fixture f = open_sites(8, 80, 24);

	(void)state;
	assert_hides(press(&f, ":kill s7<Enter>m"), "untouched");
	assert_above(&f, " web-7 ", " etcd-0 ");
	release(&f);
}

static void the_dead_column__is_scrolled_to(void **state)
{
	struct fixture f = open_sites(30, 80, 24);

	(void)state;
	assert_hides(row(&f, " Need "), "s29");
	press(&f, ":kill s29<Enter>");
	assert_shows(row(&f, " Need "), ">s29");
	assert_shows(row(&f, " etcd-29 "), "3X");
	assert_string_equal(selected_name(&f), "s29");
	press(&f, ":kill n2-1<Enter>");
	assert_shows(row(&f, " etcd-2 "), "X R R");
	press(&f, "<Esc>");
	assert_shows(row(&f, " etcd-2 "), "XRR");
	release(&f);
}

static void a_failure_outside_of_the_zoom__ends_it(void **state)
{
	struct fixture f = open_sites(8, 80, 24);

	(void)state;
	press(&f, "<Enter>");
	assert_true(grid_is_zoomed(f.ui));
	press(&f, ":kill s7<Enter>");
	assert_false(grid_is_zoomed(f.ui));
	assert_shows(row(&f, " Need "), "s7");
	release(&f);
}

static void undo__restores_the_view(void **state)
{
	static const char *const views[] = {"l", "l<PgDn>", "jjj", "G", "<Enter>l", "K<Down>"};
	static const char *const steps[] = {":kill s29<Enter>", ":isolate s20<Enter>", "D"};

	(void)state;
	ARRAY_EACH(view, views, COUNT_OF(views))
		ARRAY_EACH(step, steps, COUNT_OF(steps) - (**view == 'K')) {
			struct fixture f = open_sites(30, 80, 24);

			press(&f, *view);
			assert_undo_restores(&f, *step);
			release(&f);
		}
}

static void undo__keeps_what_was_selected_since(void **state)
{
	struct fixture f = open_sites(8, 80, 24);

	(void)state;
	press(&f, "gKllu");
	assert_string_equal(selected_name(&f), "s2");
	release(&f);
}

/* ---- paging ---- */

static void paging__keeps_the_selected_domain(void **state)
{
	struct fixture f = open_sites(8, 80, 24);

	(void)state;
	assert_shows(press(&f, "gl<PgDn><PgDn>"), "web-7");
	assert_shows(row(&f, " Need "), "If s1 fails");
	assert_hides(press(&f, "<PgUp><PgUp>"), "web-7");
	assert_string_equal(selected_name(&f), "s1");
	press(&f, "gj");
	assert_string_equal(selected_name(&f), "n0-1");
	assert_shows(press(&f, "<PgDn><PgDn>"), "web-7");
	assert_shows(row(&f, " Need "), "If n0-1 fails");
	press(&f, "j"); /* goes on with a row on the screen */
	assert_int_equal(REPLICAS(f.ui)->list.cur, REPLICAS(f.ui)->list.top);
	assert_true(REPLICAS(f.ui)->list.top > 0);
	release(&f);
}

/* ---- one moment at a time ---- */

static const char patroni[] = "faultline: 1\nlevels: [rack]\ntopology: [r1, r2, r3]\n"
							  "services: {orders: {system: patroni, replicas: [r1, r2, r3]}}\n";

static void while_all_is_healthy__a_row_has_only_the_forecast(void **state)
{
	static const int widths[] = {80, 100, 120, 200};

	(void)state;
	ARRAY_EACH(w, widths, COUNT_OF(widths)) {
		struct fixture f = open_grid(patroni, *w, 30, true);

		assert_shows(row(&f, " Need "), "Up Need If r1 fails");
		assert_shows(row(&f, " orders "), "would lose 30 s");
		assert_hides(screen(&f), "safe");
		assert_hides(screen(&f), "lost");
		press(&f, "K");
		assert_shows(row(&f, " Need "), "Up Need Now Data");
		assert_hides(row(&f, " Need "), "If");
		assert_shows(row(&f, " orders  "), "LOST 30 s");
		release(&f);
	}
}

static void after_a_failure__a_wide_row_ends_with_the_selected_one(void **state)
{
	struct fixture f = open_grid(patroni, 160, 30, true);

	(void)state;
	press(&f, "Kl");
	assert_shows(row(&f, " Need "), "Up Need Now Data Detail Up Need If r2 also fails");
	release(&f);
}

static void a_forecast__does_not_lose_the_same_writes_again(void **state)
{
	struct fixture f = open_grid("faultline: 1\nlevels: [rack]\ntopology: [r1, r2, r3, r4]\n"
	                             "services: {orders: {system: patroni, replicas: [r1, r2, r3]}}\n",
	                             180, 30, true);

	(void)state;
	press(&f, "Klll");
	assert_shows(row(&f, " Need "), "If r4 also fails");
	assert_shows(row(&f, " orders  "), "LOST 30 s");
	assert_hides(row(&f, " orders  "), "would lose");
	release(&f);
}

/* ---- less to decode ---- */

static void the_pane__has_the_harm_that_the_grid_lacks(void **state)
{
	struct fixture f = open_sites(8, 80, 24);

	(void)state;
	const char *pane = strstr(press(&f, ":kill n0-1 n0-2 n0-3<Enter>"), "- Now -");

	assert_hides(pane, "DOWN");
	assert_hides(pane, "also now:");
	assert_hides(pane, SAYS_DATA_OFFLINE "  ");
	assert_shows(press(&f, "3"), "web-0");
	pane = strstr(press(&f, "3G<Enter>"), "- Now -"); /* the open fold scrolls them away */
	assert_shows(pane, "etcd-0, pg-0 (all data)");
	release(&f);
}

static void counts_below_the_columns__say_what_they_count(void **state)
{
	struct fixture f = open_grid(patroni, 80, 24, true);

	(void)state;
	assert_shows(row(&f, SAYS_WOULD_STOP), "0 0 0");
	assert_shows(row(&f, "may lose  "), "1 0 0");
	assert_hides(screen(&f), "*");
	release(&f);
	f = open_sites(3, 80, 24);
	press(&f, ":kill s0<Enter>");
	assert_shows(row(&f, "also stop"), "3 3");
	release(&f);
}

static void a_machine__is_named_only_if_that_tells_which_one_it_is(void **state)
{
	static const char file[] =
		"faultline: 1\nlevels: [az, rack, host]\ntopology:\n"
		"  a: {a-r1: [frankfurt-a-r1-h1, frankfurt-a-r1-h2], a-r2: [frankfurt-a-r2-h1]}\n"
		"  b: {b-r1: [frankfurt-b-r1-h1], b-r2: [frankfurt-b-r2-h1]}\n"
		"  c: {c1: [h1, h7], c2: [h1]}\n"
		"services: {db: {replicas: [frankfurt-a-r1-h2, frankfurt-b-r1-h1, c1/h1]}}\n";
	struct fixture f = open_grid(file, 88, 24, true);

	(void)state;
	assert_shows(row(&f, " db "), "db L ..h2 R ..b-r1-h1 R c1/h1 ");
	release(&f);
}

static void a_quorum_without_room__is_below_its_row(void **state)
{
	struct fixture f = open_grid(
		"faultline: 1\nlevels: [dc, node]\ntopology: {x: [x1], y: [y1], z: [z1]}\n"
		"services: {ring: {system: cassandra, replicas: [x1, y1, z1]}}\n",
		56, 24, true);

	(void)state;
	press(&f, "K");
	assert_shows(row(&f, "0/1"), "0/1 need 1 SOME REQUESTS FAIL, LOST 1 s");
	assert_shows(press(&f, "j"), "0 up in x, needs 1");
	release(&f);
}

static void the_badge__has_what_is_known_and_the_headline_the_doubt(void **state)
{
	struct fixture f = open_grid(
		"faultline: 1\nlevels: [site, node]\ntopology: {x: [x1, x2], y: [y1, y2]}\nservices:\n"
		"  config: {system: etcd, replicas: [x1, x2, y1]}\n"
		"  events: {system: kafka, min.insync.replicas: 2, shards: {a: [x1, x2, y1], b: [y1, y2, x1]}}\n",
		80, 24, true);

	(void)state;
	press(&f, ":isolate x<Enter>");
	assert_true(f.ui->report.is_uncertain);
	assert_shows(row(&f, "in doubt."), "CUT OFF Both services are cut off; events is in doubt.");
	assert_shows(screen(&f), "sides:");
	release(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(harmed_rows__come_first_and_the_others_fold),
		cmocka_unit_test(a_grid_that_fits__keeps_its_order),
		cmocka_unit_test(the_fold__opens_and_closes),
		cmocka_unit_test(a_search__opens_the_fold_and_the_next_step_closes_it),
		cmocka_unit_test(the_matrix__has_the_untouched_services),
		cmocka_unit_test(the_dead_column__is_scrolled_to),
		cmocka_unit_test(a_failure_outside_of_the_zoom__ends_it),
		cmocka_unit_test(undo__restores_the_view),
		cmocka_unit_test(undo__keeps_what_was_selected_since),
		cmocka_unit_test(paging__keeps_the_selected_domain),
		cmocka_unit_test(while_all_is_healthy__a_row_has_only_the_forecast),
		cmocka_unit_test(after_a_failure__a_wide_row_ends_with_the_selected_one),
		cmocka_unit_test(a_forecast__does_not_lose_the_same_writes_again),
		cmocka_unit_test(the_pane__has_the_harm_that_the_grid_lacks),
		cmocka_unit_test(counts_below_the_columns__say_what_they_count),
		cmocka_unit_test(a_machine__is_named_only_if_that_tells_which_one_it_is),
		cmocka_unit_test(a_quorum_without_room__is_below_its_row),
		cmocka_unit_test(the_badge__has_what_is_known_and_the_headline_the_doubt),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
