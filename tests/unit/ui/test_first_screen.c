/* Tests the elements of the first screen: empty rows, and the columns of the tree. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "lib/explorer.h"
#include "ui/view/view_p.h"

/* Three zones with two racks each, another region, and a shared feed. */
static const char shop[] =
	"faultline: 1\nlevels: [region, az, rack, node]\n"
	"topology:\n"
	"  us-east-1:\n"
	"    us-east-1a: {a-rack-1: [a1, a2], a-rack-2: [a3, a4]}\n"
	"    us-east-1b: {b-rack-1: [b1, b2], b-rack-2: [b3, b4]}\n"
	"    us-east-1c: {c-rack-1: [c1, c2], c-rack-2: [c3, c4]}\n"
	"  eu-west-1: {eu-west-1a: {d-rack-1: [d1, d2]}}\n"
	"shared: {feed-7: {kind: power, members: [a-rack-1, b-rack-1]}}\n"
	"services:\n"
	"  catalogue: {replicas: [a1, b3, c1]}\n  orders: {replicas: [c3, a1, b1]}\n"
	"  carts: {replicas: [a2, b2, c2]}\n  billing: {replicas: [a3, b4, d1]}\n";

/* ---- empty rows ---- */

static void blank_rows__go_on_short_screens(void **state)
{
	struct fixture f = open_text(shop, 120, 40, false);

	(void)state;
	for (int h = 40; h >= 20; h--) {
		ui_render(f.ui, 120, h, &f.grid);
		assert_int_equal(f.ui->layout.steps_y, h - 2);
		assert_int_equal(f.ui->layout.headline_y, h >= 24 ? 2 : 1);
	}
	release(&f);
}

/* ---- the tree ---- */

static void the_tree__gives_up_its_column_of_levels(void **state)
{
	struct fixture f = open_text(shop, 200, 50, false);

	(void)state;
	assert_shows(row(&f, "  a1 "), "a1 node - - │");
	ui_render(f.ui, 80, 50, &f.grid);
	assert_shows(row(&f, "  a1 "), "a1 - - │");
	assert_shows(screen(&f), "rack›node");
	release(&f);
}

static void very_many_nodes__leave_their_racks(void **state)
{
	struct fixture f = open_text("faultline: 1\nlevels: [az, rack, node]\n"
	                             "topology: {'az-(1..3)': {'rack-(1..20)': ['n-(1..8)']}}\n"
	                             "services: {kv: {groups: {generate: {count: 50, replicas: 3, spread: [az], seed: 1}}}}\n",
	                             120, 36, true);

	(void)state;
	press(&f, "5");
	assert_hides(screen(&f), " n-1 ");
	press(&f, ":kill az-2/rack-7/n-1<Enter>");
	assert_shows(row(&f, "DEAD"), "> n-1 ");
	assert_shows(press(&f, "c"), "n-1 DEAD");
	release(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(blank_rows__go_on_short_screens),
		cmocka_unit_test(very_many_nodes__leave_their_racks),
		cmocka_unit_test(the_tree__gives_up_its_column_of_levels),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
