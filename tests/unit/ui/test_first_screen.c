/* Tests the elements of the first screen: empty rows, and shapes of boxes. */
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

enum { ABOVE_SIGNS, BELOW_TITLE, BLANKS };

/* On smaller screens, empty rows disappear in a fixed order. */
static void blank_rows__go_in_their_order(void **state)
{
	struct fixture f = open_text(shop, 120, 40, false);
	int gone = 0;

	(void)state;
	for (int h = 40; h >= 20; h--) {
		const struct layout *l = &f.ui->layout;
		bool there[BLANKS];

		ui_render(f.ui, 120, h, &f.grid);
		assert_int_equal(l->steps_y, h - 2);
		there[ABOVE_SIGNS] = l->legend_gap > 0;
		there[BELOW_TITLE] = l->headline_y > 1;
		while (gone < BLANKS && !there[gone])
			gone++;
		for (int i = 0; i < BLANKS; i++)
			assert_int_equal(there[i], i >= gone);
	}
	assert_int_equal(gone, BLANKS);
	release(&f);
}

/* ---- the innermost boxes ---- */

static void innermost_boxes__take_the_first_form_that_fits(void **state)
{
	static const struct { int w, h; enum map_form form; } all[] = {
		{160, 48, FORM_SERVICES}, {120, 36, FORM_NODES}, {120, 25, FORM_INLINE}, {80, 24, FORM_INLINE},
	};

	(void)state;
	for (size_t i = 0; i < COUNT_OF(all); i++) {
		struct fixture f = open_text(shop, all[i].w, all[i].h, false);

		press(&f, "5");
		assert_int_equal(MAP(f.ui)->form, all[i].form);
		release(&f);
	}
}

static void very_many_boxes__are_counted(void **state)
{
	struct fixture f = open_text("faultline: 1\nlevels: [az, rack, node]\n"
	                             "topology: {'az-(1..3)': {'rack-(1..20)': ['n-(1..8)']}}\n"
	                             "services: {kv: {groups: {generate: {count: 50, replicas: 3, spread: [az], seed: 1}}}}\n",
	                             120, 36, true);

	(void)state;
	press(&f, "5");
	assert_int_equal(MAP(f.ui)->form, FORM_COUNTED);
	assert_shows(screen(&f), "20 racks: ");
	release(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(blank_rows__go_in_their_order),
		cmocka_unit_test(innermost_boxes__take_the_first_form_that_fits),
		cmocka_unit_test(very_many_boxes__are_counted),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
