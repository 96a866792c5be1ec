/* Tests the first picture after a key, if the unknowns take too long to be tried before it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "lib/explorer.h"
#include "ui/core/core_p.h"

/* Each database has a member in b that may be down, so it may stop with a. */
static struct fixture open_silent_hosts(uint32_t n)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};

	sb_addf(&yaml,
	        "faultline: 1\nlevels: [zone, node]\n"
	        "topology: {a: [a1], b: [b(1..%u)], c: [c1]}\nservices:\n",
	        n);
	for (uint32_t i = 1; i <= n; i++)
		sb_addf(&yaml, "  db%u: {system: etcd, replicas: [c1, a1, b%u]}\n", i, i);
	sb_add(&yaml, "doubts:\n");
	for (uint32_t i = 1; i <= n; i++)
		sb_addf(&yaml, "  silent%u: {text: it is silent, reading: state, machines: [b%u]}\n", i, i);
	return open_text(sb_text(&yaml), 120, 36, false);
}

static const char *first_picture_after(struct fixture *f, const char *step)
{
	ui_update(f->ui, &(struct event){.kind = EVENT_KEY, .key = ':'});
	ui_update(f->ui, &(struct event){.kind = EVENT_PASTE, .text = step});
	ui_update(f->ui, &(struct event){.kind = EVENT_KEY, .key = K_ENTER});
	ui_view(f->ui, &f->grid);
	sb_clear(&f->text);
	grid_print(&f->text, &f->grid, GRID_TEXT);
	return sb_text(&f->text);
}

static void many_unknowns__leave_every_view_without_a_healthy_word_until_they_are_tried(
	void **state)
{
	static const char *const views[] = {"5", "7", "2", "3", "6", "m", "w"};
	static const char *const healthy[] = {"running",  "RUNNING",    "HEALTHY",
	                                      "NO SPARE", "no spare",   "all are up",
	                                      "safe",     "No service", "keep"};

	(void)state;
	ARRAY_EACH(view, views, COUNT_OF(views)) {
		struct fixture f = open_silent_hosts(20);

		press(&f, *view);
		const char *picture = first_picture_after(&f, "kill a");

		assert_false(f.ui->report.is_complete);
		assert_shows(picture, " …   a failed.");
		ARRAY_EACH(word, healthy, COUNT_OF(healthy))
			assert_hides(picture, *word);
		assert_shows(screen(&f), "UNKNOWN");
		release(&f);
	}
}

static void an_outage__is_in_the_first_picture(void **state)
{
	struct fixture f = open_silent_hosts(20);

	(void)state;
	assert_shows(first_picture_after(&f, "kill a c"), "OUTAGE");
	assert_false(f.ui->report.is_complete);
	release(&f);
}

static void few_unknowns__are_tried_before_the_first_picture(void **state)
{
	struct fixture f = open_silent_hosts(3);

	(void)state;
	assert_shows(first_picture_after(&f, "kill a"), "UNKNOWN");
	release(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			many_unknowns__leave_every_view_without_a_healthy_word_until_they_are_tried),
		cmocka_unit_test(an_outage__is_in_the_first_picture),
		cmocka_unit_test(few_unknowns__are_tried_before_the_first_picture),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
